package io.stretchc.driver;

import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.Directories;
import io.stretchc.platform.system.OwnerOnly;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Driver.CopyProgress;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store of a server on this machine. A backup is separated from it by a {@link VerifiedCopy}, which may be on
 * another file system.
 *
 * @param backupsDirectory gets a directory for each run, and in that one for each server
 */
public record LocalStoreFiles(ServerName server, Path store, Path backupsDirectory) implements StoreFiles {
    private static final Logger LOG = LoggerFactory.getLogger(LocalStoreFiles.class);

    @Override
    public String describe(String path) {
        return Messages.escapeControls(store.resolve(path).normalize().toString());
    }

    @Override
    public Listing list(String base, List<String> paths) throws HostException {
        if (!Files.isDirectory(store)) {
            return Listing.OF_MISSING_STORE;
        }
        try {
            var collector = new FileCollector(store.resolve(base));
            for (String path : paths) {
                Files.walkFileTree(
                        collector.base.resolve(path),
                        EnumSet.of(FileVisitOption.FOLLOW_LINKS),
                        Integer.MAX_VALUE,
                        collector);
            }
            List<String> backups = Directories.list(store).stream()
                    .map(entry -> String.valueOf(entry.getFileName()))
                    .filter(name -> name.startsWith(BACKUP_PREFIX))
                    .sorted()
                    .toList();
            boolean hasData = !Directories.list(store.resolve(DATA_DIRECTORY)).isEmpty();
            return new Listing(hasData, Files.getFileStore(store).getUsableSpace(), backups, collector.files);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Java cannot ask for reflinks. */
    @Override
    public void share(List<StoredFile> linkable, List<StoredFile> others, String directory) {
        for (StoredFile file : linkable) {
            try {
                Files.createLink(
                        prepareTarget(directory, file),
                        store.resolve(file.path()).toRealPath());
            } catch (IOException | UnsupportedOperationException e) {
                LOG.debug("Cannot link {}, so it is copied: {}", file.path(), e.toString());
            }
        }
    }

    @Override
    public void copy(List<StoredFile> files, String directory, CopyProgress progress) throws HostException {
        long totalBytes = StoredFile.totalSize(files);
        long copiedBytes = 0;
        for (StoredFile file : files) {
            try (InputStream in = Files.newInputStream(store.resolve(file.path()));
                    OutputStream out =
                            Files.newOutputStream(Files.createFile(prepareTarget(directory, file), OwnerOnly.file()))) {
                in.transferTo(out);
            } catch (NoSuchFileException e) {
                LOG.debug("The server has deleted {}", file.path());
            } catch (IOException e) {
                throw failure(e);
            }
            copiedBytes += file.size();
            progress.update(copiedBytes, totalBytes);
        }
    }

    private Path prepareTarget(String directory, StoredFile file) throws IOException {
        Path target = store.resolve(directory).resolve(file.path());
        Files.createDirectories(Objects.requireNonNull(target.getParent()), OwnerOnly.directory());
        Files.deleteIfExists(target);
        return target;
    }

    @Override
    public void commit(String directory, String backup) throws HostException {
        try {
            Files.writeString(store.resolve(directory).resolve(MARKER), MARKER_TEXT);
            AtomicFile.rename(store.resolve(directory), store.resolve(backup));
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public void delete(String path) throws HostException {
        try {
            AtomicFile.delete(store.resolve(path));
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public String separate(String backup, CopyProgress progress) throws HostException {
        List<StoredFile> files = list(backup, List.of(DATA_DIRECTORY)).files();
        Path run = backupsDirectory.resolve(backup.substring(BACKUP_PREFIX.length()));
        while (Files.exists(run.resolve(server.text()))) {
            run = run.resolveSibling(run.getFileName() + "+");
        }
        Path target = run.resolve(server.text());
        try {
            Files.createDirectories(run, OwnerOnly.directory());
            StoreFiles.requireSpace(
                    files, Files.getFileStore(run).getUsableSpace(), Messages.escapeControls(run.toString()));
            new VerifiedCopy(store.resolve(backup), target).copy(files, progress);
        } catch (IOException e) {
            throw failure(e);
        }
        try {
            new LocalKeptStoreFiles(store).recordMove(target);
        } catch (IOException e) {
            LOG.debug("Cannot record the place of {}; a full volume must still be released", backup);
        }
        return Messages.escapeControls(target.toString());
    }

    /** The marker goes first, so that the rest of an interrupted deletion is not taken for a backup to separate. */
    @Override
    public void release(String backup) throws HostException {
        delete(backup + "/" + MARKER);
        delete(backup);
    }

    static HostException failure(IOException e) {
        String cause = Messages.sanitizeSentence(String.valueOf(e.getMessage()));
        boolean namesOnlyThePath = e instanceof FileSystemException fault && fault.getReason() == null;
        return new HostException(namesOnlyThePath ? "Cannot access " + cause + "." : cause + ".");
    }

    /** Collects regular files, and skips those that disappear meanwhile. */
    private static final class FileCollector extends SimpleFileVisitor<Path> {
        private final Path base;
        private final List<StoredFile> files = new ArrayList<>();

        FileCollector(Path base) {
            this.base = base;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            if (attributes.isSymbolicLink()) {
                throw new IOException(file + " is a symbolic link whose target is missing");
            }
            if (attributes.isRegularFile()) {
                files.add(new StoredFile(
                        base.relativize(file).toString(),
                        attributes.size(),
                        attributes.lastModifiedTime().toInstant().getEpochSecond()));
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            if (e instanceof FileSystemLoopException) {
                throw new IOException(file + " is a symbolic link to one of its parent directories", e);
            }
            return postVisitDirectory(file, e);
        }

        @Override
        public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException e) throws IOException {
            if (e != null && !(e instanceof NoSuchFileException)) {
                throw e;
            }
            return FileVisitResult.CONTINUE;
        }
    }
}
