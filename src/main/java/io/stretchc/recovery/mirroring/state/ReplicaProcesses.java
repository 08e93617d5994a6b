package io.stretchc.recovery.mirroring.state;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The server processes that have the reachable replicas of a stream.
 *
 * @param ids the start of each server ID, which is new at each start
 * @param leader the one of them that leads
 * @param lastRestart when a server of the site last started; empty if the stream is younger
 */
public record ReplicaProcesses(Set<String> ids, Optional<String> leader, Optional<Instant> lastRestart) {
    public static final ReplicaProcesses NONE = new ReplicaProcesses(Set.of(), Optional.empty(), Optional.empty());

    /** So many random characters are unique, and keep the records of thousands of streams small. */
    private static final int ID_LENGTH = 16;

    /** A server that has not reported its start may have started after any message was stored. */
    private static final Instant UNKNOWN_START = Instant.parse("2200-01-01T00:00:00Z");

    static ReplicaProcesses of(ClusterSnapshot snapshot, StreamState stream, Instant lastStart) {
        Set<String> ids = stream.live().replicas().stream()
                .flatMap(replica -> snapshot.server(replica.server()).stream())
                .map(ReplicaProcesses::idOf)
                .collect(Collectors.toSet());
        Optional<String> leader = stream.replicaOn(stream.live().leader())
                .flatMap(replica -> snapshot.server(replica.server()))
                .map(ReplicaProcesses::idOf);
        Instant created = stream.live().latestCreation();
        boolean isYounger = created != null && created.isAfter(lastStart);
        return new ReplicaProcesses(ids, leader, isYounger ? Optional.empty() : Optional.of(lastStart));
    }

    static String idOf(ServerState server) {
        String id = server.live().id();
        return id.substring(0, Math.min(ID_LENGTH, id.length()));
    }

    /** All servers count, because a replica may have been copied from one that has none any more. */
    static Instant findLastStart(ClusterSnapshot snapshot) {
        return snapshot.ownClusterServers().stream()
                .filter(server -> !server.isGreetingOnly())
                .map(ServerState::live)
                .map(live -> parseStart(live.started()))
                .max(Comparator.naturalOrder())
                .orElse(UNKNOWN_START);
    }

    private static Instant parseStart(@Nullable String started) {
        return started == null ? UNKNOWN_START : OffsetDateTime.parse(started).toInstant();
    }
}
