package io.stretchc.recovery.codec;

import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.stretchc.codec.FieldCodec;
import io.stretchc.codec.KeyPolicy;
import io.stretchc.codec.RecordValidator;
import io.stretchc.codec.StoredField;
import io.stretchc.golden.GoldenFile;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.stages.StagedPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Generates the JSON schemas of plans and journals from their records, and compares them with the files in {@code
 * schema}. Descriptions are written in those files, and are kept when {@code -Dgolden=write} rewrites them.
 */
class SchemaTest {
    /** Records and sealed types that stand in others. */
    private final Map<String, Object> definitions = new TreeMap<>();

    @Test
    void planSchemaMatchesThePlanRecords() throws IOException {
        var head = new LinkedHashMap<String, Object>();
        head.put(
                "format",
                with(
                        with(type("integer"), "enum", List.of(2L, (long) PlanCodec.FORMAT)),
                        "description",
                        "Version of this format. A plan of format 2 has no limits."));
        head.put("id", planId());
        var schema = schema(
                "urn:stretchc:plan:1",
                "Plan",
                "A plan that stretchc plan creates from a topology and a snapshot. The file is canonical: the same plan always has"
                        + " the same bytes, and a file in any other form is rejected. stretchc show --format json has the same keys.");
        Map<String, Object> plan = object(Plan.class, head, Map.of("repairs", repairs()));
        ((List<?>) Objects.requireNonNull(plan.get("required"))).remove("repairs");
        schema.putAll(plan);
        schema.put("definitions", definitions);

        mustHold("schema/plan.schema.json", schema);
    }

    @Test
    void stagedPlanSchemaMatchesItsRecords() throws IOException {
        var head = new LinkedHashMap<String, Object>();
        var format = new LinkedHashMap<String, Object>();
        format.put("description", "Version of this format. It is 4 if no stage was planned from a forecast.");
        format.put("enum", List.of((long) StagedPlanCodec.FORMAT_WITHOUT_FORECASTS, (long) StagedPlanCodec.FORMAT));
        head.put("format", format);
        head.put("id", planId());
        var schema = schema(
                "urn:stretchc:mirrored-plan:1",
                "Plan with stages",
                "A plan that stretchc plan creates for mirrored clusters, or for one cluster that needs several kinds of work."
                        + " Its stages run in order. A stage that changes one cluster contains the plan of that cluster."
                        + " stretchc show --format json has the same keys.");
        var kind = new LinkedHashMap<String, Object>();
        kind.put("description", "Only in JSON. It is converge if all sites have the whole topology afterwards.");
        kind.put("enum", List.of(StagedPlanCodec.CONVERGE, StagedPlanCodec.PARTIAL));
        var onlyInJson = new LinkedHashMap<String, Object>();
        onlyInJson.put("kind", kind);
        onlyInJson.put("repairs", repairs());
        Map<String, Object> plan = object(StagedPlan.class, head, onlyInJson);
        ((List<?>) Objects.requireNonNull(plan.get("required"))).removeAll(onlyInJson.keySet());
        schema.putAll(plan);
        schema.put("definitions", definitions);
        mustHold("schema/mirrored-plan.schema.json", schema);
    }

    private static Map<String, Object> repairs() {
        return with(
                with(type("array"), "items", type("string")),
                "description",
                "Only in JSON. What apply may also do if the cluster is stuck, in a few words each.");
    }

    private static Map<String, Object> planId() {
        return text(
                "^sha256:[0-9a-f]{64}$",
                "Hash of the YAML text below this line. An approval names this ID. A file that does not match it is rejected.");
    }

