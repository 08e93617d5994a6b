package io.stretchc.recovery.run.session;

import static io.stretchc.recovery.run.ApplyFailures.assertStopped;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.MessageEffect;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.risk.RetentionLosses;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.SimulatedRun;
import io.stretchc.recovery.run.StuckClusters;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A stream changes while the plan restarts a server, so that a later step puts its messages at risk. */
class LateRisksTest {
    private static final StreamId FOO = new StreamId("APP", "foo");
    private static final Instant NOW = Instant.parse("2026-01-02T00:00:00Z");
    private static final String SOURCES = ",\"sources\":[{\"name\":\"log\"}]";

    private static PlannedScenario plan(String version, String settings, Consumer<ClusterFixture.Stream> before) {
        String text = Topologies.STRETCH
                .replace("replicas: 3, placement: ha1 }", "placement: ha1, " + settings + " }")
                .replace("server_version: 2.10.27", "server_version: " + version);
        ResolvedTopology topology = Topologies.resolve(text);
        ClusterFixture cluster =
                ClusterFixture.of(topology).with("foo", foo(before)).withClock("us_1", NOW);
        var input = new PlanInput(topology, Topologies.source(text), cluster.snapshot(), "sha256:s", null);
        Plan plan = LostSite.planned(Planner.plan(input, LostSite.change(List.of(), List.of(new ServerName("us_3")))));
        return new PlannedScenario("converge", World.of(input.snapshot(), topology), topology, plan);
    }

    private static ClusterFixture.Stream foo(Consumer<ClusterFixture.Stream> change) {
        ClusterFixture.Stream foo = ClusterFixture.healthy().stream("foo");
        change.accept(foo);
        return foo;
    }

    /** Snapshots show the changed stream from the restart on, until a call changes it. */
    private static SimulatedRun run(PlannedScenario scenario, Consumer<ClusterFixture.Stream> change) {
        var run = new SimulatedRun(scenario);
        StreamState changed = FOO.in(
                        ClusterFixture.healthy().with("foo", foo(change)).snapshot())
                .orElseThrow();
        run.reportedViolations = List.of();
        run.cluster().snapshotFilter = seen -> run.cluster().completedRestarts == 0 || hasChangedFoo(run)
                ? seen
                : StuckClusters.withFoo(seen, stream -> changed);
        return run;
    }

    private static boolean hasChangedFoo(SimulatedRun run) {
        return run.cluster().calls().stream()
                .anyMatch(call -> call.contains("STREAM.UPDATE.foo") || call.contains("CONSUMER.DELETE.foo"));
    }

    private static void assertStopsBeforeTheChange(SimulatedRun run, String named) {
        assertStopped(run::runToEnd, Reason.UNPLANNED_LOSS).hasMessageContaining(named);
        assertThat(hasChangedFoo(run)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"state: absent", "ack_policy: all", "filter_subject: foo.a"})
    void aConsumerIsNotTakenFromAStreamThatHasGotInterestRetention(String change) {
        PlannedScenario scenario = plan("2.15.4", "replicas: 3, consumers: [{ name: dur, " + change + " }]", foo -> {});
        assertThat(scenario.plan().losses()).isEmpty();

        assertStopsBeforeTheChange(
                run(scenario, foo -> {
                    foo.retention = "interest";
                    foo.consumerLed = false;
                }),
                "`dur` deletes up to 5 messages");
    }

    @Test
    void aConsumerThatIsResetByTheScaleUpOfItsStreamFailsTheVerification() throws Exception {
        Consumer<ClusterFixture.Stream> single = foo -> {
            foo.members = new ArrayList<>(List.of("emea_1"));
            foo.leader = "emea_1";
            foo.replicas = 1;
        };
        var run = new SimulatedRun(plan("2.12.15", "replicas: 3", single));
        run.reportedViolations = List.of();
        run.cluster().snapshotFilter =
                seen -> StuckClusters.withFoo(seen, stream -> withConsumerAt(hasChangedFoo(run) ? 0 : 4, stream));

        run.runToEnd();

        assertThat(Progress.of(run.cluster().journal).finished().orElseThrow().broken())
                .singleElement()
                .asString()
                .contains("`billing`", "from 4 to 0");
    }

