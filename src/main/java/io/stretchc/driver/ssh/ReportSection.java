package io.stretchc.driver.ssh;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** One section of the output of {@code inspect.sh}. A key may occur several times. */
record ReportSection(Map<String, List<String>> values) {
    static final ReportSection EMPTY = new ReportSection(Map.of());

    /** Splits a report into its sections, by heading. */
    static Map<String, ReportSection> parse(String report) {
        var sections = new LinkedHashMap<String, ReportSection>();
        Map<String, List<String>> current = new HashMap<>();
        for (String line : report.lines().toList()) {
            int space = line.indexOf(' ');
            if (line.startsWith("[") && line.endsWith("]")) {
                current = new HashMap<>();
                sections.put(line.substring(1, line.length() - 1), new ReportSection(current));
            } else if (space > 0) {
                current.computeIfAbsent(line.substring(0, space), key -> new ArrayList<>())
                        .add(line.substring(space + 1));
            }
        }
        return sections;
    }

    boolean has(String key) {
        return values.containsKey(key);
    }

    List<String> all(String key) {
        return values.getOrDefault(key, List.of());
    }

    /** Returns the value of a key; empty if it is absent. */
    String value(String key) {
        return all(key).stream().findFirst().orElse("");
    }

    /** Returns a value that was reported in Base64. */
    String text(String key) {
        return new String(Base64.getMimeDecoder().decode(value(key)), StandardCharsets.UTF_8);
    }

    /** Returns a number; 0 if the key is absent or has no number. */
    long number(String key) {
        return toNumber(value(key));
    }

    static long toNumber(String text) {
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }

    Set<Integer> ports() {
        return all("port").stream().map(port -> (int) toNumber(port)).collect(Collectors.toSet());
    }

    /** Reads values that consist of a name, a space, and one word. */
    Map<String, String> pairs(String key) {
        var pairs = new TreeMap<String, String>();
        for (String pair : all(key)) {
            int space = pair.lastIndexOf(' ');
            pairs.put(pair.substring(0, Math.max(0, space)), pair.substring(space + 1));
        }
        return pairs;
    }
}
