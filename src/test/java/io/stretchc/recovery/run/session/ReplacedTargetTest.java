package io.stretchc.recovery.run.session;

import static io.stretchc.recovery.run.ApplyFailures.assertStopped;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.SimulatedRun;
import io.stretchc.recovery.run.StuckClusters;
import io.stretchc.recovery.run.approval.ApprovalCheck;
import io.stretchc.recovery.run.approval.Risks;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An irreversible step is approved once, and only for the stream or consumer that the plan saw. */
class ReplacedTargetTest {

    private static final StreamId FOO = new StreamId("APP", "foo");
    private static final String GROUP = "R3F-first";
    private static final String OTHER_GROUP = "R3F-second";
    private static final Instant CREATED = Instant.parse("2025-06-01T00:00:00Z");

    /** The servers of the fixture have started between these two. */
    private static final Instant BEFORE_THE_STARTS = CREATED.plusSeconds(60);

    private static final Instant AFTER_THE_STARTS = Instant.parse("2026-06-01T00:00:00Z");

    /** Declarations of the stream that need an irreversible step. */
    static List<String> declarations() {
        return List.of(
                "state: absent",
                "subjects: [\"foo.>\"], replicas: 3, placement: ha1, sealed: true",
                "subjects: [\"foo.>\"], replicas: 3, placement: ha1, max_msgs: 1",
                "subjects: [\"foo.>\"], replicas: 3, placement: ha1, consumers: [{ name: dur, state: absent }]",
                "subjects: [\"foo.>\"], replicas: 3, placement: ha1, consumers: [{ name: dur, ack_policy: all }]");
    }

    private static PlanInput input(String declaration, Instant created) {
        String text = Topologies.STRETCH.replaceFirst(
                "\\{ name: foo, account: APP, .*",
                Matcher.quoteReplacement("{ name: foo, account: APP, " + declaration + " }"));
        return new PlanInput(
                Topologies.resolve(text),
                Topologies.source(text),
                identified(ClusterFixture.healthy().snapshot(), created, GROUP),
                "sha256:s",
                null);
    }

    /** Returns the snapshot of servers that report no Raft group. */
    private static ClusterSnapshot createdAt(ClusterSnapshot snapshot, Instant created) {
        return identified(snapshot, created, null);
    }

    private static ClusterSnapshot identified(ClusterSnapshot snapshot, Instant created, @Nullable String group) {
        StreamState stream = FOO.in(snapshot).orElseThrow();
        StreamState.Live live = stream.live();
        StreamState dated = stream.with(
                stream.members(),
                stream.consumers().stream()
                        .map(consumer -> consumer.createdAt(created).inRaftGroup(group))
                        .toList(),
                new StreamState.Live(
                        live.listed(),
                        live.leader(),
                        live.replicas(),
                        null,
                        List.of(),
                        null,
                        /* unassigned= */ false,
                        created,
                        group,
                        null,
                        null));
        return new ClusterSnapshot(
                snapshot.cluster(),
                snapshot.domain(),
                snapshot.servers(),
                snapshot.meta(),
                List.of(dated),
                snapshot.gaps());
    }

    private static Plan plan(PlanInput input, List<ServerName> restarted) {
        return LostSite.planned(Planner.plan(input, LostSite.change(List.of(), restarted)));
    }

    @ParameterizedTest
    @MethodSource("declarations")
    void aTargetThatWasCreatedAgainIsAChange(String declaration) {
        PlanInput input = input(declaration, CREATED);
        Plan plan = plan(input, List.of());
        var approval = ApprovalCheck.of(plan, input.topology());

        assertThat(approval.findChangedTargets(plan.steps(), input.snapshot())).isEmpty();
        assertThat(approval.findChangedTargets(plan.steps(), createdAt(input.snapshot(), BEFORE_THE_STARTS)))
                .singleElement()
                .asString()
                .contains(plan.irreversible().get(0).id().text());
    }

    @ParameterizedTest
    @MethodSource("declarations")
    void aSuccessorMayNotRepeatAStepThatIsDone(String declaration) {
        PlanInput input = input(declaration, CREATED);
        Plan plan = plan(input, List.of());
        List<Step> pending = Lists.without(plan.steps(), plan.irreversible());
        var approval = ApprovalCheck.of(plan, input.topology());

        assertThat(approval.findExcesses(Risks.ofNewPlan(plan), plan.steps(), input.snapshot()))
                .isEmpty();
        assertThat(approval.findExcesses(Risks.ofNewPlan(plan), pending, input.snapshot()))
                .singleElement()
                .asString()
                .contains(plan.irreversible().get(0).id().text());
    }

