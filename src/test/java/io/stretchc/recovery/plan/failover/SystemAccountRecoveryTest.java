package io.stretchc.recovery.plan.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.AlteredPlans;
import io.stretchc.recovery.plan.ApprovalLimits.Allowance;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanAccount;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Tenants;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.Violation;
import io.stretchc.recovery.simulate.ViolationCause;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.ClusterAction;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A failover with accounts for which there are no credentials. */
class SystemAccountRecoveryTest {
    private static final Scenario FAILOVER = new Scenario.Recover(Tenants.US);

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.12.8", "2.12.15", "2.15.4"})
    void onlyAccountsWithCredentialsAreUpdated(String version) {
        Plan plan = Tenants.plan(Tenants.lostSite(version), FAILOVER);

        assertThat(plan.steps())
                .flatMap(step -> step.action().requiredAccount().stream().toList())
                .containsOnly("APP");
        assertThat(plan.accountsWithoutCredentials()).containsExactly(Tenants.SHOP);
        assertThat(plan.losses()).extracting(LossEntry::id).contains(Tenants.id("free"), Tenants.id("tagged"));
    }

    @Test
    void interestStreamsThatGetNewReplicasAreInTheLossReport() {
        ClusterFixture world = Tenants.healthy("2.12.15");
        Tenants.add(world, "refilled", "us_1", "emea_1", "emea_2").retention = "interest";
        Tenants.add(world, "untouched", "emea_1", "emea_2", "emea_3").retention = "interest";
        Tenants.add(world, "limited", "us_1", "emea_1", "emea_2");
        world.killed("us_1", "us_2", "us_3").leaderless();

        assertThat(Tenants.plan(world, FAILOVER).streamsWithUnconsumedMessagesAtRisk())
                .containsExactly(Tenants.id("refilled"));
    }

    @ParameterizedTest
    @CsvSource({"interest, true", "limits, false"})
    void theApprovalCoversNewInterestStreamsIfApplicationsHaveCreatedOne(String retention, boolean isCovered) {
        ClusterFixture world = Tenants.healthy("2.12.15");
        Tenants.add(world, "untouched", "emea_1", "emea_2", "emea_3").retention = retention;
        world.killed("us_1", "us_2", "us_3").leaderless();

        assertThat(Tenants.plan(world, FAILOVER).allows(Allowance.REPLICATE_INTEREST_STREAMS))
                .isEqualTo(isCovered);
    }

    @Test
    void textsNameAnAccountInStreamPathsOnly() {
        String key = "A" + "B".repeat(55);
        ClusterFixture world = Tenants.healthy("2.12.15").account(key, "shop", AccountState.Status.ACTIVE, null);
        Tenants.add(world, "orders", "us_1", "us_2", "emea_1").account = key;
        Plan plan = Tenants.plan(world.killed("us_1", "us_2", "us_3").leaderless(), FAILOVER);
        String others = " await-" + key + "-orders MOVE." + key + ".orders jetstream/" + key + "/streams";

        assertThat(plan.withAccountNames("`" + key + "/orders`" + others)).isEqualTo("`shop/orders`" + others);
    }

    @ParameterizedTest
    @CsvSource({"2.10.27, 1", "2.15.4, 0"})
    void removingALostPeerCanResetASurvivingConsumerWithOneReplica(String version, int entries) {
        ClusterFixture world = Tenants.healthy(version);
        ClusterFixture.Stream stream = Tenants.add(world, "orders", "emea_1", "emea_2", "us_1");
        stream.consumerReplicas = 1;
        stream.consumerMembers = List.of("emea_1");

        Plan plan = Tenants.plan(world.killed("us_1", "us_2", "us_3").leaderless(), FAILOVER);

        assertThat(plan.consumers())
                .filteredOn(loss -> loss.stream().equals("orders"))
                .hasSize(entries)
                .allMatch(loss -> loss.outcome() == ConsumerLoss.Outcome.LOST);
    }

    @Test
    void standInsLeaveNothingToOwners() {
        assertThat(Tenants.plan(Tenants.lostSite("2.12.15"), FAILOVER).streamsLeftToOwners())
                .isEmpty();
    }

    @Test
    void from215AStreamThatCannotBeRefilledAcceptsWritesWithFewerReplicas() {
        Plan plan = Tenants.plan(Tenants.lostSite("2.15.4"), FAILOVER);

        assertThat(plan.streamsLeftToOwners())
                .containsExactly(Map.entry(Tenants.id("tagged"), OwnerTask.State.UNDER_REPLICATED));
        assertThat(commands(plan, "tagged"))
                .singleElement()
                .asString()
                .startsWith("nats stream edit -f --tag=dc:2 ")
                .endsWith(" tagged");
    }

    @Test
    void upTo214TheMetaLeaderIsTheServerThatHelpsMostStreams() {
        Plan plan = Tenants.plan(withWideStream(), FAILOVER);

        assertThat(LostSite.ids(plan))
                .containsSubsequence("await-members", "lead-meta-emea_2", "remove-us_1", "remove-emea_4");
        assertThat(plan.streamsLeftToOwners())
                .containsOnly(
                        Map.entry(Tenants.id("wide"), OwnerTask.State.UNDER_REPLICATED),
                        Map.entry(Tenants.id("pair"), OwnerTask.State.UNAVAILABLE),
                        Map.entry(Tenants.id("other_pair"), OwnerTask.State.UNAVAILABLE),
                        Map.entry(Tenants.id("tagged"), OwnerTask.State.UNAVAILABLE));
        assertThat(commands(plan, "pair"))
                .as("a single replica is not moved by hand")
                .containsExactly("nats stream edit -f --replicas=1 pair");
        assertThat(commands(plan, "tagged")).singleElement().asString().contains("--tag=dc:2");
    }

