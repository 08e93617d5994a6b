package io.stretchc.release;

import io.stretchc.language.topology.Age;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import io.stretchc.platform.text.Messages;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the types of {@code settings.txt}. A type has alternatives, separated by {@code |}. Each is a name, or one of:
 *
 * <ul>
 *   <li>{@code integer(MIN..MAX)}, where either end may be missing
 *   <li>{@code word(A,B)} for these strings in any case, and {@code exactly(A,B)} for only these
 *   <li>{@code list(TYPE)}, and {@code items(TYPE)} for a list that must not be empty
 *   <li>{@code map(TYPE)} for a block with arbitrary keys, and {@code block(NAME)} for one that the table lists
 * </ul>
 */
final class ValueTypeParser {
    private static final String WHOLE_NUMBER = "-?\\d+";

    /** Separates alternatives, except between parentheses. */
    private static final Pattern SEPARATOR = Pattern.compile("\\|(?![^()]*\\))");

    private static final Pattern CALL = Pattern.compile("(\\w+)\\((.*)\\)");

    private final Map<String, ValueType> typesByName = new HashMap<>();

    ValueTypeParser() {
        add("any", "any value", value -> true);
        add("boolean", "`true` or `false` without quotes", literal("true|false"));
        add("integer", "an integer or a size such as `4KB`, without quotes or spaces", literal(WHOLE_NUMBER));
        add("number", "a number", literal("-?\\d.*"));
        add("string", "a quoted string", value -> value instanceof Setting.Text);
        add("duration", "a duration in `h`, `m`, `s` or `ms`, such as `90s`", ValueTypeParser::isDuration);
        typesByName.put("seconds", new ValueType.Seconds());
        add("size", "a quoted size such as `\"64M\"`", text("(\\d{1,9}[KMGT])?"));
        add("percentage", "a percentage such as `50%`", text("(100|\\d{1,2})%?"));
        add("address", "an address such as `127.0.0.1:8222`", text("([^:]*|\\[.*]):(-1|\\d{1,5})"));
        add("origin", "a URL that starts with `http://` or `https://`", text("(?i)https?://[^/\\s].*"));
        add("version", "a quoted version from `\"2.8.0\"` on", text("v?(?![01]\\.|2\\.[0-7]\\.)\\d+\\.\\d+\\.\\d+.*"));
        add("sha256", "a SHA-256 hash of 64 hexadecimal digits", text("\\p{XDigit}{64}"));
        add("cipher_suite", "a name that `nats-server --help_tls` lists", text("TLS_[A-Z0-9_]+"));
    }

    private void add(String name, String description, Predicate<Setting> test) {
        typesByName.put(name, new ValueType.Simple(description, test));
    }

    /** Gives a type a name for later use. */
    void define(String name, String type) {
        typesByName.put(name, parse(type));
    }

    ValueType parse(String text) {
        var alternatives = new ArrayList<ValueType.Alternative>();
        for (String alternative : SEPARATOR.split(text, -1)) {
            String[] parts = alternative.split(":", -1);
            ServerVersion since =
                    parts.length == 1 ? null : ServerVersion.parse(parts[1]).orElseThrow();
            alternatives.add(new ValueType.Alternative(parseAlternative(parts[0]), since));
        }
        return new ValueType.OneOf(alternatives);
    }

    private ValueType parseAlternative(String text) {
        Matcher call = CALL.matcher(text);
        if (!call.matches()) {
            return Objects.requireNonNull(typesByName.get(text), text);
        }
        String argument = call.group(2);
        return switch (call.group(1)) {
            case "integer" -> integerIn(argument);
            case "word" -> choice(argument, String::equalsIgnoreCase);
            case "exactly" -> choice(argument, String::equals);
            case "list" -> new ValueType.ListOf(parse(argument), /* minSize= */ 0);
            case "items" -> new ValueType.ListOf(parse(argument), /* minSize= */ 1);
            case "map" -> new ValueType.MapOf(parse(argument));
            case "block" -> new ValueType.Block(argument);
            default -> throw new IllegalArgumentException("not a type: " + text);
        };
    }

    private static ValueType integerIn(String range) {
        String[] ends = range.split("\\.\\.", -1);
        BigInteger min = ends[0].isEmpty() ? null : new BigInteger(ends[0]);
        BigInteger max = ends[1].isEmpty() ? null : new BigInteger(ends[1]);
        String description = "an integer" + (min == null ? "" : " from " + min) + (max == null ? "" : " up to " + max);
        return new ValueType.Simple(description, value -> {
            if (!(value instanceof Setting.Literal literal) || !literal.value().matches("-?\\d{1,19}")) {
                return false;
            }
            var number = new BigInteger(literal.value());
            return (min == null || number.compareTo(min) >= 0) && (max == null || number.compareTo(max) <= 0);
        });
    }

    private static ValueType choice(String list, BiPredicate<String, String> isSame) {
        List<String> words = List.of(list.split(",", -1));
        String quoted =
                Messages.quoteAll(words.stream().map(word -> '"' + word + '"').toList());
        return new ValueType.Simple(
                words.size() == 1 ? quoted : "one of " + quoted,
                value -> value instanceof Setting.Text text
                        && words.stream().anyMatch(word -> isSame.test(word, text.value())));
    }

    private static boolean isDuration(Setting value) {
        return value instanceof Setting.Text text
                && Age.parseServerSyntax(text.value().replaceFirst("^[-+]", "")).isPresent();
    }

    private static Predicate<Setting> literal(String regex) {
        Pattern pattern = Pattern.compile(regex);
        return value -> value instanceof Setting.Literal literal
                && pattern.matcher(literal.value()).matches();
    }

    private static Predicate<Setting> text(String regex) {
        Pattern pattern = Pattern.compile(regex);
        return value -> value instanceof Setting.Text text
                && pattern.matcher(text.value()).matches();
    }
}
