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
import io.stretchc.recovery.steps.EmptyLeaderRisk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.render.ByteSizes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.LongSummaryStatistics;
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

    private static final String OTHER_DISK =
            "To keep the copy on another disk, set `STRETCHC_STATE` to a directory there.";

    private final Console console;
    private final ApplyOptions options;
    private final Plan plan;
    private final ApplyCluster cluster;
    private final SafetyCopyDirectory directory;
    private final Duration serverClockLead;
    private final Set<StreamId> saving = ConcurrentHashMap.newKeySet();
    private final Set<StreamId> attempted = ConcurrentHashMap.newKeySet();

    /** @param serverClockLead how far the clocks of the servers are at most ahead of that of this machine */
    SafetyBackups(
            Console console,
            ApplyOptions options,
            Plan plan,
            ApplyCluster cluster,
            SafetyCopyDirectory directory,
            Duration serverClockLead) {
        this.console = console;
        this.options = options;
        this.plan = plan;
        this.cluster = cluster;
        this.directory = directory;
        this.serverClockLead = serverClockLead;
    }

    /**
     * Returns the refusal of a run that would stop for lack of a place for its backups.
     *
     * @param maxMovingBytes how much moves at once; a larger stream moves alone
     */
    Optional<String> findRefusal(List<Step> pending, ClusterSnapshot snapshot, long maxMovingBytes) {
        LongSummaryStatistics sizes = EmptyLeaderRisk.findSteps(pending, snapshot, plan.version()).keySet().stream()
                .flatMap(id -> id.in(snapshot).stream())
                .filter(stream -> findWritten(stream)
                        .filter(replica -> isOwnBackup(chooseCopy(stream, replica)))
                        .isPresent())
                .mapToLong(StreamState::bytes)
                .summaryStatistics();
        if (sizes.getCount() == 0 || PlanGoal.of(plan).isFailover()) {
            return Optional.empty();
        }
        return directory
                .findObstacle(Math.min(sizes.getSum(), Math.max(sizes.getMax(), maxMovingBytes)))
                .map(cause -> "a stream with one replica cannot be saved before it gets a second peer: " + cause
                        + "\n\n" + OTHER_DISK);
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
        Instant now = console.clock().now().plus(serverClockLead);
        if (stream.config().isMemoryStorage()) {
            return SavedStream.of(stream, replica, now, null, null);
        }
        boolean plansStoreBackup = plan.steps().stream()
                .anyMatch(step -> step.action().serversToCopy().contains(replica.server()));
        if (plansStoreBackup && !options.noCopies()) {
            return SavedStream.of(stream, replica, now, null, replica.server().text());
        }
        if ((plansStoreBackup && PlanGoal.of(plan).isFailover())
                || plan.accounts().stream()
                        .anyMatch(account -> account.id().equals(id.account()) && account.lacksCredentials())) {
            return SavedStream.of(stream, replica, now, null, null);
        }
        Path backup = findRequestedBackup(id, replica).orElse(directory.backupOf(id));
        return SavedStream.of(stream, replica, now, backup.toString(), null);
    }

    private Optional<Path> findRequestedBackup(StreamId stream, Replica replica) {
        return Optional.ofNullable(options.backupTo())
                .map(root -> Path.of(root, DirectoryName.encode(stream.account()), DirectoryName.encode(stream.name())))
                .filter(backup -> hasLastMessage(new StoredBackup(backup), replica))
                .map(Path::toAbsolutePath);
    }

    private static boolean hasLastMessage(StoredBackup backup, Replica replica) {
        try {
            return backup.file().counts().lastSequence() >= replica.lastSequence();
        } catch (BackupException e) {
            return false;
        }
    }

    private boolean isOwnBackup(SavedStream copy) {
        return directory.backupOf(copy.id()).toString().equals(copy.backup());
    }

    @Override
    public Optional<Call.Reply> save(StreamState stream) throws QueryFault {
        StreamId id = StreamId.of(stream);
        Replica replica = findWritten(stream).orElse(null);
        SavedStream earlier = directory.find(id).orElse(null);
        if (earlier != null
                && (earlier.isReplacedBy(stream)
                        || (!attempted.contains(id)
                                && replica != null
                                && earlier.isContinuedBy(replica)
                                && earlier.isOutgrownBy(stream)))) {
            directory.release(earlier, stream).ifPresent(console::say);
            attempted.remove(id);
        }
        // An earlier copy may be all that is left of the stream.
        if (replica == null
                || attempted.contains(id)
                || directory
                        .find(id)
                        .filter(copy -> !copy.isContinuedBy(replica))
                        .isPresent()) {
            return Optional.empty();
        }
        SavedStream copy = chooseCopy(stream, replica);
        saving.add(id);
        try {
            Optional<String> failure = isOwnBackup(copy) ? backUp(stream) : Optional.empty();
            if (failure.isPresent()) {
                return fail(id, failure.get());
            }
            directory.add(copy);
        } catch (IOException e) {
            String cause = "cannot write to " + Messages.quote(directory.directoryOf(id));
            if (isOwnBackup(copy)) {
                return fail(id, cause);
            }
            console.say(Messages.format(
                    "Warning: If this run is killed, no later one can tell whether stream `%s` was emptied: %s."
                            + " Set `STRETCHC_STATE` to a writable directory.",
                    id, cause));
        } finally {
            saving.remove(id);
        }
        attempted.add(id);
        return Optional.empty();
    }

    /** Returns the cause of a failure. */
    private Optional<String> backUp(StreamState stream) throws QueryFault, IOException {
        try (var backups =
                BackupDirectory.open(directory.backupOf(StreamId.of(stream)).toString())) {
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
                + " " + OTHER_DISK));
    }

    @Override
    public boolean isSaving(StreamId stream) {
        return saving.contains(stream);
    }

    @Override
    public Optional<String> findEmptied(StreamId stream, ClusterSnapshot snapshot) {
        return directory
                .find(stream)
                .filter(copy -> copy.isEmptiedIn(snapshot))
                .map(copy -> directory.reportLoss(copy, snapshot));
    }

    @Override
    public void release(StreamId stream, ClusterSnapshot snapshot) {
        if (stream.in(snapshot).isPresent()) {
            releaseRecord(stream, snapshot);
        }
    }

    /** A stream that is missing after a failover may have been lost, and not deleted. */
    @Override
    public void releaseAll(ClusterSnapshot snapshot) {
        for (StreamId stream : directory.streams()) {
            if (stream.in(snapshot).isPresent() || !PlanGoal.of(plan).isFailover()) {
                releaseRecord(stream, snapshot);
            }
        }
    }

    private void releaseRecord(StreamId stream, ClusterSnapshot snapshot) {
        if (directory.find(stream).isPresent()) {
            directory.release(stream, snapshot).ifPresent(console::say);
            if (directory.find(stream).isEmpty()) {
                attempted.remove(stream);
            }
        }
    }
}
