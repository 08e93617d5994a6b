package io.stretchc.real;

import io.stretchc.change.diff.ReloadRows;
import io.stretchc.golden.GoldenFile;
import io.stretchc.release.ReloadTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The file {@code reload.txt}. Two tests measure its rows, and each checks or rewrites only its own. */
final class ReloadTableFile {
    static final List<String> VERSIONS =
            List.of("2.9.10", "2.10.27", "2.12.15", "2.14.10", "2.14.11", "2.15.3", "2.15.4");
    static final Path PATH = Path.of("src/main/resources/io/stretchc/release/reload.txt");

    private static final String COMMENT = """
            # What a running nats-server does when it is told to reload a configuration in which one setting was
            # changed: it takes the change (reload), refuses it (restart), crashes, or accepts it without fully acting
            # on it (inert); - where the release has no such setting.
            # AccountReloadIT writes the rows of accounts, authorization and mappings, from the messages that clients
            # receive; ReloadRows explains their qualifiers. ReloadTableIT writes the others, from the server's answer.

            """;
    private static final String ROW = "%-46s %-8s" + " %-8s".repeat(VERSIONS.size()) + " %s";

    /** The result for each version and then the reason, by setting and kind of change. */
    private final SortedMap<String, List<String>> rows = new TreeMap<>();

    ReloadTableFile() throws IOException {
        Files.readAllLines(PATH).stream()
                .filter(line -> !line.startsWith("#") && !line.isBlank())
                .skip(1)
                .map(line -> List.of((line + " ").split(" +", VERSIONS.size() + 3)))
                .forEach(words ->
                        rows.put(words.get(0) + " " + words.get(1), new ArrayList<>(words.subList(2, words.size()))));
    }

    /** Checks the rows of server settings. Each answer is a result, which a reason may follow. */
    void assertServerRows(Map<String, List<String>> answers) {
        rows.keySet().removeIf(key -> !isAccountRow(key));
        answers.forEach((key, cells) -> {
            String reason = cells.stream()
                    .filter(cell -> cell.contains(" "))
                    .reduce("", (older, newer) -> newer)
                    .replaceFirst("^\\S+ ", "");
            rows.put(
                    key,
                    Stream.concat(cells.stream().map(cell -> cell.split(" ", 2)[0]), Stream.of(reason))
                            .toList());
        });
        assertUnchanged();
    }

    /** Checks the column of one version in the rows of accounts. */
    void assertAccountRows(String version, Map<String, String> results) {
        rows.keySet().removeIf(key -> isAccountRow(key) && !results.containsKey(key));
        results.forEach(
                (key, result) -> rows.computeIfAbsent(key, added -> emptyRow()).set(VERSIONS.indexOf(version), result));
        assertUnchanged();
    }

    private static boolean isAccountRow(String key) {
        return Stream.of("accounts.", "authorization.", "mappings", ReloadRows.LEAF)
                .anyMatch(key::startsWith);
    }

    private static List<String> emptyRow() {
        var cells = new ArrayList<>(Collections.nCopies(VERSIONS.size(), ReloadTable.ABSENT));
        cells.add("");
        return cells;
    }

    private void assertUnchanged() {
        var headings = new ArrayList<>(VERSIONS);
        headings.add("what the newest of those that do not reload says");
        var text = new StringBuilder(COMMENT).append(formatRow("setting change", headings));
        rows.forEach((key, cells) -> text.append(formatRow(key, cells)));
        new GoldenFile(PATH).assertMatches(text.toString());
    }

    private static String formatRow(String key, List<String> cells) {
        return ROW.formatted(Stream.concat(Stream.of(key.split(" ", 2)), cells.stream())
                                .toArray())
                        .stripTrailing() + "\n";
    }
}
