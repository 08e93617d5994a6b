package io.stretchc.recovery.plan.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.UnreachableServerFixtures;
import io.stretchc.recovery.steps.StreamCondition.StreamLeaderAmong;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the repair of streams whose leader lacks messages that a follower has. */
class RefillTest {
    private static final String VERSION = "2.12.15";

    @Test
    void refillHasNothingToDoIfNoLeaderIsBehind() {
        assertThat(UnreachableServerFixtures.planned(ClusterFixture.healthy(), new Scenario.Refill()))
                .isInstanceOf(PlanResult.NothingToDo.class);
    }

    @Test
    void upTo211CompleteReplicaLeadsBeforeSecondEmptyServerStarts() {
        assertThat(start(UnreachableServerFixtures.refill("2.11.17")))
                .hasAtLeastOneElementOfType(StreamLeaderAmong.class);
        assertThat(start(UnreachableServerFixtures.refill(VERSION)))
                .as("all must vote")
                .doesNotHaveAnyElementsOfTypes(StreamLeaderAmong.class);
    }

    private static List<?> start(Plan plan) {
        return plan.steps().stream()
                .filter(s -> s.id().text().equals("start-us_2"))
                .findFirst()
                .orElseThrow()
                .before();
    }

    @Test
    void serverWithOnlyReplicaOfAnotherStreamIsNotEmptied() {
        ClusterFixture world =
                UnreachableServerFixtures.blankLed(VERSION).with("other", new ClusterFixture.Stream("us_1"));

        PlanResult result = UnreachableServerFixtures.planned(world, new Scenario.Refill());

        assertThat(LostSite.refusedFor(Reason.LAST_REPLICA_AT_RISK, result).problem())
                .contains("`us_1`, `us_2`", "`APP/other`")
                .doesNotContain("APP/foo");
    }

    @Test
    void noStreamMovesWhileLeaderIsBehind() {
        for (Scenario scenario : List.of(new Scenario.Home(), new Scenario.Fallback(List.of(), false))) {
            assertThat(UnreachableServerFixtures.planned(UnreachableServerFixtures.blankLed(VERSION), scenario))
                    .isInstanceOfSatisfying(
                            PlanResult.Refused.class,
                            r -> assertThat(r.reasons())
                                    .extracting(Refusal::reason)
                                    .containsExactly(Reason.LEADER_BEHIND));
        }
    }
}
