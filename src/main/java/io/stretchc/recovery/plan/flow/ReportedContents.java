package io.stretchc.recovery.plan.flow;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.plan.MessageCount;
import java.util.Comparator;
import java.util.Optional;

/** The contents of a stream as far as its state shows them: sequences and a total, but no subjects or times. */
public record ReportedContents(Optional<StreamContents.Extent> extent) implements StreamContents {
    static final ReportedContents EMPTY = new ReportedContents(Optional.of(new Extent(1, 0, 0)));
    static final ReportedContents UNKNOWN = new ReportedContents(Optional.empty());

    static ReportedContents of(StreamState stream) {
        return new ReportedContents(stream.live().replicas().stream()
                .max(Comparator.comparingLong(StreamState.Replica::lastSequence))
                .map(replica -> new Extent(replica.firstSequence(), replica.lastSequence(), replica.messages())));
    }

    @Override
    public MessageCount count(MessageSelection selection) {
        if (extent.isEmpty()) {
            return selection.findSegments(1, Long.MAX_VALUE - 1).isEmpty() ? MessageCount.NONE : MessageCount.UNKNOWN;
        }
        long sequences = selection
                .findSegments(extent.get().first(), extent.get().last())
                .stream()
                .mapToLong(MessageSelection.Segment::length)
                .sum();
        return MessageCount.atMost(Math.min(sequences, extent.get().messages()));
    }
}
