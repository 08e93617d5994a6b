package io.stretchc.change.diff;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.Mirroring;
import io.stretchc.language.topology.SshSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A changed key of {@code lifecycle}. A value is a command and its arguments, without secrets; it is empty if the key
 * is not set.
 */
public record LifecycleChange(
        @JsonProperty("name") String key,
        @JsonProperty("before") List<String> before,
        @JsonProperty("after") List<String> after) {

    static List<LifecycleChange> between(Lifecycle before, Lifecycle after) {
        Map<String, List<String>> oldValues = valuesByKey(before);
        var changes = new ArrayList<LifecycleChange>();
        Map<String, List<String>> newValues = valuesByKey(after);
        oldValues.keySet().forEach(key -> newValues.putIfAbsent(key, List.of()));
        newValues.forEach((key, value) -> {
            List<String> old = oldValues.getOrDefault(key, List.of());
            if (!old.equals(value)) {
                changes.add(new LifecycleChange(key, CommandRedaction.redact(old), CommandRedaction.redact(value)));
            }
        });
        return changes;
    }

    /** Returns the change of {@code cluster.mirroring.move_clients}, which {@code apply} runs like a lifecycle command. */
    static Optional<LifecycleChange> ofMoveClients(Mirroring before, Mirroring after) {
        return before.moveClients().equals(after.moveClients())
                ? Optional.empty()
                : Optional.of(new LifecycleChange(
                        "move_clients",
                        CommandRedaction.redact(before.moveClients()),
                        CommandRedaction.redact(after.moveClients())));
    }

    private static Map<String, List<String>> valuesByKey(Lifecycle lifecycle) {
        var values = new LinkedHashMap<String, List<String>>();
        values.put("kind", List.of(lifecycle.kind().name().toLowerCase(Locale.ROOT)));
        values.put("start", lifecycle.start());
        values.put("stop", lifecycle.stop());
        values.put("copy", lifecycle.copy());
        values.put("reload", lifecycle.reload());
        values.put("deploy", lifecycle.deploy());
        values.put("install", lifecycle.install());
        values.put("revert", lifecycle.revert());
        values.put("set_aside", lifecycle.setAside());
        values.put("check", lifecycle.check());
        SshSettings ssh = lifecycle.ssh();
        values.put("user", asValue(ssh.user()));
        values.put("port", asValue(ssh.port()));
        values.put("service_user", asValue(ssh.serviceUser()));
        values.put("secrets", asValue(ssh.secrets()));
        values.put("binaries", asValue(ssh.binaries()));
        values.put("unit", asValue(ssh.unit()));
        lifecycle.kubernetes().sites().forEach((site, target) -> {
            values.put("sites." + site + ".context", asValue(target.context()));
            values.put("sites." + site + ".namespace", asValue(target.namespace()));
            values.put("sites." + site + ".former_name", asValue(target.formerName()));
        });
        return values;
    }

    private static List<String> asValue(@Nullable Object setting) {
        return setting == null ? List.of() : List.of(setting.toString());
    }
}
