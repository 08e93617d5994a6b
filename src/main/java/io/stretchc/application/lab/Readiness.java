package io.stretchc.application.lab;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveCluster;
import io.stretchc.cluster.observe.ExpectedCluster;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.probe.RouteMesh;
import io.stretchc.cluster.snapshot.BlockedPeers;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.LabOperator;
import io.stretchc.lab.process.LabState;
import io.stretchc.lab.process.WanProfile;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.JnatsQuery;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import io.stretchc.recovery.repair.defects.UnjoinedServer;
import io.stretchc.recovery.steps.MetaCondition;
import io.stretchc.recovery.steps.ServerCondition;
import io.stretchc.release.Quorum;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Waits until the clusters of a lab are ready. A cluster is ready when its servers have all their routes, its meta group has
 * one leader and counts each of them as a current peer, and every stream has a leader and current replicas. In a lab
 * with tenants, each server must also have enabled JetStream for them. The clusters of a super-cluster become ready
 * together, when each server also has its gateways to the others.
 */
public final class Readiness {
    static final Duration POLL_INTERVAL = Duration.ofMillis(150);

    /** The longest time that a server on this machine takes to respond. */
    private static final Duration QUIET_PERIOD = Duration.ofMillis(250);

    /** After this time without progress, a server that is not a current meta peer is restarted. */
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(12);

    private static final int LOG_LINES_IN_MESSAGE = 5;

    private final Console console;
    private final Lab lab;
    private final List<String> gatewayClusters;
    private final Timeouts timeouts;
    private final Instant deadline;
    private Instant lastProgress;
    private String lastUnmetCondition = "";

    /** Which servers must become ready. */
    private enum Scope {
        ALL_RUNNING,
        /** Only those that were just started. Others may be down on purpose, so there may be no quorum. */
        STARTED_ONLY
    }

    /**
     * The result of one observation.
     *
     * @param snapshot null if no server accepted a connection
     * @param unmetCondition the first condition that does not hold, as a clause; empty if the cluster is ready
     * @param staleMetaPeer a running server that is not a current peer of the meta group, if that is the condition
     */
    private record Observation(
            @Nullable ClusterSnapshot snapshot,
            String unmetCondition,
            @Nullable ServerName staleMetaPeer) {}

    /**
     * Starts the timeout.
     *
     * @param gatewayClusters other clusters that must be reachable through gateways before streams are created: when
     *     two meta groups with streams meet, one of them loses its streams
     */
    public Readiness(Console console, Lab lab, Duration timeout, List<String> gatewayClusters) {
        this.console = console;
        this.lab = lab;
        this.gatewayClusters = List.copyOf(gatewayClusters);
        this.timeouts = timeouts(lab.state().distance());
        this.lastProgress = console.clock().now();
        this.deadline = lastProgress.plus(timeout);
    }

    /** The timeouts are short, because an observation that misses a server is repeated. */
    private static Timeouts timeouts(@Nullable WanProfile distance) {
        Duration quietPeriod = distance == null ? QUIET_PERIOD : QUIET_PERIOD.plus(distance.roundTrip());
        return new Timeouts(quietPeriod, Duration.ofSeconds(3), Duration.ofSeconds(4), Duration.ofSeconds(8), 4);
    }

    /**
     * Waits for servers that were just started, and for all other running servers of their clusters.
     *
     * @throws LocalServerException if a server exits or the time is up
     */
    public void awaitAllRunning(List<LocalServer> started) throws LocalServerException {
        awaitClustersOf(started, Scope.ALL_RUNNING);
    }

    /** Waits as {@link #awaitAllRunning(List)} does, for one cluster. */
    public void awaitAllRunning(LabState.Cluster cluster, List<LocalServer> started) throws LocalServerException {
        await(cluster, started, Scope.ALL_RUNNING);
    }

