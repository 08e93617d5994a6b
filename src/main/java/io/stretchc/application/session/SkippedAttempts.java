package io.stretchc.application.session;

/** An exponential backoff that is measured in opportunities, so that slow attempts do not use it up. */
final class SkippedAttempts {
    private static final int FEWEST = 8;
    private static final int MOST = 256;

    private int remaining;
    private int afterNextFailure = FEWEST;

    /** Counts an opportunity, and returns whether to use it. */
    boolean permitsAttempt() {
        remaining = Math.max(-1, remaining - 1);
        return remaining < 0;
    }

    void recordFailure() {
        remaining = afterNextFailure;
        afterNextFailure = Math.min(2 * afterNextFailure, MOST);
    }
}
