package io.stretchc.language.jetstream;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The immutable settings of a declared stream or consumer, or of a block within one, with the names and units of the
 * JetStream API. A setting is <i>stated</i> if the topology writes or implies it, even with its default value.
 */
public final class DeclaredSettings {
    /** The key of the settings that are passed to nats-server unchecked. */
    public static final String EXTRA = "extra";

    private final ObjectNode values;
    private final Map<String, String> writtenKeys;

    /**
     * Creates the settings.
     *
     * @param writtenKeys for each setting that the topology writes, its key there
     */
    public DeclaredSettings(ObjectNode values, Map<String, String> writtenKeys) {
        this.values = values.deepCopy();
        this.writtenKeys = Map.copyOf(writtenKeys);
    }

    /** Returns the value of a setting, or a missing node. */
    public JsonNode get(String name) {
        return values.path(name).deepCopy();
    }

    /** Returns the value of a text setting, or its default. */
    public String text(String name) {
        return values.path(name)
                .asText(SettingTable.findInAny(name)
                        .map(ApiSetting::defaultText)
                        .orElse(""));
    }

    /** Returns a number, size or duration; 0 if it is not stated. */
    public long number(String name) {
        return values.path(name).asLong();
    }

    public boolean isStated(String name) {
        return values.has(name);
    }

    /** Returns whether a setting is stated only because another key implies it. */
    public boolean isImplied(String name) {
        return isStated(name) && !writtenKeys.containsKey(name);
    }

    /** Returns whether a setting has another value than its default. */
    public boolean isSet(String name) {
        return ApiValues.isSet(name, values.path(name));
    }

    /** Returns the key of a setting in the topology, which may be an alias. */
    public String keyOf(String name) {
        return writtenKeys.getOrDefault(name, name);
    }

    /** Returns the settings of a block, or of each block in a list. */
    public List<DeclaredSettings> blocks(String name) {
        JsonNode value = values.path(name);
        Stream<JsonNode> items = value.isArray() ? value.valueStream() : Stream.of(value);
        return items.filter(JsonNode::isObject)
                .map(block -> new DeclaredSettings((ObjectNode) block, ownNames(block)))
                .toList();
    }

    private static Map<String, String> ownNames(JsonNode block) {
        return block.propertyStream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getKey));
    }

    /** Returns the names of the settings under {@link #EXTRA}. */
    public List<String> extraNames() {
        return values.path(EXTRA).propertyStream().map(Map.Entry::getKey).toList();
    }

    /** Returns a copy with the changes that the editor makes to the values. */
    public DeclaredSettings edit(Consumer<ObjectNode> editor) {
        ObjectNode edited = values.deepCopy();
        editor.accept(edited);
        return new DeclaredSettings(edited, writtenKeys);
    }

    /** Returns a mutable copy of all values. */
    public ObjectNode toTree() {
        return values.deepCopy();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof DeclaredSettings settings && values.equals(settings.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    @Override
    public String toString() {
        return JsonText.toLine(values);
    }
}
