package io.stretchc.render;

import io.stretchc.language.diag.Quote;
import io.stretchc.recovery.plan.Plan;

/** The text that stands for a plan without steps. */
final class EmptyPlanText {
    private EmptyPlanText() {}

    static String of(Plan plan) {
        return "No changes to cluster " + Quote.of(plan.cluster()) + ". "
                + plan.strategy().reason();
    }
}
