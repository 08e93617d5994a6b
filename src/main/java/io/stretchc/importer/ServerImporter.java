package io.stretchc.importer;

import io.stretchc.compiler.check.GeneratedSettings;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.KnownSettings;
import io.stretchc.release.SettingKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts the settings of one server to keys of the topology. Settings without a key go to {@code extra}.
 *
 * @param hasClusterBlock whether the compiled configurations will have a {@code cluster} block
 * @param hasHubs whether the topology declares the leaf node remotes as {@code hubs}
 * @param uniquePrefix the prefix of the unique tag; empty if the cluster has none
 */
record ServerImporter(
        ServerVersion version,
        boolean hasClusterBlock,
        boolean hasHubs,
        String uniquePrefix,
        HostGuesser hosts,
        SecretRegistry secrets) {
    private static final List<String> BLOCKS_THAT_ADVERTISE = List.of("cluster", "leafnodes", "gateway", "websocket");

    /** Where nats-server stores its data if {@code store_dir} is not set (2.9 to 2.15). */
    private static final String DEFAULT_STORE_DIR = "/tmp/nats";

    YamlMap importServer(ServerConf server) {
        ConfBlock conf = server.settings();
        var settings = new YamlMap().add("host", hosts.hostOf(server));
        String listenHost = ServerConf.listenHost(conf);
        if (!listenHost.equals(ServerConf.ALL_INTERFACES)) {
            settings.put("listen", listenHost);
        }
        if (advertisesOwnAddresses(server)) {
            settings.put("advertise", true);
        }
        settings.put("ports", importPorts(server));
        String monitorAddress = conf.text("http");
        if (monitorAddress != null && HostPort.parsePort(monitorAddress) != null) { // the port may be a variable
            settings.put("monitor_listen", HostPort.parseHost(monitorAddress));
        }
        if (!conf.containsKey("jetstream")) {
            settings.put("jetstream", false);
        }
        return settings.add("store_dir", importStoreDir(server))
                .add("http_base_path", conf.text("http_base_path"))
                .add("sync_interval", conf.block("jetstream").text("sync_interval"))
                .add("limits", importLimits(conf))
                .add("tags", importTags(server))
                .add("extra", importExtra(server));
    }

    /**
     * Returns the variable with the password that a listener requires.
     *
     * @param settings the result of {@link #importServer}
     * @param block {@code cluster} or {@code gateway}
     */
    static Optional<String> findPasswordVariable(YamlMap settings, String block) {
        return settings.find("extra", block, "authorization", "password", "env").map(Object::toString);
    }

    private YamlMap importPorts(ServerConf server) {
        ConfBlock conf = server.settings();
        Long publishedPort = hosts.findPublishedPort(server);
        String monitorAddress = conf.text("http");
        return new YamlMap()
                .add("client", ServerConf.listenPort(conf))
                .add("cluster", publishedPort == null ? ServerConf.listenPort(conf.block("cluster")) : publishedPort)
                .add("monitor", monitorAddress == null ? conf.get("http_port") : HostPort.parsePort(monitorAddress))
                .add("leaf", ServerConf.listenPort(conf.block("leafnodes")))
                .add("gateway", ServerConf.listenPort(conf.block("gateway")))
                .add("websocket", ServerConf.listenPort(conf.block("websocket")))
                .add("mqtt", ServerConf.listenPort(conf.block("mqtt")));
    }

    /** Spells out the default of nats-server, unless other servers on the host would get the same directory. */
    private @Nullable String importStoreDir(ServerConf server) {
        ConfBlock jetStream = server.settings().block("jetstream");
        if (server.settings().containsKey("jetstream")
                && !jetStream.containsKey("store_dir")
                && !hosts.sharesHost(server)) {
            return DEFAULT_STORE_DIR;
        }
        String storeDir = jetStream.text("store_dir");
        return storeDir == null ? null : server.insertPlaceholder(storeDir);
    }

    private static YamlMap importLimits(ConfBlock conf) {
        ConfBlock jetStream = conf.block("jetstream");
        return new YamlMap()
                .add("max_memory_store", importSize(jetStream.get("max_memory_store")))
                .add("max_file_store", importSize(jetStream.get("max_file_store")))
                .add("max_connections", conf.get("max_connections") instanceof Long count ? count : null)
                .add("max_payload", importSize(conf.get("max_payload")))
                .add("max_pending", importSize(conf.get("max_pending")));
    }

    private static @Nullable Object importSize(@Nullable Object value) {
        return value instanceof Long bytes ? Sizes.abbreviate(bytes) : null;
    }

    /** Returns the tags without the unique tag that the compiler derives from the server's name. */
    private List<Object> importTags(ServerConf server) {
        String generatedTag = uniquePrefix + server.name();
        var tags = new ArrayList<Object>(server.settings().list("server_tags"));
        tags.removeIf(tag -> !uniquePrefix.isEmpty() && tag.toString().equalsIgnoreCase(generatedTag));
        return tags;
    }

    /** Returns whether every listener advertises the host and its own port, as with {@code advertise: true}. */
    private boolean advertisesOwnAddresses(ServerConf server) {
        ConfBlock conf = server.settings();
        String host = hosts.hostOf(server);
        return (host + ":" + ServerConf.listenPort(conf)).equals(conf.text("client_advertise"))
                && BLOCKS_THAT_ADVERTISE.stream()
                        .map(conf::block)
                        .filter(block -> ServerConf.listenPort(block) != null)
                        .allMatch(block -> (host + ":" + ServerConf.listenPort(block)).equals(block.text("advertise")));
    }

    private YamlMap importExtra(ServerConf server) {
        ConfBlock conf = server.settings();
        var extra = new YamlMap();
        conf.forEach((name, value) -> {
            if ((name.equals("cluster") && !hasClusterBlock)
                    || AccountImporter.GLOBAL_ACCOUNT_SETTINGS.contains(name)) {
                return;
            }
            if (GeneratedSettings.isGeneratedBlock(name)) {
                extra.add(name, importExtraOfBlock(server, name, conf.block(name)));
            } else if (belongsInExtra(server, KnownSettings.TOP, name)) {
                extra.putIfNotNull(
                        name,
                        ExtraSettings.forServer(secrets, version, server).convert(conf, SettingKey.ROOT, name, name));
            }
        });
        if (hosts.findPublishedPort(server) != null) {
            // `ports.cluster` is the published port, so the port to listen on must be stated here.
            extra.child("cluster").put("port", server.routePort());
        }
        return extra;
    }

    private YamlMap importExtraOfBlock(ServerConf server, String blockName, ConfBlock block) {
        var extra = new YamlMap();
        String host = ServerConf.listenHost(block);
        if (block.containsKey("listen") && !host.equals(ServerConf.listenHost(server.settings()))) {
            extra.put("host", server.insertPlaceholder(host));
        }
        for (String name : block.keySet()) {
            if (belongsInExtra(server, blockName, name)) {
                String owner = switch (blockName + "." + name) {
                    case "cluster.authorization" -> "route";
                    case "leafnodes.authorization" -> "leaf";
                    default -> blockName;
                };
                extra.putIfNotNull(
                        name,
                        ExtraSettings.forServer(secrets, version, server)
                                .convert(block, SettingKey.ROOT.child(blockName), name, owner));
            }
        }
        return extra;
    }

    /** Returns whether the version has a setting, and the compiler would not write it from other keys. */
    private boolean belongsInExtra(ServerConf server, String blockName, String name) {
        return (!GeneratedSettings.isGenerated(blockName, name) || isBeyondTopologyKeys(server, blockName, name))
                && KnownSettings.has(blockName, name, version);
    }

    /** Returns whether the compiler normally writes a setting, but cannot reproduce the value of this server. */
    private boolean isBeyondTopologyKeys(ServerConf server, String blockName, String name) {
        if (blockName.equals(KnownSettings.TOP)) {
            return name.equals("https")
                    || name.equals("https_port")
                    || (name.equals("client_advertise") && !advertisesOwnAddresses(server));
        }
        return switch (blockName + "." + name) {
            case "cluster.authorization" -> true;
            case "leafnodes.authorization" -> !server.hasAnonymousLeafAccount();
            case "leafnodes.remotes" -> !hasHubs;
            default -> name.equals("advertise") && !advertisesOwnAddresses(server);
        };
    }
}
