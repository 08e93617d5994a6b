package io.stretchc.change.diff;

import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.compiler.resolve.ServerModel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Reads the compiled configurations of servers with the environment variables of this machine. */
final class CompiledReaders {
    private final ClusterModel cluster;
    private final String accounts;
    private final UnaryOperator<@Nullable String> environment;
    private final Map<String, ConfReader> readersByCluster = new LinkedHashMap<>();

    CompiledReaders(ClusterModel cluster, String accounts, UnaryOperator<@Nullable String> environment) {
        this.cluster = cluster;
        this.accounts = accounts;
        this.environment = environment;
    }

    ConfReader readerOf(ServerModel server) {
        return readersByCluster.computeIfAbsent(
                server.cluster(), name -> ConfReader.forCompiled(accounts, environmentOf(server)));
    }

    /**
     * Returns the variables that a server has too. In a super-cluster, the variable with the routes has another value in
     * each cluster, so its value on this machine says nothing about the other clusters.
     */
    UnaryOperator<@Nullable String> environmentOf(ServerModel server) {
        String routesVariable = RouteAuthorization.routesVariable(server);
        String routes = routesVariable == null ? null : environment.apply(routesVariable);
        boolean isOfOtherCluster = routes != null
                && cluster.isSuperCluster()
                && cluster.routesOf(server).stream().noneMatch(route -> routes.contains("@" + route));
        return variable -> isOfOtherCluster && variable.equals(routesVariable) ? null : environment.apply(variable);
    }

    /** Returns a warning for each variable that no server could read, in the configurations that were read so far. */
    List<Warning> variableWarnings() {
        return readersByCluster.values().stream()
                .flatMap(reader -> reader.unreadableVariables().stream())
                .distinct()
                .<Warning>map(IncompleteComparison.VariableUnreadable::new)
                .toList();
    }
}
