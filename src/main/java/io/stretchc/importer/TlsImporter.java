package io.stretchc.importer;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Tls;
import io.stretchc.release.KnownSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts {@code tls} blocks to their form in the topology. */
record TlsImporter(ServerVersion version, SecretRegistry secrets) {
    /** A flag in the topology, whereas nats-server also accepts a delay. */
    private static final String HANDSHAKE_FIRST = "handshake_first";

    private static final List<String> CERTIFICATE_KEYS = List.of("cert_file", "key_file");
    private static final List<String> OTHER_KEYS =
            List.of("ca_file", "verify", "verify_and_map", "timeout", HANDSHAKE_FIRST);
    private static final String CERTIFICATE_LIST = "certs";

    /** Imports the TLS settings for each kind of connection from the first server that has any. */
    YamlMap importListeners(List<ServerConf> servers) {
        var tlsByKind = new YamlMap();
        for (String kind : Tls.KINDS) {
            for (ServerConf server : servers) {
                ConfBlock listener = switch (kind) {
                    case "client" -> server.settings();
                    case "leaf" -> server.settings().block("leafnodes");
                    default -> server.settings().block(kind);
                };
                if (listener.get("tls") instanceof ConfBlock tls) {
                    tlsByKind.putIfNotNull(kind, importBlock(tls, server, kind));
                    break;
                }
            }
        }
        return tlsByKind;
    }

    /** Returns null for a block without a certificate and key, which the topology requires. */
    @Nullable
    YamlMap importBlock(ConfBlock tls, ServerConf server, String secretOwner) {
        YamlMap settings = importCertificates(tls, server);
        if (settings.isEmpty()) {
            return null;
        }
        var extraSettings = ExtraSettings.forServer(secrets, server);
        for (String key : OTHER_KEYS) {
            if (hasKey(tls, key)) {
                settings.putIfNotNull(key, importValue(tls.get(key), server));
            }
        }
        for (String name : tls.keySet()) {
            if (!hasKey(tls, name) && KnownSettings.has("tls", name, version)) {
                settings.child("extra").putIfNotNull(name, extraSettings.convert(tls, name, secretOwner));
            }
        }
        return settings;
    }

    /** Returns whether the topology has a key for a setting. */
    private static boolean hasKey(ConfBlock tls, String name) {
        if (name.equals(HANDSHAKE_FIRST)) {
            return tls.get(name) instanceof Boolean;
        }
        return name.equals(CERTIFICATE_LIST) || CERTIFICATE_KEYS.contains(name) || OTHER_KEYS.contains(name);
    }

    /** Returns one certificate and key, or a list of them; nothing if any is incomplete. */
    private static YamlMap importCertificates(ConfBlock tls, ServerConf server) {
        List<YamlMap> pairs = tls.list(CERTIFICATE_LIST).stream()
                .map(item -> item instanceof ConfBlock pair ? importPair(pair, server) : new YamlMap())
                .toList();
        return pairs.isEmpty() || pairs.stream().anyMatch(YamlMap::isEmpty)
                ? importPair(tls, server)
                : new YamlMap().add(CERTIFICATE_LIST, pairs);
    }

    private static YamlMap importPair(ConfBlock block, ServerConf server) {
        var pair = new YamlMap();
        if (block.keySet().containsAll(CERTIFICATE_KEYS)) {
            CERTIFICATE_KEYS.forEach(key -> pair.putIfNotNull(key, importValue(block.get(key), server)));
        }
        return pair;
    }

    private static @Nullable Object importValue(@Nullable Object value, ServerConf server) {
        return value instanceof String text ? server.insertPlaceholder(text) : value;
    }
}
