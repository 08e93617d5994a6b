package io.stretchc.cluster.host;

import io.stretchc.platform.text.ByteCounts;
import io.stretchc.platform.text.Messages;
import java.util.List;

/**
 * The file system that has the stores of some servers of one host.
 *
 * @param usedBytes the file storage that its running servers report
 * @param limitBytes the sum of their {@code max_file_store}; 0 if none reports a limit
 * @param keptBytes the size of the {@link KeptStore}s on it
 * @param linkedBytes the part of that in hard links, which takes space only once a server deletes its own link
 */
public record StoreVolume(
        List<ServerLocation> servers,
        long totalBytes,
        long freeBytes,
        long usedBytes,
        long limitBytes,
        long keptBytes,
        long linkedBytes) {
    private static final long NEGLIGIBLE_BYTES = 1_000_000;
    private static final int NEGLIGIBLE_PERCENT = 1;

    /** Stands for the limit of a server that reports none, as after its disk was full. */
    private static final int MIN_AVAILABLE_PERCENT = 10;

    /** Returns whether this much data is too little to be the cause of a full volume of this size. */
    public static boolean isNegligible(long bytes, long volumeBytes) {
        return bytes < Math.max(NEGLIGIBLE_BYTES, volumeBytes / 100 * NEGLIGIBLE_PERCENT);
    }

    public String host() {
        return servers.get(0).host();
    }

    /** Returns this volume with a further backup that shares all its blocks with a store. */
    public StoreVolume withBackup(long bytes) {
        return new StoreVolume(
                servers, totalBytes, freeBytes, usedBytes, limitBytes, keptBytes + bytes, linkedBytes + bytes);
    }

    /** Returns how much the servers can store. Reflinks cannot be counted, so the size of the volume bounds it too. */
    public long availableBytes() {
        return Math.max(0, Math.min(freeBytes + usedBytes - linkedBytes, totalBytes - keptBytes));
    }

    /** Returns whether the kept stores take space that the servers may need. */
    public boolean mayFill() {
        return !isNegligible(keptBytes, totalBytes)
                && availableBytes() < Math.max(limitBytes, totalBytes / 100 * MIN_AVAILABLE_PERCENT);
    }

    /** Returns the warning for a volume that {@link #mayFill}. */
    public String describeRisk() {
        String limit = limitBytes == 0 ? "" : ", but `max_file_store` allows " + ByteCounts.formatMegabytes(limitBytes);
        return Messages.format(
                """
                The volume of %s can fill up, which stops JetStream there. Store backups and old stores keep %s on it,
                which nats-server does not count. That leaves %s for streams%s.""",
                servers.stream().map(ServerLocation::instance).toList(),
                ByteCounts.formatMegabytes(keptBytes),
                ByteCounts.formatMegabytes(availableBytes()),
                limit);
    }
}
