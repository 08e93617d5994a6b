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
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.StreamChanges;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamAction;
import io.stretchc.recovery.steps.StreamId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The backups from which former origins are restored as mirrors. They are deleted once they are restored. */
final class DemotionBackups implements AutoCloseable {
    private static final StreamBackups.Settings SETTINGS =
            new StreamBackups.Settings(128 << 10, 8 << 20, Duration.ofSeconds(30));

    private final SiteConnections connections;
    private final Clock clock;
    private final String directoryName;
    private final Map<StreamId, StoredBackup.Verified> verified = new ConcurrentHashMap<>();
    private @Nullable BackupDirectory directory;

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
            BackupManifest.Outcome outcome = new StreamBackups(opened, connections.accounts(site), clock::now, SETTINGS)
                    .backUp(target, Transfer.Scope.MESSAGES_ONLY, bytes -> {});
            if (outcome instanceof BackupManifest.Outcome.Failed failed) {
                throw QueryFault.lost(Messages.format("cannot back up stream `%s`: %s", stream, failed.reason()));
            }
            StoredBackup.Verified backup =
                    opened.backupOf(stream.account(), stream.name()).verify();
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
        } catch (BackupException e) {
            throw QueryFault.lost(e.getMessage());
        }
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
        return ApplyBackups.restore(
                asMirror,
                action,
                connections.accounts(site).transfer(action.stream().account()),
                sending);
    }

    /** Deletes all backups. The primary has every message that they have. */
    @Override
    public synchronized void close() {
        if (directory != null) {
            directory.close();
            try {
                AtomicFile.delete(directory.root());
            } catch (IOException e) {
                // The next run replaces what is left.
            }
            directory = null;
            verified.clear();
        }
    }
}
