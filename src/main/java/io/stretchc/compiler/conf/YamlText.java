package io.stretchc.compiler.conf;

import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes a tree of maps, lists, strings, numbers, booleans and null as readable YAML: short values in flow style, others in
 * block style. An entry whose key starts with {@code #} is written as a comment.
 */
public final class YamlText {
    private static final int MAX_LINE_WIDTH = 110;
    private static final Pattern UNQUOTED_SCALAR =
            Pattern.compile("[A-Za-z_./][A-Za-z0-9_./-]*|\\d+([.]\\d+){2,3}|\\d+([KMGT]B?|[a-z]?s|[mh])");
    private static final Pattern RESERVED_WORD =
            Pattern.compile("(?i)true|false|yes|no|on|off|null|y|n|\\.(inf|nan).*|[.]+");

    private final StringBuilder text = new StringBuilder();

    private YamlText() {}

    public static String of(Map<String, ?> tree) {
        var yaml = new YamlText();
        yaml.writeMap(tree, "", "");
        return yaml.text.toString();
    }

    /** Writes a map. Its first line has a prefix of its own, such as the dash of a list item. */
    private void writeMap(Map<?, ?> map, String firstIndent, String indent) {
        String start = firstIndent;
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            String name = entry.getKey().toString();
            if (name.startsWith("#")) {
                for (String line : entry.getValue().toString().lines().toList()) {
                    text.append(start)
                            .append(line.isEmpty() ? "#" : "# ")
                            .append(line)
                            .append('\n');
                    start = indent;
                }
            } else {
                writeEntry(start, toScalar(name) + ":", entry.getValue(), indent);
            }
            start = indent;
        }
    }

    private void writeEntry(String start, String name, @Nullable Object value, String indent) {
        String flow = toFlowStyle(value);
        boolean forceBlockStyle =
                needsBlockStyle(value) || (value instanceof Map<?, ?> m && indent.isEmpty() && !m.isEmpty());
        if (!forceBlockStyle && start.length() + name.length() + flow.length() < MAX_LINE_WIDTH) {
            text.append(start).append(name).append(' ').append(flow).append('\n');
            return;
        }
        text.append(start).append(name);
        if (value instanceof Map<?, ?> map) {
            text.append('\n');
            writeMap(map, indent + "  ", indent + "  ");
        } else if (value instanceof List<?> list) {
            text.append('\n');
            for (Object item : list) {
                if (item instanceof Map<?, ?> map && !map.isEmpty()) {
                    writeListItem(map, indent + "  ");
                } else {
                    text.append(indent).append("  - ").append(toFlowStyle(item)).append('\n');
                }
            }
        } else {
            text.append(' ').append(flow).append('\n');
        }
    }

    private void writeListItem(Map<?, ?> map, String indent) {
        String flow = toFlowStyle(map);
        if (!needsBlockStyle(map) && indent.length() + flow.length() < MAX_LINE_WIDTH) {
            text.append(indent).append("- ").append(flow).append('\n');
        } else {
            writeMap(map, indent + "- ", indent + "  ");
        }
    }

    /** Returns whether a value contains comments or a list of maps, which flow style cannot show readably. */
    private static boolean needsBlockStyle(@Nullable Object value) {
        return value instanceof Map<?, ?> map
                ? map.entrySet().stream()
                        .anyMatch(e -> e.getKey().toString().startsWith("#") || needsBlockStyle(e.getValue()))
                : value instanceof List<?> list && list.stream().anyMatch(Map.class::isInstance);
    }

    private static String toFlowStyle(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.isEmpty()
                    ? "{}"
                    : map.entrySet().stream()
                            .map(e -> toScalar(e.getKey().toString()) + ": " + toFlowStyle(e.getValue()))
                            .collect(Collectors.joining(", ", "{ ", " }"));
        }
        if (value instanceof List<?> list) {
            return list.stream().map(YamlText::toFlowStyle).collect(Collectors.joining(", ", "[", "]"));
        }
        return value instanceof String s ? toScalar(s) : String.valueOf(value);
    }

    private static String toScalar(String value) {
        return UNQUOTED_SCALAR.matcher(value).matches()
                        && !RESERVED_WORD.matcher(value).matches()
                ? value
                : Messages.quoteAsJson(value);
    }
}
