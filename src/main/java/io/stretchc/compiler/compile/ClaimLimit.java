package io.stretchc.compiler.compile;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The {@code max_file_store} that the Kubernetes driver gives a server whose topology has none: the size of its volume
 * claim, as in the official chart. Only the release knows that size, so the compiled configuration lacks the line.
 */
public final class ClaimLimit {
    public static final String SETTING = "jetstream.max_file_store";

    private static final String BLOCK_START = "\njetstream {\n";
    private static final String COMMENT = " # the size of the volume claim\n";
    private static final Pattern LINE = Pattern.compile("  max_file_store: (\\d{1,18})" + COMMENT);
    private static final Pattern ANY_LIMIT = Pattern.compile("(?m)^  max_file(_store)?:");

    private ClaimLimit() {}

    /** Adds the limit to a compiled configuration, unless that has one or no JetStream. */
    public static String addTo(String configuration, long bytes) {
        return ANY_LIMIT.matcher(configuration).find()
                ? configuration
                : configuration.replace(BLOCK_START, BLOCK_START + "  max_file_store: " + bytes + COMMENT);
    }

    public static Optional<Long> find(String configuration) {
        return LINE.matcher(configuration).results().findFirst().map(line -> Long.parseLong(line.group(1)));
    }

    public static String removeFrom(String configuration) {
        return LINE.matcher(configuration).replaceFirst("");
    }
}
