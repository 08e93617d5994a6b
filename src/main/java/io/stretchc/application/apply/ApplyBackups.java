package io.stretchc.application.apply;

import io.stretchc.backups.manifest.DirectoryName;
import io.stretchc.backups.store.BackupException;
import io.stretchc.backups.store.ConsumerRestore;
import io.stretchc.backups.store.StoredBackup;
import io.stretchc.backups.store.Transfer;
import io.stretchc.backups.store.TransferException;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.language.diag.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.RestoreStream;
import io.stretchc.recovery.steps.StreamId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The backups that a plan restores streams from. All of them are read to their end before the first step. */
final class ApplyBackups {
    private static final String PASSING = ".*/(10005|10008|10023|10074|10130|10226) .*";

    private final Plan plan;
    private final @Nullable String directory;
    private final TreeMap<StreamId, StoredBackup.Whole> whole = new TreeMap<>();

    ApplyBackups(Plan plan, @Nullable String directory) {
        this.plan = plan;
        this.directory = directory;
    }

    /** The backups that the plan names, so that making the plan again gives the same plan. */
    SortedMap<StreamId, Backup> kept() {
        var kept = new TreeMap<StreamId, Backup>();
        for (Step step : plan.steps()) {
            StreamId stream = step.action().stream();
            Backup backup = step.action().backup();
            if (stream != null && backup != null) {
                kept.put(stream, backup);
            }
        }
        return kept;
    }

    /** Reads the backups of the streams that are still to be restored; refuses one that differs from what the plan was made with. */
    void check(Progress progress) throws ApplyFailure {
        for (Step step : plan.steps()) {
            StreamId stream = step.action().stream();
            Backup backup = step.action().backup();
            if (stream != null && backup != null && !progress.done(step.id())) {
                check(stream, backup);
            }
        }
    }

    private void check(StreamId stream, Backup backup) throws ApplyFailure {
        if (directory == null) {
            throw ApplyFailure.refused("""
                    The plan restores the stream `%s` from a backup. Name the directory of the backups with
                    `--backups`.""", stream.name());
        }
        try {
            StoredBackup.Whole found = new StoredBackup(inside(directory, backup.path())).check();
            if (!found.sha256().equals(backup.sha256())
                    || !found.file().stream().equals(stream.name())) {
                throw ApplyFailure.refused("""
                        The backup in `%s` is not the one that the plan was made with. Make the plan
                        again.""", found.directory());
            }
            whole.put(stream, found);
        } catch (BackupException e) {
            throw ApplyFailure.refused("%s", e.getMessage());
        }
    }

    /** The plan comes from elsewhere, so a path in it must not lead out of the directory. */
    private static Path inside(String directory, String path) throws BackupException {
        try {
            Path root = Path.of(directory).normalize();
            Path at = root.resolve(path).normalize();
            if (at.startsWith(root) || (root.toString().isEmpty() && !at.startsWith("..") && !at.isAbsolute())) {
                return at;
            }
        } catch (InvalidPathException e) {
            // not a valid path, so not below any directory
        }
        throw new BackupException(
                "The backup " + Messages.of(path) + " is not inside the directory " + Messages.of(directory) + ".");
    }

    /** Restores a stream whose remains are deleted already. */
    Call.Reply restore(RestoreStream action, Transfer transfer, Cluster.Sending sending) {
        StoredBackup.Whole found = whole.get(action.stream());
        if (found == null) {
            return Call.Reply.fatal("its backup has not been read, "
                    + DirectoryName.of(action.stream().name()));
        }
        try {
            found.restore(transfer, action.tags(), action.replicas(), once(sending));
            return Call.Reply.good(
                    "restored from " + Messages.of(action.backup().path()));
        } catch (TransferException e) {
            String text = String.valueOf(e.getMessage());
            return new Call.Reply(false, e.passing() || (" " + text).matches("(?s)" + PASSING), text);
        } catch (UncheckedIOException e) {
            return Call.Reply.fatal(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return Call.Reply.fatal("its backup can no longer be read");
        }
    }

    /** The call that creates the consumers which the archive of a restored stream lacks; empty if there is nothing to do. */
    Optional<Call> restoreConsumers(StreamId stream, Cluster cluster) {
        StoredBackup.Whole found = whole.get(stream);
        if (found == null) {
            return Optional.empty();
        }
        var missing = new ConsumerRestore(found);
        if (missing.remarks().isEmpty()) {
            return Optional.empty();
        }
        String detail = "create the consumers of " + Messages.of(stream.name()) + " that its archive lacks";
        return Optional.of(new Call(detail, Duration.ofSeconds(1), () -> {
            Optional<ClusterQuery> account = cluster.account(stream.account());
            if (account.isEmpty()) {
                return Call.Reply.fatal("there are no credentials for its account.");
            }
            return missing.create(account.get())
                    .map(failure -> Call.Reply.passing(failure + "."))
                    .orElseGet(() -> Call.Reply.good(String.join(" ", missing.remarks())));
        }));
    }

    /** Reads a piece when the server asks for it: the journal records the restore before the first piece is sent. */
    private static LongConsumer once(Cluster.Sending sending) {
        var said = new AtomicBoolean();
        return bytes -> {
            if (said.compareAndSet(false, true)) {
                try {
                    sending.begins();
                } catch (RecorderFault e) {
                    throw new UncheckedIOException(e.getMessage(), new IOException(e));
                }
            }
        };
    }
}
