package io.stretchc.codec;

import io.stretchc.platform.text.Messages;

/** The limits of the files that stretchc writes and reads again: plans, journals and snapshots. */
public final class FileLimits {
    /** The limit of plans and journals. A plan for 10,000 streams takes some 30 MB. */
    public static final int MAX_BYTES = 512 << 20;

    /** A snapshot of 10,000 streams takes some 20 MB, and grows with their consumers. */
    public static final long MAX_SNAPSHOT_BYTES = 2048L << 20;

    /** More than any line that stretchc writes, such as the configuration of a stream with thousands of subjects. */
    static final int MAX_LINE_BYTES = 4 << 20;

    /** Lines are held in memory, where a short one takes far more space than in the file. */
    static final int MAX_LINES = 10_000_000;

    private FileLimits() {}

    /** Returns the clause that says that a file exceeds a size. */
    public static String describeExcess(long maxBytes) {
        return "it is larger than the limit of "
                + (maxBytes >= 1 << 20 ? Messages.formatNumber(maxBytes >> 20) + " MB" : maxBytes + " bytes");
    }
}
