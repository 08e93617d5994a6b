package io.stretchc.cli;

import io.stretchc.application.drill.DrillRequest;
import io.stretchc.application.drill.DrillScenario;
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
            description = "Site to lose (default: the preferred site of leaders).")
    @Nullable
    String lostSite;

    @Option(
            names = "--kill-apply",
            description =
                    "Kill `apply` (SIGKILL) after every step and in the middle of every step, and start it again.")
    boolean killApply;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Messages per second, of all writers together (default: ${DEFAULT-VALUE}).")
    int rate = 200;

    @Option(
            names = "--to",
            paramLabel = "NEW",
            description = "The topology that the cluster changes to, for --scenario converge: nothing is lost.")
    @Nullable
    String newTopologyFile;

    @Mixin
    final DrillLabOptions labOptions = new DrillLabOptions();

    DrillRequest toRequest() throws LocalServerException {
        return labOptions.toRequest(newTopologyFile, lostSite, killApply, rate);
    }

    /**
     * Rejects options that do not fit the scenarios.
     *
     * @param versions the versions that the servers start with
     */
    void checkUsage(List<DrillScenario> scenarios, List<ServerVersion> versions) {
        if (scenarios.contains(DrillScenario.upgrade) && versions.contains(KnownVersions.newest())) {
            throw new UsageException("--scenario upgrade upgrades the servers to " + KnownVersions.newest()
                    + ", so they must start with an older release.");
        }
        if (scenarios.contains(DrillScenario.converge) != (newTopologyFile != null)) {
            throw new UsageException(
                    "--scenario converge needs the new topology, --to NEW, and no other scenario uses it.");
        }
        if (scenarios.contains(DrillScenario.readdress) && labOptions.network.firstPort != null) {
            throw new UsageException(
                    "--scenario readdress changes the ports of the topology, so it cannot be used with --ports.");
        }
    }
}
