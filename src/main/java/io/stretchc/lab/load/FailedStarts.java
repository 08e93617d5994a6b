package io.stretchc.lab.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The times at which an application failed to start. Thread-safe. */
final class FailedStarts {
    /** While only some servers are down, successes and failures alternate. This long without a failure ends an outage. */
    private static final Duration RECOVERY_TIME = Duration.ofSeconds(30);

    private final List<Long> startNanos = new ArrayList<>();

    synchronized void add(long nanos) {
        startNanos.add(nanos);
    }

    synchronized long count() {
        return startNanos.size();
    }

    /** Returns the longest time from a first failure to the start that follows the last one. */
    synchronized Duration longestOutage(Duration interval) {
        List<Long> sorted = startNanos.stream().sorted().toList();
        long longest = 0;
        int first = 0;
        for (int i = 0; i < sorted.size(); i++) {
            if (i > 0 && sorted.get(i) - sorted.get(i - 1) > RECOVERY_TIME.toNanos()) {
                first = i;
            }
            longest = Math.max(longest, sorted.get(i) - sorted.get(first) + interval.toNanos());
        }
        return Duration.ofNanos(longest);
    }
}
