package io.stretchc.change.baseline;

import io.stretchc.change.diff.LiveMatch;
import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What a driver has read from the hosts of running servers.
 *
 * @param files the configurations of the declared servers whose hosts were inspected
 * @param secretChanges the variables and files whose content differs on this machine, by server
 * @param undeclared the running servers that the topology no longer has
 * @param inspected the servers whose files and variables were both read
 * @param loaded the compiled files that servers have loaded, without the values of variables
 */
public record InstalledState(
        List<ServerConf> files,
        Map<ServerName, List<ServerChange.ClassifiedChange>> secretChanges,
        List<Scenario.Former> undeclared,
        Set<ServerName> inspected,
        Map<ServerName, ConfBlock> loaded) {
    /** For a driver that cannot inspect hosts. */
    public static final InstalledState UNKNOWN = new InstalledState(List.of(), Map.of(), List.of());

    /** Creates the state of hosts that show the variables along with the files. */
    public InstalledState(
            List<ServerConf> files,
            Map<ServerName, List<ServerChange.ClassifiedChange>> secretChanges,
            List<Scenario.Former> undeclared) {
        this(
                files,
                secretChanges,
                undeclared,
                files.stream().map(file -> new ServerName(file.name())).collect(Collectors.toSet()),
                Map.of());
    }

    /** Returns this state with the files that the servers are known to have loaded. */
    public InstalledState withLoaded(Map<ServerName, ConfBlock> configurations) {
        return new InstalledState(files, secretChanges, undeclared, inspected, configurations);
    }

    /** Names the changes of the route credentials and TLS, which decide the order of a rollout. */
    List<ServerChange> addRouteSecurity(
            List<ServerChange> changes, TopologyComparison comparison, ResolvedTopology target) {
        return changes.stream()
                .map(change -> {
                    ConfBlock before = loaded.get(change.name());
                    return before == null ? change : comparison.addRouteSecurity(change, before, target);
                })
                .toList();
    }

    /** Returns the servers on which a manual edit or another secret would be missed: no digest and no host shows it. */
    public List<ServerName> findUnseen(Map<ServerName, LiveMatch> matches) {
        return matches.entrySet().stream()
                .filter(match -> match.getValue().verdict() != LiveMatch.Verdict.CONFIRMED)
                .map(Map.Entry::getKey)
                .filter(server -> !inspected.contains(server))
                .toList();
    }

    /** Returns how each of the {@link #files} differs from the topology. */
    public Map<ServerName, ServerChange> compareFiles(TopologyComparison comparison, ResolvedTopology target) {
        var changes = new TreeMap<ServerName, ServerChange>();
        if (!files.isEmpty()) {
            comparison.servers(files, target).stream()
                    .filter(change ->
                            change.effect() != ServerChange.Effect.NEW && change.effect() != ServerChange.Effect.GONE)
                    .forEach(change -> changes.put(change.name(), change));
        }
        return changes;
    }

    /**
     * Returns the settings in which {@link #files} differ from the topology although they have its fingerprints, for the
     * servers whose digest cannot show that. Plans edit the tags, and servers report them and their routes.
     */
    public Map<ServerName, List<ServerChange.ClassifiedChange>> findManualEdits(
            TopologyComparison comparison, ClusterSnapshot snapshot, ResolvedTopology target) {
        var edits = new TreeMap<ServerName, List<ServerChange.ClassifiedChange>>();
        compareFiles(comparison, target)
                .forEach((server, change) -> edits.put(
                        server,
                        change.settings().stream()
                                .filter(setting -> !Set.of("server_tags", "cluster.routes")
                                        .contains(setting.change().kind()))
                                .toList()));
        edits.values().removeIf(List::isEmpty);
        if (!edits.isEmpty()) {
            Map<ServerName, LiveMatch> matches = LiveMatch.of(comparison, snapshot, target);
            edits.keySet()
                    .retainAll(files.stream()
                            .filter(file ->
                                    file.fingerprints().equals(snapshot.loadedFilesOf(new ServerName(file.name()))))
                            .map(file -> new ServerName(file.name()))
                            .filter(server -> matches.containsKey(server)
                                    && matches.get(server).verdict() == LiveMatch.Verdict.IDENTIFIED)
                            .toList());
        }
        return edits;
    }

    /** Returns the servers whose digests show that they have loaded their {@link #files}. */
    public Set<ServerName> findLoaded(ClusterSnapshot snapshot) {
        var loaded = new TreeSet<ServerName>();
        for (ServerConf file : files) {
            snapshot.server(new ServerName(file.name()))
                    .filter(server -> file.digest() != null
                            && file.digest().equals(server.live().configDigest()))
                    .ifPresent(server -> loaded.add(server.name()));
        }
        return loaded;
    }

    /** Adds the manual edits to the servers that a previous topology or other files show as unchanged. */
    List<ServerChange> addManualEdits(
            List<ServerChange> changes,
            TopologyComparison comparison,
            ClusterSnapshot snapshot,
            ResolvedTopology target) {
        Map<ServerName, List<ServerChange.ClassifiedChange>> edits = findManualEdits(comparison, snapshot, target);
        return changes.stream()
                .map(change -> change.effect() == ServerChange.Effect.NONE
                        ? change.withSettings(edits.getOrDefault(change.name(), List.of()))
                        : change)
                .toList();
    }

    List<ServerChange> addSecretChanges(
            List<ServerChange> changes, TopologyComparison comparison, ResolvedTopology target) {
        var variables = new VariableEffects(comparison, target);
        return changes.stream()
                .map(change -> change.withSettings(
                        variables.addTo(change.name(), secretChanges.getOrDefault(change.name(), List.of()))))
                .toList();
    }

    /** Adds what only the hosts show to the differences that the servers report. A setting is listed once. */
    public TopologyDiff addTo(
            TopologyDiff reported, TopologyComparison comparison, ClusterSnapshot snapshot, ResolvedTopology target) {
        Map<ServerName, ServerChange> ofFiles = compareFiles(comparison, target);
        var changes = new ArrayList<ServerChange>();
        Set<ServerName> loaded = findLoaded(snapshot);
        for (ServerChange ofReport : reported.servers()) {
            ServerChange change =
                    loaded.contains(ofReport.name()) ? LiveMatch.withoutIdentification(ofReport) : ofReport;
            ServerChange ofFile = ofFiles.get(change.name());
            changes.add(ofFile == null ? change : change.withSettings(findUnreported(ofFile, change)));
        }
        return reported.withInspectedServers(addSecretChanges(changes, comparison, target), inspected);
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
