package io.stretchc.importer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cluster or super-cluster to import, by which streams are selected.
 *
 * @param requested the name that the user gave; null for none
 * @param servers the servers of the cluster; empty if the files define only streams
 * @param otherServers the servers of the input that were not selected
 */
public record ClusterSelection(@Nullable String requested, List<ServerConf> servers, List<ServerConf> otherServers) {
    /** Returns whether a cluster is known not to be the selected one. An empty name stands for an unknown cluster. */
    public boolean excludes(String cluster) {
        List<String> selected = clusters();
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

    /**
     * Returns the configuration of a stream with the cluster in which it runs as part of its placement, if the import
     * covers that cluster and others. The topology then keeps the stream there, even if it must create it again.
     */
    public JsonNode placeIn(String cluster, JsonNode config) {
        List<String> selected = TopologyImporter.clusterNames(servers);
        if (selected.size() < 2
                || !selected.contains(cluster)
                || !config.path("placement").path("cluster").asText("").isEmpty()) {
            return config;
        }
        ObjectNode placed = config.deepCopy();
        ObjectNode placement =
                placed.path("placement") instanceof ObjectNode existing ? existing : placed.putObject("placement");
        placement.put("cluster", cluster);
        return placed;
    }

    /** Returns the selected clusters. */
    public List<String> clusters() {
        return requested == null ? TopologyImporter.clusterNames(servers) : List.of(requested);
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
