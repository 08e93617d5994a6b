package io.stretchc.cluster.observe.probe;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The routes between servers, as their replies to a ping list them. From 2.10 on, two servers have a pool of several. */
public final class RouteMesh {
    private final Map<String, Report> reportsById = new TreeMap<>();

    /**
     * What one server says.
     *
     * @param routes how many it has to each server name
     * @param knownServers how many it has had statistics from, including itself, leaf nodes and servers that have just died
     */
    private record Report(
            String name, String version, Map<String, Long> routes, boolean hasGateways, int knownServers) {
        long countRoutesTo(String server) {
            return routes.getOrDefault(server, 0L);
        }
    }

    RouteMesh() {}

    /** Pings all servers. */
    public static RouteMesh read(ClusterQuery system, Timeouts timeouts) throws QueryFault {
        var mesh = new RouteMesh();
        system.askAll("$SYS.REQ.SERVER.PING", "", timeouts.quiet(), timeouts.ping())
                .forEach(mesh::add);
        return mesh;
    }

    /** Adds a reply, which replaces an earlier one of its server. */
    void add(String pingReply) {
        JsonNode reply = JsonText.parseOrMissing(pingReply);
        JsonNode statistics = reply.path("statsz");
        reportsById.put(
                reply.at("/server/id").asText(),
                new Report(
                        reply.at("/server/name").asText(),
                        reply.at("/server/ver").asText(),
                        statistics
                                .path("routes")
                                .valueStream()
                                .collect(Collectors.groupingBy(
                                        route -> route.path("name").asText(), Collectors.counting())),
                        !statistics.path("gateways").isEmpty(),
                        statistics.path("active_servers").asInt()));
    }

    /**
     * Returns whether some of the expected servers have not replied, and the replies prove that no server will. A request
     * takes one route at most, so that holds once the other end of every route has replied, unless gateways or leaf nodes
     * lead to further servers.
     */
    boolean provesRestUnreachable(Collection<ServerName> expected) {
        Set<String> names = expected.stream().map(ServerName::text).collect(Collectors.toCollection(HashSet::new));
        reportsById.values().forEach(report -> names.add(report.name()));
        return names.size() > reportsById.size()
                && reportsById.values().stream()
                        .allMatch(report -> !report.hasGateways()
                                && report.knownServers() > 0
                                && report.knownServers() <= names.size()
                                && hasAllOtherEnds(report));
    }

    /** A second process with the name of another server shows as routes that this server does not have. */
    private boolean hasAllOtherEnds(Report report) {
        return report.routes().keySet().stream()
                .allMatch(remote -> !remote.equals(report.name())
                        && report.countRoutesTo(remote) == countRoutes(remote, report.name()));
    }

    private long countRoutes(String from, String to) {
        return reportsById.values().stream()
                .filter(report -> report.name().equals(from))
                .mapToLong(report -> report.countRoutesTo(to))
                .sum();
    }

    /**
     * Returns whether each of the servers has all its routes to the others, and their statistics. Until then, a meta leader
     * refuses to place streams on them.
     */
    public boolean connectsAll(List<ServerName> servers) {
        List<Report> reports = reportsById.values().stream()
                .filter(report -> servers.contains(new ServerName(report.name())))
                .toList();
        Set<Long> poolSizes = reports.stream()
                .flatMap(report -> reports.stream()
                        .filter(other -> !other.name().equals(report.name()))
                        .map(other -> report.countRoutesTo(other.name())))
                .collect(Collectors.toSet());
        boolean hasMixedVersions =
                reports.stream().map(Report::version).distinct().count() > 1;
        return reports.size() == servers.size()
                && !poolSizes.contains(0L)
                && (poolSizes.size() <= 1 || hasMixedVersions)
                && reports.stream().allMatch(report -> report.knownServers() >= servers.size());
    }
}
