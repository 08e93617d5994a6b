package io.stretchc.importer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.compile.JsonRedaction;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.jetstream.JetStreamDomain;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.platform.json.JsonText;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Writes the settings that a {@link SettingTable} lists as a topology has them. */
final class ApiSettingWriter {
    private static final ObjectMapper JSON = new ObjectMapper();

    private ApiSettingWriter() {}

    /**
     * Returns the settings that a declaration must state. Redacted values are left out.
     *
     * @param implied the settings that the declaration has without stating them
     */
    static YamlMap write(JsonNode config, SettingTable table, JsonNode implied) {
        var settings = new YamlMap();
        for (ApiSetting setting : table.settings()) {
            JsonNode value = config.path(setting.name());
            if (!ApiValues.areEquivalent(setting.name(), value, implied.path(setting.name())) && !isRedacted(value)) {
                settings.add(setting.name(), toYaml(setting, value));
            }
        }
        return settings;
    }

    /** Returns the fields that the table lacks, for {@code extra}. */
    static YamlMap writeUnknown(JsonNode config, SettingTable table, Set<String> handled) {
        var extra = new YamlMap();
        for (Map.Entry<String, JsonNode> field : config.properties()) {
            String name = field.getKey();
            if (table.find(name).isEmpty()
                    && !handled.contains(name)
                    && ApiValues.isSet(name, field.getValue())
                    && !isRedacted(field.getValue())) {
                extra.put(name, JSON.convertValue(field.getValue(), Object.class));
            }
        }
        return extra;
    }

    private static boolean isRedacted(JsonNode value) {
        return JsonRedaction.PLACEHOLDER.equals(value.textValue());
    }

    private static Object toYaml(ApiSetting setting, JsonNode value) {
        return switch (setting.type()) {
            case TEXT, TIME, PERCENTAGE -> value.asText(setting.defaultText());
            case TEXTS -> JsonText.texts(value);
            case FLAG -> value.asBoolean();
            case NUMBER -> value.asLong();
            case LIMIT -> value.asLong() > 0 ? value.asLong() : -1L;
            case SIZE -> Sizes.abbreviate(value.asLong());
            case DURATION -> ConfNormalizer.formatNanos(value.asLong());
            case DURATIONS ->
                value.valueStream()
                        .map(nanos -> ConfNormalizer.formatNanos(nanos.asLong()))
                        .toList();
            case MAP -> writeMap(value);
            case BLOCK -> writeBlock(setting, value);
            case BLOCKS ->
                value.valueStream().map(block -> writeBlock(setting, block)).toList();
        };
    }

    private static YamlMap writeMap(JsonNode texts) {
        var map = new YamlMap();
        texts.propertyStream()
                .filter(entry -> !isRedacted(entry.getValue()))
                .forEach(entry -> map.put(entry.getKey(), entry.getValue().asText()));
        return map;
    }

    private static YamlMap writeBlock(ApiSetting setting, JsonNode block) {
        var fields = new YamlMap();
        if (setting.fields().find("src").isPresent()) {
            fields.put("src", ">"); // A transform requires it, even if it is the default.
        }
        fields.putAll(write(withDomain(block), setting.fields(), MissingNode.getInstance()));
        return fields;
    }

    /** Replaces the {@code external} of a mirror or source with {@code domain}, if it means no more than that. */
    private static JsonNode withDomain(JsonNode block) {
        JsonNode external = block.path("external");
        Optional<String> domain =
                JetStreamDomain.ofApiPrefix(external.path("api").asText());
        if (domain.isEmpty() || !external.path("deliver").asText().isEmpty()) {
            return block;
        }
        ObjectNode origin = block.deepCopy();
        return origin.put("domain", domain.get()).without("external");
    }
}
