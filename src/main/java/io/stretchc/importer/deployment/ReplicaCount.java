package io.stretchc.importer.deployment;

/** Reads a number of replicas so that no number, however large, escapes the limit by overflowing. */
final class ReplicaCount {
    private static final int MAX_DIGITS = 18;

    private ReplicaCount() {}

    /** Returns 0 for a text that is not a whole number. */
    static long parse(String text) {
        if (!text.matches("\\d+")) {
            return 0;
        }
        return text.length() > MAX_DIGITS ? Long.MAX_VALUE : Long.parseLong(text);
    }
}
