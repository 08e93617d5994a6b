package io.stretchc.recovery.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;

/**
 * The configuration that a server ran when the plan was created. It is a precondition of replacing that configuration.
 *
 * @param digest the digest that the server reported; empty before nats-server 2.11
 * @param changes the settings that the server reported and that the plan changes
 */
public record ObservedConfiguration(
        @JsonProperty("server") ServerName server,
        @JsonProperty("digest") @Stored(optional = true) String digest,
        @JsonProperty("changes") @Stored(optional = true) List<ReportedChange> changes) {

    /** A reported setting with its old and new value. A value is empty if the setting is absent or a block. */
    public record ReportedChange(
            @JsonProperty("setting") String setting,

            @JsonProperty("before") @Stored(mayBeEmpty = true)
            String before,

            @JsonProperty("after") @Stored(mayBeEmpty = true)
            String after) {
        /** The change with its values as a topology has them, and without secrets. */
        public static ReportedChange of(SettingChange change) {
            return new ReportedChange(
                    change.name(),
                    Messages.sanitizeSentence(change.formatValue(change.before())),
                    Messages.sanitizeSentence(change.formatValue(change.after())));
        }
    }

    /** Lists each distinct change with its old and new value and its servers, as sentences that follow another one. */
    public static String describe(List<ObservedConfiguration> configurations) {
        var servers = new LinkedHashMap<ReportedChange, List<ServerName>>();
        configurations.forEach(configuration -> configuration.changes().stream()
                .filter(change -> !change.before().isEmpty() || !change.after().isEmpty())
                .forEach(change -> servers.computeIfAbsent(change, key -> new ArrayList<>())
                        .add(configuration.server())));
        var text = new StringBuilder();
        servers.forEach((change, names) -> text.append(' ')
                .append(Messages.format(
                        "`%s`: %s → %s on %s.",
                        change.setting(), formatValue(change.before()), formatValue(change.after()), names)));
        return text.toString();
    }

    /** A value in a sentence. */
    public static String formatValue(String value) {
        return value.isEmpty() ? "(not set)" : Messages.quote(value);
    }

    public static ObservedConfiguration of(ServerState server, List<SettingChange> changes) {
        return new ObservedConfiguration(
                server.name(),
                Objects.requireNonNullElse(server.live().configDigest(), ""),
                changes.stream().map(ReportedChange::of).toList());
    }
}
