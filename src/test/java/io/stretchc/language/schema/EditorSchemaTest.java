package io.stretchc.language.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.stretchc.Topologies;
import io.stretchc.golden.GoldenFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/**
 * Generates the schema for editors from that of a complete topology. An editor sees one file, so it can require keys only
 * if that file has no base.
 */
class EditorSchemaTest {
    private static final Path PUBLISHED = Path.of("schema/topology.schema.json");
    private static final String COMPLETE = "#/definitions/complete";
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void thePublishedSchemaIsUpToDate() throws IOException {
        var schema = (ObjectNode) JSON.readTree(Topologies.KEYS_FILE.toFile());
        ObjectNode complete = schema.deepCopy().remove(List.of("$schema", "$id", "title"));
        visit(complete, part -> part.remove(List.of("description", "examples", "default")));
        complete.findParents("$ref")
                .forEach(part -> ((ObjectNode) part)
                        .put("$ref", COMPLETE + part.get("$ref").asText().substring(1)));
        visit(schema, EditorSchemaTest::relax);
        schema.withObjectProperty("definitions").set("complete", complete);
        schema.putObject("if").putArray("required").add("extends");
        schema.putObject("else").put("$ref", COMPLETE);
        schema.put("$comment", "Generated from " + Topologies.KEYS_FILE.getFileName() + ".");

        var printer = new DefaultPrettyPrinter(
                        Separators.createDefaultInstance().withObjectFieldValueSpacing(Separators.Spacing.AFTER))
                .withObjectIndenter(new DefaultIndenter("  ", "\n"));
        new GoldenFile(PUBLISHED).assertMatches(JSON.writer(printer).writeValueAsString(schema) + "\n");
    }

    /** A key may be in the base, and {@code null} removes it. Rules between keys depend on the base, too. */
    private static void relax(ObjectNode part) {
        part.remove(List.of("required", "minProperties", "maxProperties", "minItems", "if", "then", "else"));
        if (part.has("type")) {
            JsonNode type = part.get("type");
            part.set(
                    "type",
                    (type instanceof ArrayNode types
                                    ? types
                                    : JSON.createArrayNode().add(type))
                            .add("null"));
        }
        if (part.get("enum") instanceof ArrayNode values) {
            values.addNull();
        }
    }

    private static void visit(JsonNode node, Consumer<ObjectNode> action) {
        if (node instanceof ObjectNode part) {
            action.accept(part);
            Stream.of("properties", "definitions", "allOf")
                    .flatMap(key -> part.path(key).valueStream())
                    .forEach(child -> visit(child, action));
            Stream.of("items", "additionalProperties", "then", "else").forEach(key -> visit(part.path(key), action));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    true  | { format: 1, cluster: { name: A, server_version: "2.15.4" }, sites: [{ name: a }] }
    false | { format: 1, cluster: { name: A }, sites: [{ name: a }] }
    false | { format: 1, cluster: { name: A, server_version: "2.15.4" }, sites: [{ name: a, servers: [{}] }] }
    true  | { extends: a.yaml, cluster: { name: A }, streams: [{ name: S, max_age: null, storage: null }] }
    true  | { extends: a.yaml, accounts: [{ name: A, users: [{ user: u, password: { env: null, file: p } }] }] }
    false | { extends: a.yaml, cluster: { nmae: A } }
    false | { extends: a.yaml, streams: [{ name: S, storage: tape }] }
    """)
    void onlyAFileWithABaseMayBeIncomplete(boolean isValid, String yaml) throws IOException {
        JsonNode document = JSON.valueToTree(new Yaml().load(yaml));
        var errors = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                .getSchema(Files.readString(PUBLISHED))
                .validate(document);

        assertThat(errors.isEmpty()).as("%s", errors).isEqualTo(isValid);
    }
}
