package io.stretchc.release;

import io.stretchc.language.jetstream.Subjects;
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
import org.jspecify.annotations.Nullable;

/**
 * Parses the types of {@code settings.txt}. A type has alternatives, separated by {@code |}. Each is a name, or one of:
 *
 * <ul>
 *   <li>{@code integer(MIN..MAX)}, where either end may be missing
 *   <li>{@code word(A,B)} for these strings in any case, and {@code exactly(A,B)} for only these
 *   <li>{@code list(TYPE)}, and {@code items(TYPE)} for a list that must not be empty
 *   <li>{@code map(TYPE)} for a block with arbitrary keys, and {@code block(NAME)} for one that the table lists
 * </ul>
 *
 * <p>An alternative that ends with {@code :A} is accepted from version A on, and with {@code :A..B} from A until before B.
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
        typesByName.put("duration", new ValueType.Duration(/* mayBeNegative= */ true));
        typesByName.put("unsigned_duration", new ValueType.Duration(/* mayBeNegative= */ false));
        typesByName.put("seconds", new ValueType.Seconds());
        add("size", "a quoted size such as `\"64M\"`", text("(\\d{1,9}[KMGT])?"));
        add("percentage", "a percentage such as `50%`", text("(100|\\d{1,2})%?"));
        add("address", "an address such as `127.0.0.1:8222`", text("([^:]*|\\[.*]):(-1|\\d{1,5})"));
        add("version", "a quoted version from `\"2.8.0\"` on", text("v?(?![01]\\.|2\\.[0-7]\\.)\\d+\\.\\d+\\.\\d+.*"));
        add("sha256", "a SHA-256 hash of 64 hexadecimal digits", text("\\p{XDigit}{64}"));
        add("empty", "an empty string", text(""));
        addNetworkTypes();
        addCipherSuites();
        addSubjectTypes();
        addKey("user_key", "the public nkey of a user, which starts with `U`", "U");
        addKey("account_key", "the public nkey of an account, which starts with `A`", "A");
        addKey("curve_key", "a public xkey, which starts with `X`", "X");
        addKey("public_key", "a public nkey", "ACNOUX");
        add("seed", "`{ env: NAME }` for a variable that holds the seed", text("S[A-Z2-7]+"));
    }

    private void addNetworkTypes() {
        add("advertised", "one `host` or `host:port`, without a scheme", text("([^:\\[]*|\\[.*])(:\\s*-?\\d+\\s*)?"));
        add("url", "a URL such as `nats://hub.example:7422`", textThat(TextFormats::isUrl));
        add(
                "http_url",
                "one URL that starts with `http://` or `https://`",
                text("(?i)https?://[^/\\s].*").and(textThat(TextFormats::isUrl)));
    }

    private void addCipherSuites() {
        String description = "a name that `nats-server --help_tls` lists";
        String ecdhe = "TLS_ECDHE_(RSA|ECDSA)_WITH_";
        String ciphers = "RC4_128_SHA|AES_(128|256)_CBC_SHA|AES_128_CBC_SHA256|AES_256_GCM_SHA384";
        String common = String.join(
                "|",
                "TLS_(AES_128_GCM_SHA256|AES_256_GCM_SHA384|CHACHA20_POLY1305_SHA256)",
                ecdhe + "(AES_128_GCM_SHA256|" + ciphers + ")",
                "TLS_RSA_WITH_(" + ciphers + ")",
                "TLS_(ECDHE_)?RSA_WITH_3DES_EDE_CBC_SHA");
        add("common_cipher_suite", description, text(common));
        add("old_cipher_suite", description, text(ecdhe + "CHACHA20_POLY1305"));
        add("new_cipher_suite", description, text(ecdhe + "CHACHA20_POLY1305_SHA256|TLS_RSA_WITH_AES_128_GCM_SHA256"));
    }

    private void addSubjectTypes() {
        Predicate<Setting> isSubject = textThat(TextFormats::isSubject);
        add("subject", "a subject, without spaces or empty tokens", isSubject);
        add("literal_subject", "a subject without wildcards", isSubject.and(textThat(s -> !Subjects.hasWildcard(s))));
        add("prefix", "a subject without wildcards", textThat(s -> !Subjects.hasWildcard(s)));
        add("queue_subscription", "a subject and a queue group", textThat(TextFormats::isQueueSubscription));
    }

    private void addKey(String name, String description, String firstLetters) {
        add(
                name,
                description + ", copied without changes",
                textThat(key -> TextFormats.isPublicKey(key, firstLetters)));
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
            String[] versions = (parts.length == 1 ? "" : parts[1]).split("\\.\\.", -1);
            ServerVersion until = versions.length == 1 ? null : parseVersion(versions[1]);
            alternatives.add(new ValueType.Alternative(parseAlternative(parts[0]), parseVersion(versions[0]), until));
        }
        return new ValueType.OneOf(alternatives);
    }

    private static @Nullable ServerVersion parseVersion(String text) {
        return text.isEmpty() ? null : ServerVersion.parse(text).orElseThrow();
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

    private static Predicate<Setting> literal(String regex) {
        Pattern pattern = Pattern.compile(regex);
        return value -> value instanceof Setting.Literal literal
                && pattern.matcher(literal.value()).matches();
    }

    private static Predicate<Setting> text(String regex) {
        return textThat(Pattern.compile(regex).asMatchPredicate());
    }

    private static Predicate<Setting> textThat(Predicate<String> test) {
        return value -> value instanceof Setting.Text text && test.test(text.value());
    }
}
