package io.stretchc.language.read;

import io.stretchc.language.syntax.ScalarKind;
import io.stretchc.language.syntax.SourceNode;
import io.stretchc.language.syntax.SourceNode.Entry;
import io.stretchc.language.syntax.SourceNode.Mapping;
import io.stretchc.language.syntax.SourceNode.Scalar;
import io.stretchc.language.syntax.SourceNode.Sequence;
import io.stretchc.language.topology.Bytes;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Lenient, typed access to the keys of one YAML mapping. A value of the wrong type counts as absent, and so does a
 * string that is longer than the schema ever allows; the schema check reports both. Getters without a default return
 * null for an absent value.
 *
 * @param node the mapping; null or any other kind of node has no keys
 */
record Fields(@Nullable SourceNode node) {
    /** Returns whether the key is written, whatever its value. */
    boolean has(String key) {
        return get(key) != null;
    }

    @Nullable
    SourceNode get(String key) {
        Entry entry = node instanceof Mapping mapping ? mapping.entry(key) : null;
        return entry == null ? null : entry.value();
    }

    SortedSet<String> keys() {
        var keys = new TreeSet<String>();
        entries().forEach(entry -> keys.add(entry.key().text()));
        return Collections.unmodifiableSortedSet(keys);
    }

    /** Returns the nested mapping under a key, which has no keys if it is absent. */
    Fields child(String key) {
        return new Fields(get(key));
    }

    /** Reads the nested mapping under a key; returns null if it is absent. */
    <T> @Nullable T getObject(String key, Function<Fields, T> reader) {
        return get(key) instanceof Mapping mapping ? reader.apply(new Fields(mapping)) : null;
    }

    @Nullable
    String getString(String key) {
        if (!(get(key) instanceof Scalar scalar) || !scalar.isWithinLengthLimit()) {
            return null;
        }
        boolean isOmitted = scalar.plain() && scalar.text().isEmpty();
        return isOmitted ? null : scalar.text();
    }

    String getString(String key, String defaultValue) {
        return Objects.requireNonNullElse(getString(key), defaultValue);
    }

    /** Returns a string that the schema requires. If it is absent, the empty string lets the other checks continue. */
    String getRequiredString(String key) {
        return getString(key, "");
    }

    /** Wraps an optional string in a name type, such as {@code SiteName}. */
    <T> @Nullable T getName(String key, Function<String, T> constructor) {
        String text = getString(key);
        return text == null ? null : constructor.apply(text);
    }

    @Nullable
    Boolean getBoolean(String key) {
        if (get(key) instanceof Scalar scalar && scalar.kind() == ScalarKind.BOOLEAN) {
            return scalar.text().equals("true");
        }
        return null;
    }

    /** Reads a flag that is off by default. */
    boolean isTrue(String key) {
        return Boolean.TRUE.equals(getBoolean(key));
    }

    /** Reads a flag that is on by default. */
    boolean isNotFalse(String key) {
        return !Boolean.FALSE.equals(getBoolean(key));
    }

    @Nullable
    Long getLong(String key) {
        try {
            return Long.valueOf(numberText(key));
        } catch (NumberFormatException e) {
            return null;
        }
    }

    @Nullable
    Integer getInteger(String key) {
        try {
            return Integer.valueOf(numberText(key));
        } catch (NumberFormatException e) {
            return null;
        }
    }

    int getInteger(String key, int defaultValue) {
        return Objects.requireNonNullElse(getInteger(key), defaultValue);
    }

    /** Reads a size, written as a number of bytes or with a unit. */
    @Nullable
    Bytes getBytes(String key) {
        return Bytes.parse(numberText(key)).orElse(null);
    }

    /** Returns the text of a duration for {@link Age#parse}, also if it is a number such as {@code 0.0}. */
    @Nullable
    String getDuration(String key) {
        return getString(key) == null ? null : numberText(key);
    }

    /** Returns the texts of a list of durations, as {@link #getDuration} does. */
    List<String> getDurations(String key) {
        return items(key).stream()
                .map(item -> item instanceof Scalar scalar && scalar.isWithinLengthLimit() ? scalar.numberText() : "")
                .toList();
    }

    /** Reads a number that need not be whole. */
    @Nullable
    BigDecimal getDecimal(String key) {
        try {
            return new BigDecimal(numberText(key));
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /** Reads a list of mappings. An item of another type is read as empty, so that indices still match the file. */
    <T> List<T> getObjects(String key, Function<Fields, T> reader) {
        return items(key).stream().map(Fields::new).map(reader).toList();
    }

    /** Reads a list of strings. An item of another type is read as empty, so that indices still match the file. */
    List<String> getStrings(String key) {
        return items(key).stream()
                .map(item -> item instanceof Scalar scalar && scalar.isWithinLengthLimit() ? scalar.text() : "")
                .toList();
    }

    /** Reads a list of strings, and wraps each in a name type. */
    <T> List<T> getNames(String key, Function<String, T> constructor) {
        return getStrings(key).stream().map(constructor).toList();
    }

    /** Reads a mapping with arbitrary keys and scalar values. */
    SortedMap<String, String> getStringMap(String key) {
        var map = new TreeMap<String, String>();
        for (Entry entry : child(key).entries()) {
            if (entry.value() instanceof Scalar scalar) {
                map.put(entry.key().text(), scalar.text());
            }
        }
        return Collections.unmodifiableSortedMap(map);
    }

    private List<Entry> entries() {
        return node instanceof Mapping mapping ? mapping.entries() : List.of();
    }

    private List<SourceNode> items(String key) {
        return get(key) instanceof Sequence sequence ? sequence.items() : List.of();
    }

    private String numberText(String key) {
        return get(key) instanceof Scalar scalar && scalar.isWithinLengthLimit() ? scalar.numberText() : "";
    }
}
