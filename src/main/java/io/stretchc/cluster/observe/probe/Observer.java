package io.stretchc.cluster.observe.probe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ClusterQuery.Doorkeeper;
import io.stretchc.cluster.observe.ExpectedCluster;
import io.stretchc.cluster.observe.ObservedClusters;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.monitoring.JetStreamReader;
import io.stretchc.cluster.observe.monitoring.RaftGroupParser;
import io.stretchc.cluster.observe.monitoring.ServerReplyParser;
import io.stretchc.cluster.observe.monitoring.ServerReport;
import io.stretchc.cluster.observe.monitoring.StreamCollector;
import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Observes a live cluster without changing it. An observation has these phases:
 *
 * <ol>
 *   <li>Ping all servers over the system account, to find out which are running.
 *   <li>Request each server's JetStream state and replicas ({@link JetStreamReader}).
 *   <li>For accounts with credentials, list the streams that the meta leader knows ({@link AccountLister}).
 *   <li>On request, read the accounts of a cluster in operator mode ({@link AccountReader}), during the previous phase.
 *   <li>Check whether lagging members keep up with their leaders ({@link CatchUpProbe}).
 *   <li>On request, ask each server for its health ({@link HealthProbe}, {@link SubscriptionProbe}), and compare replicas ({@link ReplicaProbe}).
 * </ol>
 *
 * <p>What cannot be observed is recorded as a {@link Gap}. Only a cluster that cannot be queried at all causes an
 * exception.
 */
public final class Observer {
    /** A server connects a broken gateway again after a second, with some jitter. */
    private static final Duration GATEWAY_RECONNECT_TIME = Duration.ofSeconds(2);

    private final ClusterQuery system;
    private final SortedMap<String, ClusterQuery> accounts;
    private final InstantSource clock;
    private boolean readsConfigurations = true;
    private boolean readsAccounts;
    private boolean readsHealth;
    private boolean comparesReplicas;
    private Timeouts timeouts;

    /**
     * Creates an observer.
     *
     * @param system a connection to the system account
     * @param accounts connections to other accounts, by name
     */
    public Observer(
            ClusterQuery system, SortedMap<String, ClusterQuery> accounts, Timeouts timeouts, InstantSource clock) {
        this.system = system;
        this.accounts = new TreeMap<>(accounts);
        this.timeouts = timeouts;
        this.clock = clock;
    }

    /**
     * Switches to the cheaper observation for callers that poll. It omits the servers' configurations (one large reply
     * per server) and the consumers without a reachable replica (one request per degraded stream).
     */
    public Observer withoutConfigurations() {
        readsConfigurations = false;
        return this;
    }

    /**
     * Adds the accounts of a cluster in operator mode to the observation, at one request for each. It has no effect
     * together with {@link #withoutConfigurations}.
     */
    public Observer withAccounts() {
        readsAccounts = true;
        return this;
    }

    /** Adds the result of each server's own health check to the observation. */
    public Observer withHealth() {
        readsHealth = true;
        return this;
    }

    /** Reads the replicas of busy streams until they can be compared. Callers that poll compare their own snapshots. */
    public Observer withReplicaComparison() {
        comparesReplicas = true;
        return this;
    }

    /**
     * Observes the expected cluster, or else that of the connected server. If a server does not respond although the
     * meta leader has just heard from it, it may have died a moment ago, or the connected server may miss its replies.
     * This method then reconnects, waits until the heartbeat has expired, and observes once more. It does the same if
     * the gateway to a running cluster may be reconnecting. A polling observer does not wait.
     */
    public ClusterSnapshot observe(ExpectedCluster expected) throws QueryFault {
        ClusterSnapshot snapshot = observeAndAdaptTimeouts(expected);
        if (readsConfigurations && isCutOff(snapshot) && system.switchServer()) {
            snapshot = observeAndAdaptTimeouts(expected);
        }
        return confirmAbsences(snapshot, expected);
    }

    /** A server without any route knows nothing of the cluster, which several others may still form. */
    private static boolean isCutOff(ClusterSnapshot snapshot) {
        List<ServerState> servers = snapshot.ownClusterServers();
        long unseen = servers.stream().filter(ServerState::isGreetingOnly).count();
        return unseen > 1 && unseen == servers.size() - 1;
    }

