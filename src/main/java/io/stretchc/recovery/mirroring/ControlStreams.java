package io.stretchc.recovery.mirroring;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.mirroring.state.StreamHistory;

/**
 * Changes the streams that stretchc keeps for itself: the {@link ControlBucket}s and the {@link GuardStream}s. Each method
 * makes one attempt, and is safe to repeat. Implementations must be thread-safe.
 */
public interface ControlStreams {
    /** Stores a record, which {@link StreamHistory#findRecord} reads. */
    void saveRecord(SiteName site, String account, String key, String value) throws QueryFault;

    /** Removes the records whose keys match. */
    void removeRecords(SiteName site, String account, String keyPattern) throws QueryFault;

    /** Creates the {@link MirrorFeed} of a stream, unless it exists. */
    void saveFeed(SiteName site, StreamSpec stream) throws QueryFault;

    /** Creates a guard, or updates it. */
    void saveGuard(SiteName site, StreamSpec guard) throws QueryFault;

    /** Deletes the guard of an account, if it has one. */
    void removeGuard(SiteName site, String account) throws QueryFault;
}
