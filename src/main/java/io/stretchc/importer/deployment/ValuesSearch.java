package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.conf.ConfException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds values of the official Helm chart in the documents of a file, at their top or below keys. */
record ValuesSearch(String file, ReadContext context) {
    /** How deep values are searched for inside other documents. */
    private static final int MAX_SEARCH_DEPTH = 6;

    private static final List<String> CONFIG_SECTIONS = List.of(
            "cluster",
            "jetstream",
            "nats",
            "merge",
            "patch",
            "monitor",
            "leafnodes",
            "websocket",
            "mqtt",
            "gateway",
            "resolver",
            "profiling");

    /** The keys under which Argo CD and k3s embed values as a string. */
    private static final List<String> EMBEDDING_KEYS = List.of("values", "valuesContent");

    /** Returns the values in a document by their JSON pointers. */
    Map<String, JsonNode> find(JsonNode document) throws ConfException {
        return find(document, "", 0);
    }

    private Map<String, JsonNode> find(JsonNode node, String path, int depth) throws ConfException {
        if (looksLikeValues(node)) {
            return Map.of(path, node);
        }
        if (node.has("natsbox")
                || node.at("/nats/jetstream/memStorage").isObject()
                || node.at("/nats/image").isValueNode()) {
            throw new ConfException(
                    file, "values of this older Helm chart are not supported\n\n" + HelmChart.RENDER_FIX);
        }
        var found = new LinkedHashMap<String, JsonNode>();
        if (depth == MAX_SEARCH_DEPTH) {
            return found;
        }
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            found.putAll(find(node.get(i), path + "/" + i, depth + 1));
        }
        for (Map.Entry<String, JsonNode> entry : node.properties()) {
            String inner = path + "/" + entry.getKey().replace("~", "~0").replace("/", "~1");
            found.putAll(find(parseIfEmbedded(entry.getKey(), entry.getValue()), inner, depth + 1));
        }
        return found;
    }

    private JsonNode parseIfEmbedded(String key, JsonNode value) throws ConfException {
        if (!EMBEDDING_KEYS.contains(key) || !value.asText().contains("config:")) {
            return value;
        }
        List<JsonNode> documents = DeploymentYaml.read(file, value.asText(), DeploymentYaml.Dialect.KUBERNETES);
        context.countExpansion(documents.toString(), file);
        return documents.isEmpty() ? value : documents.get(0);
    }

    private static boolean looksLikeValues(JsonNode node) {
        JsonNode config = node.path("config");
        return CONFIG_SECTIONS.stream().anyMatch(section -> config.path(section).isContainerNode())
                || config.has("serverNamePrefix")
                || node.path("natsBox").isObject();
    }
}
