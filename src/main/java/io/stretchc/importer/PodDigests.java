package io.stretchc.importer;

import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.ConfigDigest;
import io.stretchc.compiler.compile.ConfigFile;
import io.stretchc.compiler.compile.HelmValues;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.importer.deployment.DeployedServer;
import io.stretchc.importer.deployment.Deployments;
import io.stretchc.importer.deployment.InputFiles;
import io.stretchc.importer.deployment.ReadContext;
import io.stretchc.language.topology.ServerName;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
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
     * @param reported returns the fingerprints of a server; the digest leaves out the kinds that it lacks
     */
    public static Map<ServerName, String> of(
            ClusterModel cluster,
            ConfigCompiler compiler,
            UnaryOperator<@Nullable String> environment,
            Function<ServerName, Fingerprints> reported) {
        var digests = new TreeMap<ServerName, String>();
        for (ConfigFile file : HelmValues.of(cluster, compiler).files()) {
            var context = new ReadContext(InputFiles.NONE, environment);
            try {
                for (DeployedServer pod : Deployments.ofHelmValues(file.path(), file.text(), context)) {
                    ConfReader reader = pod.createReader(context);
                    var name = new ServerName(pod.identity().name());
                    ConfBlock configuration = reader.read(pod.configurationOrigin(), pod.configurationText());
                    reported.apply(name).restrict(configuration);
                    ConfigDigest.of(configuration, reader).ifPresent(digest -> digests.put(name, digest));
                }
            } catch (ConfException e) {
                return Map.of(); // The values exceed a limit, so no digest is known.
            }
        }
        return digests;
    }
}
