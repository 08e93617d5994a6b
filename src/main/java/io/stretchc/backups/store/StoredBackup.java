package io.stretchc.backups.store;

import io.stretchc.backups.archive.Contents;
import io.stretchc.backups.archive.DamagedArchiveException;
import io.stretchc.backups.archive.StreamArchive;
import io.stretchc.backups.codec.BackupCodec;
import io.stretchc.backups.codec.BackupFile;
import io.stretchc.backups.manifest.ArchiveFormat;
import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.backups.manifest.BackupManifest.FileSum;
import io.stretchc.cluster.observe.JetStreamError;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.system.FileHash;
import io.stretchc.platform.system.InputFile;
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

/**
 * The directory of one backup. It contains {@code backup.json} and {@code stream.tar.s2} or {@code stream.arc.s2}, as
 * the {@code nats} CLI writes and reads them, and a manifest if this program made it. The CLI ignores the manifest.
 */
public record StoredBackup(Path directory) {
    /** Configuration and state. */
    public static final String FILE = "backup.json";
    /** The file name of the manifest. */
    public static final String MANIFEST = "stretchc.json";

    private static final List<String> ARCHIVES = List.of(ArchiveFormat.TAR.file(), ArchiveFormat.MESSAGES.file());

    private static final int LARGEST_TEXT = 16 << 20;
    private static final int PIECE = 1 << 16;
    private static final Duration UNPACKING = Duration.ofMinutes(5);
    private static final long SLOWEST_BYTES_PER_SECOND = 2_000_000;

    /**
     * A complete backup that was read to its end.
     *
     * @param manifest null if another program made the backup
     * @param sha256 digest of its archive
     */
    public record Whole(
            Path directory,
            Path archive,
            BackupFile file,
            Optional<BackupManifest> manifest,
            Contents contents,
            String sha256) {
        /** Why servers of a release cannot restore it; empty if they can. */
        public Optional<String> refusal(ServerVersion version) {
            return contents.format().restoredBy(version)
                    ? Optional.empty()
                    : Optional.of(Messages.text("""
                    The backup in `%s` was made by nats-server 2.15 or later, and nats-server %s cannot read that
                    format.""", directory, version));
        }

        /**
         * Restores the stream: sends the whole archive, and waits until the server has unpacked it. The server creates the
         * stream when the whole archive has arrived (a tar) or while it arrives (from 2.15 on), and deletes it again if the
         * transfer ends early or no piece arrives for some seconds. The other replicas follow later.
         *
         * @param tags placement tags to use instead of the former ones; empty to keep them
         * @param replicas number of replicas; 0 to keep it
         * @param progress receives the number of bytes that the server took
         */
        public void restore(Transfer transfer, List<String> tags, int replicas, LongConsumer progress)
                throws TransferException, IOException {
            Duration patience = UNPACKING.plusSeconds(Math.max(0, file.counts().bytes()) / SLOWEST_BYTES_PER_SECOND);
            try (InputStream in = new BufferedInputStream(Files.newInputStream(archive), PIECE)) {
                String answer = transfer.restore(file.stream(), file.request(tags, replicas), patience, most -> {
                    byte[] piece = in.readNBytes(most);
                    progress.accept(piece.length);
                    return piece;
                });
                Optional<String> fault = JetStreamError.in(answer);
                if (fault.isPresent()) {
                    throw new TransferException(false, fault.get());
                }
            }
        }
    }

    /** Returns whether the directory looks like a backup, complete or not. */
    public boolean there() {
        return Files.isRegularFile(directory.resolve(FILE), LinkOption.NOFOLLOW_LINKS)
                || !archives().isEmpty()
                || Files.isRegularFile(directory.resolve(MANIFEST), LinkOption.NOFOLLOW_LINKS);
    }

    /** The manifest, without a look at the other files; null if there is none. A damaged one is a fault. */
    public Optional<BackupManifest> manifest() throws BackupException {
        Path path = directory.resolve(MANIFEST);
        if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        BackupCodec.Reading reading = new BackupCodec().read(text(path));
        if (reading instanceof BackupCodec.Reading.Good good) {
            return Optional.of(good.manifest());
        }
        throw fault("Its manifest " + MANIFEST + " " + ((BackupCodec.Reading.Bad) reading).why() + ".");
    }

