package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The declared servers that run with JetStream, but are not in the meta group. */
public final class NonMembers {
    /** A server joins with its first response to the leader, which sends a heartbeat every second. */
    private static final Duration TIME_TO_JOIN = Duration.ofSeconds(5);

    /** Too short for a leader to start, be elected and remove a server, and for that server to start again. */
    private static final Duration MAX_START_DELAY = Duration.ofSeconds(10);

    private NonMembers() {}

    /**
     * Finds the servers that never joined the meta group because of {@link ServerFact#START_CAN_BLOCK_RAFT_MESSAGES}, and
     * that only a restart makes peers.
     *
     * <p>A removed server that was started again looks the same, but it is younger than the leader that removed it and
     * still rejects its name. So only empty servers count that started together with the meta leader, or before it.
     */
    public static List<ServerName> findFailedJoins(PlanningContext context) {
        Optional<Duration> leaderUptime = Optional.ofNullable(context.metaLeader())
                .flatMap(context.snapshot()::server)
                .flatMap(ServerState::uptime);
        if (leaderUptime.isEmpty()) {
            return List.of();
        }
        return context.runningNonMembers().stream()
                .filter(name -> !context.isPeerOfAnyGroup(name) && !context.isRunningStandIn(name))
                .flatMap(name -> context.snapshot().server(name).stream())
                .filter(server -> ServerFact.START_CAN_BLOCK_RAFT_MESSAGES.isTrueFor(server.version()))
                .filter(server -> isEmpty(server) && hasMissedItsJoin(server, leaderUptime.get()))
                .map(ServerState::name)
                .toList();
    }

    /** Refuses a plan that needs these running servers as members of the meta group. */
    public static Refusal refuse(List<ServerName> servers) {
        return Refusal.of(Refusal.Reason.MEMBERS_UNCLEAR, """
                This plan cannot be created: %s [is|are] running, but not in the meta group.

                Run `stretchc plan TOPOLOGY` without other options for the next step.""", servers);
    }

    private static boolean isEmpty(ServerState server) {
        return server.live().usage().storage() == 0 && server.live().usage().memory() == 0;
    }

    private static boolean hasMissedItsJoin(ServerState server, Duration leaderUptime) {
        return server.uptime()
                .filter(uptime -> uptime.compareTo(TIME_TO_JOIN) >= 0)
                .filter(uptime -> leaderUptime.minus(uptime).compareTo(MAX_START_DELAY) <= 0)
                .isPresent();
    }
}
