package io.stretchc.real;

import io.stretchc.change.diff.ReloadRows;
import io.stretchc.golden.GoldenFile;
import io.stretchc.real.ProbedCluster.Outcome;
import io.stretchc.release.ChangeEffects.Effect;
import io.stretchc.release.KnownVersions;
import io.stretchc.release.ReloadTable;
import io.stretchc.release.SettingKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The file {@code changes.txt}. Three tests measure its cells, and each checks or rewrites only its own. */
final class ReloadTableFile {
    static final List<String> VERSIONS =
            List.of("2.9.10", "2.10.27", "2.12.15", "2.14.10", "2.14.11", "2.15.3", "2.15.4");
    static final List<String> EFFECT_VERSIONS = List.of("2.10.27", "2.11.17", "2.15.4");
    static final Path PATH = Path.of("src/main/resources/io/stretchc/release/changes.txt");

    /** The kind of change in the row of a setting that no test can measure. */
    static final String ANY_CHANGE = "any";

    private static final String COMMENT = """
            # What it takes to change one setting of nats-server. A circumstance may follow the setting in brackets.
            #
            # The first results say what a running server does when it is told to reload: it takes the change (reload),
            # refuses it (restart), crashes, or accepts it without fully acting on it (inert); - where the release has no
            # such setting. Without a result (?), plans restart the server. AccountReloadIT writes those of accounts,
            # authorization and mappings, from the messages that clients receive; ReloadRows explains their circumstances.
            # ReloadTableIT writes the others, from the server's answer.
            #
            # The second results say what the change does to a cluster with replicated and single-replica streams,
            # consumers and connected clients. ChangeEffectsIT reloads one server at a time where that applies the change,
            # and then restarts each. Clients can use everything after every step (safe), only once all servers have
            # restarted together (staged), or not even then (destructive); ? where it was not measured, or the release has
            # no such setting; plans then take the worse result of the versions before and after it. No leaf node, MQTT
            # client, WebSocket client, proxy or auth callout service is connected.

            """;
    private static final String ROW = "%-60s %-7s" + " %-7s".repeat(VERSIONS.size()) + " |"
            + " %-11s".repeat(EFFECT_VERSIONS.size()) + " | %s | %s";

    private static final int FIRST_EFFECT = VERSIONS.size();
    private static final int RELOAD_NOTE = FIRST_EFFECT + EFFECT_VERSIONS.size();
    private static final int EFFECT_NOTE = RELOAD_NOTE + 1;

    /** The results and then the two notes, by setting and kind of change. */
    private final SortedMap<String, List<String>> rows = new TreeMap<>();

    ReloadTableFile() throws IOException {
        Files.readAllLines(PATH).stream()
                .filter(line -> !line.startsWith("#") && !line.isBlank())
                .skip(1)
                .map(line -> line.split("\\|", -1))
                .forEach(parts -> {
                    List<String> words = List.of((parts[0] + parts[1]).strip().split(" +", -1));
                    var cells = new ArrayList<>(words.subList(2, words.size()));
                    cells.addAll(List.of(parts[2].strip(), parts[3].strip()));
                    rows.put(words.get(0) + " " + words.get(1), cells);
                });
    }

    /** Returns the versions whose reloads are measured: that of {@code -Dreload.version}, or else all. */
    static List<String> selectedVersions() {
        String selected = System.getProperty("reload.version");
        return selected == null ? VERSIONS : List.of(selected);
    }

    /**
     * Checks the reloads of server settings. Each has an answer for each of the versions: a result, which a reason may
     * follow. The reason in the table is that of the newest version with one, so it takes all versions to check it.
     */
    void assertServerRows(List<String> versions, Map<String, List<String>> answers) {
        boolean hasAllVersions = versions.equals(VERSIONS);
        clearReloads(key -> !isAccountRow(key) && (hasAllVersions || !answers.containsKey(key)));
        answers.forEach((key, cells) -> {
            for (int column = 0; column < cells.size(); column++) {
                String[] answer = cells.get(column).split(" ", 2);
                row(key).set(VERSIONS.indexOf(versions.get(column)), answer[0]);
                if (answer.length > 1 && hasAllVersions) {
                    row(key).set(RELOAD_NOTE, answer[1]);
                }
            }
        });
        assertUnchanged();
    }

    /** Checks the reloads of one version in the rows of accounts. */
    void assertAccountRows(String version, Map<String, String> results) {
        clearReloads(key -> isAccountRow(key) && !results.containsKey(key));
        results.forEach((key, result) -> row(key).set(VERSIONS.indexOf(version), result));
        assertUnchanged();
    }

    /** Checks some effects on one version. The note has the symptom on the newest version. */
    void assertEffects(String version, Map<String, Outcome> results) {
        int column = FIRST_EFFECT + EFFECT_VERSIONS.indexOf(version);
        results.forEach((key, outcome) -> {
            row(key).set(column, outcome.effect().word());
            if (column == RELOAD_NOTE - 1) {
                row(key).set(EFFECT_NOTE, outcome.symptom());
            }
        });
        assertUnchanged();
    }

    /** Checks the rows of the settings that no test can measure, given the reason for each pattern of keys. */
    void assertUnmeasurable(Map<Pattern, String> reasons) {
        rows.keySet().removeIf(key -> key.endsWith(" " + ANY_CHANGE));
        reasons.forEach((pattern, reason) -> SettingKey.all(KnownVersions.newest()).stream()
                .filter(pattern.asMatchPredicate())
                .map(key -> row(key + " " + ANY_CHANGE))
                .forEach(cells -> {
                    Collections.fill(cells.subList(FIRST_EFFECT, RELOAD_NOTE), Effect.UNKNOWN.word());
                    cells.set(EFFECT_NOTE, reason);
                }));
        assertUnchanged();
    }

    private void clearReloads(Predicate<String> isCleared) {
        rows.forEach((key, cells) -> {
            if (isCleared.test(key)) {
                Collections.fill(cells.subList(0, FIRST_EFFECT), ReloadTable.UNMEASURED);
                cells.set(RELOAD_NOTE, "");
            }
        });
    }

    private static boolean isAccountRow(String key) {
        return Stream.of("accounts.", "authorization.", "mappings", ReloadRows.LEAF)
                .anyMatch(key::startsWith);
    }

    private List<String> row(String key) {
        return rows.computeIfAbsent(key, added -> emptyRow());
    }

    private static List<String> emptyRow() {
        var cells = new ArrayList<>(Collections.nCopies(RELOAD_NOTE, ReloadTable.UNMEASURED));
        cells.addAll(List.of("", ""));
        return cells;
    }

    private void assertUnchanged() {
        rows.values().removeIf(emptyRow()::equals);
        var headings = new ArrayList<>(VERSIONS);
        headings.addAll(EFFECT_VERSIONS);
        headings.add("what the newest of those that do not reload says");
        headings.add("what clients notice on the newest, or why the effect is unknown");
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
