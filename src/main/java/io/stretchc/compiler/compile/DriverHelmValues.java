package io.stretchc.compiler.compile;

import static io.stretchc.compiler.compile.PodLayout.object;

import io.stretchc.compiler.conf.YamlText;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.compiler.resolve.Workload;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Generates the values of the official NATS Helm chart (2.14) for the Kubernetes driver. They describe only the pods, and
 * leave the chart's own configuration file alone: the reloader of a running release would apply any change of it.
 */
public final class DriverHelmValues {
    /** Lame duck mode takes two minutes by default. The rest is for the server's shutdown. */
    private static final int GRACE_PERIOD_SECONDS = 150;

    private final ClusterModel cluster;
    private final String release;
    private final List<ServerModel> servers;
    private final ServerModel first;
    private final PodLayout layout;

    private DriverHelmValues(ClusterModel cluster, String release, List<ServerModel> servers) {
        this.cluster = cluster;
        this.release = release;
        this.servers = servers;
        this.first = servers.get(0);
        this.layout = new PodLayout(cluster.name(), Objects.requireNonNull(first.declaredSite()));
    }

    /** Returns one file for each release. Validation has ensured that its servers have the same ports and store. */
    public static List<ConfigFile> of(ClusterModel cluster) {
        Map<String, List<ServerModel>> releases = cluster.servers().stream()
                .collect(Collectors.groupingBy(
                        server -> Workload.of(server).statefulSet(), LinkedHashMap::new, Collectors.toList()));
        return releases.entrySet().stream()
                .map(release -> new ConfigFile(
                        cluster.directory() + "/helm/" + release.getKey() + ".yaml",
                        new DriverHelmValues(cluster, release.getKey(), release.getValue()).toYaml()))
                .toList();
    }

    private String toYaml() {
        return YamlText.of(object(
                "# head", headerComment(),
                "fullnameOverride", release,
                "reloader", Map.of("enabled", false),
                "statefulSet", Map.of("merge", Map.of("spec", Map.of("updateStrategy", onDelete()))),
                "podTemplate",
                        object(
                                "merge", Map.of("spec", Map.of("terminationGracePeriodSeconds", GRACE_PERIOD_SECONDS)),
                                "patch", append("/spec/volumes", layout.volume())),
                "container", containerValues(),
                "config", configValues()));
    }

    private String headerComment() {
        return """
                Made by stretchc for the Helm chart `nats` (2.14). Do not edit: change the topology and compile it.
                Pass this file to Helm after your own values, which size the volume and may mount certificates.
                The pods wait until `stretchc apply` writes their configurations to the Secret `%s`.
                They read variables from the Secret `%s`, and have the files of `%s` in %s.""".formatted(
                        layout.serversSecret(), layout.variablesSecret(), layout.filesSecret(), PodLayout.DIRECTORY);
    }

    /** A running release has default settings for rolling updates, which Kubernetes rejects beside this strategy. */
    private static Map<String, @Nullable Object> onDelete() {
        var strategy = new LinkedHashMap<String, @Nullable Object>();
        strategy.put("type", "OnDelete");
        strategy.put("rollingUpdate", null);
        return strategy;
    }

    private static List<Object> append(String path, Object value) {
        return List.of(object("op", "add", "path", path + "/-", "value", value));
    }

    private Map<String, Object> containerValues() {
        var container = new LinkedHashMap<String, Object>();
        if (cluster.version() != null) {
            container.put("image", Map.of("tag", cluster.version() + "-alpine"));
        }
        Map<String, Object> fields = layout.containerFields();
        String basePath = first.monitoring().basePath();
        if (basePath != null) {
            String health = basePath.replaceFirst("/$", "") + "/healthz";
            fields.put("startupProbe", probe(health));
            fields.put("readinessProbe", probe(health + "?js-server-only=true"));
            fields.put("livenessProbe", probe(health + "?js-enabled-only=true"));
        }
        container.put("merge", fields);
        container.put("patch", append("/volumeMounts", PodLayout.volumeMount()));
        return container;
    }

    private static Map<String, Object> probe(String path) {
        return Map.of("httpGet", Map.of("path", path));
    }

    /** The chart derives the ports of the pods and Services, the number of pods and their volume from these values. */
    private Map<String, Object> configValues() {
        int pods = servers.stream()
                        .mapToInt(server -> Workload.of(server).ordinal())
                        .max()
                        .orElseThrow()
                + 1;
        var config = new LinkedHashMap<String, Object>();
        first.ports().byPurpose().forEach((purpose, port) -> {
            Map<String, Object> listener =
                    purpose.equals("client") ? object("port", port) : object("enabled", true, "port", port);
            if (purpose.equals("cluster")) {
                listener.put("replicas", pods);
            }
            config.put(listenerName(purpose), listener);
        });
        config.put("jetstream", object("enabled", true, "fileStore", Map.of("dir", first.storeDir())));
        return config;
    }

    /** Returns the chart's name of the listener for a port of the topology. */
    private static String listenerName(String purpose) {
        return switch (purpose) {
            case "client" -> "nats";
            case "leaf" -> "leafnodes";
            default -> purpose;
        };
    }
}
