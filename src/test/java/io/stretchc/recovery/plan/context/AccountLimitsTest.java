package io.stretchc.recovery.plan.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.AccountTier;
import io.stretchc.cluster.snapshot.AccountUsage;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Tenants;
import io.stretchc.recovery.plan.warning.AvailabilityWarning;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.ScaleStream;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Plans never need more than the limits and replica tiers of an account allow. */
class AccountLimitsTest {
    private static final Scenario CHANGE = LostSite.change(List.of(), List.of());

    @Test
    void scalingToAMissingTierIsRefused() {
        ClusterFixture world = Tenants.healthy("2.10.27").with("foo", withOneReplica());

        assertThat(LostSite.refusedFor(
                                Refusal.Reason.ACCOUNT_LIMIT, result(world, CHANGE, tier(1, AccountTier.UNLIMITED)))
                        .problem())
                .contains("`foo`", "R3");
    }

    @Test
    void aSingleReplicaGetsASecondOneFirst() {
        ClusterFixture world = Tenants.healthy("2.10.27").with("foo", withOneReplica());

        PlanResult result = result(world, CHANGE, tier(AccountTier.ANY_REPLICAS, AccountTier.UNLIMITED));

        assertThat(listScalings(result)).containsExactly(2, 3);
    }

    @Test
    void withoutATierForTwoReplicasTheScaleUpIsRefused() {
        ClusterFixture world = Tenants.healthy("2.10.27").with("foo", withOneReplica());

        PlanResult result = result(world, CHANGE, tier(1, AccountTier.UNLIMITED), tier(3, AccountTier.UNLIMITED));

        assertThat(LostSite.refusedFor(Refusal.Reason.ACCOUNT_LIMIT, result).problem())
                .contains("`foo`", "no tier R2", "empty leader");
    }

    private static List<Integer> listScalings(PlanResult result) {
        return LostSite.planned(result).steps().stream()
                .map(Step::action)
                .filter(ScaleStream.class::isInstance)
                .map(action -> ((ScaleStream) action).replicas())
                .toList();
    }

    @Test
    void creatingAStreamBeyondTheLimitIsRefused() {
        ClusterFixture world = Tenants.healthy("2.10.27")
                .without("foo")
                .with("other", new ClusterFixture.Stream("emea_1", "us_1", "us_2"));
        world.stream("other").subjects = List.of("other");

        LostSite.refusedFor(Refusal.Reason.ACCOUNT_LIMIT, result(world, CHANGE, tier(3, 1)));
        assertThat(LostSite.ids(LostSite.planned(result(world, CHANGE, tier(3, 2)))))
                .contains("create-APP-foo");
    }

    @Test
    void aRollingRestartAddsOnlyTheThirdReplicasThatFit() {
        ClusterFixture world = Tenants.healthy("2.10.27");
        Tenants.add(world, "first", "emea_2", "us_3").account = "APP";
        Tenants.add(world, "second", "emea_2", "us_3").account = "APP";

        PlanResult result = result(
                world,
                LostSite.change(List.of(), List.of(new ServerName("us_3"))),
                tier(2, AccountTier.UNLIMITED),
                tier(3, 2));

        assertThat(LostSite.ids(LostSite.planned(result)))
                .contains("scale-APP-first")
                .doesNotContain("scale-APP-second");
        assertThat(((PlanResult.Planned) result).warnings())
                .filteredOn(AvailabilityWarning.RestartInterruptsTwoReplicas.class::isInstance)
                .singleElement()
                .extracting(PlanWarning::text)
                .asString()
                .contains("`APP/second`");
    }

    @Test
    void aFailoverThatCannotScaleDownLeavesTheStreamToItsOwner() {
        ClusterFixture world = Tenants.healthy("2.15.4");
        Tenants.add(world, "wide", "us_1", "us_2", "us_3", "emea_1", "emea_2").account = "APP";
        world.killed("us_1", "us_2", "us_3").leaderless();

        Plan plan = LostSite.planned(
                result(world, new Scenario.Recover(Tenants.US), tier(3, 1), tier(5, AccountTier.UNLIMITED)));

        assertThat(plan.steps())
                .allMatch(step -> step.action().configuredReplicas().isEmpty());
        assertThat(plan.streamsLeftToOwners())
                .containsExactly(Map.entry(new StreamId("APP", "wide"), OwnerTask.State.UNDER_REPLICATED));
        assertThat(plan.displayName(new StreamId("APP", "wide"))).isEqualTo("Billing/wide");
    }

