package io.stretchc.importer;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Extracts the settings that several servers share, so that the topology declares them once under {@code defaults}. */
final class CommonSettings {
    private static final String TAGS = "tags";

    private CommonSettings() {}

    /**
     * Removes from each mapping what all of them have in common, and returns that. Nested mappings are compared key by
     * key, and tags one by one. Nothing is extracted from a single mapping.
     */
    static YamlMap extract(List<YamlMap> all) {
        var common = new YamlMap();
        if (all.size() == 1) {
            return common;
        }
        for (String key : List.copyOf(all.get(0).keySet())) {
            Object firstValue = Objects.requireNonNull(all.get(0).get(key));
            if (all.stream().allMatch(settings -> settings.get(key) instanceof YamlMap)) {
                common.add(key, extractNested(all, key));
            } else if (key.equals(TAGS) && all.stream().allMatch(CommonSettings::hasTagListOrNone)) {
                common.add(TAGS, extractTags(all));
            } else if (all.stream().allMatch(settings -> firstValue.equals(settings.get(key)))) {
                common.put(key, firstValue);
                all.forEach(settings -> settings.remove(key));
            }
        }
        return common;
    }

    private static YamlMap extractNested(List<YamlMap> all, String key) {
        YamlMap common =
                extract(all.stream().map(settings -> settings.child(key)).toList());
        for (YamlMap settings : all) {
            if (settings.child(key).isEmpty()) {
                settings.remove(key);
            }
        }
        return common;
    }

    /** A free-form block such as {@code server_metadata} may have a key of this name that is not a list. */
    private static boolean hasTagListOrNone(YamlMap settings) {
        return settings.getOrDefault(TAGS, List.of()) instanceof List;
    }

    private static List<Object> extractTags(List<YamlMap> all) {
        var common = new ArrayList<Object>(tagsOf(all.get(0)));
        all.forEach(settings -> common.retainAll(tagsOf(settings)));
        if (common.isEmpty()) {
            return common;
        }
        for (YamlMap settings : all) {
            var remaining = new ArrayList<Object>(tagsOf(settings));
            remaining.removeAll(common);
            if (remaining.isEmpty()) {
                settings.remove(TAGS);
            } else {
                settings.put(TAGS, remaining);
            }
        }
        return common;
    }

    static List<?> tagsOf(YamlMap settings) {
        return (List<?>) settings.getOrDefault(TAGS, List.of());
    }
}
