package io.stretchc.importer;

import io.stretchc.compiler.conf.RemoteGateway;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Groups servers by their cluster, and finds the clusters that gateways connect to a super-cluster. */
public final class Clusters {
    private Clusters() {}

    /** Returns the servers by the name of their cluster. Unless there are several, all servers are in one group. */
    public static Map<String, List<ServerConf>> group(List<ServerConf> servers) {
        List<String> names = TopologyImporter.clusterNames(servers);
        String first = names.isEmpty() ? TopologyImporter.DEFAULT_CLUSTER : names.get(0);
        return servers.stream()
                .collect(Collectors.groupingBy(
                        server -> Objects.requireNonNullElse(server.cluster(), first),
                        LinkedHashMap::new,
                        Collectors.toList()));
    }

    /** Returns whether the servers name one cluster, or several that are all connected. */
    public static boolean areConnected(List<ServerConf> servers) {
        List<String> names = TopologyImporter.clusterNames(servers);
        return !names.isEmpty() && findConnected(names.subList(0, 1), servers).size() == names.size();
    }

    /**
     * Returns these clusters, and those of the servers that gateways connect to them. It is enough that one side lists
     * the other, or that both list a third, since servers discover the rest (2.9 to 2.15).
     */
    public static List<String> findConnected(List<String> clusters, List<ServerConf> servers) {
        var neighbours = new HashMap<String, Set<String>>();
        for (ServerConf server : servers) {
            String cluster = server.cluster();
            if (cluster != null) {
                for (RemoteGateway remote : server.gateways()) {
                    neighbours
                            .computeIfAbsent(cluster, absent -> new HashSet<>())
                            .add(remote.name());
                    neighbours
                            .computeIfAbsent(remote.name(), absent -> new HashSet<>())
                            .add(cluster);
                }
            }
        }
        var reached = new HashSet<>(clusters);
        var pending = new ArrayDeque<>(reached);
        while (!pending.isEmpty()) {
            neighbours.getOrDefault(pending.pop(), Set.of()).stream()
                    .filter(reached::add)
                    .forEach(pending::add);
        }
        Stream<String> withGateway = TopologyImporter.clusterNames(servers.stream()
                        .filter(server -> server.settings().containsKey("gateway"))
                        .toList())
                .stream();
        return Stream.concat(clusters.stream(), withGateway.filter(reached::contains))
                .distinct()
                .toList();
    }
}
