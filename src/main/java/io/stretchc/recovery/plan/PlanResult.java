package io.stretchc.recovery.plan;

import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.plan.warning.StoredWarning;
import java.util.List;
import java.util.stream.Stream;

/** The result of planning one scenario: a plan, a refusal, or nothing to do. */
public sealed interface PlanResult extends Recommendation {
    /**
     * The planner created a plan. It has not been simulated unless it came from a {@code PlanVerifier}.
     *
     * @param warnings the warnings of the plan with their facts, in the same order
     */
    record Planned(Plan plan, List<PlanWarning> warnings) implements PlanResult {
        /** Wraps a plan that was read from a file or built by hand, so that its warnings have only their texts. */
        public Planned(Plan plan) {
            this(
                    plan,
                    plan.warnings().stream()
                            .<PlanWarning>map(StoredWarning::new)
                            .toList());
        }

        /** Returns this result with a further warning, which its plan has too. */
        public Planned withWarning(PlanWarning warning) {
            List<PlanWarning> all =
                    Stream.concat(warnings.stream(), Stream.of(warning)).toList();
            return new Planned(
                    plan.withWarnings(all.stream().map(PlanWarning::text).toList()), all);
        }
    }

    /** No plan is possible. There is at least one reason, and the first is the most important. */
    record Refused(List<Refusal> reasons) implements PlanResult {}

    /**
     * The cluster is already in the state that the scenario leads to.
     *
     * @param why a sentence for the operator that describes this state
     */
    record NothingToDo(String why) implements PlanResult {}
}
