package io.stretchc.cluster.observe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.stretchc.compiler.compile.JsonRedaction;
import io.stretchc.compiler.resolve.HostPort;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a server reports in its answer to VARZ, under the names that they have in a configuration. Servers
 * do not report users, permissions, secrets and certificate files (2.9 to 2.15).
 */
record ReportedSettings(JsonNode varz, ObjectNode out) {
    /** The settings whose values are copied; behind a colon, the name of one that the answer calls otherwise. */
    private static final String PLAIN = "server_name tags:server_tags system_account max_connections max_subscriptions"
            + " ping_max max_control_line max_payload max_pending http_base_path";

    /** Blocks that listen, by the names that they have in the answer. */
    private static final Map<String, String> LISTENERS = Map.of(
            "cluster", "cluster", "gateway", "gateway", "leaf", "leafnodes", "websocket", "websocket", "mqtt", "mqtt");

    private static final String ANY_HOST = "0.0.0.0";

    /**
     * Reads the data of the answer; null if it is not there.
     *
     * @param accounts the accounts of the server, and whether each has JetStream
     */
    static @Nullable String of(JsonNode varz, SortedMap<String, Boolean> accounts) {
        if (!varz.path("server_name").isTextual()) {
            return null;
        }
        ObjectNode settings = new ReportedSettings(varz, JsonNodeFactory.instance.objectNode()).all();
        accounts.forEach((name, jetstream) -> {
            ObjectNode account = settings.withObjectProperty("accounts").putObject(name);
            if (jetstream) {
                account.put("jetstream", true);
            }
        });
        return CanonicalJson.of(JsonRedaction.redact("", settings));
    }

    /** Returns whether an operator decides on the accounts, and not the configuration. */
    static boolean operated(JsonNode varz) {
        return varz.path("trusted_operators_jwt").size()
                        + varz.path("trusted_operators_claim").size()
                > 0;
    }

    private ObjectNode all() {
        copy(varz, out, PLAIN);
        client();
        time(varz, out, "ping_interval");
        time(varz, out, "write_deadline");
        for (String scheme : List.of("http", "https")) {
            if (varz.path(scheme + "_port").asInt() > 0) {
                out.put(scheme, address(varz.path("http_host").asText(), varz.path(scheme + "_port")));
            }
        }
        if (operated(varz)) {
            out.put("operator", "reported");
        }
        encryption(varz, out);
        jetstream(varz.path("jetstream").path("config"));
        LISTENERS.forEach((name, setting) -> listener(varz.path(name), setting));
        return out;
    }

    /**
     * The address for clients. If the server announces one to them, it reports only that one. It is a name, or the server
     * listens on all addresses, as its monitoring does.
     */
    private void client() {
        String host = varz.path("host").asText(ANY_HOST);
        boolean announced = (!host.contains(":") && !host.matches("[0-9.]*"))
                || (!host.equals(ANY_HOST) && varz.path("http_host").asText().equals(ANY_HOST));
        out.put("listen", address(announced ? ANY_HOST : host, varz.path("port")));
        if (announced) {
            out.put("client_advertise", address(host, varz.path("port")));
        }
    }

    private void jetstream(JsonNode config) {
        if (!config.has("store_dir")) {
            return;
        }
        ObjectNode jetstream = out.putObject("jetstream");
        jetstream.put("store_dir", config.path("store_dir").asText().replaceFirst("/jetstream$", ""));
        copy(config, jetstream, "domain unique_tag");
        time(config, jetstream, "sync_interval");
        if (config.path("sync_always").asBoolean()) {
            jetstream.put("sync_interval", "always");
        }
        size(config.path("max_memory"), jetstream, "max_memory_store");
        size(config.path("max_storage"), jetstream, "max_file_store");
    }

    /**
     * Adds a limit in bytes if it is a round number. Others are what the server found free at its start, not settings.
     */
    private static void size(JsonNode limit, ObjectNode to, String name) {
        long bytes = limit.asLong();
        if (bytes > 0 && (bytes % 1_000_000 == 0 || bytes % (1 << 20) == 0)) {
            to.put(name, bytes);
        }
    }

    private void listener(JsonNode config, String setting) {
        JsonNode port = config.path(config.has("cluster_port") ? "cluster_port" : "port");
        boolean listens = port.asInt() > 0;
        if (!listens && config.path("remotes").isEmpty()) {
            return;
        }
        ObjectNode block = out.putObject(setting);
        if (listens) {
            block.put(
                    "listen",
                    address(config.path("host").asText(config.path("addr").asText()), port));
        }
        copy(config, block, "name pool_size advertise reject_unknown:reject_unknown_cluster no_tls");
        encryption(config, block);
        addresses(config.path("urls"), block, "routes");
        others(config.path("gateways"), block, "gateways", "name");
        others(config.path("remotes"), block, "remotes", "local_account:account");
    }

    private static void others(JsonNode list, ObjectNode block, String name, String settings) {
        for (JsonNode other : list) {
            ObjectNode each = block.withArray(name).addObject();
            copy(other, each, settings);
            addresses(other.path("urls"), each, "urls");
        }
    }

    private static void encryption(JsonNode config, ObjectNode to) {
        if (config.path("tls_required").asBoolean()) {
            to.putObject("tls").put("verify", config.path("tls_verify").asBoolean());
        }
    }

    private static void addresses(JsonNode from, ObjectNode to, String name) {
        if (!from.isEmpty()) {
            ArrayNode list = to.putArray(name);
            from.forEach(a -> list.add("nats://" + a.asText()));
        }
    }

    private static void copy(JsonNode from, ObjectNode to, String settings) {
        for (String setting : settings.split(" ", -1)) {
            String name = setting.replaceFirst(":.*", "");
            if (from.has(name) && !from.get(name).equals(TextNode.valueOf(""))) {
                to.set(setting.replaceFirst(".*:", ""), from.get(name));
            }
        }
    }

    private static void time(JsonNode from, ObjectNode to, String name) {
        if (from.path(name).asLong() > 0) {
            to.put(name, from.path(name).asLong() / 1_000_000 + "ms");
        }
    }

    private static String address(String host, JsonNode port) {
        return new HostPort(host, port.asInt()).toString();
    }
}
