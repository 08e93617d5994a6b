package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is known about the name of a Helm release. The names of the servers depend on it, but values do not contain it.
 *
 * @param release the name that the user gave
 * @param cluster the name of the cluster, which by default is that of the StatefulSet
 * @param server the name of a server that the release is expected to have
 */
public record ReleaseNaming(
        @Nullable String release,
        @Nullable String cluster,
        @Nullable String server) {
    public static final ReleaseNaming UNKNOWN = new ReleaseNaming(null, null, null);

    /** Completes a release, whose name is empty if its file does not state it. */
    HelmRelease toRelease(HelmRelease found, ReadContext context) {
        JsonNode values = found.values();
        boolean hasOwnClusterName = Stream.of(
                        "/config/cluster/merge/name",
                        "/config/merge/cluster/name",
                        "/statefulSet/name",
                        "/fullnameOverride")
                .anyMatch(path -> ChartValues.isTrue(values.at(path)));
        Optional<String> known = Stream.of(
                        release, found.name(), findStatefulSet(values), hasOwnClusterName ? null : cluster)
                .filter(name -> name != null && !name.isEmpty())
                .findFirst();
        var named = new HelmRelease(
                found.file(), values, found.chartName(), known.orElse(HelmRelease.CHART_NAME), found.namespace());
        if (known.isEmpty() && named.dependsOnName()) {
            context.assumeReleaseName(named.name());
        }
        return named;
    }

    private @Nullable String findStatefulSet(JsonNode values) {
        String prefix = ChartValues.print(values.at("/config/serverNamePrefix"));
        Matcher pod = Pattern.compile(Pattern.quote(prefix) + "(.+)-\\d+").matcher(Objects.toString(server, ""));
        return pod.matches() ? pod.group(1) : null;
    }
}
