package io.stretchc.recovery.plan.failback;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.AfterRecovery;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.SmallClusters;
import io.stretchc.recovery.simulate.ActionEffects;
import io.stretchc.recovery.simulate.Outcome;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.Violation;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.RemovePeer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.StreamAction.AwaitStream;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** For every small cluster and every set of removed servers, the readmission is verified or correctly refused. */
@Tag("slow")
class SmallReadmitsTest {
    private static final int MAX_SAMPLED_SERVERS = 5;
    private static final int MAX_SERVERS = 6;

    private final TreeMap<String, String> broken = new TreeMap<>();
    private final TreeMap<String, Integer> outcomes = new TreeMap<>();

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.1"})
    void everySmallClusterReadmitsServersOrRefusesCorrectly(String version) {
        checkClusters(version, 2, MAX_SAMPLED_SERVERS);
    }

    @Tag("exhaustive")
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.1"})
    void everyLargerClusterReadmitsServersOrRefusesCorrectly(String version) {
        checkClusters(version, MAX_SAMPLED_SERVERS + 1, MAX_SERVERS);
    }

    @Tag("exhaustive")
    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.11.17", "2.12.8", "2.14.0", "2.14.5"})
    void everyClusterReadmitsServersOrRefusesCorrectlyOnOtherVersions(String version) {
        checkClusters(version, 2, MAX_SERVERS);
    }

    private void checkClusters(String text, int minServers, int maxServers) {
        ServerVersion version = ServerVersion.parse(text).orElseThrow();
        for (int a = 1; a <= 3; a++) {
            for (int b = 0; b <= 3; b++) {
                for (int c = 0; c <= b; c++) {
                    if (a + b + c >= minServers && a + b + c <= maxServers) {
                        every(version, a, b, c);
                    }
                }
            }
        }

        assertThat(broken).as("%s", outcomes).isEmpty();
        assertThat(outcomes).containsKey("planned");
        assertThat(outcomes.containsKey(Reason.NO_FOLLOWER_CAN_RESTART.name()))
                .as("a name that is never forgotten needs a restart")
                .isNotEqualTo(ServerFact.REMOVED_NAMES_EXPIRE.isTrueFor(version));
    }

    private void every(ServerVersion version, int... sizes) {
        ResolvedTopology topology = SmallClusters.topology(sizes);
        ClusterSnapshot whole = SmallClusters.observe(topology, SmallClusters.streams(sizes), new TreeSet<>(), version);
        List<ServerName> names =
                topology.backbone().voters().stream().map(v -> v.name()).toList();
        for (int mask = 1; mask < 1 << names.size(); mask++) {
            var out = new ArrayList<ServerName>();
            for (int i = 0; i < names.size(); i++) {
                if ((mask >> i & 1) == 1) {
                    out.add(names.get(i));
                }
            }
            without(World.of(whole, topology), out).ifPresent(w -> back(w, topology, out));
        }
    }

    /** Stopped and removed one after the other, as far as there is a leader to do so. */
    private static Optional<World> without(World start, List<ServerName> out) {
        World world = start;
        for (ServerName server : out) {
            for (Action action : List.of(new StopServer(server, Role.SERVER), new RemovePeer(server))) {
                Outcome outcome = ActionEffects.apply(action, world);
                if (!outcome.isSuccess()) {
                    return Optional.empty();
                }
                world = outcome.world();
            }
        }
        for (StreamGroup s : start.streams().values()) {
            var await = new AwaitStream(new StreamId(s.id().account(), s.id().name()), s.replicas(), 0);
            Outcome outcome = ActionEffects.apply(await, world);
            world = outcome.isSuccess() ? outcome.world() : world;
        }
        return Optional.of(world);
    }

    private void back(World world, ResolvedTopology topology, List<ServerName> out) {
        ClusterSnapshot seen = AfterRecovery.observe(world);
        var scenario = new Scenario.Readmit(out, false);
        PlanResult result = planned(seen, topology, scenario);
        if (result instanceof PlanResult.Refused refused) {
            Reason reason = refused.reasons().get(0).reason();
            outcomes.merge(reason.toString(), 1, Integer::sum);
            boolean few = seen.servers().size() <= 2
                    || refused.reasons().stream().allMatch(r -> r.reason() == Reason.TOO_FEW_SERVERS)
                    || shared(seen)
                    || reason == Reason.UNFINISHED
                    || reason == Reason.STREAM_WITHOUT_LEADER
                    || reason == Reason.HOLDER_STILL_NEEDED;
            if (!few) {
                broken.putIfAbsent("refused " + reason, out + " " + refused);
            }
            return;
        }
        if (result instanceof PlanResult.NothingToDo) {
            broken.putIfAbsent("nothing", out + " of " + seen.meta());
            return;
        }
        Plan plan = ((PlanResult.Planned) result).plan();
        outcomes.merge("planned", 1, Integer::sum);
        var proof = Simulator.prove(World.of(seen, topology), plan);
        for (Violation v : proof.violations()) {
            broken.putIfAbsent(
                    v.rule() + " " + v.sentence().replaceAll("[a-c]_x?[0-9]", "S"),
                    "without " + out + ": " + v + " in " + LostSite.ids(plan));
        }
    }

    /** Whether a stream has so few members left that it cannot do without one of them for a moment. */
    private static boolean shared(ClusterSnapshot seen) {
        List<String> here = seen.servers().stream().map(s -> s.name().text()).toList();
        return seen.streams().stream()
                .anyMatch(s -> s.members().size() > 1
                        && s.members().stream()
                                        .filter(m -> here.contains(m.label()))
                                        .count()
                                < s.members().size() / 2 + 2);
    }

    private static PlanResult planned(ClusterSnapshot seen, ResolvedTopology topology, Scenario scenario) {
        return Planner.plan(new PlanInput(topology, new Plan.Source("t.yaml", "t"), seen, "s", null), scenario);
    }
}
