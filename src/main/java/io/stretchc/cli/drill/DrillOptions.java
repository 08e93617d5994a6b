package io.stretchc.cli.drill;

import io.stretchc.application.drill.DrillRequest;
import io.stretchc.application.drill.DrillScenario;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.cli.common.RootCommand;
import io.stretchc.cli.common.UsageException;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.KnownVersions;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that {@code drill} and {@code drill matrix} share. */
final class DrillOptions {

    @Option(
            names = "--lost",
            paramLabel = "SITE",
            description = "Site to kill or change (default: the preferred site for leaders).")
    @Nullable
    String lostSite;

    @Option(names = "--kill-apply", description = "Kill `apply` (SIGKILL) during and after every step, and resume it.")
    boolean killApply;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Total messages published per second (default: ${DEFAULT-VALUE}).")
    int rate = 200;

    @Option(
            names = "--to",
            paramLabel = "NEW",
            description = "Test the change to this topology. Implies --scenario converge.")
    @Nullable
    String newTopologyFile;

    @Mixin
    private final DrillTenantOptions tenantOptions = new DrillTenantOptions();

    @Mixin
    final DrillLabOptions labOptions = new DrillLabOptions();

    DrillRequest toRequest(RootCommand root) throws LocalServerException {
        return labOptions.toRequest(root, newTopologyFile, lostSite, killApply, rate, tenantOptions.toSettings());
    }

    /** Returns whether a topology has mirrored clusters. An invalid one is reported when the drill reads it. */
    static boolean isMirrored(Console console, String topologyFile) {
        return TopologyLoader.findMirrored(console, topologyFile).isPresent();
    }

    /** Rejects the scenarios and options that are for one cluster. */
    void checkMirroredUsage(List<DrillScenario> scenarios) {
        if (newTopologyFile != null) {
            throw new UsageException("""
                    --to cannot be used with mirrored clusters

                    To rehearse a change, start a lab with `stretchc lab up`, and run `plan` and `apply` there.""");
        }
        if (scenarios.stream().anyMatch(scenario -> scenario != DrillScenario.mirrored)) {
            throw new UsageException("mirrored clusters have only the scenario `mirrored`\n\nOmit `--scenario`.");
        }
        if (lostSite != null) {
            throw new UsageException(
                    "--lost cannot be used with mirrored clusters: the drill loses the site that `primary` names");
        }
        if (killApply) {
            throw new UsageException(
                    "--kill-apply cannot be used with mirrored clusters: the drill measures the pause of writes in uninterrupted operations");
        }
    }

    /**
     * Rejects options that do not fit the scenarios.
     *
     * @param versions the versions that the servers start with
     */
    void checkUsage(List<DrillScenario> scenarios, List<ServerVersion> versions) {
        if (scenarios.contains(DrillScenario.upgrade) && versions.contains(KnownVersions.newest())) {
            throw new UsageException(
                    "--scenario upgrade needs a starting version older than " + KnownVersions.newest());
        }
        if (scenarios.contains(DrillScenario.converge) != (newTopologyFile != null)) {
            throw new UsageException("--scenario converge and --to must be used together");
        }
        if (tenantOptions.isUsed() && !scenarios.contains(DrillScenario.tenants)) {
            throw new UsageException("--tenants, --streams, --consumers and --seed need --scenario tenants");
        }
        if (scenarios.contains(DrillScenario.readdress) && labOptions.network.firstPort != null) {
            throw new UsageException(
                    "--scenario readdress cannot be used with --ports, because it changes the topology's ports");
        }
    }
}
