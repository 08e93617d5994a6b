package io.stretchc.cluster.snapshot;

import io.stretchc.cluster.snapshot.StreamState.Replica;
import org.jspecify.annotations.Nullable;

/**
 * Looks for evidence that a replica has no messages which a peer removed before the first reading. {@link ReplicaReadings}
 * looks for evidence of a difference, and finds none for a surplus that is smaller than the activity of its stream.
 *
 * <p>Any one of these rules out a surplus:
 *
 * <ul>
 *   <li>The replica starts after every sequence that the peer had removed at the first reading.
 *   <li>It has removed as many messages as the peer has at a later reading.
 *   <li>It has removed as many messages as the peer, although it has yet to store the last message of the peer. With the same
 *       last message, it may have been read a few deletions later.
 *   <li>It has had as many messages as the peer in {@value #NEEDED_LEAD} more readings than it has had a larger number. One
 *       such reading is not enough, because a replica with a surplus may have been read a few deletions later.
 * </ul>
 */
public final class SurplusCheck {
    private static final int NEEDED_LEAD = 6;

    /** Each replica removes acknowledged messages, and those with a TTL of their own, at its own time. */
    private final boolean removesInOrder;

    private @Nullable Reading previous;
    private long firstSafeStart;
    private int lead;
    private boolean isRuledOut;

    private record Reading(Replica own, Replica peer) {}

    public SurplusCheck(StreamConfig config) {
        removesInOrder = config.hasLimitsRetention() && !config.parsed().allowsMessageTtl();
    }

    /** Adds a reading, which must have begun after the previous one ended. */
    public void add(Replica own, Replica peer) {
        if (previous == null) {
            firstSafeStart = peer.countGaps() == 0 ? peer.startSequence() : peer.lastSequence() + 1;
        } else {
            isRuledOut |= previous.own().countRemoved() >= peer.countRemoved();
            boolean isComparable =
                    own.lastSequence() == peer.lastSequence() || previous.peer().messages() == peer.messages();
            if (isComparable && own.messages() >= peer.messages()) {
                lead = own.messages() == peer.messages() ? lead + 1 : Math.max(-NEEDED_LEAD, lead - 1);
            }
        }
        isRuledOut |=
                own.startSequence() >= firstSafeStart || isBehindWithAllRemovals(own, peer) || lead >= NEEDED_LEAD;
        previous = new Reading(own, peer);
    }

    /** A replica that starts later has expired more messages, which could hide a surplus. */
    private boolean isBehindWithAllRemovals(Replica own, Replica peer) {
        return removesInOrder
                && own.lastSequence() < peer.lastSequence()
                && own.startSequence() <= peer.startSequence()
                && own.countRemoved() >= peer.countRemoved();
    }

    public boolean isSurplusRuledOut() {
        return isRuledOut;
    }
}
