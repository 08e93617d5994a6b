package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.conf.ConfException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Reproduces the manifests that the official NATS Helm chart (1.0 to 2.14) renders for a release, as far as they affect
 * its servers: the ConfigMap, the StatefulSet, and {@code extraResources}.
 */
final class HelmChart {
    static final String RENDER_FIX = "Import the output of `helm template` or `helm get manifest`.";
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final HelmRelease release;
    private final JsonNode values;
    private final ReadContext context;
    private final ChartOverrides overrides;

    private HelmChart(HelmRelease release, JsonNode values, ReadContext context) {
        this.release = release;
        this.values = values;
        this.context = context;
        this.overrides = new ChartOverrides(release.file(), context);
    }

    static List<JsonNode> render(HelmRelease release, ReadContext context) throws ConfException {
        ObjectNode values = ChartValues.withDefaults(release.values());
        setDefaultName(values, "statefulSet", release.fullName());
        setDefaultName(values, "service", release.fullName());
        setDefaultName(values, "headlessService", release.fullName() + "-headless");
        setDefaultName(values, "configMap", release.fullName() + "-config");
        var chart = new HelmChart(release, new ChartTemplates(release, values, context).evaluate(), context);
        var manifests = new ArrayList<>(List.of(chart.configMap(), chart.statefulSet()));
        chart.values.path("extraResources").forEach(manifests::add);
        return manifests;
    }

    private static void setDefaultName(ObjectNode values, String resource, String name) {
        ObjectNode section = values.get(resource) instanceof ObjectNode given ? given : values.putObject(resource);
        if (!ChartValues.isTrue(section.path("name"))) {
            section.put("name", name);
        }
    }

    private String nameOf(String resource) {
        return ChartValues.printOr(values.path(resource).path("name"), release.fullName());
    }

    private ObjectNode manifest(String kind, String resource) {
        ObjectNode manifest = JSON.objectNode().put("kind", kind);
        manifest.putObject("metadata").put("name", nameOf(resource)).put("namespace", release.effectiveNamespace());
        return manifest;
    }

    private JsonNode configMap() throws ConfException {
        ObjectNode manifest = manifest(KubernetesData.CONFIG_MAP, "configMap");
        var configuration = new ChartConfiguration(values, nameOf("statefulSet"), podDomain(), overrides);
        manifest.putObject("data").put("nats.conf", configuration.render());
        return overrides.applyToManifest(manifest, values.path("configMap"));
    }

    private String podDomain() {
        JsonNode cluster = values.at("/config/cluster");
        if (!ChartConfiguration.isEnabled(cluster) || !ChartValues.isTrue(cluster.at("/routeURLs/useFQDN"))) {
            return nameOf("headlessService");
        }
        String namespace = release.effectiveNamespace();
        if (namespace.isEmpty()) {
            context.addUnverified(
                    release.file(),
                    "the routes contain the namespace, which the values do not state, so `default` was assumed",
                    "Add `namespaceOverride` to the values, and import again.");
        }
        return nameOf("headlessService") + "." + (namespace.isEmpty() ? "default" : namespace) + ".svc."
                + ChartValues.print(cluster.at("/routeURLs/k8sClusterDomain"));
    }

    private JsonNode statefulSet() throws ConfException {
        ObjectNode manifest = manifest("StatefulSet", "statefulSet");
        JsonNode cluster = values.at("/config/cluster");
        ObjectNode spec = manifest.putObject("spec");
        spec.set("replicas", ChartConfiguration.isEnabled(cluster) ? cluster.get("replicas") : JSON.numberNode(1));
        spec.set("template", podTemplate());
        return overrides.applyToManifest(manifest, values.path("statefulSet"));
    }

    private JsonNode podTemplate() throws ConfException {
        ObjectNode template = JSON.objectNode();
        template.putObject("metadata").putObject("labels");
        ObjectNode spec = template.putObject("spec");
        spec.putArray("containers").add(container());
        ArrayNode volumes = spec.putArray("volumes");
        volumes.addObject().put("name", "config").putObject("configMap").put("name", nameOf("configMap"));
        volumes.addObject().put("name", "pid");
        return overrides.applyToManifest(template, values.path("podTemplate"));
    }

    private JsonNode container() throws ConfException {
        JsonNode section = values.path("container");
        ObjectNode container = JSON.objectNode().put("name", "nats").put("image", image(section.path("image")));
        container.putArray("args").add("--config").add("/etc/nats-config/nats.conf");
        ArrayNode variables = container.putArray("env");
        variables
                .addObject()
                .put("name", "POD_NAME")
                .withObject("/valueFrom/fieldRef")
                .put("fieldPath", "metadata.name");
        JsonNode prefix = values.at("/config/serverNamePrefix");
        if (!prefix.isTextual()) {
            context.addUnverified(
                    release.file(),
                    "`config.serverNamePrefix` is not a string, so the chart puts an error text into the server names",
                    "Write the value in quotes.");
        }
        variables.addObject().put("name", "SERVER_NAME").put("value", prefix.asText("") + "$(POD_NAME)");
        var sorted = new TreeMap<String, JsonNode>();
        section.path("env").forEachEntry(sorted::put);
        sorted.forEach((name, value) -> {
            if (value instanceof ObjectNode reference) {
                variables.add(reference.deepCopy().put("name", name));
            } else if (!value.isNull()) {
                variables.addObject().put("name", name).set("value", value);
            }
        });
        ArrayNode mounts = container.putArray("volumeMounts");
        mounts.addObject().put("name", "config").put("mountPath", "/etc/nats-config");
        mounts.addObject().put("name", "pid").put("mountPath", "/var/run/nats");
        return overrides.applyToManifest(container, section);
    }

    /** The default tag depends on the version of the chart, which the values do not state. */
    private String image(JsonNode image) {
        String registry =
                ChartValues.printOr(image.path("registry"), ChartValues.print(values.at("/global/image/registry")));
        String repository = (registry.isEmpty() ? "" : registry + "/") + ChartValues.print(image.path("repository"));
        String tag =
                ChartValues.isTrue(image.path("digest")) ? "alpine" : ChartValues.printOr(image.path("tag"), "alpine");
        return ChartValues.printOr(image.path("fullImageName"), repository + ":" + tag);
    }
}
