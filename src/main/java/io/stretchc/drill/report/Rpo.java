package io.stretchc.drill.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.lab.ledger.ClientView;
import io.stretchc.lab.ledger.Interval;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * The recovery point that a drill achieved. Losing a message that no survivor had is the expected cost of losing a
 * site; any other loss violates a guarantee.
 *
 * @param lost the number of acknowledged messages that are lost
 * @param lostUnexpectedly how many of those a survivor held, or were acknowledged after the loss
 * @param seconds from sending the first lost message to the ack of the last, in the stream where that is longest
 * @param otherViolations the number of other violations, such as duplicated messages
 */
public record Rpo(
        @JsonProperty("lost") long lost,
        @JsonProperty("lost_though_held") long lostUnexpectedly,
        @JsonProperty("seconds") double seconds,
        @JsonProperty("other_broken_promises") long otherViolations) {
    /**
     * What survived a loss of servers.
     *
     * @param lastSequences the last sequence on a survivor, by stream; streams that are not listed must lose nothing
     * @param at the time of the loss, in nanoseconds since the load began
     */
    public record SurvivingData(SortedMap<String, Long> lastSequences, long at) {
        public SurvivingData {
            lastSequences = Collections.unmodifiableSortedMap(new TreeMap<>(lastSequences));
        }

        boolean affects(String stream) {
            return lastSequences.containsKey(stream);
        }

        /** Returns whether the message was acknowledged before this loss, and no survivor had it. */
        boolean explainsLossOf(String stream, ClientView.Ack ack) {
            Long lastSequence = lastSequences.get(stream);
            return lastSequence != null && ack.at() <= at && ack.sequence() > lastSequence;
        }
    }

    /** Classifies the lost messages of an audit as expected or unexpected, given the losses of servers. */
    public static Rpo of(AuditOutput audit, ClientView view, List<SurvivingData> losses) {
        long lost = 0;
        long lostUnexpectedly = 0;
        long otherViolations = 0;
        double seconds = 0;
        for (AuditOutput.Stream stream : audit.streams()) {
            List<SurvivingData> relevantLosses =
                    losses.stream().filter(loss -> loss.affects(stream.name())).toList();
            lost += stream.lost().messages();
            lostUnexpectedly += stream.lost().messages();
            otherViolations += stream.otherViolations();
            seconds = Math.max(seconds, stream.lost().rpoSeconds());
            if (relevantLosses.isEmpty()) {
                // An affected stream may have restarted at sequence 1, and the ack floors of its consumers with it.
                otherViolations += stream.lastingAckFloorRegressions();
            } else {
                lostUnexpectedly -= countExpectedLosses(stream, view, relevantLosses);
            }
        }
        return new Rpo(lost, lostUnexpectedly, seconds, otherViolations);
    }

    private static long countExpectedLosses(AuditOutput.Stream stream, ClientView view, List<SurvivingData> losses) {
        long expected = 0;
        for (Interval interval : stream.lost().intervals()) {
            expected += LongStream.rangeClosed(interval.first(), interval.last())
                    .mapToObj(counter -> view.firstAck(stream.name(), interval.writer(), counter))
                    .flatMap(Optional::stream)
                    .filter(ack -> losses.stream().anyMatch(loss -> loss.explainsLossOf(stream.name(), ack)))
                    .count();
        }
        return expected;
    }
}
