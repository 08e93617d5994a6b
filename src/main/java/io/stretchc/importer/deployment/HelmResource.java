package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A manifest that may install the Helm chart: a HelmRelease of Flux, an Application of Argo CD, or the like. */
record HelmResource(String file, JsonNode manifest, ReadContext context) {
    /** The keys with which these tools add values from elsewhere. */
    private static final List<String> OTHER_VALUE_KEYS = List.of(
            "parameters",
            "fileParameters",
            "valueFiles",
            "valuesFrom",
            "valuesFiles",
            "valuesSecrets",
            "postRenderers",
            "set");

    /** Matches the path of values that the chart receives itself, and not from a parent chart. */
    private static final Pattern OWN_VALUES = Pattern.compile(".*/(values|valuesObject|valuesContent)");

    List<HelmRelease> findReleases() throws ConfException {
        var releases = new ArrayList<HelmRelease>();
        new ValuesSearch(file, context).find(manifest).forEach((path, values) -> {
            String name = defaultReleaseName();
            for (JsonNode options : enclosingMappings(path)) {
                name = options.path("releaseName").asText(name);
                reportOtherValues(options);
                chartOf(options).findDifference().ifPresent(this::report);
            }
            if (!OWN_VALUES.matcher(path).matches()) {
                report("the values are for a parent chart, whose own values and aliases were not read");
            }
            releases.add(new HelmRelease(file, values, HelmRelease.CHART_NAME, name, namespace()));
        });
        return releases;
    }

    /** The options of a release stand beside its values, or above them. */
    private List<JsonNode> enclosingMappings(String path) {
        return IntStream.range(0, path.length())
                .filter(i -> path.charAt(i) == '/')
                .mapToObj(i -> manifest.at(path.substring(0, i)))
                .toList();
    }

    private void reportOtherValues(JsonNode options) {
        for (String key : OTHER_VALUE_KEYS) {
            if (!options.path(key).isEmpty()) {
                report(Messages.format("`%s` may change the values, and was not read", key));
            }
        }
        if (options.has("helm") && options.has("path") && !options.has("chart")) {
            report("the chart comes from a directory, whose values and templates were not read");
        }
    }

    /** Flux has a mapping for the chart, whereas Argo CD and k3s have its name beside its version. */
    private static ChartReference chartOf(JsonNode options) {
        JsonNode chart = options.path("chart").isObject() ? options.at("/chart/spec") : options;
        return new ChartReference(
                chart.path("chart").asText(),
                chart.path("version").asText(chart.path("targetRevision").asText()),
                chart.path("repoURL")
                        .asText(chart.path("repo")
                                .asText(chart.at("/sourceRef/name").asText())));
    }

    private void report(String problem) {
        context.addUnverified(file, problem, HelmChart.RENDER_FIX);
    }

    private String defaultReleaseName() {
        String name = manifest.at("/metadata/name").asText("");
        String target = manifest.at("/spec/targetNamespace").asText("");
        return isOfFlux() && !target.isEmpty() ? target + "-" + name : name;
    }

    private String namespace() {
        String own = isOfFlux() ? manifest.at("/metadata/namespace").asText("") : "";
        return manifest.at("/spec/destination/namespace")
                .asText(manifest.at("/spec/targetNamespace").asText(own));
    }

    private boolean isOfFlux() {
        return manifest.path("kind").asText().equals("HelmRelease");
    }
}
