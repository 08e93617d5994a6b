package io.stretchc.cli.topology;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveSource;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.MirroredSnapshots;
import io.stretchc.application.session.SnapshotFile;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.change.survival.LossCase;
import io.stretchc.change.survival.MirroredSurvival;
import io.stretchc.change.survival.RaftGroup;
import io.stretchc.change.survival.RaftGroups;
import io.stretchc.change.survival.RecoveryForecast;
import io.stretchc.change.survival.ServerFailures;
import io.stretchc.change.survival.SiteSnapshots;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.ConnectionOptions;
import io.stretchc.cli.common.OptionChecks;
import io.stretchc.cli.common.ReportFormat;
import io.stretchc.cli.common.UsageException;
import io.stretchc.cli.common.VersionConverter;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.membership.ReachabilityText;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.render.Screen;
import io.stretchc.render.survival.JsonSurvival;
import io.stretchc.render.survival.MarkdownSurvival;
import io.stretchc.render.survival.MirroredSurvivalReport;
import io.stretchc.render.survival.TextSurvival;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc simulate}: shows which failures a cluster tolerates. */
@Command(
        name = "simulate",
        description = {
            "Show which site and server failures the cluster tolerates, and how it recovers from the others.",
            "Assumes the worst replica placement that the topology allows. Use --live or --snapshot for the actual placement of streams and consumers.",
            "For mirrored clusters, shows each cluster, and what the loss of the primary or the standby means."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc simulate topologies/stretch.yaml",
            "  stretchc simulate topologies/stretch.yaml --lose us_1,emea_1",
            "  stretchc simulate topologies/three-site.yaml --failures 3 --format markdown",
            "  stretchc simulate topologies/stretch.yaml --snapshot snapshot.json --lose us"
        })
public final class SimulateCommand extends AbstractCommand {

    @Parameters(index = "0", paramLabel = "TOPOLOGY", description = "Topology file.")
    private String topologyFile;

    @Option(
            names = "--lose",
            paramLabel = "X[,X...]",
            hideParamSyntax = true,
            description =
                    "Show in detail the simultaneous loss of these sites, servers, or clusters of a super-cluster. Repeat the option for more cases.")
    private List<String> explainedLosses = List.of();

    @Option(
            names = "--failures",
            paramLabel = "K",
            description = "Simulate every combination of up to K failed servers (default: ${DEFAULT-VALUE}).")
    private int maxFailures = 2;

    @Option(
            names = "--snapshot",
            paramLabel = "FILE",
            description = "Read the placement of streams and consumers from a snapshot from `observe`.")
    private @Nullable String snapshotFile;

    @Option(names = "--live", description = "Read the placement of streams and consumers from the live cluster.")
    private boolean observesLive;

    @Option(
            names = "--server-version",
            paramLabel = "V",
            converter = VersionConverter.class,
            description =
                    "Simulate this nats-server version (default: the observed version, or else the declared one).")
    private @Nullable ServerVersion version;

    @Option(names = "--format", paramLabel = "F", description = "Output format: text (default), markdown or json.")
    private ReportFormat format = ReportFormat.text;

    @Mixin
    private final ConnectionOptions connectionOptions = new ConnectionOptions();

    @Override
    protected ExitCode run(Console console) throws QueryFault, CredentialsException {
        OptionChecks.requireAtLeast("--failures", maxFailures, 0);
        if (observesLive && snapshotFile != null) {
            throw new UsageException("--live and --snapshot cannot be used together");
        }
        LiveTopology loaded = LiveTopology.loadFor(version, topologyFile, console);
        // The loss of a site concerns both clusters, so `--in-site` only selects the one to observe.
        Console bothSites = console.withSiteView(null);
        ResolvedTopology whole =
                console.siteView() == null ? loaded.topology() : TopologyLoader.read(bothSites, topologyFile, version);
        Optional<MirroredTopology> mirrored = MirroredTopology.of(whole.source());
        if (mirrored.isPresent()) {
            console.print(simulateMirrored(bothSites, mirrored.get()));
            return ExitCode.OK;
        }
        ClusterSnapshot snapshot = findSnapshot(console, loaded);
        if (snapshot != null && version == null) {
            loaded = LiveTopology.loadFor(snapshot.oldestVersion().orElse(null), topologyFile, console);
        }
        ResolvedTopology topology = snapshot == null
                ? loaded.topology()
                : loaded.withRunningGenerations(snapshot)
                        .withCurrentNames(snapshot)
                        .topology();
        if (snapshot != null) {
            Census census = Census.of(snapshot, Census.ExpectedServers.of(topology));
            if (census.isClusterDown()) {
                ReachabilityText.describe(census).forEach(console::say);
                return ExitCode.REFUSED;
            }
        }
        checkFeasible(topology.backbone());
        List<RaftGroup> groups =
                snapshot == null ? RaftGroups.declared(topology) : RaftGroups.observed(snapshot, topology);
        var recovery = new RecoveryForecast(topology, new Plan.Source(topologyFile, loaded.hash()), snapshot);
        console.showActivity("Simulating failures");
        List<LossCase> losses = explainedLosses.stream()
                .map(names -> parseLoss(topology, names))
                .toList();
        SurvivalTable table = SurvivalTable.of(
                topology, groups, snapshot != null, losses, maxFailures, recovery::summarizeRecoveryFrom);
        console.print(
                switch (format) {
                    case text -> renderText(table, console.screen());
                    case markdown -> MarkdownSurvival.render(table);
                    case json -> JsonSurvival.render(table);
                });
        return ExitCode.OK;
    }

