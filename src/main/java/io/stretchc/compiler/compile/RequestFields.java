package io.stretchc.compiler.compile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.JetStreamDomain;
import io.stretchc.language.jetstream.SettingTable;

/** Converts declared settings to the fields of a request, in the order of their table. */
final class RequestFields {
    private RequestFields() {}

    /** Returns the fields, without those that only repeat a default: an older server may not know them. */
    static ObjectNode of(JsonNode stated, SettingTable table) {
        ObjectNode fields = JsonNodeFactory.instance.objectNode();
        for (ApiSetting setting : table.settings()) {
            String name = setting.name();
            JsonNode value = convert(setting, stated.path(name));
            if (!isSent(name, value)) {
                continue;
            }
            if (name.equals("domain")) {
                fields.putObject("external")
                        .put("api", JetStreamDomain.apiPrefix(value.asText()))
                        .put("deliver", "");
            } else {
                fields.set(name, value);
            }
        }
        if (stated.path(DeclaredSettings.EXTRA) instanceof ObjectNode extra) {
            fields.setAll(extra);
        }
        return fields;
    }

    private static JsonNode convert(ApiSetting setting, JsonNode value) {
        if (value.isMissingNode()) {
            return value;
        }
        return switch (setting.type()) {
            case BLOCK -> of(value, setting.fields());
            case BLOCKS ->
                JsonNodeFactory.instance
                        .arrayNode()
                        .addAll(value.valueStream()
                                .map(block -> of(block, setting.fields()))
                                .toList());
            case MAP -> withoutPlaceholders(value.deepCopy());
            default -> value;
        };
    }

    /** Older imports wrote the placeholder for a redacted value. */
    private static JsonNode withoutPlaceholders(ObjectNode map) {
        JsonRedaction.removePlaceholders(map);
        return map;
    }

    /** Some fields are sent with their defaults too, because saved plans contain such requests. */
    private static boolean isSent(String name, JsonNode value) {
        if (value.isMissingNode() || JsonRedaction.PLACEHOLDER.equals(value.textValue())) {
            return false;
        }
        return ApiValues.isSet(name, value)
                || value.isNumber()
                || name.equals("src")
                || StreamRequest.POLICIES.contains(name);
    }
}
