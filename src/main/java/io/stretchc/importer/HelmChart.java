package io.stretchc.importer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.topology.ServerVersion;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reproduces the configuration that the official NATS Helm chart (1.0 to 2.14) renders from its values. Like the chart,
 * it builds JSON in which {@code "<< value >>"} stands for an unquoted value.
 */
public final class HelmChart {
    private static final List<String> LISTENERS = List.of("leafnodes", "websocket", "mqtt", "cluster", "gateway");
    private static final Map<String, Integer> DEFAULT_PORTS =
            Map.of("leafnodes", 7422, "websocket", 8080, "mqtt", 1883, "cluster", 6222, "gateway", 7222);
    private static final String POD_NAME = "$(POD_NAME)";

    private final JsonNode values;
    private final String name;

    /**
     * Creates the model of one Helm release.
     *
     * @param release the name of the release, which the values do not contain
     */
    public HelmChart(JsonNode values, String release) {
        this.values = values;
        String chart = stringOrDefault(values, "nameOverride", "nats");
        this.name =
                stringOrDefault(values, "fullnameOverride", release.contains(chart) ? release : release + "-" + chart);
    }

    /** Returns whether a document looks like values of the chart. */
    static boolean looksLikeValues(JsonNode values) {
        JsonNode config = values.path("config");
        return config.isObject()
                && List.of("cluster", "jetstream", "nats", "merge", "monitor", "leafnodes").stream()
                        .anyMatch(config::has);
    }

    /** Returns the names of the pods. */
    public List<String> pods() {
        JsonNode cluster = values.at("/config/cluster");
        int replicas =
                cluster.path("enabled").asBoolean() ? cluster.path("replicas").asInt(3) : 1;
        return IntStream.range(0, replicas).mapToObj(i -> name + "-" + i).toList();
    }

    /** Returns the environment of a pod, without the variables that come from Kubernetes secrets. */
    public SortedMap<String, String> environment(String pod) {
        var environment = new TreeMap<String, String>();
        environment.put("POD_NAME", pod);
        environment.put("SERVER_NAME", values.at("/config/serverNamePrefix").asText("") + pod);
        values.at("/container/env").properties().forEach(e -> {
            if (e.getValue().isValueNode()) {
                environment.put(e.getKey(), e.getValue().asText().replace(POD_NAME, pod));
            }
        });
        return environment;
    }

    /** Returns the nats-server version, or null if the values do not set an image tag that reveals it. */
    @Nullable
    ServerVersion version() {
        return DeploymentFile.versionOfImage(
                "nats:" + values.at("/container/image/tag").asText());
    }

    /** Returns the text of {@code nats.conf}, which all pods share. */
    public String configuration() {
        return buildConfig()
                .toPrettyString()
                .replaceAll("\"[^\"]*\\$include\" : \"(.*)\",?", "include $1;")
                .replaceAll("\"<<\\s+(.*?)\\s+>>\"", "$1");
    }

    private ObjectNode buildConfig() {
        JsonNode config = values.path("config");
        ObjectNode block = JsonNodeFactory.instance.objectNode();
        block.put("server_name", "<< $SERVER_NAME >>");
        block.put("lame_duck_grace_period", "10s").put("lame_duck_duration", "30s");
        block.put("pid_file", "/var/run/nats/nats.pid");
        block.put("port", config.at("/nats/port").asInt(4222));
        addTls("nats", config.path("nats"), block);
        for (String listener : LISTENERS) {
            JsonNode section = config.path(listener);
            if (section.path("enabled").asBoolean()) {
                block.set(listener, applyOverrides(buildListener(listener, section), section));
            }
        }
        JsonNode monitor = config.path("monitor");
        if (monitor.path("enabled").asBoolean(true)) {
            boolean tls = monitor.at("/tls/enabled").asBoolean();
            block.put(tls ? "https_port" : "http_port", monitor.path("port").asInt(8222));
        }
        if (config.at("/profiling/enabled").asBoolean()) {
            block.put("prof_port", config.at("/profiling/port").asInt(65432));
        }
        JsonNode jetstream = config.path("jetstream");
        if (jetstream.path("enabled").asBoolean()) {
            block.set("jetstream", applyOverrides(buildJetStream(jetstream), jetstream));
        }
        JsonNode resolver = config.path("resolver");
        if (resolver.path("enabled").asBoolean()) {
            ObjectNode target = JsonNodeFactory.instance
                    .objectNode()
                    .put("dir", stringOrDefault(resolver, "dir", "/data/resolver"));
            block.set("resolver", applyOverrides(target, resolver));
        }
        return applyOverrides(block, config);
    }

    private ObjectNode buildListener(String listener, JsonNode section) {
        int defaultPort = Objects.requireNonNull(DEFAULT_PORTS.get(listener));
        ObjectNode block = JsonNodeFactory.instance.objectNode();
        block.put("port", section.path("port").asInt(defaultPort));
        switch (listener) {
            case "cluster" -> addClusterSettings(section, block);
            case "gateway" -> block.put("name", name);
            case "leafnodes" -> block.put("no_advertise", true);
            case "websocket" -> {
                if (!section.at("/tls/enabled").asBoolean()) {
                    block.put("no_tls", true);
                }
            }
            default -> {}
        }
        addTls(listener, section, block);
        return block;
    }