    private String simulateMirrored(Console console, MirroredTopology declared)
            throws QueryFault, CredentialsException {
        SiteSnapshots snapshots = findSnapshots(new MirroredSnapshots(declared, console));
        MirroredTopology topology = snapshots
                .oldestVersion()
                .filter(observed -> version == null)
                .flatMap(observed -> MirroredTopology.of(
                        TopologyLoader.read(console, topologyFile, observed).source()))
                .orElse(declared);
        ResolvedTopology both = topology.resolveBoth();
        both.clusters().forEach(this::checkFeasible);
        List<LossCase> losses =
                explainedLosses.stream().map(names -> parseLoss(both, names)).toList();
        console.showActivity("Simulating failures");
        var report =
                new MirroredSurvivalReport(MirroredSurvival.of(topology, snapshots, losses, maxFailures), topologyFile);
        return switch (format) {
            case text -> report.toText(console.screen(), this::renderText);
            case markdown -> report.toMarkdown();
            case json -> report.toJson();
        };
    }

    private SiteSnapshots findSnapshots(MirroredSnapshots source) throws QueryFault, CredentialsException {
        if (snapshotFile != null) {
            return source.read(snapshotFile);
        }
        return observesLive ? source.observe(connectionOptions.connection()) : SiteSnapshots.NONE;
    }

    private String renderText(SurvivalTable table, Screen screen) {
        return explainedLosses.isEmpty()
                ? TextSurvival.render(table, screen)
                : TextSurvival.renderWithAffectedGroups(table, screen);
    }

    private void checkFeasible(ClusterModel cluster) {
        int servers = cluster.servers().size();
        if (!ServerFailures.isFeasible(servers, maxFailures)) {
            throw new UsageException(
                    Messages.format("""
                    --failures %s is too large for %s servers

                    It gives more than %s combinations. Use a smaller number.""", maxFailures, servers, Messages.formatNumber(ServerFailures.MAX_COMBINATIONS)));
        }
    }

    /** Reads the snapshot or observes the cluster; null if the simulation uses only the topology. */
    private @Nullable ClusterSnapshot findSnapshot(Console console, LiveTopology topology)
            throws QueryFault, CredentialsException {
        if (snapshotFile != null) {
            ClusterSnapshot snapshot = SnapshotFile.read(snapshotFile, console);
            PartialSnapshot.refuse(snapshot, topology.topology());
            return snapshot;
        }
        if (!observesLive) {
            return null;
        }
        try (var source = new LiveSource(connectionOptions.connection(), console, topology.topology())) {
            return source.observe();
        }
    }

    private LossCase parseLoss(ResolvedTopology topology, String names) {
        List<SiteName> allSites =
                topology.source().sites().stream().map(Site::name).toList();
        List<ServerName> allServers = ServerModel.names(topology.siteClusters().stream()
                .flatMap(cluster -> cluster.servers().stream())
                .toList());
        var sites = new ArrayList<SiteName>();
        var servers = new ArrayList<ServerName>();
        for (String name : names.split(",", -1)) {
            if (allSites.contains(new SiteName(name))) {
                sites.add(new SiteName(name));
            } else if (allServers.contains(new ServerName(name))) {
                servers.add(new ServerName(name));
            } else if (topology.backbone().isSuperCluster()
                    && topology.backbone().clusterNames().contains(name)) {
                LossCase cluster = LossCase.ofCluster(topology, name);
                sites.addAll(cluster.sites());
                servers.addAll(cluster.singleServers());
            } else {
                throw new UsageException(Messages.format(
                        "--lose: unknown site or server `%s`\n\nThe topology has the sites %s and the servers %s.",
                        name, allSites, allServers));
            }
        }
        return LossCase.of(topology, sites.stream().distinct().toList(), servers);
    }
}
