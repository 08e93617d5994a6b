package io.stretchc.compiler.compile;

import static io.stretchc.platform.json.JsonResult.fields;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Unset;
import io.stretchc.compiler.conf.YamlText;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.Access;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Values for the official Helm chart of NATS (2.14), one file for each release of it. A release has the servers of a site whose
 * names differ only in their number: the chart gives all its pods one configuration, and names servers after pods. Where the
 * settings of the pods differ, the configuration refers to a variable, which refers to that of the pod.
 */
public record HelmValues(
        ClusterModel cluster, String release, int pods, Map<String, Object> environment, Set<String> mounted) {
    private static final Pattern POD = Pattern.compile("(.*)-(0|[1-9]\\d{0,4})");
    private static final String POD_NAME = "$(POD_NAME)";

    /** Blocks of the configuration that the chart opens with a port, and their names in its values. */
    private static final List<String> LISTENERS = List.of("cluster", "leafnodes", "gateway", "websocket", "mqtt");

    /** The values of a cluster's releases. */
    public record Values(List<ConfigFile> files, List<String> impossible) {}

    /**
     * Makes the values of a cluster.
     *
     * @return the files, and what the chart cannot do, in sentences; then there are no files
     */
    public static Values of(ClusterModel cluster, ConfigCompiler compiler) {
        String accounts = compiler.accounts(cluster).text();
        var releases = new LinkedHashMap<String, Map<Integer, ConfBlock>>();
        var impossible = new ArrayList<String>();
        for (ServerModel server : cluster.servers()) {
            Matcher pod = POD.matcher(server.name().text());
            if (!pod.matches()) {
                impossible.add("The chart names servers after pods, such as `nats-0`, so there can be no server "
                        + Messages.of(server.name()) + ".");
                continue;
            }
            String text = compiler.servers(cluster, server::equals).get(0).text();
            Pattern name = Pattern.compile("(?<![A-Za-z0-9-])" + Pattern.quote(pod.group()) + "(?![A-Za-z0-9-])");
            var conf = (ConfBlock) named(SettingChanges.read(text, accounts), name);
            splitListen(conf);
            LISTENERS.forEach(listener -> splitListen(conf.block(listener)));
            releases.computeIfAbsent(pod.group(1), r -> new TreeMap<>()).put(Integer.valueOf(pod.group(2)), conf);
        }
        var files = new ArrayList<ConfigFile>();
        releases.forEach((release, pods) -> {
            if (!pods.containsKey(0) || !pods.containsKey(pods.size() - 1)) {
                impossible.add("The chart numbers the servers of " + Messages.of(release) + " from `" + release
                        + "-0` on" + " without gaps.");
            }
            var settings = new PodSettings();
            ConfBlock common = settings.common(List.copyOf(pods.values()));
            if (!settings.impossible.isEmpty()) {
                impossible.add("The chart gives all servers of " + Messages.of(release)
                        + " the same settings, but only some of them have "
                        + String.join(", ", settings.impossible)
                        + ". Give those that differ names of another release.");
            }
            List<String> differing = differingPodSpec(common);
            if (!differing.isEmpty()) {
                impossible.add("The chart gives all servers of " + Messages.of(release)
                        + " the same ports and the same volume, but they differ in " + Messages.all(differing)
                        + ". Use one value for all of them.");
            }
            if (impossible.isEmpty()) {
                files.add(new ConfigFile(
                        cluster.directory() + "/helm/" + release + ".yaml",
                        new HelmValues(cluster, release, pods.size(), new TreeMap<>(), new TreeSet<>()).text(common)));
            }
        });
        return new Values(impossible.isEmpty() ? files : List.of(), impossible);
    }

    /** Replaces {@code listen} by {@code host} and {@code port}: the host can differ between pods, the port cannot. */
    private static void splitListen(ConfBlock block) {
        String listen = block.text("listen");
        Long port = HostPort.port(listen);
        if (listen != null && port != null) {
            block.remove("listen");
            block.put("host", HostPort.host(listen), null);
            block.put("port", port, null);
        }
    }

    /** The settings that differ between pods although the chart writes them into the pod template, which all pods share. */
    private static List<String> differingPodSpec(ConfBlock common) {
        var differing = new ArrayList<String>();
        for (String port : List.of("port", "http_port")) {
            if (common.get(port) instanceof PodSettings.Each) {
                differing.add(port);
            }
        }
        for (String listener : LISTENERS) {
            if (common.block(listener).get("port") instanceof PodSettings.Each) {
                differing.add(listener + ".port");
            }
        }
        if (common.block("jetstream").get("store_dir") instanceof PodSettings.Each directories
                && directories.values().stream().anyMatch(d -> d.toString().startsWith("/"))) {
            differing.add("jetstream.store_dir");
        }
        return differing;
    }

    /** A value with the name of the pod for that of the server, but in the addresses of routes. */
    private static Object named(Object value, Pattern server) {
        if (value instanceof ConfBlock block) {
            var out = new ConfBlock();
            block.forEach((key, own) -> out.put(key, key.equals("routes") ? own : named(own, server), null));
            return out;
        }
        if (value instanceof List<?> list) {
            return list.stream().map(i -> named(i, server)).toList();
        }
        return value instanceof String text
                ? server.matcher(text).replaceAll(Matcher.quoteReplacement(POD_NAME))
                : value;
    }

    private String text(ConfBlock conf) {
        var config = new LinkedHashMap<String, @Nullable Object>();
        var merge = new LinkedHashMap<String, Object>();
        host("", conf, merge);
        conf.forEach((name, value) -> {
            if (LISTENERS.contains(name) && value instanceof ConfBlock block && port(block) != null) {
                config.put(name, listener(name, block));
            } else if (name.equals("jetstream") && value instanceof ConfBlock block) {
                config.put(name, jetstream(block));
            } else if (!List.of("server_name", "host", "port", "http_port", "tls")
                    .contains(name)) {
                put(merge, "", name, value);
            }
        });
        config.put("nats", fields("port", port(conf), "", tls("nats", conf)));
        Object monitor = conf.get("http_port");
        Map<String, ?> opened = monitor instanceof Long ? fields("port", monitor) : fields();
        config.put("monitor", fields("enabled", monitor != null, "", opened));
        config.put("merge", merge);
        if (byOperator(o -> true)) {
            config.put("resolver", fields("enabled", true)); // only its volume
            config.put("patch", List.of(fields("op", "remove", "path", "/resolver")));
        }
        // the image starts the server by a shell, which drops variables with other names (BusyBox, dash)
        boolean shell = environment.keySet().stream().allMatch(name -> name.matches("\\w+"));
        Map<String, ?> command = shell ? fields() : fields("merge", fields("command", List.of("nats-server")));
        Map<String, ?> image = fields("tag", cluster.version() + "-alpine");
        Map<String, ?> container = fields("image", image, "env", environment, "", command);
        return YamlText.of(
                fields("# head", head(), "fullnameOverride", release, "container", container, "config", config));
    }

    private String head() {
        boolean secrets = environment.values().stream().anyMatch(Map.class::isInstance);
        return "Made by stretchc from the topology, for the Helm chart `nats` (2.14). Change that, not this file.\n"
                + (secrets ? "The secret `" + secret("variables") + "` must contain the variables.\n" : "")
                + (mounted.isEmpty() ? "" : "The secrets under `tls` must contain the certificates.\n")
                + (byOperator(o -> o.include() != null) ? """
                                Install with `--set-file 'configMap.merge.data.operator\\.conf=operator.conf'` and the name of the
                                included file. Its resolver can keep accounts in /data/resolver, where the chart mounts a volume.
                                """ : "")
                + "The chart cannot connect clusters of Kubernetes: create services through which the other sites reach\n"
                + "the pods. It mounts no other files, such as credentials: add them with `podTemplate.patch` and\n"
                + "`container.patch`. It has no reserves: when a site is lost, install them as releases of their own.\n"
                + "Set the size of the volume in your own values (`config.jetstream.fileStore.pvc.size`), with room\n"
                + "beyond `max_file_store`: Kubernetes does not let an upgrade change it.\n"
                + "It stops servers within 30 s (`lame_duck_duration`).";
    }

    private boolean byOperator(Predicate<Access.Operator> kind) {
        Access.Operator operator = cluster.access().operator();
        return operator != null && kind.test(operator);
    }

    private Map<String, ?> listener(String name, ConfBlock block) {
        Map<String, ?> tls = tls(name, block);
        Map<String, Object> merge = inside(name, block, "host", "port", "tls");
        host(name + "_", block, merge);
        if (name.equals("leafnodes")) {
            merge.putIfAbsent("no_advertise", false); // the chart sets it
        }
        Map<String, ?> own = name.equals("cluster") ? fields("replicas", pods, "noAdvertise", false) : fields();
        return fields("enabled", true, "port", port(block), "", own, "", tls, "merge", merge);
    }

    /** The certificates of a block, from a secret where the chart can mount one at their directory. */
    private Map<String, ?> tls(String name, ConfBlock around) {
        if (!(around.get("tls") instanceof ConfBlock conf)) {
            return fields();
        }
        Matcher files = Pattern.compile("(/[^$]+)/([^/$]+) \\1/([^/$]+)")
                .matcher(conf.get("cert_file") + " " + conf.get("key_file"));
        if (!files.matches() || !mounted.add(files.group(1))) {
            return fields("tls", fields("enabled", true, "merge", inside(name + "_tls", conf)));
        }
        Map<String, ?> tls = fields(
                "enabled", true,
                "secretName", secret(name + "-tls"),
                "dir", files.group(1),
                "cert", files.group(2),
                "key", files.group(3),
                "merge", inside(name + "_tls", conf, "cert_file", "key_file"));
        return fields("tls", tls);
    }

    /** JetStream. Without a limit in the topology, nats-server chooses one; the chart would set it. */
    private Map<String, ?> jetstream(ConfBlock block) {
        String directory = String.valueOf(block.get("store_dir"));
        boolean relative = !directory.startsWith("/");
        boolean own = !relative && directory.contains(POD_NAME);
        Object file = block.get("max_file_store");
        Object memory = block.get("max_memory_store");
        // as texts, since Helm would write a large number with an exponent
        Map<String, ?> size = file instanceof Long ? fields("maxSize", file.toString()) : fields();
        Map<String, Object> merge = inside("jetstream", block, "store_dir", "max_file_store", "max_memory_store");
        if (own) {
            put(merge, "jetstream_", "store_dir", directory);
        }
        for (String limit : List.of("max_file_store", "max_memory_store")) {
            if (block.get(limit) instanceof PodSettings.Each perPod) {
                put(merge, "jetstream_", limit, perPod);
            }
        }
        String dir = relative ? "/data" : own ? directory.replaceFirst("/[^/]*\\$\\(.*", "") : directory;
        Map<String, ?> store = fields("dir", dir, "", size);
        Map<String, ?> inMemory = fields("enabled", true, "maxSize", memory instanceof Long ? memory.toString() : "");
        List<?> unlimited = List.of(fields("op", "remove", "path", "/max_file_store"));
        Map<String, ?> patch = file == null ? fields("patch", unlimited) : fields();
        return fields("enabled", true, "fileStore", store, "memoryStore", inMemory, "merge", merge, "", patch);
    }

    private Map<String, Object> inside(String path, ConfBlock block, String... without) {
        var out = new LinkedHashMap<String, Object>();
        block.forEach((name, value) -> {
            if (!List.of(without).contains(name)) {
                put(out, path + "_", name, value);
            }
        });
        return out;
    }

    /** Adds a setting. The chart puts included files beside the configuration. */
    private void put(Map<String, Object> to, String path, String name, Object value) {
        if (name.equals("include")) {
            to.put("$include", value.toString().replaceFirst("^(.*/)?", "./"));
        } else {
            to.put(name, value(path + name, value));
        }
    }

    /** A value as the chart takes it. One that differs from pod to pod is a variable, since Kubernetes replaces names only there. */
    private Object value(String path, Object value) {
        if (value instanceof Unset variable) {
            String name = variable.variable();
            Map<String, ?> key = fields("name", secret("variables"), "key", name);
            environment.put(name, fields("valueFrom", fields("secretKeyRef", key)));
            return "<< $" + name + " >>";
        }
        if (value instanceof ConfBlock block) {
            return inside(path, block);
        }
        if (value instanceof List<?> list) {
            return list.stream().map(i -> value(path, i)).toList();
        }
        if (value instanceof PodSettings.Each each) {
            String name = variable(path, null);
            environment.put(name, "$" + name + "_" + POD_NAME);
            for (int pod = 0; pod < pods; pod++) {
                environment.put(
                        name + "_" + release + "-" + pod, literal(each.values().get(pod)));
            }
            return "<< $" + name + " >>";
        }
        if (!value.toString().contains(POD_NAME)) {
            return value;
        }
        String text = literal(value);
        String name = variable(path, text);
        environment.put(name, text);
        return "<< $" + name + " >>";
    }

    /** A variable that is free, or has this value. */
    private String variable(String path, @Nullable String text) {
        String first = path.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]+", "_");
        String name = first;
        for (int i = 2; environment.containsKey(name) && !environment.get(name).equals(text); i++) {
            name = first + "_" + i;
        }
        return name;
    }

    private static String literal(Object value) {
        return value instanceof String text ? ConfText.quoted(text) : value.toString();
    }

    /** The name of a secret that the release needs. */
    private String secret(String purpose) {
        return cluster.name().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-") + "-" + purpose;
    }

    /** Adds the address that a block listens on, unless it is any. */
    private void host(String path, ConfBlock block, Map<String, Object> merge) {
        Object host = block.get("host");
        if (host != null && !host.equals("0.0.0.0")) {
            put(merge, path, "host", host);
        }
    }

    private static @Nullable Long port(ConfBlock block) {
        return block.get("port") instanceof Long port ? port : null;
    }
}
