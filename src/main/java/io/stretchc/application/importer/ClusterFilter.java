package io.stretchc.application.importer;

import io.stretchc.application.session.Console;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.importer.ServerConf;
import io.stretchc.importer.TopologyImporter;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Selects the servers of one cluster. */
final class ClusterFilter {
    private ClusterFilter() {}

    /**
     * Selects the servers of a cluster, and prints a message about each of the others. A server with routes but without
     * a cluster name adopts the name of the others, so it belongs to the cluster if there is only one.
     *
     * @param cluster its name; null for the only one
     */
    static List<ServerConf> ofCluster(@Nullable String cluster, List<ServerConf> servers, Console console) {
        List<String> clusters = TopologyImporter.clusterNames(servers);
        String wanted = cluster == null && clusters.size() == 1 ? clusters.get(0) : cluster;
        if (wanted == null || !clusters.contains(wanted)) {
            return servers;
        }
        var selected = new ArrayList<ServerConf>();
        for (ServerConf server : servers) {
            boolean adoptsName = server.cluster() == null && server.isClustered() && clusters.size() == 1;
            if (adoptsName || wanted.equals(server.cluster())) {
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
        var fileByName = new HashMap<String, String>();
        for (ServerConf server : servers) {
            String otherFile = fileByName.putIfAbsent(server.name(), server.file());
            if (otherFile != null) {
                String problem = otherFile.equals(server.file())
                        ? " is deployed twice with this configuration\n\nGive each server its own `server_name`."
                        : " is also configured in " + Messages.quote(otherFile)
                                + "\n\nPass only the files of the servers that are in use.";
                throw new ConfException(server.file(), "server " + Messages.quote(server.name()) + problem);
            }
        }
    }
}