    private ClusterSnapshot confirmAbsences(ClusterSnapshot snapshot, ExpectedCluster expected) throws QueryFault {
        // How long the meta leader's last heartbeats still vouch for servers that did not respond.
        Duration heartbeatValidity = snapshot.meta().members().stream()
                .filter(m -> m.name() != null
                        && snapshot.server(m.name())
                                .filter(s -> !s.isGreetingOnly())
                                .isEmpty())
                .map(m -> snapshot.meta().remainingHeartbeatValidity(m))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        Set<String> outOfReach = findClustersOutOfReach(snapshot);
        Duration wait = outOfReach.isEmpty()
                ? heartbeatValidity
                : Collections.max(List.of(heartbeatValidity, GATEWAY_RECONNECT_TIME));
        if (wait.isZero()) {
            return snapshot;
        }
        boolean mayOthersSeeMore = !heartbeatValidity.isZero() || hasGatewayToAny(snapshot, outOfReach);
        boolean hasSwitched = mayOthersSeeMore && system.switchServer();
        if (readsConfigurations) {
            system.pause(wait);
        }
        if (!hasSwitched && !readsConfigurations) {
            return snapshot;
        }
        ClusterSnapshot secondSnapshot = observeAndAdaptTimeouts(expected);
        return secondSnapshot.servers().size() < snapshot.servers().size() ? snapshot : secondSnapshot;
    }

    /**
     * A server has one outbound gateway to each cluster. If the server at its end dies, the whole cluster is out of reach
     * from there. That hits all servers if they have chosen the same one (2.12.15).
     */
    private static Set<String> findClustersOutOfReach(ClusterSnapshot snapshot) {
        return snapshot.ownClusterServers().stream()
                .filter(ServerState::isGreetingOnly)
                .map(ServerState::cluster)
                .filter(snapshot.memberClusters()::contains)
                .collect(Collectors.toSet());
    }

    /** Without such a gateway, a connection to another server could end up behind a partition. */
    private static boolean hasGatewayToAny(ClusterSnapshot snapshot, Set<String> clusters) {
        return snapshot.servers().stream()
                .flatMap(server -> Stream.ofNullable(server.live().links()))
                .flatMap(links -> links.gateways().stream())
                .anyMatch(clusters::contains);
    }

    /** Returns whether a server reports its accounts, and the given one is not among them. */
    public static boolean lacksAccount(ServerState server, String account) {
        String settings = server.live().settings();
        JsonNode accounts =
                JsonText.parseOrMissing(settings == null ? "{}" : settings).path("accounts");
        return !accounts.isEmpty() && !accounts.has(account);
    }

    /** Observes once. If a request timed out, shortens the timeouts, so that later observations are not as slow. */
    private ClusterSnapshot observeAndAdaptTimeouts(ExpectedCluster expected) throws QueryFault {
        Instant start = clock.instant();
        ClusterSnapshot snapshot = observeOnce(expected);
        if (Duration.between(start, clock.instant()).compareTo(timeouts.request()) > 0) {
            timeouts = timeouts.shortened();
        }
        return snapshot;
    }

