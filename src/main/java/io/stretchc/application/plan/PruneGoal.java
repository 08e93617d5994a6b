package io.stretchc.application.plan;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveStores;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.cluster.host.StoreInventory;
import io.stretchc.driver.StoreInspection;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.hosts.PrunePlanner;
import java.util.List;

/** The goal of {@code plan --prune}: deleting these store backups and old stores. */
public record PruneGoal(Console console, List<String> names) implements PlanCreator.Goal {
    @Override
    public boolean needsOnlyStores() {
        return true;
    }

    @Override
    public PlanResult plan(LiveTopology topology, PlanInput input) {
        var stores = new LiveStores(console, topology);
        if (!stores.areAccessible()) {
            return new PlanResult.Refused(List.of(Refusal.ofLiteral(Refusal.Reason.NOT_PRUNABLE, """
                    Only the `ssh`, `kubernetes` and `process` drivers can list store backups and old stores.

                    Delete them on their hosts.""")));
        }
        StoreInventory inventory = stores.inspect(
                PrunePlanner.findServersToInspect(names, stores.findServers()),
                input.snapshot(),
                StoreInspection.Scope.BACKUPS_AND_OLD_STORES);
        return new PrunePlanner(input, stores.findServers(), inventory).plan(names);
    }
}