    @Test
    void journalSchemaMatchesTheEntryRecords() throws IOException {
        var schema = schema(
                "urn:stretchc:journal:1",
                "Entry of a journal of stretchc apply",
                "A journal is a file of lines; each line is one JSON object as described here, and the first is"
                        + " `opened`. Each line ends with a sum over itself and the line before it, which reveals an"
                        + " edited journal. Each line is on disk before the action that it announces; a last line without"
                        + " its end was cut off and is ignored.");
        var lines = new ArrayList<Object>();
        Samples.kindsOf(Entry.class).forEach((word, entry) -> {
            var head = new LinkedHashMap<String, Object>();
            head.put("n", described(number(1), "Number of the line."));
            head.put("at", with(type("string"), "format", "date-time"));
            head.put("event", constant(word, ""));
            if (word.equals("opened")) {
                head.put("format", constant((long) JournalCodec.FORMAT, "Version of the format."));
            }
            Map<String, Object> sum = text(
                    "^[0-9a-f]{16}$",
                    "Digits of the SHA-256 of the previous line, including its end, and of this line up to here.");
            lines.add(object(entry, head, Map.of("sum", sum)));
        });
        schema.put("oneOf", lines);
        schema.put("definitions", definitions);

        mustHold("schema/journal.schema.json", schema);
    }

    private static Map<String, Object> schema(String id, String title, String description) {
        var schema = new LinkedHashMap<String, Object>();
        schema.put("$schema", "http://json-schema.org/draft-07/schema#");
        schema.put("$id", id);
        schema.put("title", title);
        schema.put("description", description);
        return schema;
    }

    /** A mapping with the keys of a record between others. */
    private Map<String, Object> object(Class<?> record, Map<String, Object> head, Map<String, Object> tail) {
        var properties = new LinkedHashMap<>(head);
        var required = new ArrayList<String>(head.keySet());
        add(record, properties, required);
        properties.putAll(tail);
        required.addAll(tail.keySet());
        Map<String, Object> object = type("object");
        object.put("additionalProperties", false);
        object.put("required", required);
        object.put("properties", properties);
        return object;
    }

    private void add(Class<?> record, Map<String, Object> properties, List<String> required) {
        for (StoredField field : StoredField.allOf(record)) {
            if (field.isInline()) {
                add(field.type(), properties, required);
            } else if (properties.putIfAbsent(field.key(), schemaOf(field)) == null && !field.optional()) {
                required.add(field.key());
            }
        }
    }

    private Map<String, Object> schemaOf(StoredField field) {
        int minimumSize = KeyPolicy.EXPLICIT.allowsEmpty(field) ? 0 : 1;
        if (field.type() != List.class) {
            return schemaOf(field, field.type(), minimumSize);
        }
        Map<String, Object> list = type("array");
        if (minimumSize > 0) {
            list.put("minItems", minimumSize);
        }
        return with(list, "items", schemaOf(field, field.elementType(), 1));
    }

    private Map<String, Object> schemaOf(StoredField field, Class<?> type, int minimumSize) {
        if (Samples.isText(type)) {
            return textSchema(field, minimumSize);
        }
        if (type.isEnum()) {
            var values = new ArrayList<>(Samples.wireNamesOf(type));
            if (KeyPolicy.EXPLICIT.hasNullPlaceholder(field)) {
                values.add(0, new FieldCodec.NullPlaceholder(field).placeholder());
            }
            return with(new LinkedHashMap<>(), "enum", values);
        }
        if (type == boolean.class || type == Boolean.class) {
            return type("boolean");
        }
        if (type == long.class || type == Long.class) {
            return number(0);
        }
        if (type == int.class || type == Integer.class) {
            Map<String, Object> count = with(number(minimumSize), "maximum", RecordValidator.MAX_COUNT);
            // A required count that is unknown is written as an empty text.
            return type == Integer.class && !field.optional()
                    ? with(new LinkedHashMap<>(), "oneOf", List.of(count, constant("", "")))
                    : count;
        }
        if (type == Duration.class) {
            return with(number(0), "maximum", RecordValidator.MAX_SECONDS);
        }
        if (type.isSealed()) {
            var kinds = new ArrayList<Object>();
            Samples.kindsOf(type)
                    .forEach((kind, record) -> kinds.add(object(record, Map.of("kind", constant(kind, "")), Map.of())));
            return defined(type, with(new LinkedHashMap<>(), "oneOf", kinds));
        }
        return StoredField.isScalar(type) ? type("string") : defined(type, object(type, Map.of(), Map.of()));
    }