    @Test
    void withoutATierForTwoReplicasAFailoverDoesNotGrowASingleReplica() {
        ClusterFixture world = Tenants.healthy("2.10.27");
        Tenants.add(world, "wide", "us_1", "us_2", "us_3", "emea_1").account = "APP";
        world.without("foo").killed("us_1", "us_2", "us_3").leaderless();
        var failover = new Scenario.Recover(Tenants.US);
        AccountTier single = tier(1, AccountTier.UNLIMITED);
        AccountTier triple = tier(3, AccountTier.UNLIMITED);

        assertThat(listScalings(result(world, failover, single, tier(2, AccountTier.UNLIMITED), triple)))
                .containsExactly(1, 2, 3);
        assertThat(listScalings(result(world, failover, single, triple))).containsExactly(1);
    }

    private static ClusterFixture.Stream withOneReplica() {
        var stream = new ClusterFixture.Stream("emea_1");
        stream.replicas = 1;
        return stream;
    }

    private static AccountTier tier(int replicas, long maxStreams) {
        return new AccountTier(
                replicas,
                maxStreams,
                AccountTier.UNLIMITED,
                AccountTier.UNLIMITED,
                AccountUsage.NONE,
                /* assetLimits= */ null);
    }

    private static PlanResult result(ClusterFixture world, Scenario scenario, AccountTier... tiers) {
        ClusterSnapshot snapshot = world.snapshot();
        AccountState account = new AccountState(
                        "APP", "Billing", AccountState.Status.ACTIVE, null, List.of(tiers), List.of())
                .withUsageOf(snapshot.streams());
        return Tenants.result(Tenants.input(snapshot.withAccounts(List.of(account))), scenario);
    }

    @Test
    void aDrainMovesASingleReplicaAsItIsIfNoOtherTierExists() {
        ClusterFixture world = Tenants.healthy("2.10.27").without("foo");
        ClusterFixture.Stream single = Tenants.add(world, "single", "us_3");
        single.account = "APP";
        single.placement = List.of("ha:2");
        var drain = new Scenario.Evacuate(List.of(new ServerName("us_3")));

        Plan limited = LostSite.planned(result(world, drain, tier(1, AccountTier.UNLIMITED)));
        Plan unlimited = LostSite.planned(result(world, drain, tier(AccountTier.ANY_REPLICAS, AccountTier.UNLIMITED)));

        assertThat(LostSite.ids(limited)).contains("shift-APP-single").doesNotContain("scale-APP-single");
        assertThat(limited.consumers()).extracting(ConsumerLoss::outcome).containsExactly(ConsumerLoss.Outcome.LOST);
        assertThat(LostSite.ids(unlimited)).contains("scale-APP-single").doesNotContain("shift-APP-single");
        assertThat(unlimited.consumers()).isEmpty();
    }

    @Test
    void anExpiredAccountBlocksRestartsButNoFailover() {
        ClusterFixture world = Tenants.healthy("2.12.15");
        Tenants.add(world, "orders", "us_1", "us_2", "emea_1");
        List<AccountState> expired = List.of(new AccountState(
                Tenants.SHOP, "Shop", AccountState.Status.EXPIRED, Instant.EPOCH, List.of(), List.of()));

        PlanResult restart = Tenants.result(
                Tenants.input(world.snapshot().withAccounts(expired)),
                LostSite.change(List.of(), List.of(new ServerName("us_3"))));
        world.killed("us_1", "us_2", "us_3").leaderless();
        Plan failover = LostSite.planned(Tenants.result(
                Tenants.input(world.snapshot().withAccounts(expired)), new Scenario.Recover(Tenants.US)));

        LostSite.refusedFor(Refusal.Reason.ACCOUNT_INACTIVE, restart);
        assertThat(failover.steps()).noneMatch(step -> Tenants.id("orders").equals(step.action().stream()));
        assertThat(failover.losses()).extracting(LossEntry::id).contains(Tenants.id("orders"));
        assertThat(failover.streamsLeftToOwners()).containsEntry(Tenants.id("orders"), OwnerTask.State.UNAVAILABLE);
    }
}
