package io.stretchc.importer;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Tls;
import io.stretchc.release.KnownSettings;
import io.stretchc.release.SettingKey;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts {@code tls} blocks to their form in the topology. */
record TlsImporter(ServerVersion version, SecretRegistry secrets) {
    /** A flag in the topology, whereas nats-server also accepts a delay. */
    private static final String HANDSHAKE_FIRST = "handshake_first";

    private static final List<String> CERTIFICATE_KEYS = List.of("cert_file", "key_file");
    private static final List<String> OTHER_KEYS =
            List.of("ca_file", "verify", "verify_and_map", "timeout", HANDSHAKE_FIRST);
    private static final String CERTIFICATE_LIST = "certs";

    /**
     * Imports the TLS settings for each kind of connection from the first server that has any. If the certificates of
     * the servers differ only in the names of their sites, those become a placeholder.
     */
    YamlMap importListeners(List<ServerConf> servers, Function<String, @Nullable String> siteOfServer) {
        var tlsByKind = new YamlMap();
        for (String kind : Tls.KINDS) {
            List<ServerConf> withTls = servers.stream()
                    .filter(server -> listenerOf(server, kind).get("tls") instanceof ConfBlock)
                    .toList();
            if (withTls.isEmpty()) {
                continue;
            }
            ServerConf first = withTls.get(0);
            YamlMap settings = importBlock(listenerOf(first, kind).block("tls"), first, kind);
            Set<YamlMap> pairs = withTls.stream()
                    .map(server -> withSitePlaceholder(
                            importPair(listenerOf(server, kind).block("tls"), server),
                            siteOfServer.apply(server.name())))
                    .collect(Collectors.toSet());
            if (settings != null && pairs.size() == 1) {
                settings.putAll(pairs.iterator().next());
            }
            tlsByKind.putIfNotNull(kind, settings);
        }
        return tlsByKind;
    }

    private static ConfBlock listenerOf(ServerConf server, String kind) {
        return switch (kind) {
            case "client" -> server.settings();
            case "leaf" -> server.settings().block("leafnodes");
            default -> server.settings().block(kind);
        };
    }

    private static YamlMap withSitePlaceholder(YamlMap pair, @Nullable String site) {
        if (site != null) {
            pair.replaceAll(
                    (key, file) -> file instanceof String text ? ServerConf.replaceWord(text, site, "{site}") : file);
        }
        return pair;
    }

    /** Returns null for a block without a certificate and key, which the topology requires. */
    @Nullable
    YamlMap importBlock(ConfBlock tls, ServerConf server, String secretOwner) {
        YamlMap settings = importCertificates(tls, server);
        if (settings.isEmpty()) {
            return null;
        }
        var extraSettings = ExtraSettings.forServer(secrets, version, server);
        for (String key : OTHER_KEYS) {
            if (hasKey(tls, key)) {
                settings.putIfNotNull(key, importValue(tls.get(key), server));
            }
        }
        for (String name : tls.keySet()) {
            if (!hasKey(tls, name) && KnownSettings.has("tls", name, version)) {
                settings.child("extra")
                        .putIfNotNull(name, extraSettings.convert(tls, SettingKey.TLS, name, secretOwner));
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
