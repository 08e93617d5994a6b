package io.stretchc.cluster.snapshot;

import java.time.Instant;
import java.util.Optional;

/**
 * The sequences under which a stream has messages.
 *
 * @param lost those that the leader has found corrupt in its store, and that nobody has deleted; empty if it is unknown which
 * @param leaderSince when the leader was elected; empty if the stream has no Raft group
 * @param lastSequence up to this, every sequence that is not in {@code stored} has been removed
 * @param time when the stream was read, by the clock of its leader
 */
public record StoredSequences(
        SequenceSet stored,
        Optional<SequenceSet> lost,
        Optional<Instant> leaderSince,
        long lastSequence,
        Usage usage,
        Instant time) {
    /**
     * What counted towards the limits of the stream when it had that last sequence.
     *
     * @param startSequence that of the first message, or of the next one if there is none
     */
    public record Usage(long startSequence, long messages, long bytes) {}
}
