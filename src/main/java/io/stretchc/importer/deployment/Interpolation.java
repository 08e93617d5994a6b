package io.stretchc.importer.deployment;

import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.InputLimit;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Substitutes variables as Compose and shells do: {@code $NAME}, {@code ${NAME}}, and the forms with {@code -}, {@code
 * +} or {@code ?}, each with an optional colon. A variable that is not set and has no default becomes {@link
 * UnknownText}, since it may be set where the deployment runs.
 *
 * @param file the file that contains the texts
 * @param variables gives the value of a variable, or null if it is not set
 */
record Interpolation(ReadContext context, String file, UnaryOperator<@Nullable String> variables) {
    private static final Pattern BARE_NAME = Pattern.compile("[A-Za-z_]\\w*");
    private static final Pattern BRACED = Pattern.compile("([A-Za-z_]\\w*)(?:(:?)([-+?])(.*))?", Pattern.DOTALL);

    /** A substituted variable, and the position after it. */
    record Substitution(String value, int end) {}

    /** Expands a text in which {@code $$} stands for a dollar sign. */
    String expand(String text) throws ConfException {
        return expand(text, 0);
    }

    private String expand(String text, int depth) throws ConfException {
        var result = new StringBuilder();
        int position = 0;
        for (int dollar = text.indexOf('$'); dollar >= 0; dollar = text.indexOf('$', position)) {
            Substitution substitution =
                    text.startsWith("$$", dollar) ? new Substitution("$", dollar + 2) : substitute(text, dollar, depth);
            result.append(text, position, dollar).append(substitution.value());
            position = substitution.end();
        }
        return result.append(text, position, text.length()).toString();
    }

    /** Substitutes the variable that starts with the dollar sign at a position. */
    Substitution substituteAt(String text, int dollar) throws ConfException {
        return substitute(text, dollar, 0);
    }

    private Substitution substitute(String text, int dollar, int depth) throws ConfException {
        InputLimit.REFERENCE_DEPTH.check(depth, file);
        Matcher name = BARE_NAME.matcher(text).region(dollar + 1, text.length());
        if (name.lookingAt()) {
            return new Substitution(context.countExpansion(evaluate(name.group(), depth), file), name.end());
        }
        if (!text.startsWith("${", dollar)) {
            return new Substitution("$", dollar + 1);
        }
        int close = findClosingBrace(text, dollar + 1);
        String value = evaluate(text.substring(dollar + 2, close), depth);
        return new Substitution(context.countExpansion(value, file), Math.min(close + 1, text.length()));
    }

    private String evaluate(String expression, int depth) throws ConfException {
        Matcher parts = BRACED.matcher(expression);
        if (!parts.matches()) {
            return UnknownText.of("{" + expression + "}");
        }
        String name = parts.group(1);
        String value = variables.apply(name);
        boolean emptyCountsAsUnset = ":".equals(parts.group(2));
        if (value == null || (emptyCountsAsUnset && value.isEmpty())) {
            return switch (Objects.requireNonNullElse(parts.group(3), "?")) {
                case "-" -> expand(parts.group(4), depth + 1);
                case "+" -> "";
                default -> UnknownText.of(name);
            };
        }
        return "+".equals(parts.group(3)) && !UnknownText.isIn(value) ? expand(parts.group(4), depth + 1) : value;
    }

    /** Returns the length of the text if the brace is not closed. */
    private static int findClosingBrace(String text, int open) {
        int depth = 0;
        for (int i = open; i < text.length(); i++) {
            if (text.charAt(i) == '{') {
                depth++;
            } else if (text.charAt(i) == '}' && --depth == 0) {
                return i;
            }
        }
        return text.length();
    }
}
