package io.stretchc.cli.status;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveSource;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.change.stop.CatchUp;
import io.stretchc.change.stop.Obstacle;
import io.stretchc.change.stop.StopAnswer;
import io.stretchc.change.stop.StopQuestion;
import io.stretchc.change.stop.StopTolerance;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.DurationConverter;
import io.stretchc.cli.common.OptionChecks;
import io.stretchc.cli.common.ServerSelection;
import io.stretchc.cli.common.UsageException;
import io.stretchc.cli.common.ViewFormat;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.Instruction.Stretchc;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.render.status.StopView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stretchc ok-to-stop}: checks whether servers can be stopped without a loss of quorum. */
@Command(
        name = "ok-to-stop",
        description = {
            "Check whether servers can be stopped together without losing quorum.",
            "Makes no changes. Exits with code 0 if they can and 3 if they cannot, so a preStop hook or a"
                    + " script can wait for it."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc ok-to-stop us_1 topologies/stretch.yaml",
            "  stretchc ok-to-stop --site us --max 2 topologies/stretch.yaml --format json",
            "  stretchc ok-to-stop us_1 topologies/stretch.yaml --then --timeout 10m"
        })
public final class OkToStopCommand extends AbstractCommand {
    private static final Duration OBSERVATION_INTERVAL = Duration.ofSeconds(1);

    @Mixin
    private final ServerSelection servers = new ServerSelection();

    @Option(
            names = "--max",
            paramLabel = "N",
            description = "Succeed if N of the servers can be stopped together, and print which.")
    private @Nullable Integer maxServers;

    @Option(
            names = "--checks",
            paramLabel = "N",
            description =
                    "Number of consecutive checks that must pass, one second apart" + " (default: ${DEFAULT-VALUE}).")
    private int observations = 3;

    @Option(
            names = "--singles-may-pause",
            description = "Allow single-replica streams and consumers to be offline while their server is down.")
    private boolean singlesMayPause;

    @Option(names = "--mixed-versions", description = "Allow mixed server versions, as during an upgrade.")
    private boolean mixedVersions;

    @Option(
            names = "--then",
            description = "Use after the restart: wait until all replicas on the servers have caught up.")
    private boolean awaitsCatchUp;

    @Option(
            names = "--timeout",
            paramLabel = "D",
            converter = DurationConverter.class,
            defaultValue = "10m",
            description = "Maximum time to wait with --then (default: ${DEFAULT-VALUE}).")
    private Duration timeout;

    @Option(names = "--format", paramLabel = "F", description = "Output format: text or json.")
    private ViewFormat format = ViewFormat.text;

    @Mixin
    private final ClusterSourceOptions source = new ClusterSourceOptions();

    @Override
    protected ExitCode run(Console given) throws QueryFault, CredentialsException {
        OptionChecks.requireAtLeast("--checks", observations, 1);
        OptionChecks.requireAtLeast("--max", maxServers, 1);
        if (!source.isLive() && awaitsCatchUp) {
            throw new UsageException("--then needs a live cluster, so it cannot be used with --snapshot");
        }
        Console console = selectSite(given);
        return source.compare(
                console,
                servers.topologyFile(),
                (topology, live) ->
                        awaitsCatchUp ? awaitCatchUp(console, topology, live) : checkStop(console, topology, live));
    }

    /** With mirrored clusters, selects the site of the servers as {@code --in-site} does. */
    private Console selectSite(Console console) {
        Optional<MirroredFile> mirrored = TopologyLoader.findMirrored(console, servers.topologyFile());
        if (mirrored.isEmpty()) {
            return console;
        }
        SiteName site = servers.findSite(mirrored.get().topology());
        source.connectionOptions.selectSite(site.text());
        return console.withSiteView(SiteView.ofServers(site));
    }

