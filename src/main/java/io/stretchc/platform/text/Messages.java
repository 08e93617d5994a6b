package io.stretchc.platform.text;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.platform.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Formats messages and the untrusted values in them. A sanitized value fits on one line, has a limited length and no
 * control characters, and is replaced if it looks like a secret.
 */
public final class Messages {
    private static final int MAX_VALUE_LENGTH = 80;
    private static final int MAX_SENTENCE_LENGTH = 400;
    private static final int MAX_LIST_SIZE = 8;
    private static final int ABBREVIATED_LIST_SIZE = 6;
    private static final String SECRET_PLACEHOLDER = "(a secret, not shown)";
    private static final String PLACEHOLDER = "%s";
    private static final Pattern SINGLE_LINE_BREAK = Pattern.compile("(?<!\n)\n(?!\n)");
    private static final Pattern LINE_BREAKS = Pattern.compile("\\s*\n\\s*");
    private static final Pattern SINGULAR_OR_PLURAL = Pattern.compile("\\[([^|\\]]*)\\|([^|\\]]*)]");

    private Messages() {}

    /** Returns the sanitized value in backticks. */
    public static String quote(Object value) {
        return "`" + sanitize(value.toString()) + "`";
    }

    /**
     * Returns a command or a value that the operator copies, unchanged, between more backticks than it has in a row.
     * Spaces separate them from a backtick at either end.
     */
    public static String quoteVerbatim(String code) {
        String delimiter = backticksNotIn(code, "`");
        String padding = code.startsWith("`") || code.endsWith("`") ? " " : "";
        return delimiter + padding + code + padding + delimiter;
    }

    /** Lists commands that the operator runs one after the other. */
    public static String quoteCommands(List<String> commands) {
        return commands.stream().map(Messages::quoteVerbatim).collect(Collectors.joining(", then "));
    }

    /** Returns a run of at least these backticks that does not occur in the code. */
    public static String backticksNotIn(String code, String shortest) {
        String delimiter = shortest;
        while (code.contains(delimiter)) {
            delimiter = delimiter + "`";
        }
        return delimiter;
    }

    /** Quotes each value and joins them with commas. A long list ends with "and N more"; an empty one is "none". */
    public static String quoteAll(Collection<?> values) {
        return values.isEmpty()
                ? "none"
                : joinAbbreviated(values.stream().map(Messages::quote).toList(), MAX_LIST_SIZE, ABBREVIATED_LIST_SIZE);
    }

    /** Joins texts with commas. Of more than {@code maxSize}, only {@code abbreviatedSize} are listed. */
    public static String joinAbbreviated(Collection<?> texts, int maxSize, int abbreviatedSize) {
        int listed = texts.size() > maxSize ? abbreviatedSize : texts.size();
        String joined = texts.stream().limit(listed).map(Object::toString).collect(Collectors.joining(", "));
        return listed == texts.size() ? joined : joined + " and " + (texts.size() - listed) + " more";
    }

    /** Sanitizes a value for use between backticks, so its own backticks are escaped too. */
    public static String sanitize(String value) {
        return redactAndLimit(value, MAX_VALUE_LENGTH, c -> isControlCharacter(c) || c == '`');
    }

    /**
     * Sanitizes a sentence that may contain untrusted values. It may be longer than a value, and keeps backticks. An
     * error message with details is {@linkplain #toOneLine joined}.
     */
    public static String sanitizeSentence(String text) {
        String line = text.contains("\n\n") ? toOneLine(text) : text;
        return redactAndLimit(line, MAX_SENTENCE_LENGTH, Messages::isControlCharacter);
    }

    /** Turns an error message into sentences on one line, for use in another message, a table or JSON. */
    public static String toOneLine(String message) {
        String[] parts = LINE_BREAKS.split(message.strip(), -1);
        String summary = parts[0];
        if (summary.isEmpty()) {
            return "";
        }
        boolean startsWithProgram = summary.startsWith("nats") || summary.startsWith("stretchc");
        String start = startsWithProgram ? summary : Character.toUpperCase(summary.charAt(0)) + summary.substring(1);
        parts[0] = ".:?".indexOf(summary.charAt(summary.length() - 1)) < 0 ? start + "." : start;
        return String.join(" ", parts);
    }

    /** Escapes control characters, and cuts the result to {@code maxLength} code points. Secrets are not redacted. */
    public static String truncate(String text, int maxLength) {
        String escaped = escapeControls(text);
        return escaped.codePointCount(0, escaped.length()) <= maxLength
                ? escaped
                : escaped.substring(0, escaped.offsetByCodePoints(0, maxLength - 1)) + "…";
    }

    /** Escapes the characters that a terminal would interpret. Nothing is cut or redacted. */
    public static String escapeControls(String text) {
        return escape(text.codePoints(), Messages::isControlCharacter);
    }

