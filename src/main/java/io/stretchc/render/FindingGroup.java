package io.stretchc.render;

import io.stretchc.language.diag.Issue;
import io.stretchc.platform.text.Grouping;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Findings whose texts differ only in names, which are in backticks. Renderers show the first finding in full, and
 * the others as a list.
 */
public record FindingGroup<T extends Issue>(List<T> findings) {

    /**
     * Groups findings, in the order of the first finding of each group.
     *
     * @param cause returns what must be equal, besides the severity, within a group
     */
    public static <T extends Issue> List<FindingGroup<T>> group(List<T> findings, Function<T, Object> cause) {
        Function<T, Object> key = finding -> List.of(
                finding.severity(), cause.apply(finding), SentenceValues.replaceNames(finding.text(), name -> "`"));
        return Grouping.byKey(findings, key).stream().map(FindingGroup::new).toList();
    }

    public T first() {
        return findings.get(0);
    }

    public boolean hasOthers() {
        return findings.size() > 1;
    }

    /** Renders {@link #listOthers} as a paragraph, or returns an empty string if there are no others. */
    public String renderOthers(Screen screen, String indent, int limit) {
        return hasOthers() ? screen.wrapParagraph(indent, indent, "also affected: " + listOthers(limit)) : "";
    }

    /**
     * Lists up to {@code limit} findings after the first, each with its subject and the names in which its text
     * differs.
     */
    public String listOthers(int limit) {
        List<String> firstNames = quotedNames(first());
        List<String> others = findings.stream()
                .skip(1)
                .map(other -> other.subject() + describeDifferences(firstNames, quotedNames(other)))
                .toList();
        return Messages.joinAbbreviated(others, limit, limit);
    }

    private static String describeDifferences(List<String> firstNames, List<String> otherNames) {
        String differences = IntStream.range(0, firstNames.size())
                .filter(i -> !firstNames.get(i).equals(otherNames.get(i)))
                .mapToObj(otherNames::get)
                .distinct()
                .collect(Collectors.joining(", "));
        return differences.isEmpty() ? "" : " (" + differences + ")";
    }

    private List<String> quotedNames(T finding) {
        return SentenceValues.findNames(finding.text());
    }
}
