package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.steps.StreamId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What the copies of streams still lack that a step waits for. That a copy grows shows nothing: while clients write, it also
 * does so beside one that is stuck, and may fall behind all the same.
 */
final class ReplicationProgress {
    /** The fewest messages that each copy has lacked so far. */
    private final Map<String, Long> fewest = new HashMap<>();

    private long movedAt = Long.MIN_VALUE;
    private long bytes;
    private long most;
    private long mostAt;
    private long seenAt;

    /** Looks at the streams that are waited for, at a time in nanoseconds. */
    void look(ClusterSnapshot seen, Predicate<StreamId> awaited, long now) {
        bytes = 0;
        for (StreamState stream : seen.streams()) {
            Optional<StreamState.Copy> leading = stream.copy(stream.now().leader());
            var id = StreamId.of(stream);
            if (leading.isPresent() && awaited.test(id)) {
                stream.now().copies().forEach(c -> compare(id + " " + c.server(), leading.get(), c, now));
            }
        }
        if (bytes > most) {
            most = bytes;
            mostAt = now;
        }
        seenAt = now;
    }

    private void compare(String name, StreamState.Copy leading, StreamState.Copy copy, long now) {
        bytes += Math.max(0, leading.bytes() - copy.bytes());
        long lacks = Math.max(0, leading.lastSequence() - copy.lastSequence());
        Long before = fewest.get(name);
        if (before == null || lacks < before) {
            fewest.put(name, lacks);
            movedAt = before == null ? movedAt : now;
        }
    }

    /** When a copy last lacked less than ever before; before any other time if that never happened. */
    long movedAt() {
        return movedAt;
    }

    /** How much is left to copy, at the rate that was seen; empty while nothing is copied. */
    Optional<String> outlook() {
        double rate = (most - bytes) / Math.max(1e-9, (seenAt - mostAt) / 1e9);
        return bytes < 1_000_000 || rate < 1
                ? Optional.empty()
                : Optional.of(bytes / 1_000_000 + " MB to copy at " + Math.round(rate / 100_000) / 10.0
                        + " MB/s: about " + Math.round(bytes / rate) + " s");
    }
}
