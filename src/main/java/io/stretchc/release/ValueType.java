package io.stretchc.release;

import io.stretchc.language.topology.Setting;
import io.stretchc.platform.template.PackagedText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The type of value that nats-server accepts for a setting, as listed in {@code values.txt}. */
public enum ValueType {
    BOOLEAN("`true` or `false`, without quotes"),
    INTEGER("an integer, or a size such as `4KB`, without quotes or spaces"),
    TEXT("a quoted string"),
    DURATION("a duration in `h`, `m`, `s` or `ms`, such as `90s`"),
    DURATION_OR_SECONDS("a duration in `h`, `m`, `s` or `ms`, such as `90s`"),
    SIZE("a size such as `64MB`, without quotes or spaces"),
    CIPHER("`chacha` or `aes`");

    private static final String WHOLE_NUMBER = "-?\\d+";
    private static final String GO_DURATION = "[-+]?(0|((\\d+\\.?\\d*|\\.\\d+)(ns|us|µs|μs|ms|s|m|h)){1,8})";
    private static final Map<String, ValueType> TABLE = readTable();

    private final String description;

    ValueType(String description) {
        this.description = description;
    }

    /** Returns the type of a setting, if it is listed. The name must be in lower case. */
    public static Optional<ValueType> of(String block, String name) {
        return Optional.ofNullable(TABLE.get(block + "." + KnownSettings.canonicalName(block, name)));
    }

    /** Describes the accepted values, for use in a message. */
    public String description() {
        return description;
    }

    /** Returns whether nats-server may accept a value. A variable passes, since only the server knows its value. */
    public boolean accepts(Setting value) {
        return value instanceof Setting.Variable
                || switch (this) {
                    case BOOLEAN -> isLiteral(value, "(?i)true|false");
                    case INTEGER -> isLiteral(value, WHOLE_NUMBER);
                    case TEXT -> value instanceof Setting.Text;
                    case DURATION -> isText(value, GO_DURATION);
                    case DURATION_OR_SECONDS -> isText(value, GO_DURATION) || isLiteral(value, WHOLE_NUMBER);
                    case SIZE -> isLiteral(value, WHOLE_NUMBER) || isText(value, "(\\d+[KMGT])?");
                    case CIPHER -> isText(value, "(?i)chacha|chachapoly|aes");
                };
    }

    private static boolean isLiteral(Setting value, String pattern) {
        return value instanceof Setting.Literal literal && literal.value().matches(pattern);
    }

    private static boolean isText(Setting value, String pattern) {
        return value instanceof Setting.Text text && text.value().matches(pattern);
    }

    private static Map<String, ValueType> readTable() {
        var table = new TreeMap<String, ValueType>();
        for (String line : PackagedText.readTable("release/values.txt").lines().toList()) {
            List<String> words = List.of(line.split(" ", -1));
            words.subList(2, words.size()).forEach(name -> table.put(words.get(0) + "." + name, valueOf(words.get(1))));
        }
        return table;
    }
}
