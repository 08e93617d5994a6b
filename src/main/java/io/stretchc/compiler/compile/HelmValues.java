package io.stretchc.compiler.compile;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.UnresolvedVariable;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.conf.YamlText;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.GatewayUrls;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.compiler.resolve.Workload;
import io.stretchc.language.topology.Access;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Generates values for the official NATS Helm chart (2.14), one file for each Helm release. A release consists of the
 * servers whose names differ only in their number, because the chart names servers after their pods.
 *
 * <p>The chart gives all pods of a release one configuration. A setting that differs between pods therefore refers to
 * an environment variable, which in turn refers to the variable of the pod.
 */
public final class HelmValues {
    private static final Pattern POD_SERVER_NAME = Pattern.compile("(.*)-(0|[1-9]\\d{0,4})");
    private static final String POD_NAME = "$(POD_NAME)";

    /** The blocks for which the chart opens a port. They have the same names in its values. */
    private static final List<String> LISTENERS = List.of("cluster", "leafnodes", "gateway", "websocket", "mqtt");

    /** Top-level settings that the chart generates from other values, so they are not merged into its configuration. */
    private static final List<String> SET_BY_CHART = List.of("server_name", "host", "port", "http_port", "tls");

    /** Matches a certificate and a key path, joined by a space, that are in the same absolute directory. */
    private static final Pattern CERT_AND_KEY = Pattern.compile("(/[^$]+)/([^/$]+) \\1/([^/$]+)");

    private static final String CHART_LIMITATIONS = """
            The chart does not do the following for you:
            - Connect Kubernetes clusters. Create Services through which the other sites reach the pods.
            - Mount other files, such as credentials. Add them with `podTemplate.patch` and `container.patch`.
            - Deploy standby servers. After a site loss, install them as separate releases.
            - Size the volume. Set `config.jetstream.fileStore.pvc.size` above `max_file_store` in your own
              values. Kubernetes does not allow an upgrade to change it.
            The chart stops servers within 30 s (`lame_duck_duration`).""";

    private final ClusterModel cluster;
    private final ServerModel first;
    private final String release;
    private final int pods;

    /** The container's environment, which grows while settings are converted. */
    private final Map<String, Object> environment = new TreeMap<>();

    private final Set<String> mountedDirectories = new TreeSet<>();

    private HelmValues(ClusterModel cluster, ServerModel first, String release, int pods) {
        this.cluster = cluster;
        this.first = first;
        this.release = release;
        this.pods = pods;
    }

    /**
     * The result for one cluster.
     *
     * @param files one values file for each release; empty if there is an obstacle
     * @param obstacles a sentence for each part of the topology that the chart cannot express
     */
    public record Values(List<ConfigFile> files, List<String> obstacles) {}

