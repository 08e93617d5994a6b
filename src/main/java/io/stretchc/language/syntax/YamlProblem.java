package io.stretchc.language.syntax;

import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Span;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * Rewords SnakeYAML's errors for users. The library has no error codes, so this class, and no other, matches its
 * message texts. An unrecognized message is passed on.
 */
final class YamlProblem {
    /** Matches a non-ASCII space in the indentation or after a colon or dash, outside comments and quotes. */
    private static final Pattern UNUSUAL_SPACE = Pattern.compile("(?:[^#\"']*[:-])? *([\\p{Zs}\\u200B\\uFEFF&&[^ ]])");

    /** How many lines before the reported error such a space can be. */
    private static final int LOOKBACK_LINES = 5;

    /** The first wording whose pattern matches is used. */
    private static final List<Wording> WORDINGS = List.of(
            new Wording("mapping values are not allowed", Anchor.PROBLEM, "", "Unexpected colon.", """
                    Quote any value that contains a colon followed by a space. Otherwise, check the indentation, and
                    that the previous key has a colon."""),
            new Wording(
                    "expected <block end>, but found '<scalar>'",
                    Anchor.PROBLEM,
                    "",
                    "Unexpected text after the end of a value.",
                    "Quote the entire value. Inside single quotes, escape a quote as `''`."),
            new Wording(
                    "expected <block end>",
                    Anchor.PROBLEM,
                    "the enclosing mapping or list starts here",
                    "The indentation does not match any enclosing level.",
                    "Start all keys of a mapping, and all dashes of a list, in the same column."),
            new Wording(
                    "unexpected end of stream",
                    Anchor.CONTEXT_START,
                    "",
                    "This string has no closing quote.",
                    "Add the closing quote."),
            new Wording(
                    "^could not find expected ':'",
                    Anchor.CONTEXT_START,
                    "",
                    "A key has no colon.",
                    "Write `key: value`, with a space after the colon."),
            new Wording(
                    "^expected the node content.*<stream end>",
                    Anchor.PROBLEM,
                    "",
                    "The file ends inside brackets.",
                    "Add the missing closing bracket."),
            new Wording(
                    "^expected the node content",
                    Anchor.PROBLEM,
                    "",
                    "Expected a value here.",
                    "Check for an unclosed bracket, or quote the value."),
            new Wording(
                    "<stream end>",
                    Anchor.CONTEXT_START,
                    "",
                    "The bracket opened here is not closed.",
                    "Add the closing bracket."),
            new Wording(
                    "^expected ',' or ",
                    Anchor.PROBLEM,
                    "opened here",
                    "Expected a comma or a closing bracket here.",
                    "Separate entries with commas, and close with `}` or `]`."),
            new Wording(
                    "^found character '`' that cannot start any token",
                    Anchor.PROBLEM,
                    "",
                    "A value cannot start with a backtick.",
                    "Remove the Markdown code fence, or quote the value."),
            new Wording(
                    "^found character '[^']*TAB.*' that cannot start any token",
                    Anchor.PROBLEM,
                    "",
                    "YAML does not allow a tab here.",
                    "Indent with spaces."),
            new Wording(
                    "^found character '(.*?)' that cannot start any token",
                    Anchor.PROBLEM,
                    "",
                    "A value cannot start with `{}`.",
                    "Quote the value."),
            new Wording(
                    "^found unknown escape character (.)",
                    Anchor.PROBLEM,
                    "",
                    "The escape `\\{}` is not valid in double quotes.",
                    "Write `\\\\` for a backslash, or use single quotes, which have no escapes."),
            new Wording(
                    "^found undefined alias (\\S+)$",
                    Anchor.PROBLEM,
                    "",
                    "The alias `*{}` has no anchor.",
                    "Define `&{}` before it, or quote a value that starts with `*`."),
            new Wording(
                    "(?s)^(.*)$",
                    Anchor.PROBLEM,
                    "",
                    "Invalid YAML: {}.",
                    "Check the indentation and quotes near this position."));

    /** Which of SnakeYAML's two positions a diagnostic points at. */
    private enum Anchor {
        /** Where the parser noticed the problem. */
        PROBLEM,
        /** Where the enclosing construct starts, such as an unclosed bracket. */
        CONTEXT_START
    }

    /**
     * The replacement for one message of SnakeYAML.
     *
     * @param pattern a regular expression for the library's message; its group replaces the braces in the message and the fix
     * @param contextNote a note to attach to the start of the enclosing construct; empty for none
     */
    private record Wording(String pattern, Anchor anchor, String contextNote, String message, String fix) {}

    private YamlProblem() {}

    /** Converts a syntax error to a diagnostic. */
    static Diagnostic of(String file, String text, MarkedYAMLException error) {
        return findUnusualSpace(file, text, characterAt(error.getProblemMark()).line())
                .orElseGet(() -> reword(file, error));
    }

    /** Describes an error that has no position. */
    static String describe(YAMLException error) {
        String problem = String.valueOf(error.getMessage());
        return problem.contains("Nesting Depth")
                ? "Mappings and lists are nested more than " + YamlReader.MAX_DEPTH + " levels deep."
                : "Invalid YAML: " + Messages.sanitize(problem) + ".";
    }

    /** Text copied from a web page often has spaces such as U+00A0, which look normal but are letters to YAML. */
    private static Optional<Diagnostic> findUnusualSpace(String file, String text, int errorLine) {
        int firstLine = Math.max(1, errorLine - LOOKBACK_LINES);
        List<String> lines = text.lines()
                .skip(firstLine - 1)
                .limit(errorLine - firstLine + 1)
                .toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher space = UNUSUAL_SPACE.matcher(lines.get(i));
            if (space.lookingAt()) {
                int column = lines.get(i).codePointCount(0, space.start(1)) + 1;
                var span = new Span(firstLine + i, column, firstLine + i, column + 1);
                String codePoint = "U+%04X".formatted((int) space.group(1).charAt(0));
                return Optional.of(Diagnostic.of(Code.YM101, file, span, List.of(), """
                        YAML requires a regular space here, but found %s.

                        Replace it with a regular space. Text copied from a web page often contains several of these
                        characters.""", codePoint));
            }
        }
        return Optional.empty();
    }

    private static Diagnostic reword(String file, MarkedYAMLException error) {
        String problem = Objects.requireNonNullElse(error.getProblem(), "unreadable");
        Span contextStart = error.getContextMark() == null ? null : characterAt(error.getContextMark());
        for (Wording wording : WORDINGS) {
            Matcher match = Pattern.compile(wording.pattern).matcher(problem);
            if (match.find()) {
                String value = match.groupCount() == 0 ? "" : Messages.sanitize(match.group(1));
                List<Diagnostic.Related> related = wording.contextNote.isEmpty() || contextStart == null
                        ? List.of()
                        : List.of(new Diagnostic.Related(file, contextStart, wording.contextNote));
                Span span = wording.anchor == Anchor.CONTEXT_START && contextStart != null
                        ? contextStart
                        : characterAt(error.getProblemMark());
                String message = wording.message.replace("{}", value);
                String fix = Messages.joinLines(wording.fix).replace("{}", value);
                return Diagnostic.of(Code.YM101, file, span, related, "%s\n\n%s", message, fix);
            }
        }
        throw new IllegalStateException("the last wording fits every problem");
    }

    private static Span characterAt(@Nullable Mark mark) {
        Span start = YamlReader.toSpan(mark);
        return new Span(start.line(), start.column(), start.line(), start.column() + 1);
    }
}