    /**
     * Waits only for servers that were just started, and returns early if too few servers run for a meta leader.
     *
     * @throws LocalServerException if a server exits or the time is up
     */
    public void awaitStarted(List<LocalServer> started) throws LocalServerException {
        awaitClustersOf(started, Scope.STARTED_ONLY);
    }

    private void awaitClustersOf(List<LocalServer> started, Scope scope) throws LocalServerException {
        for (LabState.Cluster cluster : lab.state().clusters()) {
            if (started.stream().anyMatch(server -> server.cluster().equals(cluster.name()))) {
                await(cluster, started, scope);
            }
        }
    }

    private void await(LabState.Cluster cluster, List<LocalServer> started, Scope scope) throws LocalServerException {
        var needed = new LinkedHashSet<>(started);
        if (scope == Scope.ALL_RUNNING) {
            needed.addAll(lab.running().keySet());
        }
        List<LocalServer> servers = needed.stream()
                .filter(server -> server.cluster().equals(cluster.name()))
                .toList();
        var restarted = new HashSet<ServerName>();
        while (true) {
            Observation observation = observe(cluster, servers, scope);
            showProgress(observation.unmetCondition);
            if (observation.unmetCondition.isEmpty()) {
                return;
            }
            ClusterSnapshot snapshot = observation.snapshot;
            if (scope == Scope.STARTED_ONLY && snapshot != null && lacksMetaQuorum(snapshot)) {
                console.say("Not waiting for the cluster: too few servers are running for a meta quorum.");
                return;
            }
            checkStillRunning(servers);
            if (snapshot != null && observation.staleMetaPeer != null && hasStalledFor(STALL_TIMEOUT)) {
                checkNotRemoved(snapshot, servers);
                // The fault that blocks a server's Raft messages can recur at its restart (2.10.27).
                if (restarted.add(observation.staleMetaPeer)
                        || BlockedPeers.mayInclude(observation.staleMetaPeer, snapshot)) {
                    restart(
                            cluster,
                            observation.staleMetaPeer,
                            "it has not caught up with the meta group. This can happen on a busy machine.");
                }
            } else if (snapshot != null && hasStalledFor(UnjoinedServer.DELAY)) {
                restartPossiblyBlockedVoter(cluster, snapshot, restarted);
            }
            if (console.clock().now().isAfter(deadline)) {
                throw LocalServerException.unreachable(Messages.format(
                        """
                    timed out waiting for cluster `%s`

                    Last unmet condition: %s. The lab is still running.

                    Check the server logs with `stretchc lab logs --lab %s`.""",
                        cluster.name(), observation.unmetCondition, lab.state().name()));
            }
            console.pause(POLL_INTERVAL);
        }
    }

    private boolean hasStalledFor(Duration time) {
        return lastProgress.plus(time).isBefore(console.clock().now());
    }

    /** If the quorum needs every running server, a blocked one prevents the election, even if an earlier command started it. */
    private void restartPossiblyBlockedVoter(
            LabState.Cluster cluster, ClusterSnapshot snapshot, Set<ServerName> restarted) throws LocalServerException {
        if (lacksMetaQuorum(snapshot)) {
            return;
        }
        for (ServerName voter : BlockedPeers.mayPreventElection(snapshot)) {
            if (restarted.add(voter)) {
                restart(
                        cluster,
                        voter,
                        "the meta group has no leader, and on this version a server can start unable to vote.");
                return;
            }
        }
    }

    private static boolean lacksMetaQuorum(ClusterSnapshot snapshot) {
        return snapshot.meta().live().leader() == null
                && snapshot.meta().size() > 0
                && !Quorum.isReached(
                        snapshot.ownClusterServers().size(), snapshot.meta().size());
    }

