package io.stretchc.application.plan;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.simulate.Forecast;
import java.util.List;
import java.util.Optional;

/**
 * The goal of upgrading all servers, with only that part of the edit without which they could not run the version. A direct upgrade
 * has a further stage, which removes its feature flag.
 *
 * @param file the topology
 */
record UpgradeGoal(Console console, String file, Scenario.Upgrade upgrade, ConfigChangeGoal change)
        implements PlanCreator.Goal {
    @Override
    public PlanResult plan(LiveTopology topology, PlanInput input) {
        // Ends the command if the topology has errors on the new version, on which servers would not start.
        LiveTopology.loadFor(upgrade.to(), file, console);
        return planAfter(topology, Forecast.of(input));
    }

    @Override
    public PlanResult planAfter(LiveTopology topology, Forecast forecast) {
        if (forecast.plans().stream().anyMatch(plan -> plan.scenario() instanceof Scenario.Upgrade)) {
            return new PlanResult.NothingToDo("An earlier stage upgrades the servers.");
        }
        // An edit that cannot be made must not keep the operator from ending a failed upgrade.
        boolean hasBegun = forecast.input().snapshot().servers().stream()
                .anyMatch(server -> server.version().equals(upgrade.to()));
        if (hasBegun
                || !(change.planPrerequisitesOf(upgrade.to(), topology, forecast)
                        instanceof PlanResult.Planned first)) {
            return Planner.plan(forecast.input(), upgrade);
        }
        return console.siteView() == null
                ? first
                : new PlanResult.Refused(List.of(Refusal.of(Refusal.Reason.PRECONDITION_UNMET, """
                        The servers would not work on nats-server %s without an edit of the topology that they do not have yet.
                        For mirrored clusters, only plain `plan` makes it: `stretchc plan TOPOLOGY`.""", upgrade.to())));
    }

    @Override
    public Optional<ConfigChangeGoal> findChangeGoal() {
        return Optional.of(change);
    }

    @Override
    public boolean hasStages() {
        return true;
    }

    @Override
    public boolean reachesTopology() {
        return false;
    }
}
