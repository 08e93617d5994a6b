package io.stretchc.application.plan;

import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import java.nio.file.Path;
import java.util.Optional;

/** Plans what a cluster needs after a replacement, for whose copy nats-server has chosen the servers and the leader. */
public record RemainingMoves(Console console, Connection connection) {
    /** Returns no plan after a refusal either, which {@link UndeployedChanges} then reports. */
    public Optional<Plan> plan(Path topologyFile) throws QueryFault {
        Console quiet = console.withoutMessages();
        PlanResult result = new PlanCreator(quiet, PlanRequest.forCheck(topologyFile, connection))
                .planOnly(ConfigChangeGoal.withDefaults(quiet), PlanCreator.Extent.FIRST_PLAN)
                .result();
        return result instanceof PlanResult.Planned planned ? Optional.of(planned.plan()) : Optional.empty();
    }
}
