package io.stretchc.lab.load;

import io.stretchc.lab.ledger.LoadCounts;
import java.util.SortedMap;

/**
 * The progress of a load.
 *
 * @param elapsedSeconds seconds since the writers started
 * @param draining whether new messages are no longer sent
 * @param inFlight the number of messages in flight
 */
public record LoadProgress(
        long elapsedSeconds, boolean draining, long inFlight, SortedMap<String, LoadCounts> streams) {
    /** Returns the sum over all streams. */
    public LoadCounts total() {
        return streams.values().stream().reduce(new LoadCounts(), LoadCounts::plus);
    }
}
