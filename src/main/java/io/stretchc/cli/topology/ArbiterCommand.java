package io.stretchc.cli.topology;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.Resources;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.OptionChecks;
import io.stretchc.compiler.check.DerivedStandbys;
import io.stretchc.compiler.check.StandbyCoverage;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.ConfigFile;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.compiler.resolve.StandbyFactory;
import io.stretchc.language.diag.NameSuggester;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.Technique;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc arbiter}: writes only the configurations of a site's standby servers, declared or derived. */
@Command(
        name = "arbiter",
        description = {
            "Generate the arbiter or stand-in configurations for one site.",
            "These standby servers restore the meta quorum after another site is lost. An arbiter is an empty server"
                    + " with a new name; a stand-in is an empty server that takes a lost server's name.",
            "If the topology declares none, this command derives the ones that the nats-server version needs, on"
                    + " free ports of a host in the site. `compile` does not update or remove derived files."
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc arbiter topologies/stretch.yaml --site emea --count 2")
public final class ArbiterCommand extends AbstractCommand {

    @Parameters(index = "0", paramLabel = "TOPOLOGY", description = "Topology file.")
    private String topologyFile;

    @Option(names = "--site", paramLabel = "S", required = true, description = "Site where the standby servers run.")
    private String site;

    @Option(
            names = "--count",
            paramLabel = "N",
            description = "Number of arbiters to generate (default: as declared or needed).")
    private @Nullable Integer count;

    @Mixin
    private final OutputOptions outputOptions = new OutputOptions();

    @Override
    protected ExitCode run(Console console) {
        OptionChecks.requireInRange("--count", count, 1, 100);
        var loaded = TopologyLoader.load(console, topologyFile, null);
        ResolvedTopology topology = loaded.checked().topology();
        if (topology != null) {
            List<String> names =
                    topology.source().sites().stream().map(s -> s.name().text()).toList();
            if (!names.contains(site)) {
                String hint = NameSuggester.didYouMean(site, names);
                return console.fail(
                        ExitCode.USAGE,
                        "unknown site " + Messages.quote(site) + "\n\nThe topology declares " + Messages.quoteAll(names)
                                + "." + hint);
            }
            Optional<String> refusal = loaded.checked().failed() ? Optional.empty() : findRefusal(topology);
            if (refusal.isPresent()) {
                return console.fail(ExitCode.REFUSED, refusal.get());
            }
        }
        var compiler = new ConfigCompiler(Resources.templates());
        return new OutputWriter(console, outputOptions)
                .write(
                        List.of(topologyFile),
                        resolved -> compileFiles(compiler, resolved),
                        OutputWriter.Scope.SOME_FILES);
    }

    private List<ConfigFile> compileFiles(ConfigCompiler compiler, ResolvedTopology topology) {
        ClusterModel cluster = topology.backbone();
        ClusterModel withStandbys = cluster.withStandbys(chooseStandbys(topology));
        var files = new ArrayList<>(compiler.servers(withStandbys, s -> s.role() != Role.SERVER));
        files.add(compiler.accounts(cluster));
        return files;
    }

    /** Returns the requested number of arbiters, else the site's own standbys, else as many as a failover needs. */
    private List<ServerModel> chooseStandbys(ResolvedTopology topology) {
        ClusterModel cluster = topology.backbone();
        Site hostSite = topology.source().site(new SiteName(site)).orElseThrow();
        var factory = new StandbyFactory(cluster, hostSite, topology.source().lifecycle());
        if (count != null) {
            return factory.arbiters(count);
        }
        ServerVersion version = Objects.requireNonNull(cluster.version());
        List<ServerModel> existing = Stream.concat(
                        cluster.standbys().stream(), new DerivedStandbys(topology, version).all().stream())
                .filter(r -> r.role() != Role.REPLACEMENT && hostSite.name().equals(r.site()))
                .toList();
        if (!existing.isEmpty()) {
            return existing;
        }
        // A failover would use the standbys of another site, but the operator asked for this one.
        Technique technique = Technique.bestOn(version);
        List<StandbyCoverage> losses = topology.source().sites().stream()
                .filter(other -> !other.equals(hostSite))
                .map(other -> StandbyCoverage.forLossOf(cluster, other.name(), version))
                .filter(StandbyCoverage::needsQuorumRecovery)
                .toList();
        return switch (technique) {
            case ARBITER, NEW_SERVERS, RESCUE ->
                factory.arbiters(losses.stream()
                        .mapToInt(l -> l.serversNeeded(technique))
                        .max()
                        .orElse(0));
            case STAND_INS ->
                factory.standIns(losses.stream()
                        .filter(l -> l.keptPeers().isEmpty())
                        .flatMap(l -> l.lost().stream())
                        .toList());
        };
    }

    /** Explains why there is nothing to write; empty if there is something. */
    private Optional<String> findRefusal(ResolvedTopology topology) {
        if (topology.isMirrored()) {
            return Optional.of("""
                    no arbiter is needed: mirrored sites share no quorum

                    If a site is lost, the other one has its own meta group. To continue with it alone, run `stretchc plan TOPOLOGY --lost SITE`.""");
        }
        if (topology.backbone().servers().isEmpty()) {
            return Optional.of("no arbiter is needed: the topology has no servers");
        }
        if (topology.backbone().isStandalone()) {
            return Optional.of("no arbiter is needed: a single server has no meta group\n\n"
                    + "Add servers, or declare the arbiter in the topology.");
        }
        if (count != null) {
            return refuseIfNewNamesAreIgnored(topology);
        }
        if (topology.backbone().version() != null && !chooseStandbys(topology).isEmpty()) {
            return Optional.empty();
        }
        ServerVersion version = topology.backbone().version();
        if (version != null && losesQuorumWithAnotherCluster(topology, version)) {
            return Optional.of(Messages.format("""
                    no standby server can restore the quorum on nats-server %s if a whole cluster is lost

                    Add a third cluster, or upgrade to nats-server 2.15. `stretchc explain QM109` has the details.""", version));
        }
        boolean usesRescue = version != null && Technique.bestOn(version) == Technique.RESCUE;
        String reason = usesRescue
                ? "nats-server " + version + " restores the quorum with META.RESCUE"
                : "the meta group keeps its quorum if any other site is lost";
        return Optional.of("no arbiter is needed: " + reason
                + "\n\nTo generate arbiters or stand-ins anyway, declare them in the topology.");
    }

    private boolean losesQuorumWithAnotherCluster(ResolvedTopology topology, ServerVersion version) {
        return Technique.bestOn(version) == Technique.STAND_INS
                && topology.source().sites().stream()
                        .filter(other -> !other.name().text().equals(site))
                        .map(other -> StandbyCoverage.forLossOf(topology.backbone(), other.name(), version))
                        .anyMatch(loss ->
                                loss.needsQuorumRecovery() && !loss.keptPeers().isEmpty());
    }

    /** Refuses arbiters on versions that ignore the votes of servers with new names, since arbiters have new names. */
    private static Optional<String> refuseIfNewNamesAreIgnored(ResolvedTopology topology) {
        ServerVersion version = topology.backbone().version();
        if (version == null || Technique.NEW_SERVERS.worksOn(version) || Technique.ARBITER.worksOn(version)) {
            return Optional.empty();
        }
        if (topology.backbone().isSuperCluster() && Technique.RESCUE.worksOn(version)) {
            return Optional.empty(); // They join after the rescue.
        }
        String alternative = Technique.RESCUE.worksOn(version)
                ? "It uses META.RESCUE instead, which needs no standby servers."
                : "To generate stand-ins instead, run this command without --count.";
        return Optional.of("arbiters cannot restore the quorum on nats-server " + version
                + "\n\nThis version ignores votes from unknown peers. " + alternative);
    }
}
