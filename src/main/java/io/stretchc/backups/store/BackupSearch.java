package io.stretchc.backups.store;

import io.stretchc.backups.codec.BackupFile;
import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.backups.manifest.DirectoryName;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds backups below a directory by the names of their files, without verifying them. The account of a backup is that
 * in its manifest. Without a manifest it is the name of the parent directory, because the {@code nats} CLI does not
 * record it.
 */
public final class BackupSearch {
    private static final int MAX_DEPTH = 8;

    private BackupSearch() {}

    /**
     * A directory that seems to hold a backup.
     *
     * @param account empty if it is unknown
     * @param hasManifest whether the account is from a manifest, and not only from the name of the parent directory
     * @param createdAt the time in the manifest, or else the modification time of {@code backup.json}
     * @param problem why it cannot be used; empty if no problem has been found yet
     */
    public record Candidate(
            StoredBackup backup,
            String account,
            boolean hasManifest,
            String stream,
            Instant createdAt,
            String problem) {}

    /** Returns all backups, in the order of their paths. */
    public static List<Candidate> findBelow(String name) throws BackupException {
        Path root;
        try {
            root = Path.of(name);
        } catch (InvalidPathException e) {
            throw new BackupException(Messages.quote(name) + " is not a valid path");
        }
        if (!Files.isDirectory(root)) {
            throw new BackupException("backup directory " + Messages.quote(name) + " not found");
        }
        try (Stream<Path> all = Files.find(
                root, MAX_DEPTH, (path, attributes) -> attributes.isDirectory() && !isPartial(root.relativize(path)))) {
            return all.sorted()
                    .map(StoredBackup::new)
                    .filter(StoredBackup::exists)
                    .map(b -> identify(b, root))
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            throw new BackupException("cannot read directory " + Messages.quote(name) + "\n\nCheck its permissions.");
        }
    }

    private static boolean isPartial(Path relativePath) {
        return ("/" + relativePath + "/").contains("/" + BackupDirectory.PARTIAL + "/");
    }

    private static Candidate identify(StoredBackup backup, Path root) {
        try {
            Optional<BackupManifest> manifest = backup.manifest();
            if (manifest.isPresent()) {
                BackupManifest saved = manifest.get();
                return new Candidate(
                        backup, saved.account(), /* hasManifest= */ true, saved.stream(), saved.createdAt(), "");
            }
            BackupFile file = backup.file();
            Instant createdAt = Files.getLastModifiedTime(backup.directory().resolve(StoredBackup.BACKUP_JSON))
                    .toInstant();
            return new Candidate(
                    backup,
                    accountFromParentDirectory(backup, root),
                    /* hasManifest= */ false,
                    file.stream(),
                    createdAt,
                    "");
        } catch (BackupException e) {
            return unreadable(backup, e.getMessage());
        } catch (IOException e) {
            return unreadable(backup, "Backup " + Messages.quote(backup.directory()) + " is not readable.");
        }
    }

    private static String accountFromParentDirectory(StoredBackup backup, Path root) {
        Path parent = backup.directory().toAbsolutePath().normalize().getParent();
        boolean isSearchRoot = backup.directory().equals(root);
        Path name = parent == null || isSearchRoot ? null : parent.getFileName();
        return name == null ? "" : DirectoryName.decode(name.toString()).orElse("");
    }

    private static Candidate unreadable(StoredBackup backup, String problem) {
        return new Candidate(backup, "", /* hasManifest= */ false, "", Instant.EPOCH, problem);
    }
}
