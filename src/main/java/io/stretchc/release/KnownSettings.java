package io.stretchc.release;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import io.stretchc.platform.template.PackagedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** The settings of nats-server by release, from the table in {@code settings.txt}. A server that does not know a setting does not start. */
public final class KnownSettings {
    /** The block of settings outside any other. */
    public static final String TOP = "top";

    private static final Map<String, Map<String, Known>> BLOCKS = blocks();

    /** A setting: the first of its names, and the releases from which on a server has it. */
    private record Known(String usual, List<ServerVersion> from) {}

    private KnownSettings() {}

    /** Returns whether the settings of this block are listed. */
    public static boolean lists(String block) {
        return BLOCKS.containsKey(block);
    }

    /** Returns whether a release has a setting, its name in lower case. Of releases to come, nothing is denied. */
    public static boolean has(String block, String name, ServerVersion version) {
        if (version.compareTo(KnownReleases.newest()) > 0) {
            return true;
        }
        Known known = BLOCKS.getOrDefault(block, Map.of()).get(name);
        if (known == null) {
            return false;
        }
        List<ServerVersion> from = known.from();
        Optional<ServerVersion> own = inMinor(from, version);
        return own.map(f -> version.compareTo(f) >= 0)
                .orElseGet(() -> from.isEmpty() || version.compareTo(from.get(0)) >= 0);
    }

    /** The names of those extra settings of a server that a release does not have. */
    public static List<String> unknown(Setting.Block extra, ServerVersion version) {
        var unknown = new ArrayList<String>();
        for (Setting.Named setting : extra.entries()) {
            String name = setting.name().toLowerCase(Locale.ROOT);
            if (lacks(TOP, name, version)) {
                unknown.add(name);
            } else if (setting.value() instanceof Setting.Block block) {
                block.entries().stream()
                        .map(inner -> inner.name().toLowerCase(Locale.ROOT))
                        .filter(inner -> lacks(name, inner, version))
                        .forEach(inner -> unknown.add(name + "." + inner));
            }
        }
        return unknown;
    }

    /** Returns whether other releases have a setting, and this one does not. */
    private static boolean lacks(String block, String name, ServerVersion version) {
        return BLOCKS.getOrDefault(block, Map.of()).containsKey(name) && !has(block, name, version);
    }

    /** The first release that has a setting: in the minor version of this one, or of all. */
    public static Optional<ServerVersion> since(String block, String name, ServerVersion version) {
        Known known = BLOCKS.getOrDefault(block, Map.of()).get(name);
        List<ServerVersion> from = known == null ? List.of() : known.from();
        return inMinor(from, version).or(() -> from.stream().findFirst());
    }

    /** The first of the names of a setting, which stands for its synonyms; any other name stands for itself. */
    public static String usual(String block, String name) {
        Known known = BLOCKS.getOrDefault(block, Map.of()).get(name);
        return known == null ? name : known.usual();
    }

    /** The settings that a release has in a block. */
    public static NavigableSet<String> names(String block, ServerVersion version) {
        var names = new TreeSet<String>();
        BLOCKS.getOrDefault(block, Map.of()).keySet().stream()
                .filter(n -> has(block, n, version))
                .forEach(names::add);
        return names;
    }

    private static Optional<ServerVersion> inMinor(List<ServerVersion> from, ServerVersion version) {
        return from.stream()
                .filter(f -> f.major() == version.major() && f.minor() == version.minor())
                .findFirst();
    }

    private static Map<String, Map<String, Known>> blocks() {
        var blocks = new TreeMap<String, Map<String, Known>>();
        for (String line : PackagedText.table("release/settings.txt").lines().toList()) {
            String[] words = line.split(" ", -1);
            Map<String, Known> block = blocks.computeIfAbsent(words[0], b -> new TreeMap<>());
            for (String word : List.of(words).subList(1, words.length)) {
                String[] parts = word.split(":", -1);
                var from = new ArrayList<ServerVersion>();
                for (String release : List.of(parts).subList(1, parts.length)) {
                    from.add(ServerVersion.parse(release).orElseThrow());
                }
                List<String> names = List.of(parts[0].split("=", -1));
                names.forEach(name -> block.put(name, new Known(names.get(0), from)));
            }
        }
        return blocks;
    }
}
