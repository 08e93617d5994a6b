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

/** The JSON Schema (draft-07) of a complete topology, compiled for validation. */
public final class TopologySchema {
    private static final int MAX_MATCHED_LENGTH = 512;

    /** Keywords that need no validator of their own. {@code patternProperties} shows editors the {@link ExtensionKeys}. */
    private static final List<String> UNVALIDATED_KEYWORDS = List.of(
            "$schema",
            "$id",
            "title",
            "description",
            "default",
            "examples",
            "definitions",
            "then",
            "else",
            "patternProperties");

    /** The keywords that the schema may use. Any other is rejected, so that a misspelt rule is not silently ignored. */
    private static final List<KeywordType> VALIDATED_KEYWORDS = List.of(
            KeywordType.REF,
            KeywordType.TYPE,
            KeywordType.ENUM,
            KeywordType.CONST,
            KeywordType.PROPERTIES,
            KeywordType.ADDITIONAL_PROPERTIES,
            KeywordType.REQUIRED,
            KeywordType.MIN_PROPERTIES,
            KeywordType.MAX_PROPERTIES,
            KeywordType.ITEMS_LEGACY,
            KeywordType.MIN_ITEMS,
            KeywordType.MAX_ITEMS,
            KeywordType.MIN_LENGTH,
            KeywordType.MAX_LENGTH,
            KeywordType.PATTERN,
            KeywordType.MINIMUM,
            KeywordType.MAXIMUM,
            KeywordType.ALL_OF,
            KeywordType.IF_THEN_ELSE,
            KeywordType.NOT);

    private final JsonNode document;
    private final Schema validator;

    private TopologySchema(JsonNode document) {
        this.document = document;
        Dialect dialect = Dialect.builder(DialectId.DRAFT_7)
                .specificationVersion(SpecificationVersion.DRAFT_7)
                .keywords(VALIDATED_KEYWORDS)
                .unknownKeywordFactory((keyword, context) -> checkUnknownKeyword(keyword))
                .build();
        SchemaRegistryConfig config = SchemaRegistryConfig.builder()
                .regularExpressionFactory(TopologySchema::compilePattern)
                .build();
        validator = SchemaRegistry.withDialect(dialect, b -> b.schemaRegistryConfig(config))
                .getSchema(document);
    }

    private static @Nullable Keyword checkUnknownKeyword(String keyword) {
        if (UNVALIDATED_KEYWORDS.contains(keyword)) {
            return null;
        }
        throw new IllegalArgumentException("the schema has the keyword " + keyword + ", which nothing checks");
    }

    /** Compiles a pattern of the schema. A very long string never matches, because it could overflow the stack. */
    private static RegularExpression compilePattern(String pattern) {
        RegularExpression compiled = JDKRegularExpressionFactory.getInstance().getRegularExpression(pattern);
        return text -> text.length() <= MAX_MATCHED_LENGTH && compiled.matches(text);
    }

    List<SchemaViolation> validate(JsonNode value) {
        return Stream.concat(
                        validator.validate(value).stream().map(this::toViolation),
                        new QuantityRanges(this).findViolations(value).stream())
                .toList();
    }

    private SchemaViolation toViolation(Error error) {
        Path at = Path.ROOT;
        for (int i = 0; i < error.getInstanceLocation().getNameCount(); i++) {
            at = at.child(error.getInstanceLocation().getName(i));
        }
        JsonNode enclosing =
                at(error.getSchemaLocation().getFragment().getParent().toString());
        String property = error.getProperty() == null ? "" : error.getProperty();
        return new SchemaViolation(error.getKeyword(), enclosing, at, error.getInstanceNode(), property);
    }

    /** Compiles a schema from its JSON text. */
    public static TopologySchema of(String json) {
        try {
            return new TopologySchema(JsonText.parse(json));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("the packaged schema is not JSON", e);
        }
    }

    /** Returns the root key, from which the documentation of all other keys can be reached. */
    public TopologyKey explained() {
        return TopologyKey.root(this);
    }

    /** Returns the part of the schema at a JSON pointer such as {@code /definitions/server}. */
    JsonNode at(String fragment) {
        return document.at(fragment);
    }

    JsonNode resolveReference(JsonNode part) {
        return at(part.path("$ref").textValue().substring(1));
    }

    /** Returns the schema of the value under a key, or a missing node if the key is unknown. */
    JsonNode property(JsonNode object, String key) {
        return flatten(object).stream()
                .flatMap(p -> Stream.of(p.path("properties").path(key), p.path("additionalProperties")))
                .filter(JsonNode::isObject)
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /** Returns the schema of a list's items, or a missing node if there is none. */
    JsonNode items(JsonNode list) {
        return flatten(list).stream()
                .map(p -> p.path("items"))
                .filter(i -> !i.isMissingNode())
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    boolean acceptsString(JsonNode value) {
        return acceptsType(value, "string");
    }

    boolean acceptsInteger(JsonNode value) {
        return acceptsType(value, "integer");
    }

    private boolean acceptsType(JsonNode value, String jsonType) {
        for (JsonNode part : flatten(value)) {
            JsonNode type = part.path("type");
            for (JsonNode allowed : type.isArray() ? type : List.of(type)) {
                if (allowed.asText().equals(jsonType)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns a schema, followed by all that it includes through {@code allOf} and {@code $ref}. */
    List<JsonNode> flatten(JsonNode node) {
        var parts = new ArrayList<JsonNode>();
        parts.add(node);
        for (JsonNode included : node.path("allOf")) {
            parts.addAll(flatten(included));
        }
        if (node.has("$ref")) {
            parts.addAll(flatten(resolveReference(node)));
        }
        return parts;
    }
}
