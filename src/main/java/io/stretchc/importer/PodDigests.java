package io.stretchc.importer;

import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.ConfigDigest;
import io.stretchc.compiler.compile.ConfigFile;
import io.stretchc.compiler.compile.HelmValues;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.language.schema.JsonView;
import io.stretchc.language.syntax.YamlReader;
import io.stretchc.language.topology.ServerName;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Computes the configuration digests that servers report when the official Helm chart deploys the compiled values. The
 * chart adds settings of its own, so they differ from the digests of the compiled configurations.
 */
public final class PodDigests {
    private PodDigests() {}

    /**
     * Returns the digest of each server, except where it depends on an unknown variable. The result is empty if the
     * chart cannot deploy the cluster.
     *
     * @param environment returns the value that a variable has on the servers, or null if it is unknown
     */
    public static Map<ServerName, String> of(
            ClusterModel cluster, ConfigCompiler compiler, UnaryOperator<@Nullable String> environment) {
        var digests = new TreeMap<ServerName, String>();
        for (ConfigFile file : HelmValues.of(cluster, compiler).files()) {
            var values = Objects.requireNonNull(
                    YamlReader.read(file.path(), file.text()).value());
            var chart = new HelmChart(JsonView.of(values.root()), "");
            for (String pod : chart.pods()) {
                Map<String, String> podEnvironment = chart.environment(pod);
                ConfigDigest.of(
                                chart.configuration(),
                                "",
                                v -> podEnvironment.containsKey(v) ? podEnvironment.get(v) : environment.apply(v))
                        .ifPresent(d -> digests.put(new ServerName(pod), d));
            }
        }
        return digests;
    }
}
