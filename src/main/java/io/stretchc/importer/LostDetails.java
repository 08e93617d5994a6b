package io.stretchc.importer;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.importer.ServerConf.Trait;
import io.stretchc.importer.deployment.UnverifiedPart;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.SettingKey;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Finds what has an effect in a configuration as it is written, but is in neither of the normalized forms that are compared. */
final class LostDetails {
    private static final SettingKey TIMEOUT =
            SettingKey.ROOT.child("authorization").child("timeout");
    private static final Set<String> TIMEOUTS = Set.of(
            TIMEOUT.path(),
            "cluster.authorization.timeout",
            "gateway.authorization.timeout",
            "leafnodes.authorization.timeout",
            "mqtt.authorization.timeout",
            "websocket.authorization.timeout");

    private LostDetails() {}

    /** Returns the traits that only the written form of a configuration shows. */
    static Set<Trait> findTraits(ConfBlock written, ConfBlock normalized) {
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        collect(
                written,
                SettingKey.ROOT,
                normalized.containsKey("jetstream") ? Set.of() : Set.of("jetstream.domain", "jetstream.extension_hint"),
                traits);
        return traits;
    }

    private static void collect(ConfBlock block, SettingKey key, Set<String> dropped, Set<Trait> traits) {
        block.forEach((name, value) -> {
            SettingKey setting = key.child(name);
            if (value instanceof ConfBlock inner && !setting.hasUserKeys()) {
                collect(inner, setting, dropped, traits);
            } else if (value instanceof String && TIMEOUTS.contains(setting.path())) {
                traits.add(Trait.TIMEOUT_AS_STRING);
            } else if (dropped.contains(setting.path()) && !value.equals("")) {
                traits.add(Trait.DOMAIN_WITHOUT_JETSTREAM);
            }
        });
    }

    /** Describes those that matter in a version. */
    static List<UnverifiedPart> describe(ServerConf server, ServerVersion version) {
        var parts = new ArrayList<UnverifiedPart>();
        boolean ignoresStrings = TIMEOUT.accepts(new Setting.Text(""), version);
        if (ignoresStrings && server.traits().contains(Trait.TIMEOUT_AS_STRING)) {
            parts.add(new UnverifiedPart(
                    server.file(),
                    Messages.format(
                            "the `timeout` of an `authorization` is a string, which nats-server %s may ignore, whereas the topology applies it",
                            version),
                    "Write it as a number of seconds, and import again."));
        }
        if (server.traits().contains(Trait.DOMAIN_WITHOUT_JETSTREAM)) {
            parts.add(
                    new UnverifiedPart(
                            server.file(),
                            "JetStream is disabled, but has a `domain` or `extension_hint`, which the compiled configuration lacks",
                            "They decide which requests to JetStream cross a leaf node connection. If the server has none, remove them, and import again."));
        }
        return parts;
    }
}
