package io.stretchc.cluster.observe.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.stretchc.compiler.compile.JsonRedaction;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Translates a VARZ reply into settings with the keys of a configuration file. Servers do not report users,
 * permissions, secrets or certificate files (2.9 to 2.15).
 */
record ReportedSettings(JsonNode varz, ObjectNode settings) {
    /** Top-level settings that have the same name and value in VARZ and in a configuration file. */
    private static final List<String> UNCHANGED = List.of(
            "server_name",
            "system_account",
            "max_connections",
            "max_subscriptions",
            "ping_max",
            "max_control_line",
            "max_payload",
            "max_pending",
            "http_base_path");

    /** The configuration blocks with a listener, by their names in VARZ. */
    private static final Map<String, String> LISTENERS = Map.of(
            "cluster", "cluster", "gateway", "gateway", "leaf", "leafnodes", "websocket", "websocket", "mqtt", "mqtt");

    private static final String ANY_HOST = "0.0.0.0";

    /**
     * Returns the settings as canonical, redacted JSON; null if there was no VARZ reply.
     *
     * @param accounts the accounts of the server, and whether each has JetStream
     */
    static @Nullable String of(JsonNode varz, SortedMap<String, Boolean> accounts) {
        if (!varz.path("server_name").isTextual()) {
            return null;
        }
        ObjectNode settings = new ReportedSettings(varz, JsonNodeFactory.instance.objectNode()).translate();
        accounts.forEach((name, jetstream) -> {
            ObjectNode account = settings.withObjectProperty("accounts").putObject(name);
            if (jetstream) {
                account.put("jetstream", true);
            }
        });
        return CanonicalJson.of(JsonRedaction.redact("", settings));
    }

    /** Returns whether the server runs in operator mode, where accounts are not part of the configuration. */
    static boolean isOperatorMode(JsonNode varz) {
        return varz.path("trusted_operators_jwt").size()
                        + varz.path("trusted_operators_claim").size()
                > 0;
    }

    private ObjectNode translate() {
        copyAll(varz, settings, UNCHANGED);
        Fingerprints.otherTags(JsonText.texts(varz.path("tags")))
                .forEach(tag -> settings.withArray("server_tags").add(tag));
        addClientAddress();
        addDuration(varz, settings, "ping_interval");
        addDuration(varz, settings, "write_deadline");
        for (String scheme : List.of("http", "https")) {
            if (varz.path(scheme + "_port").asInt() > 0) {
                settings.put(scheme, address(varz.path("http_host").asText(), varz.path(scheme + "_port")));
            }
        }
        if (isOperatorMode(varz)) {
            settings.put("operator", "reported");
        }
        addTls(varz, settings);
        addJetStream(varz.path("jetstream").path("config"));
        LISTENERS.forEach((name, setting) -> addListener(varz.path(name), setting));
        return settings;
    }

    /**
     * Adds the client address. A server with {@code client_advertise} reports only the advertised address. That case is
     * recognised by a host name, or by monitoring that listens on all interfaces while the client address does not.
     */
    private void addClientAddress() {
        String host = varz.path("host").asText(ANY_HOST);
        boolean isHostName = !host.contains(":") && !host.matches("[0-9.]*");
        boolean monitorsOnAllInterfaces = varz.path("http_host").asText().equals(ANY_HOST);
        boolean isAdvertised = isHostName || (!host.equals(ANY_HOST) && monitorsOnAllInterfaces);
        settings.put("listen", address(isAdvertised ? ANY_HOST : host, varz.path("port")));
        if (isAdvertised) {
            settings.put("client_advertise", address(host, varz.path("port")));
        }
    }

    private void addJetStream(JsonNode config) {
        if (!config.has("store_dir")) {
            return;
        }
        ObjectNode jetstream = settings.putObject("jetstream");
        jetstream.put("store_dir", config.path("store_dir").asText().replaceFirst("/jetstream$", ""));
        copyAll(config, jetstream, List.of("domain", "unique_tag"));
        addDuration(config, jetstream, "sync_interval");
        if (config.path("sync_always").asBoolean()) {
            jetstream.put("sync_interval", "always");
        }
        addSize(config.path("max_memory"), jetstream, "max_memory_store");
        addSize(config.path("max_storage"), jetstream, "max_file_store");
    }

    /** Adds a size limit if it is a round number. Other values are defaults that the server derived from free space. */
    private static void addSize(JsonNode limit, ObjectNode to, String name) {
        long bytes = limit.asLong();
        if (ConfNormalizer.isRoundSize(bytes)) {
            to.put(name, bytes);
        }
    }

    private void addListener(JsonNode config, String setting) {
        JsonNode port = config.path(config.has("cluster_port") ? "cluster_port" : "port");
        boolean listens = port.asInt() > 0;
        if (!listens && config.path("remotes").isEmpty()) {
            return;
        }
        ObjectNode block = settings.putObject(setting);
        if (listens) {
            block.put(
                    "listen",
                    address(config.path("host").asText(config.path("addr").asText()), port));
        }
        copyAll(config, block, List.of("name", "pool_size", "advertise", "no_tls"));
        copySetting(config, "reject_unknown", block, "reject_unknown_cluster");
        addTls(config, block);
        addUrls(config.path("urls"), block, "routes");
        for (JsonNode gateway : config.path("gateways")) {
            ObjectNode entry = block.withArray("gateways").addObject();
            copySetting(gateway, "name", entry, "name");
            addUrls(gateway.path("urls"), entry, "urls");
        }
        for (JsonNode remote : config.path("remotes")) {
            ObjectNode entry = block.withArray("remotes").addObject();
            copySetting(remote, "local_account", entry, "account");
            addUrls(remote.path("urls"), entry, "urls");
        }
    }

    private static void addTls(JsonNode config, ObjectNode to) {
        if (config.path("tls_required").asBoolean()) {
            to.putObject("tls").put("verify", config.path("tls_verify").asBoolean());
        }
    }

    private static void addUrls(JsonNode from, ObjectNode to, String name) {
        if (!from.isEmpty()) {
            ArrayNode list = to.putArray(name);
            from.forEach(a -> list.add("nats://" + a.asText()));
        }
    }

    private static void copyAll(JsonNode from, ObjectNode to, List<String> names) {
        names.forEach(name -> copySetting(from, name, to, name));
    }

    private static void copySetting(JsonNode from, String reportedName, ObjectNode to, String settingName) {
        if (from.has(reportedName) && !from.get(reportedName).equals(TextNode.valueOf(""))) {
            to.set(settingName, from.get(reportedName));
        }
    }

    private static void addDuration(JsonNode from, ObjectNode to, String name) {
        if (from.path(name).asLong() > 0) {
            to.put(name, from.path(name).asLong() / 1_000_000 + "ms");
        }
    }

    private static String address(String host, JsonNode port) {
        return new HostPort(host, port.asInt()).toString();
    }
}
