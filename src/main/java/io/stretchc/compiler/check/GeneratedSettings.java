package io.stretchc.compiler.check;

import io.stretchc.compiler.conf.ConfNormalizer;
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
            ConfNormalizer.parseSynonyms(PackagedText.readTable("compiler/check/generated.txt"));

    private GeneratedSettings() {}

    /**
     * Returns whether a setting is generated, by canonical names. The top level is the block {@link KnownSettings#TOP}.
     */
    public static boolean isGenerated(String block, String name) {
        return SETTINGS_BY_BLOCK.getOrDefault(block, Map.of()).containsKey(name);
    }

    /** Returns whether the block with this canonical name is generated, so that extra settings are merged into it. */
    public static boolean isGeneratedBlock(String name) {
        return !name.equals(KnownSettings.TOP) && SETTINGS_BY_BLOCK.containsKey(name);
    }
}
