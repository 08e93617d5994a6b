package io.stretchc.recovery.simulate;

import static io.stretchc.recovery.simulate.Violations.causedBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.AlteredPlans;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
import io.stretchc.recovery.steps.ServerCondition.JetStreamEnabled;
import io.stretchc.recovery.steps.StreamCondition.ReplicaHasSequence;
import io.stretchc.recovery.steps.StreamCondition.StreamFullyReplicated;
import io.stretchc.recovery.steps.StreamCondition.StreamLeaderAmong;
import io.stretchc.recovery.steps.StreamCondition.StreamNotOnServers;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Each test alters the conditions of one step of a real plan, which then violates exactly one safety rule. */
class StepConditionCheckTest {
    private static final PlannedScenario RECOVERY = PlannedScenario.of("recover", "2.10.27");
    private static final StreamId FOO = new StreamId("APP", "foo");
    private static final ServerName EMEA_1 = new ServerName("emea_1");
    private static final ServerName US_1 = new ServerName("us_1");

    @Test
    void aPreconditionThatNeverHoldsViolatesBefore() {
        assertOnlyViolates(
                withPreconditions(
                        RECOVERY, "move-APP-foo", new MetaLeaderElected(), new ReplicaHasSequence(FOO, EMEA_1, 6)),
                SafetyRule.BEFORE,
                causedBy(ViolationCause.STEP_NEVER_BEGINS, "emea_1", "foo", "6"));
    }

    @Test
    void aPreconditionThatItsOwnStepInvalidatesViolatesBefore() {
        assertOnlyViolates(
                withPreconditions(
                        RECOVERY,
                        "remove-emea_4",
                        new MetaLeaderElected(),
                        new MetaCurrent(List.of(new ServerName("emea_4")))),
                SafetyRule.BEFORE,
                causedBy(ViolationCause.STEP_NEVER_RESUMES));
    }

    @Test
    void thePreconditionsOfASkippedStepAreNotChecked() {
        assertThat(withPreconditions(RECOVERY, "lead-meta", new ReplicaHasSequence(FOO, EMEA_1, 6)))
                .isEmpty();
    }

    @Test
    void aPostconditionThatNeverHoldsViolatesAfter() {
        assertOnlyViolates(
                withPostconditions(RECOVERY, "await-APP-foo", new StreamFullyReplicated(FOO, 3, 6)),
                SafetyRule.AFTER,
                causedBy(ViolationCause.STEP_NEVER_ENDS, "foo"));
    }

    @Test
    void aRemovalWithoutPostconditionsViolatesEffect() {
        assertOnlyViolates(
                withPostconditions(RECOVERY, "remove-us_1"),
                SafetyRule.EFFECT,
                causedBy(ViolationCause.NO_POSTCONDITIONS, "us_1"));
    }

    @Test
    void aPostconditionThatAlreadyHoldsViolatesEffect() {
        assertOnlyViolates(
                withPostconditions(RECOVERY, "move-APP-foo", new MetaLeaderElected()),
                SafetyRule.EFFECT,
                causedBy(ViolationCause.STEP_SKIPPED));
    }

    /** For minutes, the meta leader counts a member that was stopped as current. */
    @Test
    void aStartConfirmedOnlyByTheMetaLeaderViolatesEffect() {
        assertOnlyViolates(
                withPostconditions(
                        PlannedScenario.of("restore-same-names", "2.12.15"),
                        "start-us_1",
                        new MetaCurrent(List.of(US_1))),
                SafetyRule.EFFECT,
                causedBy(ViolationCause.STEP_SKIPPED));
    }

    @Test
    void aMetaLeaderMoveThatAcceptsAnyLeaderViolatesEffect() {
        assertOnlyViolates(
                withPostconditions(RECOVERY, "lead-meta", new MetaLeaderElected()),
                SafetyRule.EFFECT,
                causedBy(ViolationCause.ACCEPTS_OTHER_LEADER, "emea_4"));
    }

    @Test
    void aStreamLeaderMoveThatAcceptsAnyLeaderViolatesEffect() {
        assertOnlyViolates(
                withPostconditions(PlannedScenario.of("restore", "2.10.27"), "lead-APP-foo", new MetaLeaderElected()),
                SafetyRule.EFFECT,
                causedBy(ViolationCause.ACCEPTS_OTHER_LEADER, "us_1.1"));
    }

    @Test
    void awaitingOnlyTheLeaderOfAStreamViolatesEffect() {
        List<Violation> violations = withPostconditions(
                RECOVERY, "await-APP-foo", new StreamLeaderAmong(FOO, Worlds.names("emea_1 emea_2 emea_3 us_1 us_2")));

        assertOnlyViolates(violations, SafetyRule.EFFECT, causedBy(ViolationCause.STEP_SKIPPED));
        assertOnlyViolates(violations, SafetyRule.EFFECT, causedBy(ViolationCause.ACCEPTS_EMPTY_REPLICA, "emea_2"));
    }

