package io.stretchc.driver;

import io.stretchc.cluster.host.KeptStore;
import io.stretchc.driver.KeptStoreFiles.Directory;
import io.stretchc.driver.KeptStoreFiles.Measurement;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.Directories;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The backups and old stores of a server on this machine. A completed backup has left the store, which keeps its path
 * in a file {@code moved.copy.RUN}.
 */
record LocalKeptStoreFiles(Path store) implements KeptStoreFiles {
    private static final String MOVED_PREFIX = "moved.";

    /** Reaches the message directory of a stream: {@code ACCOUNT/streams/STREAM/msgs}. */
    private static final int STREAM_DEPTH = 4;

    /** Records that a backup is now in a directory of the run that made it. */
    void recordMove(Path backup) throws IOException {
        Path absolute = backup.toAbsolutePath().normalize();
        Files.writeString(store.resolve(MOVED_PREFIX + nameOfMoved(absolute)), absolute.toString());
    }

    private static String nameOfMoved(Path backup) {
        return KeptStore.BACKUP_PREFIX + backup.resolveSibling("").getFileName();
    }

    @Override
    public Optional<Measurement> measure(List<String> prefixes) throws HostException {
        if (!Files.isDirectory(store)) {
            return Optional.empty();
        }
        try (Stream<Path> entries = Files.list(store)) {
            FileStore volume = Files.getFileStore(store);
            var directories = new ArrayList<Directory>();
            for (Path entry : entries.sorted().toList()) {
                for (Map.Entry<String, Path> found : findDirectories(entry).entrySet()) {
                    if (prefixes.stream().anyMatch(found.getKey()::startsWith)
                            && Files.isDirectory(found.getValue(), LinkOption.NOFOLLOW_LINKS)) {
                        directories.add(measure(found.getKey(), found.getValue(), volume));
                    }
                }
            }
            return Optional.of(
                    new Measurement(volume.toString(), volume.getTotalSpace(), volume.getUsableSpace(), directories));
        } catch (IOException e) {
            throw LocalStoreFiles.failure(e);
        } catch (UncheckedIOException e) {
            throw LocalStoreFiles.failure(Objects.requireNonNull(e.getCause()));
        }
    }

    /** Returns, by name, the directories that an entry of the store may stand for. */
    private static SortedMap<String, Path> findDirectories(Path entry) throws IOException {
        String name = String.valueOf(entry.getFileName());
        if (!name.startsWith(MOVED_PREFIX) || !Files.isRegularFile(entry)) {
            return new TreeMap<>(Map.of(name, entry));
        }
        var directories = new TreeMap<String, Path>();
        readMove(entry).ifPresent(backup -> {
            directories.put(nameOfMoved(backup), backup);
            directories.put(
                    nameOfMoved(backup) + KeptStore.PARTIAL_SUFFIX, withSuffix(backup, KeptStore.PARTIAL_SUFFIX));
        });
        return directories;
    }

    /** The server can write to its store, so the path counts only if it has the run's name and its checksums. */
    private static Optional<Path> readMove(Path file) throws IOException {
        try {
            return Optional.of(Path.of(Files.readString(file)))
                    .filter(backup -> backup.isAbsolute() && backup.equals(backup.normalize()))
                    .filter(backup -> file.endsWith(MOVED_PREFIX + nameOfMoved(backup)))
                    .filter(backup -> Files.isRegularFile(withSuffix(backup, VerifiedCopy.CHECKSUM_SUFFIX)));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    private static Directory measure(String name, Path directory, FileStore volume) throws IOException {
        boolean countsLinks = volume.supportsFileAttributeView("unix");
        long bytes = 0;
        long linkedBytes = 0;
        try (Stream<Path> files = Files.find(directory, Integer.MAX_VALUE, (path, file) -> file.isRegularFile())) {
            for (Path file : files.toList()) {
                long size = Files.size(file);
                bytes += size;
                if (countsLinks && (int) Files.getAttribute(file, "unix:nlink") > 1) {
                    linkedBytes += size;
                }
            }
        }
        long modified = Files.getLastModifiedTime(directory).toInstant().getEpochSecond();
        return new Directory(
                name,
                directory.toString(),
                bytes,
                linkedBytes,
                modified,
                Files.getFileStore(directory).equals(volume));
    }

    @Override
    public void prune(Directory directory, List<String> stores) throws HostException {
        Path path = Path.of(directory.path());
        try {
            requireUnused(path.toRealPath(), stores);
            boolean isPartial = directory.name().endsWith(KeptStore.PARTIAL_SUFFIX);
            Path partial = isPartial ? path : withSuffix(path, KeptStore.PARTIAL_SUFFIX);
            AtomicFile.rename(path, partial);
            AtomicFile.delete(partial);
            if (!store.equals(path.getParent())) {
                forgetMove(store.resolve(MOVED_PREFIX + nameOfMoved(path)));
            }
        } catch (IOException e) {
            throw LocalStoreFiles.failure(e);
        } catch (UncheckedIOException e) {
            throw LocalStoreFiles.failure(Objects.requireNonNull(e.getCause()));
        }
    }

    private static void forgetMove(Path file) throws IOException {
        Optional<Path> deleted = readMove(file).filter(Files::notExists);
        if (deleted.isPresent()) {
            Files.delete(withSuffix(deleted.get(), VerifiedCopy.CHECKSUM_SUFFIX));
            Files.delete(file);
            Path run = deleted.get().resolveSibling("");
            if (Directories.list(run).isEmpty()) {
                Files.delete(run);
            }
        }
    }

    private static void requireUnused(Path directory, List<String> stores) throws IOException, HostException {
        for (String store : stores) {
            for (Path used : findUsedPaths(Path.of(store, StoreFiles.DATA_DIRECTORY))) {
                if (used.startsWith(directory) || directory.startsWith(used)) {
                    throw new HostException("The store " + Messages.escapeControls(store) + " uses it.");
                }
            }
        }
        FileStore volume = Files.getFileStore(directory.resolveSibling(""));
        try (Stream<Path> directories = Files.find(directory, STREAM_DEPTH, (path, file) -> file.isDirectory())) {
            for (Path inner : directories.toList()) {
                if (!Files.getFileStore(inner).equals(volume)) {
                    throw new HostException("A file system is mounted in it.");
                }
            }
        }
    }

    /** Returns the real paths of a data directory, and of the targets of its symbolic links. */
    private static List<Path> findUsedPaths(Path data) throws IOException {
        if (!Files.exists(data)) {
            return List.of();
        }
        Path real = data.toRealPath();
        var used = new ArrayList<>(List.of(real));
        addLinkTargets(real, STREAM_DEPTH, used);
        return used;
    }

    private static void addLinkTargets(Path directory, int depth, List<Path> targets) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.filter(Files::isDirectory).toList()) {
                if (Files.isSymbolicLink(entry)) {
                    targets.add(entry.toRealPath());
                }
                if (depth > 1) {
                    addLinkTargets(entry, depth - 1, targets);
                }
            }
        } catch (NoSuchFileException e) {
            // The server has deleted a stream or a consumer meanwhile.
        }
    }

    private static Path withSuffix(Path path, String suffix) {
        return path.resolveSibling(path.getFileName() + suffix);
    }
}
