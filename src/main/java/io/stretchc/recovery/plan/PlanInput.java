package io.stretchc.recovery.plan;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ReplacementResolver;
import io.stretchc.cluster.status.RunningStandbys;
import io.stretchc.compiler.check.DerivedStandbys;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Technique;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The input of a plan.
 *
 * @param source where the topology comes from
 * @param fingerprint the fingerprint of the snapshot
 * @param technique the requested technique; null to choose the best that the version allows
 * @param backups the newest usable backup of each stream that has one
 * @param unused backups that were found but cannot be used, as sentences
 */
public record PlanInput(
        ResolvedTopology topology,
        Plan.Source source,
        ClusterSnapshot snapshot,
        String fingerprint,
        @Nullable Technique technique,
        SortedMap<StreamId, Backup> backups,
        List<String> unused) {
    /** The same input for the topology as it runs: replacements stand for the servers that they replaced. */
    public PlanInput asItRuns() {
        return with(ReplacementResolver.of(topology, snapshot).topology());
    }

    private PlanInput with(ResolvedTopology other) {
        return new PlanInput(other, source, snapshot, fingerprint, technique, backups, unused);
    }

    /** Returns the input for a plan about these servers or sites, which the topology need not declare, with their standbys. */
    public PlanInput about(@Nullable SiteName together) {
        if (together == null) {
            return this;
        }
        List<ServerModel> standbys = snapshot.release()
                .map(version -> new DerivedStandbys(topology, version).forLossOf(together))
                .orElse(List.of());
        return with(FailureScope.withUndeclared(topology.withStandbys(standbys), together));
    }

    /**
     * The same input without declared servers that have not joined yet. Without a leader, snapshots of earlier
     * releases do not have the members of the meta group, but only their number. If that number is right without the servers that are silent and
     * not lost, these have not joined.
     *
     * @param lost the site that the plan is about; null for none, which changes nothing
     */
    public PlanInput joined(@Nullable SiteName lost) {
        List<ServerModel> declared = topology.backbone().voters();
        List<ServerModel> silent = declared.stream()
                .filter(v -> !Objects.equals(v.site(), lost))
                .filter(v -> snapshot.server(v.name()).isEmpty()
                        && snapshot.streams().stream().noneMatch(s -> s.on(v.name())))
                .toList();
        List<ServerModel> others =
                declared.stream().filter(server -> !silent.contains(server)).toList();
        if (lost == null || !snapshot.meta().members().isEmpty() || are(declared) || !are(others)) {
            return this;
        }
        return with(new ResolvedTopology(
                topology.source(), topology.backbone().without(silent), topology.leafClusters(), topology.doubts()));
    }

    /** Returns whether the meta group can consist of these servers, and of the reserves that answer. */
    private boolean are(List<ServerModel> servers) {
        return snapshot.metaMembers(ServerModel.names(servers)).isPresent();
    }

    /** An input without backups. */
    public PlanInput(
            ResolvedTopology topology,
            Plan.Source source,
            ClusterSnapshot snapshot,
            String fingerprint,
            @Nullable Technique technique) {
        this(
                RunningStandbys.addTo(topology, snapshot),
                source,
                snapshot,
                fingerprint,
                technique,
                new TreeMap<>(),
                List.of());
    }
}
