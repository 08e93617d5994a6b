package io.stretchc.compiler.mirroring;

import io.stretchc.language.topology.SiteName;
import java.time.Duration;

/**
 * The stream in which an account keeps, for a while, the messages that stretchc has removed from a site because the other
 * site lacked them. It is created with its first message, and is not mirrored.
 */
public final class RemovalStream {
    /** Covers a weekend. */
    public static final Duration MAX_AGE = Duration.ofDays(3);

    public static final long MAX_BYTES = 1L << 30;

    /** It takes at most one of so many parts of a limit on storage, so that the mirrors keep their room. */
    public static final int PARTS_OF_STORAGE = 10;

    private RemovalStream() {}

    public static String name(SiteName site) {
        return "stretchc_removed_" + site;
    }

    /** Returns the subject of the messages of a stream, whose name may be a wildcard. */
    public static String subjectOf(String stream) {
        return "_stretchc.removed." + stream;
    }
}
