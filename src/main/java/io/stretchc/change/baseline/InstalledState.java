package io.stretchc.change.baseline;

import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a driver has read from the hosts of running servers.
 *
 * @param files the configurations of the declared servers whose hosts were inspected
 * @param secretChanges the variables and files whose content differs on this machine, by server
 * @param undeclared the running servers that the topology no longer has
 */
public record InstalledState(
        List<ServerConf> files,
        Map<ServerName, List<ServerChange.ClassifiedChange>> secretChanges,
        List<Scenario.Former> undeclared) {
    /** For a driver that cannot inspect hosts. */
    public static final InstalledState UNKNOWN = new InstalledState(List.of(), Map.of(), List.of());

    /** Returns how each of the {@link #files} differs from the topology. */
    Map<ServerName, ServerChange> compareFiles(TopologyComparison comparison, ResolvedTopology target) {
        var changes = new TreeMap<ServerName, ServerChange>();
        if (!files.isEmpty()) {
            comparison.servers(files, target).stream()
                    .filter(change ->
                            change.effect() != ServerChange.Effect.NEW && change.effect() != ServerChange.Effect.GONE)
                    .forEach(change -> changes.put(change.name(), change));
        }
        return changes;
    }

    List<ServerChange> addSecretChanges(List<ServerChange> changes) {
        return changes.stream()
                .map(change -> change.withSettings(secretChanges.getOrDefault(change.name(), List.of())))
                .toList();
    }

    /** Adds what only the hosts show to the differences that the servers report. A setting is listed once. */
    public TopologyDiff addTo(TopologyDiff reported, TopologyComparison comparison, ResolvedTopology target) {
        Map<ServerName, ServerChange> ofFiles = compareFiles(comparison, target);
        var changes = new ArrayList<ServerChange>();
        for (ServerChange change : reported.servers()) {
            ServerChange ofFile = ofFiles.get(change.name());
            changes.add(ofFile == null ? change : change.withSettings(findUnreported(ofFile, change)));
        }
        return reported.withInspectedServers(addSecretChanges(changes), ofFiles.keySet());
    }

    private static List<ServerChange.ClassifiedChange> findUnreported(ServerChange ofFile, ServerChange reported) {
        List<String> known = reported.settings().stream()
                .map(setting -> setting.change().name())
                .toList();
        return ofFile.settings().stream()
                .filter(setting -> !known.contains(setting.change().name()))
                .toList();
    }
}
