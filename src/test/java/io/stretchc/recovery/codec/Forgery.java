package io.stretchc.recovery.codec;

import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.text.Messages;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Forges plan files: edits them, and gives them the id that matches their new content. */
public final class Forgery {
    private static final int HEADER_LINES = 3;

    private enum ValueKind {
        TEXT,
        NUMBER
    }

    private Forgery() {}

    /**
     * A plan file with one edit.
     *
     * @param place the number and former text of the edited line
     */
    public record Edit(String place, String yaml) {}

    /** Returns one forgery for each non-empty list, with that list emptied. */
    public static List<Edit> withEmptiedLists(String yaml) {
        List<String> lines = lines(yaml);
        var edits = new ArrayList<Edit>();
        for (int i = HEADER_LINES; i + 1 < lines.size(); i++) {
            int indent = indent(lines.get(i));
            if (lines.get(i).endsWith(":") && lines.get(i + 1).startsWith(" ".repeat(indent + 2) + "-")) {
                int end = i + 1;
                while (end < lines.size() && indent(lines.get(end)) > indent) {
                    end++;
                }
                var edited = new ArrayList<>(lines.subList(0, i));
                edited.add(lines.get(i) + " []");
                edited.addAll(lines.subList(end, lines.size()));
                edits.add(new Edit((i + 1) + ": " + lines.get(i), withMatchingId(edited)));
            }
        }
        return edits;
    }

    /** Returns one forgery for each distinct text field, with its value replaced by one of the given texts. */
    public static List<Edit> withReplacedTexts(String yaml, List<String> texts) {
        var edits = new ArrayList<Edit>();
        for (int line : distinctFieldLines(yaml, ValueKind.TEXT)) {
            edits.add(edit(yaml, line, Messages.quoteAsJson(texts.get(line % texts.size()))));
        }
        return edits;
    }

    /** Returns one forgery for each distinct numeric field, with its value replaced. */
    public static List<Edit> withReplacedNumbers(String yaml, long number) {
        return distinctFieldLines(yaml, ValueKind.NUMBER).stream()
                .map(line -> edit(yaml, line, String.valueOf(number)))
                .toList();
    }

    /** Returns one forgery with the text in every distinct text field for which the predicate accepts it. */
    public static String withReplacedTexts(String yaml, String text, Predicate<Edit> passes) {
        String forged = yaml;
        for (int line : distinctFieldLines(yaml, ValueKind.TEXT)) {
            Edit next = edit(forged, line, Messages.quoteAsJson(text));
            forged = passes.test(next) ? next.yaml() : forged;
        }
        return forged;
    }

    private static Edit edit(String yaml, int line, String value) {
        List<String> lines = lines(yaml);
        String old = lines.get(line);
        var edited = new ArrayList<>(lines);
        edited.set(line, old.substring(0, valueOffset(old)) + " " + value);
        return new Edit((line + 1) + ": " + old, withMatchingId(edited));
    }

    private static int valueOffset(String line) {
        return line.strip().startsWith("- ") ? indent(line) + 1 : line.indexOf(':') + 1;
    }

    private static List<Integer> distinctFieldLines(String yaml, ValueKind wanted) {
        List<String> lines = lines(yaml);
        var seen = new TreeSet<String>();
        var places = new ArrayList<Integer>();
        String kind = "";
        String key = "";
        for (int i = HEADER_LINES; i < lines.size(); i++) {
            String line = lines.get(i);
            String body = line.strip();
            if (body.equals("-")) {
                continue;
            }
            if (!body.startsWith("- ")) {
                key = body.substring(0, body.indexOf(':'));
            }
            if (key.equals("kind")) {
                kind = body;
            }
            String value = line.substring(valueOffset(line)).strip();
            boolean none = value.isEmpty() || value.equals("[]") || value.equals("{}");
            if (!none
                    && value.matches("-?[0-9]+") == (wanted == ValueKind.NUMBER)
                    && seen.add(kind + " " + indent(line) + " " + key)) {
                places.add(i);
            }
        }
        return places;
    }

    private static List<String> lines(String yaml) {
        return Arrays.asList(yaml.split("\n"));
    }

    private static int indent(String line) {
        return line.length() - line.stripLeading().length();
    }

    private static String withMatchingId(List<String> lines) {
        String body = String.join("\n", lines.subList(HEADER_LINES, lines.size())) + "\n";
        return new String(PlanCodec.headBytes(Sha256.prefixedHex(body)), StandardCharsets.UTF_8) + body;
    }
}
