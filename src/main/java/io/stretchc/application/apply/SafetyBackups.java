package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.backups.manifest.BackupManifest.Outcome;
import io.stretchc.backups.manifest.DirectoryName;
import io.stretchc.backups.store.BackupDirectory;
import io.stretchc.backups.store.BackupException;
import io.stretchc.backups.store.StoredBackup;
import io.stretchc.backups.store.StreamBackups;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.PlanGoal;
import io.stretchc.recovery.run.SafetyCopies;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.render.ByteSizes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Makes the {@link SafetyCopies} of a run. It uses a copy that the run has already: the store backup of the plan, which keeps a
 * failover from waiting, or that of {@code --backup-to}. A stream that cannot be backed up is data at risk in the plan, and
 * only gets its record.
 */
final class SafetyBackups implements SafetyCopies {
    private static final StreamBackups.Settings TRANSFER =
            new StreamBackups.Settings(128 << 10, 8 << 20, Duration.ofSeconds(20));

    private final Console console;
    private final ApplyOptions options;
    private final Plan plan;
    private final ApplyCluster cluster;
    private final SafetyCopyDirectory directory;
    private final Set<StreamId> saving = ConcurrentHashMap.newKeySet();
    private final Set<StreamId> attempted = ConcurrentHashMap.newKeySet();

    SafetyBackups(
            Console console, ApplyOptions options, Plan plan, ApplyCluster cluster, SafetyCopyDirectory directory) {
        this.console = console;
        this.options = options;
        this.plan = plan;
        this.cluster = cluster;
        this.directory = directory;
    }

    @Override
    public Optional<String> describe(StreamState stream) {
        if (attempted.contains(StreamId.of(stream))) {
            return Optional.empty();
        }
        return findWritten(stream).map(replica -> {
            SavedStream copy = chooseCopy(stream, replica);
            if (copy.backup() != null) {
                return "the stream is first saved in " + Messages.quote(copy.backup());
            }
            return copy.store() == null
                    ? "the stream cannot be saved first"
                    : "the stream is in the store backup of " + Messages.quote(copy.store());
        });
    }

    private static Optional<Replica> findWritten(StreamState stream) {
        return stream.replicaOn(stream.live().leader()).filter(replica -> replica.lastSequence() > 0);
    }

    private SavedStream chooseCopy(StreamState stream, Replica replica) {
        StreamId id = StreamId.of(stream);
        if (stream.config().isMemoryStorage()) {
            return SavedStream.of(id, replica, null, null);
        }
        if (plan.steps().stream().anyMatch(step -> step.action().serversToCopy().contains(replica.server()))) {
            return SavedStream.of(
                    id,
                    replica,
                    null,
                    options.noCopies() ? null : replica.server().text());
        }
        if (plan.accounts().stream()
                .anyMatch(account -> account.id().equals(id.account()) && account.lacksCredentials())) {
            return SavedStream.of(id, replica, null, null);
        }
        return SavedStream.of(
                id, replica, findRequestedBackup(id).orElse(ownBackup(id)).toString(), null);
    }

    private Optional<Path> findRequestedBackup(StreamId stream) {
        return Optional.ofNullable(options.backupTo())
                .map(root -> Path.of(root, DirectoryName.encode(stream.account()), DirectoryName.encode(stream.name())))
                .filter(backup -> new StoredBackup(backup).exists())
                .map(Path::toAbsolutePath);
    }

    private Path ownBackup(StreamId stream) {
        return directory.directoryOf(stream).resolve("backup");
    }

    @Override
    public Optional<Call.Reply> save(StreamState stream) throws QueryFault {
        StreamId id = StreamId.of(stream);
        Replica replica = findWritten(stream).orElse(null);
        // An earlier copy may be all that is left of the stream.
        if (replica == null
                || attempted.contains(id)
                || directory
                        .find(id)
                        .filter(earlier -> !earlier.isContinuedBy(replica))
                        .isPresent()) {
            return Optional.empty();
        }
        SavedStream copy = chooseCopy(stream, replica);
        saving.add(id);
        try {
            Optional<String> failure =
                    ownBackup(id).toString().equals(copy.backup()) ? backUp(stream) : Optional.empty();
            if (failure.isPresent()) {
                return fail(id, failure.get());
            }
            directory.add(copy);
            attempted.add(id);
            return Optional.empty();
        } catch (IOException e) {
            return fail(id, "cannot write to " + Messages.quote(directory.directoryOf(id)));
        } finally {
            saving.remove(id);
        }
    }

    /** Returns the cause of a failure. */
    private Optional<String> backUp(StreamState stream) throws QueryFault, IOException {
        try (var backups = BackupDirectory.open(ownBackup(StreamId.of(stream)).toString())) {
            if (Files.getFileStore(backups.root()).getUsableSpace() < stream.bytes()) {
                return Optional.of(
                        Messages.format("`%s` has no room for %s", backups.root(), ByteSizes.format(stream.bytes())));
            }
            var target = new StreamBackups.Target(
                    stream.account(), stream.name(), plan.cluster(), plan.version(), stream.consumers());
            return new StreamBackups(backups, cluster.accounts(), console.clock()::now, TRANSFER)
                                    .backUp(target, bytes -> {})
                            instanceof Outcome.Failed failed
                    ? Optional.of(failed.reason())
                    : Optional.empty();
        } catch (BackupException e) {
            return e.getMessage().lines().findFirst();
        }
    }

    /** A failover goes on. */
    private Optional<Call.Reply> fail(StreamId stream, String cause) {
        if (directory.find(stream).isEmpty()) {
            directory.delete(stream);
        }
        String failure = Messages.format("Stream `%s` could not be saved: %s.", stream, cause);
        if (PlanGoal.of(plan).isFailover()) {
            console.say("Warning: " + failure);
            attempted.add(stream);
            return Optional.empty();
        }
        return Optional.of(Call.Reply.permanentFailure(failure
                + " It was not changed, because it loses its messages if its server stalls just as this run ends."
                + " To keep the copy on another disk, set `STRETCHC_STATE` to a directory there."));
    }

    @Override
    public boolean isSaving(StreamId stream) {
        return saving.contains(stream);
    }

    @Override
    public Optional<String> findEmptied(StreamId stream, ClusterSnapshot snapshot) {
        return directory.find(stream).filter(copy -> copy.isEmptiedIn(snapshot)).map(directory::describeLoss);
    }

    @Override
    public void release(StreamId stream, ClusterSnapshot snapshot) {
        if (directory.find(stream).filter(copy -> copy.isIntactIn(snapshot)).isPresent()) {
            directory.delete(stream);
            attempted.remove(stream);
        }
    }
}
