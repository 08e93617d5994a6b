package io.stretchc.recovery.plan.converge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.stretchc.Topologies;
import io.stretchc.change.diff.CriticalWarning;
import io.stretchc.change.diff.DataLoss;
import io.stretchc.change.diff.Diffs;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.MessageCount;
import io.stretchc.recovery.plan.MessageEffect;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Warnings;
import io.stretchc.recovery.plan.warning.ConsumerWarning;
import io.stretchc.recovery.simulate.Proof;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans and differences for declared consumers and deletions. The stream {@code foo} has the consumer {@code dur}. */
class ConsumerPlanTest {
    private static final String DECLARED = "replicas: 3, placement: ha1";

    private final ClusterFixture world = ClusterFixture.healthy();

    ConsumerPlanTest() {
        world.stream("foo").consumerConfig =
                "{\"durable_name\":\"dur\",\"ack_policy\":\"explicit\",\"ack_wait\":30000000000,\"max_waiting\":512}";
    }

    private static String topologyWith(String settings) {
        return Topologies.STRETCH.replace(DECLARED, DECLARED + ", " + settings);
    }

    private PlanResult result(String settings) {
        return LostSite.result(
                world, Topologies.resolve(topologyWith(settings)), LostSite.change(List.of(), List.of()), null);
    }

    private Plan provedPlan(String settings) {
        Plan plan = LostSite.planned(result(settings));
        assertThat(prove(plan, topologyWith(settings)).violations()).isEmpty();
        return plan;
    }

