package io.stretchc.recovery.mirroring;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Keeps copies of messages outside the clusters, until an operator deletes them. Implementations must be thread-safe. */
public interface MessageArchive {

    /**
     * The messages that were saved together.
     *
     * @param firstSequence from this one on, each requested message that the stream still has is saved
     * @param subjects those of the messages
     * @param file where they are
     */
    record Part(long firstSequence, long messages, Set<String> subjects, String file) {}

    /** The archive takes no more messages. The message is the cause, as a clause. */
    final class Unwritable extends Exception {
        public Unwritable(String cause) {
            super(cause);
        }
    }

    /**
     * Saves the newest of some messages, and returns when the copy is durable. It is safe to repeat.
     *
     * @param messages at least one
     * @param minBytes it stops when the saved messages take at least so much of a server's store
     * @return empty if the stream has none of them any more
     */
    Optional<Part> saveNewest(SiteName site, StreamId stream, SequenceSet messages, long minBytes)
            throws QueryFault, Unwritable;

    /** Tells the operator where messages of a stream are. There is at least one part. */
    void announce(StreamId stream, List<Part> parts);
}
