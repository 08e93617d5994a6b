package io.stretchc.driver;

import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.FileHash;
import io.stretchc.platform.system.OwnerOnly;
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
 * Copies the store directory of a running server to a new place, following symbolic links. Files that the server deletes meanwhile are left out;
 * files that it appends to are copied up to their present length. Each file is read back and compared with what was read
 * from the store. The copy is complete when its directory has its final name; until then its name ends in {@code .part}.
 * The digests of its files are beside it, in the format of {@code sha256sum}.
 */
final class StoreCopy {
    private final Path store;
    private final Path made;
    private final String name;
    private final StringBuilder sums = new StringBuilder();
    private int files;
    private long bytes;

    private StoreCopy(Path store, Path made, String name) {
        this.store = store;
        this.made = made;
        this.name = name;
    }

    /** The store is not what a running server leaves on disk, so a copy of it would be worthless. */
    static final class UnusableStore extends IOException {
        UnusableStore(Path path, String problem) {
            super(Messages.shown(path.toString()) + " " + problem);
        }
    }

    /** Copies the store of a server into a directory that has no copy of it yet. */
    static Outcome of(ServerName server, Path store, Path copies) {
        Path target = copies.resolve(server.text());
        try {
            return new Outcome.Acted("The store of " + Messages.of(server) + " was copied to " + target + ": "
                    + copy(store, target) + ".");
        } catch (FileAlreadyExistsException e) {
            return new Outcome.Failed("The store of " + Messages.of(server) + " was not copied, since " + target
                    + " exists already. Name another directory with `--copies`.");
        } catch (UnusableStore e) {
            return new Outcome.Failed("The store of " + Messages.of(server) + " was not copied: " + e.getMessage()
                    + ". Copy the directory that the server uses yourself, then run apply with `--copies-made`.");
        } catch (IOException e) {
            return new Outcome.Failed("The store of " + Messages.of(server) + " cannot be copied to " + copies + ": "
                    + Messages.sentence(String.valueOf(e.getMessage()))
                    + ". Check its free space and its permissions, or name another directory with `--copies`.");
        }
    }

    /** Copies the store, and returns how much that was. */
    static String copy(Path store, Path target) throws IOException {
        if (Files.exists(target)) {
            throw new FileAlreadyExistsException(target.toString());
        }
        String name = String.valueOf(target.getFileName());
        Path made = target.resolveSibling(name + ".part");
        AtomicFile.delete(made);
        var copy = new StoreCopy(store, made, name);
        try {
            copy.make();
            Path sums = target.resolveSibling(name + ".sha256");
            Files.deleteIfExists(sums);
            Files.writeString(Files.createFile(sums, OwnerOnly.file()), copy.sums);
            AtomicFile.rename(made, target);
        } catch (IOException e) {
            AtomicFile.delete(made); // the next attempt needs the space
            throw e;
        }
        return String.format(
                Locale.ROOT, "%,d files, %,.1f MB, each compared by its SHA-256", copy.files, copy.bytes / 1e6);
    }

    private void make() throws IOException {
        if (!Files.isDirectory(store)) {
            throw new UnusableStore(store, "does not exist, or is not a directory");
        }
        Files.createDirectories(made, OwnerOnly.directory());
        Files.walkFileTree(
                store, EnumSet.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
                            throws IOException {
                        Files.createDirectories(place(directory), OwnerOnly.directory());
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                        if (attributes.isSymbolicLink()) {
                            throw new UnusableStore(file, "is a symbolic link whose target is missing");
                        }
                        if (attributes.isRegularFile()) {
                            copy(file);
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                        if (e instanceof FileSystemLoopException) {
                            throw new UnusableStore(file, "is a symbolic link to a directory above it");
                        }
                        return gone(e);
                    }

                    @Override
                    public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException e)
                            throws IOException {
                        return e == null ? FileVisitResult.CONTINUE : gone(e);
                    }
                });
        if (files == 0) {
            throw new UnusableStore(store, "has no files");
        }
    }

    /** The server deletes files while it compacts its store. */
    private static FileVisitResult gone(IOException e) throws IOException {
        if (e instanceof NoSuchFileException) {
            return FileVisitResult.CONTINUE;
        }
        throw e;
    }

    private Path place(Path inStore) {
        return made.resolve(store.relativize(inStore).toString());
    }

    private void copy(Path file) throws IOException {
        InputStream in;
        try {
            in = Files.newInputStream(file);
        } catch (NoSuchFileException e) {
            return; // deleted by the server
        }
        Path copy = Files.createFile(place(file), OwnerOnly.file());
        MessageDigest read = Sha256.begin();
        long length;
        try (var source = new DigestInputStream(in, read);
                var out = Files.newOutputStream(copy)) {
            length = source.transferTo(out);
        }
        String digest = Sha256.hex(read);
        if (Files.size(copy) != length || !FileHash.of(copy).equals(digest)) {
            throw new IOException("the copy of " + file + " differs from what was read");
        }
        sums.append(digest)
                .append("  ")
                .append(name)
                .append('/')
                .append(store.relativize(file))
                .append('\n');
        files++;
        bytes += length;
    }
}
