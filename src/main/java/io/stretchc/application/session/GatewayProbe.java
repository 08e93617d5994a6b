package io.stretchc.application.session;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.nats.Greeting;
import io.stretchc.nats.Greetings;
import io.stretchc.nats.Tunnels;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The greetings at the gateway addresses of connected clusters, which are the only addresses of their servers that a
 * topology can learn. A gateway listener names its server before TLS and authentication.
 *
 * <p>A topology needs to declare only one address, since servers discover the others. So this also probes the addresses
 * that reachable servers have discovered, and those that a responding gateway announces.
 */
final class GatewayProbe {
    private static final String LAB_HOST = "127.0.0.1:";

    private final ClusterSnapshot snapshot;
    private final boolean isLab;
    private final Tunnels tunnels;
    private final Map<String, String> clusterByAddress = new HashMap<>();
    private final List<Greeting> greetings = new ArrayList<>();

    /** Probes the addresses, and waits for the results. A lab has only the gateways on its own machine. */
    GatewayProbe(LiveTopology topology, ClusterSnapshot snapshot, Tunnels tunnels) {
        this.snapshot = snapshot;
        this.tunnels = tunnels;
        isLab = topology.localCluster().isPresent();
        probe(findKnownAddresses(topology.topology().backbone()));
        var announced = new TreeMap<String, String>();
        for (Greeting greeting : greetings) {
            greeting.gatewayAddresses()
                    .forEach(address -> announced.put(address, clusterByAddress.get(greeting.url())));
        }
        probe(announced);
    }

    private SortedMap<String, String> findKnownAddresses(ClusterModel cluster) {
        var known = new TreeMap<String, String>();
        snapshot.voters().forEach(server -> known.putAll(server.remoteGateways()));
        for (GatewaySpec.Remote remote : cluster.externalGateways()) {
            remote.hosts().forEach(address -> known.put(address, remote.name()));
        }
        known.values().removeIf(cluster.clusterNames()::contains);
        return known;
    }

    private void probe(SortedMap<String, String> addresses) {
        List<String> unprobed = addresses.keySet().stream()
                .filter(address -> !clusterByAddress.containsKey(address))
                .filter(address -> !isLab || address.startsWith(LAB_HOST))
                .toList();
        clusterByAddress.putAll(addresses);
        greetings.addAll(Greetings.collect(unprobed, tunnels).awaitAll());
    }

    /** Describes those of the named servers that respond. */
    List<String> findResponding(Set<String> servers) {
        return greetings.stream()
                .flatMap(greeting -> greeting.server().stream()
                        .filter(server -> servers.contains(server.name()))
                        .map(server -> Messages.quote(server.name()) + " at gateway " + greeting.displayUrl()))
                .toList();
    }

    /** Describes the addresses that accept connections but send nothing, in clusters of which no server is reachable. */
    List<String> findHanging() {
        Set<String> reachable =
                snapshot.servers().stream().map(ServerState::cluster).collect(Collectors.toSet());
        return greetings.stream()
                .filter(greeting -> greeting.isHanging() && !reachable.contains(clusterByAddress.get(greeting.url())))
                .map(greeting -> Messages.format(
                        "cluster `%s` at gateway %s", clusterByAddress.get(greeting.url()), greeting.displayUrl()))
                .toList();
    }
}
