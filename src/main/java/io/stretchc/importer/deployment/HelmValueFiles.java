package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Finds values of the official Helm chart, at the top of a document or below keys, and merges those of one release in
 * the order of their files.
 */
final class HelmValueFiles {
    /** How deep values are searched for inside other documents. */
    private static final int MAX_SEARCH_DEPTH = 6;

    private static final List<String> CONFIG_SECTIONS = List.of(
            "cluster", "jetstream", "nats", "merge", "patch", "monitor", "leafnodes", "websocket", "mqtt", "gateway",
            "resolver", "profiling");

    /** The values that tell two releases apart. */
    private static final List<String> IDENTITY =
            List.of("/fullnameOverride", "/nameOverride", "/statefulSet/name", "/config/serverNamePrefix");

    /** The keys under which Argo CD and k3s embed values as a string. */
    private static final List<String> EMBEDDING_KEYS = List.of("values", "valuesContent");

    /** The keys with which Argo CD, Flux and k3s add values from elsewhere. */
    private static final List<String> OTHER_VALUE_KEYS =
            List.of("parameters", "fileParameters", "valueFiles", "valuesFrom", "valuesFiles", "postRenderers", "set");

    /** A plain values file, which may be one of several for a release. */
    private record Layer(String file, JsonNode document) {}

    private final ReadContext context;
    private final ReleaseNaming naming;
    private final List<HelmRelease> releases = new ArrayList<>();
    private final List<Layer> namedLayers = new ArrayList<>();
    private final List<Layer> foundLayers = new ArrayList<>();

    HelmValueFiles(ReadContext context, ReleaseNaming naming) {
        this.context = context;
        this.naming = naming;
    }

    /**
     * Takes a document that is no other kind of deployment file, and returns whether it has values of the chart. One
     * that has none may still override those of another file.
     */
    boolean add(String file, JsonNode document, Deployments.Origin origin) throws ConfException {
        if (PodWorkload.isManifest(document)) {
            return addResource(file, document);
        }
        List<Layer> layers = origin == Deployments.Origin.NAMED_BY_USER ? namedLayers : foundLayers;
        boolean hasValues = !findValues(file, document, "", 0).isEmpty();
        if (!layers.isEmpty() && layers.get(layers.size() - 1).file().equals(file)) {
            if (hasValues || hasValues(layers.get(layers.size() - 1))) {
                context.addUnverified(
                        file,
                        "only the first YAML document was read, as by Helm 3, whereas Helm 4 merges them all",
                        "Put the values that are in use into one document.");
            }
        } else if (document.isObject()) {
            layers.add(new Layer(file, document));
        }
        return hasValues;
    }

    private boolean hasValues(Layer layer) throws ConfException {
        return !findValues(layer.file(), layer.document(), "", 0).isEmpty();
    }

    /** Adds the releases of a resource such as a HelmRelease of Flux or an Application of Argo CD. */
    private boolean addResource(String file, JsonNode resource) throws ConfException {
        Map<String, JsonNode> found = findValues(file, resource, "", 0);
        for (Map.Entry<String, JsonNode> values : found.entrySet()) {
            // The options of the release stand beside its values, or above them.
            String name = resource.at("/metadata/name").asText("");
            String target = resource.at("/spec/targetNamespace").asText("");
            boolean isFlux = resource.path("kind").asText().equals("HelmRelease");
            name = isFlux && !target.isEmpty() ? target + "-" + name : name;
            for (String path = values.getKey(); !path.isEmpty(); path = path.substring(0, path.lastIndexOf('/'))) {
                JsonNode options = path.equals(values.getKey()) ? MissingNode.getInstance() : resource.at(path);
                name = options.path("releaseName").asText(name);
                OTHER_VALUE_KEYS.stream()
                        .filter(key -> !options.path(key).isEmpty())
                        .forEach(key -> context.addUnverified(
                                file, Messages.format("`%s` may change the values, and was not read", key), HelmChart.RENDER_FIX));
            }
            String namespace = resource.at("/spec/destination/namespace")
                    .asText(target.isEmpty() && isFlux ? resource.at("/metadata/namespace").asText() : target);
            releases.add(naming.toRelease(
                    new HelmRelease(file, values.getValue(), HelmRelease.CHART_NAME, name, namespace), context));
        }
        return !found.isEmpty();
    }

