package io.stretchc.compiler.compile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.platform.json.JsonText;
import java.util.ArrayList;
import java.util.List;

/**
 * The configuration of a stream or consumer as a mutable set of named settings. A setting is a field of the JetStream API, except
 * that each metadata key ({@code metadata.KEY}) and each source ({@code sources.NAME}) is a setting of its own.
 */
public final class StreamSettings {
    static final String METADATA = "metadata";
    static final String SOURCES = "sources";

    private static final JsonNode ABSENT = MissingNode.getInstance();
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final ObjectNode config;

    /** Reads a configuration in the JSON of the JetStream API. */
    public StreamSettings(String json) {
        this(StreamRequest.parse(json));
    }

    StreamSettings(ObjectNode config) {
        this.config = config;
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
    public JsonNode get(String setting) {
        return switch (field(setting)) {
            case METADATA -> config.path(METADATA).path(key(setting));
            case SOURCES -> setting.equals(SOURCES) ? config.path(SOURCES) : asValue(sources(key(setting)));
            case StreamRequest.PLACEMENT_CLUSTER -> config.path("placement").path("cluster");
            default -> config.path(setting);
        };
    }

    /** Sets a value; a missing node removes the setting. */
    void set(String setting, JsonNode value) {
        switch (field(setting)) {
            case METADATA -> setField(config.withObjectProperty(METADATA), key(setting), value);
            case SOURCES -> setSources(key(setting), value);
            case StreamRequest.PLACEMENT_CLUSTER -> setField(config.withObjectProperty("placement"), "cluster", value);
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

    /** Returns whether two values of a setting mean the same to nats-server. */
    static boolean areEquivalent(String setting, JsonNode first, JsonNode second) {
        return field(setting).equals(METADATA) ? first.equals(second) : ApiValues.areEquivalent(setting, first, second);
    }
}
