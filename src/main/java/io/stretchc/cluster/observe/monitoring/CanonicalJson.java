package io.stretchc.cluster.observe.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.stretchc.platform.json.JsonText;
import java.util.TreeMap;

/** Writes a configuration as one canonical text: keys sorted, no spaces. Nothing is redacted. */
final class CanonicalJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private CanonicalJson() {}

    static String of(JsonNode node) {
        return JsonText.toLine(sorted(node));
    }

    private static JsonNode sorted(JsonNode node) {
        if (node.isObject()) {
            var keys = new TreeMap<String, JsonNode>();
            node.properties().forEach(f -> keys.put(f.getKey(), sorted(f.getValue())));
            return NODES.objectNode().setAll(keys);
        }
        if (node.isArray()) {
            ArrayNode array = NODES.arrayNode();
            node.forEach(n -> array.add(sorted(n)));
            return array;
        }
        return node;
    }
}
