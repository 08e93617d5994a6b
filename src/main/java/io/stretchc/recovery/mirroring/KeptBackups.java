package io.stretchc.recovery.mirroring;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.recovery.steps.AssetIdentity;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.Optional;

/** The backups that a demotion has taken and not restored, also those of an interrupted run. */
public interface KeptBackups {
    /** For sites that keep nothing between runs. */
    KeptBackups NONE = new KeptBackups() {
        @Override
        public void adopt(Owner owner) {}

        @Override
        public Optional<End> findEnd(StreamId stream) {
            return Optional.empty();
        }

        @Override
        public Optional<Backup> verify(StreamId stream) {
            return Optional.empty();
        }

        @Override
        public String setAside(StreamId stream) {
            throw new IllegalStateException("there is no backup of " + stream);
        }

        @Override
        public void discard(StreamId stream) {}

        @Override
        public void discardAll() {}
    };

    /** The last sequence in a backup, and when the message with that sequence was stored. */
    record End(long sequence, Instant time) {}

    /**
     * The demotion for which backups were taken.
     *
     * @param demotion names the clusters, the site and the epoch
     * @param controlBucket that of the primary, which tells these clusters from others of their name, such as a lab
     */
    record Owner(String demotion, AssetIdentity controlBucket) {
        public boolean isSameAs(Owner other) {
            return demotion.equals(other.demotion) && controlBucket.isSameAs(other.controlBucket);
        }
    }

    /** Takes over the backups that another plan has left of this demotion, and marks new backups for the next plan. */
    void adopt(Owner owner) throws QueryFault;

    /** Returns empty if there is no backup of the stream. */
    Optional<End> findEnd(StreamId stream);

    /** Reads a backup to its end, for a later {@link Sites#apply} that restores it. Returns empty if it is damaged. */
    Optional<Backup> verify(StreamId stream);

    /** Moves a backup to where no run deletes it, and returns that path. */
    String setAside(StreamId stream) throws QueryFault;

    void discard(StreamId stream) throws QueryFault;

    void discardAll() throws QueryFault;

    /** Unlocks the backups for another run. */
    default void close() {}
}
