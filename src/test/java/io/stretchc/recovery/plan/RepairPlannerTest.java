package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.EnlargedGroup;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.report.StreamStatus;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.run.resume.SuccessorPlanner;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ConsumerCondition.ConsumerConfigured;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Plans for streams with a replica that lacks messages, or that has stopped. */
final class RepairPlannerTest {

    private static final Scenario REPAIR = new Scenario.Refill();
    private static final Scenario FAILBACK = new Scenario.Restore(new SiteName("us"));

    private final ClusterFixture world = ClusterFixture.healthy();

    @BeforeEach
    void fillStream() {
        world.stream("foo").messages.replaceAll((server, messages) -> 100L);
    }

    @Test
    void withoutASpareServerTheStreamIsCopiedAgainFromACompleteReplica() {
        Plan plan = VerifiedPlans.of(world.damaged("foo", "emea_1", 30)).plan(REPAIR);

        assertThat(changes(plan))
                .startsWith(
                        "Move the leader of stream APP/foo to us_1 or us_2",
                        "Scale stream APP/foo to 1 replica",
                        "Scale stream APP/foo to 2 replicas",
                        "Scale stream APP/foo to 3 replicas");
        assertThat(plan.losses()).singleElement().satisfies(loss -> {
            assertThat(loss.deleted()).isNull();
            assertThat(loss.choice())
                    .extracting(LossEntry.ReplicaChoice::restored)
                    .isEqualTo(30L);
        });
    }

    @Test
    void aFollowerThatOnlyLacksMessagesNeedsNoApprovalById() {
        assertThat(VerifiedPlans.of(world.damaged("foo", "us_1", 30))
                        .plan(REPAIR)
                        .needsApprovalById())
                .isFalse();
    }

    @Test
    void surplusMessagesInMemoryAreNotDiscardedBecauseTheyCannotBeSaved() {
        world.stream("foo").storage = "memory";
        world.stream("foo").retention = "workqueue";
        world.damaged("foo", "emea_1", 10).damaged("foo", "us_2", 10);

        assertThat(VerifiedPlans.of(world).refusals(REPAIR))
                .extracting(Refusal::reason)
                .containsExactly(Reason.REPLICA_DAMAGED);
    }

    @Test
    void aConsumerWithOneReplicaFollowsTheStreamAndIsNotAtRisk() {
        world.stream("foo").consumerReplicas = 1;
        world.stream("foo").consumerMembers = List.of("us_1");

        Plan plan = VerifiedPlans.of(world.damaged("foo", "us_1", 30)).plan(REPAIR);

        assertThat(plan.steps().stream()
                        .flatMap(step -> step.action().consumerAction().stream())
                        .flatMap(edit -> edit.changes().stream()))
                .containsExactly(ConsumerEdit.scaling(1, 2), ConsumerEdit.scaling(2, 0), ConsumerEdit.scaling(0, 1));
        assertThat(plan.consumers()).isEmpty();
    }

    @Test
    void aDamagedFollowerMovesToASpareServerWithoutCredentials() {
        addUnplacedStream();

        Plan plan = VerifiedPlans.of(world.damaged("bar", "us_1", 30))
                .withoutCredentials()
                .plan(REPAIR);

        assertThat(changes(plan)).singleElement().asString().startsWith("Move a replica of stream APP/bar off us_1");
    }

    @Test
    void theLastResortEmptiesOnlyTheDamagedServerAndNamesItsConsumers() {
        world.stream("foo").consumerReplicas = 1;
        world.stream("foo").consumerMembers = List.of("us_1");

        Plan plan = VerifiedPlans.of(world.damaged("foo", "us_1", 30))
                .withoutCredentials()
                .plan(REPAIR);

        assertThat(plan.steps())
                .filteredOn(step -> step.action().needsEmptyStore())
                .extracting(step -> String.valueOf(step.action().server()))
                .containsExactly("us_1");
        assertThat(plan.consumers())
                .anyMatch(loss -> loss.consumers().contains("dur") && loss.outcome() == ConsumerLoss.Outcome.LOST);
    }

    @Test
    void aServerIsNotEmptiedIfItHasTheOnlyCompleteReplicaOfAnotherStream() {
        addUnplacedStream();
        world.damaged("foo", "us_1", 30).damaged("bar", "emea_1", 10).damaged("bar", "us_2", 20);
        world.stream("bar").leader = "us_1";

        assertThat(VerifiedPlans.of(world).withoutCredentials().refusals(REPAIR))
                .extracting(Refusal::reason)
                .contains(Reason.LAST_REPLICA_AT_RISK);
    }

    @Test
    void ifAllReplicasDifferThePlanSaysWhatEachHas() {
        world.damaged("foo", "emea_1", 10).damaged("foo", "us_1", 20).damaged("foo", "us_2", 30);

        assertThat(VerifiedPlans.of(world).plan(REPAIR).losses())
                .singleElement()
                .satisfies(loss -> {
                    assertThat(loss.countDeleted()).isEqualTo(10);
                    assertThat(loss.reason()).contains("`emea_1` has 90", "`us_1` has 80", "`us_2` has 70");
                });
    }

