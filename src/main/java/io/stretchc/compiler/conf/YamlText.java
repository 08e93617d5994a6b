package io.stretchc.compiler.conf;

import io.stretchc.language.diag.Messages;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes a tree of maps, lists, texts, numbers and booleans as YAML that people read: short values on one line, others as
 * blocks. A name that begins with {@code #} stands for a comment.
 */
public final class YamlText {
    private static final int WIDTH = 110;
    private static final Pattern PLAIN =
            Pattern.compile("[A-Za-z_./][A-Za-z0-9_./-]*|\\d+([.]\\d+){2,3}|\\d+([KMGT]B?|[a-z]?s|[mh])");
    private static final Pattern WORD = Pattern.compile("(?i)true|false|yes|no|on|off|null|y|n|\\.(inf|nan).*|[.]+");

    private final StringBuilder text = new StringBuilder();

    private YamlText() {}

    /** The text of a tree. */
    public static String of(Map<String, ?> tree) {
        var yaml = new YamlText();
        yaml.map(tree, "", "");
        return yaml.text.toString();
    }

    /** Writes a map; the first line begins with another indent, as after the dash of a list. */
    private void map(Map<?, ?> map, String first, String indent) {
        String start = first;
        for (Map.Entry<?, ?> e : map.entrySet()) {
            String name = e.getKey().toString();
            if (name.startsWith("#")) {
                for (String line : e.getValue().toString().lines().toList()) {
                    text.append(start)
                            .append(line.isEmpty() ? "#" : "# ")
                            .append(line)
                            .append('\n');
                    start = indent;
                }
            } else {
                entry(start, scalar(name) + ":", e.getValue(), indent);
            }
            start = indent;
        }
    }

    private void entry(String start, String name, Object value, String indent) {
        String flow = flow(value);
        boolean large = tall(value) || (value instanceof Map<?, ?> m && indent.isEmpty() && !m.isEmpty());
        if (!large && start.length() + name.length() + flow.length() < WIDTH) {
            text.append(start).append(name).append(' ').append(flow).append('\n');
            return;
        }
        text.append(start).append(name);
        if (value instanceof Map<?, ?> map) {
            text.append('\n');
            map(map, indent + "  ", indent + "  ");
        } else if (value instanceof List<?> list) {
            text.append('\n');
            for (Object item : list) {
                if (item instanceof Map<?, ?> map && !map.isEmpty()) {
                    item(map, indent + "  ");
                } else {
                    text.append(indent).append("  - ").append(flow(item)).append('\n');
                }
            }
        } else {
            text.append(' ').append(flow).append('\n');
        }
    }

    private void item(Map<?, ?> map, String indent) {
        String flow = flow(map);
        if (!tall(map) && indent.length() + flow.length() < WIDTH) {
            text.append(indent).append("- ").append(flow).append('\n');
        } else {
            map(map, indent + "- ", indent + "  ");
        }
    }

    /** Returns whether a value needs lines of its own: it has comments, or a list of maps. */
    private static boolean tall(Object value) {
        return value instanceof Map<?, ?> map
                ? map.entrySet().stream().anyMatch(e -> e.getKey().toString().startsWith("#") || tall(e.getValue()))
                : value instanceof List<?> list && list.stream().anyMatch(Map.class::isInstance);
    }

    private static String flow(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.isEmpty()
                    ? "{}"
                    : map.entrySet().stream()
                            .map(e -> scalar(e.getKey().toString()) + ": " + flow(e.getValue()))
                            .collect(Collectors.joining(", ", "{ ", " }"));
        }
        if (value instanceof List<?> list) {
            return list.stream().map(YamlText::flow).collect(Collectors.joining(", ", "[", "]"));
        }
        return value instanceof String s ? scalar(s) : value.toString();
    }

    private static String scalar(String value) {
        return PLAIN.matcher(value).matches() && !WORD.matcher(value).matches() ? value : Messages.json(value);
    }
}
