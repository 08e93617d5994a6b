package io.stretchc.recovery.repair;

import java.time.Duration;

/** Measures the time since it was started or last restarted, on the clock of the run. */
public interface Stopwatch {
    Duration elapsed();

    void restart();

    default boolean exceeds(Duration limit) {
        return elapsed().compareTo(limit) > 0;
    }
}
