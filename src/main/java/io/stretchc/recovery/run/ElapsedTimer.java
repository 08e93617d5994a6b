package io.stretchc.recovery.run;

import io.stretchc.recovery.repair.Stopwatch;
import java.time.Duration;

/** Measures the time since it was created or last restarted. */
public final class ElapsedTimer implements Stopwatch {
    private final Clock clock;
    private long startNanos;

    public ElapsedTimer(Clock clock) {
        this.clock = clock;
        this.startNanos = clock.nanos();
    }

    @Override
    public void restart() {
        startNanos = clock.nanos();
    }

    @Override
    public Duration elapsed() {
        return Duration.ofNanos(clock.nanos() - startNanos);
    }
}
