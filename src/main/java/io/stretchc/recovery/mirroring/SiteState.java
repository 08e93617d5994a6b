package io.stretchc.recovery.mirroring;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.mirroring.ControlBucket;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.steps.StreamId;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The streams of one reachable site. */
public record SiteState(SiteName site, boolean hasMetaLeader, SortedMap<StreamId, SiteStream> streams) {

    public static SiteState of(SiteName site, ClusterSnapshot snapshot) {
        var streams = new TreeMap<StreamId, SiteStream>();
        snapshot.streams().forEach(stream -> streams.put(StreamId.of(stream), SiteStream.of(stream)));
        return new SiteState(site, snapshot.meta().live().leader() != null || snapshot.hasNoMetaGroup(), streams);
    }

    public Optional<SiteStream> find(StreamId stream) {
        return Optional.ofNullable(streams.get(stream));
    }

    /** Returns the roles that this site has recorded; empty before its first deployment. */
    public Optional<SiteRoles> roles() {
        return streams.values().stream()
                .filter(stream -> stream.id().name().equals(ControlBucket.streamName(site)))
                .flatMap(bucket -> SiteRoles.fromMetadata(bucket.metadata()).stream())
                .max(MirroredState.BY_AGE);
    }
}
