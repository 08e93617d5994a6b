package io.stretchc.compiler.resolve;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The variables from which servers read their route URLs. An intermediate list has a name of its own, so that it replaces no
 * value of the operator, and so that the fingerprint of a server shows it.
 */
public final class RouteVariables {
    /** Has the {@link PreviousRouteCredentials} for some peers, and so another value for each server. */
    public static final String WITH_PREVIOUS_PASSWORD = "ROUTES_WITH_PREVIOUS_PASSWORD";

    static final String TO_ALL_ADDRESSES = "ROUTES_TO_ALL_ADDRESSES";

    private RouteVariables() {}

    /** Returns the variable that a server reads; empty if its configuration lists the routes. */
    public static Optional<String> find(ClusterModel cluster, ServerModel server) {
        return cluster.memberOf(server)
                .map(MemberCluster::intermediateVariable)
                .or(() -> Optional.ofNullable(RouteAuthorization.routesVariable(server)));
    }

    /** Returns whether only an intermediate configuration reads a variable. */
    public static boolean isIntermediate(String variable) {
        return variable.equals(WITH_PREVIOUS_PASSWORD) || variable.equals(TO_ALL_ADDRESSES);
    }

    /** Returns the variables that a server must lose, because a later stage would take their outdated values for current. */
    public static List<String> findUnread(ClusterModel cluster, ServerModel server) {
        Optional<String> read = find(cluster, server);
        return Stream.concat(
                        Stream.of(WITH_PREVIOUS_PASSWORD, TO_ALL_ADDRESSES),
                        Stream.ofNullable(RouteAuthorization.routesVariable(server)))
                .filter(variable -> !read.equals(Optional.of(variable)))
                .toList();
    }

    /** Returns the addresses that a server dials with the previous credentials. */
    public static List<HostPort> findPreviousPeers(ClusterModel cluster, ServerModel server) {
        return cluster.memberOf(server).map(MemberCluster::previousCredentials).stream()
                .flatMap(previous -> previous.peersAfter(server.name()).stream())
                .map(PreviousRouteCredentials.Peer::address)
                .toList();
    }

    /** Returns the value that the variable of a server must have, with placeholders for the credentials. */
    public static String formatTemplate(ClusterModel cluster, ServerModel server) {
        List<HostPort> previous = findPreviousPeers(cluster, server);
        String declared = RouteAuthorization.routesVariable(server) == null ? "" : "USER:PASSWORD@";
        return cluster.routesOf(server).stream()
                .map(address -> "nats://" + (previous.contains(address) ? "PREVIOUS_USER:PREVIOUS_PASSWORD@" : declared)
                        + address)
                .collect(Collectors.joining(", ", "[", "]"));
    }
}
