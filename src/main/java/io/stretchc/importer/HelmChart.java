package io.stretchc.importer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What the official Helm chart of NATS (1.0 to 2.14) makes of its values: the configuration that its pods share. */
public final class HelmChart {
    private static final List<String> LISTENERS = List.of("leafnodes", "websocket", "mqtt", "cluster", "gateway");
    private static final String POD_NAME = "$(POD_NAME)";

    private final JsonNode values;
    private final String name;

    /**
     * A release of the chart.
     *
     * @param release its name, which the values do not have
     */
    public HelmChart(JsonNode values, String release) {
        this.values = values;
        String chart = text(values, "nameOverride", "nats");
        this.name = text(values, "fullnameOverride", release.contains(chart) ? release : release + "-" + chart);
    }

    /** Returns whether these can be values of the chart. */
    static boolean reads(JsonNode values) {
        JsonNode config = values.path("config");
        return config.isObject()
                && List.of("cluster", "jetstream", "nats", "merge", "monitor", "leafnodes").stream()
                        .anyMatch(config::has);
    }

    /** The pods, whose names are those of the servers. */
    public List<String> pods() {
        JsonNode cluster = values.at("/config/cluster");
        int replicas =
                cluster.path("enabled").asBoolean() ? cluster.path("replicas").asInt(3) : 1;
        return IntStream.range(0, replicas).mapToObj(i -> name + "-" + i).toList();
    }

    /** The variables of a pod, but for those that a secret of Kubernetes has. */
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

    /** The tag of the image, which begins with the release of nats-server; null if the values do not say it. */
    @Nullable
    String tag() {
        return values.at("/container/image/tag").asText(null);
    }

    /** The text of {@code nats.conf}. */
    public String configuration() {
        return made().toPrettyString()
                .replaceAll("\"[^\"]*\\$include\" : \"(.*)\",?", "include $1;")
                .replaceAll("\"<<\\s+(.*?)\\s+>>\"", "$1");
    }

    private ObjectNode made() {
        JsonNode config = values.path("config");
        ObjectNode out = JsonNodeFactory.instance.objectNode();
        out.put("server_name", "<< $SERVER_NAME >>");
        out.put("lame_duck_grace_period", "10s").put("lame_duck_duration", "30s");
        out.put("pid_file", "/var/run/nats/nats.pid");
        out.put("port", config.at("/nats/port").asInt(4222));
        tls("nats", config.path("nats"), out);
        for (String listener : LISTENERS) {
            JsonNode own = config.path(listener);
            if (own.path("enabled").asBoolean()) {
                out.set(listener, changed(listener(listener, own), own));
            }
        }
        JsonNode monitor = config.path("monitor");
        if (monitor.path("enabled").asBoolean(true)) {
            boolean tls = monitor.at("/tls/enabled").asBoolean();
            out.put(tls ? "https_port" : "http_port", monitor.path("port").asInt(8222));
        }
        if (config.at("/profiling/enabled").asBoolean()) {
            out.put("prof_port", config.at("/profiling/port").asInt(65432));
        }
        JsonNode jetstream = config.path("jetstream");
        if (jetstream.path("enabled").asBoolean()) {
            out.set("jetstream", changed(jetstream(jetstream), jetstream));
        }
        JsonNode resolver = config.path("resolver");
        if (resolver.path("enabled").asBoolean()) {
            ObjectNode made = JsonNodeFactory.instance.objectNode().put("dir", text(resolver, "dir", "/data/resolver"));
            out.set("resolver", changed(made, resolver));
        }
        return changed(out, config);
    }

    private ObjectNode listener(String listener, JsonNode own) {
        int usual = List.of(7422, 8080, 1883, 6222, 7222).get(LISTENERS.indexOf(listener));
        ObjectNode out = JsonNodeFactory.instance.objectNode();
        out.put("port", own.path("port").asInt(usual));
        switch (listener) {
            case "cluster" -> cluster(own, out);
            case "gateway" -> out.put("name", name);
            case "leafnodes" -> out.put("no_advertise", true);
            case "websocket" -> {
                if (!own.at("/tls/enabled").asBoolean()) {
                    out.put("no_tls", true);
                }
            }
            default -> {}
        }
        tls(listener, own, out);
        return out;
    }

