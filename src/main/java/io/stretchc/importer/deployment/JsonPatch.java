package io.stretchc.importer.deployment;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/** Applies the operations of a JSON Patch (RFC 6902), as the Helm chart does for its {@code patch} keys. */
final class JsonPatch {
    private static final String ROOT = "doc";

    /** Holds the document, so that an operation can replace it as a whole. */
    private final ObjectNode holder = JsonNodeFactory.instance.objectNode();

    JsonPatch(JsonNode document) {
        holder.set(ROOT, document);
    }

    JsonNode document() {
        return holder.path(ROOT);
    }

    /** Applies one operation, and returns whether it was valid for the document. */
    boolean tryApply(JsonNode operation) {
        JsonPointer path = toPointer(operation.path("path"));
        JsonPointer from = toPointer(operation.path("from"));
        JsonNode value = operation.path("value");
        if (path == null) {
            return false;
        }
        return switch (operation.path("op").asText()) {
            case "add" -> add(path, value);
            case "remove" -> !remove(path).isMissingNode();
            case "replace" -> !value.isMissingNode() && !remove(path).isMissingNode() && add(path, value);
            case "copy" -> from != null && add(path, holder.at(from));
            case "move" -> from != null && add(path, remove(from));
            case "test" -> holder.at(path).equals(value);
            default -> false;
        };
    }

    private static @Nullable JsonPointer toPointer(JsonNode path) {
        String text = path.asText();
        boolean isValid = path.isTextual() && (text.isEmpty() || text.startsWith("/"));
        return isValid ? JsonPointer.compile("/" + ROOT + text) : null;
    }

    private boolean add(JsonPointer path, JsonNode value) {
        JsonNode parent = holder.at(path.head());
        String key = path.last().getMatchingProperty();
        if (value.isMissingNode()) {
            return false;
        }
        if (parent instanceof ObjectNode mapping) {
            mapping.set(key, value.deepCopy());
            return true;
        }
        int index = key.equals("-") ? parent.size() : path.last().getMatchingIndex();
        if (parent instanceof ArrayNode list && index >= 0 && index <= list.size()) {
            list.insert(index, value.<JsonNode>deepCopy());
            return true;
        }
        return false;
    }

    /** Returns the removed value, or a missing node. */
    private JsonNode remove(JsonPointer path) {
        JsonNode value = holder.at(path);
        JsonNode parent = holder.at(path.head());
        if (parent instanceof ObjectNode mapping) {
            mapping.remove(path.last().getMatchingProperty());
        } else if (parent instanceof ArrayNode list) {
            list.remove(path.last().getMatchingIndex());
        }
        return value;
    }
}
