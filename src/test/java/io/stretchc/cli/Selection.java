package io.stretchc.cli;

import java.util.List;
import java.util.stream.IntStream;

/** Splits numbered test cases into two parts, so that no case runs twice in the profile {@code all}. */
public enum Selection {
    /** The cases that run by default. */
    SAMPLE,
    /** All other cases, for a test with the tag {@code exhaustive}. */
    REMAINDER;

    /** Returns whether a case belongs to this part, if the sample has one in {@code interval} cases. */
    boolean includes(int caseNumber, int interval) {
        boolean isSampled = caseNumber % interval == 0;
        return isSampled == (this == SAMPLE);
    }

    /** Returns the cases that belong to this part, if the sample has one in {@code interval} cases. */
    public <T> List<T> select(List<T> cases, int interval) {
        return IntStream.range(0, cases.size())
                .filter(i -> includes(i, interval))
                .mapToObj(cases::get)
                .toList();
    }
}
