package io.stretchc.recovery.plan.context;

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
                .filter(server -> context.isMetaMember(server) && !context.isReachable(server))
                .toList();
        return missing.size() == 1
                ? context.model(missing.get(0)).filter(server -> !mayHaveBeenDeclaredLost(server, context))
                : Optional.empty();
    }

    /** The peer may be a stand-in that is down. Its original must not start, unless its site is evidently in use. */
    private static boolean mayHaveBeenDeclaredLost(ServerModel server, PlanningContext context) {
        boolean hasStandIn = context.cluster().standbys(Role.STAND_IN).stream()
                .anyMatch(standIn -> standIn.name().equals(server.name()));
        boolean isSiteInUse = context.cluster().servers().stream()
                .filter(other -> Objects.equals(other.site(), server.site()))
                .anyMatch(other -> context.isReachable(other.name()) && !context.isRunningStandIn(other.name()));
        return (hasStandIn && !isSiteInUse)
                || !context.reachableReplacements(server.name()).isEmpty();
    }
}
