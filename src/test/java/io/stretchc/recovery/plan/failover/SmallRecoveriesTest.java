package io.stretchc.recovery.plan.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.AfterRecovery;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.SmallClusters;
import io.stretchc.recovery.simulate.Proof;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.Violation;
import io.stretchc.recovery.simulate.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * For every small cluster, every lost site and every subset of other dead servers, the recovery is verified by the
 * simulator or refused for a reason that applies.
 */
@Tag("slow")
class SmallRecoveriesTest {
    private static final SiteName A = new SiteName("a");

    private static final int MAX_SAMPLED_SERVERS = 6;
    private static final int MAX_SERVERS = 9;
    private final TreeMap<String, String> broken = new TreeMap<>();

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.1"})
    void everySmallClusterGetsSafeRecoveryOrCorrectRefusal(String version) {
        checkClusters(version, 2, MAX_SAMPLED_SERVERS);
    }

    @Tag("exhaustive")
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.1"})
    void everyLargerClusterGetsSafeRecoveryOrCorrectRefusal(String version) {
        checkClusters(version, MAX_SAMPLED_SERVERS + 1, MAX_SERVERS);
    }

    @Tag("exhaustive")
    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.11.17", "2.12.8", "2.14.0", "2.14.5"})
    void everyClusterGetsSafeRecoveryOrCorrectRefusalOnOtherVersions(String version) {
        checkClusters(version, 2, MAX_SERVERS);
    }

    private void checkClusters(String text, int minServers, int maxServers) {
        ServerVersion version = ServerVersion.parse(text).orElseThrow();
        var outcomes = new TreeMap<String, Integer>();
        for (int a = 1; a <= 3; a++) {
            for (int b = 0; b <= 3; b++) {
                for (int c = 0; c <= b; c++) {
                    if (a + b + c >= minServers && a + b + c <= maxServers) {
                        every(version, outcomes, a, b, c);
                    }
                }
            }
        }
        assertThat(broken).as("%s", outcomes).isEmpty();
        assertThat(outcomes).containsKeys("recover planned", "recover refused SURVIVORS_MISSING");
    }

    private void every(ServerVersion version, Map<String, Integer> outcomes, int... sizes) {
        ResolvedTopology topology = SmallClusters.topology(sizes);
        List<SmallClusters.Stream> streams = SmallClusters.streams(sizes);
        var others = new ArrayList<String>();
        var lost = new TreeSet<String>();
        topology.backbone()
                .voters()
                .forEach(v -> (v.name().text().startsWith("a") ? lost : others)
                        .add(v.name().text()));
        for (int mask = 0; mask < 1 << others.size(); mask++) {
            var dead = new TreeSet<>(lost);
            for (int i = 0; i < others.size(); i++) {
                if ((mask >> i & 1) == 1) {
                    dead.add(others.get(i));
                }
            }
            ClusterSnapshot snapshot = SmallClusters.observe(topology, streams, dead, version);
            for (Scenario scenario : List.of(new Scenario.Recover(A), new Scenario.Bridge(A))) {
                PlanResult result = Planner.plan(
                        new PlanInput(topology, new Plan.Source("t.yaml", "t"), snapshot, "s", null), scenario);
                String outcome = scenario.word() + " " + judged(result, topology, snapshot, streams, dead, scenario);
                outcomes.merge(outcome, 1, Integer::sum);
            }
        }
    }

    private String judged(
            PlanResult result,
            ResolvedTopology topology,
            ClusterSnapshot snapshot,
            List<SmallClusters.Stream> streams,
            SortedSet<String> dead,
            Scenario scenario) {
        if (result instanceof PlanResult.NothingToDo) {
            return "nothing";
        }
        if (result instanceof PlanResult.Refused refused) {
            Reason reason = refused.reasons().get(0).reason();
            if (!rightly(reason, snapshot, streams, dead, scenario)) {
                broken.put(scenario.word() + " " + reason, "without " + dead + ": " + refused);
            }
            return "refused " + reason;
        }
        Plan plan = ((PlanResult.Planned) result).plan();
        World start = World.of(snapshot, topology);
        proved(plan, start, topology, dead);
        boolean whole = dead.stream().allMatch(n -> n.startsWith("a"));
        if (whole) {
            checkFailback(AfterRecovery.after(start, plan), scenario, topology, dead);
        }
        return "planned";
    }

    private void proved(Plan plan, World start, ResolvedTopology topology, SortedSet<String> dead) {
        Proof proof = Simulator.prove(start, plan);
        for (Violation v : proof.violations()) {
            broken.putIfAbsent(
                    plan.scenario().word() + " " + v.rule() + " " + v.sentence().replaceAll("[a-c]_x?[0-9]", "S"),
                    names(topology) + " without " + dead + ": " + v + " in " + LostSite.ids(plan));
        }
    }

    /** When only the site was lost, it comes back: with what was planned for that, or there is nothing to do. */
    private void checkFailback(World after, Scenario scenario, ResolvedTopology topology, SortedSet<String> dead) {
        Scenario back = scenario instanceof Scenario.Recover ? new Scenario.Restore(A) : new Scenario.Return(A);
        ClusterSnapshot seen = AfterRecovery.observe(after);
        PlanResult result =
                Planner.plan(new PlanInput(topology, new Plan.Source("t.yaml", "t"), seen, "s", null), back);
        if (result instanceof PlanResult.Planned planned) {
            proved(planned.plan(), World.of(seen, topology), topology, dead);
        } else if (!(result instanceof PlanResult.Refused refused && leftShort(refused, seen))) {
            broken.putIfAbsent(back.word() + " " + result.getClass().getSimpleName(), names(topology) + " " + result);
        }
    }

    /** A stream that nothing is known to give back the replica that it lost. */
    private static boolean leftShort(PlanResult.Refused refused, ClusterSnapshot seen) {
        List<String> here = seen.servers().stream().map(s -> s.name().text()).toList();
        return refused.reasons().stream()
                        .allMatch(r -> r.reason() == Reason.TOO_FEW_SERVERS || r.reason() == Reason.TECHNIQUE)
                && seen.streams().stream()
                        .anyMatch(s -> s.members().stream()
                                        .filter(m -> here.contains(m.label()))
                                        .count()
                                < s.config().replicas());
    }

    private static List<String> names(ResolvedTopology topology) {
        return topology.backbone().voters().stream().map(m -> m.name().text()).toList();
    }

    /** Computed from the numbers of servers alone, independently of the planner. */
    private static boolean rightly(
            Reason reason,
            ClusterSnapshot snapshot,
            List<SmallClusters.Stream> streams,
            SortedSet<String> dead,
            Scenario scenario) {
        int alive = snapshot.servers().size();
        boolean elsewhere = dead.stream().anyMatch(n -> !n.startsWith("a"));
        boolean minority = streams.stream().anyMatch(s -> {
            long held = s.members().stream().filter(m -> !dead.contains(m)).count();
            return held > 0 && held < s.replicas() / 2 + 1;
        });
        return switch (reason) {
            case SURVIVORS_MISSING, LAST_REPLICA_AT_RISK -> elsewhere || alive < 2;
            case TOO_FEW_SERVERS -> scenario instanceof Scenario.Recover && minority;
            case TECHNIQUE -> scenario instanceof Scenario.Bridge || minority;
            default -> false;
        };
    }
}
