package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.InputLimit;
import io.stretchc.platform.text.Messages;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;

/**
 * Reproduces the {@code nats.conf} that the Helm chart renders from its values. Like the chart, it writes JSON with
 * sorted keys, in which {@code "<< value >>"} stands for an unquoted value.
 *
 * @param values the values with the defaults of the chart
 * @param statefulSet the name of the StatefulSet
 * @param podDomain what follows the name of a pod in its address
 */
record ChartConfiguration(JsonNode values, String statefulSet, String podDomain, ChartOverrides overrides) {
    static final List<String> LISTENERS = List.of("leafnodes", "websocket", "mqtt", "cluster", "gateway");
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    String render() throws ConfException {
        var text = new StringBuilder();
        write(buildConfig(), "", text);
        return text.append('\n')
                .toString()
                .replaceAll("(?m)^( *)\".*\\$include\": \"(.*)\",?$", "$1include $2;")
                .replaceAll("\"<<\\s++(.*?)\\s+>>\"", "$1");
    }

    /** Writes one value on each line, so that line numbers are those of the chart's ConfigMap. */
    private void write(JsonNode value, String indent, StringBuilder text) {
        if (value.isNull()) {
            overrides
                    .context()
                    .addUnverified(
                            overrides.file(),
                            "a null value reaches `nats.conf`, where nats-server reads it as the string \"null\"",
                            "Give the key a value. To remove a setting of the chart, use `patch` with `op: remove`.");
        }
        if (value.isEmpty()) {
            text.append(value);
            return;
        }
        var entries = new TreeMap<String, JsonNode>();
        value.forEachEntry(entries::put);
        Iterator<String> keys = entries.keySet().iterator();
        String separator = value.isArray() ? "[\n" : "{\n";
        for (JsonNode item : value.isArray() ? value : entries.values()) {
            text.append(separator).append(indent).append("  ");
            if (keys.hasNext()) {
                text.append(JSON.textNode(keys.next())).append(": ");
            }
            write(item, indent + "  ", text);
            separator = ",\n";
        }
        text.append('\n').append(indent).append(value.isArray() ? ']' : '}');
    }

    private JsonNode buildConfig() throws ConfException {
        JsonNode config = values.path("config");
        ObjectNode block = JSON.objectNode();
        block.put("server_name", "<< $SERVER_NAME >>");
        block.put("lame_duck_grace_period", "10s").put("lame_duck_duration", "30s");
        block.put("pid_file", "/var/run/nats/nats.pid");
        if (ChartValues.isTrue(config.path("nats"))) {
            block.set("port", ChartValues.unquoted(config.at("/nats/port")));
            addTls(config.path("nats"), block);
        }
        for (String listener : LISTENERS) {
            JsonNode section = config.path(listener);
            if (isEnabled(section)) {
                block.set(listener, overrides.applyToConfiguration(buildListener(listener, section), section));
            }
        }
        JsonNode monitor = config.path("monitor");
        if (isEnabled(monitor)) {
            String setting = isEnabled(monitor.path("tls")) ? "https_port" : "http_port";
            block.set(setting, ChartValues.unquoted(monitor.path("port")));
        }
        if (isEnabled(config.path("profiling"))) {
            block.set("prof_port", ChartValues.unquoted(config.at("/profiling/port")));
        }
        JsonNode jetStream = config.path("jetstream");
        if (isEnabled(jetStream)) {
            block.set("jetstream", overrides.applyToConfiguration(buildJetStream(jetStream), jetStream));
        }
        JsonNode resolver = config.path("resolver");
        if (isEnabled(resolver)) {
            ObjectNode target = JSON.objectNode().set("dir", ChartValues.unquoted(resolver.path("dir")));
            block.set("resolver", overrides.applyToConfiguration(target, resolver));
        }
        return overrides.applyToConfiguration(block, config);
    }

