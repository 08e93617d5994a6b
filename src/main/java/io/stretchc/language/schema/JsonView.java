package io.stretchc.language.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.syntax.ScalarKind;
import io.stretchc.language.syntax.SourceNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/** Converts YAML source trees to Jackson trees. */
public final class JsonView {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int MAX_NUMBER_LENGTH = 40;

    private JsonView() {}

    /** Converts a tree without a schema: each unquoted scalar has the type that it looks like. */
    public static JsonNode of(SourceNode root) {
        return convert(root, MissingNode.getInstance(), null);
    }

    /**
     * Converts a tree for schema validation. Where the schema accepts a string, an unquoted scalar is a string whatever
     * it looks like, so that {@code 2.10} is checked as a version and not as a number.
     */
    static JsonNode forValidation(SourceNode root, TopologySchema schema) {
        return convert(root, schema.at(""), schema);
    }

    private static JsonNode convert(SourceNode node, JsonNode expected, @Nullable TopologySchema schema) {
        if (node instanceof SourceNode.Mapping mapping) {
            ObjectNode object = JSON.objectNode();
            for (SourceNode.Entry entry : mapping.entries()) {
                String key = entry.key().text();
                object.set(
                        key,
                        convert(entry.value(), schema == null ? expected : schema.property(expected, key), schema));
            }
            return object;
        }
        if (node instanceof SourceNode.Sequence sequence) {
            ArrayNode array = JSON.arrayNode(sequence.items().size());
            JsonNode items = schema == null ? expected : schema.items(expected);
            sequence.items().forEach(i -> array.add(convert(i, items, schema)));
            return array;
        }
        return convertScalar((SourceNode.Scalar) node, expected, schema);
    }

    private static JsonNode convertScalar(
            SourceNode.Scalar scalar, JsonNode expected, @Nullable TopologySchema schema) {
        String text = schema != null && schema.acceptsInteger(expected) ? scalar.numberText() : scalar.text();
        boolean isString = schema != null && (text.length() > MAX_NUMBER_LENGTH || schema.acceptsString(expected));
        ScalarKind kind = isString && scalar.kind() != ScalarKind.NULL ? ScalarKind.TEXT : scalar.kind();
        try {
            return switch (kind) {
                case NULL -> JSON.nullNode();
                case BOOLEAN -> JSON.booleanNode(text.equals("true"));
                case INTEGER -> JSON.numberNode(new BigInteger(text));
                case DECIMAL -> convertDecimal(text);
                case TEXT -> JSON.textNode(text);
            };
        } catch (NumberFormatException entry) {
            return JSON.textNode(text); // the exponent is out of range
        }
    }

    /** The validator compares a decimal with the range of an integer by its lowest 64 bits, which lets 1e30 pass. */
    private static JsonNode convertDecimal(String text) {
        var number = new BigDecimal(text);
        if (number.abs().compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) <= 0) {
            return JSON.numberNode(number);
        }
        long digits = (long) number.precision() - number.scale();
        return digits <= MAX_NUMBER_LENGTH ? JSON.numberNode(number.toBigInteger()) : JSON.textNode(text);
    }
}
