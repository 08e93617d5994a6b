package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.stretchc.compiler.conf.ConfException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The chart in the directory of a values file: a parent of the official one, a copy of it, or any other.
 *
 * @param description the content of {@code Chart.yaml}; a missing node if the directory has no chart
 */
record LocalChart(String directory, JsonNode description, ReadContext context) {
    /** A template that the official chart has had since 1.0. */
    private static final String OFFICIAL_TEMPLATE = "files/config/config.yaml";

    static LocalChart beside(String file, ReadContext context) throws ConfException {
        String directory = FilePaths.directoryOf(file);
        return new LocalChart(directory, readFirstDocument(directory + "Chart.yaml", context), context);
    }

    String valuesFile() {
        return directory + "values.yaml";
    }

    /** Returns the default values, which Helm reads before any file that it is given. */
    Optional<JsonNode> values() throws ConfException {
        return description.isMissingNode()
                ? Optional.empty()
                : Optional.of(readFirstDocument(valuesFile(), context)).filter(JsonNode::isObject);
    }

    /** Returns the name of the chart whose values are at a JSON pointer. */
    String chartNameAt(String path) {
        String ownName = description.path("name").asText(HelmRelease.CHART_NAME);
        return findDependency(path).map(LocalChart::aliasOf).orElse(path.isEmpty() ? ownName : HelmRelease.CHART_NAME);
    }

    /** Returns why the values at a JSON pointer may not be those of the official chart, as a clause. */
    Optional<String> findDifferenceAt(String path) throws ConfException {
        Optional<JsonNode> dependency = findDependency(path);
        if (dependency.isPresent()) {
            JsonNode found = dependency.get();
            return new ChartReference(
                            found.path("name").asText(),
                            found.path("version").asText(),
                            found.path("repository").asText())
                    .findDifference();
        }
        boolean isCopy = path.isEmpty() && context.files().read(directory + OFFICIAL_TEMPLATE) != null;
        return description.isMissingNode() || isCopy
                ? Optional.empty()
                : Optional.of("the values are for the chart in this directory, whose templates were not read");
    }

    private Optional<JsonNode> findDependency(String path) {
        return description
                .path("dependencies")
                .valueStream()
                .filter(dependency -> path.equals("/" + aliasOf(dependency)))
                .findFirst();
    }

    private static String aliasOf(JsonNode dependency) {
        return dependency.path("alias").asText(dependency.path("name").asText());
    }

    private static JsonNode readFirstDocument(String file, ReadContext context) throws ConfException {
        String text = Objects.requireNonNullElse(context.files().read(file), "");
        List<JsonNode> documents = DeploymentYaml.read(file, text, DeploymentYaml.Dialect.KUBERNETES);
        return documents.isEmpty() ? MissingNode.getInstance() : documents.get(0);
    }
}
