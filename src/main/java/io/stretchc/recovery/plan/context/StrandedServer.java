package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds the server that a half-applied change or upgrade may have left down or cut off. Plans change one server at a
 * time and stop at the first that fails, so there is only one, and the meta group has a leader without it.
 */
public final class StrandedServer {
    private StrandedServer() {}

    public static Optional<ServerModel> find(PlanningContext context) {
        if (!context.hasMetaLeader() || context.isRescueActive()) {
            return Optional.empty();
        }
        List<ServerName> missing = context.declaredVoters().stream()
                .filter(server -> context.isMetaMember(server) && !respondsInCluster(server, context))
                .toList();
        return missing.size() == 1
                ? context.model(missing.get(0)).filter(server -> !mayHaveBeenDeclaredLost(server, context))
                : Optional.empty();
    }

    private static boolean respondsInCluster(ServerName server, PlanningContext context) {
        return context.snapshot()
                .server(server)
                .filter(state -> !state.isGreetingOnly())
                .isPresent();
    }

    /**
     * Returns whether the server still runs, and may have a stream or consumer that no other server has. A restart
     * discards that if it is in memory, which cannot be seen from here.
     */
    public static boolean mayHaveUnseenMemory(ServerName server, PlanningContext context) {
        ClusterSnapshot snapshot = context.snapshot();
        boolean hasUnseenAssets = snapshot.streams().stream()
                .anyMatch(stream -> stream.live().replicas().isEmpty()
                        || stream.consumers().stream().anyMatch(ConsumerState::isListedOnly));
        return snapshot.server(server).isPresent()
                && (hasUnseenAssets
                        || snapshot.gaps().stream()
                                .anyMatch(gap -> gap.account().isPresent()));
    }

    /** Returns why a plan restarts the server first. */
    public static String explainRestart(ServerName server, PlanningContext context) {
        return "The server is down or cut off, and may have what a half-applied plan gave it."
                + (mayHaveUnseenMemory(server, context)
                        ? " It still runs, so the restart discards any stream or consumer that only it has, in memory."
                        : "");
    }

    /** The peer may be a stand-in that is down. Its original must not start, unless its site is evidently in use. */
    private static boolean mayHaveBeenDeclaredLost(ServerModel server, PlanningContext context) {
        boolean hasStandIn = context.cluster().standbys(Role.STAND_IN).stream()
                .anyMatch(standIn -> standIn.name().equals(server.name()));
        boolean isSiteInUse = context.cluster().servers().stream()
                .filter(other -> Objects.equals(other.site(), server.site()))
                .anyMatch(other -> respondsInCluster(other.name(), context) && !context.isRunningStandIn(other.name()));
        return (hasStandIn && !isSiteInUse)
                || !context.reachableReplacements(server.name()).isEmpty();
    }
}
