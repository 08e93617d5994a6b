package io.stretchc.language.syntax;

import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Span;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/** Rewords an error of the YAML library for somebody who writes YAML rather than parses it. */
final class YamlProblem {
    /** After a colon or dash, or in the indentation, but not in a comment or quotes. */
    private static final Pattern ODD_SPACE = Pattern.compile("(?:[^#\"']*[:-])? *([\\p{Zs}\\u200B\\uFEFF&&[^ ]])");

    /** The number of lines that such a space can be above the place where the library notices it. */
    private static final int NEAR = 5;

    /** What a person is told, by what the library says; the first that fits counts. */
    private static final List<Wording> WORDINGS = List.of(
            new Wording("another document", false, "", """
                    The file contains more than one document.

                    Keep one document; remove the `---` before the others."""),
            new Wording("mapping values are not allowed", false, "", """
                    A colon appears where no key can be.

                    Quote a value that contains a colon followed by a space; otherwise check the indentation, and that
                    the key before it has its colon."""),
            new Wording("expected <block end>, but found '<scalar>'", false, "", """
                    Text follows a value that has already ended.

                    Quote the whole value; inside single quotes, write a quote as `''`."""),
            new Wording("expected <block end>", false, "the mapping or list before it starts here", """
                    The indentation matches none of the lines above.

                    Start all keys of a mapping, and all dashes of a list, in the same column."""),
            new Wording("unexpected end of stream", true, "", """
                    The quoted text that starts here does not end.

                    Add the closing quote."""),
            new Wording("^could not find expected ':'", true, "", """
                    A key has no colon.

                    Write `key: value`, with a space after the colon."""),
            new Wording("^expected the node content.*<stream end>", false, "", """
                    The file ends inside brackets.

                    Close the bracket that was opened before."""),
            new Wording("^expected the node content", false, "", """
                    No value can start here.

                    Look for a bracket that is not closed, or put the value in quotes."""),
            new Wording("<stream end>", true, "", """
                    The bracket opened here is not closed.

                    Add the closing bracket."""),
            new Wording("^expected ',' or ", false, "opened here", """
                    A comma or the closing bracket is missing before this.

                    Separate entries with commas, and close with `}` or `]`."""),
            new Wording("^found character '`' that cannot start any token", false, "", """
                    A value cannot start with a backtick.

                    Remove the lines with three backticks, which belong to Markdown, or put the value in quotes."""),
            new Wording("^found character '[^']*TAB.*' that cannot start any token", false, "", """
                    A tab is used where YAML allows only spaces.

                    Indent with spaces."""),
            new Wording("^found character '(.*?)' that cannot start any token", false, "", """
                    A value cannot start with `{}`.

                    Put the value in quotes."""),
            new Wording("^found unknown escape character (.)", false, "", """
                    The escape `\\{}` has no meaning in double quotes.

                    Write `\\\\` for a backslash, or use single quotes, which have no escapes."""),
            new Wording("^found undefined alias (\\S+)$", false, "", """
                    The alias `*{}` has no anchor.

                    Define `&{}` before it, or quote a value that starts with `*`."""),
            new Wording("(?s)^(.*)$", false, "", """
                    The YAML cannot be read: {}.

                    Check the indentation and the quotes around this place."""));

    /**
     * What a person is told.
     *
     * @param problem an expression for what the library says; its group stands where the text has braces
     * @param begun whether the finding is about the place where the faulty part begins
     * @param related what else to say about that place; empty for nothing
     */
    private record Wording(String problem, boolean begun, String related, String text) {}

    private YamlProblem() {}

    /**
     * The error as a finding. Text copied from a web page or a chat often has other spaces, which YAML takes for letters,
     * and which nobody sees.
     */
    static Diagnostic of(String file, String text, MarkedYAMLException e) {
        Span here = one(e.getProblemMark());
        int first = Math.max(1, here.line() - NEAR);
        List<String> lines =
                text.lines().skip(first - 1).limit(here.line() - first + 1).toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher odd = ODD_SPACE.matcher(lines.get(i));
            if (odd.lookingAt()) {
                int column = lines.get(i).codePointCount(0, odd.start(1)) + 1;
                var at = new Span(first + i, column, first + i, column + 1);
                return Diagnostic.of(Code.YM101, file, at, List.of(), """
                        The space %s stands where YAML needs an ordinary space.

                        Delete it, and type a space if one is missing. Text copied from a web page often has more such
                        spaces.""", "U+%04X".formatted((int)
                                odd.group(1).charAt(0)));
            }
        }
        String problem = Objects.requireNonNullElse(e.getProblem(), "unreadable");
        Span begun = e.getContextMark() == null ? null : one(e.getContextMark());
        for (Wording wording : WORDINGS) {
            Matcher found = Pattern.compile(wording.problem).matcher(problem);
            if (found.find()) {
                String value = found.groupCount() == 0 ? "" : Messages.plain(found.group(1));
                List<Diagnostic.Related> related = wording.related.isEmpty() || begun == null
                        ? List.of()
                        : List.of(new Diagnostic.Related(file, begun, wording.related));
                Span at = wording.begun && begun != null ? begun : here;
                String told = Messages.joined(wording.text).replace("{}", value);
                return Diagnostic.of(Code.YM101, file, at, related, "%s", told);
            }
        }
        throw new IllegalStateException("the last wording fits every problem");
    }

    /** The one character at a mark. */
    private static Span one(@Nullable Mark mark) {
        Span s = YamlReader.mark(mark);
        return new Span(s.line(), s.column(), s.line(), s.column() + 1);
    }
}