    @Test
    void whatADamagedReplicaOfABucketMayStillHaveIsDataAtRisk() {
        world.stream("foo").more = ",\"allow_rollup_hdrs\":true";
        world.damaged("foo", "emea_1", 10).damaged("foo", "us_2", 10).damaged("foo", "us_1", 40);

        Plan plan = VerifiedPlans.of(world).plan(REPAIR);

        assertThat(plan.losses())
                .extracting(LossEntry::deleted)
                .containsExactly(new LossEntry.Deletion(10, /* upperBound= */ true));
    }

    @Test
    void aDrainIsRefusedUntilTheRepair() {
        addUnplacedStream();
        world.without("foo").damaged("bar", "emea_1", 30);

        assertThat(VerifiedPlans.of(world)
                        .refusals(new Scenario.Evacuate(List.of(new ServerName("us_1"), new ServerName("us_2")))))
                .extracting(Refusal::reason)
                .containsExactly(Reason.REPLICA_DAMAGED);
    }

    @Test
    void noPlanMakesADamagedReplicaTheLeader() {
        world.damaged("foo", "emea_1", 30).stream("foo").leader = "us_1";

        assertThat(VerifiedPlans.of(world).refusals(new Scenario.Home()))
                .extracting(Refusal::reason)
                .containsExactly(Reason.REPLICA_DAMAGED);
    }

    @Test
    void aFailbackGoesAheadIfOnlyStandInsHaveDamagedFollowers() {
        VerifiedPlans plans = failOverWithStandIns();
        world.damaged("foo", "us_1", 30);

        assertThat(plans.plan(FAILBACK).losses())
                .anyMatch(loss -> loss.stream().equals("foo") && loss.impact().isAboutDamage());
    }

    @Test
    void aFailbackIsRefusedIfADamagedStandInLeads() {
        VerifiedPlans plans = failOverWithStandIns();
        world.stream("foo").leader = "us_1";
        world.damaged("foo", "us_1", 30);

        assertThat(plans.refusals(FAILBACK)).extracting(Refusal::reason).containsExactly(Reason.REPLICA_DAMAGED);
    }

    @Test
    void aStreamIsNotScaledDownIfItsPlacementCouldNotHoldItAgain() {
        VerifiedPlans plans = failOverWithStandIns();
        world.damaged("foo", "us_1", 30);

        assertThat(changes(plans.plan(REPAIR))).isNotEmpty().noneMatch(title -> title.startsWith("Scale"));
    }

    private VerifiedPlans failOverWithStandIns() {
        LostSite.RICH
                .backbone()
                .standbys(Role.STAND_IN)
                .forEach(standIn -> world.server(standIn.name().text()).tags = standIn.tags());
        LostSite.RICH
                .backbone()
                .servers()
                .forEach(server -> world.server(server.name().text()).version = "2.12.15");
        return VerifiedPlans.of(LostSite.TEXT, world);
    }

    @Test
    void aFailoverGoesAheadAndListsWhatADamagedLeaderLacks() {
        var stream = new ClusterFixture.Stream("emea_1", "emea_2", "us_1");
        stream.messages.replaceAll((server, messages) -> 100L);
        world.without("foo")
                .with("bar", stream)
                .killed("us_1", "us_2", "us_3")
                .leaderless()
                .damaged("bar", "emea_1", 30);

        Plan plan = VerifiedPlans.of(world).plan(new Scenario.Recover(new SiteName("us")));

        assertThat(plan.losses())
                .filteredOn(loss -> loss.impact() == LossEntry.Impact.REPLICA_DISCARDED)
                .extracting(LossEntry::deleted)
                .containsExactly(new LossEntry.Deletion(30, /* upperBound= */ true));
    }

    @Test
    void aFailoverListsTheLastMessagesThatOnlyAFollowerHas() {
        var stream = new ClusterFixture.Stream("emea_1", "emea_2", "us_1");
        stream.messages.putAll(Map.of("emea_1", 70L, "emea_2", 100L, "us_1", 100L));
        world.without("foo").with("bar", stream).killed("us_1", "us_2", "us_3").leaderless();

        Plan plan = VerifiedPlans.of(world).plan(new Scenario.Recover(new SiteName("us")));

        assertThat(plan.losses())
                .filteredOn(loss -> loss.impact() == LossEntry.Impact.REPLICA_DISCARDED)
                .extracting(LossEntry::deleted)
                .containsExactly(new LossEntry.Deletion(30, /* upperBound= */ true));
    }