    private ClusterSnapshot observeOnce(ExpectedCluster expected) throws QueryFault {
        var gaps = new ConcurrentLinkedQueue<Gap>();
        List<ServerState> responding = pingAll(expected, gaps);
        if (responding.isEmpty()) {
            responding.addAll(pingOverWorkingConnection(expected, gaps));
        }
        List<Doorkeeper> greetings = system.doorkeepers();
        responding.addAll(queryDirectly(findUnanswered(greetings, responding), expected, gaps));
        expected.findMissing(responding).forEach(name -> gaps.add(Gap.ofServer(name, "unreachable")));
        String connectedId = system.serverId();
        ObservedClusters clusters =
                expected.selectClusters(responding, s -> s.live().id().equals(connectedId));
        String domain = findDomain(responding, clusters);

        var reader = new JetStreamReader(
                system,
                timeouts,
                clock,
                readsConfigurations,
                clusters,
                domain,
                gaps,
                new ReentrantReadWriteLock(/* fair= */ true));
        var firstReading = new StreamCollector();
        var reports = new ArrayList<>(withoutStoppedServers(reader.readAll(responding, firstReading)));

        MetaGroup meta = RaftGroupParser.assembleMetaGroup(reports, domain);
        boolean hasMetaLeader = !meta.live().claims().isEmpty();
        Set<String> peers = reports.stream().map(r -> r.state().peer()).collect(Collectors.toSet());
        AccountLister.ReplicaSource readAgain = () -> {
            var secondReading = new StreamCollector();
            reports.clear(); // a server that replied completely before may fail to do so now
            reports.addAll(withoutStoppedServers(reader.readAll(responding, secondReading)));
            return secondReading;
        };
        List<ServerState> accountServers = reports.stream()
                .filter(r -> readsAccounts && r.isInOperatorMode())
                .map(ServerReport::state)
                .filter(s -> clusters.contains(s) && s.jetstream() == ServerState.JetStream.ENABLED)
                .toList();
        var lister = new AccountLister(accounts, timeouts, meta, responding.size(), clock);
        AccountLister.Result result;
        List<AccountState> accountStates;
        ExecutorService background = Threads.pool("accounts", 1);
        try {
            Future<List<AccountState>> reading =
                    background.submit(() -> new AccountReader(system, timeouts, accountServers, gaps)
                            .read(hasMetaLeader, firstReading.findMembersWithoutReplica()));
            result = lister.read(firstReading, hasMetaLeader && readsConfigurations ? peers : null, gaps, readAgain);
            accountStates = Threads.await(
                    reading, QueryFault.class, () -> QueryFault.lost("Interrupted while querying the servers."));
        } finally {
            background.shutdownNow();
        }
        if (!hasMetaLeader) {
            result.replicas().discardClaimsWithoutAssignment();
        }
        gaps.addAll(result.replicas().gaps());
        // A polling observer reads connected clusters only when a failover or a listing depends on them.
        boolean readsConnectedClusters =
                readsConfigurations || !hasMetaLeader || result.listed().hasStreamsMissingFrom(result.replicas());
        StreamCollector connectedReplicas =
                readsConnectedClusters ? reader.readConnectedClusters(responding) : new StreamCollector();

        var servers = new ArrayList<>(reports.stream().map(ServerReport::state).toList());
        servers.addAll(recordUnreachable(findUnanswered(greetings, responding), expected, gaps));
        List<StreamState> streams = result.replicas().toStates(result.listed().without(connectedReplicas));
        var connected = new ConnectedStreamReader(lister, result.listed(), streams);
        connected.addReported(connectedReplicas, responding);
        expected.subjects().forEach((account, subjects) -> connected.addOverlaps(account, subjects, gaps));
        var snapshot = new ClusterSnapshot(
                clusters.name(),
                domain,
                servers,
                RaftGroupParser.assembleMetaGroup(reports, domain),
                streams,
                List.copyOf(gaps),
                withUsage(accountStates, streams),
                connected.streams(),
                clusters.members());
        ClusterSnapshot probed = RestartedPeers.markUnconfirmed(new CatchUpProbe(system, timeouts).probe(snapshot));
        if (readsHealth) {
            probed = new HealthProbe(system, timeouts).probe(probed);
            probed = new SubscriptionProbe(system, timeouts).probe(probed);
        }
        if (readsHealth && comparesReplicas) {
            probed = new RaftGroupProbe(system, timeouts).probe(probed);
        }
        return comparesReplicas ? new ReplicaProbe(system, timeouts).probe(probed) : probed;
    }

    private static List<AccountState> withUsage(List<AccountState> accounts, List<StreamState> streams) {
        Map<String, List<StreamState>> byAccount =
                streams.stream().collect(Collectors.groupingBy(StreamState::account));
        return accounts.stream()
                .map(account -> account.withUsageOf(byAccount.getOrDefault(account.id(), List.of())))
                .toList();
    }

    private List<ServerReport> withoutStoppedServers(List<ServerReport> reports) {
        return reports.stream().filter(r -> !system.gone(r.state().live().id())).toList();
    }

    /** Returns the distinct servers that sent a greeting but did not reply to the ping. */
    private static List<Doorkeeper> findUnanswered(List<Doorkeeper> greetings, List<ServerState> responding) {
        var byId = new LinkedHashMap<String, Doorkeeper>();
        for (Doorkeeper greeting : greetings) {
            if (!greeting.id().isEmpty()) {
                byId.putIfAbsent(greeting.id(), greeting);
            }
        }
        responding.forEach(server -> byId.remove(server.live().id()));
        return List.copyOf(byId.values());
    }

