package io.stretchc.render;

import io.stretchc.language.diag.Messages;
import io.stretchc.recovery.plan.Plan;

/** The text that stands for a plan without steps. */
final class EmptyPlanText {
    private EmptyPlanText() {}

    static String of(Plan plan) {
        return "No changes to cluster " + Messages.of(plan.cluster()) + ". "
                + plan.strategy().reason();
    }
}