    private void cluster(JsonNode own, ObjectNode out) {
        JsonNode urls = own.path("routeURLs");
        String user = text(urls, "user", "");
        String password = text(urls, "password", "");
        boolean login = !user.isEmpty() && !password.isEmpty();
        String domain = text(values.path("headlessService"), "name", name + "-headless")
                + (urls.path("useFQDN").asBoolean()
                        ? "." + text(values, "namespaceOverride", "default") + ".svc."
                                + text(urls, "k8sClusterDomain", "cluster.local")
                        : "");
        out.put("name", name).put("no_advertise", own.path("noAdvertise").asBoolean(true));
        ArrayNode routes = out.putArray("routes");
        pods().forEach(pod -> routes.add((own.at("/tls/enabled").asBoolean() ? "tls://" : "nats://")
                + (login ? SecretFiles.encoded(user) + ":" + SecretFiles.encoded(password) + "@" : "")
                + pod + "." + domain + ":" + out.path("port").asInt()));
        if (login) {
            out.putObject("authorization").put("user", user).put("password", password);
        }
    }

    private void tls(String listener, JsonNode own, ObjectNode out) {
        JsonNode tls = own.path("tls");
        if (!tls.path("enabled").asBoolean()) {
            return;
        }
        ObjectNode made = JsonNodeFactory.instance.objectNode();
        if (tls.hasNonNull("secretName")) {
            String directory = text(tls, "dir", "/etc/nats-certs/" + listener).replaceFirst("/$", "") + "/";
            made.put("cert_file", directory + text(tls, "cert", "tls.crt"));
            made.put("key_file", directory + text(tls, "key", "tls.key"));
        }
        JsonNode authority = values.path("tlsCA");
        if (authority.path("enabled").asBoolean()
                && (authority.hasNonNull("configMapName") || authority.hasNonNull("secretName"))) {
            made.put(
                    "ca_file",
                    text(authority, "dir", "/etc/nats-ca-cert").replaceFirst("/$", "") + "/"
                            + text(authority, "key", "ca.crt"));
        }
        out.set("tls", changed(made, tls));
    }

    private static ObjectNode jetstream(JsonNode own) {
        ObjectNode out = JsonNodeFactory.instance.objectNode();
        JsonNode memory = own.path("memoryStore");
        String size = text(memory, "maxSize", memory.has("maxSize") ? "" : "1Gi");
        if (!memory.path("enabled").asBoolean()) {
            out.put("max_memory_store", 0);
        } else if (!size.isEmpty()) {
            out.put("max_memory_store", "<< " + size + " >>");
        }
        JsonNode file = own.path("fileStore");
        if (!file.path("enabled").asBoolean(true)) {
            return out.put("max_file_store", 0);
        }
        out.put("store_dir", text(file, "dir", "/data"));
        JsonNode volume = file.path("pvc");
        String most = text(file, "maxSize", volume.path("enabled").asBoolean(true) ? text(volume, "size", "10Gi") : "");
        return most.isEmpty() ? out : out.put("max_file_store", "<< " + most + " >>");
    }

    /** Applies what the values say in {@code merge} and {@code patch}. */
    private static ObjectNode changed(ObjectNode made, JsonNode by) {
        merge(made, by.path("merge"));
        by.path("patch").forEach(change -> {
            String path = change.path("path").asText();
            int slash = path.lastIndexOf('/');
            String last = path.substring(slash + 1).replace("~1", "/").replace("~0", "~");
            JsonNode around = made.at(path.substring(0, Math.max(0, slash)));
            if (around instanceof ObjectNode block) {
                block.remove(last);
                if (change.has("value")) {
                    block.set(last, change.path("value"));
                }
            } else if (around instanceof ArrayNode list && change.has("value")) {
                list.add(change.path("value"));
            }
        });
        return made;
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

    /** A text that is set; empty counts as not set, as in the chart. */
    private static String text(JsonNode around, String key, String otherwise) {
        String text = around.path(key).asText("");
        return text.isEmpty() || around.path(key).isNull() ? otherwise : text;
    }
}
