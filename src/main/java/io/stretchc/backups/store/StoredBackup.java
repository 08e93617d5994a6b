package io.stretchc.backups.store;

import io.stretchc.backups.archive.ArchiveContents;
import io.stretchc.backups.archive.DamagedArchiveException;
import io.stretchc.backups.archive.StreamArchive;
import io.stretchc.backups.codec.BackupCodec;
import io.stretchc.backups.codec.BackupFile;
import io.stretchc.backups.manifest.ArchiveFormat;
import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.backups.manifest.BackupManifest.FileChecksum;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.system.FileHash;
import io.stretchc.platform.system.InputFile;
import io.stretchc.platform.text.Messages;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of one backup. It contains {@code backup.json} and {@code stream.tar.s2} or {@code stream.arc.s2}, as
 * the {@code nats} CLI writes and reads them, and a manifest if stretchc created it. The CLI ignores the manifest.
 */
public record StoredBackup(Path directory) {
    /** The name of the {@link BackupFile}. */
    public static final String BACKUP_JSON = "backup.json";

    public static final String MANIFEST = "stretchc.json";

    private static final Logger LOG = LoggerFactory.getLogger(StoredBackup.class);
    private static final List<String> ARCHIVE_NAMES =
            List.of(ArchiveFormat.TAR.fileName(), ArchiveFormat.MESSAGES.fileName());

    private static final int MAX_TEXT_BYTES = 16 << 20;
    private static final int BUFFER_BYTES = 1 << 16;
    private static final Duration UNPACK_TIMEOUT = Duration.ofMinutes(5);
    private static final long SLOWEST_BYTES_PER_SECOND = 2_000_000;

    /**
     * A backup that was read to its end and found complete.
     *
     * @param manifest empty if another program created the backup
     * @param sha256 the digest of the archive
     */
    public record Verified(
            Path directory,
            Path archive,
            BackupFile file,
            Optional<BackupManifest> manifest,
            ArchiveContents contents,
            String sha256) {
        /** Returns why a server version cannot restore the backup; empty if it can. */
        public Optional<String> findRestoreObstacle(ServerVersion version) {
            return contents.format().isRestorableBy(version)
                    ? Optional.empty()
                    : Optional.of(Messages.format("""
                    Backup `%s` needs nats-server 2.15 or later, but the cluster runs %s.""", directory, version));
        }

        /**
         * Sends the archive, and waits until the server has unpacked it. The server creates the stream after the
         * archive has arrived (a tar) or while it arrives (from 2.15 on). It deletes the stream again if the transfer
         * ends early or stalls for a few seconds. The other replicas catch up later.
         *
         * @param tags the placement tags to use; empty to keep the saved ones
         * @param cluster the cluster to use; null to keep the saved one
         * @param replicas the number of replicas; 0 to keep the saved one
         * @param progress receives the size of each chunk that is sent
         */
        public void restore(
                Transfer transfer, List<String> tags, @Nullable String cluster, int replicas, LongConsumer progress)
                throws TransferException, IOException {
            LOG.debug("Restoring stream {} from {}", file.stream(), archive);
            try (InputStream in = new BufferedInputStream(Files.newInputStream(archive), BUFFER_BYTES)) {
                send(transfer, file, file.restoreRequest(tags, cluster, replicas), maxBytes -> {
                    byte[] chunk = in.readNBytes(maxBytes);
                    progress.accept(chunk.length);
                    return chunk;
                });
                LOG.debug("The server has restored stream {}", file.stream());
            }
        }
    }

    /** Sends an archive, and gives the server time to unpack it. */
    static void send(Transfer transfer, BackupFile file, String request, Transfer.Source archive)
            throws TransferException, IOException {
        Duration unpackTimeout =
                UNPACK_TIMEOUT.plusSeconds(Math.max(0, file.counts().bytes()) / SLOWEST_BYTES_PER_SECOND);
        Optional<JetStreamApiError> error =
                JetStreamApiError.parse(transfer.restore(file.stream(), request, unpackTimeout, archive));
        if (error.isPresent()) {
            throw TransferException.permanent(error.get());
        }
    }

    /** Returns whether the directory looks like a backup, complete or not. */
    public boolean exists() {
        return Files.isRegularFile(directory.resolve(BACKUP_JSON), LinkOption.NOFOLLOW_LINKS)
                || !findArchives().isEmpty()
                || Files.isRegularFile(directory.resolve(MANIFEST), LinkOption.NOFOLLOW_LINKS);
    }

    /**
     * Reads only the manifest; empty if there is none.
     *
     * @throws BackupException if it is damaged
     */
    public Optional<BackupManifest> manifest() throws BackupException {
        Path path = directory.resolve(MANIFEST);
        if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        BackupCodec.Reading reading = new BackupCodec().read(readText(path));
        if (reading instanceof BackupCodec.Reading.Good good) {
            return Optional.of(good.manifest());
        }
        throw unusable(
                BackupDefect.DAMAGED_MANIFEST,
                "the manifest " + MANIFEST + " " + ((BackupCodec.Reading.Bad) reading).reason());
    }

