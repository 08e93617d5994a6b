package io.stretchc.lab.ledger;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The numbers of ledger entries of one or more streams.
 *
 * @param consumed the number of deliveries to consumers
 * @param refusalReasons the number of refusals for each reason; if there are very many reasons, only the first ones
 */
public record LoadCounts(
        long attempts, long acks, long timeouts, long refusals, long consumed, SortedMap<String, Long> refusalReasons) {
    public LoadCounts {
        refusalReasons = Collections.unmodifiableSortedMap(new TreeMap<>(refusalReasons));
    }

    /** Creates counts of zero. */
    public LoadCounts() {
        this(0, 0, 0, 0, 0, new TreeMap<>());
    }

    /**
     * Returns the most frequent reason for refusals, or the alphabetically first among equals; empty if there was none.
     */
    public Optional<String> mostFrequentRefusal() {
        return refusalReasons.entrySet().stream()
                .max(Map.Entry.<String, Long>comparingByValue()
                        .thenComparing(Map.Entry.<String, Long>comparingByKey().reversed()))
                .map(Map.Entry::getKey);
    }

    public LoadCounts plus(LoadCounts other) {
        var all = new TreeMap<>(refusalReasons);
        other.refusalReasons.forEach((reason, n) -> all.merge(reason, n, Long::sum));
        return new LoadCounts(
                attempts + other.attempts,
                acks + other.acks,
                timeouts + other.timeouts,
                refusals + other.refusals,
                consumed + other.consumed,
                all);
    }
}
