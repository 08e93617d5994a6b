package io.stretchc.language.schema;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.DialectId;
import com.networknt.schema.keyword.Keyword;
import com.networknt.schema.keyword.KeywordType;
import com.networknt.schema.regex.JDKRegularExpressionFactory;
import com.networknt.schema.regex.RegularExpression;
import io.stretchc.language.diag.Path;
import io.stretchc.platform.json.JsonText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The published JSON Schema (draft-07) of topologies, ready to check documents. */
public final class TopologySchema {
    private static final int LONGEST_MATCHED = 512;

    /** What says something about the schema, and nothing about values. */
    private static final List<String> SILENT =
            List.of("$schema", "$id", "title", "description", "default", "examples", "definitions", "then", "else");

    /** What the schema uses: a dialect with all keywords and formats takes longer to start than the rest of a check. */
    private static final String CHECKED = """
            REF TYPE ENUM CONST PROPERTIES ADDITIONAL_PROPERTIES REQUIRED MIN_PROPERTIES MAX_PROPERTIES ITEMS_LEGACY MIN_ITEMS
            MAX_ITEMS MIN_LENGTH MAX_LENGTH PATTERN MINIMUM MAXIMUM ALL_OF IF_THEN_ELSE NOT""";

    private final JsonNode document;
    private final Schema rules;

    private TopologySchema(JsonNode document) {
        this.document = document;
        Dialect dialect = Dialect.builder(DialectId.DRAFT_7)
                .specificationVersion(SpecificationVersion.DRAFT_7)
                .keywords(Stream.of(CHECKED.split("\\s"))
                        .map(KeywordType::valueOf)
                        .toList())
                .unknownKeywordFactory((keyword, context) -> unknown(keyword))
                .build();
        SchemaRegistryConfig config = SchemaRegistryConfig.builder()
                .regularExpressionFactory(TopologySchema::expression)
                .build();
        rules = SchemaRegistry.withDialect(dialect, b -> b.schemaRegistryConfig(config))
                .getSchema(document);
    }

    private static @Nullable Keyword unknown(String keyword) {
        if (SILENT.contains(keyword)) {
            return null;
        }
        throw new IllegalArgumentException("the schema has the keyword " + keyword + ", which nothing checks");
    }

    /**
     * Compiles a pattern of the schema. No pattern is for long texts, on which Java's regular expressions exhaust the
     * stack.
     */
    private static RegularExpression expression(String pattern) {
        RegularExpression whole = JDKRegularExpressionFactory.getInstance().getRegularExpression(pattern);
        return text -> text.length() <= LONGEST_MATCHED && whole.matches(text);
    }

    /** The rules that a value breaks. */
    List<BrokenRule> broken(JsonNode value) {
        return rules.validate(value).stream().map(this::rule).toList();
    }

    private BrokenRule rule(Error e) {
        Path at = Path.ROOT;
        for (int i = 0; i < e.getInstanceLocation().getNameCount(); i++) {
            at = at.child(e.getInstanceLocation().getName(i));
        }
        JsonNode around = at(e.getSchemaLocation().getFragment().getParent().toString());
        String property = e.getProperty() == null ? "" : e.getProperty();
        return new BrokenRule(e.getKeyword(), around, at, e.getInstanceNode(), property);
    }

    /** Reads the schema from JSON text. */
    public static TopologySchema of(String json) {
        try {
            return new TopologySchema(JsonText.read(json));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("the packaged schema is not JSON", e);
        }
    }

    /** The topology with its keys, to explain them. */
    public TopologyKey explained() {
        return TopologyKey.whole(this);
    }

    /** The part of the schema at a JSON pointer such as {@code /definitions/server}. */
    JsonNode at(String fragment) {
        return document.at(fragment);
    }

    /** The part of the schema to which this one refers. */
    JsonNode referred(JsonNode part) {
        return at(part.path("$ref").textValue().substring(1));
    }

    /** The schema of the value under a key; missing when the key is unknown. */
    JsonNode property(JsonNode object, String key) {
        return parts(object).stream()
                .flatMap(p -> Stream.of(p.path("properties").path(key), p.path("additionalProperties")))
                .filter(JsonNode::isObject)
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /** The schema of a list's entries; missing when there is none. */
    JsonNode items(JsonNode list) {
        return parts(list).stream()
                .map(p -> p.path("items"))
                .filter(i -> !i.isMissingNode())
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /** Returns whether a value may be text. */
    boolean takesText(JsonNode value) {
        return takes(value, "string");
    }

    /** Returns whether a value may be a whole number. */
    boolean takesInteger(JsonNode value) {
        return takes(value, "integer");
    }

    private boolean takes(JsonNode value, String jsonType) {
        for (JsonNode part : parts(value)) {
            JsonNode type = part.path("type");
            for (JsonNode one : type.isArray() ? type : List.of(type)) {
                if (one.asText().equals(jsonType)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** A schema and all schemas that it refers to. */
    List<JsonNode> parts(JsonNode node) {
        var parts = new ArrayList<JsonNode>();
        parts.add(node);
        for (JsonNode more : node.path("allOf")) {
            parts.addAll(parts(more));
        }
        if (node.has("$ref")) {
            parts.addAll(parts(referred(node)));
        }
        return parts;
    }

    /** The names of the keys that the object schema around a violation knows. */
    static List<String> keysAround(BrokenRule v) {
        var keys = new ArrayList<String>();
        v.around().path("properties").fieldNames().forEachRemaining(keys::add);
        return keys;
    }
}
