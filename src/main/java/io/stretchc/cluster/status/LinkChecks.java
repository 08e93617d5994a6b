package io.stretchc.cluster.status;

import static io.stretchc.cluster.status.Findings.SERVERS;
import static io.stretchc.cluster.status.Invariant.IV402;
import static io.stretchc.cluster.status.Invariant.IV403;
import static io.stretchc.cluster.status.Invariant.IV404;
import static io.stretchc.cluster.status.ProblemKind.CERTIFICATE_ENDS;
import static io.stretchc.cluster.status.ProblemKind.CERTIFICATE_ENDS_SOON;
import static io.stretchc.cluster.status.ProblemKind.LINK_LOST;
import static io.stretchc.cluster.status.ProblemKind.ROUTE_MISSING;

import io.stretchc.cluster.snapshot.ServerState.Links;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Whether servers are connected, with each other and with linked clusters, and will be tomorrow. */
final class LinkChecks {
    /** A certificate is renewed in time, and at once. */
    private static final int SOON = 30;

    private static final int NOW = 7;

    private LinkChecks() {}

    /** What the servers tell that answer; those of older snapshots tell nothing. */
    private static SortedMap<ServerName, Links> links(CheckContext e) {
        var all = new TreeMap<ServerName, Links>();
        e.who().answering().forEach(s -> Optional.ofNullable(s.now().links()).ifPresent(l -> all.put(s.name(), l)));
        return all;
    }

    /**
     * Messages take one step between servers at most: two without a route do not hear each other, whoever else hears both. So
     * the other one may be among those that run and were not heard from here.
     */
    static void routes(CheckContext e, Findings f) {
        var routes = new TreeMap<ServerName, Set<String>>();
        links(e).forEach((name, links) -> routes.put(name, new HashSet<>(links.routes())));
        var running = new TreeSet<>(routes.keySet());
        running.addAll(routes.isEmpty() ? List.of() : e.who().unheard());
        var pairs = new ArrayList<String>();
        var servers = new TreeSet<ServerName>();
        for (ServerName one : running) {
            for (ServerName other : running.tailSet(one, false)) {
                boolean told = routes.containsKey(one) || routes.containsKey(other);
                if (told
                        && !routes.getOrDefault(one, Set.of()).contains(other.text())
                        && !routes.getOrDefault(other, Set.of()).contains(one.text())) {
                    pairs.add(one + " - " + other);
                    servers.addAll(List.of(one, other));
                }
            }
        }
        if (!pairs.isEmpty()) {
            List<SiteName> sites = e.cluster().sites(servers);
            f.cluster(IV402, ROUTE_MISSING, SERVERS, servers, """
                    These servers have no route to each other, so clients at one do not reach what is at the other: %s
                    (%s %s).""", pairs, sites.size() == 1 ? "site" : "sites", sites);
        }
    }

    static void clusters(CheckContext e, Findings f) {
        SortedMap<ServerName, Links> all = links(e);
        GatewaySpec gateway = e.cluster().gateway();
        for (GatewaySpec.Remote other : gateway == null
                ? List.<GatewaySpec.Remote>of()
                : gateway.others(e.cluster().name())) {
            List<ServerName> without = all.entrySet().stream()
                    .filter(s ->
                            gateways(e, s.getKey()) && !s.getValue().gateways().contains(other.name()))
                    .map(Map.Entry::getKey)
                    .toList();
            String text = "These servers have no gateway connection to the cluster " + Messages.of(other.name()) + ": ";
            f.servers(IV404, LINK_LOST, without, text);
        }
        var connected = new HashSet<String>();
        for (Links links : all.values()) {
            List<String> leafs = links.leafs();
            if (leafs == null) {
                return; // a leaf node may be connected there
            }
            connected.addAll(leafs);
        }
        for (ClusterModel leaf :
                all.isEmpty() ? List.<ClusterModel>of() : e.topology().leafClusters()) {
            List<ServerName> lost = leaf.servers().stream()
                    .map(ServerModel::name)
                    .filter(n -> !leaf.remotes().isEmpty() && !connected.contains(n.text()))
                    .toList();
            String text = "These servers of the leaf cluster " + Messages.of(leaf.name()) + " are not connected: ";
            f.servers(IV404, LINK_LOST, lost, text);
        }
    }

    /** Returns whether a server runs with gateways; those of a lab do not. */
    private static boolean gateways(CheckContext e, ServerName server) {
        return e.who()
                .server(server)
                .map(s -> s.now().settings())
                .filter(s -> s.contains("\"gateway\":"))
                .isPresent();
    }

    static void certificates(CheckContext e, Findings f) {
        for (int days : List.of(NOW, SOON)) {
            var ends = new TreeMap<ServerName, String>();
            links(e).forEach((server, links) -> {
                String end = links.certificate();
                if (end != null && left(links.at(), end).toDays() < days) {
                    ends.put(server, end);
                }
            });
            if (!ends.isEmpty()) {
                boolean now = days == NOW;
                String first = Collections.min(ends.values()).substring(0, "2026-01-01".length());
                String text = "Certificates end within " + days + " days, the first on " + first + ", on";
                ProblemKind kind = now ? CERTIFICATE_ENDS : CERTIFICATE_ENDS_SOON;
                f.servers(now ? IV403 : null, kind, ends.keySet(), text);
                return;
            }
        }
    }

    private static Duration left(String now, String end) {
        return Duration.between(OffsetDateTime.parse(now), OffsetDateTime.parse(end));
    }
}
