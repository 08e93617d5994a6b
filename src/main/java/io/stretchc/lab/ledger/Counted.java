package io.stretchc.lab.ledger;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The counts of a stream in a ledger.
 *
 * @param taken number of messages that consumers took
 * @param reasons reasons of refusals with their numbers; only some if there are very many
 */
public record Counted(
        long attempts, long acks, long timeouts, long refusals, long taken, SortedMap<String, Long> reasons) {
    public Counted {
        reasons = Collections.unmodifiableSortedMap(new TreeMap<>(reasons));
    }

    /** Nothing yet. */
    public Counted() {
        this(0, 0, 0, 0, 0, new TreeMap<>());
    }

    /** The most frequent reason, the first by name if there are several; empty if nothing was refused. */
    public Optional<String> commonest() {
        return reasons.entrySet().stream()
                .max(Map.Entry.<String, Long>comparingByValue()
                        .thenComparing(Map.Entry.<String, Long>comparingByKey().reversed()))
                .map(Map.Entry::getKey);
    }

    /** Both together. */
    public Counted plus(Counted other) {
        var all = new TreeMap<>(reasons);
        other.reasons.forEach((reason, n) -> all.merge(reason, n, Long::sum));
        return new Counted(
                attempts + other.attempts,
                acks + other.acks,
                timeouts + other.timeouts,
                refusals + other.refusals,
                taken + other.taken,
                all);
    }
}
