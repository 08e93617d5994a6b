package io.stretchc.recovery.run;

import java.util.HashMap;
import java.util.Map;

/** Since when something has been so at every look. */
final class ConditionTimer {
    private final Clock clock;
    private final Map<Object, Long> since = new HashMap<>();

    ConditionTimer(Clock clock) {
        this.clock = clock;
    }

    /** Returns whether something has been so for longer than this time. */
    boolean lasts(Object what, boolean so, long nanos) {
        if (!so) {
            since.remove(what);
        }
        long now = clock.nanos();
        return so && now - since.computeIfAbsent(what, k -> now) > nanos;
    }

    /** Begins anew. */
    void forget(Object what) {
        since.remove(what);
    }
}
