package io.stretchc.release;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import java.util.stream.Stream;

/** Which versions of nats-server have a setting of streams or consumers. */
public final class SettingSupport {
    private SettingSupport() {}

    public static ServerVersion firstVersion(ApiSetting setting) {
        return ServerVersion.parse(setting.since()).orElseThrow();
    }

    public static boolean exists(ApiSetting setting, ServerVersion version) {
        return version.compareTo(firstVersion(setting)) >= 0;
    }

    /** Returns the settings of a stream's or consumer's configuration that are in use, and that a version lacks. */
    public static List<String> findUnsupported(SettingTable table, String configJson, ServerVersion version) {
        return findUnsupported(table, JsonText.parseOrMissing(configJson), version)
                .distinct()
                .toList();
    }

    private static Stream<String> findUnsupported(SettingTable table, JsonNode config, ServerVersion version) {
        return table.settings().stream()
                .filter(setting -> isInUse(setting, config.path(setting.name())))
                .flatMap(setting -> findUnsupported(setting, config.path(setting.name()), version));
    }

    private static Stream<String> findUnsupported(ApiSetting setting, JsonNode value, ServerVersion version) {
        if (!exists(setting, version)) {
            return Stream.of(setting.name());
        }
        if (setting.blockName().isEmpty()) {
            return Stream.empty();
        }
        Stream<JsonNode> blocks = value.isArray() ? value.valueStream() : Stream.of(value);
        return blocks.flatMap(block -> findUnsupported(setting.fields(), block, version))
                .map(field -> setting.name() + "." + field);
    }

    private static boolean isInUse(ApiSetting setting, JsonNode value) {
        if (value.isTextual()) {
            return !value.asText().isEmpty() && !value.asText().equals(setting.defaultText());
        }
        return value.asBoolean() || !value.isEmpty();
    }
}
