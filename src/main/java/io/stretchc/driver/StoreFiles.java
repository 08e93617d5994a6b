package io.stretchc.driver;

import io.stretchc.cluster.host.KeptStore;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Driver.CopyProgress;
import java.util.List;

/**
 * The operations on the store directory of a running server from which {@link StoreBackups} makes its backups. Paths
 * are relative to that directory, and symbolic links are followed. The server may delete any of its files at any time,
 * which is no failure. The message of a failure is a sentence about its cause.
 */
public interface StoreFiles {
    /** The directory in which nats-server keeps everything. */
    String DATA_DIRECTORY = "jetstream";

    /** Begins the name of each backup. */
    String BACKUP_PREFIX = KeptStore.BACKUP_PREFIX;

    /** The file that marks a backup until it is independent of the store. It is younger than the backup's files. */
    String MARKER = "LINKED.txt";

    String MARKER_TEXT = """
            The message blocks of this backup may be hard links to those of the server.
            Do not change them, and do not start a server on them: copy the directory first, with `cp -a`.
            """;

    /** A copy must not fill the disk: nats-server disables JetStream when it is full. */
    long RESERVE_BYTES = 256L << 20;

    record StoredFile(String path, long size, long modifiedEpochSecond) {
        static long totalSize(List<StoredFile> files) {
            return files.stream().mapToLong(StoredFile::size).sum();
        }
    }

    /**
     * Some files, and the state of the store.
     *
     * @param hasData whether the data directory exists, and is not empty
     * @param backups the directories of the store whose names begin as those of backups do
     */
    record Listing(boolean hasData, long freeBytes, List<String> backups, List<StoredFile> files) {
        static final Listing OF_MISSING_STORE = new Listing(false, 0, List.of(), List.of());
    }

    /** Returns where the operator finds a path. */
    String describe(String path);

    /** Lists the files at or below those of the paths that exist. The paths and the result are relative to a base. */
    Listing list(String base, List<String> paths) throws HostException;

    /**
     * Adds files to a directory without copying their content, as far as that is possible: all of them as reflinks, or
     * else the linkable ones as hard links.
     */
    void share(List<StoredFile> linkable, List<StoredFile> others, String directory) throws HostException;

    /** Copies files into a directory that only its owner can read. An earlier copy is replaced, never written to. */
    void copy(List<StoredFile> files, String directory, CopyProgress progress) throws HostException;

    /** Adds the marker to a directory, and gives it the name of a backup. */
    void commit(String directory, String backup) throws HostException;

    void delete(String path) throws HostException;

    /** Copies what a backup shares with the store, and returns where the operator finds the independent backup. */
    String separate(String backup, CopyProgress progress) throws HostException;

    /** Removes the marker of a separated backup, and whatever else is no longer needed in the store. */
    void release(String backup) throws HostException;

    /** Fails unless a copy of these files leaves the reserve free. */
    static void requireSpace(List<StoredFile> files, long freeBytes, String location) throws HostException {
        long size = StoredFile.totalSize(files);
        if (!files.isEmpty() && size + RESERVE_BYTES > freeBytes) {
            throw new HostException(Messages.format(
                    "The copy needs %s MiB and a reserve of %s MiB, but %s has %s MiB free.",
                    toMebibytes(size), toMebibytes(RESERVE_BYTES), location, toMebibytes(freeBytes)));
        }
    }

    private static long toMebibytes(long bytes) {
        return (long) Math.ceil(bytes / (double) (1 << 20));
    }
}
