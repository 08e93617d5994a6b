package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanAccount;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Tenants;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlannedEndTest {
    /** A site is lost in the middle of a change, which removes the old member later. */
    @Test
    void anUndeclaredPeerIsAViolationOnlyIfItIsDown() throws Exception {
        Plan plan = SimulatedRun.of("recover", "2.12.15").scenario().plan();
        ClusterFixture world = ClusterFixture.healthy()
                .with("foo", new ClusterFixture.Stream("emea_1", "emea_2", "emea_3"))
                .joined("old_1")
                .killed("us_1", "us_2", "us_3")
                .withMetaMembers(4, "emea_1", "emea_2", "emea_3", "old_1");

        assertThat(new PlannedEnd(ClusterFixture.TOPOLOGY, plan).broken(world.snapshot(), null, null))
                .isEmpty();
        assertThat(new PlannedEnd(ClusterFixture.TOPOLOGY, plan)
                        .broken(world.killed("old_1").snapshot(), null, null))
                .anyMatch(b -> b.startsWith("IV105") && b.contains("`old_1`"));
    }

    @Test
    void aMirrorMayStallOnlyIfItsOriginIsLeftUnavailable() {
        Plan plan = restoreWithoutCredentialsForOld(
                new OwnerTask("origin", OwnerTask.State.UNAVAILABLE, "Why.", List.of()));
        ClusterFixture after = ClusterFixture.healthy();
        for (String account : List.of("OLD", "APP")) {
            ClusterFixture.Stream mirror = Tenants.add(after, "in-" + account, "emea_1");
            mirror.account = account;
            mirror.origins.add(new StreamState.Origin("origin", 0, null, null));
        }
        ClusterSnapshot snapshot = after.snapshot();

        assertThat(new PlannedEnd(ClusterFixture.TOPOLOGY, plan).broken(snapshot, null, null))
                .singleElement()
                .asString()
                .contains("IV211", "in-APP");
    }

    @Test
    void aStalledMirrorThatOnlyItsOwnerCanReconnectIsAWarning() {
        Plan plan = restoreWithoutCredentialsForOld();
        ClusterFixture after = ClusterFixture.healthy();
        for (String account : List.of("OLD", "APP")) {
            Tenants.add(after, "origin-" + account, "emea_1").account = account;
            ClusterFixture.Stream mirror = Tenants.add(after, "in-" + account, "emea_1");
            mirror.account = account;
            mirror.origins.add(new StreamState.Origin("origin-" + account, 0, null, null));
        }
        ClusterSnapshot snapshot = after.snapshot();

        assertThat(new PlannedEnd(ClusterFixture.TOPOLOGY, plan).broken(snapshot, null, null))
                .singleElement()
                .asString()
                .contains("IV211", "in-APP");
        assertThat(StalledMirrors.in(plan, snapshot).describe().orElseThrow())
                .startsWith("Warning: `OLD/in-OLD` receives nothing from its origin.");
    }

    @Test
    void aLostStreamMayComeBackWithFewerReplicasIfThePlanNamesOrAllowsIt() {
        ClusterFixture before = Tenants.healthy("2.15.4");
        Tenants.add(before, "gone", "us_1", "us_2");
        PlanInput input = Tenants.input(Tenants.healthy("2.15.4")
                .killed("us_1", "us_2", "us_3")
                .leaderless()
                .snapshot());
        var failover = new Scenario.Recover(Tenants.US);
        Plan silent = LostSite.planned(Tenants.result(input, failover));
        Plan naming = LostSite.planned(Tenants.result(input.withEarlierSnapshot(before.snapshot()), failover));
        ClusterFixture after =
                ClusterFixture.healthy().with("foo", new ClusterFixture.Stream("emea_1", "emea_2", "emea_3"));
        Tenants.add(after, "gone", "emea_1").replicas = 2;
        ClusterSnapshot snapshot = after.killed("us_1", "us_2", "us_3")
                .withMetaMembers(3, "emea_1", "emea_2", "emea_3")
                .snapshot();

        assertThat(new PlannedEnd(ClusterFixture.TOPOLOGY, silent.withLimits(ApprovalLimits.EXACT))
                        .broken(snapshot, null, null))
                .anyMatch(b -> b.startsWith("IV202"));
        assertThat(new PlannedEnd(ClusterFixture.TOPOLOGY, naming.withLimits(ApprovalLimits.EXACT))
                        .broken(snapshot, null, null))
                .isEmpty();
        assertThat(new PlannedEnd(ClusterFixture.TOPOLOGY, silent).broken(snapshot, null, null))
                .isEmpty();
        assertThat(new RecreatedStreams(silent).describeEmpty(snapshot))
                .singleElement()
                .asString()
                .contains("SHOP/gone");
    }

    @Test
    void onlyAServerThatWasDownAtPlanningMayBeDownAfterAFailover() {
        ClusterFixture before = Tenants.healthy("2.10.27").killed("us_3", "emea_3");
        SiteName lost = new SiteName("us_3");
        Plan plan = LostSite.planned(
                Tenants.result(Tenants.input(before.snapshot()).withFailureScope(lost), new Scenario.Recover(lost)));
        var end = new PlannedEnd(ClusterFixture.TOPOLOGY, plan);

        assertThat(end.broken(before.snapshot(), null, lost)).anyMatch(b -> b.startsWith("IV103"));
        ClusterFixture after = before.withMetaMembers(5, "us_1", "us_2", "emea_1", "emea_2", "emea_3");
        assertThat(end.broken(after.snapshot(), null, lost)).isEmpty();
        assertThat(end.broken(after.killed("emea_2").snapshot(), null, lost)).anyMatch(b -> b.startsWith("IV103"));
    }

    private static Plan restoreWithoutCredentialsForOld(OwnerTask... tasks) {
        Plan restore = SimulatedRun.of("restore", "2.10.27").scenario().plan();
        return new Plan(
                restore.scenario(),
                restore.cluster(),
                restore.version(),
                restore.topology(),
                restore.snapshot(),
                restore.strategy(),
                List.of(),
                List.of(),
                null,
                List.of(),
                List.of(),
                List.of(new PlanAccount("OLD", "", /* lacksCredentials= */ true, List.of(tasks))));
    }
}
