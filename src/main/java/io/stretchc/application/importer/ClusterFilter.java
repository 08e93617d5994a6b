package io.stretchc.application.importer;

import io.stretchc.application.session.Console;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.importer.Clusters;
import io.stretchc.importer.ServerConf;
import io.stretchc.importer.TopologyImporter;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Selects the servers of a cluster or super-cluster, or a standalone server.
 *
 * @param wanted gives the names of the clusters to select among some servers; none to select all servers
 * @param standalone the name of the server to select if none of these clusters exists; null for none
 */
record ClusterFilter(
        Function<List<ServerConf>, List<String>> wanted,
        @Nullable String standalone) {
    /**
     * Selects one cluster.
     *
     * @param cluster its name, or that of a standalone server; null for the only cluster or super-cluster
     */
    static ClusterFilter ofCluster(@Nullable String cluster) {
        if (cluster != null) {
            return new ClusterFilter(servers -> List.of(cluster), cluster);
        }
        return new ClusterFilter(
                servers -> Clusters.areConnected(servers) ? TopologyImporter.clusterNames(servers) : List.of(), null);
    }

    /** Selects the clusters of a topology. For a super-cluster, that includes any that it has retired. */
    static ClusterFilter ofTopology(ClusterModel backbone) {
        List<String> declared = backbone.clusterNames();
        if (declared.equals(List.of(backbone.name()))) {
            String onlyServer = backbone.servers().size() == 1
                    ? backbone.servers().get(0).name().text()
                    : null;
            return new ClusterFilter(servers -> declared, onlyServer);
        }
        List<String> external = backbone.externalGateways().stream()
                .map(GatewaySpec.Remote::name)
                .toList();
        return new ClusterFilter(
                servers -> Clusters.findConnected(declared, servers).stream()
                        .filter(cluster -> !external.contains(cluster))
                        .toList(),
                null);
    }

    /**
     * Returns the selected servers, and prints a message about each of the others. A server with routes but without a
     * cluster name adopts the name of the others, so it belongs to the cluster if there is only one.
     */
    List<ServerConf> select(List<ServerConf> servers, Console console) {
        List<String> clusters = TopologyImporter.clusterNames(servers);
        Set<String> names = new HashSet<>(wanted.apply(servers));
        boolean isClusterFound = !Collections.disjoint(names, clusters);
        if (!isClusterFound && servers.stream().noneMatch(server -> server.isStandalone(standalone))) {
            return servers;
        }
        var selected = new ArrayList<ServerConf>();
        for (ServerConf server : servers) {
            boolean adoptsName = server.cluster() == null && server.isClustered() && clusters.size() == 1;
            if (isClusterFound ? adoptsName || names.contains(server.cluster()) : server.isStandalone(standalone)) {
                selected.add(server);
            } else {
                String subject = server.isReported() ? server.name() : server.file();
                String membership =
                        server.cluster() == null ? "no cluster" : "cluster " + Messages.quote(server.cluster());
                console.say("Skipped " + subject + ": the server belongs to " + membership + ".");
            }
        }
        return selected;
    }

    /** Rejects two configurations with the same server name, such as those of a test and a production cluster. */
    static void rejectDuplicateNames(List<ServerConf> servers) throws ConfException {
        var serversByName = new HashMap<String, ServerConf>();
        for (ServerConf server : servers) {
            ServerConf other = serversByName.putIfAbsent(server.name(), server);
            if (other != null
                    && TopologyImporter.clusterNames(List.of(other, server)).size() > 1) {
                throw new ConfException(
                        server.file(),
                        Messages.format(
                                        "the clusters `%s` and `%s` both have a server `%s`",
                                        other.cluster(), server.cluster(), server.name())
                                + "\n\nA topology needs a different name for each server. Set `server_name`, or select one cluster with --cluster.");
            }
            if (other != null) {
                String otherFile = other.file();
                String problem = otherFile.equals(server.file())
                        ? " is deployed twice with this configuration\n\nGive each server its own `server_name`."
                        : " is also configured in " + Messages.quote(otherFile)
                                + "\n\nPass only the files of the servers that are in use.";
                throw new ConfException(server.file(), "server " + Messages.quote(server.name()) + problem);
            }
        }
    }
}
