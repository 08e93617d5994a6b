package io.stretchc.recovery.plan.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.approval.ApprovalCheck;
import io.stretchc.recovery.run.approval.PlanDifferences;
import io.stretchc.recovery.run.approval.Risks;
import io.stretchc.recovery.steps.StandInCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The groups in which stand-ins may not campaign, and what a change of those groups means for an approved plan. */
class StandInStartsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    private static final Duration YOUNG = Duration.ofSeconds(10);
    private static final Duration OLD = Duration.ofMinutes(10);

    /** Stand-ins are the quorum of {@code foo}, but not of {@code em2}. */
    private static ClusterSnapshot lostSiteWithAges(Duration ofFoo, Duration ofEm2) {
        ClusterFixture world = LostSite.of("2.12.15").withUnsavedMetaLog();
        List.of("emea_1", "emea_2", "emea_3").forEach(server -> world.withClock(server, NOW));
        Map.of("foo", ofFoo, "em2", ofEm2).forEach((name, age) -> {
            ClusterFixture.Stream stream = world.stream(name);
            stream.created = NOW.minus(age);
            stream.raftGroup = "S-" + name;
            stream.consumer = false;
        });
        return world.snapshot();
    }

    private static Plan plan(ClusterSnapshot snapshot) {
        return LostSite.planned(LostSite.recover(snapshot, Map.of()));
    }

    private static List<String> bansOf(Plan plan) {
        return plan.steps().stream()
                .flatMap(step -> step.action().campaignBan().orElse(List.of()).stream())
                .distinct()
                .toList();
    }

    @Test
    void onlyAGroupWhoseQuorumTheStandInsAreIsBanned() {
        Plan plan = plan(lostSiteWithAges(YOUNG, YOUNG));

        assertThat(bansOf(plan)).containsExactly("S-foo");
        assertThat(LostSite.ids(plan)).contains("lift-ban-us_1", "lift-ban-us_2", "lift-ban-us_3");
    }

    @Test
    void aGroupThatIsInARaftSnapshotIsNotBanned() {
        assertThat(bansOf(plan(lostSiteWithAges(OLD, OLD)))).isEmpty();
    }

    @Test
    void aGroupThatALaterCreationHasCommittedIsNotBanned() {
        assertThat(bansOf(plan(lostSiteWithAges(YOUNG.plusSeconds(6), YOUNG)))).isEmpty();
        assertThat(bansOf(plan(lostSiteWithAges(YOUNG.plusSeconds(4), YOUNG)))).containsExactly("S-foo");
    }

    @Test
    void theProtectionIsUnknownWithoutASurvivor() {
        ClusterSnapshot snapshot = LostSite.of("2.12.15").snapshot();
        List<ServerName> responding =
                snapshot.voters().stream().map(ServerState::name).toList();
        var protection =
                new StandInCondition.YoungGroupsProtected(responding, List.of(), /* postponesSnapshots= */ false);

        assertThat(protection.holds(snapshot)).isFalse();
    }

    @Test
    void aPlanStaysValidWhenItsGroupsAreNoLongerYoung() {
        ClusterSnapshot later = lostSiteWithAges(OLD, OLD);

        assertThat(PlanDifferences.find(plan(lostSiteWithAges(YOUNG, OLD)), plan(later), later))
                .isEmpty();
    }

    @Test
    void aNewBanNeedsANewPlanButNoNewApproval() {
        Plan approved = plan(lostSiteWithAges(OLD, OLD));
        ClusterSnapshot now = lostSiteWithAges(YOUNG, OLD);
        Plan successor = plan(now);

        assertThat(PlanDifferences.find(approved, successor, now)).isNotEmpty();
        assertThat(ApprovalCheck.of(approved, LostSite.RICH)
                        .findExcesses(Risks.ofNewPlan(successor), approved.steps(), now))
                .isEmpty();
    }
}
