package io.stretchc.recovery.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.stretchc.codec.FormatException;
import io.stretchc.codec.KeyPolicy;
import io.stretchc.codec.RecordMapper;
import io.stretchc.codec.StoredField;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.WireNames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Generates samples of every kind of a sealed type from its stored fields: with and without each optional value, and
 * with every enum value. A new kind has samples without further work.
 */
public final class Samples {
    static final RecordMapper MAPPER = new RecordMapper(KeyPolicy.EXPLICIT);

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final String NAME = "us_1";
    private static final String HASH = "0f".repeat(32);

    private Samples() {}

    public static <T> List<T> of(Class<T> sealedType) {
        var samples = new ArrayList<T>();
        for (ObjectNode tree : treesOf(sealedType)) {
            try {
                samples.add(MAPPER.read(tree, sealedType));
            } catch (FormatException e) {
                throw new IllegalStateException(tree.toString(), e);
            }
        }
        return samples;
    }

    /** Returns the record classes of a sealed type, by their wire names. */
    static SortedMap<String, Class<?>> kindsOf(Class<?> sealedType) {
        var kinds = new TreeMap<String, Class<?>>();
        for (Class<?> permitted : sealedType.getPermittedSubclasses()) {
            if (permitted.isRecord()) {
                kinds.put(WireNames.kindOf(permitted), permitted);
            } else if (permitted.isSealed()) {
                kinds.putAll(kindsOf(permitted));
            }
        }
        return kinds;
    }

    /** Returns the samples in their stored form. */
    static List<ObjectNode> treesOf(Class<?> sealedType) {
        var trees = new ArrayList<ObjectNode>();
        kindsOf(sealedType)
                .forEach((kind, record) ->
                        trees.addAll(addFields(List.of(NODES.objectNode().put("kind", kind)), record)));
        return trees;
    }

    private static List<ObjectNode> addFields(List<ObjectNode> partialTrees, Class<?> record) {
        List<ObjectNode> trees = partialTrees;
        for (StoredField field : StoredField.allOf(record)) {
            trees = field.isInline() ? addFields(trees, field.type()) : addField(trees, field);
        }
        return trees;
    }

    private static List<ObjectNode> addField(List<ObjectNode> partialTrees, StoredField field) {
        var trees = new ArrayList<ObjectNode>();
        for (ObjectNode tree : partialTrees) {
            if (field.optional()) {
                trees.add(tree);
            }
            for (JsonNode value : valuesOf(field)) {
                if (!field.optional() || !value.equals(BooleanNode.FALSE)) {
                    trees.add(tree.deepCopy().set(field.key(), value));
                }
            }
        }
        return trees;
    }

    private static List<JsonNode> valuesOf(StoredField field) {
        var values = new ArrayList<JsonNode>(nonEmptyValues(field, field.elementType()));
        boolean mayBeEmpty = KeyPolicy.EXPLICIT.allowsEmpty(field);
        if (field.type() == List.class) {
            JsonNode list = NODES.arrayNode().add(values.get(0));
            return mayBeEmpty && !field.optional() ? List.of(list, NODES.arrayNode()) : List.of(list);
        }
        if (mayBeEmpty && !field.optional() && isText(field.type())) {
            values.add(TextNode.valueOf(field.prefix()));
        }
        return values;
    }

    private static List<? extends JsonNode> nonEmptyValues(StoredField field, Class<?> type) {
        if (isText(type)) {
            boolean acceptsName =
                    field.pattern() == null || field.pattern().matcher(NAME).matches();
            return List.of(TextNode.valueOf(field.prefix() + (acceptsName ? NAME : HASH)));
        }
        if (type.isEnum()) {
            return wireNamesOf(type).stream().map(TextNode::valueOf).toList();
        }
        if (type == boolean.class || type == Boolean.class) {
            return List.of(BooleanNode.TRUE, BooleanNode.FALSE);
        }
        if (type == long.class || type == Long.class) {
            return List.of(LongNode.valueOf(7));
        }
        if (type == int.class || type == Integer.class) {
            return List.of(IntNode.valueOf(3));
        }
        if (type == ServerVersion.class) {
            return List.of(TextNode.valueOf("2.12.15"));
        }
        return addFields(List.of(NODES.objectNode()), type);
    }

    static boolean isText(Class<?> type) {
        return type == String.class || StoredField.isName(type);
    }

    static List<String> wireNamesOf(Class<?> enumType) {
        return Arrays.stream(enumType.getEnumConstants())
                .map(constant -> WireNames.of((Enum<?>) constant))
                .toList();
    }
}
