package io.stretchc.recovery.mirroring;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.compiler.mirroring.RemovalStream;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.steps.StreamId;
import java.util.Optional;

/**
 * Changes the streams that stretchc keeps for itself: the {@link ControlBucket}s, the {@link GuardStream}s and the {@link
 * RemovalStream}s. Each method is safe to repeat. Implementations must be thread-safe.
 */
public interface ControlStreams {
    /** Stores a record, which {@link StreamHistory#findRecord} reads. */
    void saveRecord(SiteName site, String account, String key, String value) throws QueryFault;

    /** Removes the records whose keys match. */
    void removeRecords(SiteName site, String account, String keyPattern) throws QueryFault;

    /** Creates a guard, or updates it. */
    void saveGuard(SiteName site, StreamSpec guard) throws QueryFault;

    /** Deletes the guard of an account, if it has one. */
    void removeGuard(SiteName site, String account) throws QueryFault;

    /**
     * Copies messages of a stream into the {@link RemovalStream} of its account.
     *
     * @param maxBytes how large the servers let that stream become
     * @return why it does not take all of them, as a clause; empty on success
     */
    Optional<String> saveMessages(SiteName site, StreamId stream, SequenceSet messages, long maxBytes)
            throws QueryFault;
}
