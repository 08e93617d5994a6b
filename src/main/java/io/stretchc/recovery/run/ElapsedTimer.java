package io.stretchc.recovery.run;

import java.time.Duration;

/** Measures the time since it was created or last restarted. */
final class ElapsedTimer {
    private final Clock clock;
    private long startNanos;

    ElapsedTimer(Clock clock) {
        this.clock = clock;
        this.startNanos = clock.nanos();
    }

    void restart() {
        startNanos = clock.nanos();
    }

    Duration elapsed() {
        return Duration.ofNanos(clock.nanos() - startNanos);
    }

    boolean exceeds(Duration limit) {
        return elapsed().compareTo(limit) > 0;
    }
}
