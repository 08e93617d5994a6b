package io.stretchc.language.jetstream;

import io.stretchc.platform.template.PackagedText;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The settings of a stream, of a consumer, or of a block within them, as {@code jetstream-settings.txt} lists them.
 * Reading, version checks, requests, comparisons and the import all follow these tables.
 */
public record SettingTable(List<ApiSetting> settings) {
    private static final Map<String, SettingTable> TABLES =
            parse(PackagedText.readTable("language/jetstream-settings.txt"));
    private static final Map<String, ApiSetting> BY_NAME = indexByName(TABLES.values());

    public static final SettingTable STREAM = named("stream");
    public static final SettingTable CONSUMER = named("consumer");

    /** The settings of a mirror or source. */
    public static final SettingTable ORIGIN = named("origin");

    static SettingTable named(String name) {
        return Objects.requireNonNull(TABLES.get(name), name);
    }

    /** Finds a setting in any table. Settings of the same name have the same type and default. */
    public static Optional<ApiSetting> findInAny(String name) {
        return Optional.ofNullable(BY_NAME.get(name));
    }

    public Optional<ApiSetting> find(String name) {
        return settings.stream().filter(setting -> setting.name().equals(name)).findFirst();
    }

    /** Returns the names of the settings that are kept if they are omitted, and that an update can reset. */
    public List<String> namesResetIfDropped() {
        return settings.stream()
                .filter(setting ->
                        setting.omitted() == ApiSetting.Omitted.KEEP && setting.update() != ApiSetting.Update.NEVER)
                .map(ApiSetting::name)
                .toList();
    }

    private static Map<String, SettingTable> parse(String text) {
        var tables = new LinkedHashMap<String, SettingTable>();
        for (String section : text.split("\n(?=\\[)", -1)) {
            List<String> lines = section.lines().toList();
            String heading = lines.get(0);
            tables.put(
                    heading.substring(1, heading.length() - 1),
                    new SettingTable(
                            lines.stream().skip(1).map(SettingTable::parseRow).toList()));
        }
        return tables;
    }

    private static ApiSetting parseRow(String line) {
        List<String> cells = List.of(line.split(" +", -1));
        String[] typeAndBlock = cells.get(1).split(":", -1);
        return new ApiSetting(
                cells.get(0),
                ApiSetting.Type.valueOf(typeAndBlock[0].toUpperCase(Locale.ROOT)),
                typeAndBlock.length > 1 ? typeAndBlock[1] : "",
                cells.get(2).equals("-") ? "" : cells.get(2),
                cells.get(3),
                ApiSetting.Update.valueOf(cells.get(4).toUpperCase(Locale.ROOT)),
                ApiSetting.Omitted.valueOf(cells.get(5).toUpperCase(Locale.ROOT)),
                cells.get(6).equals("-")
                        ? ApiSetting.Effect.NONE
                        : ApiSetting.Effect.valueOf(cells.get(6).toUpperCase(Locale.ROOT)),
                StandbyRule.parse(cells.get(7)),
                cells.subList(8, cells.size()));
    }

    private static Map<String, ApiSetting> indexByName(Collection<SettingTable> tables) {
        var index = new HashMap<String, ApiSetting>();
        tables.forEach(table -> table.settings().forEach(setting -> index.putIfAbsent(setting.name(), setting)));
        return index;
    }
}
