package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;

/** A Kubernetes manifest that creates pods. */
record PodWorkload(String file, JsonNode manifest) {
    static final Set<String> KINDS = Set.of("StatefulSet", "Deployment", "ReplicaSet", "DaemonSet", "Pod");

    /** Returns whether a document is a Kubernetes manifest of any kind. */
    static boolean isManifest(JsonNode document) {
        return document.has("apiVersion") && document.has("kind");
    }

    String kind() {
        return manifest.path("kind").asText();
    }

    String name() {
        return manifest.at("/metadata/name").asText("nats");
    }

    /** Returns the namespace; empty if the manifest leaves it to the command that applies it. */
    String namespace() {
        return manifest.at("/metadata/namespace").asText();
    }

    /** Returns the {@code metadata} and {@code spec} of the pods. */
    JsonNode pod() {
        return kind().equals("Pod") ? manifest : manifest.at("/spec/template");
    }

    /** Returns whether the names of the pods follow from the manifest. Kubernetes gives other pods a random suffix. */
    boolean hasStableNames() {
        return kind().equals("StatefulSet") || kind().equals("Pod");
    }

    /** Returns the containers that run nats-server, or else those that seem to. */
    List<JsonNode> serverContainers() {
        List<JsonNode> containers = pod().at("/spec/containers").valueStream().toList();
        List<JsonNode> servers =
                containers.stream().filter(c -> describe(c).isServer()).toList();
        return servers.isEmpty()
                ? containers.stream().filter(c -> describe(c).resemblesServer()).toList()
                : servers;
    }

    /** Kubernetes treats an empty command or list of arguments like none. */
    static ServerContainer describe(JsonNode container) {
        return new ServerContainer(
                container.path("name").asText(),
                container.path("image").asText(),
                container.path("command").isEmpty() ? null : ServerContainer.wordsOf(container.path("command")),
                container.path("args").isEmpty() ? null : ServerContainer.wordsOf(container.path("args")));
    }
}
