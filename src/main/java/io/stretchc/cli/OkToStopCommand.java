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

/** {@code stretchc ok-to-stop}: whether servers can be stopped now. */
final class OkToStopCommand extends Command {
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);
    final String help = says("""
            Say whether these servers can be stopped now, all at once, without any group losing its quorum.

            Changes nothing. Ends with 0 for yes and with 3 for no, so that a preStop hook or a loop can wait
            for yes. Finds the login like `observe`.

              stretchc ok-to-stop us_1 topologies/stretch.yaml
              stretchc ok-to-stop --site us --max 2 topologies/stretch.yaml --format json
              stretchc ok-to-stop us_1 topologies/stretch.yaml --then --timeout 10m
            """);
    private final ChosenServers servers = with(new ChosenServers());
    private final Value<@Nullable Integer> max = number("--max N", """
            Say yes if N of them can be stopped at once, and name such a set.""");
    private final Value<Integer> looks = option("--looks N", """
            Look so many times, a second apart; the answer is yes only if it is yes in each look (default:
            ${DEFAULT-VALUE}).""", 3);
    private final Value<Boolean> singles =
            flag("--singles-may-pause", "Streams and consumers with one replica may pause while their server is down.");
    private final Value<Boolean> mixed =
            flag("--mixed-versions", "The servers may run different versions, as during an upgrade.");
    private final Value<Boolean> then = flag("--then", """
            Wait, after the restart, until the servers have caught up with everything they hold, in --looks looks in a
            row.""");
    private final Value<Duration> timeout = parsed("--timeout D", """
            Wait no longer with --then (default: ${DEFAULT-VALUE}).""", new DurationOption(), "10m");
    private final Value<ViewFormat> format = option("--format F", "text or json.", ViewFormat.text);
    private final LookOptions options = with(new LookOptions());

    @Override
    ExitCode run(Console console) throws QueryFault, CredentialsException {
        atLeast(1, looks);
        atLeast(1, max);
        if (!options.live() && then.get()) {
            throw misuse("--then waits for a live cluster, and --snapshot reads a file; use one of them.");
        }
        return options.compare(
                console,
                servers.file(),
                (topology, live) -> then.get() ? await(console, topology, live) : ask(console, topology, live));
    }

    private ExitCode ask(Console console, LiveTopology topology, LiveSource live)
            throws QueryFault, CredentialsException {
        var seen = new ArrayList<ClusterSnapshot>();
        int wanted = options.live() ? looks.get() : 1;
        while (true) {
            ClusterSnapshot now = options.look(console, live);
            LiveTopology there = topology.adopting(now);
            if (LookOptions.refuses(console, there.census(now))) {
                return ExitCode.REFUSED;
            }
            seen.add(now);
            var question = new StopQuestion(there.topology(), seen, singles.get(), mixed.get());
            List<ServerName> chosen = servers.of(there.topology());
            boolean hopeless = max.get() == null && !question.obstacles(chosen).isEmpty();
            if (seen.size() >= wanted || hopeless || !Watcher.pause(BETWEEN_LOOKS)) {
                StopAnswer answer = question.answer(chosen, max.get() == null ? chosen.size() : max.get());
                format.get().print(console, () -> StopView.json(answer), s -> StopView.text(answer, s));
                if (!answer.yes()
                        && format.get() == ViewFormat.text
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
                    + options.typed(servers.file()));
        }
    }

    private ExitCode await(Console console, LiveTopology topology, LiveSource live)
            throws QueryFault, CredentialsException {
        long end = System.nanoTime() + timeout.get().toNanos();
        int good = 0;
        while (true) {
            ClusterSnapshot now = live.look();
            ResolvedTopology adopted = topology.adopting(now).topology();
            CatchUp state = CatchUp.of(adopted, now, servers.of(adopted));
            console.waits(StopView.text(state));
            good = state.complete() ? good + 1 : 0;
            if (good >= looks.get() || System.nanoTime() > end || !Watcher.pause(BETWEEN_LOOKS)) {
                String text = (state.complete() ? "caught up: " : "waiting: ") + StopView.text(state) + "\n";
                format.get().print(console, () -> StopView.json(state), screen -> text);
                return good >= looks.get() ? ExitCode.OK : ExitCode.DIFFERENT;
            }
        }
    }
}
