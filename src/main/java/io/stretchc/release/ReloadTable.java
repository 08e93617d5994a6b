package io.stretchc.release;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerVersion;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What each change of a configuration takes: a reload, a restart or several stages, or whether it is destructive. Tests
 * measure this on real servers and write {@code changes.txt}, whose comment describes the measurements.
 *
 * @param versions the versions on which reloads were measured, in ascending order
 * @param rows the result of a reload for each of these versions, by setting and kind of change
 * @param effects what each change does to a cluster with data
 */
public record ReloadTable(List<ServerVersion> versions, Map<String, List<String>> rows, ChangeEffects effects) {
    /** The result for a version on which the change was not measured. */
    public static final String UNMEASURED = "?";

    /** The result for a version that does not have the setting. */
    public static final String ABSENT = "-";

    public static final String RELOAD = "reload";
    public static final String RESTART = "restart";

    /** The result if the reload makes the server panic. */
    public static final String CRASH = "crash";

    /** The result if the server accepts the reload, but messages do not flow as they do after a restart. */
    public static final String INERT = "inert";

    /**
     * Parses the table, which may be empty. After comments and a header, each line has parts that a bar separates: a
     * setting and the kind of change with the result of a reload for each version, the effect for each version, and notes.
     */
    public static ReloadTable parse(String text) {
        List<ServerVersion> versions = List.of();
        List<ServerVersion> effectVersions = List.of();
        var rows = new HashMap<String, List<String>>();
        var effects = new HashMap<String, List<String>>();
        for (String line :
                text.lines().filter(l -> !l.startsWith("#") && !l.isBlank()).toList()) {
            String[] parts = line.split("\\|", -1);
            List<String> words = words(parts[0]);
            List<String> reloads = words.subList(2, words.size());
            if (versions.isEmpty()) {
                versions = parseVersions(reloads);
                effectVersions = parseVersions(words(parts[1]));
                continue;
            }
            String row = words.get(0) + " " + words.get(1);
            if (!reloads.contains(UNMEASURED)) {
                rows.put(row, reloads);
            }
            effects.put(row, words(parts[1]));
        }
        return new ReloadTable(versions, rows, new ChangeEffects(effectVersions, effects));
    }

    private static List<String> words(String text) {
        return Arrays.stream(text.split(" ", -1)).filter(w -> !w.isEmpty()).toList();
    }

    private static List<ServerVersion> parseVersions(List<String> words) {
        return words.stream().map(w -> ServerVersion.parse(w).orElseThrow()).toList();
    }

    /**
     * Whether a reload applies a change.
     *
     * @param basis the reason, with the versions that it is based on, as a clause for a message
     */
    public record Verdict(
            @JsonProperty("reloads") boolean isReloadable,
            @JsonProperty("basis") String basis) {
        public static Verdict reload(String basis) {
            return new Verdict(/* isReloadable= */ true, basis);
        }

        public static Verdict restart(String basis) {
            return new Verdict(/* isReloadable= */ false, basis);
        }
    }

    /**
     * Decides whether a reload applies a change. A version that was not measured is judged by the measured ones before
     * and after it. If these disagree, or nothing is known, the server needs a restart.
     *
     * @param setting the pattern of the setting, such as {@code accounts.*.users.*}
     * @param change the kind of change, such as {@code added} or {@code raised}
     * @param version null if it is unknown, in which case all measured versions must agree
     */
    public Verdict verdict(String setting, String change, @Nullable ServerVersion version) {
        List<String> results = findResults(setting, change);
        if (results == null) {
            return Verdict.restart("needs a restart, because no reload of it has been tested");
        }
        var versionsByResult = new HashMap<String, StringJoiner>();
        for (int column = 0; column < versions.size(); column++) {
            if (!results.get(column).equals(ABSENT) && isRelevant(column, version)) {
                versionsByResult
                        .computeIfAbsent(results.get(column), result -> new StringJoiner(" and "))
                        .add(versions.get(column).toString());
            }
        }
        if (versionsByResult.containsKey(CRASH)) {
            return Verdict.restart("a reload crashes " + versionsByResult.get(CRASH));
        }
        if (versionsByResult.containsKey(RESTART)) {
            return Verdict.restart("needs a restart on " + versionsByResult.get(RESTART));
        }
        if (versionsByResult.containsKey(INERT)) {
            return Verdict.restart("a reload does not fully apply it on " + versionsByResult.get(INERT));
        }
        if (versionsByResult.containsKey(RELOAD)) {
            return Verdict.reload("needs only a reload on " + versionsByResult.get(RELOAD));
        }
        return Verdict.restart(
                "needs a restart, because no reload of it has been tested on " + Objects.requireNonNull(version));
    }

    /** Returns whether a server may accept a reload of this change without acting on it. */
    public boolean isInert(String setting, String change, @Nullable ServerVersion version) {
        List<String> results = Objects.requireNonNullElse(findResults(setting, change), List.of());
        return IntStream.range(0, results.size())
                .anyMatch(column -> results.get(column).equals(INERT) && isRelevant(column, version));
    }

    /** Returns whether the table has results for this change of a setting, or for any change of it. */
    public boolean isMeasured(String setting, String change) {
        return findResults(setting, change) != null;
    }

    private @Nullable List<String> findResults(String setting, String change) {
        return rows.getOrDefault(setting + " " + change, rows.get(setting + " changed"));
    }

    private boolean isRelevant(int column, @Nullable ServerVersion version) {
        return isRelevant(versions, column, version);
    }

    /** Returns whether a column is for the version itself or, if that was not measured, for one of its neighbours. */
    static boolean isRelevant(List<ServerVersion> versions, int column, @Nullable ServerVersion version) {
        if (version == null) {
            return true;
        }
        if (versions.contains(version)) {
            return versions.get(column).equals(version);
        }
        int firstNewerColumn =
                (int) versions.stream().filter(v -> v.compareTo(version) < 0).count();
        return column == firstNewerColumn - 1 || column == firstNewerColumn;
    }
}
