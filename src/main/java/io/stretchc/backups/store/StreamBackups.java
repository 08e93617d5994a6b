package io.stretchc.backups.store;

import io.stretchc.backups.archive.ArchiveContents;
import io.stretchc.backups.archive.DamagedArchiveException;
import io.stretchc.backups.codec.BackupCodec;
import io.stretchc.backups.codec.BackupFile;
import io.stretchc.backups.codec.StreamInspector;
import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.backups.manifest.BackupManifest.FileChecksum;
import io.stretchc.backups.manifest.BackupManifest.Outcome;
import io.stretchc.backups.store.Transfer.Scope;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ServerFact;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backs up streams, each completely or not at all. A backup is written to a staging directory, verified while it
 * arrives, and only then moved into place. A complete backup of a stream that has not changed since is kept, so an
 * interrupted run continues where it stopped. Only the chunks in flight and those being verified are in memory.
 *
 * <p>The stream's leader writes the archive (2.9.10 to 2.15.1), and gives up if it gets no ack for 2 to 5 s. From 2.15
 * on it reports that. Earlier versions just stop, which shows as a truncated archive.
 */
public record StreamBackups(BackupDirectory directory, Accounts accounts, InstantSource clock, Settings settings) {
    private static final Logger LOG = LoggerFactory.getLogger(StreamBackups.class);
    private static final int MAX_ATTEMPTS = 3;
    private static final String INCOMING_FILE = "arriving";

    /**
     * The settings for receiving archives.
     *
     * @param windowBytes how many unacknowledged bytes a server may send for one stream
     * @param chunkTimeout how long to wait for the next chunk
     */
    public record Settings(int chunkBytes, int windowBytes, Duration chunkTimeout) {
        private static final int MAX_VERIFICATION_LAG_BYTES = 4 << 20;

        /** Returns how many received bytes may wait for their verification. */
        int verificationLagBytes() {
            return Math.max(2 * chunkBytes, Math.min(windowBytes, MAX_VERIFICATION_LAG_BYTES));
        }
    }

    /**
     * A stream to back up.
     *
     * @param consumers its consumers as the servers report them, for those that the JetStream API does not list
     */
    public record Target(
            String account, String stream, String cluster, ServerVersion version, List<ConsumerState> consumers) {}

    /**
     * Backs up a stream, with up to three attempts.
     *
     * @param progress receives the number of decompressed bytes that have arrived since its last call
     */
    public Outcome backUp(Target target, LongConsumer progress) throws QueryFault, BackupException {
        return backUp(target, Scope.MESSAGES_AND_CONSUMERS, progress);
    }

    /** Backs up a stream, and leaves its consumers out of the archive if the scope says so. */
    public Outcome backUp(Target target, Scope scope, LongConsumer progress) throws QueryFault, BackupException {
        String lastFailure = "";
        for (int failedAttempts = 0; failedAttempts < MAX_ATTEMPTS; failedAttempts++) {
            try {
                return attemptBackup(target, scope, failedAttempts, progress);
            } catch (TransferException e) {
                lastFailure = String.valueOf(e.getMessage());
                logFailure(target, failedAttempts, lastFailure);
                if (!e.isRetryable()) {
                    break;
                }
            } catch (DamagedArchiveException e) {
                lastFailure = "the archive " + e.getMessage();
                logFailure(target, failedAttempts, lastFailure);
            } catch (IOException e) {
                throw new BackupException("cannot write the backup to " + Messages.quote(directory.root())
                        + "\n\nCheck that the disk is writable and has free space.");
            }
        }
        return new Outcome.Failed(lastFailure);
    }

