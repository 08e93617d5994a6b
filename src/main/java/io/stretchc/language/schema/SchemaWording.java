package io.stretchc.language.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Nearest;
import io.stretchc.platform.json.JsonText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The message, code and fix for one violation of the schema.
 *
 * @param name the path of the value in readable form; empty for the file as a whole
 */
record SchemaWording(BrokenRule broken, String keyword, JsonNode value, String name) {
    Code code() {
        return switch (keyword) {
            case "required" -> Code.SC103;
            case "type" -> Code.SC102;
            case "enum", "const" -> Code.SC104;
            case "minItems", "maxItems", "minProperties", "maxProperties" -> Code.SC106;
            default -> Code.SC105;
        };
    }

    /** The fact, an empty line, and the way to fix it. */
    String text() {
        String rule = broken.rule().asText();
        String shown = Messages.of(value.isTextual() ? value.asText() : value.toString());
        String refused = "The value " + shown + " is not allowed for " + name + ".\n\n";
        String count = entries() + ", where at " + (keyword.startsWith("min") ? "least " : "most ") + rule
                + " is expected.\n\n";
        return switch (keyword) {
            case "required" ->
                "The key " + Messages.of(broken.property()) + " is missing in " + (name.isEmpty() ? "the file" : name)
                        + ".\n\nAdd `" + broken.property() + ":`"
                        + example(broken.around().path("properties").path(broken.property())) + ".";
            case "type" ->
                (name.isEmpty() ? "The file" : "The value of " + name) + " is " + kind() + ", where "
                        + wanted(broken.rule()) + " is expected.\n\n" + typeFix();
            case "enum", "const" -> refused + choice();
            case "minItems" -> count + "Add an entry.";
            case "maxItems" -> count + "Remove the surplus entries.";
            case "minProperties", "maxProperties" ->
                count + "Give one of " + Messages.all(TopologySchema.keysAround(broken)) + ".";
            case "minimum" -> refused + "Give at least " + rule + ".";
            case "maximum" -> refused + "Give at most " + rule + ".";
            case "minLength" -> "The value of " + name + " is empty.\n\nEnter a text" + example(broken.around()) + ".";
            case "not" ->
                "The key " + name + " does not go with the others there.\n\n"
                        + "Remove it. Clients make the stream of a bucket without it; `history` and `ttl` are for buckets.";
            case "maxLength" -> refused + "Shorten the text to at most " + rule + " characters.";
            default -> refused + form();
        };
    }

    private String form() {
        var forms = new ArrayList<String>();
        broken.around().path("examples").forEach(e -> forms.add(Messages.of(e.asText())));
        String few = String.join(" or ", forms.subList(0, Math.min(3, forms.size())));
        return few.isEmpty() ? "See the schema for the required form." : "Use a form such as " + few + ".";
    }

    private String typeFix() {
        String type = broken.rule().asText();
        String text = value.asText();
        boolean quoted = value.isTextual()
                && ((type.equals("boolean") && (text.equals("true") || text.equals("false")))
                        || (type.equals("integer") && text.matches("-?[0-9]{1,18}")));
        if (quoted) {
            return "Remove the quotes.";
        }
        if (value.isNull()) {
            return "Give " + wanted(broken.rule()) + example(broken.around()) + ", or remove the key.";
        }
        return switch (type) {
            case "boolean" -> "Write `true` or `false`.";
            case "array" -> "Write a list: a line with `- ` for each entry.";
            case "object" -> "Write a mapping: a line with `key: value` for each entry.";
            default -> "Write " + wanted(broken.rule()) + example(broken.around()) + ".";
        };
    }

    private String choice() {
        JsonNode rule = broken.rule();
        List<String> allowed = rule.isArray() ? JsonText.texts(rule) : List.of(rule.asText());
        if (allowed.size() == 1) {
            return "Write " + Messages.of(allowed.get(0)) + ".";
        }
        String all = "Allowed: " + String.join(", ", allowed) + ".";
        return Nearest.to(value.asText(), allowed)
                .map(m -> "Did you mean " + Messages.of(m) + "? " + all)
                .orElse(all);
    }

    private String entries() {
        int count = value.size();
        return (name.isEmpty() ? "The file" : name) + " has " + (count == 0 ? "no" : count)
                + (count == 1 ? " entry" : " entries");
    }

    /** The first example of the schema, if it is a single word or number. */
    private static String example(JsonNode rule) {
        JsonNode first = rule.path("examples").path(0);
        return first.isValueNode() ? ", for example `" + first.asText() + "`" : "";
    }

    private String kind() {
        return switch (value.getNodeType()) {
            case NULL, MISSING -> "empty";
            case ARRAY -> "a list";
            case OBJECT, POJO -> "a mapping";
            case BOOLEAN -> "the boolean `" + value.asText() + "`";
            case NUMBER -> "the number " + Messages.of(value.asText());
            case STRING, BINARY -> "the text " + Messages.of(value.asText());
        };
    }

    static String wanted(JsonNode types) {
        if (types.isArray()) {
            return types.valueStream().map(SchemaWording::wanted).collect(Collectors.joining(" or "));
        }
        return switch (types.asText()) {
            case "array" -> "a list";
            case "object" -> "a mapping";
            case "boolean" -> "a boolean";
            case "integer" -> "a whole number";
            case "number" -> "a number";
            default -> "a text";
        };
    }
}
