package io.stretchc.cli.common;

import io.stretchc.recovery.run.Clock;
import java.time.Duration;
import java.time.Instant;

/** The real clock. */
public final class SystemClock implements Clock {
    private final long startNanos;

    private SystemClock(long startNanos) {
        this.startNanos = startNanos;
    }

    /** Creates a clock for a command that starts now, inside a process that also does other things. */
    public static SystemClock sinceNow() {
        return new SystemClock(System.nanoTime());
    }

    /** Creates a clock for the command that this process was started for, so that the JVM's start-up time counts. */
    public static SystemClock sinceProcessStart() {
        Duration uptime = ProcessHandle.current()
                .info()
                .startInstant()
                .map(start -> Duration.between(start, Instant.now()))
                .orElse(Duration.ZERO);
        return new SystemClock(System.nanoTime() - uptime.toNanos());
    }

    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public long begun() {
        return startNanos;
    }

    @Override
    public void pause(Duration duration) throws InterruptedException {
        Thread.sleep(duration.toMillis());
    }
}
