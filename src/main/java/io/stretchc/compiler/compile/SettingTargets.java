package io.stretchc.compiler.compile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.platform.text.Secrets;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Collects the values that a stream or consumer is to have, and finds those that differ from its configuration. Only a
 * setting that gets a target is compared.
 */
final class SettingTargets {
    private static final String DESCRIPTION = "description";
    private static final JsonNode ABSENT = MissingNode.getInstance();

    private final DeclaredSettings stated;
    private final Collection<String> dropped;
    private final StreamSettings current;
    private final StreamSettings declared;
    private final StreamSettings target;
    private final SortedSet<String> compared = new TreeSet<>();

    /**
     * Starts a comparison.
     *
     * @param config the current configuration, as JSON
     * @param declared the configuration that the stated settings stand for
     * @param dropped the settings that only the previous topology declares
     */
    SettingTargets(String config, DeclaredSettings stated, StreamSettings declared, Collection<String> dropped) {
        this.stated = stated;
        this.dropped = dropped;
        this.declared = declared;
        current = new StreamSettings(config);
        target = new StreamSettings(config);
    }

    /** Returns the settings of a declaration that stay as they are when it omits them, unless it had them before. */
    static SortedSet<String> optionalSettings(SettingTable table, DeclaredSettings stated, StreamSettings declared) {
        var settings = new TreeSet<>(declared.metadataSettings());
        table.namesResetIfDropped().stream().filter(declared::has).forEach(settings::add);
        settings.addAll(stated.extraNames());
        return settings;
    }

    StreamSettings current() {
        return current;
    }

    StreamSettings declared() {
        return declared;
    }

    /** Returns the configuration with the targets so far. */
    StreamSettings target() {
        return target;
    }

    boolean isDropped(String setting) {
        return dropped.contains(setting);
    }

    /** Returns whether the topology decides on a setting that is otherwise kept. */
    boolean isManaged(String setting) {
        return stated.isStated(setting) || isDropped(setting);
    }

    void set(String setting, JsonNode value) {
        compared.add(setting);
        target.set(setting, value);
    }

    /** Sets a setting to its declared value, or else to a default. */
    void setDeclaredOr(String setting, JsonNode defaultValue) {
        set(setting, declared.has(setting) ? declared.get(setting) : defaultValue);
    }

    /** Sets the targets that streams and consumers find in the same way: description, metadata and {@code extra}. */
    void setCommonTargets(SettingTable table) {
        setDescription();
        dropped.stream()
                .filter(setting ->
                        StreamSettings.field(setting).equals(StreamSettings.METADATA) || isExtra(setting, table))
                .forEach(setting -> set(setting, ABSENT));
        declared.metadataSettings().forEach(setting -> set(setting, declared.get(setting)));
        stated.extraNames().forEach(setting -> set(setting, declared.get(setting)));
    }

    private static boolean isExtra(String setting, SettingTable table) {
        return !setting.contains(".") && table.find(setting).isEmpty();
    }

    /** A topology must not contain a description that looks like a secret, so omitting it does not remove it. */
    private void setDescription() {
        String text = current.get(DESCRIPTION).asText();
        boolean undeclarable = Secrets.looksLikeSecret(text)
                || text.equals(JsonRedaction.PLACEHOLDER)
                || stated.text(DESCRIPTION).equals(JsonRedaction.PLACEHOLDER);
        if (declared.has(DESCRIPTION) || !undeclarable) {
            set(DESCRIPTION, declared.get(DESCRIPTION));
        }
    }

    /** Returns the changes, ordered by setting. */
    List<StreamSettingChange> changes() {
        return compared.stream()
                .filter(setting -> !StreamSettings.areEquivalent(setting, current.get(setting), target.get(setting)))
                .map(setting -> StreamSettingChange.of(setting, current.get(setting), target.get(setting)))
                .toList();
    }
}
