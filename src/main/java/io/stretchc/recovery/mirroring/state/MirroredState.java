package io.stretchc.recovery.mirroring.state;

import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;

/**
 * One observation of mirrored clusters.
 *
 * @param sites the sites that responded
 * @param unreachable why each of the other sites did not
 */
public record MirroredState(
        Instant time, SortedMap<SiteName, SiteState> sites, SortedMap<SiteName, String> unreachable) {

    public Optional<SiteState> site(SiteName site) {
        return Optional.ofNullable(sites.get(site));
    }

    public Optional<SiteStream> find(SiteName site, StreamId stream) {
        return site(site).flatMap(state -> state.find(stream));
    }

    public ReplicaProcesses processesOf(SiteName site, StreamId stream) {
        return site(site).map(state -> state.processes().get(stream)).orElse(ReplicaProcesses.NONE);
    }

    /** Returns the newest roles that a reachable site has recorded. An unreachable site may have newer ones. */
    public Optional<SiteRoles> roles() {
        return sites.values().stream().flatMap(site -> site.roles().stream()).max(SiteRoles.BY_AGE);
    }

    /** Returns whether clients can publish to a stream in both sites. */
    public boolean acceptsWritesInBoth(StreamId stream) {
        return sites.keySet().stream()
                        .filter(site -> find(site, stream)
                                .filter(SiteStream::acceptsWrites)
                                .isPresent())
                        .count()
                > 1;
    }
}
