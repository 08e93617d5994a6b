package io.stretchc.render.plan;

import io.stretchc.render.ErrorText;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lays out a refusal of the planner, which consists of sentences, as a message for {@link ErrorText}. */
public final class PlanRefusalText {
    private static final Pattern END_OF_SENTENCE = Pattern.compile("\\.(\\s+|$)|\\n");

    /** An ordinary word at the start of a sentence, unlike {@code JetStream}. */
    private static final Pattern CAPITALIZED_WORD = Pattern.compile("^[A-Z][a-z]*\\b");

    private PlanRefusalText() {}

    /** Returns the first sentence of the problem as the first line; the rest and the remedy follow as paragraphs. */
    public static String render(String problem, String remedy) {
        Matcher end = END_OF_SENTENCE.matcher(problem);
        boolean hasEnd = end.find();
        String firstSentence = hasEnd ? problem.substring(0, end.start()) : problem;
        String details = hasEnd ? problem.substring(end.end()) : "";
        String headline = CAPITALIZED_WORD
                .matcher(firstSentence)
                .replaceFirst(word -> word.group().toLowerCase(Locale.ROOT));
        return Stream.of(headline, details, remedy)
                .filter(paragraph -> !paragraph.isBlank())
                .collect(Collectors.joining("\n\n"));
    }
}
