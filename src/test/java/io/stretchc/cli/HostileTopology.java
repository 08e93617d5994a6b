package io.stretchc.cli;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/** A topology that sets every field, for substituting values. It is written as JSON, which is also YAML. */
record HostileTopology(JsonNode tree) {
    private static final ObjectMapper ESCAPED =
            JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

    private static final ObjectMapper RAW = new ObjectMapper();

    static HostileTopology read(Path file) throws IOException {
        var options = new LoaderOptions();
        options.setMaxAliasesForCollections(1000);
        Object tree = new Yaml(options).load(Files.readString(file));
        return new HostileTopology(RAW.valueToTree(tree));
    }

    /** The text of a scalar. */
    String at(String pointer) {
        return tree.at(pointer).asText();
    }

    /** The topology with another value in one place. */
    HostileTopology with(String pointer, String value) {
        JsonNode copy = tree.deepCopy();
        set(copy, JsonPointer.compile(pointer), value);
        return new HostileTopology(copy);
    }

    /** Replaces a name everywhere, so that references to it stay valid. */
    HostileTopology renamed(String pointer, String value) {
        String name = at(pointer);
        JsonNode copy = tree.deepCopy();
        for (String other : TopologyFields.scalars(tree)) {
            if (tree.at(other).isTextual() && at(other).equals(name)) {
                set(copy, JsonPointer.compile(other), value);
            }
        }
        return new HostileTopology(copy);
    }

    /** Adds a key to the mapping at a pointer. */
    HostileTopology withKey(String pointer, String key) {
        JsonNode copy = tree.deepCopy();
        ((ObjectNode) copy.at(pointer)).put(key, "innocent");
        return new HostileTopology(copy);
    }

    private static void set(JsonNode root, JsonPointer pointer, String value) {
        JsonNode parent = root.at(pointer.head());
        if (parent instanceof ArrayNode array) {
            array.set(pointer.last().getMatchingIndex(), TextNode.valueOf(value));
        } else {
            ((ObjectNode) parent).put(pointer.last().getMatchingProperty(), value);
        }
    }

    /** Writes the topology with all non-ASCII characters escaped. */
    String escaped() {
        return text(ESCAPED);
    }

    /** Writes the topology with as few escapes as YAML allows. */
    String raw() {
        return text(RAW);
    }

    private String text(ObjectMapper mapper) {
        try {
            return mapper.writerWithDefaultPrettyPrinter().writeValueAsString(tree);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree is always JSON", e);
        }
    }
}
