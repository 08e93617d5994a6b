package io.stretchc.application.session;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.nats.Greeting;
import io.stretchc.nats.Greetings;
import io.stretchc.nats.Tunnels;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The greetings at the gateway addresses of connected clusters, which are the only addresses of their servers that a
 * topology has. A gateway listener names its server before TLS and authentication.
 */
final class GatewayProbe {

    private static final String LAB_HOST = "127.0.0.1:";

    private final List<GatewaySpec.Remote> remotes;
    private final List<Greeting> greetings;

    /** Probes the addresses, and waits for the results. A lab has only the gateways on its own machine. */
    GatewayProbe(LiveTopology topology, Tunnels tunnels) {
        ClusterModel cluster = topology.topology().backbone();
        remotes = Stream.ofNullable(cluster.gateway())
                .flatMap(gateway -> gateway.remotesExcept(cluster.name()).stream())
                .toList();
        List<String> addresses = remotes.stream()
                .flatMap(remote -> remote.hosts().stream())
                .filter(address -> topology.localCluster().isEmpty() || address.startsWith(LAB_HOST))
                .toList();
        greetings = Greetings.collect(addresses, tunnels).awaitAll();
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
    List<String> findHanging(ClusterSnapshot snapshot) {
        return remotes.stream()
                .filter(remote -> snapshot.servers().stream()
                        .noneMatch(server -> server.cluster().equals(remote.name())))
                .flatMap(remote -> greetings.stream()
                        .filter(greeting ->
                                greeting.isHanging() && remote.hosts().contains(greeting.url()))
                        .map(greeting ->
                                "cluster " + Messages.quote(remote.name()) + " at gateway " + greeting.displayUrl()))
                .toList();
    }
}
