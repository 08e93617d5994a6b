package io.stretchc.release;

import io.stretchc.language.topology.Setting;
import io.stretchc.platform.template.PackagedText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The type of value that nats-server accepts for a setting, from the table in {@code values.txt}. */
public enum ValueType {
    BOOLEAN("`true` or `false`, without quotes"),
    INTEGER("a whole number, or a size such as `4KB`, without quotes or spaces"),
    TEXT("a text in quotes"),
    DURATION("a duration in `h`, `m`, `s` or `ms`, such as `90s`"),
    DURATION_OR_SECONDS("a duration in `h`, `m`, `s` or `ms`, such as `90s`"),
    SIZE("a size such as `64MB`, without quotes or spaces"),
    CIPHER("`chacha` or `aes`");

    private static final String WHOLE_NUMBER = "-?\\d+";
    private static final String GO_DURATION = "[-+]?(0|((\\d+\\.?\\d*|\\.\\d+)(ns|us|µs|μs|ms|s|m|h)){1,8})";
    private static final Map<String, ValueType> TABLE = table();

    private final String description;

    ValueType(String description) {
        this.description = description;
    }

    /** The type of a setting, whose name is in lower case; empty if the table does not have it. */
    public static Optional<ValueType> of(String block, String name) {
        return Optional.ofNullable(TABLE.get(block + "." + KnownSettings.usual(block, name)));
    }

    /** What to write, for a message. */
    public String description() {
        return description;
    }

    /** Returns whether nats-server can accept a value. Only the server knows the value of a variable. */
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

    private static boolean isLiteral(Setting value, String form) {
        return value instanceof Setting.Literal literal && literal.value().matches(form);
    }

    private static boolean isText(Setting value, String form) {
        return value instanceof Setting.Text text && text.value().matches(form);
    }

    private static Map<String, ValueType> table() {
        var table = new TreeMap<String, ValueType>();
        for (String line : PackagedText.table("release/values.txt").lines().toList()) {
            List<String> words = List.of(line.split(" ", -1));
            words.subList(2, words.size()).forEach(name -> table.put(words.get(0) + "." + name, valueOf(words.get(1))));
        }
        return table;
    }
}
