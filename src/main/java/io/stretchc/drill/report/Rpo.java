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
 * @param promised how many of these a survivor held, or were acknowledged after the loss
 * @param seconds from sending the first lost message to the ack of the last, for the stream where this is longest
 * @param otherwise other broken promises, such as messages stored twice
 */
public record Rpo(
        @JsonProperty("lost") long lost,
        @JsonProperty("lost_though_held") long promised,
        @JsonProperty("seconds") double seconds,
        @JsonProperty("other_broken_promises") long otherwise) {
    /**
     * What was left after servers were lost.
     *
     * @param held the last sequence that a survivor had, by stream; a stream that is not listed keeps everything
     * @param at when they were lost, in nanoseconds since the load began
     */
    public record Left(SortedMap<String, Long> held, long at) {
        public Left {
            held = Collections.unmodifiableSortedMap(new TreeMap<>(held));
        }
    }

    /** Counts the lost messages of an audit. Each loss excuses what had been acknowledged and no survivor had. */
    public static Rpo of(AuditFacts audit, ClientView view, List<Left> losses) {
        long lost = 0;
        long promised = 0;
        long otherwise = 0;
        double seconds = 0;
        for (AuditFacts.Stream stream : audit.streams()) {
            lost += stream.lost().messages();
            boolean begunAnew = losses.stream().anyMatch(l -> l.held().containsKey(stream.name()));
            otherwise +=
                    stream.otherwise() + (begunAnew ? 0 : stream.floorsBack()); // with the numbers, positions restart
            seconds = Math.max(seconds, stream.lost().rpoSeconds());
            long excused = stream.lost()
                    .intervals()
                    .mapToLong(r -> excused(stream.name(), r, view, losses))
                    .sum();
            promised += stream.lost().messages() - excused;
        }
        return new Rpo(lost, promised, seconds, otherwise);
    }

    private static long excused(String stream, Interval range, ClientView view, List<Left> losses) {
        List<Left> hit =
                losses.stream().filter(l -> l.held().containsKey(stream)).toList();
        if (hit.isEmpty()) {
            return 0;
        }
        return LongStream.rangeClosed(range.first(), range.last())
                .mapToObj(n -> view.ack(stream, range.writer(), n))
                .flatMap(Optional::stream)
                .filter(a -> hit.stream()
                        .anyMatch(l -> a.at() <= l.at()
                                && a.sequence()
                                        > Objects.requireNonNull(l.held().get(stream))))
                .count();
    }
}
