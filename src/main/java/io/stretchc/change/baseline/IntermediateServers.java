package io.stretchc.change.baseline;

import io.stretchc.change.diff.IntermediateStages;
import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.compiler.resolve.IntermediateConfiguration;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The servers that run an intermediate configuration when a stage begins. Nothing that was observed of them counts then.
 *
 * @param declared the topology from which the configurations are derived
 */
record IntermediateServers(ResolvedTopology declared, Map<ServerName, IntermediateConfiguration> configurations) {
    /** Returns the servers that these plans leave with an intermediate configuration. */
    static IntermediateServers after(List<Plan> plans, ResolvedTopology declared) {
        var servers = new IntermediateServers(declared, Map.of());
        for (Plan plan : plans) {
            IntermediateConfiguration configuration = plan.topology().intermediate();
            if (configuration != null && plan.scenario() instanceof Scenario.Converge change) {
                servers = servers.after(new IntermediateStages.Stage(configuration, change.onlyServers()));
            } else if (plan.topology().endsIntermediates()) {
                servers = new IntermediateServers(declared, Map.of());
            }
        }
        return servers;
    }

    IntermediateServers after(IntermediateStages.Stage stage) {
        var all = new HashMap<>(configurations);
        stage.servers().forEach(server -> all.put(server, stage.configuration()));
        return new IntermediateServers(declared, all);
    }

    /** Adds servers that are known to run their declared configurations, unless they have an intermediate one. */
    IntermediateServers withDeclared(List<ServerName> servers) {
        var all = new HashMap<>(configurations);
        servers.forEach(server -> all.putIfAbsent(server, IntermediateConfiguration.NONE));
        return new IntermediateServers(declared, all);
    }

    /** Returns whether any has what only replacements need. */
    boolean awaitReplacements() {
        return configurations.values().stream()
                .anyMatch(configuration -> !configuration.hiddenStreams().isEmpty()
                        || !configuration.formerAccounts().isEmpty());
    }

    boolean contains(ServerName server) {
        return configurations.containsKey(server);
    }

    /** Replaces the changes of these servers by those from their intermediate configurations. */
    List<ServerChange> correct(List<ServerChange> changes, TopologyComparison comparison, ResolvedTopology target) {
        var corrected = new HashMap<ServerName, ServerChange>();
        configurations.values().stream()
                .distinct()
                .forEach(configuration ->
                        IntermediateStages.changesBetween(comparison, configuration.applyTo(declared), target).stream()
                                .filter(change -> configuration.equals(configurations.get(change.name())))
                                .forEach(change -> corrected.put(change.name(), change)));
        return changes.stream()
                .map(change -> corrected.getOrDefault(change.name(), change))
                .toList();
    }
}
