package io.stretchc.cli.status;

import io.stretchc.application.mirroring.MirroredSource;
import io.stretchc.application.plan.ConfigChangeGoal;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Comparisons;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveHosts;
import io.stretchc.application.session.LiveProcesses;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.application.session.MissingReply;
import io.stretchc.change.baseline.ChangePlanner;
import io.stretchc.change.baseline.InstalledState;
import io.stretchc.change.diff.ChangeReview;
import io.stretchc.change.diff.LiveMatch;
import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.change.survival.SiteLossTables;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.ReportFormat;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.Instruction.Stretchc;
import io.stretchc.cluster.status.membership.ReachabilityText;
import io.stretchc.cluster.status.membership.ReplacementResolver;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.recovery.stages.replace.PendingReplacement;
import io.stretchc.recovery.stages.replace.planning.ReplacementPlanner;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.KnownVersions;
import io.stretchc.render.diff.DiffBaseline;
import io.stretchc.render.diff.JsonDiff;
import io.stretchc.render.diff.MarkdownDiff;
import io.stretchc.render.diff.TextDiff;
import io.stretchc.render.status.MirroredDriftView;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc drift}: compares a live cluster with its topology. */
@Command(
        name = "drift",
        description = {
            "Compare a live cluster with its topology: servers, configurations, tags, streams and consumers.",
            "Streams that the topology does not declare are listed, but are not drift.",
            "Makes no changes. Exits with code 3 if there is drift, so it can run as a scheduled job."
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc drift topologies/stretch.yaml")
public final class DriftCommand extends AbstractCommand {

    @Parameters(index = "0", paramLabel = "TOPOLOGY", description = "Topology file.")
    private String topologyFile;

    @Option(names = "--format", paramLabel = "F", description = "Output format: text (default), markdown or json.")
    private ReportFormat format = ReportFormat.text;

    @Mixin
    private final ClusterSourceOptions source = new ClusterSourceOptions();

    @Override
    protected ExitCode run(Console console) throws QueryFault, CredentialsException {
        Optional<MirroredFile> mirrored = source.findMirrored(console, topologyFile);
        if (mirrored.isPresent()) {
            return reportMirrored(console, mirrored.get());
        }
        return source.compareWithHosts(
                console, topologyFile, (topology, live) -> report(console, topology, source.observe(console, live)));
    }

    private ExitCode reportMirrored(Console console, MirroredFile file) throws QueryFault, CredentialsException {
        try (var both = new MirroredSource(console, source.connectionOptions.connection(), file)) {
            MirroredSource.Observation observation = both.observe(/* listed= */ Optional.empty());
            var sites = new TreeMap<SiteName, TopologyDiff>();
            for (MirroredSource.Site site : observation.sites()) {
                ClusterSnapshot snapshot = withoutOtherForms(file, site);
                Drift drift = source.withHosts(
                        site.console(),
                        topologyFile,
                        site.topology(),
                        topology -> compare(site.console(), topology, snapshot));
                sites.put(site.name(), drift.diff());
            }
            var view = new MirroredDriftView(
                    file.topology().name(), sites, observation.mirroring().drift());
            console.print(
                    switch (format) {
                        case text -> view.renderText(console.screen());
                        case markdown -> view.renderMarkdown(topologyFile);
                        case json -> view.renderJson();
                    });
            if (view.hasDifferences() && format == ReportFormat.text) {
                console.say("For the next step, run: " + Stretchc.status().render(both.arguments()));
            }
            return view.hasDifferences() ? ExitCode.DIFFERENT : ExitCode.OK;
        }
    }

    /** Leaves out the declared streams that the site does not have in its role, which would be listed as undeclared. */
    private static ClusterSnapshot withoutOtherForms(MirroredFile file, MirroredSource.Site site) {
        site.survey().splitBrain().ifPresent(split -> {
            throw new CommandExitException(ExitCode.REFUSED, split.refusal());
        });
        Set<StreamId> otherForms = file.topology().source().streams().stream()
                .map(StreamId::of)
                .collect(Collectors.toCollection(HashSet::new));
        site.topology().topology().source().streams().forEach(stream -> otherForms.remove(StreamId.of(stream)));
        ClusterSnapshot snapshot = site.survey().snapshot();
        return snapshot.with(
                snapshot.servers(),
                snapshot.meta(),
                snapshot.streams().stream()
                        .filter(stream -> !otherForms.contains(StreamId.of(stream)))
                        .toList());
    }

    /** The differences of one cluster, and the servers that could not be compared. */
    private record Drift(TopologyDiff diff, List<ServerName> unreachable) {}

    private static Drift compare(Console console, LiveTopology declared, ClusterSnapshot snapshot) throws QueryFault {
        if (!snapshot.partiallyObservedServers().isEmpty()) {
            throw QueryFault.lost("cannot check for drift: the state of the cluster is incomplete\n\n"
                    + ReachabilityText.describePartiallyObserved(snapshot.partiallyObservedServers())
                    + "\n\nRun this command again, preferably on a machine close to the servers.");
        }
        ResolvedTopology desired = declared.withCurrentNames(snapshot).topology();
        ResolvedTopology labTopology = ConfigChangeGoal.readAppliedTopology(console, declared);
        ResolvedTopology applied = labTopology == null
                ? null
                : ReplacementResolver.of(labTopology, snapshot).topology();
        List<ServerName> unreachable = ChangePlanner.findUnreachableServers(applied, desired, snapshot);
        TopologyComparison comparison = Comparisons.of(console);
        TopologyDiff reported = comparison
                .of(
                        snapshot,
                        applied,
                        desired,
                        declared.declaredVersion(),
                        SiteLossTables.ofObserved(desired, snapshot))
                .withoutUnreachable(unreachable);
        InstalledState installed = declared.hosts()
                .map(hosts -> hosts.readInstalledState(snapshot))
                .orElseGet(() -> new LiveProcesses(console, comparison, snapshot).read(declared));
        TopologyDiff inspected = installed.addTo(reported, comparison, snapshot, desired);
        TopologyDiff diff = declared.hosts()
                .map(hosts -> addUnpreparedHosts(inspected, hosts, snapshot))
                .orElse(inspected);
        List<ServerName> unseen =
                diff.hasDifferences() || declared.localCluster().isPresent()
                        ? List.of()
                        : installed.findUnseen(LiveMatch.of(comparison, snapshot, desired));
        Optional<MissingReply> missing =
                MissingReply.find(declared, snapshot).or(() -> MissingReply.ofUnseen(declared, unseen));
        if (missing.isPresent() && unreachable.isEmpty() && !diff.hasDifferences()) {
            throw missing.get().toFault();
        }
        return new Drift(diff, unreachable);
    }

    private ExitCode report(Console console, LiveTopology loaded, ClusterSnapshot snapshot) throws QueryFault {
        LiveTopology declared = loaded.withRunningGenerations(snapshot);
        Drift drift = compare(console, declared, snapshot);
        TopologyDiff diff = drift.diff();
        console.print(
                switch (format) {
                    case text -> TextDiff.render(diff, ChangeReview.NONE, DiffBaseline.LIVE_CLUSTER, console.screen());
                    case markdown ->
                        MarkdownDiff.render(diff, ChangeReview.NONE, DiffBaseline.LIVE_CLUSTER, topologyFile);
                    case json -> JsonDiff.render(diff, ChangeReview.NONE);
                });

        String clusterArguments = source.clusterArguments(topologyFile);
        if (!drift.unreachable().isEmpty()) {
            console.say("To diagnose the unreachable servers, run: "
                    + Stretchc.status().render(clusterArguments));
            return ExitCode.DIFFERENT;
        }
        Optional<String> advice = declared.withCurrentNames(snapshot)
                .findFailbackAdvice(snapshot, clusterArguments)
                .or(() -> declared.findVersionAdvice(snapshot, clusterArguments));
        if (advice.isPresent()) {
            console.say(advice.get());
        } else if (diff.hasDifferences()
                && format == ReportFormat.text
                && canBePlanned(diff, declared.topology(), snapshot)) {
            console.say("To plan the correction, run: "
                    + Stretchc.plan().withOutputFile("plan.yaml").render(clusterArguments));
        }
        return diff.hasDifferences() ? ExitCode.DIFFERENT : ExitCode.OK;
    }

    private static TopologyDiff addUnpreparedHosts(TopologyDiff diff, LiveHosts hosts, ClusterSnapshot snapshot) {
        hosts.warnOfUnreachableHosts("only what their servers report was compared");
        List<ServerLocation> unprepared = Stream.concat(
                        snapshot.oldestVersion().stream().flatMap(version -> hosts.findOutdated(version).stream()),
                        hosts.inventory().findUnfencedLostServers().stream())
                .toList();
        return diff.withUnpreparedHosts(unprepared);
    }

    private static boolean canBePlanned(TopologyDiff diff, ResolvedTopology topology, ClusterSnapshot snapshot) {
        var replacer = new ReplacementPlanner(topology, snapshot);
        ServerVersion version = snapshot.oldestVersion().orElseGet(KnownVersions::newest);
        return diff.servers().stream().noneMatch(s -> s.effect() == ServerChange.Effect.IMPOSSIBLE)
                && replacer.findAll().stream()
                        .allMatch(pending -> replacer.findRefusal(pending).isEmpty())
                && diff.streams().stream()
                        .flatMap(stream -> stream.settings().stream())
                        .allMatch(change -> PendingReplacement.isPossibleInPlan(change, version));
    }
}
