package io.stretchc.importer;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cluster to import, by which streams are selected.
 *
 * @param requested the name that the user gave; null for none
 * @param servers the servers of the cluster; empty if the files define only streams
 * @param otherServers the servers of the input that were not selected
 */
public record ClusterSelection(@Nullable String requested, List<ServerConf> servers, List<ServerConf> otherServers) {
    /** Returns whether a cluster is known not to be the selected one. An empty name stands for an unknown cluster. */
    public boolean excludes(String cluster) {
        List<String> selected = requested == null ? TopologyImporter.clusterNames(servers) : List.of(requested);
        return !cluster.isEmpty() && !selected.isEmpty() && !selected.contains(cluster);
    }

    /**
     * Returns the cluster of a stream, or an empty name if nothing shows it.
     *
     * @param reported the cluster in which it ran when the file was saved; empty if the file does not say. It counts
     *     only if the user selects a cluster, because such a file may be the model for another one
     */
    String clusterOf(JsonNode config, String reported) {
        JsonNode placement = config.path("placement");
        String placed = placement.path("cluster").asText("");
        if (!placed.isEmpty() || requested == null) {
            return placed;
        }
        if (!reported.isEmpty()) {
            return reported;
        }
        List<String> tags = JsonText.texts(placement.path("tags"));
        List<String> matching = TopologyImporter.clusterNames(Stream.concat(servers.stream(), otherServers.stream())
                .filter(server -> matches(server, tags))
                .toList());
        boolean isAmbiguous = matching.size() > 1 && matching.contains(requested);
        return matching.isEmpty() || isAmbiguous ? "" : matching.get(0);
    }

    boolean excludesReported(String cluster) {
        return requested != null && excludes(cluster);
    }

    boolean hasOtherClusters() {
        return !TopologyImporter.clusterNames(otherServers).isEmpty();
    }

    private static boolean matches(ServerConf server, List<String> tags) {
        return Tag.matches(
                server.settings().list("server_tags").stream()
                        .map(Object::toString)
                        .toList(),
                tags);
    }
}
