package io.stretchc.recovery.simulate;

import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.Step;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies a plan to a model of the cluster, and proves that none of its steps violates a {@link SafetyRule}.
 *
 * <ol>
 *   <li>Derive the {@link ExpectedEndState} from the scenario. The planner never reads it, so the two check each other.
 *   <li>Keep one stream of each equivalence class, and split these into batches ({@link StreamBatch}).
 *   <li>For each batch, apply the actions in order to an immutable {@link World}, as the running version of nats-server
 *       would, and record the world after each ({@link SimulationTrace}). An action that is refused or never answered
 *       violates {@link SafetyRule#WORKS} and ends the trace.
 *   <li>Run every {@link SafetyCheck} on the trace. Together they cover the order of steps, split-brain, replicas, the
 *       loss report, the end state, placement, resuming after each step, and the conditions of each step.
 *   <li>Check on the full plan that leaders move last ({@link LeaderOrderCheck}).
 *   <li>Return all violations as a {@link Proof}, with their step numbers in the full plan.
 * </ol>
 *
 * <p>{@link PlanVerifier} decides whether a violation is a refusal or a bug. Consumers are not modelled.
 */
public final class Simulator {
    private Simulator() {}

    /**
     * Checks every prefix of a plan.
     *
     * @param start the world that the plan was created for
     * @return every violation, with its step and a counterexample. Of equivalent streams, only one is named. Steps
     *     after a failed one are not checked
     */
    public static Proof prove(World start, Plan plan) {
        return prove(start, plan.steps(), findAbandonedReplicas(plan), plan.scenario(), OwnerScope.of(plan));
    }

    /** Messages that a lowered limit or a restart deletes are not lost replicas, and do not excuse giving one up. */
    static List<LossEntry> findAbandonedReplicas(Plan plan) {
        return plan.losses().stream()
                .filter(loss -> loss.impact() != LossEntry.Impact.MESSAGES_DELETED && !loss.isLostWithMemory())
                .filter(loss -> !loss.impact().isAboutDamage() && loss.impact() != LossEntry.Impact.SINGLE_UNSAVED)
                .toList();
    }

    static Proof prove(World start, List<Step> plan, List<LossEntry> losses, Scenario scenario, OwnerScope owners) {
        ExpectedEndState expected = ExpectedEndStates.of(start, scenario);
        var violations = new ArrayList<Violation>();
        for (StreamBatch batch : StreamBatch.partition(prepare(start, scenario), plan, losses, owners)) {
            SimulationTrace trace =
                    SimulationTrace.simulate(batch.start(), batch.steps(), batch.losses(), expected, owners);
            for (Violation violation : findViolations(trace)) {
                violations.add(violation.atStep(batch.indexInPlan(violation.step(), plan)));
            }
            LeaderOrderCheck.check(trace, batch, plan).ifPresent(violations::add);
        }
        return new Proof(violations, plan.size() + 1);
    }

    /** Servers that are to become peers again were removed. The plan must not rely on that being forgotten. */
    static World prepare(World start, Scenario scenario) {
        ExpectedEndState expected = ExpectedEndStates.of(start, scenario);
        return start.withRemovalsRemembered(expected.servers().keySet().stream()
                .filter(server -> expected.servers().get(server) == ExpectedEndState.ServerGoal.RUNS)
                .toList());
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
}
