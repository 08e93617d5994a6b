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

/**
 * Which configuration settings each nats-server version has, and their types, as listed in {@code settings.txt}. A
 * server refuses to start with a setting that it does not know, or with a value of another type.
 */
public final class KnownSettings {
    /** The name that stands for the top level of a configuration. */
    public static final String TOP = "top";

    /** Listed in a block whose unknown settings nats-server ignores. */
    private static final String ANY_NAME = "*";

    private static final Map<String, Map<String, KnownSetting>> BLOCKS = readTable();

    /**
     * A listed setting.
     *
     * @param canonicalName the name that stands for all its synonyms
     * @param introducedIn the first version to have it, then the first patch to have it in each later minor version
     *     that started without it; empty if 2.9.0 has it
     */
    private record KnownSetting(String canonicalName, ValueType type, List<ServerVersion> introducedIn) {}

    private KnownSettings() {}

    public static boolean isBlockListed(String block) {
        return BLOCKS.containsKey(block);
    }

    /**
     * Returns whether a version has a setting. A version newer than all known ones is assumed to have every setting.
     *
     * @param name in lower case
     */
    public static boolean has(String block, String name, ServerVersion version) {
        if (version.compareTo(KnownVersions.newest()) > 0) {
            return true;
        }
        KnownSetting known = BLOCKS.getOrDefault(block, Map.of()).get(name);
        if (known == null) {
            return BLOCKS.getOrDefault(block, Map.of()).containsKey(ANY_NAME);
        }
        return since(block, name, version)
                .map(first -> version.compareTo(first) >= 0)
                .orElse(true);
    }

    /** Returns the names of the extra settings that other versions have, but this one does not. */
    public static List<String> findUnsupported(Setting.Block extra, ServerVersion version) {
        var unsupported = new ArrayList<String>();
        for (Setting.Entry setting : extra.entries()) {
            String name = setting.name().toLowerCase(Locale.ROOT);
            if (isOnlyInOtherVersions(TOP, name, version)) {
                unsupported.add(name);
            } else if (setting.value() instanceof Setting.Block block) {
                block.entries().stream()
                        .map(inner -> inner.name().toLowerCase(Locale.ROOT))
                        .filter(inner -> isOnlyInOtherVersions(name, inner, version))
                        .forEach(inner -> unsupported.add(name + "." + inner));
            }
        }
        return unsupported;
    }

    private static boolean isOnlyInOtherVersions(String block, String name, ServerVersion version) {
        return BLOCKS.getOrDefault(block, Map.of()).containsKey(name) && !has(block, name, version);
    }

    /**
     * Returns the first version that has a setting: within the given minor version if that started without it, or else
     * overall. Empty if the setting is unknown or exists since 2.9.0.
     */
    public static Optional<ServerVersion> since(String block, String name, ServerVersion version) {
        KnownSetting known = BLOCKS.getOrDefault(block, Map.of()).get(name);
        List<ServerVersion> introducedIn = known == null ? List.of() : known.introducedIn();
        return findInSameMinor(introducedIn, version)
                .or(() -> introducedIn.stream().findFirst());
    }

    /** Returns the name that stands for a setting and its synonyms. An unknown name is returned unchanged. */
    public static String canonicalName(String block, String name) {
        KnownSetting known = BLOCKS.getOrDefault(block, Map.of()).get(name);
        return known == null ? name : known.canonicalName();
    }

    /** Returns the name that stands for a setting in any case, and for its synonyms. */
    public static String canonicalName(String block, Setting.Entry setting) {
        return canonicalName(block, setting.name().toLowerCase(Locale.ROOT));
    }

    /** Gives the settings of a block their canonical names, at any depth. */
    public static Setting.Block withCanonicalNames(String block, Setting.Block settings) {
        var entries = new ArrayList<Setting.Entry>();
        for (Setting.Entry entry : settings.entries()) {
            String name = canonicalName(block, entry);
            Setting value = typeOf(block, name)
                    .map(type -> withCanonicalNames(type, entry.value()))
                    .orElse(entry.value());
            entries.add(new Setting.Entry(name, value));
        }
        return new Setting.Block(entries);
    }

    private static Setting withCanonicalNames(ValueType type, Setting value) {
        ValueType matched = type.match(value, KnownVersions.newest()).orElse(null);
        if (matched instanceof ValueType.ListOf list) {
            return new Setting.Sequence(value.asList().stream()
                    .map(item -> withCanonicalNames(list.items(), item))
                    .toList());
        }
        if (matched instanceof ValueType.MapOf map && value instanceof Setting.Block block) {
            return new Setting.Block(block.entries().stream()
                    .map(entry -> new Setting.Entry(entry.name(), withCanonicalNames(map.values(), entry.value())))
                    .toList());
        }
        return matched instanceof ValueType.Block known && value instanceof Setting.Block block
                ? withCanonicalNames(known.name(), block)
                : value;
    }

    /** Returns the type of a setting, if it is listed. The name must be in lower case. */
    public static Optional<ValueType> typeOf(String block, String name) {
        return Optional.ofNullable(BLOCKS.getOrDefault(block, Map.of()).get(name))
                .map(KnownSetting::type);
    }

    /** Returns the names of the settings that a version has in a block. */
    public static NavigableSet<String> names(String block, ServerVersion version) {
        var names = new TreeSet<String>();
        BLOCKS.getOrDefault(block, Map.of()).keySet().stream()
                .filter(n -> has(block, n, version))
                .forEach(names::add);
        return names;
    }

    private static Optional<ServerVersion> findInSameMinor(List<ServerVersion> introducedIn, ServerVersion version) {
        return introducedIn.stream()
                .filter(f -> f.major() == version.major() && f.minor() == version.minor())
                .findFirst();
    }

    /** Parses lines of the form {@code block type name=synonym:version:version ...}, or {@code type name type}. */
    private static Map<String, Map<String, KnownSetting>> readTable() {
        var blocks = new TreeMap<String, Map<String, KnownSetting>>();
        var types = new ValueTypeParser();
        for (String line :
                PackagedText.readTable("release/settings.txt").lines().toList()) {
            String[] words = line.split(" ", -1);
            if (words[0].equals("type")) {
                types.define(words[1], words[2]);
                continue;
            }
            ValueType type = types.parse(words[1]);
            Map<String, KnownSetting> block = blocks.computeIfAbsent(words[0], b -> new TreeMap<>());
            for (String word : List.of(words).subList(2, words.length)) {
                String[] parts = word.split(":", -1);
                var introducedIn = new ArrayList<ServerVersion>();
                for (String version : List.of(parts).subList(1, parts.length)) {
                    introducedIn.add(ServerVersion.parse(version).orElseThrow());
                }
                List<String> names = List.of(parts[0].split("=", -1));
                names.forEach(name -> block.put(name, new KnownSetting(names.get(0), type, introducedIn)));
            }
        }
        return blocks;
    }
}
