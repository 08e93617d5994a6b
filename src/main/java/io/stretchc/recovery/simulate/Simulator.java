package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.Step;
import java.util.ArrayList;
import java.util.List;

/** Carries plans out in the model, and proves that none of their steps breaks a law. */
public final class Simulator {
    private Simulator() {}

    /**
     * Checks every prefix of a plan.
     *
     * @param start the world that the plan was made for
     * @return all laws that are broken, with the step and a counterexample; of streams that are alike, one is named. Steps after one that fails are not checked
     */
    public static Proof prove(World start, Plan plan) {
        // messages that new limits delete are no lost replicas, and excuse none
        List<LossEntry> losses =
                plan.losses().stream().filter(loss -> loss.deleted() == null).toList();
        return prove(start, plan.steps(), losses, plan.scenario());
    }

    static Proof prove(World start, List<Step> plan, List<LossEntry> losses, Scenario scenario) {
        var violations = new ArrayList<Violation>();
        ExpectedEndState expected = ScenarioTarget.of(start, scenario);
        // those that are no members were removed: the plan must not rely on the removal being forgotten
        List<ServerName> expectedPeers = expected.servers().keySet().stream()
                .filter(s -> expected.servers().get(s) == ExpectedEndState.ServerGoal.RUNS)
                .toList();
        for (StreamBatch batch : StreamBatch.partition(start.withRemovalsRemembered(expectedPeers), plan, losses)) {
            SimulationTrace trace = SimulationTrace.simulate(batch.start(), batch.steps(), batch.losses(), expected);
            for (Violation violation : findViolations(trace)) {
                violations.add(violation.atStep(step(violation.step(), batch, plan)));
            }
            LeaderOrderCheck.check(trace, batch, plan).ifPresent(violations::add);
        }
        return new Proof(violations, plan.size() + 1);
    }

    private static List<Violation> findViolations(SimulationTrace trace) {
        var violations = new ArrayList<Violation>();
        if (trace.failure() != null) {
            violations.add(trace.failure());
        }
        for (SafetyCheck check : List.of(
                new StepOrderCheck(trace),
                new SplitBrainCheck(trace),
                new ReplicaSafetyCheck(trace),
                new LossReportCheck(trace),
                new EndStateCheck(trace),
                new PlacementCheck(trace),
                new ResumabilityCheck(trace),
                new StepConditionCheck(trace))) {
            check.check();
            violations.addAll(check.violations);
        }
        return violations;
    }

    private static int step(int step, StreamBatch batch, List<Step> plan) {
        return step < batch.indices().size() ? batch.indices().get(step) : plan.size();
    }
}
