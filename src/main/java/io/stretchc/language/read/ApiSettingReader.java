package io.stretchc.language.read;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.schema.JsonView;
import io.stretchc.language.syntax.SourceNode;
import io.stretchc.language.topology.Age;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads the settings that a {@link SettingTable} lists, and converts them to the units of the JetStream API. */
final class ApiSettingReader {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private ApiSettingReader() {}

    /**
     * Reads the settings of a stream or consumer, with its {@code extra}.
     *
     * @param implied returns the settings that the written ones imply
     */
    static DeclaredSettings read(Fields fields, SettingTable table, UnaryOperator<ObjectNode> implied) {
        ObjectNode written = readBlock(fields, table);
        if (fields.get(DeclaredSettings.EXTRA) instanceof SourceNode.Mapping extra) {
            written.set(DeclaredSettings.EXTRA, JsonView.of(extra));
        }
        var writtenKeys = new HashMap<String, String>();
        table.settings()
                .forEach(setting -> findKey(fields, setting).ifPresent(key -> writtenKeys.put(setting.name(), key)));
        return new DeclaredSettings(implied.apply(written).setAll(written), writtenKeys);
    }

    private static ObjectNode readBlock(Fields fields, SettingTable table) {
        ObjectNode block = JSON.objectNode();
        for (ApiSetting setting : table.settings()) {
            findKey(fields, setting)
                    .flatMap(key -> readValue(fields, key, setting))
                    .ifPresent(value -> block.set(setting.name(), value));
        }
        return block;
    }

    private static Optional<String> findKey(Fields fields, ApiSetting setting) {
        return fields.has(setting.name())
                ? Optional.of(setting.name())
                : setting.aliases().stream().filter(fields::has).findFirst();
    }

    /** Returns empty for a value of the wrong type, which the schema check reports. */
    private static Optional<JsonNode> readValue(Fields fields, String key, ApiSetting setting) {
        return switch (setting.type()) {
            case TEXT, TIME, PERCENTAGE ->
                Optional.ofNullable(fields.getString(key)).map(JSON::textNode);
            case FLAG -> Optional.ofNullable(fields.getBoolean(key)).map(JSON::booleanNode);
            case NUMBER, LIMIT -> Optional.ofNullable(fields.getLong(key)).map(LongNode::valueOf);
            case SIZE -> Optional.ofNullable(fields.getBytes(key)).map(size -> LongNode.valueOf(size.count()));
            case DURATION -> Optional.ofNullable(fields.getDuration(key)).flatMap(ApiSettingReader::toNanoseconds);
            case TEXTS -> toArray(fields.getStrings(key).stream().map(JSON::textNode));
            case DURATIONS -> toArray(fields.getDurations(key).stream().flatMap(text -> toNanoseconds(text).stream()));
            case MAP -> Optional.of(toObject(fields.getStringMap(key)));
            case BLOCK -> Optional.ofNullable(fields.getObject(key, block -> readBlock(block, setting.fields())));
            case BLOCKS -> toArray(fields.getObjects(key, block -> readBlock(block, setting.fields())).stream());
        };
    }

    private static Optional<JsonNode> toNanoseconds(String duration) {
        return Age.parse(duration)
                .map(age -> LongNode.valueOf(
                        age.nanoseconds().setScale(0, RoundingMode.HALF_UP).longValue()));
    }

    private static Optional<JsonNode> toArray(Stream<? extends JsonNode> items) {
        return Optional.of(JSON.arrayNode().addAll(items.toList()));
    }

    private static JsonNode toObject(Map<String, String> texts) {
        ObjectNode object = JSON.objectNode();
        texts.forEach(object::put);
        return object;
    }
}
