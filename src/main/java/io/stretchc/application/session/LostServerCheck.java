package io.stretchc.application.session;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.Greeting;
import io.stretchc.nats.Greetings;
import io.stretchc.nats.Tunnels;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the servers which a plan treats as lost are really down, by probing their own addresses. A partitioned
 * site is reachable there but not through the cluster, and may still acknowledge writes from its clients.
 */
public final class LostServerCheck {
    private final List<ProbeTarget> addresses;
    private final Greetings probes;
    private final Tunnels tunnels;
    private final LiveTopology topology;

    private record ProbeTarget(String url, ServerName server, SiteName site) {}

    /**
     * Starts to probe, so that the timeout for a dead site passes while the cluster is observed.
     *
     * @param credentials the credentials for the cluster; the servers at their addresses may advertise further addresses
     */
    public LostServerCheck(LiveTopology topology, ClusterConnectionSettings credentials) {
        this.topology = topology;
        this.addresses = addresses(topology);
        var urls = new TreeSet<String>();
        addresses.forEach(p -> urls.add(p.url()));
        urls.addAll(credentials.system().urls());
        this.tunnels = credentials.system().tunnels();
        this.probes = Greetings.collect(List.copyOf(urls), tunnels);
    }

    /**
     * Returns why the plan must not be applied, with the remedy; empty if none of its lost servers responds.
     *
     * @param snapshot the servers in this snapshot are ignored here, since other checks cover them
     */
    public Optional<String> findRefusal(Plan plan, ClusterSnapshot snapshot) {
        SortedSet<SiteName> sites = plan.steps().stream()
                .map(Step::action)
                .flatMap(LostServerCheck::findSitesTakenForDown)
                .collect(Collectors.toCollection(TreeSet::new));
        return findRefusal(sites, plan.cluster(), snapshot);
    }

    /** A change that parks an offline stream declares no site lost, but has the operator confirm that it is down. */
    private static Stream<SiteName> findSitesTakenForDown(Action action) {
        return action.completionEvidence() == Action.CompletionEvidence.OPERATOR_CONFIRMATION
                ? Stream.ofNullable(action.site())
                : action.lostSites().stream();
    }

    /** Returns why these sites of a cluster must not be declared lost; empty if none of their servers responds. */
    public Optional<String> findRefusal(SortedSet<SiteName> sites, String cluster, ClusterSnapshot snapshot) {
        List<ProbeTarget> lost =
                addresses.stream().filter(p -> sites.contains(p.site())).toList();
        Set<String> undeclared = findUndeclaredServers(sites);
        if (lost.isEmpty() && undeclared.isEmpty()) {
            return Optional.empty();
        }
        var reachable = new ArrayList<String>();
        var hanging = new ArrayList<String>();
        for (Greeting greeting : collectGreetings()) {
            greeting.server()
                    .filter(server -> server.cluster().equals(cluster)
                            || topology.topology().backbone().clusterNames().contains(server.cluster()))
                    .filter(server -> lost.stream()
                            .anyMatch(target -> target.server().text().equals(server.name())))
                    .filter(server -> !isObserved(server.id(), snapshot))
                    .ifPresent(server -> reachable.add(Messages.quote(server.name()) + " at " + greeting.displayUrl()));
            lost.stream() // a replacement has the address of the server that it replaces
                    .filter(target -> greeting.isHanging() && target.url().equals(greeting.url()))
                    .findFirst()
                    .ifPresent(target -> hanging.add(Messages.quote(target.server()) + " at " + greeting.displayUrl()));
        }
        if (!undeclared.isEmpty()) {
            var gateways = new GatewayProbe(topology, snapshot, tunnels);
            reachable.addAll(gateways.findResponding(undeclared));
            hanging.addAll(gateways.findHanging());
        }
        if (reachable.isEmpty() && hanging.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(describeRefusal(sites, reachable, hanging));
    }

    /** Returns the lost servers that may belong to a connected cluster. */
    private Set<String> findUndeclaredServers(SortedSet<SiteName> sites) {
        ResolvedTopology resolved = topology.topology();
        return sites.stream()
                .flatMap(site -> FailureScope.regroup(resolved, site).backbone().servers().stream())
                .filter(server -> !server.isDeclared())
                .map(server -> server.name().text())
                .collect(Collectors.toSet());
    }

    private static String describeRefusal(SortedSet<SiteName> sites, List<String> reachable, List<String> hanging) {
        var lines = new ArrayList<String>();
        lines.add(Messages.format("cannot declare site %s lost: its servers are still running", sites));
        lines.add("");
        lines.add("A failover now could cause split-brain: clients may still write to these servers, and those"
                + " messages would be lost.");
        if (!reachable.isEmpty()) {
            lines.add("Responding: " + String.join(", ", reachable));
        }
        if (!hanging.isEmpty()) {
            lines.add("Accepting connections but not responding (possibly suspended): " + String.join(", ", hanging));
        }
        lines.add("");
        lines.add("If the sites are only partitioned, restore the network; no failover is needed.");
        lines.add("Otherwise fence these servers (stop them and keep them stopped), then run this command again.");
        return String.join("\n", lines);
    }

    /** Returns the greetings at all known addresses, and at the further addresses that those greetings advertise. */
    private List<Greeting> collectGreetings() {
        var probed = new TreeSet<String>();
        List<Greeting> greetings = probes.awaitAll();
        greetings.forEach(g -> probed.add(withoutScheme(g.url())));
        List<String> advertised = greetings.stream()
                .flatMap(g -> g.announcedUrls().stream())
                .filter(u -> probed.add(withoutScheme(u)))
                .toList();
        return Stream.concat(greetings.stream(), Greetings.collect(advertised, tunnels).awaitAll().stream())
                .toList();
    }

    private static boolean isObserved(String serverId, ClusterSnapshot snapshot) {
        return snapshot.servers().stream().anyMatch(server -> server.live().id().equals(serverId));
    }

    private static String withoutScheme(String url) {
        return url.replaceFirst("^.*://", "");
    }

    /** Returns the client addresses of the servers; for a lab, those of the lab. */
    private static List<ProbeTarget> addresses(LiveTopology topology) {
        var addresses = new ArrayList<ProbeTarget>();
        if (topology.localCluster().isPresent()) {
            for (LocalServer server : topology.localCluster().get().servers()) {
                if (server.role() != Role.STAND_IN && server.site() != null) {
                    addresses.add(new ProbeTarget(server.url(), server.name(), server.site()));
                }
            }
            return addresses;
        }
        for (ServerModel server : topology.topology().backbone().servers()) {
            if (server.isDeclared() && server.site() != null) {
                addresses.add(new ProbeTarget(
                        topology.topology().backbone().clientUrl(server), server.name(), server.site()));
            }
        }
        return addresses;
    }
}
