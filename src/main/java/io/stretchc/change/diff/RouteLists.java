package io.stretchc.change.diff;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.UnresolvedVariable;
import io.stretchc.compiler.conf.UrlCredentials;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides when two configurations list the same routes. */
final class RouteLists {

    /** How many of the compiled routes a configuration must list to count as equal. */
    enum Match {
        SUBSET,
        COMPLETE
    }

    private RouteLists() {}

    /**
     * Replaces the variables that hold routes or gateways and their credentials by the addresses. This applies
     * only to a variable from an included file: a server reads its environment only when it starts, and learns new
     * routes from other servers.
     */
    static ConfBlock withAddresses(ConfBlock compiled, ClusterModel cluster, ServerModel server) {
        if (!compiled.containsKey("include")) {
            return compiled;
        }
        ConfBlock block = compiled.block("cluster");
        ConfBlock withRoutes = block.get("routes") instanceof UnresolvedVariable
                ? compiled.with("cluster", block.with("routes", urlsOf(cluster.routesOf(server))))
                : compiled;
        return GatewayLists.withDerivedAddresses(withRoutes, cluster, server);
    }

    /** Returns addresses as a normalized configuration lists them. */
    static List<String> urlsOf(List<?> addresses) {
        return addresses.stream().map(address -> "nats://" + address).sorted().toList();
    }

    /**
     * Replaces the routes of a running configuration by the compiled ones if they are equivalent. A subset is
     * equivalent, because servers learn the other routes from each other unless {@code no_advertise} is set. A server
     * ignores the route to itself (2.9 to 2.15).
     */
    static ConfBlock withEquivalentRoutes(ConfBlock running, ServerModel server, ConfBlock compiled, Match routes) {
        ConfBlock cluster = running.block("cluster");
        boolean allowsSubset = routes == Match.SUBSET && !Boolean.TRUE.equals(cluster.get("no_advertise"));
        if (!(compiled.block("cluster").get("routes") instanceof List<?> all)
                || !(cluster.getOrDefault("routes", List.of()) instanceof List<?> urls)) {
            return running;
        }
        List<String> subset = withoutCredentials(urls);
        String ownRoute = "nats://" + server.routeAddress();
        boolean same =
                containsAllExcept(subset, all, ownRoute) && (allowsSubset || containsAllExcept(all, subset, ownRoute));
        if (!same && urls.isEmpty()) {
            return running;
        }
        return running.with("cluster", cluster.with("routes", same ? all : subset));
    }

    /** Returns whether every route of the subset is in the other list, or is the server's own. */
    private static boolean containsAllExcept(List<?> subset, List<?> all, String ownRoute) {
        var known = new HashSet<Object>(all);
        return subset.stream().allMatch(r -> known.contains(r) || r.equals(ownRoute));
    }

    /** Returns whether a running route has credentials that none of the compiled routes has. */
    static boolean haveOtherCredentials(ConfBlock running, ConfBlock compiled) {
        Set<String> compiledCredentials = credentialsIn(compiled);
        return !compiledCredentials.isEmpty() && !compiledCredentials.containsAll(credentialsIn(running));
    }

    static ConfBlock withoutCredentials(ConfBlock conf) {
        ConfBlock cluster = conf.block("cluster");
        List<String> routes = withoutCredentials(cluster.list("routes"));
        return routes.isEmpty() ? conf : conf.with("cluster", cluster.with("routes", routes));
    }

    private static List<String> withoutCredentials(List<?> urls) {
        return urls.stream()
                .map(url -> UrlCredentials.removeFrom(url.toString()))
                .toList();
    }

    /** Returns the credentials in the route URLs, with the empty string for a URL that has none. */
    private static Set<String> credentialsIn(ConfBlock conf) {
        return conf.block("cluster").list("routes").stream()
                .map(url -> UrlCredentials.of(url.toString()))
                .collect(Collectors.toSet());
    }
}
