package io.stretchc.driver.process;

import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps the files that a local server has loaded. It reads them where {@code compile} writes them, so they are
 * overwritten before a plan even exists. Each copy is named after the time at which it was taken, and has the times of
 * its files. The time at which a server loaded its configuration then identifies what it loaded.
 *
 * @param configuration the absolute path of the server's file, in the directory of its role
 */
public record ConfigurationHistory(Path configuration) {
    private static final String ACCOUNTS = "accounts.conf";
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    /** The server's file and the accounts that it includes. */
    public record Contents(String server, String accounts) {}

    /** Keeps the files of all processes that run from this directory, before they are overwritten. */
    public static void keepRunningBelow(Path directory) throws IOException {
        for (Map.Entry<Path, ProcessHandle> running :
                Processes.findRunningBelow(directory).entrySet()) {
            var history = new ConfigurationHistory(running.getKey());
            history.deleteOlderThanProcess(running.getValue());
            history.keep();
        }
    }

    /** Keeps the present files. */
    public void keep() throws IOException {
        if (!Files.isRegularFile(configuration) || !Files.isRegularFile(accounts())) {
            return;
        }
        Path copy = Files.createTempDirectory(Files.createDirectories(directory()), "new");
        Files.copy(accounts(), copy.resolve(ACCOUNTS), StandardCopyOption.COPY_ATTRIBUTES);
        Files.copy(configuration, serverFileIn(copy), StandardCopyOption.COPY_ATTRIBUTES);
        // The clock of the file system is coarse, so two copies can have the same time. The first then stays first.
        long time = toNanos(Files.getLastModifiedTime(copy).toInstant());
        Long latest = listCopies().floorKey(Long.MAX_VALUE);
        Files.move(copy, copy.resolveSibling(String.valueOf(latest == null ? time : Math.max(time, latest + 1))));
    }

    /** Returns what the files were at that time; empty if something else has overwritten them since. */
    public Optional<Contents> findAt(Instant time) throws IOException {
        Map.Entry<Long, Path> copy = listCopies().higherEntry(toNanos(time));
        Path server = copy == null ? configuration : serverFileIn(copy.getValue());
        Path accounts = copy == null ? accounts() : copy.getValue().resolve(ACCOUNTS);
        for (Path file : List.of(server, accounts)) {
            if (!Files.isRegularFile(file)
                    || Files.getLastModifiedTime(file).toInstant().isAfter(time)) {
                return Optional.empty();
            }
        }
        return Optional.of(new Contents(Files.readString(server), Files.readString(accounts)));
    }

    public Contents readPresent() throws IOException {
        return new Contents(Files.readString(configuration), Files.readString(accounts()));
    }

    /** Replaces the files, and keeps what they were for every process that shares the accounts. */
    public void replaceWith(Contents contents) throws IOException {
        keep();
        keepRunningBelow(clusterDirectory());
        AtomicFile.write(accounts(), contents.accounts());
        AtomicFile.write(configuration, contents.server());
    }

    /** The start of a process is known only roughly, so the last copy before it stays. */
    private void deleteOlderThanProcess(ProcessHandle process) throws IOException {
        TreeMap<Long, Path> copies = listCopies();
        Long last = process.info()
                .startInstant()
                .map(start -> copies.lowerKey(toNanos(start)))
                .orElse(null);
        if (last != null) {
            for (Path copy : copies.headMap(last).values()) {
                Files.deleteIfExists(copy.resolve(ACCOUNTS));
                Files.deleteIfExists(serverFileIn(copy));
                Files.delete(copy);
            }
        }
    }

    private TreeMap<Long, Path> listCopies() throws IOException {
        var copies = new TreeMap<Long, Path>();
        for (Path copy : Directories.list(directory())) {
            String name = String.valueOf(copy.getFileName());
            if (name.matches("\\d{1,19}")) {
                copies.put(Long.parseUnsignedLong(name), copy);
            }
        }
        return copies;
    }

    private static long toNanos(Instant time) {
        return time.getEpochSecond() * NANOS_PER_SECOND + time.getNano();
    }

    private Path serverFileIn(Path copy) {
        return copy.resolve("server.conf");
    }

    private Path clusterDirectory() {
        return Objects.requireNonNull(
                Objects.requireNonNull(configuration.getParent()).getParent());
    }

    private Path accounts() {
        return clusterDirectory().resolve(ACCOUNTS);
    }

    private Path directory() {
        Path cluster = clusterDirectory();
        return cluster.resolveSibling(cluster.getFileName() + ".previous").resolve(cluster.relativize(configuration));
    }
}
