package io.stretchc.recovery.run;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.steps.EmptyLeaderRisk;
import io.stretchc.recovery.steps.StreamId;
import java.util.Optional;

/**
 * Keeps a copy of a stream while it takes an {@link EmptyLeaderRisk}, for the case that the run ends before it can undo the
 * request. The copies outlast the run. Implementations must be thread-safe.
 */
public interface SafetyCopies {
    /** Saves nothing. */
    SafetyCopies NONE = new SafetyCopies() {};

    /** Says where {@link #save} keeps the stream, as a clause for the journal; empty if it would do nothing. */
    default Optional<String> describe(StreamState stream) {
        return Optional.empty();
    }

    /** Saves a stream with one replica, unless this run has a copy. Returns the failure if the request must not be sent. */
    default Optional<Call.Reply> save(StreamState stream) throws QueryFault {
        return Optional.empty();
    }

    /** Returns whether a copy is being made, which takes as long as the size of the stream requires. */
    default boolean isSaving(StreamId stream) {
        return false;
    }

    /** Describes the loss and the way to restore the stream, if it has been emptied since it was saved. */
    default Optional<String> findEmptied(StreamId stream, ClusterSnapshot snapshot) {
        return Optional.empty();
    }

    /** Deletes the copy of a stream if the snapshot shows that all its replicas have kept the messages. */
    default void release(StreamId stream, ClusterSnapshot snapshot) {}

    /** Releases the copies of all streams, including those of earlier runs and of streams that have been deleted. */
    default void releaseAll(ClusterSnapshot snapshot) {}
}
