package io.stretchc.cli.status;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveCluster;
import io.stretchc.application.session.SnapshotFile;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.CompareOption;
import io.stretchc.cli.common.ConnectionOptions;
import io.stretchc.cluster.observe.probe.ArchiveReader;
import io.stretchc.cluster.observe.probe.GapProbe;
import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.DisplayedGaps;
import io.stretchc.cluster.status.membership.ReachabilityText;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc observe}: writes a snapshot of the live cluster. */
@Command(
        name = "observe",
        description = {
            "Save the state of a live cluster as a snapshot file.",
            CompareOption.CHANGES_HELP + " Needs credentials for the system account."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc observe topologies/stretch.yaml -o snapshot.json",
            "  stretchc observe --context local-admin --account-context acc1=local > snapshot.json",
            "  stretchc observe --archive gathered.zip -o snapshot.json"
        })
public final class ObserveCommand extends AbstractCommand {
    private static final int MAX_LISTED_GAPS = 20;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "TOPOLOGY",
            description = "Topology file, which lists the servers to expect.")
    private @Nullable String topologyFile;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Write the snapshot to this file (default: standard output).")
    private @Nullable String outputFile;

    @Option(
            names = "--archive",
            paramLabel = "FILE",
            description = "Read a `nats audit gather` archive instead of a live cluster.")
    private @Nullable Path archive;

    @Mixin
    private final ConnectionOptions connectionOptions = new ConnectionOptions();

    @Override
    protected ExitCode run(Console console) throws StretchcException {
        ResolvedTopology topology = readOptionalTopology(console, topologyFile);
        return write(console, observe(console, topology), topology);
    }

    private ClusterSnapshot observe(Console console, @Nullable ResolvedTopology topology) throws StretchcException {
        if (archive != null) {
            return ArchiveReader.read(archive, LiveCluster.expected(topology));
        }
        try (var live = LiveCluster.connect(
                console.clock(), connectionOptions.connection().findCredentials(console, topology))) {
            ClusterSnapshot snapshot = live.withMessageFlow(live.withComparedGaps(
                    live.observe(LiveCluster.expected(topology)),
                    GapProbe.Selection.withinBudgetAnd(List.of()),
                    topology));
            return topology == null ? snapshot : live.withClientUsage(snapshot, topology);
        }
    }

    private ExitCode write(Console console, ClusterSnapshot snapshot, @Nullable ResolvedTopology topology) {
        try {
            SnapshotFile.write(snapshot, outputFile, console);
        } catch (IOException e) {
            throw CommandExitException.cannotWrite(outputFile, e);
        }
        Census census = Census.of(snapshot, topology == null ? null : Census.ExpectedServers.of(topology));
        printSummary(console, snapshot);
        ReachabilityText.describe(census).forEach(console::say);
        return census.hasForeignClusters() ? ExitCode.REFUSED : ExitCode.OK;
    }

    private static void printSummary(Console console, ClusterSnapshot snapshot) {
        String leader = snapshot.meta().live().leader() == null
                ? "no meta leader"
                : "meta leader " + Messages.quote(snapshot.meta().live().leader());
        long streamsWithLeader = snapshot.streams().stream()
                .filter(s -> s.live().leader() != null)
                .count();
        console.say(Messages.format(
                """
                Cluster `%s`: %s [server|servers] up, %s, %s meta group [peer|peers], %s [stream|streams] (%s with a
                leader)""",
                snapshot.cluster(),
                snapshot.ownClusterServers().stream()
                        .filter(s -> !s.isGreetingOnly())
                        .count(),
                leader,
                snapshot.meta().size(),
                snapshot.streams().size(),
                streamsWithLeader));
        List<String> gaps = DisplayedGaps.describe(snapshot, snapshot.gaps());
        gaps.stream().limit(MAX_LISTED_GAPS).forEach(gap -> console.say("  incomplete data for " + gap));
        if (gaps.size() > MAX_LISTED_GAPS) {
            console.say("  and " + (gaps.size() - MAX_LISTED_GAPS) + " more");
        }
    }
}
