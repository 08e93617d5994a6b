package io.stretchc.application.drill;

import io.stretchc.recovery.run.Clock;
import java.time.Duration;
import java.time.Instant;

/** Advances only when it is told to pause. */
final class SteppedClock implements Clock {
    private long nanos;

    @Override
    public Instant now() {
        return Instant.EPOCH.plusNanos(nanos);
    }

    @Override
    public long nanos() {
        return nanos;
    }

    @Override
    public void pause(Duration duration) {
        nanos += duration.toNanos();
    }
}
