package io.stretchc.recovery.run.watch;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.text.ByteCounts;
import io.stretchc.recovery.steps.StreamId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Tracks how the replicas that a step waits for catch up with their leaders. Only a shrinking lag counts as progress:
 * while clients write, a replica can grow and still fall behind.
 */
public final class ReplicationProgress {
    /** The smallest lag that each replica has had so far, in messages. */
    private final Map<String, Long> smallestLag = new HashMap<>();

    private long lastProgressNanos = Long.MIN_VALUE;
    private long remainingBytes;
    private long peakRemainingBytes;
    private long peakNanos;
    private long lastObservationNanos;

    /** Records the lag of the awaited streams in a snapshot. */
    public void observe(ClusterSnapshot snapshot, Predicate<StreamId> awaited, long nowNanos) {
        remainingBytes = 0;
        for (StreamState stream : snapshot.streams()) {
            Optional<StreamState.Replica> leaderReplica =
                    stream.replicaOn(stream.live().leader());
            var id = StreamId.of(stream);
            if (leaderReplica.isPresent() && awaited.test(id)) {
                stream.live()
                        .replicas()
                        .forEach(c -> recordLag(id + " " + c.server(), leaderReplica.get(), c, nowNanos));
            }
        }
        if (remainingBytes > peakRemainingBytes) {
            peakRemainingBytes = remainingBytes;
            peakNanos = nowNanos;
        }
        lastObservationNanos = nowNanos;
    }

    private void recordLag(
            String replicaKey, StreamState.Replica leaderReplica, StreamState.Replica replica, long nowNanos) {
        remainingBytes += Math.max(0, leaderReplica.bytes() - replica.bytes());
        long lag = Math.max(0, leaderReplica.lastSequence() - replica.lastSequence());
        Long smallest = smallestLag.get(replicaKey);
        if (smallest == null || lag < smallest) {
            smallestLag.put(replicaKey, lag);
            lastProgressNanos = smallest == null ? lastProgressNanos : nowNanos;
        }
    }

    /** Returns when a replica last reduced its smallest lag; {@link Long#MIN_VALUE} if none has. */
    public long lastProgressNanos() {
        return lastProgressNanos;
    }

    /** Describes how much is left to copy and how long it will take; empty while nothing is being copied. */
    public Optional<String> describeRemaining() {
        double bytesPerSecond =
                (peakRemainingBytes - remainingBytes) / Math.max(1e-9, (lastObservationNanos - peakNanos) / 1e9);
        return remainingBytes < 1_000_000 || bytesPerSecond < 1
                ? Optional.empty()
                : Optional.of("replicated "
                        + ByteCounts.describeTransfer(
                                peakRemainingBytes - remainingBytes, peakRemainingBytes, bytesPerSecond));
    }
}