    private Outcome attemptBackup(Target target, Scope wanted, int failedAttempts, LongConsumer progress)
            throws QueryFault, TransferException, BackupException, DamagedArchiveException, IOException {
        Optional<StreamInspector.Inspection> inspection = inspect(target);
        Optional<BackupManifest> previous = directory.intactManifest(target.account(), target.stream());
        if (previous.isPresent()
                && inspection.isPresent()
                && previous.get().fingerprint().equals(inspection.get().fingerprint())
                && previous.get().cluster().equals(target.cluster())) {
            progress.accept(previous.get().state().bytes());
            LOG.debug("{}/{} is unchanged since its last backup", target.account(), target.stream());
            return new Outcome.Unchanged(previous.get());
        }
        var consumers = new SavedConsumers(inspection, target.consumers());
        // From 2.15 on, one consumer that does not respond fails the whole archive.
        boolean consumersMayBlock = ServerFact.ARCHIVES_BY_MESSAGE.isTrueFor(target.version())
                && (inspection.isEmpty() || consumers.hasUnreachable());
        Scope scope = failedAttempts > 0 && consumersMayBlock ? Scope.MESSAGES_ONLY : wanted;
        LOG.debug("Requesting the archive of {}/{} with scope {}", target.account(), target.stream(), scope);
        Path staging = directory.createStaging(target.account(), target.stream());
        var createdAt = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        String response;
        IncomingArchive.Received archive;
        try (var incoming =
                new IncomingArchive(staging.resolve(INCOMING_FILE), settings.verificationLagBytes(), progress)) {
            response = accounts.transfer(target.account())
                    .snapshot(
                            target.stream(),
                            scope,
                            settings.chunkBytes(),
                            settings.windowBytes(),
                            settings.chunkTimeout(),
                            incoming);
            archive = incoming.finish();
        }
        BackupFile file = BackupFile.read(response)
                .orElseThrow(() -> TransferException.permanent("unexpected response from the server"));
        ArchiveContents contents = archive.contents();
        Files.move(
                staging.resolve(INCOMING_FILE),
                staging.resolve(contents.format().fileName()));
        String text = file.text();
        writeDurably(staging.resolve(StoredBackup.BACKUP_JSON), text);
        // A lower last sequence means that the stream was recreated, and the old consumers are not its own.
        previous.filter(old -> old.cluster().equals(target.cluster()))
                .filter(old -> old.state().lastSequence() <= file.counts().lastSequence())
                .ifPresent(old -> consumers.keepUnreachable(old.consumers()));
        var manifest = new BackupManifest(
                target.account(),
                target.stream(),
                target.cluster(),
                target.version(),
                contents.format(),
                createdAt,
                file.counts(),
                inspection.map(StreamInspector.Inspection::fingerprint).orElse(""),
                List.of(
                        checksumOf(StoredBackup.BACKUP_JSON, text),
                        new FileChecksum(contents.format().fileName(), archive.bytes(), archive.sha256())),
                file.configJson(),
                consumers.all(),
                consumers.unreachable(contents.consumers()));
        writeDurably(staging.resolve(StoredBackup.MANIFEST), new BackupCodec().text(manifest));
        directory.publish(target.account(), target.stream());
        LOG.debug(
                "Backed up {}/{}: {} bytes, SHA-256 {}",
                target.account(),
                target.stream(),
                archive.bytes(),
                archive.sha256());
        return new Outcome.Created(manifest);
    }

    /** Without a meta leader, STREAM.INFO fails (503/10008), but the archive can still be made. */
    private Optional<StreamInspector.Inspection> inspect(Target target) throws QueryFault {
        return new StreamInspector(accounts.query(target.account())).inspect(target.stream());
    }

    private static FileChecksum checksumOf(String name, String text) {
        return new FileChecksum(name, text.getBytes(StandardCharsets.UTF_8).length, Sha256.hex(text));
    }

    private static void writeDurably(Path path, String text) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            Channels.newOutputStream(channel).write(text.getBytes(StandardCharsets.UTF_8));
            channel.force(/* metaData= */ true);
        }
    }

    private static void logFailure(Target target, int earlierFailures, String reason) {
        LOG.debug(
                "Attempt {} to back up {}/{} failed: {}",
                earlierFailures + 1,
                target.account(),
                target.stream(),
                reason);
    }
}