    /** The configuration and state, without a look at the other files. */
    public BackupFile file() throws BackupException {
        Path path = directory.resolve(FILE);
        if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            throw fault("It lacks the file " + FILE + ".");
        }
        return BackupFile.read(text(path))
                .orElseThrow(() -> fault("Its file " + FILE + " is not in the format of the nats CLI."));
    }

    /** Returns whether the files have the size and checksum of the manifest; the archive is not unpacked. */
    public boolean intact(BackupManifest manifest) {
        try {
            against(manifest, file(), true);
            return true;
        } catch (BackupException | IOException e) {
            return false;
        }
    }

    /**
     * Reads the whole backup once: compares the files with the manifest, if there is one, and reads the archive to its
     * end. Changes nothing.
     */
    public Whole check() throws BackupException {
        Optional<BackupManifest> manifest = manifest();
        BackupFile file = file();
        List<Path> archives = archives();
        if (archives.size() != 1) {
            throw fault(
                    archives.isEmpty()
                            ? "It has no archive, neither " + ArchiveFormat.TAR.file() + " nor "
                                    + ArchiveFormat.MESSAGES.file() + "."
                            : "It has two archives, so one of them must belong to another backup.");
        }
        Path archive = archives.get(0);
        try {
            if (manifest.isPresent()) {
                against(manifest.get(), file, false); // the archive is hashed while it is read
            }
            return read(archive, file, manifest);
        } catch (IOException e) {
            throw fault("It cannot be read. Check its permissions and the disk.");
        }
    }

    /** Reads the archive once to its end, for its content and its checksum. */
    private Whole read(Path archive, BackupFile file, Optional<BackupManifest> manifest)
            throws BackupException, IOException {
        MessageDigest digest = Sha256.begin();
        try (var in = new DigestInputStream(new BufferedInputStream(Files.newInputStream(archive), PIECE), digest)) {
            Contents contents = null;
            BackupException damage = null;
            try {
                contents = StreamArchive.check(in);
            } catch (DamagedArchiveException e) {
                damage = fault("Its archive " + name(archive) + " " + e.getMessage() + ".");
            }
            in.transferTo(OutputStream.nullOutputStream());
            String hash = Sha256.hex(digest);
            if (manifest.isPresent() && !names(manifest.get(), archive, hash)) {
                throw changed(name(archive));
            }
            if (contents == null) {
                throw Objects.requireNonNull(damage);
            }
            return new Whole(directory, archive, file, manifest, counted(contents, file), hash);
        }
    }

    /** Returns whether the manifest has this checksum for a file, or has none for it. */
    private static boolean names(BackupManifest manifest, Path path, String hash) {
        return manifest.files().stream()
                .filter(f -> f.name().equals(name(path)))
                .allMatch(f -> f.sha256().equals(hash));
    }

    /**
     * Compares the files with the manifest.
     *
     * @param archive whether to compare the checksum of the archive, too
     */
    private void against(BackupManifest manifest, BackupFile file, boolean archive)
            throws BackupException, IOException {
        for (FileSum sum : manifest.files()) {
            if (!sum.name().equals(FILE) && !ARCHIVES.contains(sum.name())) {
                throw fault("Its manifest names a file that does not belong to a backup.");
            }
            Path path = directory.resolve(sum.name());
            long size = Files.isRegularFile(path) ? Files.size(path) : 0;
            if (size != sum.bytes()) {
                throw fault("Its file " + sum.name() + " has " + size + " bytes instead of " + sum.bytes()
                        + ": it is cut off, or was replaced.");
            }
            if ((archive || sum.name().equals(FILE)) && !FileHash.of(path).equals(sum.sha256())) {
                throw changed(sum.name());
            }
        }
        if (manifest.files().size() != 2 || !manifest.stream().equals(file.stream())) {
            throw fault("Its manifest belongs to another backup.");
        }
    }

    private BackupException changed(String name) {
        return fault("Its file " + name + " was changed after it was written: its SHA-256 differs.");
    }

    private Contents counted(Contents contents, BackupFile file) throws BackupException {
        if (contents.messages() >= 0
                && contents.lastSequence() > 0
                && file.counts().messages() > 0
                && contents.messages() < file.counts().messages()
                && contents.lastSequence() < file.counts().lastSequence()) {
            throw fault("Its archive holds " + contents.messages() + " messages, but " + FILE + " says "
                    + file.counts().messages() + ".");
        }
        return contents;
    }

    private List<Path> archives() {
        return ARCHIVES.stream()
                .map(directory::resolve)
                .filter(p -> Files.isRegularFile(p, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    private String text(Path path) throws BackupException {
        try {
            InputFile.checkOwn(path);
            return new String(InputFile.read(path, LARGEST_TEXT), StandardCharsets.UTF_8);
        } catch (InputFile.Unreadable e) {
            throw fault("Its file " + path.getFileName() + " cannot be read: " + e.why() + ".");
        }
    }

    private BackupException fault(String why) {
        return new BackupException("The backup in " + Messages.of(directory) + " cannot be used. " + why);
    }
}
