package io.stretchc.real;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Streams that hold messages and change at random. It finds what became of the messages by reading them. */
interface RandomFlow {
    List<String> TOKENS = List.of("a", "b", "c");

    /**
     * What the last change has done.
     *
     * @param missed the messages that the old or the new declaration selects, and that did not arrive
     * @param missedBefore further such messages, which an earlier change has skipped
     */
    record Result(String stream, @Nullable String origin, long missed, long missedBefore, long repeated) {}

    /** Returns the entries of {@code streams}. */
    String toYaml();

    /** Publishes and consumes some messages, and then changes the declaration. */
    void useAndChange() throws Exception;

    /** Lets all messages arrive that still will. */
    List<Result> observe() throws Exception;

    static <T> T pick(List<T> values, Random random) {
        return values.get(random.nextInt(values.size()));
    }

    /** Returns one or more of the subjects of a stream. */
    static List<String> pickSubjects(String stream, Random random) {
        var tokens = new ArrayList<>(TOKENS);
        Collections.shuffle(tokens, random);
        return tokens.stream()
                .limit(1L + random.nextInt(tokens.size()))
                .sorted()
                .map(token -> stream + "." + token)
                .toList();
    }
}
