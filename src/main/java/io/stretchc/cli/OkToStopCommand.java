package io.stretchc.cli;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveSource;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.change.stop.CatchUp;
import io.stretchc.change.stop.Obstacle;
import io.stretchc.change.stop.StopAnswer;
import io.stretchc.change.stop.StopQuestion;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.render.StopView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stretchc ok-to-stop}: whether servers can be stopped now. */
@Command(
        name = "ok-to-stop",
        description = {
            "Say whether these servers can be stopped now, all at once, without any group losing its" + " quorum.",
            "Changes nothing. Ends with 0 for yes and with 3 for no, so that a preStop hook or a loop"
                    + " can wait for yes. Finds the login like `observe`."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc ok-to-stop us_1 topologies/stretch.yaml",
            "  stretchc ok-to-stop --site us --max 2 topologies/stretch.yaml --format json",
            "  stretchc ok-to-stop us_1 topologies/stretch.yaml --then --timeout 10m"
        })
final class OkToStopCommand extends AbstractCommand {
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    @Mixin
    private final ChosenServers servers = new ChosenServers();

    @Option(
            names = "--max",
            paramLabel = "N",
            description = "Say yes if N of them can be stopped at once, and name such a set.")
    private @Nullable Integer maxServers;

    @Option(
            names = "--looks",
            paramLabel = "N",
            description = "Look so many times, a second apart; the answer is yes only if it is yes in each look"
                    + " (default: ${DEFAULT-VALUE}).")
    private int observations = 3;

    @Option(
            names = "--singles-may-pause",
            description = "Streams and consumers with one replica may pause while their server is down.")
    private boolean singlesMayPause;

    @Option(names = "--mixed-versions", description = "The servers may run different versions, as during an upgrade.")
    private boolean mixedVersions;

    @Option(
            names = "--then",
            description = "Wait, after the restart, until the servers have caught up with everything they hold, in"
                    + " --looks looks in a row.")
    private boolean awaitsCatchUp;

    @Option(
            names = "--timeout",
            paramLabel = "D",
            converter = DurationOption.class,
            defaultValue = "10m",
            description = "Wait no longer with --then (default: ${DEFAULT-VALUE}).")
    private Duration timeout;

    @Option(names = "--format", paramLabel = "F", description = "text or json.")
    private ViewFormat format = ViewFormat.text;

    @Mixin
    private final LookOptions source = new LookOptions();

    @Override
    ExitCode run(Console console) throws QueryFault, CredentialsException {
        OptionChecks.requireAtLeast("--looks", observations, 1);
        OptionChecks.requireAtLeast("--max", maxServers, 1);
        if (!source.live() && awaitsCatchUp) {
            throw new UsageException("--then waits for a live cluster, and --snapshot reads a file; use one of them.");
        }
        return source.compare(
                console,
                servers.file(),
                (topology, live) -> awaitsCatchUp ? await(console, topology, live) : ask(console, topology, live));
    }

    private ExitCode ask(Console console, LiveTopology topology, LiveSource live)
            throws QueryFault, CredentialsException {
        var seen = new ArrayList<ClusterSnapshot>();
        int wanted = source.live() ? observations : 1;
        while (true) {
            ClusterSnapshot now = source.look(console, live);
            LiveTopology there = topology.adopting(now);
            if (LookOptions.refuses(console, there.census(now))) {
                return ExitCode.REFUSED;
            }
            seen.add(now);
            var question = new StopQuestion(there.topology(), seen, singlesMayPause, mixedVersions);
            List<ServerName> chosen = servers.of(there.topology());
            boolean hopeless = maxServers == null && !question.obstacles(chosen).isEmpty();
            if (seen.size() >= wanted || hopeless || !Watcher.pause(BETWEEN_LOOKS)) {
                StopAnswer answer = question.answer(chosen, maxServers == null ? chosen.size() : maxServers);
                format.print(console, () -> StopView.json(answer), s -> StopView.text(answer, s));
                if (!answer.yes()
                        && format == ViewFormat.text
                        && answer.obstacles().stream().anyMatch(o -> o.kind() == Obstacle.Kind.NO_QUORUM)) {
                    wayOut(console, there, now, chosen);
                }
                return answer.yes() ? ExitCode.OK : ExitCode.DIFFERENT;
            }
        }
    }

    /** Names the plan that makes the stop safe, or the reason why there is none now. */
    private void wayOut(Console console, LiveTopology there, ClusterSnapshot now, List<ServerName> chosen) {
        var input = new PlanInput(
                there.topology(), new Plan.Source(servers.file(), there.hash()), now, "sha256:foreseen", null);
        PlanResult result = Planner.plan(input, new Scenario.Evacuate(chosen));
        if (result instanceof PlanResult.Refused refused) {
            Refusal first = refused.reasons().get(0);
            console.say("No evacuation can make the stop safe now. " + first.sentence() + " " + first.wayOut());
        } else if (result instanceof PlanResult.Planned) {
            console.say("To make the stop safe: stretchc plan --stop " + servers.typed() + " "
                    + source.typed(servers.file()));
        }
    }

    private ExitCode await(Console console, LiveTopology topology, LiveSource live)
            throws QueryFault, CredentialsException {
        long end = System.nanoTime() + timeout.toNanos();
        int good = 0;
        while (true) {
            ClusterSnapshot now = live.look();
            ResolvedTopology adopted = topology.adopting(now).topology();
            CatchUp state = CatchUp.of(adopted, now, servers.of(adopted));
            console.waits(StopView.text(state));
            good = state.complete() ? good + 1 : 0;
            if (good >= observations || System.nanoTime() > end || !Watcher.pause(BETWEEN_LOOKS)) {
                String text = (state.complete() ? "caught up: " : "waiting: ") + StopView.text(state) + "\n";
                format.print(console, () -> StopView.json(state), screen -> text);
                return good >= observations ? ExitCode.OK : ExitCode.DIFFERENT;
            }
        }
    }
}
