package io.stretchc.application.plan;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;

/**
 * The goal of upgrading all servers, and nothing else. A direct upgrade has a second stage, which removes its feature flag.
 *
 * @param file the topology
 */
record UpgradeGoal(Console console, String file, Scenario.Upgrade upgrade) implements PlanCreator.Goal {
    @Override
    public PlanResult plan(LiveTopology topology, PlanInput input) {
        // Ends the command if the topology has errors on the new version, on which servers would not start.
        LiveTopology.loadFor(upgrade.to(), file, console);
        return Planner.plan(input, upgrade);
    }

    @Override
    public boolean hasStages() {
        return upgrade.direct();
    }

    @Override
    public boolean reachesTopology() {
        return false;
    }
}
