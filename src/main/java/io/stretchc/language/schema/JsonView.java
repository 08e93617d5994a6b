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

/** Presents source trees as JSON. */
public final class JsonView {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int LONGEST_NUMBER = 40;

    private JsonView() {}

    /** A tree in which a plain scalar is what it looks like. */
    public static JsonNode of(SourceNode root) {
        return of(root, MissingNode.getInstance(), null);
    }

    /**
     * A tree for the JSON Schema validator. Where the schema takes text, a plain scalar is text whatever it looks like, so
     * {@code 2.10} is checked against the pattern of a version and not taken for a number.
     */
    static JsonNode of(SourceNode root, TopologySchema schema) {
        return of(root, schema.at(""), schema);
    }

    private static JsonNode of(SourceNode node, JsonNode wanted, @Nullable TopologySchema schema) {
        if (node instanceof SourceNode.Mapping mapping) {
            ObjectNode object = JSON.objectNode();
            for (SourceNode.Entry e : mapping.entries()) {
                String key = e.key().text();
                object.set(key, of(e.value(), schema == null ? wanted : schema.property(wanted, key), schema));
            }
            return object;
        }
        if (node instanceof SourceNode.Sequence sequence) {
            ArrayNode array = JSON.arrayNode(sequence.items().size());
            JsonNode items = schema == null ? wanted : schema.items(wanted);
            sequence.items().forEach(i -> array.add(of(i, items, schema)));
            return array;
        }
        var scalar = (SourceNode.Scalar) node;
        String text = schema != null && schema.takesInteger(wanted) ? scalar.numberText() : scalar.text();
        boolean asText = schema != null && (text.length() > LONGEST_NUMBER || schema.takesText(wanted));
        try {
            return switch (asText && scalar.kind() != ScalarKind.NULL ? ScalarKind.TEXT : scalar.kind()) {
                case NULL -> JSON.nullNode();
                case BOOLEAN -> JSON.booleanNode(text.equals("true"));
                case INTEGER -> JSON.numberNode(new BigInteger(text));
                case DECIMAL -> JSON.numberNode(new BigDecimal(text));
                case TEXT -> JSON.textNode(text);
            };
        } catch (NumberFormatException e) {
            return JSON.textNode(text); // the exponent is larger than a number can hold
        }
    }
}
