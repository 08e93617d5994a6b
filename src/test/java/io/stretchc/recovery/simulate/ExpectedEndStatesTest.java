package io.stretchc.recovery.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Spells out the end state of every scenario, because the planner and the simulator could agree on a wrong one. */
class ExpectedEndStatesTest {
    private static final List<String> TABLE = List.of(
            "recover: without us for good; gone us_1 us_2 us_3; all whole; site_removed",
            "recover-recreated: without us for good; gone us_1 us_2 us_3; all whole; site_removed",
            "recover-backup: without us for good; gone us_1 us_2 us_3; all whole; site_removed",
            "recover-scattered: without emea_1,us_1,us_2 for good; gone emea_1 us_1 us_2; all whole; site_removed",
            "recover-copied: without us for good; gone us_1 us_2 us_3; all whole; site_removed",
            "recover-scaled: without us for good; gone us_1 us_2 us_3; all whole; site_removed",
            "bridge: without us for now; stays us_1 us_2 us_3; changed whole; site_unavailable",
            "restore: all whole; failed_back",
            "restore-same-names: runs us_1 us_2 us_3; all whole; failed_back",
            "return: runs us_1 us_2 us_3; all whole; streams_anywhere",
            "readmit: runs us_1; placeable whole; failed_back",
            "purge: gone (peer AbCdEfGh) emea_4 us_9; placeable whole; fully_converged",
            "fallback: calm; stays us_2; changed whole; fallen_back",
            "fallback-undo: calm; changed whole; leaders_anywhere",
            "replace: calm; gone us_2; changed whole; fallen_back",
            "home: calm; changed whole; fully_converged",
            "refill: all whole; changing",
            "upgrade: all whole; upgraded",
            "converge: calm; gone us_2; copies 1 [dc:1]; foo 3 [ha:1]; moves 3 [dc:2]; all whole; fully_converged",
            "evacuate: calm; can stop us_1 us_2 us_3; all whole; changing",
            "recover-tenants: without us for good; gone us_1 us_2 us_3; all whole; site_removed",
            "rebalance: calm; changed whole; changing",
            "reboot: calm; all whole; changing",
            "rebuild: runs us_2; all whole; failed_back");

    @Test
    void everyScenarioHasTheEndStateOfTheTable() {
        assertThat(PlannedScenario.WORDS.stream().map(ExpectedEndStatesTest::row))
                .containsExactlyElementsOf(TABLE);
    }

    /** Describes an end state, leaving out the reachable peers that simply keep running. */
    private static String row(String word) {
        PlannedScenario planned = PlannedScenario.of(word, "2.10.27");
        ExpectedEndState target =
                ExpectedEndStates.of(planned.start(), planned.plan().scenario());
        var parts = new ArrayList<String>();
        if (target.forbidsDegradation()) {
            parts.add("calm");
        }
        if (target.lostSite() != null) {
            parts.add("without " + target.lostSite() + (target.isPermanentLoss() ? " for good" : " for now"));
        }
        for (ExpectedEndState.ServerGoal goal : ExpectedEndState.ServerGoal.values()) {
            String servers = target.servers().entrySet().stream()
                    .filter(e -> e.getValue() == goal
                            && !(goal == ExpectedEndState.ServerGoal.RUNS && isReachablePeer(planned, e.getKey())))
                    .map(Map.Entry::getKey)
                    .map(ServerName::text)
                    .collect(Collectors.joining(" "));
            if (!servers.isEmpty()) {
                parts.add(lower(goal) + " " + servers);
            }
        }
        if (!target.drainedServers().isEmpty()) {
            parts.add("can stop "
                    + target.drainedServers().stream().map(ServerName::text).collect(Collectors.joining(" ")));
        }
        target.streams().forEach((id, s) -> parts.add(id.name() + " " + s.replicas() + " " + s.tags()));
        parts.add(lower(target.fullyReplicated()) + " whole");
        parts.add(lower(target.invariants()));
        return word + ": " + String.join("; ", parts);
    }

    private static boolean isReachablePeer(PlannedScenario planned, ServerName server) {
        return planned.start().reachableServers().contains(server)
                && planned.start().meta().peers().contains(server);
    }

    private static String lower(Enum<?> word) {
        return word.name().toLowerCase(Locale.ROOT);
    }

    @Test
    void aLostPeerThatTheTopologyDoesNotDeclareIsExpectedToLeave() {
        var arbiter = new ServerName("emea_4");
        World healthy = Worlds.walkthrough("2.10.27").world();
        World start = healthy.with(healthy.meta().withPeer(arbiter));

        ExpectedEndState expected = ExpectedEndStates.of(start, new Scenario.Recover(new SiteName("emea_4,us_1")));

        assertThat(expected.isLeaving(arbiter)).isTrue();
    }
}
