package io.stretchc.compiler.compile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.json.JsonText;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The configuration of a stream as a mutable set of named settings. A setting is a field of the JetStream API, except
 * that each metadata key ({@code metadata.KEY}) and each source ({@code sources.NAME}) is a setting of its own.
 */
public final class StreamSettings {
    static final String METADATA = "metadata";
    static final String SOURCES = "sources";

    /** Settings for which 0 and -1 both mean no limit. */
    static final List<String> LIMITS =
            List.of("max_age", "max_bytes", "max_msgs", "max_msgs_per_subject", "max_msg_size", "max_consumers");

    private static final JsonNode ABSENT = MissingNode.getInstance();
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final ObjectNode config;

    /** Reads a configuration in the JSON of the JetStream API. */
    public StreamSettings(String json) {
        config = StreamRequest.parse(json);
    }

    /** The field of the API that holds a setting. */
    static String field(String setting) {
        return setting.split("\\.", 2)[0];
    }

    /** Returns the metadata key or source name of a setting, or the setting itself if it is a plain field. */
    static String key(String setting) {
        return setting.substring(setting.indexOf('.') + 1);
    }

    /** The value of a setting, or a missing node. Several sources of the same name are one value, an array. */
    JsonNode get(String setting) {
        return switch (field(setting)) {
            case METADATA -> config.path(METADATA).path(key(setting));
            case SOURCES -> asValue(sources(key(setting)));
            default -> config.path(setting);
        };
    }

    /** Sets a value; a missing node removes the setting. */
    void set(String setting, JsonNode value) {
        switch (field(setting)) {
            case METADATA -> setField(config.withObjectProperty(METADATA), key(setting), value);
            case SOURCES -> setSources(key(setting), value);
            default -> setField(config, setting, value);
        }
    }

    /** Returns whether a setting has another value than its default. */
    public boolean has(String setting) {
        return !areEquivalent(setting, get(setting), ABSENT);
    }

    /** Returns a setting name for each metadata key. */
    List<String> metadataSettings() {
        return config.path(METADATA)
                .propertyStream()
                .map(entry -> METADATA + "." + entry.getKey())
                .toList();
    }

    /** Returns a setting name for each distinct source. */
    List<String> sourceSettings() {
        return sourceNames().stream().map(name -> SOURCES + "." + name).toList();
    }

    /** Returns the distinct names of the source streams. */
    public List<String> sourceNames() {
        return config.path(SOURCES)
                .valueStream()
                .map(source -> source.path("name").asText())
                .distinct()
                .toList();
    }

    public Optional<String> mirrorName() {
        return Optional.ofNullable(
                config.path(StreamRequest.MIRROR).path("name").textValue());
    }

    List<JsonNode> sources(String name) {
        return config.path(SOURCES)
                .valueStream()
                .filter(source -> source.path("name").asText().equals(name))
                .toList();
    }

    /** Combines the sources of one name into the value of their setting. */
    static JsonNode asValue(List<JsonNode> sources) {
        return switch (sources.size()) {
            case 0 -> ABSENT;
            case 1 -> sources.get(0);
            default -> NODES.arrayNode().addAll(sources);
        };
    }

    /** Replaces the sources of a name in place, so that the order of the others stays. */
    private void setSources(String name, JsonNode value) {
        var all = new ArrayList<>(config.path(SOURCES).valueStream().toList());
        List<JsonNode> replaced = sources(name);
        int position = replaced.isEmpty() ? all.size() : all.indexOf(replaced.get(0));
        all.removeAll(replaced);
        if (value.isArray()) {
            all.addAll(position, value.valueStream().toList());
        } else if (value.isObject()) {
            all.add(position, value);
        }
        setField(config, SOURCES, all.isEmpty() ? ABSENT : NODES.arrayNode().addAll(all));
    }

    static void setField(ObjectNode object, String field, JsonNode value) {
        if (value.isMissingNode()) {
            object.remove(field);
        } else {
            object.set(field, value);
        }
    }

    String toJson() {
        return JsonText.toLine(config);
    }

    /** Returns whether two values mean the same to nats-server, which omits or fills in defaults and ignores order. */
    static boolean areEquivalent(String setting, JsonNode first, JsonNode second) {
        return field(setting).equals(METADATA)
                ? first.equals(second)
                : normalized(setting, first).equals(normalized(setting, second));
    }

    /** Returns a string that is equal for equivalent values, and empty for the default. */
    private static String normalized(String name, JsonNode value) {
        if (value.isObject()) {
            var fields = new TreeMap<String, String>();
            value.properties()
                    .forEach(field -> fields.put(field.getKey(), normalized(field.getKey(), field.getValue())));
            fields.values().removeIf(String::isEmpty);
            return fields.isEmpty() ? "" : JsonResult.line(fields);
        }
        if (value.isArray()) {
            List<String> items = value.valueStream()
                    .map(item -> normalized(name, item))
                    .sorted()
                    .toList();
            return items.isEmpty() ? "" : JsonResult.line(items);
        }
        if (value.isNumber()) {
            return value.bigIntegerValue().signum() > 0 ? value.asText() : "";
        }
        if (value.isTextual()) {
            return normalizedText(name, value.asText());
        }
        return value.asBoolean() ? "true" : "";
    }

    /** Returns the string value that means the same as an absent field. */
    private static String defaultText(String name) {
        return switch (name) {
            case "compression" -> "none";
            case "retention" -> "limits";
            case "storage" -> "file";
            case "discard" -> "old";
            case "src" -> ">";
            default -> "";
        };
    }

    private static String normalizedText(String name, String text) {
        if (!name.equals("opt_start_time")) {
            return text.equals(defaultText(name)) ? "" : text;
        }
        try {
            return OffsetDateTime.parse(text).toInstant().toString();
        } catch (DateTimeParseException e) {
            return text;
        }
    }
}
