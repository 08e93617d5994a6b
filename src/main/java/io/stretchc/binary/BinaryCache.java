package io.stretchc.binary;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.Directories;
import io.stretchc.platform.system.FileHash;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * The cache of nats-server binaries, at {@code ROOT/nats-server/VERSION/nats-server}. A file appears there only when it
 * is complete and executable, and has reported its version. Its SHA-256 is stored beside it in {@code
 * nats-server.sha256}, and is checked before the binary is used again. A binary that was put there manually has no
 * checksum.
 */
final class BinaryCache {
    /** A file lock keeps other processes out, but between threads of one process it fails instead of waiting. */
    private static final ConcurrentMap<Path, ReentrantLock> THREAD_LOCKS = new ConcurrentHashMap<>();

    private final Path binaries;

    BinaryCache(Path root) {
        binaries = root.resolve("nats-server");
    }

    /** Returns the cache that the environment names: {@code STRETCHC_CACHE}, otherwise the user's cache directory. */
    static BinaryCache of(Map<String, String> environment) throws BinaryException {
        return Directories.findOwn(environment, "STRETCHC_CACHE", "XDG_CACHE_HOME", ".cache")
                .map(BinaryCache::new)
                .orElseThrow(() -> new BinaryException(
                        BinaryFailure.NO_CACHE_DIRECTORY,
                        "cannot locate the cache of nats-server binaries: HOME is not set",
                        List.of(),
                        "Set STRETCHC_CACHE to a directory."));
    }

    Path pathOf(ServerVersion version) {
        return binaries.resolve(version.toString()).resolve("nats-server");
    }

    /** Returns the versions in the cache, newest first. */
    List<ServerVersion> versions() {
        return Directories.list(binaries).stream()
                .map(d -> Objects.requireNonNull(d.getFileName()).toString())
                .flatMap(n -> ServerVersion.parse(n).filter(v -> v.toString().equals(n)).stream())
                .filter(v -> Files.exists(pathOf(v)))
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /** Work that needs exclusive access to the binary of one version. */
    interface Work<T> {
        T run() throws BinaryException;
    }

    /** Runs the work under the lock of a version, and reports progress if it has to wait for the lock. */
    <T> T withLock(ServerVersion version, Consumer<String> progress, Work<T> work) throws BinaryException {
        Path binary = pathOf(version);
        ReentrantLock threadLock = THREAD_LOCKS.computeIfAbsent(binary, p -> new ReentrantLock());
        threadLock.lock();
        try {
            Files.createDirectories(Objects.requireNonNull(binary.getParent()));
            try (FileChannel file = FileChannel.open(
                    binary.resolveSibling(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                lock(file, version, progress);
                return work.run();
            }
        } catch (IOException e) {
            throw unusable(e);
        } finally {
            threadLock.unlock();
        }
    }

    /** Locks the file until it is closed. */
    private static void lock(FileChannel file, ServerVersion version, Consumer<String> progress) throws IOException {
        if (file.tryLock() == null) {
            progress.accept(describeLockWait(version));
            // This wait is bounded: every source has a timeout, and the lock of a dead process is released.
            file.lock();
        }
    }

    /** Returns the progress line of a process that waits for the lock of a version. */
    static String describeLockWait(ServerVersion version) {
        return "nats-server " + version + ": waiting for another process that is fetching it";
    }

    /** Decides whether a file may enter the cache. */
    interface Admission {
        void check(Path file) throws BinarySourceException;
    }

    /** Returns the cache for binaries of another platform, which cannot run on this machine. */
    BinaryCache forPlatform(String platform) {
        return new BinaryCache(binaries.resolveSibling(platform));
    }

    /** Copies a file into the cache, if it reports the wanted version. The caller must be inside {@link #withLock}. */
    Path install(ServerVersion version, Path file, VersionProbe probe) throws BinarySourceException, IOException {
        return installIf(version, file, copy -> checkVersion(copy, version, probe));
    }

    Path installIf(ServerVersion version, Path file, Admission admission) throws BinarySourceException, IOException {
        Path binary = pathOf(version);
        Path temporary = Files.createTempFile(Objects.requireNonNull(binary.getParent()), ".nats-server-", ".tmp");
        try {
            Files.copy(file, temporary, StandardCopyOption.REPLACE_EXISTING);
            if (Files.getFileStore(temporary).supportsFileAttributeView("posix")) {
                Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rwxr-xr-x"));
            }
            admission.check(temporary);
            String hash = FileHash.of(temporary);
            Files.deleteIfExists(checksumFile(binary));
            AtomicFile.replace(temporary, binary);
            Files.writeString(checksumFile(binary), hash + "\n");
            return binary;
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    private static void checkVersion(Path file, ServerVersion wanted, VersionProbe probe) throws BinarySourceException {
        ServerVersion reported;
        try {
            reported = probe.probe(file);
        } catch (UnusableBinaryException e) {
            throw new BinarySourceException(
                    SourceFailure.EXECUTABLE_UNUSABLE, "the fetched binary is unusable: " + e.getMessage());
        }
        if (!reported.equals(wanted)) {
            throw new BinarySourceException(
                    SourceFailure.OTHER_VERSION, "the fetched binary has version " + reported + ", not " + wanted);
        }
    }

    /** Returns whether a binary matches its checksum, or has none. */
    boolean isIntact(ServerVersion version) {
        Path binary = pathOf(version);
        try {
            return !Files.exists(checksumFile(binary))
                    || Files.readString(checksumFile(binary)).strip().equals(FileHash.of(binary));
        } catch (IOException e) {
            return false;
        }
    }

    private static Path checksumFile(Path binary) {
        return binary.resolveSibling("nats-server.sha256");
    }

    BinaryException unusable(IOException e) {
        return new BinaryException(
                BinaryFailure.CACHE_UNUSABLE,
                "cannot use the binary cache " + binaries + ": " + IoFailures.describe(e),
                List.of(),
                "Make it a writable directory, or set STRETCHC_CACHE to another one.");
    }
}