    /** Generates the values files of a cluster. */
    public static Values of(ClusterModel cluster, ConfigCompiler compiler) {
        String accounts = compiler.accounts(cluster).text();
        var releases = new LinkedHashMap<String, Map<Integer, ConfBlock>>();
        var firstServers = new LinkedHashMap<String, ServerModel>();
        var fingerprints = new LinkedHashMap<String, List<String>>();
        var obstacles = new ArrayList<String>();
        for (ServerModel server : cluster.servers()) {
            Matcher pod = POD_SERVER_NAME.matcher(server.name().text());
            if (!pod.matches()) {
                obstacles.add("Server " + Messages.quote(server.name())
                        + " needs a pod name such as `nats-0`, because the chart names servers after their pods.");
                continue;
            }
            ServerModel first = firstServers.computeIfAbsent(pod.group(1), release -> server);
            if (!first.cluster().equals(server.cluster())) {
                obstacles.add(describeMixedRelease(first, server));
            }
            String text = compiler.servers(cluster, server::equals).get(0).text();
            Pattern name = Pattern.compile("(?<![A-Za-z0-9-])" + Pattern.quote(pod.group()) + "(?![A-Za-z0-9-])");
            var conf = (ConfBlock) withPodName(SettingChanges.read(text, accounts), name);
            fingerprints
                    .computeIfAbsent(pod.group(1), r -> new ArrayList<>())
                    .addAll(Fingerprints.inTexts(text, accounts).tags());
            splitListen(conf);
            LISTENERS.forEach(listener -> splitListen(conf.block(listener)));
            releases.computeIfAbsent(pod.group(1), r -> new TreeMap<>()).put(Integer.valueOf(pod.group(2)), conf);
        }
        var files = new ArrayList<ConfigFile>();
        releases.forEach((release, pods) -> {
            if (!pods.containsKey(0) || !pods.containsKey(pods.size() - 1)) {
                obstacles.add("The servers of Helm release " + Messages.quote(release) + " must be numbered from "
                        + Messages.quote(release + "-0") + " without gaps.");
            }
            var merger = new PodSettingsMerger();
            ConfBlock common = merger.merge(List.copyOf(pods.values()));
            if (!merger.unmergeable().isEmpty()) {
                obstacles.add("All servers of Helm release " + Messages.quote(release)
                        + " must have the same settings, but only some have "
                        + String.join(", ", merger.unmergeable())
                        + ". Rename the servers that differ, so that they form a separate release.");
            }
            List<String> differing = findDifferingPodSpec(common);
            if (!differing.isEmpty()) {
                obstacles.add("All servers of Helm release " + Messages.quote(release)
                        + " must have the same ports and volume, but they differ in " + Messages.quoteAll(differing)
                        + ". Use one value for all of them.");
            }
            // A variable for each pod would change the pod template, and so restart the pods for every change.
            new Fingerprints(fingerprints.getOrDefault(release, List.of())).addTo(common);
            if (obstacles.isEmpty()) {
                files.add(new ConfigFile(
                        cluster.directory() + "/helm/" + release + ".yaml",
                        new HelmValues(cluster, Objects.requireNonNull(firstServers.get(release)), release, pods.size())
                                .toYaml(common)));
            }
        });
        return new Values(obstacles.isEmpty() ? files : List.of(), obstacles);
    }

    private static String describeMixedRelease(ServerModel first, ServerModel other) {
        return "All servers of a Helm release must be in one cluster, but " + Messages.quote(first.name()) + " and "
                + Messages.quote(other.name()) + " are not. Rename " + Messages.quote(other.name())
                + ", for example to " + Messages.quote(Workload.suggestPod(other)) + ".";
    }

    /** Replaces {@code listen} by {@code host} and {@code port}: the host can differ between pods, the port cannot. */
    private static void splitListen(ConfBlock block) {
        String listen = block.text("listen");
        Long port = HostPort.parsePort(listen);
        if (listen != null && port != null) {
            block.remove("listen");
            block.put("host", HostPort.parseHost(listen), null);
            block.put("port", port, null);
        }
    }

    /** Finds settings that differ between pods although the chart writes them into the shared pod template. */
    private static List<String> findDifferingPodSpec(ConfBlock common) {
        var differing = new ArrayList<String>();
        for (String port : List.of("port", "http_port")) {
            if (common.get(port) instanceof PodSettingsMerger.PerPod) {
                differing.add(port);
            }
        }
        for (String listener : LISTENERS) {
            if (common.block(listener).get("port") instanceof PodSettingsMerger.PerPod) {
                differing.add(listener + ".port");
            }
        }
        if (common.block("jetstream").get("store_dir") instanceof PodSettingsMerger.PerPod directories
                && directories.values().stream().anyMatch(d -> d.toString().startsWith("/"))) {
            differing.add("jetstream.store_dir");
        }
        return differing;
    }

