package io.stretchc.application.lab;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.lab.ledger.StreamKind;
import io.stretchc.lab.load.StreamSetup;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the built-in streams of a load. A super-cluster gets a set in each of its clusters, so that the loss of any
 * cluster shows, and every site writes both to its own cluster and through gateways.
 *
 * @param kinds the selected {@link #KINDS}
 * @param tags the placement tags of the streams; may be empty
 */
public record LoadStreams(List<String> kinds, List<String> tags) {
    /** The names by which a command line selects the streams. */
    public static final List<String> KINDS = List.of("r1", "r3", "kv", "wq");

    private static final int MAX_REPLICAS = 3;

    /** Returns the streams for a topology, or for an unknown cluster. */
    public List<StreamSetup> in(@Nullable ResolvedTopology topology) {
        if (topology == null) {
            return inCluster(null, MAX_REPLICAS);
        }
        ClusterModel backbone = topology.backbone();
        List<ServerModel> candidates = backbone.votersMatching(tags);
        if (!backbone.isSuperCluster() || candidates.isEmpty()) {
            return inCluster(null, backbone.voters().size());
        }
        var servers = new LinkedHashMap<String, Integer>();
        candidates.forEach(server -> servers.merge(server.cluster(), 1, Integer::sum));
        return servers.entrySet().stream()
                .flatMap(cluster -> inCluster(cluster.getKey(), cluster.getValue()).stream())
                .toList();
    }

    private List<StreamSetup> inCluster(@Nullable String cluster, int servers) {
        int replicas = Math.max(1, Math.min(MAX_REPLICAS, servers));
        String suffix = cluster == null ? "" : "_" + cluster.replaceAll("[^\\w-]", "_");
        var all = new LinkedHashMap<String, StreamSetup>();
        all.put("r1", setup("LOAD_R1" + suffix, StreamKind.LOG, "load.r1" + suffix + ".*", 1, cluster));
        all.put("r3", setup("LOAD_R3" + suffix, StreamKind.LOG, "load.r3" + suffix + ".*", replicas, cluster));
        all.put("kv", setup("KV_LOAD" + suffix, StreamKind.LATEST, "$KV.LOAD" + suffix + ".>", replicas, cluster));
        all.put("wq", setup("LOAD_WQ" + suffix, StreamKind.QUEUE, "load.wq" + suffix + ".*", replicas, cluster));
        all.keySet().retainAll(kinds);
        return List.copyOf(all.values());
    }

    private StreamSetup setup(String name, StreamKind kind, String subject, int replicas, @Nullable String cluster) {
        boolean hasConsumer = kind != StreamKind.LATEST;
        return new StreamSetup(
                name, kind, List.of(subject), replicas, tags, cluster, /* createIfMissing= */ true, hasConsumer);
    }
}
