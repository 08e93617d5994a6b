package io.stretchc.backups.store;

import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.backups.manifest.DirectoryName;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.OwnerOnly;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A locked directory of backups. It has a subdirectory for each account, as {@code nats account backup} creates them,
 * and in that one for each stream. An unfinished backup is kept in {@code .partial}, where no tool mistakes it for a
 * backup, and is moved into place once it is on disk.
 */
public record BackupDirectory(Path root, FileChannel lock) implements AutoCloseable {
    /** The subdirectory for unfinished backups. */
    static final String PARTIAL = ".partial";

    private static final String PREVIOUS = "former";
    private static final String STAGING = "fresh";

    /** Locks a directory, and creates it if it does not exist. */
    public static BackupDirectory open(String name) throws BackupException {
        try {
            Path root = Path.of(name);
            Files.createDirectories(root.resolve(PARTIAL), OwnerOnly.directory());
            FileChannel lock = OwnerOnly.tryLock(root.resolve(PARTIAL).resolve("lock"))
                    .orElseThrow(() -> new BackupException("another backup is running in " + Messages.quote(name)
                            + "\n\nWait for it to finish, then run this command again."));
            return new BackupDirectory(root, lock);
        } catch (IOException | InvalidPathException e) {
            throw new BackupException(
                    "cannot write to directory " + Messages.quote(name) + "\n\nCheck the path and its permissions.");
        }
    }

    /** Returns the backup of a stream, which need not exist. */
    public StoredBackup backupOf(String account, String stream) {
        return new StoredBackup(root.resolve(DirectoryName.encode(account)).resolve(DirectoryName.encode(stream)));
    }

    /**
     * Returns the manifest of a stream's backup, if the files match it. If an interrupted run has moved the backup
     * aside in order to replace it, it is moved back first.
     */
    public Optional<BackupManifest> intactManifest(String account, String stream) throws BackupException {
        StoredBackup stored = backupOf(account, stream);
        try {
            Path previous = partialDirectory(account, stream).resolve(PREVIOUS);
            if (Files.exists(previous) && !Files.exists(stored.directory())) {
                Files.createDirectories(parent(stored.directory()), OwnerOnly.directory());
                AtomicFile.rename(previous, stored.directory());
            }
        } catch (IOException e) {
            throw new BackupException("cannot recover the previous backup " + Messages.quote(stored.directory())
                    + "\n\nAn interrupted run moved it to " + Messages.quote(root.resolve(PARTIAL))
                    + ". Check the permissions of both directories.");
        }
        try {
            return stored.manifest().filter(stored::isIntact);
        } catch (BackupException e) {
            return Optional.empty(); // A damaged backup is replaced.
        }
    }

    /** Creates an empty directory in which a new backup is written before it is published. */
    Path createStaging(String account, String stream) throws IOException {
        Path staging = partialDirectory(account, stream).resolve(STAGING);
        AtomicFile.delete(staging);
        Files.createDirectories(staging, OwnerOnly.directory());
        return staging;
    }

    /** Moves a finished backup into place. The previous backup is deleted only after that. */
    void publish(String account, String stream) throws IOException {
        Path staging = partialDirectory(account, stream).resolve(STAGING);
        Path previous = partialDirectory(account, stream).resolve(PREVIOUS);
        Path destination = backupOf(account, stream).directory();
        Files.createDirectories(parent(destination), OwnerOnly.directory());
        AtomicFile.syncDirectory(staging);
        if (Files.exists(destination)) {
            AtomicFile.delete(previous);
            AtomicFile.rename(destination, previous);
        }
        AtomicFile.rename(staging, destination);
        AtomicFile.syncDirectory(parent(destination));
        AtomicFile.delete(previous);
        AtomicFile.delete(partialDirectory(account, stream));
    }

    /** Deletes the backup of a stream. It is first moved away, so that an interruption leaves no part of it in place. */
    void delete(String account, String stream) throws BackupException {
        Path backup = backupOf(account, stream).directory();
        try {
            Path staging = createStaging(account, stream);
            AtomicFile.rename(backup, staging.resolve(PREVIOUS));
            AtomicFile.delete(partialDirectory(account, stream));
        } catch (IOException e) {
            throw new BackupException(
                    "cannot delete the backup " + Messages.quote(backup) + "\n\nCheck its permissions.");
        }
    }

    private Path partialDirectory(String account, String stream) {
        return root.resolve(PARTIAL).resolve(DirectoryName.encode(account)).resolve(DirectoryName.encode(stream));
    }

    private static Path parent(Path path) {
        return Objects.requireNonNull(path.getParent());
    }

    @Override
    public void close() {
        try {
            lock.close();
            AtomicFile.delete(root.resolve(PARTIAL).resolve("lock"));
            try (Stream<Path> remaining = Files.walk(root.resolve(PARTIAL))) {
                if (remaining.allMatch(Files::isDirectory)) {
                    AtomicFile.delete(root.resolve(PARTIAL));
                }
            }
        } catch (IOException | UncheckedIOException e) {
            // The next run cleans up what is left.
        }
    }
}