    @Test
    void exactlyTheServersWithAStoppedReplicaRestart() {
        world.stopped("foo", "us_1").stopped("foo", "us_2");
        world.stream("foo").messages.putAll(Map.of("us_1", 90L, "us_2", 91L));

        assertThat(changes(VerifiedPlans.of(world).plan(REPAIR)))
                .filteredOn(title -> title.startsWith("Restart"))
                .containsExactly("Restart server us_1", "Restart server us_2");
    }

    @Test
    void aStreamWithFewerReplicasThanDeclaredIsNotDamaged() {
        var stream = new ClusterFixture.Stream("emea_1", "us_1");
        stream.replicas = 2;
        world.with("foo", stream);
        assertThat(VerifiedPlans.of(world).result(REPAIR)).isInstanceOf(PlanResult.NothingToDo.class);

        addUnplacedStream();
        assertThat(changes(VerifiedPlans.of(world.damaged("bar", "us_1", 30)).plan(REPAIR)))
                .isNotEmpty()
                .noneMatch(title -> title.contains("APP/foo"));
    }

    @Test
    void aRepairHasNoSuccessorWhileItsStreamIsScaledDown() {
        Plan repair = VerifiedPlans.of(world.damaged("foo", "us_1", 30)).plan(REPAIR);
        var stream = new ClusterFixture.Stream("emea_1");
        stream.replicas = 1;

        assertThat(planSuccessor(repair, ClusterFixture.healthy().with("foo", stream)))
                .isInstanceOf(SuccessorPlanner.Result.None.class);
        assertThat(planSuccessor(repair, ClusterFixture.healthy())).isInstanceOf(SuccessorPlanner.Result.Found.class);
    }

    private static SuccessorPlanner.Result planSuccessor(Plan approved, ClusterFixture later) {
        var input = new PlanInput(ClusterFixture.TOPOLOGY, approved.topology(), later.snapshot(), "", null);
        return new SuccessorPlanner(approved, ClusterFixture.TOPOLOGY).plan(approved, new Progress(), input);
    }

    @Test
    void aConsumerOfARenumberedStreamGrowsByOneReplicaAndIsAwaitedByItself() {
        ClusterFixture.Stream foo = world.stream("foo");
        foo.consumerReplicas = 1;
        foo.consumerMembers = List.of("us_1");
        foo.messages.put("us_1", 96L);
        foo.lackingMessages.add("us_1");
        foo.renumbered.add("us_1");

        Plan plan = VerifiedPlans.of(world).plan(REPAIR);

        var stream = new StreamId("APP", "foo");
        assertThat(plan.steps().stream()
                        .takeWhile(step -> !step.action().is(Trait.CHANGES_REPLICAS))
                        .filter(step -> stream.equals(step.action().stream())
                                && !step.action().is(Trait.MOVES_LEADER))
                        .flatMap(step -> step.after().stream()))
                .containsExactly(
                        new ConsumerConfigured(stream, "dur", List.of(ConsumerEdit.scaling(1, 2)), 2),
                        new ConsumerConfigured(stream, "dur", List.of(ConsumerEdit.scaling(2, 0)), 3));
        assertThat(new ConsumerConfigured(stream, "dur", List.of(), 1).holds(world.snapshot()))
                .isTrue();
        assertThat(new ConsumerConfigured(stream, "dur", List.of(), 2).holds(world.snapshot()))
                .isFalse();
    }

    @Test
    void aGroupThatCountsAFormerPeerIsRepairedWithoutCopyingMessages() {
        world.stream("foo").enlargedGroups = List.of(new EnlargedGroup("dur", 4));

        Plan plan = VerifiedPlans.of(world).plan(REPAIR);

        assertThat(plan.steps()).anyMatch(step -> step.action().awaitsReplication());
        assertThat(plan.steps()).noneMatch(step -> step.action().is(Trait.CHANGES_REPLICAS));
    }

    @Test
    void aStreamWhoseFormerPeerCostsItsQuorumIsNotWaitingForAnElection() {
        world.stream("foo").enlargedGroups = List.of(new EnlargedGroup("", 4));
        world.killed("us_1").stream("foo").leader = null;

        assertThat(world.status().overview().streams())
                .filteredOn(stream -> stream.path().equals("APP/foo"))
                .extracting(StreamStatus::condition)
                .containsExactly(StreamStatus.Condition.NO_QUORUM);
    }

    private void addUnplacedStream() {
        var stream = new ClusterFixture.Stream("emea_1", "us_1", "us_2");
        stream.messages.replaceAll((server, messages) -> 100L);
        stream.placement = List.of();
        stream.subjects = List.of("bar.>");
        world.with("bar", stream);
    }

    private static List<String> changes(Plan plan) {
        return plan.steps().stream()
                .map(Step::action)
                .filter(action -> action.is(Trait.CHANGES_REPLICAS)
                        || action.is(Trait.MOVES_LEADER)
                        || action.is(Trait.NEEDS_DRIVER))
                .map(Action::title)
                .toList();
    }
}
