package io.stretchc.recovery.plan.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.recovery.plan.MessageCount;
import java.util.List;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class MessageSelectionTest {
    private static final List<String> SUBJECTS = List.of("a", "a.a", "a.b", "b.a", "b.b", "a.b.c");
    private static final List<String> FILTERS = List.of(">", "*", "a.>", "a.*", "*.b", "*.*.c", "*.b.>", "b.a");
    private static final int LAST = 12;

    private final Random random = new Random(1);

    @Test
    void segmentsCountWhatASearchOfAllMessagesFinds() {
        for (int round = 0; round < 2000; round++) {
            MessageRange first = randomRange();
            MessageRange second = randomRange();

            assertThat(count(MessageSelection.difference(List.of(first), List.of(second))))
                    .as("%s without %s", first, second)
                    .isEqualTo(search((subject, sequence) ->
                            first.mayContain(subject, sequence) && !second.mayContain(subject, sequence)));
            assertThat(count(MessageSelection.intersection(List.of(first), List.of(second))))
                    .as("%s within %s", first, second)
                    .isEqualTo(search((subject, sequence) ->
                            first.mayContain(subject, sequence) && second.mayContain(subject, sequence)));
        }
    }

    @Test
    void anUncertainPositionMakesAnUpperBound() {
        var copied = new MessageRange(List.of(">"), Position.START, new Position(4, 9));

        assertThat(count(MessageSelection.difference(List.of(MessageRange.allOn(List.of("a"))), List.of(copied))))
                .isEqualTo(MessageCount.atMost(9));
    }

    @Test
    void filtersAloneCanShowThatNothingIsSelected() {
        List<MessageRange> narrow = List.of(MessageRange.allOn(List.of("a.b")));
        List<MessageRange> wide = List.of(MessageRange.allOn(List.of("a.*")));

        assertThat(ReportedContents.UNKNOWN.count(MessageSelection.difference(narrow, wide)))
                .isEqualTo(MessageCount.NONE);
        assertThat(ReportedContents.UNKNOWN.count(MessageSelection.difference(wide, narrow)))
                .isEqualTo(MessageCount.UNKNOWN);
    }

    private MessageRange randomRange() {
        return new MessageRange(
                random.ints(2, 0, FILTERS.size()).mapToObj(FILTERS::get).toList(),
                Position.after(random.nextInt(LAST)),
                Position.after(random.nextInt(2 * LAST)));
    }

    /** Counts as if each sequence had a message on every subject. */
    private static MessageCount count(MessageSelection selection) {
        return selection.findSegments(1, LAST).stream()
                .map(segment -> selection.count(
                        segment,
                        SUBJECTS.stream().collect(Collectors.toMap(subject -> subject, subject -> segment.length()))))
                .reduce(MessageCount.NONE, MessageCount::plus);
    }

    private static MessageCount search(BiPredicate<String, Long> isSelected) {
        return MessageCount.exactly(SUBJECTS.stream()
                .flatMapToLong(subject ->
                        LongStream.rangeClosed(1, LAST).filter(sequence -> isSelected.test(subject, sequence)))
                .count());
    }
}