    /**
     * Records servers that send a greeting but are not reachable through the cluster: they belong to another cluster,
     * or are partitioned from this one. Their start time and JetStream state are unknown.
     */
    private static List<ServerState> recordUnreachable(
            List<Doorkeeper> greetings, ExpectedCluster expected, Collection<Gap> gaps) {
        var unreachable = new ArrayList<ServerState>();
        for (Doorkeeper greeting : greetings) {
            String name = greeting.name().isEmpty() ? greeting.id() : greeting.name();
            gaps.add(Gap.ofServer(
                    new ServerName(name),
                    "accepts connections and reports cluster " + Messages.quote(greeting.cluster())
                            + ", but is not reachable through the connected cluster"));
            JsonNode server = JsonNodeFactory.instance
                    .objectNode()
                    .put("id", greeting.id())
                    .put("name", name)
                    .put("ver", greeting.version())
                    .put("cluster", greeting.cluster());
            ServerReplyParser.parseServer(server, MissingNode.getInstance(), expected, gaps)
                    .ifPresent(unreachable::add);
        }
        return unreachable;
    }

    /**
     * Finds out why no server replied to the ping. A server tells every user its account, so without that reply the
     * connected server itself is unresponsive, for example suspended. With it, the first ping may have gone to a host
     * that was rebooting, and only a ping over the connection that now works shows whether the account is wrong.
     */
    private List<ServerState> pingOverWorkingConnection(ExpectedCluster expected, Collection<Gap> gaps)
            throws QueryFault {
        ClusterQuery.Reply reply = system.ask("$SYS.REQ.USER.INFO", "", timeouts.request());
        if (reply instanceof ClusterQuery.Reply.TimedOut || reply instanceof ClusterQuery.Reply.Lost) {
            throw QueryFault.lost(
                    "no server responds, not even the connected one\n\nIt may be suspended or partitioned, or the"
                            + " user may lack permission to publish to `$SYS.REQ.>`.");
        }
        List<ServerState> responding = pingAll(expected, gaps);
        if (!responding.isEmpty()) {
            return responding;
        }
        String account = reply.tree().path("data").path("account").asText("");
        String cause = account.isEmpty()
                ? "the credentials are not for the system account"
                : "the credentials are for account " + Messages.quote(account) + ", which is not the system account";
        throw QueryFault.login(
                cause + "\n\nPass credentials for the system account. If `NATS_USER` in your environment selects the"
                        + " wrong user, unset it.");
    }

    /** Returns the JetStream domain of a cluster, or null. */
    static @Nullable String findDomain(Collection<ServerState> servers, ObservedClusters clusters) {
        return servers.stream()
                .filter(clusters::contains)
                .flatMap(s -> Stream.ofNullable(s.domain()))
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    /**
     * Pings all servers. The wait does not end with the last expected server, because unexpected ones matter too: an
     * arbiter, another cluster, or a second process with the same name. It ends early only for a standalone server, and in
     * an outage, once no further reply can come.
     */
    private List<ServerState> pingAll(ExpectedCluster expected, Collection<Gap> gaps) throws QueryFault {
        var mesh = new RouteMesh();
        List<String> replies = system.askAll("$SYS.REQ.SERVER.PING", "", timeouts.quiet(), timeouts.ping(), reply -> {
            mesh.add(reply);
            return expected.sites().size() < 2
                    ? ServerReplyParser.isStandalone(reply)
                    : mesh.provesRestUnreachable(expected.sites().keySet());
        });
        var byId = new TreeMap<String, ServerState>();
        for (String text : replies) {
            Optional<ServerState> server = parseServer(JsonText.parseOrMissing(text), expected, gaps);
            if (server.isEmpty()) {
                gaps.add(Gap.ofCensus("a ping response is not from a nats-server"));
            }
            server.ifPresent(s -> byId.putIfAbsent(s.live().id(), s));
        }
        return new ArrayList<>(byId.values());
    }

    private static Optional<ServerState> parseServer(JsonNode reply, ExpectedCluster expected, Collection<Gap> gaps) {
        return ServerReplyParser.parseServer(reply.path("server"), reply.path("statsz"), expected, gaps);
    }

    /**
     * Queries the servers that sent a greeting but missed the ping, as happens behind a busy link. This costs no time
     * for a partitioned server: the connected one reports at once that there are no responders.
     */
    private List<ServerState> queryDirectly(List<Doorkeeper> greetings, ExpectedCluster expected, Collection<Gap> gaps)
            throws QueryFault {
        var tasks = new ArrayList<Callable<JsonNode>>();
        greetings.forEach(d -> tasks.add(
                () -> system.ask(ServerReplyParser.endpointSubject(d.id(), "STATSZ"), "", timeouts.shortRequest())
                        .tree()));
        return JetStreamReader.runInParallel(tasks, greetings.size()).stream()
                .flatMap(a -> parseServer(a, expected, gaps).stream())
                .toList();
    }
}