    private Observation observe(LabState.Cluster cluster, List<LocalServer> servers, Scope scope) {
        ClusterConnectionSettings settings = LabAccess.connectionSettingsFor(lab.state(), cluster);
        try (var live = LiveCluster.connect(console.clock(), settings)) {
            ClusterSnapshot snapshot = live.observe(expected(cluster, servers), timeouts);
            List<ServerName> names = servers.stream().map(LocalServer::name).toList();
            Observation observation = evaluate(snapshot, names);
            LabOperator operator = cluster.operator();
            if (!observation.unmetCondition.isEmpty()) {
                return observation;
            }
            try (var system = JnatsQuery.connect(settings.system())) {
                String missingLink = scope == Scope.ALL_RUNNING ? findMissingLink(system, snapshot, servers) : "";
                if (!missingLink.isEmpty()) {
                    return new Observation(snapshot, missingLink, null);
                }
                if (operator == null) {
                    return observation;
                }
                var loader = new TenantLoader(system, operator, timeouts.request());
                return new Observation(snapshot, loader.load(withJetStream(snapshot, names)), null);
            }
        } catch (QueryFault e) {
            return new Observation(null, "a server accepts connections", null);
        }
    }

    /** Returns the unmet condition on the routes and gateways between the servers; empty if all are connected. */
    private String findMissingLink(JnatsQuery system, ClusterSnapshot snapshot, List<LocalServer> servers)
            throws QueryFault {
        if (servers.size() < 2) {
            return "";
        }
        Map<String, List<ServerName>> byCluster = servers.stream()
                .collect(Collectors.groupingBy(
                        LocalServer::reportedCluster, Collectors.mapping(LocalServer::name, Collectors.toList())));
        RouteMesh routes = RouteMesh.read(system, timeouts);
        if (!byCluster.values().stream().allMatch(routes::connectsAll)) {
            return "all routes between the servers are connected";
        }
        boolean hasAllGateways = byCluster.size() == 1
                || snapshot.ownClusterServers().stream().allMatch(server -> hasGatewaysTo(server, byCluster.keySet()));
        return hasAllGateways ? "" : "all gateways between the clusters are connected";
    }

    private static boolean hasGatewaysTo(ServerState server, Set<String> clusters) {
        var links = server.live().links();
        return links != null
                && clusters.stream()
                        .allMatch(cluster -> cluster.equals(server.cluster())
                                || links.gateways().contains(cluster));
    }

    private static List<ServerState> withJetStream(ClusterSnapshot snapshot, List<ServerName> names) {
        return snapshot.ownClusterServers().stream()
                .filter(server -> names.contains(server.name()) && server.jetstream() != ServerState.JetStream.DISABLED)
                .toList();
    }

    private void showProgress(String unmetCondition) {
        if (unmetCondition.equals(lastUnmetCondition)) {
            return;
        }
        lastUnmetCondition = unmetCondition;
        lastProgress = console.clock().now();
        if (!unmetCondition.isEmpty()) {
            console.waits("until " + unmetCondition);
        }
    }

    private ExpectedCluster expected(LabState.Cluster cluster, List<LocalServer> servers) {
        var sites = new TreeMap<ServerName, SiteName>();
        for (LocalServer server : servers) {
            sites.put(server.name(), server.site() == null ? new SiteName(cluster.name()) : server.site());
        }
        List<String> members = lab.state().memberClustersOf(cluster);
        return members.isEmpty()
                ? new ExpectedCluster(null, sites)
                : new ExpectedCluster(
                        cluster.name(), sites, Map.of(), new ExpectedCluster.SuperCluster(members, gatewayClusters));
    }

