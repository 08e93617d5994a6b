package io.stretchc.recovery.plan.converge;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.compiler.resolve.RouteVariables;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.warning.ServerWarning;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Tells the operator which variable with routes the servers need for a change. */
final class RouteVariableWarnings {
    private RouteVariableWarnings() {}

    static Optional<ServerWarning> find(PlanInput input, Scenario.Converge change) {
        Lifecycle lifecycle = input.topology().source().lifecycle();
        boolean isDerived = lifecycle.managesHosts() || lifecycle.kind() == Lifecycle.Kind.PROCESS;
        if (input.source().intermediate() != null) {
            return isDerived
                    ? Optional.empty()
                    : findIntermediate(input.topology().backbone(), change);
        }
        if (!change.settings().contains("cluster.routes")
                || (isDerived && input.source().endsIntermediates())) {
            return Optional.empty();
        }
        return RouteAuthorization.findRoutesVariableToUpdate(input.topology())
                .map(ServerWarning.RoutesVariableChanges::new);
    }

    private static Optional<ServerWarning> findIntermediate(ClusterModel cluster, Scenario.Converge change) {
        List<ServerModel> servers = cluster.servers().stream()
                .filter(server -> change.changes(server.name()))
                .toList();
        var templates = new TreeMap<ServerName, String>();
        servers.forEach(server -> templates.put(server.name(), RouteVariables.formatTemplate(cluster, server)));
        return servers.stream()
                .flatMap(server -> RouteVariables.find(cluster, server).stream())
                .filter(RouteVariables::isIntermediate)
                .findFirst()
                .map(variable -> new ServerWarning.IntermediateRoutesNeeded(variable, templates));
    }
}
