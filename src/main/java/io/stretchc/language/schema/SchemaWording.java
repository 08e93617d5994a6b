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
    private static final String REMOVE_STREAM_SETTING =
            "Remove it. A bucket has no `name` or `subjects`, and keys such as `history` and `ttl` apply only to buckets.";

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
                "The required key " + Messages.quote(violation.property()) + " is missing in "
                        + (name.isEmpty() ? "the file" : name) + ".";
            case "type" ->
                (name.isEmpty() ? "The file" : "The value of " + name) + " must be "
                        + describeExpectedType(violation.keywordValue()) + ", but is " + describeActualType() + ".";
            case "minItems", "minProperties" -> describeEntryCount() + ", but needs at least " + rule + ".";
            case "maxItems", "maxProperties" -> describeEntryCount() + ", but allows at most " + rule + ".";
            case "minLength" -> "The value of " + name + " is empty.";
            case "not" -> "The key " + name + " cannot be combined with the other keys of this entry.";
            default -> "Invalid value " + quotedValue + " for " + name + ".";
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
            case "maxItems" -> "Remove the extra entries.";
            case "minProperties", "maxProperties" ->
                "Set exactly one of " + Messages.quoteAll(violation.knownKeys()) + ".";
            case "minimum" -> "Use a value of at least " + rule + ".";
            case "maximum" -> "Use a value of at most " + rule + ".";
            case "minLength" -> "Set a value" + exampleClause(violation.schema()) + ".";
            case "not" -> violation.schema().path("description").asText(REMOVE_STREAM_SETTING);
            case "maxLength" -> "Shorten the value to at most " + rule + " characters.";
            default -> suggestForm();
        };
    }

    private String suggestForm() {
        var forms = new ArrayList<String>();
        violation.schema().path("examples").forEach(e -> forms.add(Messages.quote(e.asText())));
        String examples = String.join(" or ", forms.subList(0, Math.min(MAX_EXAMPLES, forms.size())));
        return examples.isEmpty()
                ? "Run `stretchc explain KEY` to see the required format."
                : "Use a value such as " + examples + ".";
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
            return "Set it to " + describeExpectedType(violation.keywordValue()) + exampleClause(violation.schema())
                    + ", or remove the key.";
        }
        return switch (type) {
            case "boolean" -> "Use `true` or `false`.";
            case "array" -> "Use a list, with `- ` before each entry.";
            case "object" -> "Use a mapping, with one `key: value` per line.";
            default ->
                "Use " + describeExpectedType(violation.keywordValue()) + exampleClause(violation.schema()) + ".";
        };
    }

    private String suggestChoice() {
        JsonNode rule = violation.keywordValue();
        List<String> allowed = rule.isArray() ? JsonText.texts(rule) : List.of(rule.asText());
        if (allowed.size() == 1) {
            return "Use " + Messages.quote(allowed.get(0)) + ".";
        }
        String all = "Valid values: " + String.join(", ", allowed) + ".";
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
            case STRING, BINARY -> "the string " + Messages.quote(value.asText());
        };
    }

    private static String describeExpectedType(JsonNode types) {
        return typeNames(types).stream()
                .map(type -> (type.equals("integer") ? "an " : "a ") + type)
                .collect(Collectors.joining(" or "));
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
            case "integer" -> "integer";
            case "number" -> "number";
            default -> "string";
        };
    }
}