    /** Reads only {@code backup.json}. */
    public BackupFile file() throws BackupException {
        Path path = directory.resolve(BACKUP_JSON);
        if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            throw unusable(BackupDefect.NO_BACKUP_JSON, BACKUP_JSON + " is missing");
        }
        return BackupFile.read(readText(path))
                .orElseThrow(() -> unusable(
                        BackupDefect.MALFORMED_BACKUP_JSON, BACKUP_JSON + " is not in the format of the nats CLI"));
    }

    /** Returns whether all files have the size and the checksum in the manifest. The archive is not decompressed. */
    public boolean isIntact(BackupManifest manifest) {
        try {
            checkAgainstManifest(manifest, file(), name -> true);
            return true;
        } catch (BackupException | IOException e) {
            return false;
        }
    }

    /**
     * Verifies the backup in one pass: compares the files with the manifest, if there is one, and reads the archive to
     * its end.
     */
    public Verified verify() throws BackupException {
        Optional<BackupManifest> manifest = manifest();
        BackupFile file = file();
        List<Path> archives = findArchives();
        if (archives.isEmpty()) {
            throw unusable(
                    BackupDefect.NO_ARCHIVE, "the archive (" + String.join(" or ", ARCHIVE_NAMES) + ") is missing");
        }
        if (archives.size() > 1) {
            throw unusable(BackupDefect.TWO_ARCHIVES, "it contains two archives, so one is from another backup");
        }
        Path archive = archives.get(0);
        try {
            if (manifest.isPresent()) {
                checkAgainstManifest(
                        manifest.get(), file, BACKUP_JSON::equals); // The archive is hashed while it is read.
            }
            return readArchive(archive, file, manifest);
        } catch (IOException e) {
            throw unusable(BackupDefect.UNREADABLE, "it is not readable; check its permissions and the disk");
        }
    }

    /** Verifies and hashes the archive. A wrong checksum is reported in preference to the damage that it explains. */
    private Verified readArchive(Path archive, BackupFile file, Optional<BackupManifest> manifest)
            throws BackupException, IOException {
        MessageDigest digest = Sha256.newDigest();
        try (var in =
                new DigestInputStream(new BufferedInputStream(Files.newInputStream(archive), BUFFER_BYTES), digest)) {
            ArchiveContents contents = null;
            BackupException damage = null;
            try {
                contents = StreamArchive.check(in);
            } catch (DamagedArchiveException e) {
                damage = unusable(BackupDefect.DAMAGED_ARCHIVE, fileName(archive) + " " + e.getMessage());
            }
            in.transferTo(OutputStream.nullOutputStream());
            String hash = Sha256.hex(digest);
            if (manifest.isPresent() && !matchesChecksum(manifest.get(), archive, hash)) {
                throw checksumMismatch(fileName(archive));
            }
            if (contents == null) {
                throw Objects.requireNonNull(damage);
            }
            return new Verified(directory, archive, file, manifest, checkMessageCount(contents, file), hash);
        }
    }

    /** Returns whether the manifest has this checksum for a file, or has none for it. */
    private static boolean matchesChecksum(BackupManifest manifest, Path path, String hash) {
        return manifest.files().stream()
                .filter(f -> f.name().equals(fileName(path)))
                .allMatch(f -> f.sha256().equals(hash));
    }

    /**
     * Compares the sizes of all files with the manifest, and the checksums of some.
     *
     * @param isHashed selects by name the files whose checksum is compared
     */
    private void checkAgainstManifest(BackupManifest manifest, BackupFile file, Predicate<String> isHashed)
            throws BackupException, IOException {
        for (FileChecksum checksum : manifest.files()) {
            if (!checksum.name().equals(BACKUP_JSON) && !ARCHIVE_NAMES.contains(checksum.name())) {
                throw unusable(BackupDefect.FOREIGN_MANIFEST, "the manifest lists a file that is not part of a backup");
            }
            Path path = directory.resolve(checksum.name());
            long size = Files.isRegularFile(path) ? Files.size(path) : 0;
            if (size != checksum.bytes()) {
                throw unusable(
                        BackupDefect.WRONG_SIZE,
                        checksum.name() + " was truncated or replaced (" + size + " bytes, expected " + checksum.bytes()
                                + ")");
            }
            if (isHashed.test(checksum.name()) && !FileHash.of(path).equals(checksum.sha256())) {
                throw checksumMismatch(checksum.name());
            }
        }
        if (manifest.files().size() != 2 || !manifest.stream().equals(file.stream())) {
            throw unusable(BackupDefect.FOREIGN_MANIFEST, "the manifest belongs to another backup");
        }
    }

    private BackupException checksumMismatch(String name) {
        return unusable(BackupDefect.WRONG_CHECKSUM, name + " was modified or is corrupt (SHA-256 mismatch)");
    }

    /**
     * Rejects an archive that has fewer messages, and ends earlier, than the stream did. A tar has no counts to
     * compare.
     */
    private ArchiveContents checkMessageCount(ArchiveContents contents, BackupFile file) throws BackupException {
        if (contents.messages() >= 0
                && contents.lastSequence() > 0
                && file.counts().messages() > 0
                && contents.messages() < file.counts().messages()
                && contents.lastSequence() < file.counts().lastSequence()) {
            throw unusable(
                    BackupDefect.MESSAGES_MISSING,
                    "the archive has " + contents.messages() + " messages, but " + BACKUP_JSON + " lists "
                            + file.counts().messages());
        }
        return contents;
    }

    private List<Path> findArchives() {
        return ARCHIVE_NAMES.stream()
                .map(directory::resolve)
                .filter(p -> Files.isRegularFile(p, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    private static String fileName(Path path) {
        return String.valueOf(path.getFileName());
    }

    private String readText(Path path) throws BackupException {
        try {
            InputFile.checkRegularFile(path);
            return new String(InputFile.read(path, MAX_TEXT_BYTES), StandardCharsets.UTF_8);
        } catch (InputFile.UnreadableException e) {
            throw unusable(BackupDefect.UNREADABLE, "cannot read " + path.getFileName() + " (" + e.reason() + ")");
        }
    }

    private BackupException unusable(BackupDefect defect, String explanation) {
        return new BackupException(
                defect, "Backup " + Messages.quote(directory) + " is unusable: " + explanation + ".");
    }
}
