package io.stretchc.recovery.plan;

import java.util.List;

/** The result of planning. */
public sealed interface PlanResult extends Recommendation {
    /** A plan with steps. */
    record Planned(Plan plan) implements PlanResult {}

    /** No plan, for these reasons. */
    record Refused(List<Refusal> reasons) implements PlanResult {}

    /** The cluster is already in the state that the scenario leads to; the reason is a sentence. */
    record NothingToDo(String why) implements PlanResult {}
}
