package io.stretchc.drill.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.lab.ledger.StreamView;
import java.util.List;
import java.util.Optional;

/**
 * The time for which clients waited after a loss, from the kill until the last stream acknowledged again, split into what they waited for. The parts follow each other and add up; a part during which no client had to wait is zero. All values are nanoseconds.
 *
 * @param detection until the loss was noticed
 * @param decision until the plan was written; in a drill no person has to read it
 * @param meta until there was a meta leader
 * @param streams until the last stream acknowledged again
 * @param whole from the kill until every replica was there again: by the plan itself for a site that is given up, by the way back for one whose absence was bridged
 * @param ended whether every stream acknowledged again
 */
public record Rto(
        @JsonProperty("detection") long detection,
        @JsonProperty("decision") long decision,
        @JsonProperty("meta") long meta,
        @JsonProperty("streams") long streams,
        @JsonProperty("whole") long whole,
        @JsonProperty("ended") boolean ended) {
    /** Computes the times from these moments; empty when nothing was killed. */
    public static Optional<Rto> of(List<Mark> marks, List<StreamView> streams) {
        Optional<Long> killed = at(marks, Mark.Kind.KILLED);
        if (killed.isEmpty()) {
            return Optional.empty();
        }
        long zero = killed.get();
        long end = Math.max(
                zero, streams.stream().mapToLong(StreamView::back).max().orElse(zero));
        long detected = within(zero, end, at(marks, Mark.Kind.DETECTED).orElse(zero));
        long planned = within(detected, end, at(marks, Mark.Kind.PLANNED).orElse(detected));
        long led = within(planned, end, at(marks, Mark.Kind.META_LEADER).orElse(planned));
        long applied = at(marks, Mark.Kind.APPLIED)
                .filter(a -> a >= end || at(marks, Mark.Kind.BACK).isEmpty())
                .or(() -> at(marks, Mark.Kind.BACK))
                .or(() -> at(marks, Mark.Kind.VERIFIED))
                .orElse(zero);
        boolean back = streams.stream().allMatch(s -> s.outage().ended());
        return Optional.of(
                new Rto(detected - zero, planned - detected, led - planned, end - led, applied - zero, back));
    }

    private static long within(long from, long to, long at) {
        return Math.min(to, Math.max(from, at));
    }

    private static Optional<Long> at(List<Mark> marks, Mark.Kind kind) {
        return marks.stream().filter(m -> m.kind() == kind).map(Mark::at).findFirst();
    }

    /** The time from the kill until the last stream acknowledged again. */
    public long total() {
        return detection + decision + meta + streams;
    }
}
