package io.stretchc.importer;

import static io.stretchc.importer.CommonSettings.child;

import io.stretchc.compiler.check.GeneratedSettings;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.Numbers;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.KnownSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the settings of one server into keys of the topology, and those without a key into {@code extra}.
 *
 * @param clustered whether the compiled configurations have a cluster block
 * @param hubs whether the topology has the remotes of leaf nodes
 */
record ServerImport(ServerVersion version, boolean clustered, boolean hubs, SecretNames secrets) {
    /** Blocks that get a port in the topology, besides that for routes. */
    private static final List<String> LISTENERS = List.of("leafnodes", "gateway", "websocket", "mqtt");

    /** Where nats-server keeps its data without a setting (2.9 to 2.15). */
    private static final String USUAL_STORE = "/tmp/nats";

    Map<String, Object> of(ServerConf server, HostGuess hosts, String uniquePrefix) {
        String host = hosts.of(server);
        ConfBlock conf = server.meaning();
        ConfBlock jetstream = conf.block("jetstream");
        boolean stores = conf.containsKey("jetstream");
        boolean advertise = announced(conf, conf.text("client_advertise"), host)
                && Stream.of("cluster", "leafnodes", "gateway", "websocket")
                        .map(conf::block)
                        .allMatch(b -> ServerConf.port(b) == null || announced(b, b.text("advertise"), host));
        String listen = ServerConf.host(conf);
        Long routes = ServerConf.port(conf.block("cluster"));
        Long published = hosts.published(server);
        String monitor = conf.text("http"); // its port can be a variable
        var out = new LinkedHashMap<String, Object>();
        putSome(out, "host", host);
        put(out, "listen", listen.equals("0.0.0.0") ? null : listen);
        put(out, "advertise", advertise ? true : null);
        Map<String, Object> ports = child(out, "ports");
        put(ports, "client", ServerConf.port(conf));
        put(ports, "cluster", published == null ? routes : published);
        put(ports, "monitor", monitor == null ? conf.get("http_port") : HostPort.port(monitor));
        LISTENERS.forEach(b -> put(ports, b.equals("leafnodes") ? "leaf" : b, ServerConf.port(conf.block(b))));
        put(out, "monitor_listen", HostPort.port(monitor) == null ? null : HostPort.host(String.valueOf(monitor)));
        put(out, "jetstream", stores ? null : false);
        boolean usual = stores && !jetstream.containsKey("store_dir") && !hosts.shared(server);
        put(out, "store_dir", usual ? USUAL_STORE : templated(jetstream.text("store_dir"), server));
        put(out, "http_base_path", conf.text("http_base_path"));
        put(out, "sync_interval", jetstream.text("sync_interval"));
        Map<String, Object> limits = limits(jetstream, "max_memory_store", "max_file_store");
        limits.putAll(limits(conf, "max_connections", "max_payload", "max_pending"));
        putSome(out, "limits", limits);
        String own = uniquePrefix + server.name();
        List<Object> others = new ArrayList<>(conf.list("server_tags"));
        others.removeIf(t -> !uniquePrefix.isEmpty() && t.toString().equalsIgnoreCase(own));
        putSome(out, "tags", others);
        Map<String, Object> extra = extra(server, advertise);
        if (published != null) {
            child(extra, "cluster").put("port", routes == null ? 6222 : routes);
        }
        putSome(out, "extra", extra);
        return out;
    }

    private static Map<String, Object> limits(ConfBlock block, String... names) {
        var limits = new LinkedHashMap<String, Object>();
        Stream.of(names).forEach(n -> put(limits, n, block.get(n) instanceof Long count ? size(count, n) : null));
        return limits;
    }

    /** Returns whether a block announces this host with its own port. */
    private static boolean announced(ConfBlock block, @Nullable String address, String host) {
        return (host + ":" + ServerConf.port(block)).equals(address);
    }

    private Map<String, Object> extra(ServerConf server, boolean advertise) {
        var extra = new LinkedHashMap<String, Object>();
        server.meaning().forEach((name, value) -> {
            boolean free = name.equals("https_port")
                    || name.equals("https")
                    || (name.equals("client_advertise") && !advertise);
            if ((name.equals("cluster") && !clustered) || AccessImport.GLOBAL.contains(name)) {
                return;
            }
            if (GeneratedSettings.block(name) && value instanceof ConfBlock settings) {
                putSome(extra, name, inside(server, name, settings, advertise));
            } else if ((free || !GeneratedSettings.has(KnownSettings.TOP, name))
                    && KnownSettings.has(KnownSettings.TOP, name, version)) {
                put(extra, name, free(server).setting(server.meaning(), name, name));
            }
        });
        return extra;
    }

    private Map<String, Object> inside(ServerConf server, String name, ConfBlock settings, boolean advertise) {
        var inner = new LinkedHashMap<String, Object>();
        String host = ServerConf.host(settings);
        if (settings.containsKey("listen") && !host.equals(ServerConf.host(server.meaning()))) {
            put(inner, "host", templated(host, server));
        }
        settings.forEach((key, value) -> {
            boolean remotes = name.equals("leafnodes") && key.equals("remotes") && !hubs;
            boolean routeLogin = name.equals("cluster") && key.equals("authorization");
            boolean leafLogin =
                    name.equals("leafnodes") && key.equals("authorization") && !TopologyImport.onlyAccount(settings);
            boolean free = remotes || routeLogin || leafLogin || (key.equals("advertise") && !advertise);
            if ((free || !GeneratedSettings.has(name, key)) && KnownSettings.has(name, key, version)) {
                put(inner, key, free(server).setting(settings, key, routeLogin ? "route" : leafLogin ? "leaf" : name));
            }
        });
        return inner;
    }

    private FreeSettings free(ServerConf server) {
        return new FreeSettings(secrets, text -> String.valueOf(templated(text, server)));
    }

    /** A text with {@code {server}} for the name of the server, so that it is the same for all of them. */
    static @Nullable String templated(@Nullable String text, ServerConf server) {
        if (text == null || !server.named() || server.name().length() < 2) {
            return text;
        }
        return Pattern.compile("(?<![A-Za-z0-9])" + Pattern.quote(server.name()) + "(?![A-Za-z0-9])")
                .matcher(text)
                .replaceAll(Matcher.quoteReplacement("{server}"));
    }

    /** A size in its greatest whole unit. */
    static Object size(long count, String name) {
        if (name.equals("max_connections") || count <= 0) {
            return count;
        }
        String binary = Numbers.size(count);
        String decimal = Numbers.inUnits(count, List.of(1000, 1000, 1000, 1000), List.of("", "K", "M", "G", "T"));
        String shorter = decimal.length() < binary.length() ? decimal : binary;
        return Character.isDigit(shorter.charAt(shorter.length() - 1)) ? (Object) count : shorter;
    }

    /** Adds a list or a block, unless it is empty. */
    static void putSome(Map<String, Object> map, String name, Object value) {
        if (!List.of().equals(value) && !Map.of().equals(value)) {
            map.put(name, value);
        }
    }

    static void put(Map<String, Object> map, String name, @Nullable Object value) {
        if (value != null) {
            map.put(name, value);
        }
    }
}