    private static StreamState withConsumerAt(long floor, StreamState stream) {
        var consumer = new ConsumerState(
                "billing",
                /* durable= */ true,
                0,
                "{\"durable_name\":\"billing\"}",
                stream.members(),
                new ConsumerState.Live(
                        Objects.requireNonNull(stream.live().leader()), floor, floor, floor, floor, 0, 0));
        return stream.with(stream.members(), List.of(consumer), stream.live());
    }

    @Test
    void aListedDeletionOfAConsumerOfAnInterestStreamIsMade() throws Exception {
        Consumer<ClusterFixture.Stream> interest = foo -> foo.retention = "interest";
        SimulatedRun run = run(
                plan("2.15.4", "replicas: 3, retention: interest, consumers: [{ name: dur, state: absent }]", interest),
                interest.andThen(foo -> foo.consumerLed = false));

        run.runToEnd();

        assertThat(hasChangedFoo(run)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"retention: interest", "max_msgs: 3", "max_age: 1h"})
    void anEditThatWasPlannedForAnEmptyStreamDeletesNoMessages(String setting) {
        PlannedScenario scenario = plan("2.15.4", "replicas: 3, " + setting, foo -> foo.discarded.addAll(foo.members));
        assertThat(scenario.plan().needsApprovalById()).isFalse();

        assertStopsBeforeTheChange(run(scenario, foo -> {}), "deletes up to");
    }

    @ParameterizedTest
    @CsvSource({"3500, false", "3590, true", "4000, true", ", true"})
    void aNewMaxAgeIsListedAndStoppedUnlessTheOldestMessageIsKnownToBeYounger(
            @Nullable Long seconds, boolean isAtRisk) {
        Consumer<ClusterFixture.Stream> aged =
                foo -> foo.firstMessageTime = seconds == null ? null : NOW.minusSeconds(seconds);
        String settings = "replicas: 3, max_age: 1h";
        Plan young = plan("2.15.4", settings, foo -> foo.firstMessageTime = NOW).plan();
        ClusterSnapshot later = ClusterFixture.healthy()
                .with("foo", foo(aged))
                .withClock("us_1", NOW)
                .snapshot();

        assertThat(young.needsApprovalById()).isFalse();
        assertThat(plan("2.15.4", settings, aged).plan().losses()).hasSize(isAtRisk ? 1 : 0);
        assertThat(young.steps().stream().flatMap(step -> RetentionLosses.of(step.action(), later).stream()))
                .hasSize(isAtRisk ? 1 : 0);
    }

    @Test
    void messagesThatHaveAgedSinceThePlanAreNotDeleted() {
        PlannedScenario scenario = plan("2.15.4", "replicas: 3, max_age: 1h", foo -> foo.firstMessageTime = NOW);
        assertThat(scenario.plan().losses()).isEmpty();

        assertStopsBeforeTheChange(
                run(scenario, foo -> foo.firstMessageTime = Instant.EPOCH), "`max_age` deletes up to 5");
    }

    @Test
    void interestRetentionIsSafeOnlyWhileAnUnfilteredConsumerAwaitsAllMessages() {
        String settings = "replicas: 3, retention: interest";
        Consumer<ClusterFixture.Stream> unread = foo -> {
            foo.consumerStalled = true;
            foo.delivered = 0;
            foo.ackFloor = 0;
            foo.ackPending = 0;
        };
        PlannedScenario scenario = plan("2.15.4", settings, unread);

        assertThat(scenario.plan().losses()).isEmpty();
        assertThat(plan(
                                "2.15.4",
                                settings,
                                unread.andThen(foo -> foo.consumerConfig = "{\"filter_subject\":\"foo.a\"}"))
                        .plan()
                        .losses())
                .hasSize(1);
        assertThat(plan("2.14.11", settings, unread.andThen(foo -> foo.consumerMembers = foo.members.subList(0, 1)))
                        .plan()
                        .losses())
                .hasSize(1);
        assertStopsBeforeTheChange(
                run(scenario, unread.andThen(foo -> foo.delivered = 1)), "`retention` deletes up to 5");
    }

