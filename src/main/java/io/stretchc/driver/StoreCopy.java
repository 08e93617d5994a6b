package io.stretchc.driver;

import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.FileHash;
import io.stretchc.platform.system.OwnerOnly;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Driver.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.EnumSet;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Copies the store directory of a running server, following symbolic links.
 *
 * <p>Files that the server deletes meanwhile are left out, and files that it appends to are copied up to their current
 * length. Each copied file is read back and compared with what was read from the store. The directory's name ends in
 * {@code .part} until the copy is complete. The digests are written beside it, in the format of {@code sha256sum}.
 */
final class StoreCopy {
    private final Path store;
    private final Path partialDirectory;
    private final String name;
    private final StringBuilder checksums = new StringBuilder();
    private int fileCount;
    private long byteCount;

    private StoreCopy(Path store, Path partialDirectory, String name) {
        this.store = store;
        this.partialDirectory = partialDirectory;
        this.name = name;
    }

    /** The store is not what a running server leaves on disk, so a copy of it would be worthless. */
    static final class UnusableStoreException extends IOException {
        UnusableStoreException(Path path, String problem) {
            super(Messages.escapeControls(path.toString()) + " " + problem);
        }
    }

    /** Copies the store of a server into a directory that has no copy of it yet. */
    static Outcome copyAndReport(ServerName server, Path store, Path copies) {
        Path target = copies.resolve(server.text());
        try {
            return new Outcome.Acted(Messages.format(
                    "Backed up the store of server `%s` to %s (%s).", server, target, copy(store, target)));
        } catch (FileAlreadyExistsException e) {
            return failed(server, target + " already exists. Pass another directory with `--copies`.");
        } catch (UnusableStoreException e) {
            return failed(server, e.getMessage() + ". Copy the store directory manually, then pass `--copies-made`.");
        } catch (IOException e) {
            return failed(
                    server,
                    Messages.sanitizeSentence(String.valueOf(e.getMessage()))
                            + ". Check the free space and the permissions of " + copies
                            + ", or pass another directory with `--copies`.");
        }
    }

    private static Outcome failed(ServerName server, String causeAndRemedy) {
        return new Outcome.Failed(
                "Cannot back up the store of server " + Messages.quote(server) + ": " + causeAndRemedy);
    }

    /** Copies the store, and returns a summary of its size. */
    static String copy(Path store, Path target) throws IOException {
        if (Files.exists(target)) {
            throw new FileAlreadyExistsException(target.toString());
        }
        String name = String.valueOf(target.getFileName());
        Path partialDirectory = target.resolveSibling(name + ".part");
        AtomicFile.delete(partialDirectory);
        var copy = new StoreCopy(store, partialDirectory, name);
        try {
            copy.copyTree();
            Path checksumFile = target.resolveSibling(name + ".sha256");
            Files.deleteIfExists(checksumFile);
            Files.writeString(Files.createFile(checksumFile, OwnerOnly.file()), copy.checksums);
            AtomicFile.rename(partialDirectory, target);
        } catch (IOException e) {
            AtomicFile.delete(partialDirectory); // the next attempt needs the space
            throw e;
        }
        return String.format(
                Locale.ROOT, "%,d files, %,.1f MB, verified with SHA-256", copy.fileCount, copy.byteCount / 1e6);
    }

    private void copyTree() throws IOException {
        if (!Files.isDirectory(store)) {
            throw new UnusableStoreException(store, "does not exist, or is not a directory");
        }
        Files.createDirectories(partialDirectory, OwnerOnly.directory());
        Files.walkFileTree(
                store, EnumSet.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
                            throws IOException {
                        Files.createDirectories(targetOf(directory), OwnerOnly.directory());
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                        if (attributes.isSymbolicLink()) {
                            throw new UnusableStoreException(file, "is a symbolic link whose target is missing");
                        }
                        if (attributes.isRegularFile()) {
                            copyFile(file);
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                        if (e instanceof FileSystemLoopException) {
                            throw new UnusableStoreException(
                                    file, "is a symbolic link to one of its parent directories");
                        }
                        return skipIfDeleted(e);
                    }

                    @Override
                    public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException e)
                            throws IOException {
                        return e == null ? FileVisitResult.CONTINUE : skipIfDeleted(e);
                    }
                });
        if (fileCount == 0) {
            throw new UnusableStoreException(store, "is empty");
        }
    }

    /** Skips a file that has disappeared, since the server deletes files while it compacts its store. */
    private static FileVisitResult skipIfDeleted(IOException e) throws IOException {
        if (e instanceof NoSuchFileException) {
            return FileVisitResult.CONTINUE;
        }
        throw e;
    }

    private Path targetOf(Path inStore) {
        return partialDirectory.resolve(store.relativize(inStore).toString());
    }

    private void copyFile(Path file) throws IOException {
        InputStream in;
        try {
            in = Files.newInputStream(file);
        } catch (NoSuchFileException e) {
            return; // deleted by the server
        }
        Path copy = Files.createFile(targetOf(file), OwnerOnly.file());
        MessageDigest sourceDigest = Sha256.newDigest();
        long length;
        try (var source = new DigestInputStream(in, sourceDigest);
                var out = Files.newOutputStream(copy)) {
            length = source.transferTo(out);
        }
        String digest = Sha256.hex(sourceDigest);
        if (Files.size(copy) != length || !FileHash.of(copy).equals(digest)) {
            throw new IOException("the copy of " + file + " does not match the original");
        }
        checksums
                .append(digest)
                .append("  ")
                .append(name)
                .append('/')
                .append(store.relativize(file))
                .append('\n');
        fileCount++;
        byteCount += length;
    }
}
