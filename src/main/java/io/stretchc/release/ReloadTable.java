package io.stretchc.release;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerVersion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Which changes of a configuration a running nats-server takes by a reload, and which need a restart: the answers of real
 * servers, one column for each release that was asked. ReloadTableIT asks them and writes the table.
 */
public record ReloadTable(List<ServerVersion> releases, Map<String, List<String>> rows) {
    /** The cell of a release that does not have the setting. */
    public static final String ABSENT = "-";

    public static final String RELOAD = "reload";
    public static final String RESTART = "restart";

    /** The server ends with a panic instead of an answer. */
    public static final String CRASH = "crash";

    /**
     * Reads the table. After comments and a line with the names of the columns, each line has a setting, what became of
     * it, the answer of each release, and the reason that the newest server gave for a refusal.
     */
    public static ReloadTable read(String text) {
        List<String[]> lines = text.lines()
                .filter(l -> !l.startsWith("#") && !l.isBlank())
                .map(l -> l.trim().split(" +", -1))
                .toList();
        List<ServerVersion> releases = Arrays.stream(lines.get(0))
                .map(ServerVersion::parse)
                .flatMap(java.util.Optional::stream)
                .toList();
        var rows = new HashMap<String, List<String>>();
        for (String[] line : lines.subList(1, lines.size())) {
            rows.put(line[0] + " " + line[1], List.of(line).subList(2, 2 + releases.size()));
        }
        return new ReloadTable(releases, rows);
    }

    /**
     * A verdict on a change.
     *
     * @param reloads whether a reload is enough
     * @param basis why, with the releases that it rests on, as a part of a sentence
     */
    public record Verdict(
            @JsonProperty("reloads") boolean reloads,
            @JsonProperty("basis") String basis) {}

    /**
     * The verdict for a release. A release that was not asked is judged by the ones before and after it; where they differ,
     * or where nothing is known, the server is to be restarted.
     *
     * @param setting the kind of the setting, such as {@code accounts.*.users.*}
     * @param change what became of it, in one word
     * @param release null if it is not known: then all releases must agree
     */
    public Verdict verdict(String setting, String change, @Nullable ServerVersion release) {
        List<String> cells = rows.getOrDefault(setting + " " + change, rows.get(setting + " changed"));
        if (cells == null) {
            return new Verdict(false, "whether a reload is enough is not known");
        }
        var asked = new ArrayList<Integer>();
        for (int i = 0; i < releases.size(); i++) {
            if (!cells.get(i).equals(ABSENT) && near(i, release)) {
                asked.add(i);
            }
        }
        if (asked.isEmpty()) {
            return new Verdict(false, "whether " + Objects.requireNonNull(release) + " can reload it is not known");
        }
        boolean reloads = asked.stream().allMatch(i -> cells.get(i).equals(RELOAD));
        boolean crashes = asked.stream().anyMatch(i -> cells.get(i).equals(CRASH));
        String word = reloads ? RELOAD : crashes ? CRASH : RESTART;
        String which = asked.stream()
                .filter(i -> cells.get(i).equals(word))
                .map(i -> releases.get(i).toString())
                .collect(Collectors.joining(" and "));
        String refusal = crashes ? "a reload crashes " + which : which + " cannot reload it, so the server restarts";
        return new Verdict(reloads, reloads ? which + " can reload it" : refusal);
    }

    /** Returns whether a column is that of the release, or the last one before it, or the first one after it. */
    private boolean near(int column, @Nullable ServerVersion release) {
        if (release == null) {
            return true;
        }
        int order = releases.get(column).compareTo(release);
        if (order == 0) {
            return true;
        }
        if (releases.contains(release)) {
            return false;
        }
        int next = column + (order < 0 ? 1 : -1);
        return next < 0 || next >= releases.size() || releases.get(next).compareTo(release) * order < 0;
    }
}
