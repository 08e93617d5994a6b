package io.stretchc.language.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.NameSuggester;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the code, message and fix for one schema violation.
 *
 * @param name the quoted path of the value; empty for the entire file
 */
record SchemaWording(SchemaViolation violation, String name) {
    private static final int MAX_EXAMPLES = 3;

    Code code() {
        return switch (violation.keyword()) {
            case "required" -> Code.SC103;
            case "type" -> Code.SC102;
            case "enum", "const" -> Code.SC104;
            case "minItems", "maxItems", "minProperties", "maxProperties" -> Code.SC106;
            default -> Code.SC105;
        };
    }

    /** Returns what is wrong. */
    String message() {
        JsonNode value = violation.value();
        String rule = violation.keywordValue().asText();
        String quotedValue = Messages.quote(value.isTextual() ? value.asText() : value.toString());
        return switch (violation.keyword()) {
            case "required" ->
                "The key " + Messages.quote(violation.property()) + " is missing in "
                        + (name.isEmpty() ? "the file" : name) + ".";
            case "type" ->
                (name.isEmpty() ? "The file" : "The value of " + name) + " is " + describeActualType() + ", where "
                        + describeExpectedType(violation.keywordValue()) + " is expected.";
            case "minItems", "minProperties" -> describeEntryCount() + ", where at least " + rule + " is expected.";
            case "maxItems", "maxProperties" -> describeEntryCount() + ", where at most " + rule + " is expected.";
            case "minLength" -> "The value of " + name + " is empty.";
            case "not" -> "The key " + name + " does not go with the others there.";
            default -> "The value " + quotedValue + " is not allowed for " + name + ".";
        };
    }

    /** Returns what the user should do. */
    String fix() {
        String rule = violation.keywordValue().asText();
        return switch (violation.keyword()) {
            case "required" ->
                "Add `" + violation.property() + ":`"
                        + exampleClause(violation.schema().path("properties").path(violation.property())) + ".";
            case "type" -> suggestType();
            case "enum", "const" -> suggestChoice();
            case "minItems" -> "Add an entry.";
            case "maxItems" -> "Remove the surplus entries.";
            case "minProperties", "maxProperties" -> "Give one of " + Messages.quoteAll(violation.knownKeys()) + ".";
            case "minimum" -> "Give at least " + rule + ".";
            case "maximum" -> "Give at most " + rule + ".";
            case "minLength" -> "Enter a text" + exampleClause(violation.schema()) + ".";
            case "not" ->
                "Remove it. Clients make the stream of a bucket without it; `history` and `ttl` are for buckets.";
            case "maxLength" -> "Shorten the text to at most " + rule + " characters.";
            default -> suggestForm();
        };
    }

    private String suggestForm() {
        var forms = new ArrayList<String>();
        violation.schema().path("examples").forEach(e -> forms.add(Messages.quote(e.asText())));
        String examples = String.join(" or ", forms.subList(0, Math.min(MAX_EXAMPLES, forms.size())));
        return examples.isEmpty() ? "See the schema for the required form." : "Use a form such as " + examples + ".";
    }

    private String suggestType() {
        JsonNode value = violation.value();
        String type = violation.keywordValue().asText();
        String text = value.asText();
        boolean isNeedlesslyQuoted = value.isTextual()
                && ((type.equals("boolean") && (text.equals("true") || text.equals("false")))
                        || (type.equals("integer") && text.matches("-?[0-9]{1,18}")));
        if (isNeedlesslyQuoted) {
            return "Remove the quotes.";
        }
        if (value.isNull()) {
            return "Give " + describeExpectedType(violation.keywordValue()) + exampleClause(violation.schema())
                    + ", or remove the key.";
        }
        return switch (type) {
            case "boolean" -> "Write `true` or `false`.";
            case "array" -> "Write a list: a line with `- ` for each entry.";
            case "object" -> "Write a mapping: a line with `key: value` for each entry.";
            default ->
                "Write " + describeExpectedType(violation.keywordValue()) + exampleClause(violation.schema()) + ".";
        };
    }

    private String suggestChoice() {
        JsonNode rule = violation.keywordValue();
        List<String> allowed = rule.isArray() ? JsonText.texts(rule) : List.of(rule.asText());
        if (allowed.size() == 1) {
            return "Write " + Messages.quote(allowed.get(0)) + ".";
        }
        String all = "Allowed: " + String.join(", ", allowed) + ".";
        return NameSuggester.findClosest(violation.value().asText(), allowed)
                .map(m -> "Did you mean " + Messages.quote(m) + "? " + all)
                .orElse(all);
    }

    private String describeEntryCount() {
        int count = violation.value().size();
        return (name.isEmpty() ? "The file" : name) + " has " + (count == 0 ? "no" : count)
                + (count == 1 ? " entry" : " entries");
    }

    /** Returns ", for example ..." with the schema's first example if that is a scalar, or else the empty string. */
    private static String exampleClause(JsonNode rule) {
        JsonNode first = rule.path("examples").path(0);
        return first.isValueNode() ? ", for example `" + first.asText() + "`" : "";
    }

    private String describeActualType() {
        JsonNode value = violation.value();
        return switch (value.getNodeType()) {
            case NULL, MISSING -> "empty";
            case ARRAY -> "a list";
            case OBJECT, POJO -> "a mapping";
            case BOOLEAN -> "the boolean `" + value.asText() + "`";
            case NUMBER -> "the number " + Messages.quote(value.asText());
            case STRING, BINARY -> "the text " + Messages.quote(value.asText());
        };
    }

    private static String describeExpectedType(JsonNode types) {
        return typeNames(types).stream().map(type -> "a " + type).collect(Collectors.joining(" or "));
    }

    /** Returns the names that users read for one type of the schema, or for a list of types. */
    static List<String> typeNames(JsonNode types) {
        Stream<JsonNode> all = types.isArray() ? types.valueStream() : Stream.of(types);
        return all.map(type -> typeName(type.asText())).toList();
    }

    static String typeName(String schemaType) {
        return switch (schemaType) {
            case "array" -> "list";
            case "object" -> "mapping";
            case "boolean" -> "boolean";
            case "integer" -> "whole number";
            case "number" -> "number";
            default -> "text";
        };
    }
}
