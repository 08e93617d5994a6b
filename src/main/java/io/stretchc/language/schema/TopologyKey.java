package io.stretchc.language.schema;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A key of the topology file as the schema documents it, for {@code stretchc explain} and the reference.
 *
 * @param name the full name with list markers, such as {@code sites[].servers[].host}; empty for the root
 * @param node the part of the schema that describes the value
 */
public record TopologyKey(TopologySchema schema, String name, JsonNode node, boolean required) {
    static TopologyKey root(TopologySchema schema) {
        return new TopologyKey(schema, "", schema.at(""), /* required= */ true);
    }

    /** Returns the last segment of the name, such as {@code host}. */
    public String simpleName() {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /** Returns the name without list markers, such as {@code sites.servers.host}. */
    public String path() {
        return name.replace("[]", "");
    }

    public String description() {
        return keywordValues("description").map(JsonNode::asText).findFirst().orElse("");
    }

    /** Describes the type of the value with its limits, such as "integer from 1 to 5". */
    public String type() {
        return describeType(node) + describeLimit("minimum", " from ") + describeLimit("maximum", " to ");
    }

    private String describeType(JsonNode value) {
        String types = schema.flatten(value).stream()
                .map(p -> p.path("type"))
                .filter(t -> !t.isMissingNode())
                .findFirst()
                .map(t -> String.join(" or ", SchemaWording.typeNames(t)))
                .orElse(SchemaWording.typeName("object"));
        JsonNode entries = schema.items(value);
        return entries.isMissingNode() ? types : "list(" + describeType(entries) + ")";
    }

    private String describeLimit(String keyword, String preposition) {
        return keywordValues(keyword)
                .findFirst()
                .map(n -> preposition + n.asText())
                .orElse("");
    }

    /** Returns the allowed values; empty if the key is not an enumeration. */
    public List<String> allowedValues() {
        return Stream.concat(keywordValues("enum").flatMap(JsonNode::valueStream), keywordValues("const"))
                .map(JsonNode::asText)
                .toList();
    }

    public Optional<String> defaultValue() {
        return keywordValues("default").findFirst().map(TopologyKey::format);
    }

    public List<String> examples() {
        return keywordValues("examples")
                .limit(1)
                .flatMap(JsonNode::valueStream)
                .map(TopologyKey::format)
                .toList();
    }

    /** Returns the keys of this mapping, or of each item of this list. */
    public List<TopologyKey> children() {
        JsonNode items = schema.items(node);
        String separator = items.isMissingNode() ? "." : "[].";
        String prefix = name.isEmpty() ? "" : name + separator;
        List<JsonNode> parts = schema.flatten(items.isMissingNode() ? node : items);
        var required = new TreeSet<String>();
        parts.forEach(p -> p.path("required").forEach(r -> required.add(r.asText())));
        var keys = new ArrayList<TopologyKey>();
        var seenNames = new TreeSet<String>();
        for (JsonNode part : parts) {
            part.path("properties").properties().forEach(p -> {
                if (p.getValue().isObject() && seenNames.add(p.getKey())) {
                    keys.add(new TopologyKey(schema, prefix + p.getKey(), p.getValue(), required.contains(p.getKey())));
                }
            });
        }
        return keys;
    }

    /** Returns all keys below this one, depth first. */
    public Stream<TopologyKey> descendants() {
        return children().stream().flatMap(k -> Stream.concat(Stream.of(k), k.descendants()));
    }

    /** Returns the values of a keyword: first in the key's own schema, then in those that it refers to. */
    private Stream<JsonNode> keywordValues(String keyword) {
        return schema.flatten(node).stream().map(p -> p.path(keyword)).filter(n -> !n.isMissingNode());
    }

    private static String format(JsonNode value) {
        return value.isTextual() ? value.asText() : value.toString();
    }
}
