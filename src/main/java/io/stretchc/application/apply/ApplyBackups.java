package io.stretchc.application.apply;

import io.stretchc.backups.store.BackupException;
import io.stretchc.backups.store.ConsumerRestore;
import io.stretchc.backups.store.StoredBackup;
import io.stretchc.backups.store.Transfer;
import io.stretchc.backups.store.TransferException;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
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
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The backups from which a plan restores streams. Each is verified in full before the first step. */
public final class ApplyBackups {

    private final List<Step> steps;
    private final @Nullable String directory;
    private final TreeMap<StreamId, StoredBackup.Verified> verified = new TreeMap<>();

    ApplyBackups(Plan plan, @Nullable String directory) {
        this(plan.steps(), directory);
    }

    static ApplyBackups none() {
        return new ApplyBackups(List.of(), null);
    }

    private ApplyBackups(List<Step> steps, @Nullable String directory) {
        this.steps = steps;
        this.directory = directory;
    }

    /** Returns the backups that the plan names, so that planning again can give the same plan. */
    SortedMap<StreamId, Backup> plannedBackups() {
        var kept = new TreeMap<StreamId, Backup>();
        for (Step step : steps) {
            StreamId stream = step.action().stream();
            Backup backup = step.action().backup();
            if (stream != null && backup != null) {
                kept.put(stream, backup);
            }
        }
        return kept;
    }

    /** Verifies the backups that are still to be restored, and refuses one that is not the one in the plan. */
    void verifyPending(Plan current, Progress progress) throws ApplyFailure {
        for (Step step : current.steps()) {
            StreamId stream = step.action().stream();
            Backup backup = step.action().backup();
            if (stream != null && backup != null && !progress.isDone(step.id())) {
                verify(stream, backup);
            }
        }
    }

    private void verify(StreamId stream, Backup backup) throws ApplyFailure {
        if (directory == null) {
            throw ApplyFailure.refused(Reason.BACKUP_DIRECTORY_MISSING, """
                    the plan restores stream `%s` from a backup, but no backup directory was given

                    Pass the directory with `--backups`.""", stream.path());
        }
        try {
            StoredBackup.Verified verifiedBackup = new StoredBackup(resolveInside(directory, backup.path())).verify();
            if (!verifiedBackup.sha256().equals(backup.sha256())
                    || !verifiedBackup.file().stream().equals(stream.name())) {
                throw ApplyFailure.refused(Reason.BACKUP_CHANGED, """
                    the backup in `%s` has changed since the plan was created

                    Create a new plan.""", verifiedBackup.directory());
            }
            verified.put(stream, verifiedBackup);
        } catch (BackupException e) {
            throw ApplyFailure.refused(Reason.BACKUP_UNUSABLE, "%s", e.getMessage());
        }
    }

    /** Resolves the path of a backup. The plan is untrusted input, so the path must not lead out of the directory. */
    private static Path resolveInside(String directory, String path) throws BackupException {
        try {
            Path root = Path.of(directory).normalize();
            Path resolved = root.resolve(path).normalize();
            if (resolved.startsWith(root)
                    || (root.toString().isEmpty() && !resolved.startsWith("..") && !resolved.isAbsolute())) {
                return resolved;
            }
        } catch (InvalidPathException e) {
            // not a valid path, so not below any directory
        }
        throw new BackupException(
                "the backup " + Messages.quote(path) + " is outside the backup directory " + Messages.quote(directory));
    }

    /** Restores a stream. The caller has already deleted what was left of it. */
    Call.Reply restore(RestoreStream action, Transfer transfer, Cluster.Sending sending) {
        StoredBackup.Verified verifiedBackup = verified.get(action.stream());
        if (verifiedBackup == null) {
            return Call.Reply.permanentFailure(
                    "The backup of stream " + Messages.quote(action.stream().path()) + " was not verified.");
        }
        return restore(verifiedBackup, action, transfer, sending);
    }

    /** Restores a stream from a given backup. */
    public static Call.Reply restore(
            StoredBackup.Verified verifiedBackup, RestoreStream action, Transfer transfer, Cluster.Sending sending) {
        try {
            verifiedBackup.restore(transfer, action.tags(), action.cluster(), action.replicas(), notifyOnce(sending));
            return Call.Reply.success(
                    "restored from " + Messages.quote(action.backup().path()));
        } catch (TransferException e) {
            String text = Messages.toOneLine(String.valueOf(e.getMessage()));
            return isRetryable(e) ? Call.Reply.transientFailure(text) : Call.Reply.permanentFailure(text);
        } catch (UncheckedIOException e) {
            return Call.Reply.permanentFailure(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return Call.Reply.permanentFailure("The backup can no longer be read.");
        }
    }

    /**
     * Returns the call that creates the consumers that a restored stream lacks; empty if its backup has none.
     */
    Optional<Call> restoreConsumers(StreamId stream, Cluster cluster) {
        StoredBackup.Verified verifiedBackup = verified.get(stream);
        if (verifiedBackup == null) {
            return Optional.empty();
        }
        var missing = new ConsumerRestore(verifiedBackup);
        if (!missing.isNeeded()) {
            return Optional.empty();
        }
        String detail = "create the consumers of " + Messages.quote(stream.name()) + " that the restore has left out";
        return Optional.of(new Call(detail, Duration.ofSeconds(1), () -> {
            Optional<ClusterQuery> account = cluster.account(stream.account());
            if (account.isEmpty()) {
                return Call.Reply.permanentFailure(
                        "No credentials for account " + Messages.quote(stream.account()) + ".");
            }
            return missing.createMissing(account.get())
                    .map(failure -> Call.Reply.transientFailure(failure + "."))
                    .orElseGet(() -> Call.Reply.success(
                            missing.remarks().isEmpty()
                                    ? "The stream has the consumers of its backup."
                                    : String.join(" ", missing.remarks())));
        }));
    }

    /** The name can still be in use because the deletion before the restore has not reached every server. */
    private static boolean isRetryable(TransferException failure) {
        return failure.isRetryable()
                || failure.hasError(ErrorCode.RESTORE_NAME_IN_USE)
                || failure.error().filter(JetStreamApiError::isRetryable).isPresent();
    }
    /** Returns a progress callback that notifies {@code sending} once, before the first chunk is sent. */
    private static LongConsumer notifyOnce(Cluster.Sending sending) {
        var notified = new AtomicBoolean();
        return bytes -> {
            if (notified.compareAndSet(false, true)) {
                try {
                    sending.begins();
                } catch (RecorderFault e) {
                    throw new UncheckedIOException(e.getMessage(), new IOException(e));
                }
            }
        };
    }
}
