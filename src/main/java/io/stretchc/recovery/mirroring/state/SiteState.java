package io.stretchc.recovery.mirroring.state;

import io.stretchc.cluster.snapshot.CheckResult;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Evidence;
import io.stretchc.compiler.mirroring.ControlBucket;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.steps.AssetIdentity;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The streams of one reachable site.
 *
 * @param evidence yes if these are all its streams and consumers, and otherwise why some may be missing
 * @param identities of the streams of which a replica is reachable
 * @param processes of the same streams
 * @param respondingServers how many of its servers have responded; empty if no server is simulated
 * @param runningProcesses the IDs of those servers, as in {@link ReplicaProcesses}
 */
public record SiteState(
        SiteName site,
        boolean hasMetaLeader,
        SortedMap<StreamId, SiteStream> streams,
        CheckResult evidence,
        Map<StreamId, AssetIdentity> identities,
        Map<StreamId, ReplicaProcesses> processes,
        OptionalInt respondingServers,
        Set<String> runningProcesses) {
    /** Creates the state of a site from which no reply is missing. */
    public SiteState(SiteName site, boolean hasMetaLeader, SortedMap<StreamId, SiteStream> streams) {
        this(site, hasMetaLeader, streams, CheckResult.YES, Map.of(), Map.of(), OptionalInt.empty(), Set.of());
    }

    public static SiteState of(SiteName site, ClusterSnapshot snapshot) {
        var streams = new TreeMap<StreamId, SiteStream>();
        snapshot.streams().forEach(stream -> streams.put(StreamId.of(stream), SiteStream.of(snapshot, stream)));
        boolean hasMetaLeader = snapshot.meta().live().leader() != null || snapshot.hasNoMetaGroup();
        Set<String> accounts = streams.keySet().stream().map(StreamId::account).collect(Collectors.toSet());
        var replies = new Evidence(snapshot);
        CheckResult evidence = replies.ofRunningServers()
                .and(hasMetaLeader ? CheckResult.YES : CheckResult.unknown("no server leads the meta group"))
                .and(replies.ofListings(accounts::contains));
        var identities = new HashMap<StreamId, AssetIdentity>();
        snapshot.streams()
                .forEach(stream ->
                        AssetIdentity.of(stream).ifPresent(found -> identities.put(StreamId.of(stream), found)));
        Instant lastStart = ReplicaProcesses.findLastStart(snapshot);
        var processes = new HashMap<StreamId, ReplicaProcesses>();
        snapshot.streams()
                .forEach(
                        stream -> processes.put(StreamId.of(stream), ReplicaProcesses.of(snapshot, stream, lastStart)));
        return new SiteState(
                site,
                hasMetaLeader,
                streams,
                evidence,
                identities,
                processes,
                OptionalInt.of(snapshot.ownClusterServers().size()),
                snapshot.ownClusterServers().stream()
                        .map(ReplicaProcesses::idOf)
                        .collect(Collectors.toSet()));
    }

    /** Returns what tells a stream from an earlier one of its name; empty if that is unknown. */
    public Optional<AssetIdentity> identityOf(StreamId stream) {
        return Optional.ofNullable(identities.get(stream));
    }

    public SiteState without(Set<StreamId> others) {
        var kept = new TreeMap<>(streams);
        kept.keySet().removeAll(others);
        return new SiteState(
                site, hasMetaLeader, kept, evidence, identities, processes, respondingServers, runningProcesses);
    }

    public Optional<SiteStream> find(StreamId stream) {
        return Optional.ofNullable(streams.get(stream));
    }

    /** Returns the roles that this site has recorded; empty before its first deployment. */
    public Optional<SiteRoles> roles() {
        return streams.values().stream()
                .filter(stream -> stream.id().name().equals(ControlBucket.streamName(site)))
                .flatMap(bucket -> SiteRoles.fromMetadata(bucket.metadata()).stream())
                .max(SiteRoles.BY_AGE);
    }
}
