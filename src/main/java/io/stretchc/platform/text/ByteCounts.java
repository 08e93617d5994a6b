package io.stretchc.platform.text;

import java.util.Locale;

/** Words amounts of data, and the progress of their transfer. */
public final class ByteCounts {
    private static final double BYTES_PER_MEGABYTE = 1e6;
    private static final long SECONDS_PER_MINUTE = 60;
    private static final long LONGEST_IN_SECONDS = 5 * SECONDS_PER_MINUTE;

    private ByteCounts() {}

    /** Formats bytes as megabytes with one decimal, such as {@code 1,200.5 MB}. */
    public static String formatMegabytes(long bytes) {
        return String.format(Locale.ROOT, "%,.1f MB", bytes / BYTES_PER_MEGABYTE);
    }

    /**
     * Describes a transfer, such as {@code 300 of 900 MB at 20.0 MB/s, about 30 s left}.
     *
     * @param bytesPerSecond must be positive
     */
    public static String describeTransfer(long doneBytes, long totalBytes, double bytesPerSecond) {
        long seconds = (long) Math.ceil((totalBytes - doneBytes) / bytesPerSecond);
        return String.format(
                Locale.ROOT,
                "%,.0f of %,.0f MB at %,.1f MB/s, about %s left",
                doneBytes / BYTES_PER_MEGABYTE,
                totalBytes / BYTES_PER_MEGABYTE,
                bytesPerSecond / BYTES_PER_MEGABYTE,
                seconds > LONGEST_IN_SECONDS ? seconds / SECONDS_PER_MINUTE + " min" : seconds + " s");
    }
}
