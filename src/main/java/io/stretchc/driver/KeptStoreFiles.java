package io.stretchc.driver;

import java.util.List;
import java.util.Optional;

/** The operations on the backups and old stores of one server. The message of a failure is a sentence about its cause. */
public interface KeptStoreFiles {
    /**
     * The file system of a store, and some of the store's directories.
     *
     * @param volume identifies the file system on its host
     */
    record Measurement(String volume, long totalBytes, long freeBytes, List<Directory> directories) {}

    /**
     * A directory, which is never a symbolic link.
     *
     * @param linkedBytes the size of its files that have further hard links
     * @param isOnVolume false for a backup that was moved to another file system
     */
    record Directory(
            String name, String path, long bytes, long linkedBytes, long modifiedEpochSecond, boolean isOnVolume) {}

    /** Measures the directories whose names have one of these prefixes; empty if the store does not exist. */
    Optional<Measurement> measure(List<String> prefixes) throws HostException;

    /**
     * Deletes a measured directory. It is renamed first, so that an interruption leaves nothing that looks complete.
     * Fails if it has a mount point, or if one of these stores is in it or has a symbolic link into it.
     */
    void prune(Directory directory, List<String> stores) throws HostException;
}