    /** Replaces the name of the server with the pod name variable, except in route URLs. */
    private static Object withPodName(Object value, Pattern server) {
        if (value instanceof ConfBlock block) {
            var copy = new ConfBlock();
            block.forEach(
                    (key, inner) -> copy.put(key, key.equals("routes") ? inner : withPodName(inner, server), null));
            return copy;
        }
        if (value instanceof List<?> list) {
            return list.stream().map(i -> withPodName(i, server)).toList();
        }
        return value instanceof String text
                ? server.matcher(text).replaceAll(Matcher.quoteReplacement(POD_NAME))
                : value;
    }

    private String toYaml(ConfBlock conf) {
        // Converting the configuration fills the environment and the mounts, so it comes first.
        Map<String, @Nullable Object> config = configValues(conf);
        var values = new LinkedHashMap<String, Object>();
        values.put("# head", headerComment());
        values.put("fullnameOverride", release);
        values.put("container", containerValues());
        values.put("config", config);
        return YamlText.of(values);
    }

    private Map<String, @Nullable Object> configValues(ConfBlock conf) {
        var config = new LinkedHashMap<String, @Nullable Object>();
        var merge = new LinkedHashMap<String, Object>();
        addHost("", conf, merge);
        conf.forEach((name, value) -> {
            if (LISTENERS.contains(name) && value instanceof ConfBlock block && port(block) != null) {
                config.put(name, listenerValues(name, block));
            } else if (name.equals("jetstream") && value instanceof ConfBlock block) {
                config.put(name, jetStreamValues(block));
            } else if (!SET_BY_CHART.contains(name)) {
                addSetting(merge, "", name, value);
            }
        });
        config.put("nats", clientListenerValues(conf));
        config.put("monitor", monitorValues(conf.get("http_port")));
        config.put("merge", merge);
        if (cluster.access().operator() != null) {
            // Only the volume of the chart's resolver is wanted, not its configuration.
            config.put("resolver", Map.of("enabled", true));
            config.put("patch", removalPatch("/resolver"));
        }
        return config;
    }

    private Map<String, Object> containerValues() {
        var container = new LinkedHashMap<String, Object>();
        container.put("image", Map.of("tag", cluster.version() + "-alpine"));
        container.put("env", environment);
        // The image starts the server through a shell, which drops variables with other names (BusyBox, dash).
        if (!environment.keySet().stream().allMatch(name -> name.matches("\\w+"))) {
            container.put("merge", Map.of("command", List.of("nats-server")));
        }
        return container;
    }

    private Map<String, @Nullable Object> clientListenerValues(ConfBlock conf) {
        var values = new LinkedHashMap<String, @Nullable Object>();
        values.put("port", port(conf));
        if (conf.get("tls") instanceof ConfBlock tls) {
            values.put("tls", tlsValues("nats", tls));
        }
        return values;
    }

    private static Map<String, Object> monitorValues(@Nullable Object port) {
        var values = new LinkedHashMap<String, Object>();
        values.put("enabled", port != null);
        if (port instanceof Long number) {
            values.put("port", number);
        }
        return values;
    }

    /** Returns a JSON patch that removes a setting from the configuration that the chart generates. */
    private static List<Object> removalPatch(String path) {
        var operation = new LinkedHashMap<String, Object>();
        operation.put("op", "remove");
        operation.put("path", path);
        return List.of(operation);
    }

    private String headerComment() {
        boolean hasSecretVariables = environment.values().stream().anyMatch(Map.class::isInstance);
        Access.Operator operator = cluster.access().operator();
        boolean includesOperatorFile = operator != null && operator.include() != null;
        return "Made by stretchc for the Helm chart `nats` (2.14). Do not edit: change the topology and compile it.\n"
                + (hasSecretVariables
                        ? "Create the Secret `" + secretName("variables")
                                + "` with the variables under `container.env`.\n"
                        : "")
                + describeUrlVariables()
                + (mountedDirectories.isEmpty() ? "" : "Create the Secrets named under `tls` with the certificates.\n")
                + (includesOperatorFile ? """
                                Install with `--set-file 'configMap.merge.data.operator\\.conf=operator.conf'`, using the name of your
                                included file. Its resolver can store accounts in /data/resolver, where the chart mounts a volume.
                                """ : "")
                + CHART_LIMITATIONS;
    }