    private Proof prove(Plan plan, String topology) {
        return Simulator.prove(World.of(world.snapshot(), Topologies.resolve(topology)), plan);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"consumers: []", "consumers: [{ name: dur }]", "consumers: [{ name: other, state: absent }]"})
    void matchingUndeclaredAndAlreadyAbsentConsumersNeedNoPlan(String settings) {
        assertThat(result(settings)).isInstanceOf(PlanResult.NothingToDo.class);
    }

    @Test
    void aFilterUpdateThatSkipsFollowersIsRefusedOnAnInterestStreamAndWarnedOfElsewhere() {
        assertThat(world.snapshot().oldestVersion()).get().matches(ServerFact.FILTER_UPDATE_SKIPS_FOLLOWERS::isTrueFor);
        String filtered = "consumers: [{ name: dur, filter_subject: foo.a }]";

        assertThat(LostSite.refused(result("retention: interest, " + filtered)))
                .singleElement()
                .matches(refusal -> refusal.problem().contains("all replicas but one"));
        assertThat(((PlanResult.Planned) result(filtered)).warnings())
                .hasAtLeastOneElementOfType(ConsumerWarning.ConsumerMayStall.class);
    }

    @Test
    void aFilterThatIsWidenedAfterANewSourceMaySkipItsCopies() {
        ClusterFixture.Stream foo = world.stream("foo");
        foo.consumerConfig = foo.consumerConfig.replace("}", ",\"filter_subject\":\"foo.a.*\"}");
        foo.messages.replaceAll((server, count) -> 0L);
        String source = "sources: [{ name: log }], ";
        String wider = "consumers: [{ name: dur, filter_subject: foo.>, ack_wait: 1m }]";
        String onlyWider = "consumers: [{ name: dur, filter_subject: foo.> }]";
        String narrower = "consumers: [{ name: dur, filter_subject: foo.a.b }]";

        assertThat(provedPlan(source + "consumers: [{ name: dur, filter_subject: foo.b.* }]")
                        .messageEffects())
                .extracting(MessageEffect::cause, MessageEffect::count)
                .contains(tuple(MessageEffect.Cause.FILTER_WIDENED, MessageCount.UNKNOWN));
        for (String harmless : List.of(wider, source + wider, source + narrower, source + onlyWider)) {
            assertThat(provedPlan(harmless).messageEffects())
                    .noneMatch(effect -> effect.cause() == MessageEffect.Cause.FILTER_WIDENED);
        }
    }

    @Test
    void limitsThatTheServerWouldRejectForAConsumerAreRefused() {
        world.stream("foo").consumerConfig = "{\"durable_name\":\"dur\",\"max_ack_pending\":1000}";

        assertThat(result("consumer_limits: { max_ack_pending: 999 }")).isInstanceOf(PlanResult.Refused.class);
        assertThat(result("consumer_limits: { inactive_threshold: 1h }")).isInstanceOf(PlanResult.Refused.class);
        assertThat(result("consumer_limits: { inactive_threshold: 1h, max_ack_pending: 1000 }"))
                .isInstanceOf(PlanResult.Planned.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ name: thief, account: APP, subjects: [foo.a] }",
                "{ name: copy, account: APP, mirror: { name: foo }, mirror_direct: true }",
                "{ name: origin, account: APP, allow_direct: true }, { name: copy, account: APP, mirror: { name: origin }, mirror_direct: false }"
            })
    void aStreamThatTheServerWouldRejectOrAlterIsNotCreated(String streams) {
        String topology =
                Topologies.STRETCH.replaceAll("(?m)^streams:\n  - \\{ name: foo.*$", "streams: [" + streams + "]");

        assertThat(LostSite.result(world, Topologies.resolve(topology), LostSite.change(List.of(), List.of()), null))
                .isInstanceOfSatisfying(
                        PlanResult.Refused.class,
                        refused -> assertThat(refused.reasons())
                                .extracting(Refusal::reason)
                                .containsExactly(Refusal.Reason.UNSUPPORTED_CHANGE));
    }

    @ParameterizedTest
    @CsvSource({"interest, foo.a, 1", "interest, foo.>, 0", "limits, foo.a, 0"})
    void aReviewMustAcknowledgeANarrowerFilterOfAnInterestStream(String retention, String filter, int findings) {
        String settings = "retention: " + retention + ", consumers: [{ name: dur, filter_subject: %s }]";

        TopologyDiff diff =
                Diffs.of(topologyWith(settings.formatted("foo.*")), topologyWith(settings.formatted(filter)), null);

        assertThat(diff.warnings(Severity.ERROR))
                .filteredOn(DataLoss.class::isInstance)
                .hasSize(findings);
    }

    @Test
    void aConsumerThatMayExpireIsNamedInAWarning() {
        assertThat(Warnings.texts(
                        result("consumers: [{ name: dur, inactive_threshold: 3s }]"),
                        ConsumerWarning.ConsumerMayExpire.class))
                .singleElement()
                .asString()
                .contains("`dur`", "3s");
    }

    @Test
    void consumersAreDeletedBeforeOthersAreCreated() {
        Plan plan = provedPlan("consumers: [{ name: next }, { name: dur, state: absent }]");

        assertThat(LostSite.ids(plan))
                .containsExactly("census", "delete-consumer-APP-foo-dur", "create-consumer-APP-foo-next", "verify");
        assertThat(plan.consumers()).extracting(ConsumerLoss::outcome).containsExactly(ConsumerLoss.Outcome.DELETED);
        assertThat(plan.pointOfNoReturn()).hasToString("delete-consumer-APP-foo-dur");
    }

    @Test
    void anUpdateRisksNothing() {
        Plan plan = provedPlan("consumers: [{ name: dur, ack_wait: 45s }]");

        assertThat(plan.steps()).extracting(Step::risk).containsOnly(Risk.SAFE);
        assertThat(plan.consumers()).isEmpty();
        assertThat(plan.title()).isEqualTo("Update consumer APP/foo/dur");
    }

    @Test
    void recreatingAConsumerOfAnInterestStreamReportsItsMessages() {
        world.stream("foo").retention = "interest";

        Plan plan = provedPlan("retention: interest, consumers: [{ name: dur, deliver_policy: new }]");

        assertThat(plan.pointOfNoReturn()).hasToString("recreate-consumer-APP-foo-dur");
        assertThat(plan.consumers()).extracting(ConsumerLoss::outcome).containsExactly(ConsumerLoss.Outcome.LOST);
        assertThat(plan.losses())
                .extracting(LossEntry::deleted)
                .containsExactly(new LossEntry.Deletion(2, /* upperBound= */ true));
    }

    @Test
    void aConsumerWhoseSettingsAreUnknownIsNotGuessedAt() {
        world.stream("foo").unseen.add("lost");

        assertThat(result("consumers: [{ name: lost }]")).isInstanceOf(PlanResult.Refused.class);
        assertThat(LostSite.ids(provedPlan("consumers: [{ name: lost, state: absent }]")))
                .contains("delete-consumer-APP-foo-lost");
    }

    @Test
    void anUndeclaredConsumerThatLeavesNoRoomRefusesThePlan() {
        assertThat(result("max_consumers: 1, consumers: [{ name: next }]")).isInstanceOf(PlanResult.Refused.class);

        world.stream("foo").retention = "workqueue";
        assertThat(result("retention: workqueue, consumers: [{ name: next, filter_subject: foo.a }]"))
                .isInstanceOf(PlanResult.Refused.class);
        assertThat(result("retention: workqueue, consumers: [{ name: next }, { name: dur, state: absent }]"))
                .isInstanceOf(PlanResult.Planned.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.3"})
    void aFailoverThatRecreatesAStreamCreatesItsConsumers(String version) {
        ClusterFixture lost = LostSite.of(version).without("foo");
        ResolvedTopology topology =
                Topologies.resolve(LostSite.TEXT.replace(DECLARED, DECLARED + ", consumers: [{ name: dur }]"));

        Plan plan = LostSite.planned(LostSite.result(lost, topology, new Scenario.Recover(new SiteName("us")), null));

        assertThat(LostSite.ids(plan)).containsSequence("recreate-APP-foo", "create-consumer-APP-foo-dur");
        assertThat(Simulator.prove(World.of(lost.snapshot(), topology), plan).violations())
                .isEmpty();
    }

    @Test
    void aNewStreamGetsItsConsumersAndIsThenSealed() {
        world.without("foo");

        assertThat(LostSite.ids(provedPlan("sealed: true, consumers: [{ name: dur }]")))
                .containsSequence("create-APP-foo", "create-consumer-APP-foo-dur", "seal-APP-foo");
    }

    @Test
    void aDeletionIsIrreversibleCountsTheMessagesAndIsTheOnlyStepOfItsStream() {
        world.stream("foo").leader = "us_1";

        Plan plan = provedPlan("state: absent");

        assertThat(LostSite.ids(plan)).filteredOn(id -> id.endsWith("foo")).containsExactly("delete-APP-foo");
        assertThat(plan.pointOfNoReturn()).hasToString("delete-APP-foo");
        assertThat(plan.losses())
                .extracting(LossEntry::deleted)
                .containsExactly(new LossEntry.Deletion(5, /* upperBound= */ false));
    }

    @Test
    void theSimulatorRejectsTheDeletionOfAStreamThatIsNotDeclaredAbsent() {
        assertThat(prove(provedPlan("state: absent"), Topologies.STRETCH).holds())
                .isFalse();
    }

    @Test
    void aFailoverIgnoresThatAStreamIsDeclaredAbsent() {
        ResolvedTopology topology = Topologies.resolve(LostSite.TEXT.replace(DECLARED, DECLARED + ", state: absent"));

        Plan plan = LostSite.planned(
                LostSite.result(LostSite.of("2.10.27"), topology, new Scenario.Recover(new SiteName("us")), null));

        assertThat(LostSite.ids(plan)).contains("move-APP-foo").doesNotContain("delete-APP-foo");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "state: absent                               | stream-deletion",
                "consumers: [{ name: dur, state: absent }]   | consumer-position",
                "consumers: [{ name: dur, ack_policy: all }] | consumer-position",
                "consumers: [{ name: dur, max_deliver: 3 }]  | ''",
                "consumers: [{ name: dur }, { name: next }]  | ''"
            })
    void aReviewMustAcknowledgeDeletionsAndRecreations(String settings, String findings) {
        TopologyDiff diff = Diffs.of(topologyWith("consumers: [{ name: dur }]"), topologyWith(settings), null);

        assertThat(diff.hasDifferences()).isTrue();
        assertThat(diff.warnings(Severity.ERROR).stream()
                        .map(warning -> ((CriticalWarning) warning).idPrefix())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(findings);
        assertThat(Diffs.of(topologyWith(settings), topologyWith(settings), null)
                        .hasDifferences())
                .isFalse();
    }
}
