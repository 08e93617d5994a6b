package io.stretchc.importer;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A mapping of the topology that is being written. Keys keep their order; one that starts with "#" is a comment. */
final class YamlMap extends LinkedHashMap<String, Object> {
    /** Adds an entry, unless its value is null, an empty list or an empty mapping. */
    @CanIgnoreReturnValue
    YamlMap add(String key, @Nullable Object value) {
        if (value != null && !List.of().equals(value) && !Map.of().equals(value)) {
            put(key, value);
        }
        return this;
    }

    /** Adds an entry even if its value is empty, for settings where that differs from being absent. */
    void putIfNotNull(String key, @Nullable Object value) {
        if (value != null) {
            put(key, value);
        }
    }

    /** Returns the nested mapping under a key, and creates it if necessary. */
    YamlMap child(String key) {
        return (YamlMap) computeIfAbsent(key, absent -> new YamlMap());
    }

    /** Returns the value at a path through nested mappings. */
    Optional<Object> find(String... path) {
        Optional<Object> value = Optional.of(this);
        for (String key : path) {
            value = value.map(parent -> parent instanceof YamlMap map ? map.get(key) : null);
        }
        return value;
    }
}