    private ObjectNode buildListener(String listener, JsonNode section) throws ConfException {
        ObjectNode block = JSON.objectNode().set("port", ChartValues.unquoted(section.path("port")));
        switch (listener) {
            case "cluster" -> addClusterSettings(section, block);
            case "gateway" -> block.put("name", statefulSet);
            case "leafnodes" -> block.put("no_advertise", true);
            case "websocket" -> {
                if (!isEnabled(section.path("tls"))) {
                    block.put("no_tls", true);
                }
            }
            default -> {}
        }
        addTls(section, block);
        return block;
    }

    private void addClusterSettings(JsonNode section, ObjectNode block) throws ConfException {
        String user = ChartValues.printOr(section.at("/routeURLs/user"), "");
        String password = ChartValues.printOr(section.at("/routeURLs/password"), "");
        boolean hasCredentials = !user.isEmpty() && !password.isEmpty();
        block.put("name", statefulSet).set("no_advertise", ChartValues.unquoted(section.path("noAdvertise")));
        String scheme = isEnabled(section.path("tls")) ? "tls://" : "nats://";
        String credentials = hasCredentials ? encodeAsQuery(user) + ":" + encodeAsQuery(password) + "@" : "";
        long replicas = ReplicaCount.parse(section.path("replicas").asText());
        InputLimit.SERVERS.check(replicas, overrides.file());
        ArrayNode routes = block.putArray("routes");
        for (int i = 0; i < replicas; i++) {
            String host = statefulSet + "-" + i + "." + podDomain;
            String url =
                    scheme + credentials + host + ":" + section.path("port").asInt();
            routes.add(overrides.context().countExpansion(url, overrides.file()));
        }
        if (hasCredentials) {
            block.putObject("authorization").put("user", user).put("password", password);
        }
    }

    private static String encodeAsQuery(String text) {
        return Messages.percentEncode(text, "-._~ ").replace(' ', '+');
    }

    private void addTls(JsonNode section, ObjectNode block) throws ConfException {
        JsonNode tls = section.path("tls");
        if (!isEnabled(tls)) {
            return;
        }
        ObjectNode target = JSON.objectNode();
        if (ChartValues.isTrue(tls.path("secretName"))) {
            target.put("cert_file", pathIn(tls, "cert", "tls.crt"));
            target.put("key_file", pathIn(tls, "key", "tls.key"));
        }
        JsonNode authority = values.path("tlsCA");
        if (isEnabled(authority)
                && (ChartValues.isTrue(authority.path("configMapName"))
                        || ChartValues.isTrue(authority.path("secretName")))) {
            target.put("ca_file", pathIn(authority, "key", "ca.crt"));
        }
        block.set("tls", overrides.applyToConfiguration(target, tls));
    }

    private static String pathIn(JsonNode section, String key, String defaultName) {
        return ChartValues.print(section.path("dir")).replaceFirst("/$", "") + "/"
                + ChartValues.printOr(section.path(key), defaultName);
    }

    private static ObjectNode buildJetStream(JsonNode section) {
        ObjectNode block = JSON.objectNode();
        JsonNode memory = section.path("memoryStore");
        if (isEnabled(memory) && ChartValues.isTrue(memory.path("maxSize"))) {
            block.put("max_memory_store", unquotedInConfiguration(memory.path("maxSize")));
        } else if (isDisabled(memory)) {
            block.put("max_memory_store", 0);
        }
        JsonNode file = section.path("fileStore");
        if (isEnabled(file)) {
            block.set("store_dir", ChartValues.unquoted(file.path("dir")));
            if (ChartValues.isTrue(file.path("maxSize"))) {
                block.put("max_file_store", unquotedInConfiguration(file.path("maxSize")));
            } else if (isEnabled(file.path("pvc"))) {
                block.put("max_file_store", unquotedInConfiguration(file.at("/pvc/size")));
            }
        } else if (isDisabled(file)) {
            block.put("max_file_store", 0);
        }
        return block;
    }

    private static String unquotedInConfiguration(JsonNode value) {
        return "<< " + ChartValues.print(value) + " >>";
    }

    static boolean isEnabled(JsonNode section) {
        return ChartValues.isTrue(section.path("enabled"));
    }

    /** A section that was deleted with null is neither enabled nor disabled. */
    private static boolean isDisabled(JsonNode section) {
        return ChartValues.isTrue(section) && !isEnabled(section);
    }
}
