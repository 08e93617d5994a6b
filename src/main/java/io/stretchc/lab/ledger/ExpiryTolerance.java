package io.stretchc.lab.ledger;

import io.stretchc.lab.ledger.ApplicationEntry.Reading;
import java.time.Duration;
import java.util.List;

/**
 * Decides how long a reading may have expired messages. Each replica removes them by its own timer. A stream without a
 * leader may keep them, so the tolerance begins with a reading, which needs one.
 *
 * @param readings the last reading from before the tolerance, and all later ones; empty if there is none that old
 */
record ExpiryTolerance(ApplicationEntry.Began limits, List<Reading> readings) {
    private static final Duration TOLERANCE = Duration.ofSeconds(10);

    static ExpiryTolerance of(ApplicationEntry.Began limits, List<Reading> earlier, Reading current) {
        for (int i = earlier.size() - 1; i >= 0; i--) {
            if (earlier.get(i).at() + TOLERANCE.toNanos() < current.at()) {
                return new ExpiryTolerance(limits, List.copyOf(earlier.subList(i, earlier.size())));
            }
        }
        return new ExpiryTolerance(limits, List.of());
    }

    /** Returns whether clients could read the expired message throughout the tolerance. */
    boolean isOverdue(ExpectedMessage message) {
        return expiredEarlier(message)
                && readings.stream()
                        .allMatch(reading -> reading.messages().stream().anyMatch(message::matches));
    }

    /**
     * Returns whether the next leader may have an expired message that this one lacks. A new replica replays the Raft log,
     * with messages of any age, and can keep them for another {@code max_age} (2.9.25, 2.10.27, 2.11.17).
     */
    boolean mayReturn(ExpectedMessage expired) {
        return limits.maxAgeSeconds() > 0 || !expiredEarlier(expired);
    }

    private boolean expiredEarlier(ExpectedMessage message) {
        return !readings.isEmpty()
                && message.expiry().latest() < readings.get(0).at();
    }
}
