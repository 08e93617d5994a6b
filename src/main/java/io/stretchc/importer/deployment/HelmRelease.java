package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One installation of the official Helm chart.
 *
 * @param file the last file that contributes values
 * @param values the values of all its files, without the defaults of the chart
 * @param chartName the name of the chart, or its alias in a parent chart
 * @param name the name of the release
 * @param namespace empty if it is unknown
 */
record HelmRelease(String file, JsonNode values, String chartName, String name, String namespace) {
    static final String CHART_NAME = "nats";
    private static final int MAX_NAME_LENGTH = 63;
    private static final Pattern NAME_IN_TEMPLATE = Pattern.compile("\\.Release\\.Name\\b");

    /** Returns the name from which the chart derives those of its resources. */
    String fullName() {
        String chart = ChartValues.printOr(values.path("nameOverride"), chartName);
        String derived = name.contains(chart) ? name : name + "-" + chart;
        String full = ChartValues.printOr(values.path("fullnameOverride"), derived);
        return full.substring(0, Math.min(full.length(), MAX_NAME_LENGTH)).replaceFirst("-$", "");
    }

    /** Returns whether the name of the release affects the names, routes or settings of the servers. */
    boolean dependsOnName() {
        boolean namesPods = Stream.of("/statefulSet/name", "/headlessService/name")
                .allMatch(path -> ChartValues.isTrue(values.at(path)));
        boolean hasOwnNames = namesPods || ChartValues.isTrue(values.path("fullnameOverride"));
        return !hasOwnNames || NAME_IN_TEMPLATE.matcher(values.toString()).find();
    }

    /** Returns the namespace of the resources; empty if it is unknown. */
    String effectiveNamespace() {
        return ChartValues.printOr(values.path("namespaceOverride"), namespace);
    }
}
