package io.stretchc.recovery.steps;

import io.stretchc.cluster.snapshot.StreamState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What tells a stream or consumer from another of the same name.
 *
 * @param raftGroup the name of its Raft group, which is random, and changes only with its replicas; null if it has none
 */
public record AssetIdentity(Instant created, @Nullable String raftGroup) {
    /** After a restart, a server can report when it created the files of a replica, which is slightly later. */
    static final Duration CREATION_TIME_TOLERANCE = Duration.ofMillis(250);

    static Optional<AssetIdentity> of(@Nullable Instant created, @Nullable String raftGroup) {
        return Optional.ofNullable(created).map(time -> new AssetIdentity(time, raftGroup));
    }

    /** Returns the identity of a stream; empty if no replica reports it. */
    public static Optional<AssetIdentity> of(StreamState stream) {
        return of(stream.live().latestCreation(), stream.live().raftGroup());
    }

    /** Returns whether both have the same Raft group, or were created at the same time. */
    public boolean isSameAs(AssetIdentity other) {
        return (raftGroup != null && raftGroup.equals(other.raftGroup))
                || Duration.between(created, other.created).abs().compareTo(CREATION_TIME_TOLERANCE) <= 0;
    }
}
