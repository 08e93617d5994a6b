package io.stretchc.language.diag;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.platform.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Formats text that a user wrote for a message: in backticks, on one line, of limited length, without control
 * characters.
 */
public final class Messages {
    private static final int LONGEST = 80;
    private static final int LONGEST_SENTENCE = 400;
    private static final Pattern LINE_END = Pattern.compile("(?<!\n)\n(?!\n)");
    private static final Pattern CHOICE = Pattern.compile("\\[([^|\\]]*)\\|([^|\\]]*)]");

    private Messages() {}

    /** The value in backticks. */
    public static String of(Object value) {
        return "`" + plain(value.toString()) + "`";
    }

    /**
     * Several values in backticks, joined by commas. A long list is cut and ends with the number of values left out.
     */
    public static String all(Collection<?> values) {
        return values.isEmpty()
                ? "none"
                : some(values.stream().map(Messages::of).toList(), 8, 6);
    }

    /**
     * Texts joined by commas.
     *
     * @param most if there are more, only {@code few} are named, and the number of the others
     */
    public static String some(Collection<?> texts, int most, int few) {
        int shown = texts.size() > most ? few : texts.size();
        String joined = texts.stream().limit(shown).map(Object::toString).collect(Collectors.joining(", "));
        return shown == texts.size() ? joined : joined + " and " + (texts.size() - shown) + " more";
    }

    /** The value without control characters, cut to a readable length. A secret is replaced. */
    public static String plain(String value) {
        return shown(value, LONGEST, true);
    }

    /**
     * Like {@link #plain}, for a whole sentence that may contain a value: the limit is higher, and its backticks stay.
     */
    public static String sentence(String text) {
        return shown(text, LONGEST_SENTENCE, false);
    }

    /** The same, cut to so many characters. */
    public static String shortened(String text, int longest) {
        String shown = shown(text);
        return shown.codePointCount(0, shown.length()) <= longest
                ? shown
                : shown.substring(0, shown.offsetByCodePoints(0, longest - 1)) + "…";
    }

    /** The whole text, with characters made visible that a terminal or a text display would act on. */
    public static String shown(String text) {
        var shown = new StringBuilder();
        text.codePoints().forEach(c -> append(shown, c, false));
        return shown.toString();
    }

    /**
     * A text with a value in each place {@code %s}: in backticks a value as by {@link #of}, a list as by {@link #all}. Of
     * {@code [server|servers]}, the word stays that fits the number or the list before it. Lines are joined, and an empty
     * line begins a new paragraph.
     */
    @FormatMethod
    public static String text(@FormatString String text, @Nullable Object... values) {
        String joined = joined(text);
        var out = new StringBuilder();
        boolean many = true;
        int from = 0;
        for (Object value : values) {
            int at = joined.indexOf("%s", from);
            out.append(chosen(joined.substring(from, at), many));
            boolean quoted = joined.startsWith("`%s`", at - 1);
            from = at + 2;
            Collection<?> list = value instanceof Collection<?> all ? all : null;
            many = list == null ? !(value instanceof Number number && number.longValue() == 1) : list.size() != 1;
            out.append(list != null ? all(list) : quoted ? plain(String.valueOf(value)) : value);
        }
        return out.append(chosen(joined.substring(from), many)).toString();
    }

    /** A text with its lines joined, and an empty line between paragraphs. */
    public static String joined(String text) {
        return LINE_END.matcher(text.strip()).replaceAll(" ");
    }

    private static String chosen(String text, boolean many) {
        String chosen = text.indexOf('|') < 0 ? text : CHOICE.matcher(text).replaceAll(many ? "$2" : "$1");
        return chosen.replace("%%", "%");
    }

    /** A number with commas between thousands. Small ones, which are most, do without Java's formatter: it starts slowly. */
    public static String number(long number) {
        return Math.abs(number) < 1000 ? Long.toString(number) : String.format(Locale.ROOT, "%,d", number);
    }

    /** A number with what is counted, such as {@code 1 message} and {@code 3 copies}. */
    public static String count(long number, String noun) {
        boolean ies = noun.endsWith("y");
        return number + " " + (number == 1 ? noun : ies ? noun.substring(0, noun.length() - 1) + "ies" : noun + "s");
    }

    /** A time in seconds, given in nanoseconds. */
    public static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }

    /** A text in which each byte is a percent sign and two digits, except for letters, digits and these characters. */
    public static String percent(String text, String plain) {
        var out = new StringBuilder();
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            boolean kept = b > 0 && (Character.isLetterOrDigit(b) || plain.indexOf(b) >= 0);
            out.append(kept ? String.valueOf((char) b) : "%%%02X".formatted(b & 0xff));
        }
        return out.toString();
    }

    /** Names with what they do: one of them, or more. */
    public static String all(Collection<?> values, String one, String many) {
        return all(values) + (values.size() == 1 ? one : many);
    }

    private static String shown(String value, int longest, boolean backticks) {
        if (Secrets.looksSecret(value)) {
            return "(a secret, not shown)";
        }
        if (value.length() <= longest && harmless(value, backticks)) {
            return value;
        }
        var text = new StringBuilder();
        int length = value.codePointCount(0, Math.min(value.length(), 4 * longest));
        value.codePoints().limit(longest).forEach(c -> append(text, c, backticks));
        if (value.length() > 4 * longest || length > longest) {
            text.append("… (").append(value.length()).append(" characters)");
        }
        return text.toString();
    }

    /** Printable ASCII, as nearly every name is; other characters may be harmless too. */
    private static boolean harmless(String value, boolean backticks) {
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c < ' ' || c > '~' || (backticks && c == '`')) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a terminal, a log or a text display would act on this character instead of showing it. */
    public static boolean acts(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE -> true;
            default -> false;
        };
    }

    private static void append(StringBuilder text, int c, boolean backticks) {
        if (acts(c) || (backticks && c == '`')) {
            text.append(c < 0x100 ? "\\x%02x".formatted(c) : "\\u%04x".formatted(c));
        } else {
            text.appendCodePoint(c);
        }
    }

    /** A text in double quotes, as in JSON, in which every character is escaped that a terminal or an editor acts on. */
    public static String json(String text) {
        var quoted = new StringBuilder("\"");
        JsonText.escaped(text).codePoints().forEach(c -> {
            if (acts(c) && c < 0x10000) {
                quoted.append("\\u%04X".formatted(c));
            } else {
                quoted.appendCodePoint(c);
            }
        });
        return quoted.append('"').toString();
    }
}
