package io.stretchc.release;

import io.stretchc.language.topology.ServerVersion;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What a change does to a cluster with streams, consumers and clients if its servers take it one at a time.
 *
 * @param versions the measured versions, in ascending order
 * @param rows the result for each of these versions, by {@linkplain SettingKey key} and kind of change
 */
public record ChangeEffects(List<ServerVersion> versions, Map<String, List<String>> rows) {
    /** The kinds of change that replace one value by another. Which of them it is can depend on the spelling. */
    private static final List<String> MODIFICATIONS = List.of("changed", "raised", "lowered");

    /** The class of a change, in ascending order of harm. */
    public enum Effect {
        /** After each reload and restart, clients could use every stream and consumer. */
        SAFE,
        UNKNOWN,
        /** Changed and unchanged servers do not work together, but the cluster works once all are changed. */
        STAGED,
        /** Streams or consumers are lost, or no longer served. */
        DESTRUCTIVE;

        /** Returns the word for this class in the table. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        private static Optional<Effect> parse(String word) {
            return Arrays.stream(values()).filter(e -> e.word().equals(word)).findFirst();
        }
    }

    /**
     * Returns the class of a change. A version that was not measured gets the worse result of the measured ones before
     * and after it.
     *
     * @param key the key of the setting, which a circumstance in brackets may follow
     * @param change the kind of change, such as {@code added} or {@code raised}
     * @param version null if it is unknown, in which case the worst result counts
     */
    public Effect of(String key, String change, @Nullable ServerVersion version) {
        return find(key, change, version)
                .or(() -> MODIFICATIONS.stream()
                        .filter(other -> MODIFICATIONS.contains(change))
                        .flatMap(other -> find(key, other, version).stream())
                        .max(Comparator.naturalOrder()))
                .orElse(Effect.UNKNOWN);
    }

    /** Returns the result of one row; empty if it has none. */
    public Optional<Effect> find(String key, String change, @Nullable ServerVersion version) {
        List<String> cells = rows.getOrDefault(key + " " + change, List.of());
        var results = new TreeMap<ServerVersion, Effect>();
        for (int column = 0; column < cells.size(); column++) {
            ServerVersion measured = versions.get(column);
            Effect.parse(cells.get(column)).ifPresent(effect -> results.put(measured, effect));
        }
        List<ServerVersion> measured = List.copyOf(results.keySet());
        List<Effect> effects = List.copyOf(results.values());
        return IntStream.range(0, measured.size())
                .filter(column -> ReloadTable.isRelevant(measured, column, version))
                .mapToObj(effects::get)
                .max(Comparator.naturalOrder());
    }
}