    /**
     * Formats a message from a template, which is usually a text block. Lines are joined; an empty line separates
     * paragraphs. The template may contain:
     *
     * <ul>
     *   <li>{@code %s}: the next value, unchanged. A collection is listed with each element sanitized and quoted.
     *   <li>{@code `%s`}: the next value, sanitized, between the backticks.
     *   <li>{@code [is|are]}: a singular and a plural form. The value of the nearest {@code %s} <em>before</em> it
     *       decides: the number 1 and a collection of one element select the singular. Every other value, even a
     *       single name, selects the plural, and so does the absence of a preceding value.
     *   <li>{@code %%}: a percent sign.
     * </ul>
     *
     * <p>For example, {@code "%s [is|are] down"} with {@code List.of("n1")} gives "`n1` is down". Values are never
     * interpreted as templates.
     */
    @FormatMethod
    public static String format(@FormatString String template, @Nullable Object... values) {
        // A single line keeps the spaces at its ends, which separate it from the other parts of a message.
        String joined = template.contains("\n") ? joinLines(template) : template;
        var message = new StringBuilder();
        @Nullable Object previousValue = null;
        int position = 0;
        for (Object value : values) {
            int placeholder = joined.indexOf(PLACEHOLDER, position);
            message.append(expandLiteral(joined.substring(position, placeholder), previousValue));
            if (value instanceof Collection<?> collection) {
                message.append(quoteAll(collection));
            } else if (joined.startsWith("`" + PLACEHOLDER + "`", placeholder - 1)) {
                message.append(sanitize(String.valueOf(value)));
            } else {
                message.append(value);
            }
            position = placeholder + PLACEHOLDER.length();
            previousValue = value;
        }
        return message.append(expandLiteral(joined.substring(position), previousValue))
                .toString();
    }

    /** Joins the lines of each paragraph with spaces. Empty lines between paragraphs remain. */
    public static String joinLines(String text) {
        return SINGLE_LINE_BREAK.matcher(text.strip()).replaceAll(" ");
    }

    /** Expands {@code [is|are]} and {@code %%} in the part of a template that follows a value. */
    private static String expandLiteral(String literal, @Nullable Object previousValue) {
        String selectedGroup = isSingular(previousValue) ? "$1" : "$2";
        return SINGULAR_OR_PLURAL.matcher(literal).replaceAll(selectedGroup).replace("%%", "%");
    }

    private static boolean isSingular(@Nullable Object value) {
        if (value instanceof Collection<?> collection) {
            return collection.size() == 1;
        }
        return value instanceof Number number && number.longValue() == 1;
    }

    /** Formats a number with commas between thousands. */
    public static String formatNumber(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /** Formats a count with its noun, such as {@code 1 message} or {@code 3 entries}. */
    public static String formatCount(long count, String noun) {
        return count + " " + (count == 1 ? noun : pluralize(noun));
    }

    private static String pluralize(String noun) {
        return noun.endsWith("y") ? noun.substring(0, noun.length() - 1) + "ies" : noun + "s";
    }

    /** Formats nanoseconds as seconds with one decimal, such as {@code 1.5 s}. */
    public static String formatSeconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }

    /** Percent-encodes each UTF-8 byte, except for ASCII letters, digits and the given characters. */
    public static String percentEncode(String text, String safeCharacters) {
        var encoded = new StringBuilder();
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            boolean isSafe = b > 0 && (Character.isLetterOrDigit(b) || safeCharacters.indexOf(b) >= 0);
            encoded.append(isSafe ? String.valueOf((char) b) : "%%%02X".formatted(b & 0xff));
        }
        return encoded.toString();
    }

    /** Lists quoted values after their noun, as in "servers `a`, `b`". */
    public static String quoteAfterNoun(String noun, Collection<?> values) {
        return noun + (values.size() == 1 ? " " : "s ") + quoteAll(values);
    }

    /** Lists quoted values, followed by the suffix that agrees with their number, such as " is" or " are". */
    public static String quoteAllWithSuffix(Collection<?> values, String singular, String plural) {
        return quoteAll(values) + (values.size() == 1 ? singular : plural);
    }

    private static String redactAndLimit(String value, int maxLength, IntPredicate needsEscape) {
        if (Secrets.looksLikeSecret(value)) {
            return SECRET_PLACEHOLDER;
        }
        String escaped = escape(value.codePoints().limit(maxLength), needsEscape);
        boolean wasCut = value.codePointCount(0, value.length()) > maxLength;
        return wasCut ? escaped + "… (" + value.length() + " characters)" : escaped;
    }

    /** Returns whether a terminal, log viewer or editor would interpret a code point instead of displaying it. */
    public static boolean isControlCharacter(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE -> true;
            default -> false;
        };
    }

    private static String escape(IntStream codePoints, IntPredicate needsEscape) {
        var escaped = new StringBuilder();
        codePoints.forEach(codePoint -> {
            if (!needsEscape.test(codePoint)) {
                escaped.appendCodePoint(codePoint);
            } else if (codePoint <= 0xff) {
                escaped.append("\\x%02x".formatted(codePoint));
            } else {
                escaped.append("\\u%04x".formatted(codePoint));
            }
        });
        return escaped.toString();
    }

    /** Returns a JSON string literal that also escapes the characters that a terminal would interpret. */
    public static String quoteAsJson(String text) {
        return '"' + escapeControlsInJson(JsonText.escape(text)) + '"';
    }

    /** Escapes the characters that a terminal would interpret in one line of JSON, which keeps its meaning. */
    public static String escapeControlsInJson(String json) {
        var escaped = new StringBuilder();
        json.codePoints().forEach(c -> {
            if (isControlCharacter(c) && Character.isBmpCodePoint(c)) {
                escaped.append("\\u%04X".formatted(c));
            } else {
                escaped.appendCodePoint(c);
            }
        });
        return escaped.toString();
    }
}
