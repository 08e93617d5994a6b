package io.stretchc.recovery.mirroring;

import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.DeclaredSettings;
import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import io.stretchc.compiler.compile.OriginalPlacement;
import io.stretchc.language.jetstream.SettingTable;
import java.util.stream.Stream;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamSettings;
import io.stretchc.language.topology.StreamSpec;

/** Finds the settings that a stream has only because a plan keeps what the topology omits. A promotion loses them. */
final class UndeclaredSettings {
    private UndeclaredSettings() {}

    static List<String> find(StreamSpec declared, SiteStream origin) {
        var live = new StreamSettings(origin.config());
        DeclaredSettings stated = declared.config().settings();
        Stream<String> settings = SettingTable.STREAM.settings().stream()
                .filter(setting -> setting.omitted() != ApiSetting.Omitted.RESET && setting.type() != ApiSetting.Type.MAP)
                .map(ApiSetting::name)
                .filter(name -> live.has(name) && !stated.isStated(name))
                .filter(name -> !isFilledInByServer(name, live.get(name), declared, origin));
        Stream<String> metadata = origin.metadata().keySet().stream()
                .filter(key -> !OriginalPlacement.isReservedKey(key) && !key.startsWith("stretchc."))
                .filter(key -> !stated.get("metadata").has(key))
                .map(key -> "metadata." + key);
        return Stream.concat(settings, metadata).toList();
    }

    /** A duplicate window below the default may come from {@code max_age}, or from a limit of the servers. */
    private static boolean isFilledInByServer(String name, JsonNode value, StreamSpec declared, SiteStream origin) {
        return switch (name) {
            case "subjects" -> origin.isParked() || JsonText.texts(value).equals(declared.storedSubjects());
            case "duplicate_window" -> value.asLong() <= StreamEdit.DEFAULT_DUPLICATE_WINDOW;
            default -> false;
        };
    }
}
