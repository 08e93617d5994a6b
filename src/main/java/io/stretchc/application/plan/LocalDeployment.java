package io.stretchc.application.plan;

import io.stretchc.application.session.LiveTopology;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.simulate.PlanVerifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The first deployment with the process driver, whose stores are on this machine. */
public final class LocalDeployment {
    private LocalDeployment() {}

    /** Returns whether the process driver is to run a topology of which no server has a store yet. */
    public static boolean isPending(LiveTopology topology) {
        return topology.localCluster().isEmpty()
                && topology.topology().source().lifecycle().kind() == Lifecycle.Kind.PROCESS
                && topology.topology().backbone().servers().stream()
                        .noneMatch(server -> Files.exists(Path.of(server.storeDir(), "jetstream")));
    }

    /** Plans the start of all servers, and the creation of the streams. */
    public static PlanResult plan(PlanInput input, PlanVerifier verifier) {
        List<ServerLocation> servers = input.topology().backbone().servers().stream()
                .map(ServerLocation::of)
                .toList();
        return verifier.verify(
                input, Planner.plan(input, new Scenario.Start(servers, /* isFirstDeployment= */ true, null)));
    }
}
