package io.stretchc.compiler.check;

import io.stretchc.compiler.conf.ConfMeaning;
import io.stretchc.platform.template.PackagedText;
import io.stretchc.release.KnownSettings;
import java.util.Map;

/**
 * The nats-server settings that the compiler generates. No other source may set one, because the server uses the last
 * of two duplicates without a warning.
 */
public final class GeneratedSettings {
    /** The generated settings of each block, by their canonical names. */
    private static final Map<String, Map<String, String>> SETTINGS_BY_BLOCK =
            ConfMeaning.names(PackagedText.table("compiler/check/generated.txt"));

    private GeneratedSettings() {}

    /**
     * Returns whether a setting is generated, by canonical names. The top level is the block {@link KnownSettings#TOP}.
     */
    public static boolean has(String block, String name) {
        return SETTINGS_BY_BLOCK.getOrDefault(block, Map.of()).containsKey(name);
    }

    /** Returns whether the block with this canonical name is generated, so that extra settings are merged into it. */
    public static boolean block(String name) {
        return !name.equals(KnownSettings.TOP) && SETTINGS_BY_BLOCK.containsKey(name);
    }
}
