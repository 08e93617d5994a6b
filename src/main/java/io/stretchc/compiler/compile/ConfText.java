package io.stretchc.compiler.compile;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.stream.Collectors;

/**
 * Quotes strings for nats-server's configuration syntax. A value in double quotes is never read as a variable, an
 * include, a number or a comment (2.9 to 2.15). Only the quote, the backslash and control characters need escapes.
 */
public final class ConfText {
    private ConfText() {}

    /** Returns a quoted string that nats-server reads back as exactly this text. */
    public static String quoted(String value) {
        var text = new StringBuilder(value.length() + 2).append('"');
        for (int i = 0; i < value.length(); i++) {
            char character = value.charAt(i);
            int escaped = "\"\\\n\r\t".indexOf(character);
            if (escaped >= 0) {
                text.append('\\').append("\"\\nrt".charAt(escaped));
            } else if (Character.isISOControl(character)) {
                for (byte utf8Byte : String.valueOf(character).getBytes(StandardCharsets.UTF_8)) {
                    text.append("\\x%02X".formatted(utf8Byte & 0xff));
                }
            } else {
                text.append(character);
            }
        }
        return text.append('"').toString();
    }

    /** Returns a list of quoted strings. */
    public static String quoted(Collection<?> values) {
        return values.stream().map(v -> quoted(v.toString())).collect(Collectors.joining(", ", "[", "]"));
    }

    /**
     * Quotes a key or the path of an include. These have no escapes, so one with a quote cannot be written; the checks
     * reject it earlier.
     */
    static String quotedName(String name) {
        if (name.indexOf('"') >= 0 || name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("a name that no configuration can carry reached the compiler");
        }
        return '"' + name + '"';
    }
}
