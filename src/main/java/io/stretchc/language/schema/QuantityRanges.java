package io.stretchc.language.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.diag.Path;
import io.stretchc.language.topology.Age;
import io.stretchc.language.topology.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the sizes and durations that match their pattern but exceed 64 bits, which JSON Schema cannot express. They
 * are read as if their key were missing.
 */
record QuantityRanges(TopologySchema schema) {
    /** The keyword of the violations, which is not one of JSON Schema. */
    static final String KEYWORD = "range";

    private static final Map<String, Predicate<String>> PARSER_BY_DEFINITION = Map.of(
            "/definitions/size", text -> Bytes.parse(text).isPresent(),
            "/definitions/duration", text -> Age.parse(text).isPresent(),
            "/definitions/age_limit", text -> Age.parse(text).isPresent());

    /** Returns every size and duration that cannot be read, whether or not it matches its pattern. */
    List<SchemaViolation> findViolations(JsonNode document) {
        var violations = new ArrayList<SchemaViolation>();
        collect(document, schema.at(""), Path.ROOT, violations);
        return violations;
    }

    private void collect(JsonNode value, JsonNode expected, Path path, List<SchemaViolation> violations) {
        if (expected.isMissingNode()) {
            return;
        }
        if (value.isObject()) {
            value.forEachEntry(
                    (key, child) -> collect(child, schema.property(expected, key), path.child(key), violations));
        } else if (value.isArray()) {
            JsonNode items = schema.items(expected);
            path.forEachItem(value.valueStream().toList(), (item, at) -> collect(item, items, at, violations));
        } else if (value.isTextual() && !isReadable(value.asText(), expected)) {
            violations.add(new SchemaViolation(KEYWORD, expected, path, value, ""));
        }
    }

    private boolean isReadable(String text, JsonNode expected) {
        return schema.flatten(expected).stream()
                .filter(part -> part.has("$ref"))
                .map(part -> part.path("$ref").asText().substring(1))
                .flatMap(definition -> Stream.ofNullable(PARSER_BY_DEFINITION.get(definition)))
                .allMatch(parser -> parser.test(text));
    }
}
