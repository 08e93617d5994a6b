package io.stretchc.recovery.run;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;

/** Simulated time, and the events that are scheduled in it. Events of one instant run in the order of scheduling. */
final class Timeline {
    private record Event(long nanos, long number, Runnable action) {}

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::nanos).thenComparingLong(Event::number));
    private long nanos;
    private long scheduledCount;

    long nanos() {
        return nanos;
    }

    void schedule(Duration delay, Runnable action) {
        events.add(new Event(nanos + delay.toNanos(), scheduledCount++, action));
    }

    /** Lets time pass, and runs each event at its time. */
    void advance(Duration duration) {
        long end = nanos + duration.toNanos();
        while (!events.isEmpty() && events.element().nanos() <= end) {
            Event event = events.remove();
            nanos = Math.max(nanos, event.nanos());
            event.action().run();
        }
        nanos = Math.max(nanos, end);
    }
}
