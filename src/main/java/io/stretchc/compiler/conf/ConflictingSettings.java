package io.stretchc.compiler.conf;

import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.release.SettingKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds settings that a configuration has twice, under different names and with different values. nats-server (2.9 to
 * 2.15) reads the settings of a block in random order, so either value may win at each start.
 */
public final class ConflictingSettings {
    /** The settings that are an address, each with the setting for its port alone. */
    private static final List<List<String>> ADDRESS_AND_PORT =
            List.of(List.of("listen", "port"), List.of("http", "http_port"), List.of("https", "https_port"));

    /** Two names, as written, for one setting. */
    public record Conflict(
            String first, String second, @Nullable Location location) {}

    private ConflictingSettings() {}

    /** Returns the conflicts in a configuration that is not normalized yet. */
    public static List<Conflict> find(ConfBlock configuration) {
        var conflicts = new ArrayList<Conflict>();
        find(configuration, SettingKey.ROOT, conflicts);
        return conflicts;
    }

    private static void find(Object value, SettingKey key, List<Conflict> conflicts) {
        if (value instanceof List<?> list) {
            key.item().ifPresent(itemKey -> list.forEach(item -> find(item, itemKey, conflicts)));
        } else if (value instanceof ConfBlock block) {
            if (!key.hasUserKeys()) {
                findInBlock(block, key, conflicts);
            }
            block.forEach((written, inner) -> find(inner, key.child(written), conflicts));
        }
    }

    private static void findInBlock(ConfBlock block, SettingKey key, List<Conflict> conflicts) {
        var writtenByPath = new HashMap<String, String>();
        block.forEach((written, value) -> {
            SettingKey setting = key.child(written);
            if (setting.type() == null || Fingerprints.isSetting(written, value)) {
                return;
            }
            String other = writtenByPath.put(setting.path(), written);
            if (other != null && !value.equals(block.get(other))) {
                conflicts.add(new Conflict(other, written, block.location(written)));
            }
        });
        for (List<String> names : ADDRESS_AND_PORT) {
            String address = writtenByPath.get(key.child(names.get(0)).path());
            String port = writtenByPath.get(key.child(names.get(1)).path());
            if (address != null && port != null && !(":" + block.get(address)).endsWith(":" + block.get(port))) {
                conflicts.add(new Conflict(address, port, block.location(port)));
            }
        }
    }
}
