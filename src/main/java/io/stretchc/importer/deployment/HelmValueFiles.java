package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Collects values of the official Helm chart, and merges those of one release in the order of their files. */
final class HelmValueFiles {
    /** The values that tell two releases apart. */
    private static final List<String> IDENTITY =
            List.of("/fullnameOverride", "/nameOverride", "/statefulSet/name", "/config/serverNamePrefix");

    private static final Pattern LIST_INDEX = Pattern.compile("/\\d+(/|$)");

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
            List<HelmRelease> found = new HelmResource(file, document, context).findReleases();
            found.forEach(release -> releases.add(naming.toRelease(release, context)));
            return !found.isEmpty();
        }
        List<Layer> layers = origin == Deployments.Origin.NAMED_BY_USER ? namedLayers : foundLayers;
        boolean hasValues = hasValues(new Layer(file, document));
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

    private Map<String, JsonNode> findValues(Layer layer) throws ConfException {
        return new ValuesSearch(layer.file(), context).find(layer.document());
    }

    private boolean hasValues(Layer layer) throws ConfException {
        return !findValues(layer).isEmpty();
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
        Collection<JsonNode> values = findValues(layer).values();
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

    private static String gatewayOf(JsonNode values) {
        return values.at("/config/gateway/merge/name").asText("");
    }

    private static String identityOf(JsonNode values) {
        return IDENTITY.stream().map(path -> values.at(path).asText("")).collect(Collectors.joining());
    }

    /**
     * Files that give the pods or the gateway different names are different releases, and share the files that give none. But a file
     * that renames the release of the first file, without enabling a cluster itself, only overrides it.
     */
    private List<List<Layer>> separateReleases(List<Layer> layers) throws ConfException {
        var identities = new LinkedHashMap<Layer, String>();
        var paths = new LinkedHashSet<String>();
        for (Layer layer : layers) {
            paths.addAll(findValues(layer).keySet());
        }
        boolean namesSeveralGateways = layers.stream()
                        .flatMap(layer -> paths.stream()
                                .map(path -> gatewayOf(layer.document().at(path))))
                        .filter(gateway -> !gateway.isEmpty())
                        .distinct()
                        .count()
                > 1;
        boolean laterEnablesCluster = false;
        for (Layer layer : layers) {
            for (JsonNode values : paths.stream().map(layer.document()::at).toList()) {
                String identity = namesSeveralGateways ? gatewayOf(values) : identityOf(values);
                if (!identity.isEmpty()) {
                    laterEnablesCluster |= !identities.isEmpty()
                            && (values.at("/config/cluster/enabled").asBoolean()
                                    || (namesSeveralGateways
                                            && values.at("/config/gateway/enabled")
                                                    .asBoolean()));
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
                        .filter(layer ->
                                identities.getOrDefault(layer, identity).equals(identity))
                        .toList())
                .toList();
    }

    private List<HelmRelease> merge(List<Layer> given) throws ConfException {
        if (given.isEmpty()) {
            return List.of();
        }
        String file = given.get(given.size() - 1).file();
        LocalChart chart = LocalChart.beside(given.get(0).file(), context);
        var layers = new ArrayList<>(given);
        if (given.stream().noneMatch(layer -> layer.file().equals(chart.valuesFile()))) {
            chart.values().ifPresent(values -> layers.add(0, new Layer(chart.valuesFile(), values)));
        }
        ObjectNode merged = JsonNodeFactory.instance.objectNode();
        layers.forEach(layer -> ChartValues.merge(merged, layer.document()));
        var result = new ArrayList<HelmRelease>();
        for (Map.Entry<String, JsonNode> values :
                findValues(new Layer(file, merged)).entrySet()) {
            if (values.getValue().path("enabled").isBoolean()
                    && !values.getValue().get("enabled").asBoolean()) {
                context.addUnverified(
                        file,
                        "the values have `enabled: false`, so the parent chart may not install these servers",
                        HelmChart.RENDER_FIX);
            }
            if (LIST_INDEX.matcher(values.getKey()).find()) {
                context.addUnverified(
                        file,
                        "the values stand in a list, as in a helmfile, whose other entries may change them",
                        HelmChart.RENDER_FIX);
            }
            chart.findDifferenceAt(values.getKey())
                    .ifPresent(problem -> context.addUnverified(file, problem, HelmChart.RENDER_FIX));
            String chartName = chart.chartNameAt(values.getKey());
            result.add(naming.toRelease(new HelmRelease(file, values.getValue(), chartName, "", ""), context));
        }
        if (!result.isEmpty() && layers.size() > 1) {
            List<String> files = layers.stream().map(Layer::file).toList();
            context.addNote("Merged the Helm values " + Messages.quoteAll(files) + ", in this order.");
        }
        return result;
    }
}
