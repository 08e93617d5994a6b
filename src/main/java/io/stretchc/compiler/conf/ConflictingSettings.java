package io.stretchc.compiler.conf;

import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.release.KnownSettings;
import io.stretchc.release.KnownVersions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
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
        find(configuration, KnownSettings.TOP, conflicts);
        return conflicts;
    }

    private static void find(ConfBlock block, String kind, List<Conflict> conflicts) {
        var writtenByName = new HashMap<String, String>();
        block.forEach((written, value) -> {
            String name = KnownSettings.canonicalName(kind, written.toLowerCase(Locale.ROOT));
            if (!KnownSettings.has(kind, name, KnownVersions.newest()) || Fingerprints.isSetting(written, value)) {
                return;
            }
            String other = writtenByName.put(name, written);
            if (other != null && !value.equals(block.get(other))) {
                conflicts.add(new Conflict(other, written, block.location(written)));
            }
            if (value instanceof ConfBlock inner && KnownSettings.isBlockListed(name)) {
                find(inner, name, conflicts);
            }
        });
        for (List<String> names : ADDRESS_AND_PORT) {
            String address = writtenByName.get(names.get(0));
            String port = writtenByName.get(names.get(1));
            if (address != null && port != null && !(":" + block.get(address)).endsWith(":" + block.get(port))) {
                conflicts.add(new Conflict(address, port, block.location(port)));
            }
        }
    }
}
