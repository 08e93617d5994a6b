package io.stretchc.recovery.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.text.Messages;
import java.util.List;

/**
 * A setting that differs between the previous configuration and the new one, for the summary of a plan. Unlike an
 * {@link ObservedConfiguration}, it is no precondition. Its values are formatted, and contain no secret.
 *
 * @param servers the servers that have this change; empty for a change of the accounts, which all servers share
 * @param before the old value, or the removed items of a list; empty if there is none
 * @param after the new value, or the added items of a list; empty if there is none
 * @param unknownEffects this setting, or those in it, if the effect of their change on data has not been measured
 * @param summary what is known to change, if no server reports the setting; it is shown in place of name and values
 */
public record ConfigurationChange(
        @JsonProperty("servers") @Stored(optional = true) List<ServerName> servers,
        @JsonProperty("setting") String setting,
        @JsonProperty("change") SettingChange.How how,
        @JsonProperty("before") @Stored(optional = true) String before,
        @JsonProperty("after") @Stored(optional = true) String after,

        @JsonProperty("unknown_effects") @Stored(optional = true)
        List<String> unknownEffects,

        @JsonProperty("summary") @Stored(optional = true) String summary) {
    /** Stands for settings of a server whose names are not known. */
    public static final String UNNAMED = "configuration";

    public ConfigurationChange(
            List<ServerName> servers, String setting, SettingChange.How how, String before, String after) {
        this(servers, setting, how, before, after, List.of(), "");
    }

    /** Returns the settings of these changes whose effect is unknown. */
    public static List<String> findUnknownEffects(List<ConfigurationChange> changes) {
        return changes.stream()
                .flatMap(change -> change.unknownEffects.stream())
                .distinct()
                .toList();
    }

    public ConfigurationChange withUnknownEffects(List<String> settings) {
        return new ConfigurationChange(servers, setting, how, before, after, settings, summary);
    }

    /** Returns the same change for other servers. */
    public ConfigurationChange on(List<ServerName> others) {
        return new ConfigurationChange(others, setting, how, before, after, unknownEffects, summary);
    }

    /** Creates a change of which only the kind is known. Without servers, it is one of the accounts. */
    public static ConfigurationChange inWords(List<ServerName> servers, String summary) {
        String setting = servers.isEmpty() ? Scenario.Converge.ACCOUNTS : UNNAMED;
        return new ConfigurationChange(servers, setting, SettingChange.How.CHANGED, "", "", List.of(), summary);
    }

    public static ConfigurationChange of(List<ServerName> servers, SettingChange change) {
        return new ConfigurationChange(
                servers,
                change.name(),
                change.how(),
                Messages.sanitizeSentence(change.formatValue(change.before())),
                Messages.sanitizeSentence(change.formatValue(change.after())));
    }
}
