package io.stretchc.recovery.run;

import java.time.Duration;
import java.time.Instant;

/** The engine's source of time. Tests replace it with simulated time. */
public interface Clock {
    /** Returns the wall-clock time, for the journal. */
    Instant now();

    /** Returns monotonic nanoseconds since an arbitrary origin, for measuring durations. */
    long nanos();

    /** Returns the value of {@link #nanos} when the program started, as far as that is known. */
    default long begun() {
        return nanos();
    }

    /** Sleeps for the duration. */
    void pause(Duration duration) throws InterruptedException;
}