    /** The lists of URLs differ between the clusters of a super-cluster, so each file shows its own. */
    private String describeUrlVariables() {
        if (!cluster.isSuperCluster()) {
            return "";
        }
        var forms = new StringBuilder();
        BiConsumer<@Nullable String, List<?>> describe = (variable, addresses) -> {
            if (variable != null) {
                forms.append(variable + "='" + RouteAuthorization.urlListTemplate(addresses) + "'\n");
            }
        };
        describe.accept(RouteAuthorization.routesVariable(first), cluster.routesOf(first));
        cluster.gatewaysOf(first)
                .forEach(remote -> describe.accept(
                        RouteAuthorization.urlsVariable(first, remote), new GatewayUrls(cluster, first).of(remote)));
        return forms.toString();
    }

    private Map<String, @Nullable Object> listenerValues(String name, ConfBlock block) {
        var values = new LinkedHashMap<String, @Nullable Object>();
        values.put("enabled", true);
        values.put("port", port(block));
        if (name.equals("cluster")) {
            values.put("replicas", pods);
            values.put("noAdvertise", false);
        }
        if (block.get("tls") instanceof ConfBlock tls) {
            values.put("tls", tlsValues(name, tls));
        }
        Map<String, Object> merge = mergeValues(name, block, "host", "port", "tls");
        addHost(name + "_", block, merge);
        if (name.equals("leafnodes")) {
            merge.putIfAbsent("no_advertise", false); // The chart sets it to true.
        }
        values.put("merge", merge);
        return values;
    }

    /**
     * The certificate comes from a Kubernetes secret if the chart can mount one at its directory. Each directory can be
     * mounted only once.
     */
    private Map<String, Object> tlsValues(String listener, ConfBlock tls) {
        var values = new LinkedHashMap<String, Object>();
        values.put("enabled", true);
        Matcher files = CERT_AND_KEY.matcher(tls.get("cert_file") + " " + tls.get("key_file"));
        if (files.matches() && mountedDirectories.add(files.group(1))) {
            values.put("secretName", secretName(listener + "-tls"));
            values.put("dir", files.group(1));
            values.put("cert", files.group(2));
            values.put("key", files.group(3));
            values.put("merge", mergeValues(listener + "_tls", tls, "cert_file", "key_file"));
        } else {
            values.put("merge", mergeValues(listener + "_tls", tls));
        }
        return values;
    }

    /** Sizes are written as strings, because Helm would write a large number with an exponent. */
    private Map<String, Object> jetStreamValues(ConfBlock block) {
        String storeDirectory = String.valueOf(block.get("store_dir"));
        Object fileLimit = block.get("max_file_store");
        Object memoryLimit = block.get("max_memory_store");

        Map<String, Object> merge = mergeValues("jetstream", block, "store_dir", "max_file_store", "max_memory_store");
        if (storeDirectory.startsWith("/") && storeDirectory.contains(POD_NAME)) {
            addSetting(merge, "jetstream_", "store_dir", storeDirectory);
        }
        for (String limit : List.of("max_file_store", "max_memory_store")) {
            if (block.get(limit) instanceof PodSettingsMerger.PerPod perPod) {
                addSetting(merge, "jetstream_", limit, perPod);
            }
        }

        var fileStore = new LinkedHashMap<String, Object>();
        fileStore.put("dir", volumeDirectory(storeDirectory));
        if (fileLimit instanceof Long bytes) {
            fileStore.put("maxSize", bytes.toString());
        }
        var memoryStore = new LinkedHashMap<String, Object>();
        memoryStore.put("enabled", true);
        memoryStore.put("maxSize", memoryLimit instanceof Long bytes ? bytes.toString() : "");

        var values = new LinkedHashMap<String, Object>();
        values.put("enabled", true);
        values.put("fileStore", fileStore);
        values.put("memoryStore", memoryStore);
        values.put("merge", merge);
        if (fileLimit == null) {
            // The chart would set a limit; without one in the topology, nats-server is to choose it.
            values.put("patch", removalPatch("/max_file_store"));
        }
        return values;
    }

