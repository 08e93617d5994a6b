package io.stretchc.recovery.plan.flow;

import io.stretchc.language.jetstream.Subjects;
import io.stretchc.recovery.plan.MessageCount;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The messages of a stream that are in one of the included ranges, in one of the required, and in none of the excluded. */
public final class MessageSelection {
    private final List<MessageRange> included;
    private final List<MessageRange> required;
    private final List<MessageRange> excluded;

    private MessageSelection(List<MessageRange> included, List<MessageRange> required, List<MessageRange> excluded) {
        this.included = included;
        this.required = required;
        this.excluded = excluded;
    }

    static MessageSelection difference(List<MessageRange> included, List<MessageRange> excluded) {
        return new MessageSelection(included, List.of(MessageRange.allOn(MessageRange.ALL_SUBJECTS)), excluded);
    }

    static MessageSelection intersection(List<MessageRange> first, List<MessageRange> second) {
        return new MessageSelection(first, second, List.of());
    }

    /** Consecutive sequences, in which only its subject decides whether a message is selected. */
    public record Segment(long first, long last) {
        public long length() {
            return last - first + 1;
        }
    }

    /** Returns the segments between two sequences that can have selected messages. */
    public List<Segment> findSegments(long first, long last) {
        LongStream inner = Stream.of(included, required, excluded)
                .flatMap(List::stream)
                .flatMapToLong(MessageRange::boundaries)
                .filter(sequence -> sequence > first && sequence <= last);
        long[] starts = LongStream.concat(inner, LongStream.of(first, last + 1))
                .distinct()
                .sorted()
                .toArray();
        List<String> patterns = patterns();
        return IntStream.range(1, starts.length)
                .mapToObj(index -> new Segment(starts[index - 1], starts[index] - 1))
                .filter(segment -> patterns.stream().anyMatch(pattern -> mayContain(pattern, segment.first())))
                .toList();
    }

    /** Returns subject patterns that together match every selected message. */
    public List<String> patterns() {
        return filtersOf(included)
                .flatMap(first -> filtersOf(required).flatMap(second -> Subjects.intersect(first, second).stream()))
                .distinct()
                .toList();
    }

    private static Stream<String> filtersOf(List<MessageRange> ranges) {
        return ranges.stream().flatMap(range -> range.filters().stream());
    }

    /** Counts the selected messages of a segment, given how many messages it has on each subject. */
    public MessageCount count(Segment segment, Map<String, Long> messagesBySubject) {
        long least = 0;
        long most = 0;
        for (Map.Entry<String, Long> subject : messagesBySubject.entrySet()) {
            least += surelyContains(subject.getKey(), segment.first()) ? subject.getValue() : 0;
            most += mayContain(subject.getKey(), segment.first()) ? subject.getValue() : 0;
        }
        return MessageCount.between(least, most);
    }

    public boolean mayContain(String subject, long sequence) {
        return included.stream().anyMatch(range -> range.mayContain(subject, sequence))
                && required.stream().anyMatch(range -> range.mayContain(subject, sequence))
                && excluded.stream().noneMatch(range -> range.surelyContains(subject, sequence));
    }

    private boolean surelyContains(String subject, long sequence) {
        return included.stream().anyMatch(range -> range.surelyContains(subject, sequence))
                && required.stream().anyMatch(range -> range.surelyContains(subject, sequence))
                && excluded.stream().noneMatch(range -> range.mayContain(subject, sequence));
    }
}
