package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.stretchc.compiler.conf.ConfException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A chart of the user's own that has the official one as a dependency.
 *
 * @param names the name or alias of each such dependency; empty if there is no parent chart
 * @param valuesFile the path of its default values
 */
record ParentChart(List<String> names, String valuesFile, ReadContext context) {
    /** Reads the {@code Chart.yaml} beside a values file, if there is one. */
    static ParentChart beside(String file, ReadContext context) throws ConfException {
        String directory = FilePaths.directoryOf(file);
        var names = new ArrayList<String>();
        for (JsonNode dependency :
                readFirstDocument(directory + "Chart.yaml", context).path("dependencies")) {
            if (dependency.path("name").asText().equals(HelmRelease.CHART_NAME)) {
                names.add(dependency.path("alias").asText(HelmRelease.CHART_NAME));
            }
        }
        return new ParentChart(names, directory + "values.yaml", context);
    }

    /** Returns the default values, which Helm reads before any file that it is given. */
    Optional<JsonNode> values() throws ConfException {
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(readFirstDocument(valuesFile, context)).filter(JsonNode::isObject);
    }

    /** Returns the name of the chart whose values are at a JSON pointer. */
    String chartNameAt(String path) {
        return names.stream()
                .filter(name -> path.equals("/" + name))
                .findFirst()
                .orElse(HelmRelease.CHART_NAME);
    }

    private static JsonNode readFirstDocument(String file, ReadContext context) throws ConfException {
        String text = Objects.requireNonNullElse(context.files().read(file), "");
        List<JsonNode> documents = DeploymentYaml.read(file, text, DeploymentYaml.Dialect.KUBERNETES);
        return documents.isEmpty() ? MissingNode.getInstance() : documents.get(0);
    }
}
