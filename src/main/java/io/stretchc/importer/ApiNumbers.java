package io.stretchc.importer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.topology.Age;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Converts the numbers and durations of a definition to the integers of the JetStream API. NACK and the YAML of the
 * {@code nats} CLI write durations as text, and some JSON tools write large integers with an exponent.
 *
 * @param invalidValues receives each value that is neither, and is left out
 */
record ApiNumbers(Consumer<JsonNode> invalidValues) {
    /** Returns a copy of a configuration with the converted values. */
    ObjectNode convert(JsonNode config, SettingTable table) {
        ObjectNode result = JsonNodeFactory.instance.objectNode();
        for (Map.Entry<String, JsonNode> field : config.properties()) {
            JsonNode value = field.getValue();
            table.find(field.getKey())
                    .filter(setting -> !value.isNull())
                    .map(setting -> convertValue(setting, value))
                    .orElse(Optional.of(value))
                    .ifPresent(converted -> result.set(field.getKey(), converted));
        }
        return result;
    }

    private Optional<JsonNode> convertValue(ApiSetting setting, JsonNode value) {
        return switch (setting.type()) {
            case NUMBER, LIMIT, SIZE -> toInteger(value);
            case DURATION -> toNanoseconds(value);
            case DURATIONS -> convertItems(value, this::toNanoseconds);
            case BLOCK -> convertBlock(setting, value);
            case BLOCKS -> convertItems(value, block -> convertBlock(setting, block));
            default -> Optional.of(value);
        };
    }

    private Optional<JsonNode> convertBlock(ApiSetting setting, JsonNode block) {
        return block.isObject() ? Optional.of(convert(block, setting.fields())) : reject(block);
    }

    private Optional<JsonNode> convertItems(JsonNode list, Function<JsonNode, Optional<JsonNode>> converter) {
        if (!list.isArray()) {
            return reject(list);
        }
        List<JsonNode> items = list.valueStream()
                .flatMap(item -> converter.apply(item).stream())
                .toList();
        return Optional.of(JsonNodeFactory.instance.arrayNode().addAll(items));
    }

    private Optional<JsonNode> toNanoseconds(JsonNode duration) {
        return Age.parse(duration.asText())
                .<JsonNode>map(age -> LongNode.valueOf(age.nanoseconds().longValue()))
                .or(() -> toInteger(duration));
    }

    private Optional<JsonNode> toInteger(JsonNode value) {
        return value.canConvertToExactIntegral() && value.canConvertToLong()
                ? Optional.of(LongNode.valueOf(value.longValue()))
                : reject(value);
    }

    private Optional<JsonNode> reject(JsonNode value) {
        invalidValues.accept(value);
        return Optional.empty();
    }
}
