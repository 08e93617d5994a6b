package io.stretchc.cluster.status;

import static io.stretchc.cluster.status.Findings.SERVERS;
import static io.stretchc.cluster.status.Invariant.IV402;
import static io.stretchc.cluster.status.Invariant.IV403;
import static io.stretchc.cluster.status.Invariant.IV404;
import static io.stretchc.cluster.status.ProblemKind.CERTIFICATE_ENDS;
import static io.stretchc.cluster.status.ProblemKind.CERTIFICATE_ENDS_SOON;
import static io.stretchc.cluster.status.ProblemKind.LINK_LOST;
import static io.stretchc.cluster.status.ProblemKind.ROUTE_MISSING;

import io.stretchc.cluster.snapshot.ServerState;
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

/** Checks the routes, gateways and leaf node connections of servers, and the expiry of their certificates. */
final class LinkChecks {
    /** Automatic renewal usually happens about this long before expiry, so it is only a warning. */
    private static final int CERTIFICATE_WARNING_DAYS = 30;

    private static final int CERTIFICATE_CRITICAL_DAYS = 7;

    private LinkChecks() {}

    /** Returns the connections of the reachable servers. Older snapshots have none. */
    private static SortedMap<ServerName, Links> links(CheckContext e) {
        var all = new TreeMap<ServerName, Links>();
        e.who().answering().forEach(s -> Optional.ofNullable(s.now().links()).ifPresent(l -> all.put(s.name(), l)));
        return all;
    }

    /**
     * Checks that the routes form a full mesh. Messages take one hop at most, so two servers without a route cannot
     * reach each other through a third. One of the two may therefore be only partially observed.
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

    static void checkGateways(CheckContext e, Findings f) {
        GatewaySpec gateway = e.cluster().gateway();
        if (gateway == null) {
            return;
        }
        SortedMap<ServerName, Links> all = links(e);
        // The servers of a lab run without the declared gateways.
        all.keySet()
                .removeIf(name -> e.who()
                        .server(name)
                        .filter(ServerState::hasGatewayListener)
                        .isEmpty());
        for (GatewaySpec.Remote remote : gateway.others(e.cluster().name())) {
            List<ServerName> disconnected = all.entrySet().stream()
                    .filter(entry -> !entry.getValue().gateways().contains(remote.name()))
                    .map(Map.Entry::getKey)
                    .toList();
            String text =
                    "These servers have no gateway connection to the cluster " + Messages.of(remote.name()) + ": ";
            f.servers(IV404, LINK_LOST, disconnected, text);
        }
    }

    static void checkLeafNodes(CheckContext e, Findings f) {
        SortedMap<ServerName, Links> all = links(e);
        if (all.isEmpty()) {
            return;
        }
        var connected = new HashSet<String>();
        for (Links links : all.values()) {
            List<String> leafs = links.leafs();
            if (leafs == null) {
                return; // any leaf node may be connected to this server
            }
            connected.addAll(leafs);
        }
        for (ClusterModel leaf : e.topology().leafClusters()) {
            List<ServerName> lost = leaf.servers().stream()
                    .map(ServerModel::name)
                    .filter(n -> !leaf.remotes().isEmpty() && !connected.contains(n.text()))
                    .toList();
            String text = "These servers of the leaf cluster " + Messages.of(leaf.name()) + " are not connected: ";
            f.servers(IV404, LINK_LOST, lost, text);
        }
    }

    static void certificates(CheckContext e, Findings f) {
        SortedMap<ServerName, String> critical = findExpiring(e, CERTIFICATE_CRITICAL_DAYS);
        SortedMap<ServerName, String> soon = findExpiring(e, CERTIFICATE_WARNING_DAYS);
        if (!critical.isEmpty()) {
            f.servers(IV403, CERTIFICATE_ENDS, critical.keySet(), describeExpiry(critical, CERTIFICATE_CRITICAL_DAYS));
        } else if (!soon.isEmpty()) {
            f.servers(null, CERTIFICATE_ENDS_SOON, soon.keySet(), describeExpiry(soon, CERTIFICATE_WARNING_DAYS));
        }
    }

    /** Returns the expiry times that are less than the given number of days away, by each server's own clock. */
    private static SortedMap<ServerName, String> findExpiring(CheckContext e, int days) {
        var expiries = new TreeMap<ServerName, String>();
        links(e).forEach((server, links) -> {
            String expiry = links.certificate();
            if (expiry != null && left(links.at(), expiry).toDays() < days) {
                expiries.put(server, expiry);
            }
        });
        return expiries;
    }

    private static String describeExpiry(SortedMap<ServerName, String> expiries, int days) {
        String firstDate = Collections.min(expiries.values()).substring(0, "YYYY-MM-DD".length());
        return "Certificates end within " + days + " days, the first on " + firstDate + ", on";
    }

    private static Duration left(String now, String end) {
        return Duration.between(OffsetDateTime.parse(now), OffsetDateTime.parse(end));
    }
}