    @Test
    void awaitingAStreamWithoutItsLeaderViolatesEffect() {
        assertOnlyViolates(
                withPostconditions(RECOVERY, "await-APP-foo", new StreamNotOnServers(FOO, Worlds.names("us_1 us_2"))),
                SafetyRule.EFFECT,
                causedBy(ViolationCause.ACCEPTS_LEADERLESS_STREAM));
    }

    @Test
    void awaitingAStreamWithoutItsMessagesViolatesEffect() {
        List<Violation> violations =
                withPostconditions(RECOVERY, "await-APP-foo", new StreamFullyReplicated(FOO, 3, 0));

        assertThat(violations).singleElement().matches(causedBy(ViolationCause.ACCEPTS_EMPTY_STREAM));
    }

    @Test
    void aRestoreThatDoesNotCheckMessagesViolatesEffect() {
        assertOnlyViolates(
                withPostconditions(
                        PlannedScenario.of("recover-backup", "2.10.27"),
                        "restore-APP-usr3",
                        new StreamFullyReplicated(new StreamId("APP", "usr3"), 3, 0)),
                SafetyRule.EFFECT,
                causedBy(ViolationCause.ACCEPTS_EMPTY_STREAM));
    }

    @Test
    void awaitingOnlySomePeersViolatesEffect() {
        assertOnlyViolates(
                withPostconditions(
                        PlannedScenario.of("return", "2.10.27"),
                        "await-members",
                        new MetaLeaderElected(),
                        new MetaCurrent(Worlds.names("emea_1 emea_2 emea_3 emea_4 us_2 us_3"))),
                SafetyRule.EFFECT,
                causedBy(ViolationCause.ACCEPTS_UNREACHABLE_SERVER, "us_1"));
    }

    @Test
    void aCensusThatIgnoresTheLostServersViolatesEffect() {
        assertOnlyViolates(
                withPostconditions(RECOVERY, "census", new JetStreamEnabled(Worlds.names("emea_1 emea_2 emea_3"))),
                SafetyRule.EFFECT,
                causedBy(ViolationCause.ACCEPTS_LOST_SERVER, "us_1"));
    }

    /** Conditions are part of the equivalence key, so a stream that differs only in one is simulated too. */
    @Test
    void aWrongConditionOnOneOfManyEquivalentStreamsIsFound() {
        var lost = LostSite.of("2.10.27");
        for (String name : List.of("foo2", "foo3")) {
            var stream = new ClusterFixture.Stream("emea_1", "us_1", "us_2");
            stream.leader = null;
            stream.messages.keySet().removeIf(n -> n.startsWith("us"));
            lost.with(name, stream);
        }
        Plan plan = LostSite.planned(
                LostSite.result(lost, LostSite.RICH, RECOVERY.plan().scenario(), null));
        var scenario = new PlannedScenario("", World.of(lost.snapshot(), LostSite.RICH), LostSite.RICH, plan);

        assertThat(Simulator.prove(scenario.start(), plan).violations()).isEmpty();
        assertOnlyViolates(
                withPostconditions(
                        scenario, "await-APP-foo3", new StreamFullyReplicated(new StreamId("APP", "foo3"), 3, 6)),
                SafetyRule.AFTER,
                causedBy(ViolationCause.STEP_NEVER_ENDS, "foo3"));
    }

    private static List<Violation> withPreconditions(PlannedScenario scenario, String step, Condition... conditions) {
        return violationsOf(
                scenario,
                AlteredPlans.steps(
                        scenario.plan(),
                        s -> s.id().text().equals(step) ? AlteredPlans.before(s, List.of(conditions)) : s));
    }

    private static List<Violation> withPostconditions(PlannedScenario scenario, String step, Condition... conditions) {
        return violationsOf(
                scenario,
                AlteredPlans.steps(
                        scenario.plan(),
                        s -> s.id().text().equals(step) ? AlteredPlans.after(s, List.of(conditions)) : s));
    }

    private static List<Violation> violationsOf(PlannedScenario scenario, Plan altered) {
        assertThat(altered).isNotEqualTo(scenario.plan());
        return Simulator.prove(scenario.start(), altered).violations();
    }

    private static void assertOnlyViolates(List<Violation> violations, SafetyRule rule, Predicate<Violation> cause) {
        assertThat(violations).extracting(Violation::rule).containsOnly(rule);
        assertThat(violations).anyMatch(cause);
    }
}