    /** Observes until there are enough snapshots, or until one shows that the answer is no. */
    private ExitCode checkStop(Console console, LiveTopology declared, LiveSource live)
            throws QueryFault, CredentialsException {
        var snapshots = new ArrayList<ClusterSnapshot>();
        int neededSnapshots = source.isLive() ? observations : 1;
        while (true) {
            ClusterSnapshot snapshot = source.observe(console, live);
            LiveTopology current = declared.withRunningGenerations(snapshot).withCurrentNames(snapshot);
            if (ClusterSourceOptions.reportOtherClusters(console, current.census(snapshot))) {
                return ExitCode.REFUSED;
            }
            snapshots.add(snapshot);
            var question = new StopQuestion(current.topology(), snapshots, tolerances());
            List<ServerName> chosen = servers.resolve(current.topology());
            boolean isRuledOut =
                    maxServers == null && !question.findObstacles(chosen).isEmpty();
            if (snapshots.size() >= neededSnapshots || isRuledOut || !Watcher.trySleep(OBSERVATION_INTERVAL)) {
                StopAnswer answer = question.answer(chosen, Objects.requireNonNullElse(maxServers, chosen.size()));
                format.print(console, () -> StopView.renderJson(answer), screen -> StopView.renderText(answer, screen));
                if (format == ViewFormat.text && wouldLoseQuorum(answer)) {
                    suggestDrain(console, current, snapshot, chosen);
                }
                return answer.isSafe() ? ExitCode.OK : ExitCode.DIFFERENT;
            }
        }
    }

    private Set<StopTolerance> tolerances() {
        Set<StopTolerance> tolerances = EnumSet.noneOf(StopTolerance.class);
        if (singlesMayPause) {
            tolerances.add(StopTolerance.SINGLE_REPLICA_PAUSE);
        }
        if (mixedVersions) {
            tolerances.add(StopTolerance.MIXED_VERSIONS);
        }
        return tolerances;
    }

    private static boolean wouldLoseQuorum(StopAnswer answer) {
        return !answer.isSafe()
                && answer.obstacles().stream().anyMatch(obstacle -> obstacle.kind() == Obstacle.Kind.NO_QUORUM);
    }

    /** Suggests the plan that drains the servers, or explains why there is no such plan now. */
    private void suggestDrain(
            Console console, LiveTopology current, ClusterSnapshot snapshot, List<ServerName> chosen) {
        var input = new PlanInput(
                current.topology(),
                new Plan.Source(servers.topologyFile(), current.hash()),
                snapshot,
                "sha256:foreseen",
                null);
        PlanResult result = Planner.plan(input, new Scenario.Evacuate(chosen));
        if (result instanceof PlanResult.Refused refused) {
            Refusal first = refused.reasons().get(0);
            console.say("The servers cannot be drained now. " + first.problem() + " " + first.remedy());
        } else if (result instanceof PlanResult.Planned) {
            Stretchc drain = Stretchc.plan("--drain", servers.toStopArgument());
            console.say("Drain the servers first: " + drain.render(source.clusterArguments(servers.topologyFile())));
        }
    }

    /** Waits until the servers have been caught up in enough consecutive observations, or until the timeout. */
    private ExitCode awaitCatchUp(Console console, LiveTopology topology, LiveSource live)
            throws QueryFault, CredentialsException {
        long deadline = System.nanoTime() + timeout.toNanos();
        int consecutiveSuccesses = 0;
        while (true) {
            ClusterSnapshot snapshot = live.observe();
            ResolvedTopology adopted = topology.withRunningGenerations(snapshot)
                    .withCurrentNames(snapshot)
                    .topology();
            CatchUp state = CatchUp.of(adopted, snapshot, servers.resolve(adopted));
            console.waits(StopView.renderText(state));
            consecutiveSuccesses = state.isComplete() ? consecutiveSuccesses + 1 : 0;
            if (consecutiveSuccesses >= observations
                    || System.nanoTime() > deadline
                    || !Watcher.trySleep(OBSERVATION_INTERVAL)) {
                String text = (state.isComplete() ? "caught up: " : "waiting: ") + StopView.renderText(state) + "\n";
                format.print(console, () -> StopView.renderJson(state), screen -> text);
                return consecutiveSuccesses >= observations ? ExitCode.OK : ExitCode.DIFFERENT;
            }
        }
    }
}
