package io.stretchc.drill.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.lab.ledger.ClientView;
import io.stretchc.lab.ledger.Interval;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * The acknowledged messages that are gone. Losing a message that no survivor had is the price of the lost site; anything else is a broken promise.
 *
 * @param lost acknowledged messages that are gone
 * @param lostUnexpectedly how many of these a survivor held, or were acknowledged after the loss
 * @param seconds from sending the first lost message to the ack of the last, for the stream where this is longest
 * @param otherViolations other broken promises, such as messages stored twice
 */
public record Rpo(
        @JsonProperty("lost") long lost,
        @JsonProperty("lost_though_held") long lostUnexpectedly,
        @JsonProperty("seconds") double seconds,
        @JsonProperty("other_broken_promises") long otherViolations) {
    /**
     * What was left after servers were lost.
     *
     * @param lastSequences the last sequence that a survivor had, by stream; a stream that is not listed keeps everything
     * @param at when they were lost, in nanoseconds since the load began
     */
    public record SurvivingData(SortedMap<String, Long> lastSequences, long at) {
        public SurvivingData {
            lastSequences = Collections.unmodifiableSortedMap(new TreeMap<>(lastSequences));
        }
    }

    /** Counts the lost messages of an audit. Each loss excuses what had been acknowledged and no survivor had. */
    public static Rpo of(AuditOutput audit, ClientView view, List<SurvivingData> losses) {
        long lost = 0;
        long lostUnexpectedly = 0;
        long otherViolations = 0;
        double seconds = 0;
        for (AuditOutput.Stream stream : audit.streams()) {
            lost += stream.lost().messages();
            boolean mayHaveRestarted =
                    losses.stream().anyMatch(l -> l.lastSequences().containsKey(stream.name()));
            otherViolations += stream.otherViolations()
                    + (mayHaveRestarted
                            ? 0
                            : stream.lastingAckFloorRegressions()); // with the numbers, positions restart
            seconds = Math.max(seconds, stream.lost().rpoSeconds());
            long expectedLosses = stream.lost()
                    .intervals()
                    .mapToLong(r -> countExpectedLosses(stream.name(), r, view, losses))
                    .sum();
            lostUnexpectedly += stream.lost().messages() - expectedLosses;
        }
        return new Rpo(lost, lostUnexpectedly, seconds, otherViolations);
    }

    private static long countExpectedLosses(
            String stream, Interval range, ClientView view, List<SurvivingData> losses) {
        List<SurvivingData> relevantLosses = losses.stream()
                .filter(l -> l.lastSequences().containsKey(stream))
                .toList();
        if (relevantLosses.isEmpty()) {
            return 0;
        }
        return LongStream.rangeClosed(range.first(), range.last())
                .mapToObj(n -> view.firstAck(stream, range.writer(), n))
                .flatMap(Optional::stream)
                .filter(a -> relevantLosses.stream()
                        .anyMatch(l -> a.at() <= l.at()
                                && a.sequence()
                                        > Objects.requireNonNull(
                                                l.lastSequences().get(stream))))
                .count();
    }
}
