package io.stretchc.compiler.compile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Secrets;
import java.util.ArrayList;
import java.util.List;

/**
 * Replaces the values of a JSON configuration that look like secrets. Use it on what is printed or saved, and never on
 * what is sent to a server: an update replaces the whole configuration, so the placeholder would become the value.
 */
public final class JsonRedaction {
    /** The text that stands for a redacted value. */
    public static final String PLACEHOLDER = "(a secret, not shown)";

    private JsonRedaction() {}

    /** Redacts a JSON text. A text without such values is returned unchanged. */
    public static String redact(String json) {
        JsonNode tree = JsonText.parseOrMissing(json);
        return containsSecret("", tree) ? JsonText.toLine(redact("", tree)) : json;
    }

    /** Returns whether {@link #redact(String)} would replace a value. */
    public static boolean containsSecret(String json) {
        return containsSecret("", JsonText.parseOrMissing(json));
    }

    /**
     * Returns a redacted copy of a value.
     *
     * @param key the key under which the value is stored
     */
    public static JsonNode redact(String key, JsonNode value) {
        if (value.isObject()) {
            ObjectNode copy = JsonNodeFactory.instance.objectNode();
            value.properties().forEach(field -> copy.set(field.getKey(), redact(field.getKey(), field.getValue())));
            return copy;
        }
        if (value.isArray()) {
            ArrayNode copy = JsonNodeFactory.instance.arrayNode();
            value.forEach(item -> copy.add(redact(key, item)));
            return copy;
        }
        return containsSecret(key, value) ? TextNode.valueOf(PLACEHOLDER) : value;
    }

    /** Removes every field that holds the placeholder, at any depth; returns their names. */
    public static List<String> removePlaceholders(ObjectNode object) {
        var removed = new ArrayList<String>();
        object.properties().forEach(field -> {
            if (PLACEHOLDER.equals(field.getValue().textValue())) {
                removed.add(field.getKey());
            }
        });
        object.remove(removed);
        for (JsonNode value : object) {
            if (value instanceof ObjectNode nested) {
                removed.addAll(removePlaceholders(nested));
            }
        }
        return removed;
    }

    private static boolean containsSecret(String key, JsonNode value) {
        if (value.isObject()) {
            return value.propertyStream().anyMatch(field -> containsSecret(field.getKey(), field.getValue()));
        }
        if (value.isArray()) {
            return value.valueStream().anyMatch(item -> containsSecret(key, item));
        }
        return value.isTextual()
                && !value.textValue().isEmpty()
                && (Secrets.looksLikeSecret(value.textValue()) || Secrets.isSecretKey(key));
    }
}
