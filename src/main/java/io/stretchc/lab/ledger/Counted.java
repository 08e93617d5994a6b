package io.stretchc.lab.ledger;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The numbers of ledger entries of one or more streams.
 *
 * @param taken the number of deliveries to consumers
 * @param reasons the number of refusals for each reason; if there are very many reasons, only the first ones
 */
public record Counted(
        long attempts, long acks, long timeouts, long refusals, long taken, SortedMap<String, Long> reasons) {
    public Counted {
        reasons = Collections.unmodifiableSortedMap(new TreeMap<>(reasons));
    }

    /** Creates counts of zero. */
    public Counted() {
        this(0, 0, 0, 0, 0, new TreeMap<>());
    }

    /**
     * Returns the most frequent reason for refusals, or the alphabetically first among equals; empty if there was none.
     */
    public Optional<String> commonest() {
        return reasons.entrySet().stream()
                .max(Map.Entry.<String, Long>comparingByValue()
                        .thenComparing(Map.Entry.<String, Long>comparingByKey().reversed()))
                .map(Map.Entry::getKey);
    }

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
