package io.stretchc.recovery.run.approval;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.AfterRecovery;
import io.stretchc.recovery.plan.AlteredPlans;
import io.stretchc.recovery.plan.ApprovalLimits.Allowance;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaSnapshotSaved;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.Step;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each test approves a plan with one thing missing or different, and takes the whole plan as its successor. */
class ApprovalCheckTest {
    private static List<String> findExcesses(PlannedScenario scenario, Plan approved, Plan successor) {
        return ApprovalCheck.of(approved, scenario.topology())
                .findExcesses(Risks.ofNewPlan(successor), approved.steps(), AfterRecovery.observe(scenario.start()));
    }

    private static Plan without(Plan plan, String step) {
        assertThat(LostSite.ids(plan)).contains(step);
        return AlteredPlans.onlySteps(plan, other -> !other.id().text().equals(step));
    }

    static List<String> scenarios() {
        return PlannedScenario.WORDS;
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void aPlanIsInsideItsOwnLimits(String word) {
        var scenario = PlannedScenario.of(word, "2.10.27");

        assertThat(findExcesses(scenario, scenario.plan(), scenario.plan())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "recover, 2.15.3, attest-us",
        "recover, 2.15.3, rescue",
        "recover, 2.15.3, remove-us_1",
        "recover, 2.12.15, start-us_1",
        "readmit, 2.10.27, restart-emea_2",
        "converge, 2.12.15, configure-emea_3",
        "converge, 2.12.15, edit-APP-foo"
    })
    void aStepThatWasNotShownIsAnExcess(String word, String version, String step) {
        var scenario = PlannedScenario.of(word, version);

        assertThat(findExcesses(scenario, without(scenario.plan(), step), scenario.plan()))
                .singleElement()
                .asString()
                .contains("`" + step + "`");
    }

    @Test
    void aPreconditionThatWasToBeVerifiedIsNotAssumed() {
        var scenario = PlannedScenario.of("recover", "2.12.15");
        Step start = scenario.plan().steps().stream()
                .filter(step -> step.action().startedServer() != null)
                .findFirst()
                .orElseThrow();
        var server = new ServerName("emea_1");
        Risks verified = onlyStep(start, new MetaSnapshotSaved(List.of(server)));
        Risks assumed = onlyStep(
                start,
                new MetaSnapshotSaved(
                        List.of(server),
                        0,
                        List.of(new MetaSnapshotSaved.Assumption(server, 1, /* needsSnapshot= */ false))));
        var check = new ApprovalCheck(
                verified, scenario.plan().requireLimits(), scenario.topology().source());
        ClusterSnapshot snapshot = AfterRecovery.observe(scenario.start());

        assertThat(check.findExcesses(verified, verified.steps(), snapshot)).isEmpty();
        assertThat(check.findExcesses(assumed, verified.steps(), snapshot))
                .singleElement()
                .asString()
                .contains("can no longer be verified");
    }

    private static Risks onlyStep(Step step, Condition precondition) {
        var guarded = new Step(
                step.id(),
                step.action(),
                List.of(precondition),
                step.after(),
                step.within(),
                step.risk(),
                step.undo(),
                step.byHand(),
                step.reason());
        return new Risks(List.of(guarded), List.of(), List.of(), List.of());
    }

    @Test
    void aServerThatWasStartedEmptyIsNotEmptiedAgain() {
        var scenario = PlannedScenario.of("recover", "2.12.15");
        Plan plan = scenario.plan();

        assertThat(ApprovalCheck.of(plan, scenario.topology())
                        .findExcesses(
                                Risks.ofNewPlan(plan),
                                without(plan, "start-us_1").steps(),
                                AfterRecovery.observe(scenario.start())))
                .singleElement()
                .asString()
                .contains("`start-us_1`");
    }

    @ParameterizedTest
    @CsvSource({"recover-recreated, recreate-APP-foo", "recover-backup, restore-APP-usr3"})
    void aStreamIsReplacedOnlyOnce(String word, String step) {
        var scenario = PlannedScenario.of(word, "2.15.3");
        Plan plan = scenario.plan();

        assertThat(ApprovalCheck.of(plan, scenario.topology())
                        .findExcesses(
                                Risks.ofNewPlan(plan),
                                without(plan, step).steps(),
                                AfterRecovery.observe(scenario.start())))
                .singleElement()
                .asString()
                .contains(step);
    }

    @Test
    void aConsumerIsNotCoveredByAnotherOfItsStream() {
        var scenario = PlannedScenario.of("evacuate", "2.15.3");
        Plan approved = withConsumerAtRisk(scenario.plan(), "foo", ConsumerLoss.Outcome.LOST);
        var both = new ConsumerLoss("APP", "foo", List.of("worker", "billing"), ConsumerLoss.Outcome.LOST, "A reason.");

        assertThat(ApprovalCheck.of(approved, scenario.topology())
                        .findExcesses(
                                new Risks(List.of(), List.of(), List.of(both), List.of()),
                                List.of(),
                                AfterRecovery.observe(scenario.start())))
                .singleElement()
                .asString()
                .contains("`billing`")
                .doesNotContain("worker");
    }

    @Test
    void aFailoverMayNotResetADeclaredConsumerThatItDidNotShow() {
        var scenario = PlannedScenario.of("recover", "2.15.3");
        ResolvedTopology declaring = Topologies.resolve(Topologies.STRETCH.replace(
                "replicas: 3, placement: ha1 }", "replicas: 3, placement: ha1, consumers: [{ name: worker }] }"));
        Plan successor = withConsumerAtRisk(scenario.plan(), "foo", ConsumerLoss.Outcome.LOST);

        assertThat(ApprovalCheck.of(scenario.plan(), declaring)
                        .findExcesses(
                                Risks.ofNewPlan(successor),
                                scenario.plan().steps(),
                                AfterRecovery.observe(scenario.start())))
                .singleElement()
                .asString()
                .contains("`worker`");
    }

    @Test
    void anotherServerMayRestartInPlaceOfTheApprovedOne() {
        var scenario = PlannedScenario.of("readmit", "2.10.27");
        var other = new RestartServer(new ServerName("emea_3"), Role.SERVER);
        Plan approved = AlteredPlans.steps(
                scenario.plan(),
                step -> step.action().restartedServer() == null ? step : AlteredPlans.action(step, other));

        assertThat(findExcesses(scenario, approved, scenario.plan())).isEmpty();
    }

    @Test
    void anUndeclaredStreamMayMoveButADeclaredOneMayNot() {
        var scenario = PlannedScenario.of("evacuate", "2.15.3");
        Plan plan = scenario.plan();

        assertThat(findExcesses(scenario, without(plan, "move-APP-usr3"), plan)).isEmpty();
        assertThat(findExcesses(scenario, without(plan, "move-APP-foo"), plan))
                .singleElement()
                .asString()
                .contains("APP/foo", "dc:2");
    }

    @Test
    void anotherNumberOfReplicasOfADeclaredStreamIsAnExcess() {
        var scenario = PlannedScenario.of("converge", "2.12.15");

        assertThat(findExcesses(scenario, without(scenario.plan(), "scale-APP-moves~2"), scenario.plan()))
                .singleElement()
                .asString()
                .contains("APP/moves", "3 replicas");
    }

    @Test
    void aFailoverMayPutOnlyUndeclaredStreamsAtRiskThatItDidNotShow() {
        var scenario = PlannedScenario.of("recover", "2.15.3");
        assertThat(scenario.plan().losses()).extracting(LossEntry::stream).contains("foo", "usr3");

        assertThat(findExcesses(scenario, AlteredPlans.losses(scenario.plan(), List.of()), scenario.plan()))
                .isNotEmpty()
                .allMatch(excess -> excess.contains("foo"));
    }

    @ParameterizedTest
    @CsvSource({"evacuate, LOST, 1", "evacuate, KEPT, 0", "recover, LOST, 0", "recover, DELETED, 1"})
    void aRiskToAConsumerThatWasNotShownNeedsAnAllowance(String word, ConsumerLoss.Outcome outcome, int excesses) {
        var scenario = PlannedScenario.of(word, "2.15.3");
        Plan successor = withConsumerAtRisk(scenario.plan(), "foo", outcome);

        assertThat(findExcesses(scenario, scenario.plan(), successor)).hasSize(excesses);
    }

    @ParameterizedTest
    @CsvSource({"2.10.27, r1em, 0", "2.10.27, usr3, 1", "2.10.27, foo, 1", "2.15.3, r1em, 1"})
    void aDrainMayResetConsumersOnlyOfUndeclaredSingleReplicasOnVersionsThatDo(
            String version, String stream, int excesses) {
        var scenario = PlannedScenario.of("evacuate", version);
        Plan successor = withConsumerAtRisk(scenario.plan(), stream, ConsumerLoss.Outcome.LOST);

        assertThat(findExcesses(scenario, scenario.plan(), successor)).hasSize(excesses);
    }

    @ParameterizedTest
    @CsvSource({"usr3, 0", "foo, 1"})
    void theAllowanceForInterestStreamsCoversOnlyUndeclaredOnes(String stream, int excesses) {
        var scenario = PlannedScenario.of("evacuate", "2.15.3");
        Plan successor = withConsumerAtRisk(scenario.plan(), stream, ConsumerLoss.Outcome.MAY_SKIP);
        Plan allowing = scenario.plan().withAllowance(Allowance.REPLICATE_INTEREST_STREAMS);

        assertThat(findExcesses(scenario, scenario.plan(), successor)).hasSize(1);
        assertThat(findExcesses(scenario, allowing, successor)).hasSize(excesses);
    }

    @ParameterizedTest
    @CsvSource({"recover-recreated, 0", "recover-backup, 1", "recover, 1"})
    void onlyTheLossOfAllMessagesCoversUnconsumedMessages(String word, int excesses) {
        var scenario = PlannedScenario.of(word, "2.15.3");
        Plan successor = withConsumerAtRisk(scenario.plan(), "foo", ConsumerLoss.Outcome.MAY_SKIP);

        assertThat(findExcesses(scenario, scenario.plan(), successor)).hasSize(excesses);
    }

    private static Plan withConsumerAtRisk(Plan plan, String stream, ConsumerLoss.Outcome outcome) {
        return new Plan(
                plan.scenario(),
                plan.cluster(),
                plan.version(),
                plan.topology(),
                plan.snapshot(),
                plan.strategy(),
                plan.losses(),
                List.of(new ConsumerLoss("APP", stream, List.of("worker"), outcome, "A reason.")),
                plan.pointOfNoReturn(),
                plan.warnings(),
                plan.steps());
    }
}
