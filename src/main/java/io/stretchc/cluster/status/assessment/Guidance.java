package io.stretchc.cluster.status.assessment;

import io.stretchc.cluster.status.NextStep;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.stream.Stream;

/**
 * What {@code status} learns from the planner and the topology file, beyond the health checks.
 *
 * @param steps the recommended steps, which come first
 * @param removedServers the declared servers that a failover removed, as opposed to those that are new in the topology
 * @param topologyEdits the edits that bring the topology file up to date with the running replacements
 */
public record Guidance(List<NextStep> steps, List<ServerName> removedServers, List<String> topologyEdits) {
    public static Guidance of(List<NextStep> steps) {
        return new Guidance(steps, List.of(), List.of());
    }

    public Guidance withFirstSteps(List<NextStep> first) {
        return new Guidance(Stream.concat(first.stream(), steps.stream()).toList(), removedServers, topologyEdits);
    }

    public Guidance withTopologyEdits(List<String> edits) {
        return new Guidance(steps, removedServers, edits);
    }
}
