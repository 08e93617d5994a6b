package io.stretchc.change.baseline;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import java.util.LinkedHashSet;
import java.util.List;

/** Plans the drain of servers that are about to be stopped for maintenance. */
public final class DrainPlanner {
    private DrainPlanner() {}

    /**
     * Resolves names of servers and sites, and plans their drain.
     *
     * @param cluster the cluster with replacements in place of the servers that they replaced
     * @param names names of servers and sites; each may be a list joined by commas
     */
    public static PlanResult plan(PlanInput input, ClusterModel cluster, List<String> names) {
        var servers = new LinkedHashSet<ServerName>();
        for (String name : FailureScope.decode(FailureScope.encode(names))) {
            List<ServerName> named = cluster.resolveServerOrSite(name);
            if (named.isEmpty()) {
                return new PlanResult.Refused(List.of(new Refusal(
                        Refusal.Reason.UNKNOWN_SERVER,
                        "The topology has no server or site " + Messages.quote(name) + ".",
                        "Pass a comma-separated list of servers or sites.")));
            }
            servers.addAll(named);
        }
        return Planner.plan(input, new Scenario.Evacuate(List.copyOf(servers)));
    }
}
