package io.stretchc.importer.deployment;

import io.stretchc.compiler.conf.ConfException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads files of environment variables: Compose's {@code .env} and {@code env_file}, and systemd's. */
final class EnvFile {
    private static final Pattern ASSIGNMENT = Pattern.compile("""
            ^[\\x20\\t]*+ (?:export[\\x20\\t]++)? (?<name>[\\w.-]++) [\\x20\\t]*+
            (?: [=:] [\\x20\\t]*+ (?: '(?<single>[^']*+)' | "(?<double>(?:[^"\\\\]++|\\\\[\\s\\S])*+)" | (?<bare>.*+) )
              | $ )
            """, Pattern.COMMENTS | Pattern.MULTILINE);
    private static final Pattern ESCAPE = Pattern.compile("\\\\([\"\\\\$nrt])");

    private EnvFile() {}

    /**
     * Reads a file of Compose, which expands variables in values that are not in single quotes.
     *
     * @param outer gives the variables that take precedence over earlier lines, or null for one that is not set
     */
    static Map<String, String> readCompose(
            String file, String text, UnaryOperator<@Nullable String> outer, ReadContext context) throws ConfException {
        var values = new LinkedHashMap<String, String>();
        var interpolation = new Interpolation(context, file, name -> {
            String value = outer.apply(name);
            return value == null ? values.get(name) : value;
        });
        Matcher line = ASSIGNMENT.matcher(text);
        while (line.find()) {
            String name = line.group("name");
            if (line.group("single") != null) {
                values.put(name, line.group("single"));
            } else if (line.group("double") != null) {
                values.put(name, interpolation.expand(unescape(line.group("double"))));
            } else if (line.group("bare") != null) {
                values.put(name, interpolation.expand(withoutComment(line.group("bare"))));
            } else if (outer.apply(name) != null) {
                values.put(name, outer.apply(name));
            }
        }
        return values;
    }

    /** Reads a file in Compose's format {@code raw}, which takes each value as it is. */
    static Map<String, String> readRaw(String text) {
        return readAssignments(
                text.lines().filter(line -> !line.startsWith("#")).toList());
    }

    /** Reads an {@code EnvironmentFile} of systemd, which expands no variables and has no comments after values. */
    static Map<String, String> readSystemd(String text) {
        var values = new LinkedHashMap<String, String>();
        Matcher line = ASSIGNMENT.matcher(text.replaceAll("\\\\\r?\n", ""));
        while (line.find()) {
            if (line.group().strip().startsWith("export ")) {
                continue; // systemd ignores such a line.
            }
            if (line.group("single") != null) {
                values.put(line.group("name"), line.group("single"));
            } else if (line.group("double") != null) {
                values.put(line.group("name"), line.group("double").replaceAll("\\\\([\"\\\\`$])", "$1"));
            } else if (line.group("bare") != null) {
                values.put(line.group("name"), line.group("bare").strip().replaceAll("\\\\(.)", "$1"));
            }
        }
        return values;
    }

    /** Splits each {@code NAME=value}, and ignores other texts. */
    static Map<String, String> readAssignments(List<String> assignments) {
        var values = new LinkedHashMap<String, String>();
        for (String assignment : assignments) {
            String[] nameAndValue = assignment.split("=", 2);
            if (nameAndValue.length == 2) {
                values.put(nameAndValue[0], nameAndValue[1]);
            }
        }
        return values;
    }

    private static String withoutComment(String value) {
        int comment = value.indexOf(" #");
        return (comment < 0 ? value : value.substring(0, comment)).strip();
    }

    /** Resolves escapes. An escaped dollar sign becomes the escape of {@link Interpolation}. */
    private static String unescape(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(escape -> Matcher.quoteReplacement(
                        switch (escape.group(1)) {
                            case "n" -> "\n";
                            case "r" -> "\r";
                            case "t" -> "\t";
                            case "$" -> "$$";
                            default -> escape.group(1);
                        }));
    }
}
