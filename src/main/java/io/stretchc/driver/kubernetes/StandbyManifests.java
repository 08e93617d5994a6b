package io.stretchc.driver.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.compiler.resolve.Workload;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Creates the objects of an arbiter or stand-in: a StatefulSet of one pod with a claim, and a headless Service. The pod
 * has the variables, certificates, resources, other containers and labels of a release. It does not match the release's
 * selector, so that its Service sends no clients there. The disruption budget selects it by name.
 *
 * @param release the StatefulSet to model it on
 */
record StandbyManifests(ServerModel server, PodLayout layout, StatefulSet release, String image) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String NAME_LABEL = "stretchc.io/standby";

    /** The part of the official chart's selector that network policies rarely use. */
    private static final String COMPONENT_LABEL = "app.kubernetes.io/component";

    /** The chart's ConfigMap is not needed, and exists only in the namespace of its release. */
    private static final String CHART_VOLUME = "config";

    private static final Set<String> REPLACED_VOLUMES = Set.of(CHART_VOLUME, PodLayout.VOLUME);

    /** As in the chart. The full check would fail for as long as one stream of a lost server cannot be repaired. */
    private static final String HEALTH_CHECK = "/healthz?js-server-only=true";

    JsonNode toList() {
        ObjectNode list = JSON.createObjectNode().put("apiVersion", "v1").put("kind", "List");
        list.putArray("items").add(service()).add(statefulSet());
        return list;
    }

    private String name() {
        return Workload.of(server).statefulSet();
    }

    private ObjectNode labels() {
        ObjectNode labels = JSON.valueToTree(ServersSecret.LABELS);
        return labels.put(NAME_LABEL, name());
    }

    private ObjectNode podLabels() {
        ObjectNode labels = JSON.createObjectNode();
        release.json().at("/spec/template/metadata/labels").forEachEntry(labels::set);
        JsonNode selector = release.json().at("/spec/selector/matchLabels");
        if (selector.has(COMPONENT_LABEL)) {
            labels.put(COMPONENT_LABEL, "standby");
        } else {
            selector.forEachEntry((key, value) -> labels.remove(key));
        }
        return labels.setAll(labels());
    }

    private ObjectNode newObject(String apiVersion, String kind) {
        ObjectNode object =
                JSON.createObjectNode().put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata").put("name", name()).set("labels", labels());
        return object;
    }

    /** Without a protocol, a service mesh waits for the client to speak first, which no NATS client does. */
    private ObjectNode service() {
        ObjectNode service = newObject("v1", "Service");
        ObjectNode spec = service.putObject("spec").put("clusterIP", "None").put("publishNotReadyAddresses", true);
        spec.set("selector", labels());
        ArrayNode ports = spec.putArray("ports");
        server.ports()
                .byPurpose()
                .forEach((purpose, port) ->
                        ports.addObject().put("name", purpose).put("port", port).put("appProtocol", "tcp"));
        return service;
    }

    private ObjectNode statefulSet() {
        ObjectNode set = newObject("apps/v1", "StatefulSet");
        ObjectNode spec = set.putObject("spec")
                .put("replicas", 1)
                .put("serviceName", name())
                .put("podManagementPolicy", "Parallel");
        spec.putObject("updateStrategy").put("type", "OnDelete");
        spec.putObject("selector").set("matchLabels", labels());
        ObjectNode template = spec.putObject("template");
        ObjectNode metadata = template.putObject("metadata");
        metadata.set("labels", podLabels());
        JsonNode annotations = release.json().at("/spec/template/metadata/annotations");
        if (annotations.isObject()) {
            metadata.set("annotations", annotations);
        }
        template.set("spec", podSpec());
        ArrayNode claims = spec.putArray("volumeClaimTemplates");
        for (JsonNode claim : release.json().at("/spec/volumeClaimTemplates")) {
            ObjectNode copy = claims.addObject();
            copy.putObject("metadata").set("name", claim.at("/metadata/name"));
            copy.set("spec", claim.path("spec"));
        }
        return set;
    }

    /** Rules that keep the pods of the release apart could leave no node for this one. */
    private ObjectNode podSpec() {
        ObjectNode spec = release.template().spec().deepCopy();
        spec.remove("topologySpreadConstraints");
        if (spec.path("affinity") instanceof ObjectNode affinity) {
            affinity.remove("podAntiAffinity");
        }
        ArrayNode containers = spec.putArray("containers").add(container());
        release.template()
                .spec()
                .path("containers")
                .valueStream()
                .filter(other -> !other.path("name").asText().equals(PodLayout.CONTAINER))
                .filter(other ->
                        !other.path("volumeMounts").findValuesAsText("name").contains(CHART_VOLUME))
                .forEach(containers::add);
        spec.set("volumes", replaceVolume(spec.path("volumes"), layout.volume()));
        return spec;
    }

    /**
     * The chart's probes would restart the container while there is no meta leader, which is when a standby server is
     * needed. Readiness holds up nothing but evictions: neither the Service nor the driver waits for it.
     */
    private ObjectNode container() {
        ObjectNode container = release.template().container().deepCopy();
        container.remove(List.of("startupProbe", "readinessProbe", "livenessProbe", "ports"));
        container.set("readinessProbe", readinessProbe());
        container.setAll(JSON.<ObjectNode>valueToTree(layout.containerFields()));
        if (!release.template().importsVariablesOf(layout.variablesSecret())) {
            container.withArrayProperty("envFrom").add(JSON.<JsonNode>valueToTree(layout.variablesSource()));
        }
        container.set("volumeMounts", replaceVolume(container.path("volumeMounts"), PodLayout.volumeMount()));
        return container.put("image", image);
    }

    /** Without a monitoring port, it shows only that the server accepts connections. */
    private ObjectNode readinessProbe() {
        ObjectNode probe = JSON.createObjectNode().put("periodSeconds", 5).put("timeoutSeconds", 5);
        Integer port = server.ports().monitor();
        if (port == null) {
            probe.putObject("tcpSocket").put("port", server.ports().client());
        } else {
            String basePath = Objects.requireNonNullElse(server.monitoring().basePath(), "");
            probe.putObject("httpGet")
                    .put("path", ("/" + basePath + HEALTH_CHECK).replaceAll("/+", "/"))
                    .put("port", port);
        }
        return probe;
    }

    private static ArrayNode replaceVolume(JsonNode list, Map<String, Object> own) {
        ArrayNode replaced = JSON.createArrayNode();
        list.valueStream()
                .filter(item -> !REPLACED_VOLUMES.contains(item.path("name").asText()))
                .forEach(replaced::add);
        return replaced.add(JSON.<JsonNode>valueToTree(own));
    }
}
