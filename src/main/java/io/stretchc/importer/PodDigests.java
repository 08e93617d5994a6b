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
 * The digests that servers report if the official Helm chart made their configurations from compiled values: it adds settings
 * of its own, so they are not those of the compiled configurations.
 */
public final class PodDigests {
    private PodDigests() {}

    /**
     * The digest of each server.
     *
     * @param environment the value that a variable has on the servers; null if that is not known here
     * @return without the servers whose digest depends on something that is not known here; empty if the chart cannot run the
     *     cluster
     */
    public static Map<ServerName, String> of(
            ClusterModel cluster, ConfigCompiler compiler, UnaryOperator<@Nullable String> environment) {
        var digests = new TreeMap<ServerName, String>();
        for (ConfigFile file : HelmValues.of(cluster, compiler).files()) {
            var values = Objects.requireNonNull(
                    YamlReader.read(file.path(), file.text()).value());
            var chart = new HelmChart(JsonView.of(values.root()), "");
            for (String pod : chart.pods()) {
                Map<String, String> own = chart.environment(pod);
                ConfigDigest.of(chart.configuration(), "", v -> own.containsKey(v) ? own.get(v) : environment.apply(v))
                        .ifPresent(d -> digests.put(new ServerName(pod), d));
            }
        }
        return digests;
    }
}
