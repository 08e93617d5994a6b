package io.stretchc.language.syntax;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The type of an unquoted scalar. Unlike in YAML 1.1, {@code no}, {@code on}, {@code 22:30}, {@code 010} and {@code
 * 1_000} are text.
 */
public enum ScalarKind {
    NULL,
    BOOLEAN,
    INTEGER,
    DECIMAL,
    TEXT;

    private static final Pattern NUMBER = Pattern.compile("-?+(?:0|[1-9][0-9]*+)(\\.[0-9]++)?+([eE][-+]?+[0-9]++)?+");

    static ScalarKind of(String text) {
        return switch (text) {
            case "", "~", "null", "Null", "NULL" -> NULL;
            case "true", "True", "TRUE", "false", "False", "FALSE" -> BOOLEAN;
            default -> classifyNumber(text);
        };
    }

    private static ScalarKind classifyNumber(String text) {
        Matcher number = NUMBER.matcher(text);
        if (!number.matches()) {
            return TEXT;
        }
        boolean hasFractionOrExponent = number.group(1) != null || number.group(2) != null;
        return hasFractionOrExponent ? DECIMAL : INTEGER;
    }
}
