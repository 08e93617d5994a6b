package io.stretchc.recovery.run;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Measures, for each key, how long a condition has been true in consecutive snapshots. */
public final class ConditionTimer {
    private final Clock clock;
    private final Map<Object, Long> startNanos = new HashMap<>();

    public ConditionTimer(Clock clock) {
        this.clock = clock;
    }

    /** Records the condition's current value, and returns whether it has been true for longer than the duration. */
    public boolean hasLasted(Object key, boolean isTrue, Duration duration) {
        if (!isTrue) {
            reset(key);
            return false;
        }
        long now = clock.nanos();
        return now - startNanos.computeIfAbsent(key, unused -> now) > duration.toNanos();
    }

    void reset(Object key) {
        startNanos.remove(key);
    }
}
