package io.stretchc.recovery.plan;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.membership.ReplacementResolver;
import io.stretchc.cluster.status.membership.RunningStandbys;
import io.stretchc.compiler.check.DerivedStandbys;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.IntermediateConfiguration;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Technique;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Everything besides the scenario that a plan depends on.
 *
 * @param source the file and hash of the topology
 * @param fingerprint the fingerprint of the snapshot
 * @param technique the requested technique for restoring the quorum; null to choose the best for the version
 * @param backups the newest usable backup of each stream that has one
 * @param unusableBackupReasons a sentence for each backup that was found but cannot be used
 * @param accountsWithoutCredentials the accounts whose streams the plan may change only through the system account
 * @param earlierSnapshot a snapshot from before a loss, which names what no server lists any more; null if there is none
 */
public record PlanInput(
        ResolvedTopology topology,
        Plan.Source source,
        ClusterSnapshot snapshot,
        String fingerprint,
        @Nullable Technique technique,
        SortedMap<StreamId, Backup> backups,
        List<String> unusableBackupReasons,
        SortedSet<String> accountsWithoutCredentials,
        @Nullable ClusterSnapshot earlierSnapshot) {

    /** Creates an input with all credentials and no earlier snapshot, and adds running derived standbys to the topology. */
    public PlanInput(
            ResolvedTopology topology,
            Plan.Source source,
            ClusterSnapshot snapshot,
            String fingerprint,
            @Nullable Technique technique,
            SortedMap<StreamId, Backup> backups,
            List<String> unusableBackupReasons) {
        this(
                RunningStandbys.addTo(topology, snapshot),
                source,
                snapshot,
                fingerprint,
                technique,
                backups,
                unusableBackupReasons,
                new TreeSet<>(),
                null);
    }

    /** Returns this input with the usable backups, and the reasons why others are not. */
    public PlanInput withBackups(SortedMap<StreamId, Backup> usable, List<String> reasons) {
        return new PlanInput(
                topology,
                source,
                snapshot,
                fingerprint,
                technique,
                usable,
                reasons,
                accountsWithoutCredentials,
                earlierSnapshot);
    }

    /** Returns this input for a plan that must do without the credentials of these accounts. */
    public PlanInput withoutCredentialsFor(SortedSet<String> accounts) {
        return new PlanInput(
                topology,
                source,
                snapshot,
                fingerprint,
                technique,
                backups,
                unusableBackupReasons,
                accounts,
                earlierSnapshot);
    }

    /**
     * Returns this input with credentials for every account in which the topology declares streams. A pipeline often
     * plans a change with fewer credentials than it applies it with.
     */
    PlanInput withCredentialsForDeclaredStreams() {
        var accounts = new TreeSet<>(accountsWithoutCredentials);
        topology.source()
                .streamEntries()
                .forEach(stream -> accounts.remove(stream.account().text()));
        return withoutCredentialsFor(accounts);
    }

    /** Returns the input as it will be once these streams are deleted. It keeps the fingerprint. */
    PlanInput withoutStreams(List<StreamId> deleted) {
        Set<StreamId> ids = Set.copyOf(deleted);
        List<StreamState> remaining = snapshot.streams().stream()
                .filter(stream -> !ids.contains(StreamId.of(stream)))
                .toList();
        return withSnapshot(snapshot.with(snapshot.servers(), snapshot.meta(), remaining));
    }

    /** Returns this input for another state of the cluster. It keeps the fingerprint. */
    public PlanInput withSnapshot(ClusterSnapshot other) {
        return new PlanInput(
                topology,
                source,
                other,
                fingerprint,
                technique,
                backups,
                unusableBackupReasons,
                accountsWithoutCredentials,
                earlierSnapshot);
    }

    public PlanInput withEarlierSnapshot(@Nullable ClusterSnapshot earlier) {
        return new PlanInput(
                topology,
                source,
                snapshot,
                fingerprint,
                technique,
                backups,
                unusableBackupReasons,
                accountsWithoutCredentials,
                earlier);
    }
    /** Returns this input with running replacements declared in the place of the servers that they replaced. */
    public PlanInput withRunningReplacements() {
        return with(ReplacementResolver.of(topology, snapshot).topology());
    }

    /** Returns the input of a stage in which servers get an intermediate configuration. */
    public PlanInput with(IntermediateConfiguration intermediate) {
        return with(intermediate.applyTo(topology))
                .with(new Plan.Source(
                        source.file(),
                        source.hash(),
                        source.laterNames(),
                        intermediate,
                        /* endsIntermediates= */ false));
    }

    /** Returns the input of the stage that follows the last intermediate configuration. */
    public PlanInput endingIntermediates() {
        return with(new Plan.Source(
                source.file(), source.hash(), source.laterNames(), null, /* endsIntermediates= */ true));
    }

    private PlanInput with(Plan.Source other) {
        return new PlanInput(
                topology,
                other,
                snapshot,
                fingerprint,
                technique,
                backups,
                unusableBackupReasons,
                accountsWithoutCredentials,
                earlierSnapshot);
    }

    private PlanInput with(ResolvedTopology other) {
        return new PlanInput(
                other,
                source,
                snapshot,
                fingerprint,
                technique,
                backups,
                unusableBackupReasons,
                accountsWithoutCredentials,
                earlierSnapshot);
    }

    /**
     * Returns this input prepared for the loss of a site or set of servers: the topology gains those of them that it
     * does not declare, and derived standbys. Null changes nothing.
     */
    public PlanInput withFailureScope(@Nullable SiteName together) {
        if (together == null) {
            return this;
        }
        List<ServerModel> standbys = snapshot.oldestVersion()
                .map(version -> new DerivedStandbys(topology, version).forLossOf(together))
                .orElse(List.of());
        return with(FailureScope.regroup(topology.withStandbys(standbys), together));
    }

    /**
     * Returns this input without the declared servers that have not joined the cluster. Without a leader, snapshots of
     * earlier versions have only the number of members. If that number fits only without the unreachable servers
     * outside the lost site, those have not joined.
     *
     * @param lost the site that the plan is about; null changes nothing
     */
    public PlanInput withoutUnjoinedServers(@Nullable SiteName lost) {
        List<ServerModel> declared = topology.backbone().voters();
        List<ServerModel> unseen = declared.stream()
                .filter(v -> !Objects.equals(v.site(), lost))
                .filter(v -> snapshot.server(v.name()).isEmpty()
                        && snapshot.streams().stream().noneMatch(s -> s.hasMember(v.name())))
                .toList();
        List<ServerModel> others =
                declared.stream().filter(server -> !unseen.contains(server)).toList();
        if (lost == null
                || !snapshot.meta().members().isEmpty()
                || canBeMetaGroup(declared)
                || !canBeMetaGroup(others)) {
            return this;
        }
        return with(new ResolvedTopology(
                topology.source(), topology.backbone().without(unseen), topology.leafClusters(), topology.doubts()));
    }

    /** Returns whether the meta group can consist of these servers and the reachable standbys. */
    private boolean canBeMetaGroup(List<ServerModel> servers) {
        return snapshot.metaMembers(ServerModel.names(servers)).isPresent();
    }

    /** Creates an input without backups. */
    public PlanInput(
            ResolvedTopology topology,
            Plan.Source source,
            ClusterSnapshot snapshot,
            String fingerprint,
            @Nullable Technique technique) {
        this(topology, source, snapshot, fingerprint, technique, new TreeMap<>(), List.of());
    }
}
