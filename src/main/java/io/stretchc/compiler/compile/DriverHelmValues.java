package io.stretchc.compiler.compile;

import static io.stretchc.compiler.compile.PodLayout.object;

import io.stretchc.compiler.conf.YamlText;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.compiler.resolve.Workload;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.KubernetesSettings;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.Password;
import io.stretchc.language.topology.UserSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Generates the values of the official NATS Helm chart (2.14) for the Kubernetes driver. They describe only the pods, and
 * leave the chart's own configuration file alone: the reloader of a running release would apply any change of it.
 *
 * <p>Helm replaces lists, so the values set none that a user may have too. They keep their items under {@code stretchc},
 * and let the chart's {@code $tplYamlSpread} append them.
 */
public final class DriverHelmValues {
    /** Lame duck mode takes two minutes by default. The rest is for the server's shutdown. */
    private static final int GRACE_PERIOD_SECONDS = 150;

    /** A nats-box with contexts of its own has its own credentials, which variables would override. */
    private static final String BOX_LOGIN_TEMPLATE = """
            {{ $box := .Values.natsBox }}
            {{ if and (eq (len $box.contexts) 1) (not (dig "default" "merge" true $box.contexts)) }}
            env: {{ merge dict ($box.container.env | default dict) .Values.stretchc.boxLogin | toJson }}
            {{ end }}
            """;

    private final ClusterModel cluster;
    private final KubernetesSettings kubernetes;
    private final String release;
    private final List<ServerModel> servers;
    private final ServerModel first;
    private final PodLayout layout;

    private DriverHelmValues(
            ResolvedTopology topology, ClusterModel cluster, String release, List<ServerModel> servers) {
        this.cluster = cluster;
        this.kubernetes = topology.source().lifecycle().kubernetes();
        this.release = release;
        this.servers = servers;
        this.first = servers.get(0);
        this.layout = PodLayout.of(topology, first);
    }

    /** Returns whether the driver operates a cluster: the backbone, or either of two mirrored clusters. */
    public static boolean areUsedBy(ResolvedTopology topology, ClusterModel cluster) {
        return topology.source().lifecycle().kind() == Lifecycle.Kind.KUBERNETES
                && (topology.isMirrored() || cluster.equals(topology.backbone()));
    }

    /** Returns one file for each release. Validation has ensured that its servers have the same ports and store. */
    public static List<ConfigFile> of(ResolvedTopology topology, ClusterModel cluster) {
        Map<String, List<ServerModel>> releases = cluster.servers().stream()
                .collect(Collectors.groupingBy(
                        server -> Workload.of(server).statefulSet(), LinkedHashMap::new, Collectors.toList()));
        return releases.entrySet().stream()
                .map(release -> new ConfigFile(
                        cluster.directory() + "/helm/" + release.getKey() + ".yaml",
                        new DriverHelmValues(topology, cluster, release.getKey(), release.getValue()).toYaml()))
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
                                "appendVolume", append("podTemplate", "patch", "volume")),
                "container", containerValues(),
                "config", configValues(),
                "podDisruptionBudget",
                        ownsBudget()
                                ? Map.of("appendSelector", append("podDisruptionBudget", "patch", "budgetSelector"))
                                : Map.of("enabled", false),
                "natsBox", Map.of("container", Map.of("addLogin", spread(BOX_LOGIN_TEMPLATE))),
                "stretchc",
                        object(
                                "volume", patch("add", "/spec/volumes/-", layout.volume()),
                                "volumeMount", patch("add", "/volumeMounts/-", PodLayout.volumeMount()),
                                "variables", layout.variablesSource(),
                                "budgetSelector", patch("replace", "/spec/selector", budgetSelector()),
                                "boxLogin", boxLogin())));
    }

    /** Kubernetes refuses to evict a pod that has two budgets, so the first release of a namespace has the only one. */
    private boolean ownsBudget() {
        return cluster.servers().stream()
                .filter(this::sharesNamespace)
                .findFirst()
                .orElseThrow()
                .equals(first);
    }

    private boolean sharesNamespace(ServerModel server) {
        return kubernetes.targetOf(server.declaredSite()).isSameNamespace(kubernetes.targetOf(first.declaredSite()));
    }

    /** Selects the pods by a label that they all have, so that the budget needs no restart. */
    private Map<String, Object> budgetSelector() {
        List<String> pods = cluster.all()
                .filter(this::sharesNamespace)
                .map(server -> Workload.of(server).pod())
                .distinct()
                .toList();
        return Map.of(
                "matchExpressions",
                List.of(object("key", "statefulset.kubernetes.io/pod-name", "operator", "In", "values", pods)));
    }

    /** Returns the variables with which nats-box, and so {@code helm test}, connects as an unrestricted application. */
    private Map<String, Object> boxLogin() {
        for (AccountSpec account : cluster.access().accounts()) {
            for (UserSpec user : account.users()) {
                boolean isUnrestricted = user.permissions() == null && account.defaultPermissions() == null;
                if (!account.system()
                        && isUnrestricted
                        && user.user() != null
                        && user.password() instanceof Password.Environment password) {
                    return boxLogin(user.user(), password.variable());
                }
            }
        }
        return Map.of();
    }

    /** The chart's own URL has neither the port nor a name that the certificates must have. */
    private Map<String, Object> boxLogin(String user, String passwordVariable) {
        Map<String, Object> key = object("name", layout.variablesSecret(), "key", passwordVariable, "optional", true);
        return object(
                "NATS_URL", servers.stream().map(cluster::clientUrl).collect(Collectors.joining(",")),
                "NATS_USER", user,
                "NATS_PASSWORD", Map.of("valueFrom", Map.of("secretKeyRef", key)));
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

    private static Map<String, Object> patch(String operation, String path, Object value) {
        return object("op", operation, "path", path, "value", value);
    }

    /**
     * Returns the value that appends an item to a list beside it. Its key must sort before that of the list: the chart
     * then expands the templates in the user's items afterwards.
     */
    private static Map<String, Object> append(String parent, String list, String item) {
        return spread("%2$s: {{ append (.Values.%1$s.%2$s | default list) .Values.stretchc.%3$s | uniq | toJson }}"
                .formatted(parent, list, item));
    }

    private static Map<String, Object> spread(String template) {
        return Map.of("$tplYamlSpread", template);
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
        fields.put("appendVariables", append("container.merge", "envFrom", "variables"));
        container.put("merge", fields);
        container.put("appendVolumeMount", append("container", "patch", "volumeMount"));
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
