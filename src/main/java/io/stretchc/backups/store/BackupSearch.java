package io.stretchc.backups.store;

import io.stretchc.backups.codec.BackupFile;
import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.backups.manifest.DirectoryName;
import io.stretchc.language.diag.Messages;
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
 * Finds backups below a directory by the names of their files; whether a backup is complete is only checked when it is
 * chosen. The account is that of the manifest. Without a manifest it is the name of the surrounding directory, since
 * the {@code nats} CLI does not record it.
 */
public final class BackupSearch {
    private static final int MAX_DEPTH = 8;

    private BackupSearch() {}

    /**
     * A possible backup.
     *
     * @param account empty if it is unknown
     * @param hasManifest whether a manifest tells the account, and not only the directory around the backup
     * @param made when it was made, according to its manifest or else the time of its file
     * @param fault why it cannot be used; empty if no fault was found yet
     */
    public record Found(
            StoredBackup backup, String account, boolean hasManifest, String stream, Instant made, String fault) {}

    /** All backups, in the order of their paths. */
    public static List<Found> below(String name) throws BackupException {
        Path root;
        try {
            root = Path.of(name);
        } catch (InvalidPathException e) {
            throw new BackupException("The name " + Messages.of(name) + " is not a valid path.");
        }
        if (!Files.isDirectory(root)) {
            throw new BackupException("There is no directory " + Messages.of(name) + ".");
        }
        try (Stream<Path> all =
                Files.find(root, MAX_DEPTH, (p, a) -> a.isDirectory() && !isPartial(root.relativize(p)))) {
            return all.sorted()
                    .map(StoredBackup::new)
                    .filter(StoredBackup::exists)
                    .map(b -> identify(b, root))
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            throw new BackupException("The directory " + Messages.of(name) + " cannot be read; check its permissions.");
        }
    }

    private static boolean isPartial(Path relativePath) {
        return ("/" + relativePath + "/").contains("/" + BackupDirectory.PARTIAL + "/");
    }

    private static Found identify(StoredBackup backup, Path root) {
        try {
            Optional<BackupManifest> manifest = backup.manifest();
            if (manifest.isPresent()) {
                BackupManifest saved = manifest.get();
                return new Found(backup, saved.account(), true, saved.stream(), saved.taken(), "");
            }
            BackupFile file = backup.file();
            Instant createdAt = Files.getLastModifiedTime(backup.directory().resolve(StoredBackup.FILE))
                    .toInstant();
            return new Found(backup, accountFromParentDirectory(backup, root), false, file.stream(), createdAt, "");
        } catch (BackupException e) {
            return new Found(backup, "", false, "", Instant.EPOCH, e.getMessage());
        } catch (IOException e) {
            return new Found(backup, "", false, "", Instant.EPOCH, "It cannot be read.");
        }
    }

    private static String accountFromParentDirectory(StoredBackup backup, Path root) {
        Path parent = backup.directory().toAbsolutePath().normalize().getParent();
        boolean isSearchRoot = backup.directory().equals(root);
        Path name = parent == null || isSearchRoot ? null : parent.getFileName();
        return name == null ? "" : DirectoryName.decode(name.toString()).orElse("");
    }
}
