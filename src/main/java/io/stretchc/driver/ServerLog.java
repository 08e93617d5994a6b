package io.stretchc.driver;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Selects the lines of a nats-server's log that can explain why its latest process does not work. */
public final class ServerLog {
    /** How many lines a driver should read from the end of a log. A server logs some for each stream that it loads. */
    public static final int LINES_TO_READ = 5_000;

    private static final int MAX_ERRORS = 10;

    /** The process id, an optional time, the level and the text. */
    private static final Pattern ENTRY = Pattern.compile("\\s*\\[(\\d+)] [\\d/:. ]*(\\[([A-Z]{3})] .*)");

    private static final List<String> PROBLEM_LEVELS = List.of("WRN", "ERR", "FTL");

    private ServerLog() {}

    /**
     * Returns the last distinct errors and warnings, without their times. A server that rejects its configuration or
     * panics prints that outside its log format, and then only those lines count.
     */
    public static List<String> findErrors(List<String> lines) {
        var problems = new LinkedHashSet<String>();
        var unformatted = new ArrayList<String>();
        String process = "";
        for (String line : lines) {
            Matcher entry = ENTRY.matcher(line);
            if (!entry.matches()) {
                if (!line.isBlank()) {
                    unformatted.add(line.strip());
                }
                continue;
            }
            unformatted.clear();
            if (!entry.group(1).equals(process)) {
                process = entry.group(1);
                problems.clear();
            }
            if (PROBLEM_LEVELS.contains(entry.group(3))) {
                problems.add(entry.group(2).strip());
            }
        }
        return unformatted.isEmpty()
                ? problems.stream()
                        .skip(Math.max(0, problems.size() - MAX_ERRORS))
                        .toList()
                : unformatted.stream().limit(MAX_ERRORS).toList();
    }
}