    private void addClusterSettings(JsonNode section, ObjectNode block) {
        JsonNode urls = section.path("routeURLs");
        String user = stringOrDefault(urls, "user", "");
        String password = stringOrDefault(urls, "password", "");
        boolean hasCredentials = !user.isEmpty() && !password.isEmpty();
        String domain = stringOrDefault(values.path("headlessService"), "name", name + "-headless")
                + (urls.path("useFQDN").asBoolean()
                        ? "." + stringOrDefault(values, "namespaceOverride", "default") + ".svc."
                                + stringOrDefault(urls, "k8sClusterDomain", "cluster.local")
                        : "");
        block.put("name", name).put("no_advertise", section.path("noAdvertise").asBoolean(true));
        ArrayNode routes = block.putArray("routes");
        String scheme = section.at("/tls/enabled").asBoolean() ? "tls://" : "nats://";
        String credentials =
                hasCredentials ? SecretFiles.encodeForUrl(user) + ":" + SecretFiles.encodeForUrl(password) + "@" : "";
        int port = block.path("port").asInt();
        pods().forEach(pod -> routes.add(scheme + credentials + pod + "." + domain + ":" + port));
        if (hasCredentials) {
            block.putObject("authorization").put("user", user).put("password", password);
        }
    }

    private void addTls(String listener, JsonNode section, ObjectNode block) {
        JsonNode tls = section.path("tls");
        if (!tls.path("enabled").asBoolean()) {
            return;
        }
        ObjectNode target = JsonNodeFactory.instance.objectNode();
        if (tls.hasNonNull("secretName")) {
            String directory =
                    stringOrDefault(tls, "dir", "/etc/nats-certs/" + listener).replaceFirst("/$", "") + "/";
            target.put("cert_file", directory + stringOrDefault(tls, "cert", "tls.crt"));
            target.put("key_file", directory + stringOrDefault(tls, "key", "tls.key"));
        }
        JsonNode certificateAuthority = values.path("tlsCA");
        if (certificateAuthority.path("enabled").asBoolean()
                && (certificateAuthority.hasNonNull("configMapName")
                        || certificateAuthority.hasNonNull("secretName"))) {
            target.put(
                    "ca_file",
                    stringOrDefault(certificateAuthority, "dir", "/etc/nats-ca-cert")
                                    .replaceFirst("/$", "") + "/"
                            + stringOrDefault(certificateAuthority, "key", "ca.crt"));
        }
        block.set("tls", applyOverrides(target, tls));
    }

    private static ObjectNode buildJetStream(JsonNode section) {
        ObjectNode block = JsonNodeFactory.instance.objectNode();
        JsonNode memory = section.path("memoryStore");
        String size = stringOrDefault(memory, "maxSize", memory.has("maxSize") ? "" : "1Gi");
        if (!memory.path("enabled").asBoolean()) {
            block.put("max_memory_store", 0);
        } else if (!size.isEmpty()) {
            block.put("max_memory_store", "<< " + size + " >>");
        }
        JsonNode file = section.path("fileStore");
        if (!file.path("enabled").asBoolean(true)) {
            return block.put("max_file_store", 0);
        }
        block.put("store_dir", stringOrDefault(file, "dir", "/data"));
        JsonNode volume = file.path("pvc");
        String maxFileSize = stringOrDefault(
                file, "maxSize", volume.path("enabled").asBoolean(true) ? stringOrDefault(volume, "size", "10Gi") : "");
        return maxFileSize.isEmpty() ? block : block.put("max_file_store", "<< " + maxFileSize + " >>");
    }

    /** Applies the chart's {@code merge} and {@code patch} (JSON Patch) values to a block. */
    private static ObjectNode applyOverrides(ObjectNode target, JsonNode overrides) {
        merge(target, overrides.path("merge"));
        overrides.path("patch").forEach(change -> {
            String path = change.path("path").asText();
            int slash = path.lastIndexOf('/');
            String key = path.substring(slash + 1).replace("~1", "/").replace("~0", "~");
            JsonNode parent = target.at(path.substring(0, Math.max(0, slash)));
            if (parent instanceof ObjectNode block) {
                block.remove(key);
                if (change.has("value")) {
                    block.set(key, change.path("value"));
                }
            } else if (parent instanceof ArrayNode list && change.has("value")) {
                list.add(change.path("value"));
            }
        });
        return target;
    }

    private static void merge(ObjectNode into, JsonNode from) {
        from.properties().forEach(e -> {
            if (into.get(e.getKey()) instanceof ObjectNode inner && e.getValue().isObject()) {
                merge(inner, e.getValue());
            } else {
                into.set(e.getKey(), e.getValue());
            }
        });
    }

    /** Returns a string value. As in the chart, an empty one counts as unset. */
    private static String stringOrDefault(JsonNode parent, String key, String defaultValue) {
        String text = parent.path(key).asText("");
        return text.isEmpty() || parent.path(key).isNull() ? defaultValue : text;
    }
}