    /** Returns where the volume is mounted: the part of the store directory that is the same on all pods. */
    private static String volumeDirectory(String storeDirectory) {
        if (!storeDirectory.startsWith("/")) {
            return "/data";
        }
        return storeDirectory.contains(POD_NAME) ? storeDirectory.replaceFirst("/[^/]*\\$\\(.*", "") : storeDirectory;
    }

    /** Converts the settings of a block for a {@code merge} key, which the chart adds to its own configuration. */
    private Map<String, Object> mergeValues(String path, ConfBlock block, String... excluded) {
        var merge = new LinkedHashMap<String, Object>();
        block.forEach((name, value) -> {
            if (!List.of(excluded).contains(name)) {
                addSetting(merge, path + "_", name, value);
            }
        });
        return merge;
    }

    /** Adds a setting. The chart puts included files beside the configuration. */
    private void addSetting(Map<String, Object> merge, String path, String name, Object value) {
        if (name.equals("include")) {
            merge.put("$include", value.toString().replaceFirst("^(.*/)?", "./"));
        } else {
            merge.put(name, toChartValue(path + name, value));
        }
    }

    /**
     * Converts a value for the chart. One that differs between pods becomes a variable, because Kubernetes expands the
     * pod name only in the environment.
     */
    private Object toChartValue(String path, Object value) {
        if (value instanceof UnresolvedVariable variable) {
            String name = variable.variable();
            var secretKeyRef = new LinkedHashMap<String, Object>();
            secretKeyRef.put("name", secretName("variables"));
            secretKeyRef.put("key", name);
            environment.put(name, Map.of("valueFrom", Map.of("secretKeyRef", secretKeyRef)));
            return "<< $" + name + " >>";
        }
        if (value instanceof ConfBlock block) {
            return mergeValues(path, block);
        }
        if (value instanceof List<?> list) {
            return list.stream().map(i -> toChartValue(path, i)).toList();
        }
        if (value instanceof PodSettingsMerger.PerPod perPod) {
            String name = chooseVariableName(path, null);
            environment.put(name, "$" + name + "_" + POD_NAME);
            for (int pod = 0; pod < pods; pod++) {
                environment.put(
                        name + "_" + release + "-" + pod,
                        toLiteral(perPod.values().get(pod)));
            }
            return "<< $" + name + " >>";
        }
        if (!value.toString().contains(POD_NAME)) {
            return value;
        }
        String text = toLiteral(value);
        String name = chooseVariableName(path, text);
        environment.put(name, text);
        return "<< $" + name + " >>";
    }

    /** Returns a variable name that is unused, or that already has this value. */
    private String chooseVariableName(String path, @Nullable String text) {
        String stem = path.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]+", "_");
        String name = stem;
        for (int i = 2; environment.containsKey(name) && !environment.get(name).equals(text); i++) {
            name = stem + "_" + i;
        }
        return name;
    }

    private static String toLiteral(Object value) {
        return value instanceof String text ? ConfText.quoted(text) : value.toString();
    }

    /** Returns the name of a Kubernetes secret that the operator must create. */
    private String secretName(String purpose) {
        return first.cluster().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-") + "-" + purpose;
    }

    /** Adds the host that a block listens on, unless it is the wildcard address. */
    private void addHost(String path, ConfBlock block, Map<String, Object> merge) {
        Object host = block.get("host");
        if (host != null && !host.equals("0.0.0.0")) {
            addSetting(merge, path, "host", host);
        }
    }

    private static @Nullable Long port(ConfBlock block) {
        return block.get("port") instanceof Long port ? port : null;
    }
}