    /** Checks the conditions in the order in which a starting cluster meets them. */
    private Observation evaluate(ClusterSnapshot snapshot, List<ServerName> names) {
        var running = new ServerCondition.Running(names);
        if (!running.holds(snapshot)) {
            return new Observation(snapshot, running.describeUnmet(snapshot), null);
        }
        List<String> unreachableClusters = gatewayClusters.stream()
                .filter(cluster -> snapshot.servers().stream()
                        .noneMatch(server -> server.cluster().equals(cluster)))
                .toList();
        if (!unreachableClusters.isEmpty()
                && snapshot.cluster().equals(lab.state().backbone().name())) {
            return new Observation(
                    snapshot, "the gateway to " + Messages.quoteAll(unreachableClusters) + " is connected", null);
        }
        var hasMetaLeader = new MetaCondition.MetaLeaderElected();
        if (!hasMetaLeader.holds(snapshot)) {
            return new Observation(snapshot, hasMetaLeader.describe(), null);
        }
        List<ServerName> voters = snapshot.voters().stream()
                .filter(server -> server.jetstream() != ServerState.JetStream.DISABLED)
                .map(ServerState::name)
                .filter(names::contains)
                .toList();
        var current = new MetaCondition.MetaCurrent(voters);
        for (ServerName voter : voters) {
            if (!current.holds(snapshot, voter)) {
                return new Observation(snapshot, current.describeUnmet(snapshot), voter);
            }
        }
        return new Observation(snapshot, unmetStreamCondition(snapshot, names), null);
    }

    /** Checks the streams that have a replica on the given servers. Returns an empty string if all are ready. */
    private static String unmetStreamCondition(ClusterSnapshot snapshot, List<ServerName> names) {
        for (StreamState stream : snapshot.streams()) {
            // Without a reachable quorum, waiting for a stream does not help.
            if (stream.members().stream().noneMatch(member -> member.isAnyOf(names))
                    || !hasReachableQuorum(stream, snapshot)) {
                continue;
            }
            String title = "stream " + Messages.quote(StreamPath.of(stream.account(), stream.name()));
            if (stream.live().leader() == null) {
                return title + " has a leader";
            }
            List<String> behind = stream.members().stream()
                    .filter(member -> !member.keepsUp() && member.isAnyOf(names))
                    .map(Member::label)
                    .toList();
            if (!behind.isEmpty()) {
                return title + " has caught up on " + Messages.quoteAll(behind);
            }
        }
        return "";
    }

    private static boolean hasReachableQuorum(StreamState stream, ClusterSnapshot snapshot) {
        return Quorum.isReachedAmong(
                stream.members(),
                member ->
                        member.name() != null && snapshot.server(member.name()).isPresent());
    }

    private void checkStillRunning(List<LocalServer> servers) throws LocalServerException {
        Set<LocalServer> running = Processes.findRunning(servers).keySet();
        for (LocalServer server : servers) {
            if (!running.contains(server)) {
                var log = new StringBuilder();
                Lab.tailLog(server, LOG_LINES_IN_MESSAGE)
                        .forEach(line -> log.append('\n').append(Messages.sanitizeSentence(line)));
                throw LocalServerException.unreachable(
                        "server " + Messages.quote(server.name()) + " exited\n\nLast lines of its log:" + log);
            }
        }
    }

    /** Checks that the meta group still counts the servers that have run before. It does not readmit a removed peer. */
    private void checkNotRemoved(ClusterSnapshot snapshot, List<LocalServer> servers) throws LocalServerException {
        List<ServerName> removed = servers.stream()
                .filter(lab::hasRunBefore)
                .map(LocalServer::name)
                .filter(name -> !snapshot.meta().hasMember(name))
                .toList();
        if (!removed.isEmpty()) {
            throw LocalServerException.unreachable(Messages.format("""
                    %s [is|are] running, but no longer in the meta group

                    A failover has probably removed [it|them]. Run `stretchc status` for the next step.""", removed));
        }
    }

    /**
     * Only a restart helps a server with {@link io.stretchc.release.ServerFact#START_CAN_BLOCK_RAFT_MESSAGES}.
     */
    private void restart(LabState.Cluster cluster, ServerName name, String reason) throws LocalServerException {
        for (LocalServer server : lab.running().keySet()) {
            if (server.cluster().equals(cluster.name()) && server.name().equals(name)) {
                console.say("Restarting server " + Messages.quote(name) + ": " + reason);
                Processes.terminate(server);
                lab.start(List.of(server));
                lastProgress = console.clock().now();
            }
        }
    }
}
