package io.stretchc.platform.system;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import org.jspecify.annotations.Nullable;

/**
 * Replaces files atomically: the content is written to a temporary file in the same directory, which is then renamed.
 */
public final class AtomicFile {
    private AtomicFile() {}

    /** Returns the directory for the temporary file of a target; null if the target is a device or a pipe. */
    public static @Nullable Path temporaryDirectoryFor(Path target) throws IOException {
        Path resolved = resolveLinks(target);
        return isDeviceOrPipe(resolved) ? null : resolved.toAbsolutePath().getParent();
    }

    /**
     * Creates a temporary file that only its owner can read.
     *
     * @param directory null for the system's temporary directory
     */
    public static Path createTemporary(@Nullable Path directory, String name) throws IOException {
        return directory == null
                ? Files.createTempFile(name, ".tmp")
                : Files.createTempFile(directory, "." + name, ".tmp");
    }

    private static Path resolveLinks(Path target) throws IOException {
        return Files.exists(target) ? target.toRealPath() : target;
    }

    private static boolean isDeviceOrPipe(Path resolved) {
        return Files.exists(resolved) && !Files.isRegularFile(resolved) && !Files.isDirectory(resolved);
    }

    /**
     * Moves a file to its target atomically. If the target is a symbolic link, the file that it points to is replaced.
     * A device or a pipe is written to instead.
     */
    public static void move(Path temporary, Path target) throws IOException {
        Path resolved = resolveLinks(target);
        if (isDeviceOrPipe(resolved)) {
            try (OutputStream out = Files.newOutputStream(resolved)) {
                Files.copy(temporary, out);
            }
            return;
        }
        replace(temporary, resolved);
    }

    /** Replaces the content of a file atomically. The permissions are kept, since a server may run as another user. */
    public static void write(Path target, String text) throws IOException {
        Path temporary = createTemporary(target.toAbsolutePath().getParent(), "changed");
        try {
            Files.writeString(temporary, text);
            if (Files.exists(target)
                    && Files.getFileStore(target).supportsFileAttributeView(PosixFileAttributeView.class)) {
                Files.setPosixFilePermissions(temporary, Files.getPosixFilePermissions(target));
            }
            replace(temporary, target);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** Moves a file over its target, atomically if the file system supports that. */
    public static void replace(Path temporary, Path target) throws IOException {
        try {
            Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (AtomicMoveNotSupportedException e) {
            Files.move(temporary, target, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Syncs the entries of a directory to disk, on systems that support it. */
    public static void syncDirectory(@Nullable Path directory) {
        if (directory != null) {
            try (FileChannel handle = FileChannel.open(directory, StandardOpenOption.READ)) {
                handle.force(true);
            } catch (IOException e) {
                // some systems cannot open directories
            }
        }
    }

    /** Deletes a file, or a directory with its content, if it is there. Another process may delete entries meanwhile. */
    public static void delete(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
                for (Path entry : entries) {
                    delete(entry);
                }
            } catch (NoSuchFileException e) {
                return;
            } catch (DirectoryIteratorException e) {
                throw e.getCause();
            }
        }
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            Files.deleteIfExists(path);
        }
    }

    /** Renames a file or directory atomically, or fails. */
    public static void rename(Path temporary, Path target) throws IOException {
        Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
    }
}
