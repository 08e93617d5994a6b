package io.stretchc.recovery.plan.flow;

import io.stretchc.language.jetstream.Subjects;
import java.util.List;
import java.util.stream.LongStream;

/** The messages between two positions that match one of the filters. */
record MessageRange(List<String> filters, Position from, Position to) {
    static final List<String> ALL_SUBJECTS = List.of(">");

    static MessageRange startingAt(List<String> filters, Position from) {
        return new MessageRange(filters, from, Position.END);
    }

    static MessageRange allOn(List<String> filters) {
        return startingAt(filters, Position.START);
    }

    boolean mayContain(String subject, long sequence) {
        return sequence >= from.earliest() && sequence < to.latest() && matches(subject);
    }

    boolean surelyContains(String subject, long sequence) {
        return sequence >= from.latest() && sequence < to.earliest() && matches(subject);
    }

    private boolean matches(String subject) {
        return filters.stream().anyMatch(filter -> Subjects.covers(filter, subject));
    }

    LongStream boundaries() {
        return LongStream.of(from.earliest(), from.latest(), to.earliest(), to.latest());
    }
}
