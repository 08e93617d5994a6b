package io.stretchc.compiler.resolve;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of one of the clusters that a topology declares with one meta group. Only a super-cluster has several.
 *
 * @param routes what each of its servers lists as routes; empty if its only server needs no routes
 * @param gateways what the servers of the other clusters list as its gateways, unless the topology declares that
 * @param intermediateVariable the variable with the routes of an intermediate configuration; null for the declared one
 * @param previousCredentials those with which an intermediate configuration dials some servers; null if it does not
 */
public record MemberCluster(
        String name,
        List<HostPort> routes,
        List<HostPort> gateways,
        @Nullable String intermediateVariable,
        @Nullable PreviousRouteCredentials previousCredentials) {
    /** Creates the cluster as it is declared. */
    public MemberCluster(String name, List<HostPort> routes, List<HostPort> gateways) {
        this(name, routes, gateways, null, null);
    }

    /** Returns the cluster whose other servers, and the other clusters, first connect to these servers. */
    public static MemberCluster ofSeeds(String name, List<ServerModel> seeds) {
        return new MemberCluster(
                name,
                seeds.stream().map(ServerModel::routeAddress).toList(),
                seeds.stream()
                        .flatMap(seed ->
                                Stream.ofNullable(seed.ports().gateway()).map(port -> new HostPort(seed.host(), port)))
                        .toList());
    }
}
