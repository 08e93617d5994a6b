package io.stretchc.application.mirroring;

import io.stretchc.application.plan.ConfigChangeGoal;
import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.session.Console;

/** What the operator wants for each of the two clusters. */
public interface SiteGoal {
    /** Whatever a cluster needs next. */
    SiteGoal RECOMMENDED = (console, creator) -> creator.recommendedGoal(ConfigChangeGoal.withDefaults(console));

    /**
     * Creates the goal of one site.
     *
     * @param console reads topologies as that of the site
     */
    PlanCreator.Goal create(Console console, PlanCreator creator);
}
