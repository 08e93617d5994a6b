package io.stretchc.codec;

/** The limits of the files that stretchc writes and reads again: plans, journals and snapshots. */
public final class FileLimits {
    /** A plan for 10,000 streams takes some 30 MB, and their snapshot some 20 MB. */
    public static final int MAX_BYTES = 512 << 20;

    /** More than any line that stretchc writes, such as the configuration of a stream with thousands of subjects. */
    static final int MAX_LINE_BYTES = 4 << 20;

    /** Lines are held in memory, where a short one takes far more space than in the file. */
    static final int MAX_LINES = 10_000_000;

    private FileLimits() {}

    /** Returns the clause that says that a file exceeds a size. */
    public static String describeExcess(long maxBytes) {
        return "it is larger than the limit of "
                + (maxBytes >= 1 << 20 ? (maxBytes >> 20) + " MB" : maxBytes + " bytes");
    }
}
