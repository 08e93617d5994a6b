package io.stretchc.recovery.plan.diagnosis;

import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Recommendation;
import io.stretchc.recovery.plan.Refusal;
import java.util.List;

/**
 * A recommendation, with the rule that produced it and the evidence for it.
 *
 * @param evidence all findings of the diagnosis; what is absent from them explains why earlier rules did not match
 * @param attempts the scenarios that were planned on the way, in order, including those of rules that gave no answer
 */
public record Decision(
        DecisionRule rule, List<DiagnosticFinding> evidence, List<Attempt> attempts, Recommendation recommendation) {
    /**
     * One call of the planner.
     *
     * @param scenario the scenario as it is written on the command line
     */
    public record Attempt(String scenario, PlanResult result) {
        /** Returns one line for the log. It has no text of a refusal, which may quote settings. */
        public String describe() {
            if (result instanceof PlanResult.Planned planned) {
                return scenario + ": planned, " + planned.plan().steps().size() + " steps";
            }
            if (result instanceof PlanResult.Refused refused) {
                return scenario + ": refused, "
                        + refused.reasons().stream()
                                .map(Refusal::reason)
                                .distinct()
                                .toList();
            }
            return scenario + ": nothing to do";
        }
    }
}
