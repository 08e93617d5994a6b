package io.stretchc.lab.ledger;

import org.jspecify.annotations.Nullable;

/**
 * How a copy of a stream differs from that of the leader, sequence by sequence. A copy that ends earlier is behind and may
 * catch up. A copy that has another message at a sequence, or one that the leader does not have, has diverged for good,
 * unless another sender wrote it: copies are read one after another, and that sender may go on.
 *
 * @param behind the number of messages that the leader has after the last one of the copy
 */
record ReplicaComparison(long behind, @Nullable Divergence divergence) {
    static ReplicaComparison of(Readback leader, Readback other) {
        long behind = 0;
        long differences = 0;
        Divergence firstDivergence = null;
        int leaderIndex = 0;
        int otherIndex = 0;
        while (leaderIndex < leader.messages.size() || otherIndex < other.messages.size()) {
            long leaderSequence = leader.sequenceAt(leaderIndex);
            long otherSequence = other.sequenceAt(otherIndex);
            long sequence = Math.min(leaderSequence, otherSequence);
            boolean foreign = leaderSequence != otherSequence
                    && (leaderSequence < otherSequence ? leader.isForeign(leaderIndex) : other.isForeign(otherIndex));
            if (leaderSequence < otherSequence && leaderSequence > other.lastSequence()) {
                behind++;
            } else if (!foreign
                    && (leaderSequence != otherSequence
                            || !leader.messages.get(leaderIndex).equals(other.messages.get(otherIndex)))) {
                differences++;
                firstDivergence = firstDivergence != null
                        ? firstDivergence
                        : new Divergence(
                                other.server(),
                                sequence,
                                leader.describe(leaderIndex, sequence),
                                other.describe(otherIndex, sequence),
                                1);
            }
            leaderIndex += leaderSequence == sequence ? 1 : 0;
            otherIndex += otherSequence == sequence ? 1 : 0;
        }
        return new ReplicaComparison(
                behind, firstDivergence == null ? null : firstDivergence.withSequences(differences));
    }
}
