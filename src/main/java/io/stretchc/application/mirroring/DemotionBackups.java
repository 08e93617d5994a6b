package io.stretchc.application.mirroring;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.application.apply.ApplyBackups;
import io.stretchc.backups.codec.BackupFile;
import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.backups.store.BackupDirectory;
import io.stretchc.backups.store.BackupException;
import io.stretchc.backups.store.StoredBackup;
import io.stretchc.backups.store.StreamBackups;
import io.stretchc.backups.store.Transfer;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.OwnerOnly;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.KeptBackups;
import io.stretchc.recovery.mirroring.StreamChanges;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamAction;
import io.stretchc.recovery.steps.StreamId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The backups from which former origins are restored as mirrors. Each is kept until it is restored. */
final class DemotionBackups implements KeptBackups, AutoCloseable {
    private static final StreamBackups.Settings SETTINGS =
            new StreamBackups.Settings(128 << 10, 8 << 20, Duration.ofSeconds(30));

    private final SiteConnections connections;
    private final Clock clock;
    private final String directoryName;
    private final Map<StreamId, StoredBackup.Verified> verified = new ConcurrentHashMap<>();
    private final Set<StreamId> restored = ConcurrentHashMap.newKeySet();
    private @Nullable BackupDirectory directory;
    private @Nullable Owner owner;

    DemotionBackups(SiteConnections connections, Clock clock, String directoryName) {
        this.connections = connections;
        this.clock = clock;
        this.directoryName = directoryName;
    }

    /** Takes a backup without the consumers: those of a mirror are copied from its origin. */
    Backup take(SiteName site, StreamId stream) throws QueryFault {
        ClusterModel cluster = connections.topologyOf(site).backbone();
        var target = new StreamBackups.Target(
                stream.account(), stream.name(), cluster.name(), Objects.requireNonNull(cluster.version()), List.of());
        try {
            BackupDirectory opened = open();
            recordOwner(opened);
            BackupManifest.Outcome outcome = new StreamBackups(opened, connections.accounts(site), clock::now, SETTINGS)
                    .backUp(target, Transfer.Scope.MESSAGES_ONLY, bytes -> {});
            if (outcome instanceof BackupManifest.Outcome.Failed failed) {
                throw QueryFault.lost(Messages.format("cannot back up stream `%s`: %s", stream, failed.reason()));
            }
            return verifyStored(stream);
        } catch (BackupException e) {
            throw QueryFault.lost(e.getMessage());
        }
    }

    private synchronized void recordOwner(BackupDirectory opened) throws QueryFault {
        try {
            if (owner != null) {
                BackupOwnerFile.writeIfMissing(opened.root(), owner);
            }
        } catch (IOException e) {
            throw cannotChange();
        }
    }

    private Backup verifyStored(StreamId stream) throws BackupException {
        StoredBackup.Verified backup = storedOf(stream).verify();
        verified.put(stream, backup);
        BackupManifest.State state = backup.file().counts();
        return new Backup(
                stream.path(),
                backup.sha256(),
                "",
                state.bytes(),
                backup.file().replicas(),
                state.messages(),
                state.lastSequence());
    }

    private StoredBackup storedOf(StreamId stream) throws BackupException {
        return open().backupOf(stream.account(), stream.name());
    }

    /** Commands that never demote have no directory. */
    private boolean hasDirectory() {
        return !directoryName.isEmpty() && Files.isDirectory(Path.of(directoryName));
    }

    @Override
    public synchronized void adopt(Owner current) throws QueryFault {
        boolean hasSearched = owner != null && owner.isSameAs(current);
        if (!hasSearched && !directoryName.isEmpty() && !hasDirectory()) {
            Path own = Path.of(directoryName);
            Optional<Path> earlier = BackupOwnerFile.findBeside(own, current);
            try {
                if (earlier.isPresent()) {
                    AtomicFile.rename(earlier.get(), own);
                }
            } catch (IOException e) {
                throw cannotChange();
            }
        }
        owner = current;
    }

    @Override
    public Optional<End> findEnd(StreamId stream) {
        try {
            if (!hasDirectory() || !storedOf(stream).exists()) {
                return Optional.empty();
            }
            BackupFile file = storedOf(stream).file();
            return ApiValues.parseTime(file.state().path("last_ts").asText())
                    .map(time -> new End(file.counts().lastSequence(), time));
        } catch (BackupException e) {
            return Optional.empty(); // The primary has the messages too.
        }
    }

    @Override
    public Optional<Backup> verify(StreamId stream) {
        try {
            return Optional.of(verifyStored(stream));
        } catch (BackupException e) {
            return Optional.empty();
        }
    }

    @Override
    public String setAside(StreamId stream) throws QueryFault {
        try {
            Path backup = storedOf(stream).directory();
            Path kept = Path.of(directoryName + ".kept-" + clock.now().getEpochSecond())
                    .resolve(open().root().relativize(backup));
            Files.createDirectories(Objects.requireNonNull(kept.getParent()), OwnerOnly.directory());
            AtomicFile.rename(backup, kept);
            return kept.toString();
        } catch (BackupException | IOException e) {
            throw cannotChange();
        }
    }

    @Override
    public void discard(StreamId stream) throws QueryFault {
        try {
            if (hasDirectory()) {
                AtomicFile.delete(storedOf(stream).directory());
            }
        } catch (BackupException | IOException e) {
            throw cannotChange();
        }
    }

    @Override
    public synchronized void discardAll() throws QueryFault {
        close();
        try {
            if (hasDirectory()) {
                AtomicFile.delete(Path.of(directoryName));
            }
        } catch (IOException e) {
            throw cannotChange();
        }
    }

    private QueryFault cannotChange() {
        return QueryFault.lost(
                Messages.format("cannot change the backups in `%s`: check its permissions", directoryName));
    }

    private synchronized BackupDirectory open() throws BackupException {
        if (directory == null) {
            directory = BackupDirectory.open(directoryName);
        }
        return directory;
    }

    /** Restores a stream with the configuration that the changes give it. */
    Call.Reply restore(SiteName site, StreamAction.RestoreStream action, StreamChanges changes, Cluster.Sending sending)
            throws QueryFault {
        StoredBackup.Verified backup = Objects.requireNonNull(verified.get(action.stream()));
        String config = changes.restoredConfig(action.stream(), backup.file().configJson());
        var asMirror = new StoredBackup.Verified(
                backup.directory(),
                backup.archive(),
                new BackupFile(
                        (ObjectNode) JsonText.parseOrMissing(config),
                        backup.file().state()),
                Optional.empty(),
                backup.contents(),
                backup.sha256());
        Call.Reply reply = ApplyBackups.restore(
                asMirror,
                action,
                connections.accounts(site).transfer(action.stream().account()),
                sending);
        if (reply.mayHaveSucceeded()) {
            restored.add(action.stream());
        }
        return reply;
    }

    /** Deletes the backups that were restored, and unlocks the directory. The others stay for a resumed run. */
    @Override
    public synchronized void close() {
        if (directory != null) {
            for (StreamId stream : restored) {
                try {
                    AtomicFile.delete(
                            directory.backupOf(stream.account(), stream.name()).directory());
                } catch (IOException e) {
                    // The end of the demotion deletes it, or reports the failure.
                }
            }
            directory.close();
            directory = null;
            restored.clear();
            verified.clear();
        }
    }
}
