package io.stretchc.lab.load;

import io.stretchc.lab.ledger.Counted;
import java.util.SortedMap;

/**
 * The progress of a load.
 *
 * @param elapsed seconds since the writers started
 * @param draining whether new messages are no longer sent
 * @param open the number of messages in flight
 */
public record LoadProgress(long elapsed, boolean draining, long open, SortedMap<String, Counted> streams) {
    /** Returns the sum over all streams. */
    public Counted total() {
        return streams.values().stream().reduce(new Counted(), Counted::plus);
    }
}