    @Test
    void aRestartOfThePlanExplainsOnlyAnEarlierTime() {
        PlanInput input = input(declarations().get(3), CREATED);
        Plan plan = plan(input, List.of(new ServerName("us_3")));
        var approval = ApprovalCheck.of(plan, input.topology());

        assertThat(approval.findChangedTargets(plan.irreversible(), createdAt(input.snapshot(), BEFORE_THE_STARTS)))
                .isEmpty();
        assertThat(approval.findChangedTargets(plan.irreversible(), createdAt(input.snapshot(), AFTER_THE_STARTS)))
                .hasSize(1);
    }

    @ParameterizedTest
    @MethodSource("declarations")
    void aTargetThatWasCreatedAgainBeforeARestartOfThePlanHasAnotherGroup(String declaration) {
        PlanInput input = input(declaration, CREATED);
        Plan plan = plan(input, List.of(new ServerName("us_2"), new ServerName("us_3")));

        assertThat(ApprovalCheck.of(plan, input.topology())
                        .findChangedTargets(
                                plan.irreversible(), identified(input.snapshot(), BEFORE_THE_STARTS, OTHER_GROUP)))
                .hasSize(1);
    }

    @ParameterizedTest
    @MethodSource("declarations")
    void aTargetWithItsGroupIsTheSameWhateverTimeItReports(String declaration) {
        PlanInput input = input(declaration, CREATED);
        Plan plan = plan(input, List.of());

        assertThat(ApprovalCheck.of(plan, input.topology())
                        .findChangedTargets(plan.steps(), identified(input.snapshot(), BEFORE_THE_STARTS, GROUP)))
                .isEmpty();
    }

    private static SimulatedRun restartAndScale() {
        PlanInput input = input(
                "subjects: [\"foo.>\"], replicas: 1, placement: ha1, consumers: [{ name: dur, state: absent }]",
                CREATED);
        Plan plan = plan(input, List.of(new ServerName("us_2"), new ServerName("us_3")));
        assertThat(LostSite.ids(plan))
                .containsSubsequence("configure-us_3", "scale-APP-foo", "delete-consumer-APP-foo-dur");
        return new SimulatedRun(
                new PlannedScenario("converge", World.of(input.snapshot(), input.topology()), input.topology(), plan));
    }

    @Test
    void scalingByThePlanExplainsAnotherGroup() {
        PlannedScenario scenario = restartAndScale().scenario();
        ClusterSnapshot regrouped = identified(ClusterFixture.healthy().snapshot(), BEFORE_THE_STARTS, OTHER_GROUP);

        assertThat(ApprovalCheck.of(scenario.plan(), scenario.topology())
                        .findChangedTargets(scenario.plan().irreversible(), regrouped))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aTargetIsCheckedBeforeARestartOrScalingCanHideItsReplacement(int restarts) {
        SimulatedRun run = restartAndScale();
        StreamState foo = FOO.in(ClusterFixture.healthy().snapshot()).orElseThrow();
        run.cluster().snapshotFilter = seen -> run.cluster().completedRestarts < restarts
                ? seen
                : identified(
                        StuckClusters.withFoo(
                                seen, stream -> stream.with(stream.members(), foo.consumers(), stream.live())),
                        BEFORE_THE_STARTS,
                        OTHER_GROUP);

        assertStopped(run::runToEnd, Reason.BEYOND_APPROVAL).hasMessageContaining("created again");
        assertThat(run.cluster().completedRestarts).isEqualTo(restarts);
        assertThat(run.doneSteps()).doesNotContain("scale-APP-foo");
    }

    @Test
    void aDeletionIsNotSentAgainForAStreamThatIsBackAtOnce() {
        PlanInput input = input("state: absent", CREATED);
        var run = new SimulatedRun(new PlannedScenario(
                "converge", World.of(input.snapshot(), input.topology()), input.topology(), plan(input, List.of())));
        run.cluster().snapshotFilter =
                seen -> createdAt(input.snapshot(), run.cluster().calls().isEmpty() ? CREATED : AFTER_THE_STARTS);

        assertStopped(run::runToEnd, Reason.BEYOND_APPROVAL);
        assertThat(run.cluster().calls()).singleElement().asString().contains("STREAM.DELETE.foo");
    }
}
