package io.stretchc.application.backup;

import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.backups.store.BackupException;
import io.stretchc.backups.store.BackupSearch;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;

/** The newest backup of each stream, from which {@code status} computes the age of backups. */
public record SavedStreams(SortedMap<StreamId, NewestBackup> newest) {
    public record NewestBackup(Instant createdAt, long lastSequence) {}

    /** Finds the backups below a directory, without reading their archives. */
    public static SavedStreams below(String directory) throws BackupException {
        var newest = new TreeMap<StreamId, NewestBackup>();
        for (BackupSearch.Candidate found : BackupSearch.findBelow(directory)) {
            if (found.problem().isEmpty()) {
                BackupManifest manifest = found.backup().manifest().orElse(null);
                BackupManifest.State state =
                        manifest == null ? found.backup().file().counts() : manifest.state();
                newest.merge(
                        new StreamId(found.account(), found.stream()),
                        new NewestBackup(found.createdAt(), state.lastSequence()),
                        (a, b) -> a.createdAt().isAfter(b.createdAt()) ? a : b);
            }
        }
        return new SavedStreams(newest);
    }

    /**
     * Returns, for each stream with file storage, the time up to which its messages are backed up; the epoch if it has
     * no backup. A stream without new messages is backed up until now, because {@code backup} does not save it again.
     */
    public SortedMap<StreamId, Instant> savedUntil(ClusterSnapshot snapshot, Instant now) {
        var times = new TreeMap<StreamId, Instant>();
        for (StreamState stream : snapshot.streams()) {
            if (stream.config().isFileStorage()) {
                StreamId id = StreamId.of(stream);
                NewestBackup saved = newest.getOrDefault(id, new NewestBackup(Instant.EPOCH, -1));
                long lastSequence = stream.maxOverReplicas(StreamState.Replica::lastSequence);
                times.put(id, saved.lastSequence() == lastSequence ? now : saved.createdAt());
            }
        }
        return times;
    }
}
