package io.stretchc.language.syntax;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Result;
import io.stretchc.language.diag.Span;
import java.io.StringReader;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Reads one YAML document into a tree with positions. Refuses what a configuration file does not need: duplicate keys,
 * type tags, several documents, files over {@value #MAX_CHARACTERS} characters or with a line over {@value #MAX_LINE},
 * and aliases that expand into more than {@value TreeBuilder#MAX_NODES} values.
 */
public final class YamlReader {
    /** The longest text that is read. */
    public static final int MAX_CHARACTERS = 10 * 1024 * 1024;

    /** The longest line that is read. The library copies a long token repeatedly: 10 MB in one line take a minute. */
    static final int MAX_LINE = 1024 * 1024;

    static final int MAX_DEPTH = 64;

    private static final Pattern OLD_LINE_END = Pattern.compile("[\\x85\\u2028\\u2029]");

    private YamlReader() {}

    /** Reads the document in {@code text}; {@code file} only names it in findings. */
    public static Result<SourceDocument> read(String file, String text) {
        if (text.length() > MAX_CHARACTERS) {
            return tooLarge(file);
        }
        Result<SourceDocument> odd = oddLine(file, text);
        if (odd != null) {
            return odd;
        }
        try {
            var options = new LoaderOptions();
            options.setCodePointLimit(MAX_CHARACTERS + 1);
            options.setMaxAliasesForCollections(Integer.MAX_VALUE); // TreeBuilder limits the expansion instead
            options.setNestingDepthLimit(MAX_DEPTH);
            var parser = new ParserImpl(new StreamReader(new StringReader(text)), options);
            Node node = new Composer(parser, new TextOnly(), options).getSingleNode();
            if (node == null) {
                return failure(file, Code.YM102, Span.START, """
                        The file contains no document.

                        Run `stretchc init` to create a first topology.""");
            }
            return new TreeBuilder(file).build(node);
        } catch (MarkedYAMLException e) {
            return new Result<>(null, List.of(YamlProblem.of(file, text, e)));
        } catch (ReaderException e) {
            return failure(
                    file, Code.YM101, position(text, e.getPosition()), """
                    The character %s is not allowed in a YAML file.

                    Remove the character.""", "U+%04X".formatted(e.getCodePoint()));
        } catch (YAMLException e) {
            String problem = String.valueOf(e.getMessage());
            String why = problem.contains("Nesting Depth")
                    ? "Mappings and lists are nested more than " + MAX_DEPTH + " levels deep."
                    : "The YAML cannot be read: " + Messages.plain(problem) + ".";
            return failure(file, Code.YM101, Span.START, "%s\n\nSimplify the document.", why);
        }
    }

    /**
     * Refuses a line that is too long, and a character that ends a line in YAML 1.1, which the library reads, but not in YAML
     * 1.2 or in editors: text after it could leave a comment and become a key.
     */
    private static @Nullable Result<SourceDocument> oddLine(String file, String text) {
        int number = 1;
        for (int from = 0; from < text.length(); number++) {
            int end = text.indexOf('\n', from);
            int length = (end < 0 ? text.length() : end) - from;
            if (length > MAX_LINE) {
                var line = new Span(number, 1, number, 2);
                return failure(file, Code.YM106, line, """
                        This line has %s characters; the limit is %s.

                        Check that this file is a topology, and break the line.
                        """, Messages.number(length), Messages.number(MAX_LINE));
            }
            from += length + 1;
        }
        Matcher end = OLD_LINE_END.matcher(text);
        if (!end.find()) {
            return null;
        }
        String character = "%04x".formatted((int) text.charAt(end.start()));
        Span at = position(text, text.codePointCount(0, end.start()));
        String upper = character.toUpperCase(Locale.ROOT);
        return failure(file, Code.YM101, at, """
                The character U+%s ends a line in YAML 1.1, but not in YAML 1.2.

                Remove the character; in double quotes, write it as `\\u%s`.
                """, upper, character);
    }

    /** The result for a file that is too large to read. */
    public static Result<SourceDocument> tooLarge(String file) {
        return failure(file, Code.YM106, Span.START, """
                The file is larger than the limit of %s MB.

                Check that this file is a topology, and put common values into `defaults`; a topology of 1,000 servers
                takes less than 1 MB.""", MAX_CHARACTERS / (1024 * 1024));
    }

    @FormatMethod
    private static Result<SourceDocument> failure(
            String file, Code code, Span span, @FormatString String text, Object... values) {
        return new Result<>(null, List.of(Diagnostic.of(code, file, span, List.of(), text, values)));
    }

    static Span mark(@Nullable Mark mark) {
        if (mark == null) {
            return Span.START;
        }
        int line = mark.getLine() + 1;
        int column = mark.getColumn() + 1;
        return new Span(line, column, line, column);
    }

    /** The position of the code point with this index. */
    private static Span position(String text, int index) {
        String before = text.substring(0, text.offsetByCodePoints(0, index));
        int line = (int) before.chars().filter(c -> c == '\n').count() + 1;
        int column = before.codePointCount(before.lastIndexOf('\n') + 1, before.length()) + 1;
        return new Span(line, column, line, column);
    }

    /** Leaves every plain scalar as text: the reader alone decides its kind. */
    private static final class TextOnly extends Resolver {
        @Override
        protected void addImplicitResolvers() {
            // No implicit types: YAML 1.1 would turn `no` into false and `22:30` into 1350.
        }
    }
}
