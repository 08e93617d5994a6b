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

/** Up to when the messages of streams are in a backup. */
public record SavedStreams(SortedMap<StreamId, NewestBackup> newest) {
    /** The newest backup of a stream, with the sequence at which it ends. */
    public record NewestBackup(Instant createdAt, long lastSequence) {}

    /** Looks for backups below a directory; their archives are not read. */
    public static SavedStreams below(String directory) throws BackupException {
        var newest = new TreeMap<StreamId, NewestBackup>();
        for (BackupSearch.Found found : BackupSearch.below(directory)) {
            if (found.fault().isEmpty()) {
                BackupManifest manifest = found.backup().manifest().orElse(null);
                BackupManifest.State state =
                        manifest == null ? found.backup().file().counts() : manifest.state();
                newest.merge(
                        new StreamId(found.account(), found.stream()),
                        new NewestBackup(found.made(), state.lastSequence()),
                        (a, b) -> a.createdAt().isAfter(b.createdAt()) ? a : b);
            }
        }
        return new SavedStreams(newest);
    }

    /**
     * The time for each stream in files; the beginning of 1970 without a backup. One that got no message since its backup is
     * saved up to now: `backup` does not save it again.
     */
    public SortedMap<StreamId, Instant> upTo(ClusterSnapshot snapshot, Instant now) {
        var times = new TreeMap<StreamId, Instant>();
        for (StreamState stream : snapshot.streams()) {
            if (stream.config().storage().equals("file")) {
                StreamId id = StreamId.of(stream);
                NewestBackup saved = newest.getOrDefault(id, new NewestBackup(Instant.EPOCH, -1));
                long lastSequence = stream.most(StreamState.Copy::lastSequence);
                times.put(id, saved.lastSequence() == lastSequence ? now : saved.createdAt());
            }
        }
        return times;
    }
}
