package io.stretchc.backups.store;

import io.stretchc.backups.archive.Contents;
import io.stretchc.backups.archive.DamagedArchiveException;
import io.stretchc.backups.codec.BackupCodec;
import io.stretchc.backups.codec.BackupFile;
import io.stretchc.backups.codec.StreamLook;
import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.backups.manifest.BackupManifest.FileSum;
import io.stretchc.backups.manifest.BackupManifest.Outcome;
import io.stretchc.backups.store.Transfer.Scope;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.hash.Sha256;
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

/**
 * Makes backups of streams, each complete or not at all. A backup is written beside its place, checked to its end while
 * it arrives, compared with the file once that is on disk, and only then moved into place. If there is a complete
 * backup of a stream that has not changed since, it is kept, so that a run that was interrupted continues where it
 * stopped. Memory holds only the pieces under way and a few that are being checked.
 *
 * <p>A server makes the archive on the leader of the stream (2.9.10 to 2.15.1), and gives up if no acknowledgement
 * arrives for 2 to 5 s. From 2.15 on it reports this; earlier servers just stop, which shows in the end of the archive.
 */
public record StreamBackups(BackupDirectory directory, Accounts accounts, InstantSource clock, Settings settings) {
    private static final int TRIES = 3;
    private static final String ARRIVING = "arriving";

    /**
     * The settings for receiving archives.
     *
     * @param chunk size of a piece in bytes
     * @param window number of bytes that may be under way for one stream
     * @param quiet how long to wait for the next piece
     */
    public record Settings(int chunk, int window, Duration quiet) {
        private static final int MOST_BEHIND = 4 << 20;

        /** Bytes that arrived and are not read yet. */
        int behind() {
            return Math.max(2 * chunk, Math.min(window, MOST_BEHIND));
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
     * Makes a backup of a stream.
     *
     * @param progress receives the number of unpacked bytes of messages that have arrived since its last call
     */
    public Outcome take(Target target, LongConsumer progress) throws QueryFault, BackupException {
        String last = "";
        for (int i = 0; i < TRIES; i++) {
            try {
                return once(target, i, progress);
            } catch (TransferException e) {
                last = String.valueOf(e.getMessage());
                if (!e.passing()) {
                    break;
                }
            } catch (DamagedArchiveException e) {
                last = "the archive " + e.getMessage();
            } catch (IOException e) {
                throw new BackupException("The disk is full or cannot be written to.");
            }
        }
        return new Outcome.Failed(last);
    }

    private Outcome once(Target target, int failedAttempts, LongConsumer progress)
            throws QueryFault, TransferException, BackupException, DamagedArchiveException, IOException {
        Optional<StreamLook.Seen> seen = seen(target);
        Optional<BackupManifest> former = directory.whole(target.account(), target.stream());
        if (former.isPresent()
                && seen.isPresent()
                && former.get().live().equals(seen.get().fingerprint())
                && former.get().cluster().equals(target.cluster())) {
            progress.accept(former.get().state().bytes());
            return new Outcome.Unchanged(former.get());
        }
        var consumers = new SavedConsumers(seen, target.consumers());
        // From 2.15 on, one consumer that does not respond fails the whole archive.
        boolean consumersMayBlock = ServerFact.ARCHIVES_BY_MESSAGE.isTrueFor(target.version())
                && (seen.isEmpty() || consumers.anyUnreachable());
        Scope scope = failedAttempts > 0 && consumersMayBlock ? Scope.MESSAGES_ONLY : Scope.MESSAGES_AND_CONSUMERS;
        Path fresh = directory.fresh(target.account(), target.stream());
        var taken = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        String answer;
        Arrival.Arrived archive;
        try (var arrival = new Arrival(fresh.resolve(ARRIVING), settings.behind(), progress)) {
            answer = accounts.transfer(target.account())
                    .snapshot(target.stream(), scope, settings.chunk(), settings.window(), settings.quiet(), arrival);
            archive = arrival.end();
        }
        BackupFile file = BackupFile.read(answer)
                .orElseThrow(() -> new TransferException(false, "the server gave an unknown answer"));
        Contents contents = archive.contents();
        Files.move(fresh.resolve(ARRIVING), fresh.resolve(contents.format().file()));
        String text = file.text();
        write(fresh.resolve(StoredBackup.FILE), text);
        former.filter(old -> old.cluster().equals(target.cluster()))
                .filter(old -> old.state().lastSequence() <= file.counts().lastSequence())
                .ifPresent(old -> consumers.keepUnreachable(old.consumers()));
        var manifest = new BackupManifest(
                target.account(),
                target.stream(),
                target.cluster(),
                target.version(),
                contents.format(),
                taken,
                file.counts(),
                seen.map(StreamLook.Seen::fingerprint).orElse(""),
                List.of(
                        sum(StoredBackup.FILE, text),
                        new FileSum(contents.format().file(), archive.bytes(), archive.sha256())),
                file.settings(),
                consumers.all(),
                consumers.unreachable(contents.consumers()));
        write(fresh.resolve(StoredBackup.MANIFEST), new BackupCodec().text(manifest));
        directory.publish(target.account(), target.stream());
        return new Outcome.Made(manifest);
    }

    /** Without a meta leader, STREAM.INFO fails (503/10008), but the archive can still be made. */
    private Optional<StreamLook.Seen> seen(Target target) throws QueryFault {
        return new StreamLook(accounts.query(target.account())).seen(target.stream());
    }

    private static FileSum sum(String name, String text) {
        return new FileSum(name, text.getBytes(StandardCharsets.UTF_8).length, Sha256.hex(text));
    }

    private static void write(Path path, String text) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            Channels.newOutputStream(channel).write(text.getBytes(StandardCharsets.UTF_8));
            channel.force(true);
        }
    }
}