    @Test
    void theWaitsForOtherAccountsComeAfterEveryChange() {
        List<String> ids = LostSite.ids(Tenants.plan(Tenants.lostSite("2.15.4"), FAILOVER));

        assertThat(ids).endsWith("await-SHOP-free", "await-SHOP-tagged", "verify");
    }

    @Test
    void replacingTwoPeersWithoutAWaitViolatesASafetyRule() {
        assertThat(causes(
                        "2.10.27",
                        plan -> AlteredPlans.onlySteps(
                                plan, step -> !step.id().text().equals("await-SHOP-free"))))
                .contains(ViolationCause.EMPTY_LEADER_POSSIBLE);
    }

    @Test
    void relyingOnAMetaLeaderThatWasNotChosenViolatesASafetyRule() {
        ClusterFixture world = withWideStream();
        Plan plan = Tenants.plan(world, FAILOVER);
        List<ServerName> anyHolder = List.of(new ServerName("emea_2"), new ServerName("emea_3"));
        Plan lucky = AlteredPlans.steps(
                plan,
                step -> step.id().text().equals("lead-meta-emea_2")
                        ? AlteredPlans.action(step, new ClusterAction.MoveMetaLeader(anyHolder))
                        : step);

        assertThat(Simulator.prove(World.of(world.snapshot(), LostSite.RICH), lucky)
                        .violations())
                .extracting(Violation::cause)
                .contains(ViolationCause.META_LEADER_NOT_CHOSEN);
    }

    @Test
    void aStreamThatEndsWorseThanThePlanSaysViolatesASafetyRule() {
        var withoutTasks = new PlanAccount(Tenants.SHOP, "", /* lacksCredentials= */ true, List.of());

        assertThat(causes("2.15.4", plan -> AlteredPlans.accounts(plan, List.of(withoutTasks))))
                .contains(ViolationCause.STREAM_UNDER_REPLICATED);
    }

    @Test
    void aStepThatNeedsMissingCredentialsViolatesASafetyRule() {
        var app = new PlanAccount("APP", "", /* lacksCredentials= */ true, List.of());

        assertThat(causes("2.15.4", plan -> AlteredPlans.accounts(plan, Lists.concat(List.of(app), plan.accounts()))))
                .contains(ViolationCause.CREDENTIALS_MISSING);
    }

    @Test
    void aStreamThatStillCountsARemovedPeerIsLostWithItsLastReplica() {
        ClusterFixture before = Tenants.healthy("2.15.4");
        Tenants.add(before, "gone", "us_3", "removed_1");
        PlanInput input = Tenants.input(Tenants.healthy("2.15.4")
                .killed("us_1", "us_2", "us_3")
                .leaderless()
                .snapshot());

        Plan plan = LostSite.planned(Tenants.result(input.withEarlierSnapshot(before.snapshot()), FAILOVER));

        assertThat(plan.losses()).extracting(LossEntry::id).contains(Tenants.id("gone"));
    }

    @Test
    void anEarlierSnapshotNamesWhatNoServerLists() {
        ClusterFixture before = Tenants.healthy("2.15.4");
        Tenants.add(before, "gone", "us_3");
        Tenants.add(before, "deleted", "emea_3");
        Tenants.add(before, "kept", "emea_1", "emea_2", "us_1").consumerMembers = List.of("us_1");
        ClusterSnapshot earlier = before.snapshot();
        before.without("gone").without("deleted").stream("kept").consumer = false;
        before.stream("foo").listed = null;
        before.stream("kept").listed = null;
        PlanInput input =
                Tenants.input(before.killed("us_1", "us_2", "us_3").leaderless().snapshot());

        Plan without = LostSite.planned(Tenants.result(input, FAILOVER));
        Plan with = LostSite.planned(Tenants.result(input.withEarlierSnapshot(earlier), FAILOVER));

        assertThat(with.steps()).isEqualTo(without.steps());
        assertThat(Lists.without(with.losses(), without.losses()))
                .singleElement()
                .satisfies(loss -> {
                    assertThat(loss.id()).isEqualTo(Tenants.id("gone"));
                    assertThat(loss.impact()).isEqualTo(LossEntry.Impact.SINGLE_LOST);
                });
        assertThat(Lists.without(with.consumers(), without.consumers()))
                .extracting(ConsumerLoss::stream)
                .containsExactly("gone", "kept");
    }

    /** No other server matches the placement of any of these streams. */
    private static ClusterFixture withWideStream() {
        ClusterFixture world = Tenants.healthy("2.10.27");
        Tenants.add(world, "wide", "us_1", "us_2", "us_3", "emea_2", "emea_3").placement = List.of("ha:2");
        Tenants.add(world, "pair", "us_3", "emea_2").placement = List.of("unique:emea_2");
        Tenants.add(world, "other_pair", "us_3", "emea_3").placement = List.of("unique:emea_3");
        Tenants.add(world, "tagged", "us_1", "us_2", "emea_1").placement = List.of("ha:1");
        return world.killed("us_1", "us_2", "us_3").leaderless();
    }

    private static List<String> commands(Plan plan, String stream) {
        return plan.accounts().get(0).tasks().stream()
                .filter(task -> task.stream().equals(stream))
                .flatMap(task -> task.commands().stream())
                .toList();
    }

    private static List<ViolationCause> causes(String version, UnaryOperator<Plan> alteration) {
        PlannedScenario scenario = PlannedScenario.of("recover-tenants", version);
        return Simulator.prove(scenario.start(), alteration.apply(scenario.plan())).violations().stream()
                .map(Violation::cause)
                .toList();
    }
}
