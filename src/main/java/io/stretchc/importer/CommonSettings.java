package io.stretchc.importer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Moves the settings that all servers share to where they stand once. */
final class CommonSettings {
    private static final String TAGS = "tags";

    private CommonSettings() {}

    /** Takes what several have in common out of them, blocks setting by setting and tags one by one; nothing out of one alone. */
    static Map<String, Object> takeOut(List<Map<String, Object>> all) {
        var common = new LinkedHashMap<String, Object>();
        if (all.size() == 1) {
            return common;
        }
        for (Map.Entry<String, Object> one : List.copyOf(new LinkedHashMap<>(all.get(0)).entrySet())) {
            String name = one.getKey();
            Object first = one.getValue();
            if (first instanceof Map && all.stream().allMatch(s -> s.get(name) instanceof Map)) {
                List<Map<String, Object>> blocks =
                        all.stream().map(s -> child(s, name)).toList();
                Map<String, Object> inner = takeOut(blocks);
                if (!inner.isEmpty()) {
                    common.put(name, inner);
                }
                all.forEach(s -> s.computeIfPresent(name, (k, v) -> ((Map<?, ?>) v).isEmpty() ? null : v));
            } else if (name.equals(TAGS)) {
                var tags = new ArrayList<Object>((List<?>) first);
                all.forEach(s -> tags.retainAll((List<?>) s.getOrDefault(TAGS, List.of())));
                if (!tags.isEmpty()) {
                    common.put(TAGS, tags);
                    all.forEach(s -> without(s, tags));
                }
            } else if (all.stream().allMatch(s -> first.equals(s.get(name)))) {
                common.put(name, first);
                all.forEach(s -> s.remove(name));
            }
        }
        return common;
    }

    private static void without(Map<String, Object> server, List<Object> tags) {
        var left = new ArrayList<Object>((List<?>) server.getOrDefault(TAGS, List.of()));
        left.removeAll(tags);
        if (left.isEmpty()) {
            server.remove(TAGS);
        } else {
            server.put(TAGS, left);
        }
    }

    /** Settings from their names, each followed by its value; without those that have none, an empty list or no settings. */
    static Map<String, Object> settings(@Nullable Object... namesAndValues) {
        var settings = new LinkedHashMap<String, Object>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            Object value = namesAndValues[i + 1];
            if (value != null && !List.of().equals(value) && !Map.of().equals(value)) {
                settings.put(String.valueOf(namesAndValues[i]), value);
            }
        }
        return settings;
    }
    /** A block of settings, made if it is not there. */
    static Map<String, Object> child(Map<String, ? super Map<String, Object>> settings, String name) {
        return map(settings.computeIfAbsent(name, k -> new LinkedHashMap<>()));
    }

    /** A block of settings in a list. */
    @SuppressWarnings("unchecked") // every map in these trees has names and values
    static Map<String, Object> map(Object settings) {
        return (Map<String, Object>) settings;
    }
}