    @Test
    void aConsumerThatHadProcessedEverythingIsNotDeletedWithNewMessages() {
        Consumer<ClusterFixture.Stream> interest = foo -> foo.retention = "interest";
        PlannedScenario scenario = plan(
                "2.15.4",
                "replicas: 3, retention: interest, consumers: [{ name: dur, state: absent }]",
                interest.andThen(foo -> foo.ackPending = 0));
        assertThat(scenario.plan().losses()).isEmpty();

        assertStopsBeforeTheChange(run(scenario, interest), "`dur` deletes up to 2 messages");
    }

    @Test
    void aStreamMayGrowUpToItsNewLimit() throws Exception {
        SimulatedRun run = run(
                plan("2.15.4", "replicas: 3, max_msgs: 100", foo -> {}),
                foo -> foo.messages.replaceAll((server, messages) -> 100L));

        run.runToEnd();

        assertThat(hasChangedFoo(run)).isTrue();
    }

    @Test
    void anInterestStreamThatHasGotItsFirstConsumerKeepsItsPeers() {
        Consumer<ClusterFixture.Stream> interest = foo -> foo.retention = "interest";
        PlannedScenario scenario =
                plan("2.15.4", "replicas: 1, retention: interest", interest.andThen(foo -> foo.consumer = false));

        assertStopsBeforeTheChange(run(scenario, interest), "`dur`");
    }

    @Test
    void aStreamThatThePlanGivesInterestRetentionIsListedForItsNewPeers() {
        assertThat(plan("2.15.4", "replicas: 1, retention: interest", foo -> {})
                        .plan()
                        .streamsWithUnconsumedMessagesAtRisk())
                .containsExactly(FOO);
    }

    @Test
    void aStreamThatHasGotASourceIsNotScaledToOneReplica() {
        assertStopsBeforeTheChange(
                run(plan("2.12.15", "replicas: 1", foo -> {}), foo -> foo.more = SOURCES), "origin `log`");
    }

    /** The plan edits the sources before it scales the stream. */
    @ParameterizedTest
    @CsvSource({
        "2.12.15, true, true, 1, true",
        "2.12.15, false, true, 1, true",
        "2.12.15, true, false, 1, false",
        "2.12.15, true, true, 2, false",
        "2.15.4, true, true, 1, false"
    })
    void scalingIsIrreversibleExactlyIfThePlanListsSkippedMessages(
            String version, boolean hasSource, boolean declaresSource, int replicas, boolean skips) {
        String sources = declaresSource ? ", sources: [{ name: log, external: { api: $JS.hub2.API } }]" : "";
        String existing = ",\"sources\":[{\"name\":\"log\",\"external\":{\"api\":\"$JS.hub2.API\"}}]";

        Plan plan = plan(version, "replicas: " + replicas + sources, foo -> foo.more = hasSource ? existing : "")
                .plan();

        assertThat(LostSite.ids(plan)).contains("scale-APP-foo");
        assertThat(plan.irreversible())
                .extracting(step -> step.id().text())
                .isEqualTo(skips ? List.of("scale-APP-foo") : List.of());
        assertThat(plan.messageEffects())
                .filteredOn(effect -> effect.cause() == MessageEffect.Cause.SCALED_TO_ONE)
                .extracting(MessageEffect::origin)
                .isEqualTo(skips ? List.of("log") : List.of());
    }
}
