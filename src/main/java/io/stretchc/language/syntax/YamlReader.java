package io.stretchc.language.syntax;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Result;
import io.stretchc.language.diag.Span;
import io.stretchc.platform.text.Messages;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Reads one YAML document into a tree with positions. It rejects what a configuration file does not need: duplicate
 * keys, type tags, multiple documents, more than {@value #MAX_CHARACTERS} characters, lines longer than {@value
 * #MAX_LINE_LENGTH}, and aliases that expand into more than {@value TreeBuilder#MAX_NODES} values.
 */
public final class YamlReader {
    public static final int MAX_CHARACTERS = 10 * 1024 * 1024;

    /** SnakeYAML copies a long token repeatedly, so a single line of 10 MB would take a minute. */
    static final int MAX_LINE_LENGTH = 1024 * 1024;

    static final int MAX_DEPTH = 64;

    private static final Pattern LEGACY_LINE_BREAK = Pattern.compile("[\\x85\\u2028\\u2029]");

    private YamlReader() {}

    /** Parses a document. The file name is used only in diagnostics. */
    public static Result<SourceDocument> read(String file, String text) {
        if (text.length() > MAX_CHARACTERS) {
            return tooLarge(file);
        }
        Optional<Result<SourceDocument>> rejection =
                rejectLongLine(file, text).or(() -> rejectLegacyLineBreak(file, text));
        if (rejection.isPresent()) {
            return rejection.get();
        }
        try {
            var options = new LoaderOptions();
            options.setCodePointLimit(MAX_CHARACTERS + 1);
            options.setMaxAliasesForCollections(Integer.MAX_VALUE); // TreeBuilder limits the expansion instead
            options.setNestingDepthLimit(MAX_DEPTH);
            var parser = new ParserImpl(new StreamReader(new StringReader(text)), options);
            List<Node> documents = readDocuments(new Composer(parser, new StringOnlyResolver(), options));
            if (documents.size() > 1) {
                Span start = toSpan(documents.get(1).getStartMark());
                var firstCharacter = new Span(start.line(), start.column(), start.line(), start.column() + 1);
                return failure(file, Code.YM101, firstCharacter, """
                        The file contains more than one document.

                        Keep one document, and remove the `---` separators.""");
            }
            if (documents.isEmpty()) {
                return failure(file, Code.YM102, Span.START, """
                        The file is empty or contains only comments.

                        Run `stretchc init` to create a topology.""");
            }
            return new TreeBuilder(file).build(documents.get(0));
        } catch (MarkedYAMLException e) {
            return new Result<>(null, List.of(YamlProblem.of(file, text, e)));
        } catch (ReaderException e) {
            return failure(
                    file, Code.YM101, positionOf(text, e.getPosition()), """
                    The character %s is not allowed in a YAML file.

                    Remove the character.""", "U+%04X".formatted(e.getCodePoint()));
        } catch (YAMLException e) {
            return failure(file, Code.YM101, Span.START, "%s\n\nSimplify the document.", YamlProblem.describe(e));
        }
    }

    /** Returns the first two documents that have content. A stray {@code ---} starts an empty one. */
    private static List<Node> readDocuments(Composer composer) {
        var documents = new ArrayList<Node>();
        while (documents.size() < 2 && composer.checkNode()) {
            Node node = composer.getNode();
            if (!(node instanceof ScalarNode scalar
                    && scalar.isPlain()
                    && scalar.getValue().isEmpty())) {
                documents.add(node);
            }
        }
        return documents;
    }

    private static Optional<Result<SourceDocument>> rejectLongLine(String file, String text) {
        int lineNumber = 0;
        for (Iterator<String> lines = text.lines().iterator(); lines.hasNext(); ) {
            int length = lines.next().length();
            lineNumber++;
            if (length > MAX_LINE_LENGTH) {
                var line = new Span(lineNumber, 1, lineNumber, 2);
                return Optional.of(failure(
                        file,
                        Code.YM106,
                        line,
                        """
                        This line has %s characters, but the limit is %s.

                        Check that this file is a topology, and split the line.""",
                        Messages.formatNumber(length),
                        Messages.formatNumber(MAX_LINE_LENGTH)));
            }
        }
        return Optional.empty();
    }

    /**
     * Rejects characters that end a line in YAML 1.1, which SnakeYAML implements, but not in YAML 1.2 or in editors.
     * With one of them, text that looks like part of a comment would be read as a key.
     */
    private static Optional<Result<SourceDocument>> rejectLegacyLineBreak(String file, String text) {
        Matcher lineBreak = LEGACY_LINE_BREAK.matcher(text);
        if (!lineBreak.find()) {
            return Optional.empty();
        }
        String lowerHex = "%04x".formatted((int) text.charAt(lineBreak.start()));
        Span at = positionOf(text, text.codePointCount(0, lineBreak.start()));
        String upperHex = lowerHex.toUpperCase(Locale.ROOT);
        return Optional.of(failure(file, Code.YM101, at, """
                The character U+%s is ambiguous: it is a line break in YAML 1.1, but not in YAML 1.2.

                Remove it, or escape it in double quotes as `\\u%s`.""", upperHex, lowerHex));
    }

    /** Returns the result for a file that exceeds the size limit. */
    public static Result<SourceDocument> tooLarge(String file) {
        return failure(file, Code.YM106, Span.START, """
                The file exceeds the limit of %s MB.

                Check that this file is a topology, and put shared values in `defaults`.""", MAX_CHARACTERS / (1024 * 1024));
    }

    @FormatMethod
    private static Result<SourceDocument> failure(
            String file, Code code, Span span, @FormatString String text, Object... values) {
        return new Result<>(null, List.of(Diagnostic.of(code, file, span, List.of(), text, values)));
    }

    static Span toSpan(@Nullable Mark mark) {
        if (mark == null) {
            return Span.START;
        }
        int line = mark.getLine() + 1;
        int column = mark.getColumn() + 1;
        return new Span(line, column, line, column);
    }

    /** Returns the position of the code point with this index. */
    private static Span positionOf(String text, int index) {
        String before = text.substring(0, text.offsetByCodePoints(0, index));
        int line = (int) before.chars().filter(c -> c == '\n').count() + 1;
        int column = before.codePointCount(before.lastIndexOf('\n') + 1, before.length()) + 1;
        return new Span(line, column, line, column);
    }

    /** Keeps every unquoted scalar a string, so that {@link ScalarKind} alone decides its type. */
    static final class StringOnlyResolver extends Resolver {
        @Override
        protected void addImplicitResolvers() {
            // No implicit types: YAML 1.1 would turn `no` into false and `22:30` into 1350.
        }
    }
}
