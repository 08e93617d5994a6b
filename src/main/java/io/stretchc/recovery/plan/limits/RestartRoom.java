package io.stretchc.recovery.plan.limits;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.steps.RestartServer;
import java.util.List;

/** Asks {@link RestartStorage} and {@link RestartLoads} about a restart that a planner can leave out. */
public final class RestartRoom {
    private RestartRoom() {}

    /** Returns whether a server has room to store messages after it restarts unchanged. */
    public static boolean remainsAfterRestart(PlanningContext context, ServerName server) {
        return new RestartStorage(context, List.of(new RestartServer(server, context.roleOf(server))))
                .findRefusals()
                .isEmpty();
    }

    /** Returns whether a server loads all its streams and consumers after it restarts unchanged. */
    public static boolean loadsAllAfterRestart(PlanningContext context, ServerName server) {
        return new RestartLoads(context, List.of(new RestartServer(server, context.roleOf(server))))
                .findRefusals()
                .isEmpty();
    }
}
