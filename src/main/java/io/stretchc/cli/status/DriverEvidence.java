package io.stretchc.cli.status;

import io.stretchc.application.plan.ConfigChangeGoal;
import io.stretchc.application.session.Comparisons;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveProcesses;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.change.baseline.InstalledState;
import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.checks.ConfigComparison;
import io.stretchc.cluster.status.membership.ReplacementResolver;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Adds to the comparison of {@code verify} what only a lab, the hosts or the processes show about the configurations. */
final class DriverEvidence {
    private final Console console;
    private final LiveTopology declared;
    private final ClusterSnapshot snapshot;
    private final ResolvedTopology desired;
    private final TopologyComparison comparison;

    DriverEvidence(Console console, LiveTopology declared, ClusterSnapshot snapshot) {
        this.console = console;
        this.declared = declared;
        this.snapshot = snapshot;
        desired = declared.withCurrentNames(snapshot).topology();
        comparison = Comparisons.of(console);
    }

    ConfigComparison addTo(ConfigComparison reported) {
        ResolvedTopology applied = ConfigChangeGoal.readAppliedTopology(console, declared);
        if (declared.localCluster().isPresent()) {
            // A lab writes the files and sets the variables of its servers itself.
            ConfigComparison ofLab =
                    reported.withInspected(reported.differences().keySet());
            return applied == null ? ofLab : addDifferences(ofLab, findChangesSince(applied));
        }
        if (declared.hosts().isEmpty()) {
            InstalledState running = new LiveProcesses(console, comparison, snapshot).read(declared);
            return addDifferences(reported.withInspected(running.inspected()), running.secretChanges());
        }
        InstalledState installed = declared.hosts().get().readInstalledState(snapshot);
        return addDifferences(
                addEquivalentFiles(reported.withInspected(installed.inspected()), installed),
                installed.findManualEdits(comparison, snapshot, desired));
    }

    /** The files of a lab lack the edits since a topology was last applied to it. */
    private Map<ServerName, List<ClassifiedChange>> findChangesSince(ResolvedTopology applied) {
        var changes = new TreeMap<ServerName, List<ClassifiedChange>>();
        for (ServerChange change :
                comparison.servers(ReplacementResolver.of(applied, snapshot).topology(), desired)) {
            changes.put(
                    change.name(),
                    Stream.concat(change.settings().stream(), change.accountSettings().stream())
                            .toList());
        }
        return changes;
    }

    /** Adopted servers run files without fingerprints, which their digests identify. */
    private ConfigComparison addEquivalentFiles(ConfigComparison reported, InstalledState installed) {
        Set<ServerName> loaded = installed.findLoaded(snapshot);
        ConfigComparison result = reported;
        for (ServerChange change : installed.compareFiles(comparison, desired).values()) {
            ServerModel server = desired.backbone().server(change.name()).orElse(null);
            String digest = snapshot.server(change.name())
                    .map(state -> state.live().configDigest())
                    .orElse(null);
            if (server != null
                    && digest != null
                    && loaded.contains(change.name())
                    && change.effect() == ServerChange.Effect.NONE) {
                result = result.withDigest(server, digest);
            }
        }
        return result;
    }

    private ConfigComparison addDifferences(
            ConfigComparison reported, Map<ServerName, List<ClassifiedChange>> changes) {
        var names = new LinkedHashMap<ServerModel, List<String>>();
        changes.forEach((name, settings) -> desired.backbone()
                .server(name)
                .filter(server -> !settings.isEmpty())
                .ifPresent(server -> names.put(
                        server,
                        settings.stream()
                                .map(setting -> setting.change().name())
                                .toList())));
        return reported.withDifferences(names);
    }
}