    /** Returns the values in a document by their JSON pointers. */
    private Map<String, JsonNode> findValues(String file, JsonNode node, String path, int depth) throws ConfException {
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
            found.putAll(findValues(file, node.get(i), path + "/" + i, depth + 1));
        }
        for (Map.Entry<String, JsonNode> entry : node.properties()) {
            String inner = path + "/" + entry.getKey().replace("~", "~0").replace("/", "~1");
            found.putAll(findValues(file, parseIfEmbedded(file, entry.getKey(), entry.getValue()), inner, depth + 1));
        }
        return found;
    }

    private JsonNode parseIfEmbedded(String file, String key, JsonNode value) throws ConfException {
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

    /** Returns whether a file that the user named was merged into a release, or will be. */
    boolean isLayerOfRelease(String file) throws ConfException {
        for (Layer layer : namedLayers) {
            if (hasValues(layer)) {
                return namedLayers.stream().anyMatch(other -> other.file().equals(file));
            }
        }
        return false;
    }

    /** Returns all releases. In a directory, nothing tells the order of files, so each is a release of its own. */
    List<HelmRelease> findReleases() throws ConfException {
        var all = new ArrayList<>(releases);
        for (List<Layer> layers : separateReleases(namedLayers)) {
            all.addAll(merge(layers));
        }
        for (Layer layer : foundLayers) {
            all.addAll(merge(List.of(layer)));
            reportUnmergedLayer(layer);
        }
        return all;
    }

    /** A file that names no pods of its own probably overrides the values beside it. */
    private void reportUnmergedLayer(Layer layer) throws ConfException {
        String name = FilePaths.nameOf(layer.file());
        Collection<JsonNode> values = findValues(layer.file(), layer.document(), "", 0).values();
        boolean mayOverride = values.isEmpty()
                ? name.contains("values")
                : values.stream().allMatch(found -> identityOf(found).isEmpty());
        if (!mayOverride || name.matches("values\\.ya?ml")) {
            return;
        }
        for (Layer other : foundLayers) {
            boolean isBeside = !other.file().equals(layer.file())
                    && FilePaths.directoryOf(other.file()).equals(FilePaths.directoryOf(layer.file()));
            if (isBeside && hasValues(other)) {
                context.addUnverified(
                        layer.file(),
                        Messages.format("it may override `%s`, but was not merged into it", other.file()),
                        "Pass the files that are in use, in the order of `helm -f`.");
            }
        }
    }

    private static String identityOf(JsonNode values) {
        return IDENTITY.stream().map(path -> values.at(path).asText("")).collect(Collectors.joining());
    }

    /**
     * Files that give the pods different names are different releases, and share the files that give none. But a file
     * that renames the release of the first file, without enabling a cluster itself, only overrides it.
     */
    private List<List<Layer>> separateReleases(List<Layer> layers) throws ConfException {
        var identities = new LinkedHashMap<Layer, String>();
        var paths = new LinkedHashSet<String>();
        for (Layer layer : layers) {
            paths.addAll(findValues(layer.file(), layer.document(), "", 0).keySet());
        }
        boolean laterEnablesCluster = false;
        for (Layer layer : layers) {
            for (JsonNode values : paths.stream().map(layer.document()::at).toList()) {
                String identity = identityOf(values);
                if (!identity.isEmpty()) {
                    laterEnablesCluster |= !identities.isEmpty() && values.at("/config/cluster/enabled").asBoolean();
                    identities.put(layer, identity);
                }
            }
        }
        List<String> distinct = identities.values().stream().distinct().toList();
        if (distinct.size() < 2 || (identities.containsKey(layers.get(0)) && !laterEnablesCluster)) {
            return List.of(layers);
        }
        return distinct.stream()
                .map(identity -> layers.stream()
                        .filter(layer -> identities.getOrDefault(layer, identity).equals(identity))
                        .toList())
                .toList();
    }

    private List<HelmRelease> merge(List<Layer> given) throws ConfException {
        if (given.isEmpty()) {
            return List.of();
        }
        String file = given.get(given.size() - 1).file();
        ParentChart parent = ParentChart.beside(given.get(0).file(), context);
        var layers = new ArrayList<>(given);
        if (given.stream().noneMatch(layer -> layer.file().equals(parent.valuesFile()))) {
            parent.values().ifPresent(values -> layers.add(0, new Layer(parent.valuesFile(), values)));
        }
        ObjectNode merged = JsonNodeFactory.instance.objectNode();
        layers.forEach(layer -> ChartValues.merge(merged, layer.document()));
        var result = new ArrayList<HelmRelease>();
        for (Map.Entry<String, JsonNode> values : findValues(file, merged, "", 0).entrySet()) {
            if (values.getValue().path("enabled").isBoolean() && !values.getValue().get("enabled").asBoolean()) {
                context.addUnverified(
                        file,
                        "the values have `enabled: false`, so the parent chart may not install these servers",
                        HelmChart.RENDER_FIX);
            }
            String chartName = parent.chartNameAt(values.getKey());
            result.add(naming.toRelease(new HelmRelease(file, values.getValue(), chartName, "", ""), context));
        }
        if (!result.isEmpty() && layers.size() > 1) {
            List<String> files = layers.stream().map(Layer::file).toList();
            context.addNote("Merged the Helm values " + Messages.quoteAll(files) + ", in this order.");
        }
        return result;
    }
}