    private static Map<String, Object> textSchema(StoredField field, int minimumLength) {
        if (field.pattern() != null || !field.prefix().isEmpty()) {
            return text("^" + field.prefix() + (field.pattern() == null ? ".+" : field.pattern()) + "$", "");
        }
        return minimumLength == 0 ? type("string") : with(type("string"), "minLength", minimumLength);
    }

    private Map<String, Object> defined(Class<?> type, Map<String, Object> schema) {
        String name = type.getSimpleName().replaceAll("(?<=.)([A-Z])", "_$1").toLowerCase(Locale.ROOT);
        definitions.put(name, schema);
        return with(new LinkedHashMap<>(), "$ref", "#/definitions/" + name);
    }

    private static Map<String, Object> type(String type) {
        return with(new LinkedHashMap<>(), "type", type);
    }

    private static Map<String, Object> number(int least) {
        return with(type("integer"), "minimum", least);
    }

    private static Map<String, Object> text(String pattern, String description) {
        return described(with(type("string"), "pattern", pattern), description);
    }

    private static Map<String, Object> constant(Object value, String description) {
        return described(with(new LinkedHashMap<>(), "const", value), description);
    }

    private static Map<String, Object> described(Map<String, Object> schema, String description) {
        return description.isEmpty() ? schema : with(schema, "description", description);
    }

    private static Map<String, Object> with(Map<String, Object> schema, String key, Object value) {
        schema.put(key, value);
        return schema;
    }

    private static void mustHold(String path, Map<String, Object> schema) throws IOException {
        var printer = new DefaultPrettyPrinter()
                .withSeparators(
                        Separators.createDefaultInstance().withObjectFieldValueSpacing(Separators.Spacing.AFTER));
        var lines = DefaultIndenter.SYSTEM_LINEFEED_INSTANCE.withLinefeed("\n");
        printer.indentArraysWith(lines);
        printer.indentObjectsWith(lines);
        Object described =
                described(schema, new ObjectMapper().readValue(Path.of(path).toFile(), Object.class));
        new GoldenFile(Path.of(path))
                .assertMatches(new ObjectMapper().writer(printer).writeValueAsString(described) + "\n");
    }

    /** Copies the descriptions and the key order of the existing schema into the generated one. */
    private static Object described(Object made, @Nullable Object there) {
        if (made instanceof List<?> list) {
            return list.stream()
                    .map(each -> described(each, findSameKind(each, there)))
                    .toList();
        }
        if (!(made instanceof Map<?, ?> map)) {
            return made;
        }
        Map<?, ?> old = there instanceof Map<?, ?> before ? before : Map.of();
        var all = new LinkedHashMap<Object, Object>();
        old.forEach((key, value) -> {
            if (map.containsKey(key)) {
                all.put(key, described(Objects.requireNonNull(map.get(key)), value));
            } else if (key.equals("description") && value instanceof String) {
                all.put(key, value);
            }
        });
        map.forEach((key, value) -> all.computeIfAbsent(key, k -> described(value, null)));
        return all;
    }

    /** What tells a schema from the others of a list: the word of its kind. */
    private static Object kind(Object schema) {
        return schema instanceof Map<?, ?> map
                        && map.get("properties") instanceof Map<?, ?> properties
                        && Objects.requireNonNullElse(properties.get("kind"), properties.get("event"))
                                instanceof Map<?, ?> word
                ? Objects.requireNonNull(word.get("const"))
                : schema;
    }

    private static @Nullable Object findSameKind(Object schema, @Nullable Object candidates) {
        if (!(candidates instanceof List<?> list)) {
            return null;
        }
        return list.stream()
                .filter(candidate -> kind(candidate).equals(kind(schema)))
                .findFirst()
                .orElse(null);
    }
}
