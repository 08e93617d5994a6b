package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.InputLimit;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/** Reads YAML as the Go libraries of Helm, kubectl and Compose do, which accept more than a topology may contain. */
public final class DeploymentYaml {
    /** Precedes, in a key of its own, each key that has Compose's tag {@code !reset} or {@code !override}. */
    static final String RESET_PREFIX = "!reset ";

    private static final int MAX_DEPTH = 100;
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final Tag UNQUOTED = new Tag("!unquoted");
    private static final Tag RESET = new Tag("!reset");
    private static final Tag OVERRIDE = new Tag("!override");
    private static final Pattern INTEGER =
            Pattern.compile("([-+]?)(?:0[xX](\\p{XDigit}{1,16})|0[oO]?([0-7]{1,22})|0[bB]([01]{1,64})|(\\d{1,30}))");
    private static final Pattern DECIMAL =
            Pattern.compile("[-+]?(\\.\\d{1,30}|\\d{1,30}(\\.\\d{0,30})?)([eE][-+]?\\d{1,2})?");

    /** The tools differ in their booleans, and in whether {@code <<} overrides the keys before it. */
    public enum Dialect {
        /** YAML 1.1, as in Helm and kubectl. */
        KUBERNETES,
        COMPOSE
    }

    private final String file;
    private final Dialect dialect;
    private long values;
    private long characters;

    private DeploymentYaml(String file, Dialect dialect) {
        this.file = file;
        this.dialect = dialect;
    }

    /** Returns the documents of a file that are not empty, with aliases and merge keys expanded. */
    public static List<JsonNode> read(String file, String text, Dialect dialect) throws ConfException {
        // SnakeYAML needs quadratic time for a long token.
        InputLimit.LINE_LENGTH.check(text.lines().mapToInt(String::length).max().orElse(0), file);
        var options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        options.setMaxAliasesForCollections(Integer.MAX_VALUE); // The expansion is limited instead.
        options.setNestingDepthLimit(MAX_DEPTH);
        var reader = new DeploymentYaml(file, dialect);
        var documents = new ArrayList<JsonNode>();
        try {
            var parser = new ParserImpl(new StreamReader(new StringReader(text)), options);
            var composer = new Composer(parser, new UnquotedResolver(), options);
            while (composer.checkNode()) {
                documents.add(reader.convert(composer.getNode(), 0));
            }
        } catch (MarkedYAMLException e) {
            // The library's message may quote a secret.
            String line =
                    e.getProblemMark() == null ? "" : ":" + (e.getProblemMark().getLine() + 1);
            throw new ConfException(file + line, "this is not valid YAML" + templateHint(text));
        } catch (YAMLException e) {
            throw new ConfException(
                    file, "this is not valid YAML, or is nested more than " + MAX_DEPTH + " levels deep");
        }
        documents.removeIf(JsonNode::isNull);
        return documents;
    }

    private static String templateHint(String text) {
        return text.contains("{{") ? "\n\nIf it is a template, render it and import the result." : "";
    }

    /** Returns the value of an unquoted scalar. */
    static JsonNode parseScalar(String text, Dialect dialect) {
        return switch (text) {
            case "", "~", "null", "Null", "NULL" -> JSON.nullNode();
            case "true", "True", "TRUE" -> JSON.booleanNode(true);
            case "false", "False", "FALSE" -> JSON.booleanNode(false);
            case "y", "Y", "yes", "Yes", "YES", "on", "On", "ON" ->
                dialect == Dialect.KUBERNETES ? JSON.booleanNode(true) : JSON.textNode(text);
            case "n", "N", "no", "No", "NO", "off", "Off", "OFF" ->
                dialect == Dialect.KUBERNETES ? JSON.booleanNode(false) : JSON.textNode(text);
            default -> parseNumber(text).orElseGet(() -> JSON.textNode(text));
        };
    }

    private static Optional<JsonNode> parseNumber(String text) {
        String digits = text.startsWith("_") ? text : text.replace("_", "");
        Matcher integer = INTEGER.matcher(digits);
        if (integer.matches()) {
            List<Integer> radixes = List.of(16, 8, 2, 10);
            for (int i = 0; i < radixes.size(); i++) {
                String magnitude = integer.group(i + 2);
                if (magnitude != null) {
                    return Optional.of(JSON.numberNode(new BigInteger(integer.group(1) + magnitude, radixes.get(i))));
                }
            }
        }
        if (!DECIMAL.matcher(digits).matches()) {
            return Optional.empty();
        }
        BigDecimal number = new BigDecimal(digits).stripTrailingZeros();
        return Optional.of(
                number.scale() <= 0 ? JSON.numberNode(number.toBigInteger()) : JSON.numberNode(number.doubleValue()));
    }

    private JsonNode convert(Node node, int depth) throws ConfException {
        InputLimit.VALUES.check(++values, file);
        if (depth > MAX_DEPTH) {
            throw new ConfException(locationOf(node), "aliases nest values more than " + MAX_DEPTH + " levels deep");
        }
        if (node instanceof MappingNode mapping) {
            return convertMapping(mapping, depth);
        }
        if (node instanceof SequenceNode sequence) {
            ArrayNode list = JSON.arrayNode();
            for (Node item : sequence.getValue()) {
                list.add(convert(item, depth + 1));
            }
            return list;
        }
        var scalar = (ScalarNode) node;
        characters += scalar.getValue().length();
        InputLimit.CHARACTERS.check(characters, file);
        boolean isString = scalar.getTag().equals(Tag.STR);
        return isString ? JSON.textNode(scalar.getValue()) : parseScalar(scalar.getValue(), dialect);
    }

    private ObjectNode convertMapping(MappingNode mapping, int depth) throws ConfException {
        ObjectNode result = JSON.objectNode();
        for (NodeTuple entry : mapping.getValue()) {
            if (!(entry.getKeyNode() instanceof ScalarNode key)) {
                throw new ConfException(
                        locationOf(entry.getKeyNode()),
                        "a key is not a string\n\nIf this file is a template, render it and import the result.");
            }
            String name = convert(key, depth + 1).asText();
            Tag tag = entry.getValueNode().getTag();
            JsonNode value = convert(entry.getValueNode(), depth + 1);
            if (name.equals("<<") && key.isPlain()) {
                mergeInto(result, value);
                continue;
            }
            if (dialect == Dialect.COMPOSE && (tag.equals(RESET) || tag.equals(OVERRIDE))) {
                result.put(RESET_PREFIX + name, true);
            }
            if (tag.equals(RESET)) {
                result.remove(name);
            } else {
                result.set(name, value);
            }
        }
        return result;
    }

    /** Applies a merge key. Of several mappings, the first takes precedence. */
    private void mergeInto(ObjectNode target, JsonNode value) {
        ObjectNode merged = JSON.objectNode();
        for (JsonNode source : value.isArray() ? value : List.of(value)) {
            source.forEachEntry(merged::putIfAbsent);
        }
        if (dialect == Dialect.KUBERNETES) {
            target.setAll(merged);
        } else {
            merged.forEachEntry(target::putIfAbsent);
        }
    }

    private String locationOf(Node node) {
        return file + ":" + (node.getStartMark().getLine() + 1);
    }

    /** Leaves the type of unquoted scalars to {@link #parseScalar}. */
    private static final class UnquotedResolver extends Resolver {
        @Override
        public Tag resolve(NodeId kind, String value, boolean isUnquoted) {
            return kind == NodeId.scalar && isUnquoted ? UNQUOTED : super.resolve(kind, value, isUnquoted);
        }
    }
}
