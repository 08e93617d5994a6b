package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a plan before an operator sees it, and decides what a failed proof means. If an unmet
 * {@link StatePrecondition} explains every violation, the plan is refused with that cause and its remedy. Any other
 * violation is a bug.
 */
public final class PlanVerifier {
    /** Proves a plan. Tests replace {@link Simulator#prove} to plant violations. */
    @FunctionalInterface
    public interface Prover {
        Proof prove(World start, Plan plan);
    }

    private final Prover prover;

    /** A recommended plan is verified when it is selected and again before it is written; it is simulated once. */
    private @Nullable Plan lastSafePlan;

    public PlanVerifier() {
        this(Simulator::prove);
    }

    public PlanVerifier(Prover prover) {
        this.prover = prover;
    }

    /**
     * Verifies the plan in a result, if it has one.
     *
     * @param input the input that the result was created from
     * @return the unchanged result, or a refusal if the state of the cluster keeps the plan from completing
     * @throws UnsafePlanException if the plan violates a safety rule for any other reason
     */
    public PlanResult verify(PlanInput input, PlanResult result) {
        if (!(result instanceof PlanResult.Planned planned) || planned.plan().equals(lastSafePlan)) {
            return result;
        }
        Plan plan = planned.plan();
        World start = findStartWorld(input, plan.scenario()).orElse(null);
        if (start == null) {
            return result;
        }
        Proof proof = prover.prove(start, plan);
        if (proof.holds()) {
            lastSafePlan = plan;
            return result;
        }
        List<Violation> unexplained = proof.violations().stream()
                .filter(violation -> findCause(start, plan, violation).isEmpty())
                .toList();
        if (!unexplained.isEmpty()) {
            throw new UnsafePlanException(plan, unexplained);
        }
        return new PlanResult.Refused(
                List.of(refusalOf(start, plan, proof.violations().get(0))));
    }

    /**
     * Returns the world before the plan. There is none for a plan that only updates hosts, or that starts a part of a
     * stopped cluster: no Raft state is known then, and the plan neither changes members nor waits for a leader.
     */
    private static Optional<World> findStartWorld(PlanInput input, Scenario scenario) {
        SiteName site = scenario.site();
        if (!scenario.isPlannedFromHosts()) {
            return Optional.of(World.of(
                    input.snapshot(),
                    input.withFailureScope(site).withoutUnjoinedServers(site).topology()));
        }
        if (scenario instanceof Scenario.Start start && site == null) {
            return Optional.of(World.beforeStart(input.topology(), start.locations()));
        }
        return Optional.empty();
    }

    private static Optional<StatePrecondition> findCause(World start, Plan plan, Violation violation) {
        return StatePrecondition.findCause(start, plan.scenario(), violation);
    }

    private static Refusal refusalOf(World start, Plan plan, Violation violation) {
        StatePrecondition cause = findCause(start, plan, violation).orElseThrow();
        String problem = cause.problem() + " In a simulation, the plan " + Messages.quote(plan.title()) + " failed: "
                + Messages.sanitizeSentence(violation.sentence()) + ".";
        return new Refusal(Refusal.Reason.PRECONDITION_UNMET, problem, cause.remedy());
    }
}
