package io.stretchc.application.apply;

import static io.stretchc.recovery.steps.Trait.CONFIGURES_SERVER;

import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveAccounts;
import io.stretchc.application.session.LiveCluster;
import io.stretchc.application.session.LiveReplicas;
import io.stretchc.application.session.LiveStreamContents;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.ServerPingMonitor;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.deletions.HeardDeletions;
import io.stretchc.cluster.observe.probe.GapProbe;
import io.stretchc.cluster.observe.probe.HealthProbe;
import io.stretchc.cluster.observe.probe.MetaBacklog;
import io.stretchc.cluster.observe.probe.Observer;
import io.stretchc.cluster.observe.probe.RaftGroupProbe;
import io.stretchc.cluster.observe.probe.RaftGroupProbe.Undercount;
import io.stretchc.cluster.observe.probe.UnsettledGroups;
import io.stretchc.cluster.served.Logins;
import io.stretchc.cluster.served.Removals;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerDeletion;
import io.stretchc.cluster.snapshot.JetStreamLimits;
import io.stretchc.cluster.snapshot.ReplicaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.UnloadedReplicas;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.driver.HostException;
import io.stretchc.driver.Hosts;
import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.ServerName;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.ClusterLock;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.CredentialsException;
import io.stretchc.nats.DirectConnections;
import io.stretchc.nats.JnatsQuery;
import io.stretchc.nats.JnatsTransfer;
import io.stretchc.nats.RemovalWatch;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.ReassignedStreams;
import io.stretchc.recovery.plan.flow.StreamContents;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.run.PlanGoal;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.StreamAction.RestoreStream;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The live cluster as {@code apply} reaches it: one connection to the system account, and one to each account in which
 * steps act, each opened on first use. After a failed observation it reconnects and reads the credentials again, since
 * servers may be gone and credentials may have been renewed.
 */
public final class ApplyCluster implements Cluster, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ApplyCluster.class);

    private static final Timeouts POLLING_TIMEOUTS = new Timeouts(
            Duration.ofMillis(250), Duration.ofSeconds(3), Duration.ofSeconds(4), Duration.ofSeconds(20), 16);

    private final Connection connection;
    private final Console console;
    private final ResolvedTopology topology;
    private final ApplyBackups backups;
    private final Needs needs;
    private final AtomicBoolean hasBegunWatching = new AtomicBoolean();
    private final HeardDeletions deletions = new HeardDeletions();
    private final ApplyLock lock;
    private final DirectConnections direct = new DirectConnections();
    private final RemovalWatch removalWatch = new RemovalWatch(direct);
    private final BackgroundGaps backgroundGaps;
    private volatile @Nullable JetStreamLimits observedLimits;
    private Hosts.@Nullable Lock hostLock;
    private @Nullable LiveAccounts accounts;
    private @Nullable ClusterConnectionSettings credentials;
    private @Nullable ServerPingMonitor system;
    private volatile List<ServerState> lastMembers = List.of();

    /**
     * What the steps need of the observations.
     *
     * @param configurations whether snapshots have the servers' configurations, which take one more request to each server
     * @param health whether snapshots have the servers' health checks, which take another
     * @param watchedAccounts those in which steps assign consumers again, which can undo their deletion
     * @param listings whether snapshots have the streams that only the meta leader lists, which tells those of an offline
     *     cluster from new ones
     * @param unloaded whether the plan restarts servers and compares the declared streams, some of which may not be loaded
     */
    private record Needs(
            boolean configurations,
            boolean health,
            boolean runningCluster,
            boolean onlyHosts,
            Set<String> watchedAccounts,
            boolean listings,
            boolean unloaded) {
        static final Needs OF_STREAM_CHANGES = new Needs(
                /* configurations= */ false,
                /* health= */ false,
                /* runningCluster= */ true,
                /* onlyHosts= */ false,
                /* watchedAccounts= */ Set.of(),
                /* listings= */ false,
                /* unloaded= */ false);

        static Needs of(Plan plan) {
            boolean configurations = plan.steps().stream()
                    .anyMatch(s -> s.action().is(CONFIGURES_SERVER)
                            || s.after().stream().anyMatch(Condition::needsConfigurations));
            // Only the configurations show the gateways, and the addresses that servers have discovered.
            boolean concernsConnectedCluster = plan.losses().stream()
                    .anyMatch(loss -> loss.id().equals(LossEntry.UNLISTED_STREAMS)
                            || !loss.possibleHolders().isEmpty());
            boolean health =
                    plan.steps().stream().anyMatch(step -> step.action().restartedServer() != null);
            return new Needs(
                    configurations || concernsConnectedCluster,
                    health,
                    plan.needsRunningCluster(),
                    plan.changesOnlyHosts(),
                    ReassignedStreams.of(plan).stream().map(StreamId::account).collect(Collectors.toSet()),
                    PlanGoal.of(plan).changesTopology()
                            && plan.steps().stream()
                                    .anyMatch(step ->
                                            !step.action().unreachableMembers().isEmpty()),
                    health && PlanGoal.of(plan).changesTopology());
        }
    }

    ApplyCluster(
            Connection connection,
            Console console,
            ResolvedTopology topology,
            Plan plan,
            ApplyBackups backups,
            ClusterLock.Holder lockHolder) {
        this(connection, console, topology, Needs.of(plan), backups, lockHolder);
    }

    private ApplyCluster(
            Connection connection,
            Console console,
            ResolvedTopology topology,
            Needs needs,
            ApplyBackups backups,
            ClusterLock.Holder lockHolder) {
        this.needs = needs;
        this.backups = backups;
        this.connection = connection;
        this.console = console;
        this.topology = topology;
        backgroundGaps = new BackgroundGaps(console.clock()::now, console::say);
        lock = new ApplyLock(() -> ClusterLock.connect(
                credentials().system(),
                accounts().greetings(credentials().system()),
                topology.backbone().name(),
                lockHolder));
    }

    /** Creates the connection to a running cluster for plans that only change streams, and restore none by themselves. */
    public ApplyCluster(
            Connection connection, Console console, ResolvedTopology topology, ClusterLock.Holder lockHolder) {
        this(connection, console, topology, Needs.OF_STREAM_CHANGES, ApplyBackups.none(), lockHolder);
    }

    /** Retries once through another server if the connected one stalls; observing changes nothing. */
    @Override
    public ClusterSnapshot look() throws QueryFault {
        return look(observer ->
                needs.health() ? withNeededConfigurations(observer).withHealth() : withNeededConfigurations(observer));
    }

    /** Takes a snapshot for which the replicas of busy streams are read until they can be compared. */
    public ClusterSnapshot lookWithComparedReplicas() throws QueryFault {
        return look(observer -> withNeededConfigurations(observer).withReplicaComparison());
    }

    ClusterSnapshot lookWithConfigurations() throws QueryFault {
        return look(UnaryOperator.identity());
    }

    private Observer withNeededConfigurations(Observer observer) {
        return needs.configurations() ? observer : observer.withoutConfigurations();
    }

    /** Takes a snapshot that also has what a plan depends on: the limits of accounts, health, and compared replicas. */
    ClusterSnapshot lookWithAccounts() throws QueryFault {
        UnaryOperator<Observer> scope = topology.backbone().access().operator() == null
                ? this::withNeededConfigurations
                : Observer::withAccounts;
        UnsettledGroups.Observation observation =
                () -> look(observer -> scope.apply(observer).withHealth().withReplicaComparison());
        if (!needs.runningCluster()) {
            return observation.take();
        }
        ClusterSnapshot snapshot = UnsettledGroups.observeAndConfirm(this::pause, observation);
        observedLimits = new JetStreamLimits(topology.source(), snapshot);
        boolean mayLackUnloaded = lacksDeclared(snapshot) || UnloadedReplicas.needsListings(snapshot);
        return needs.unloaded() && mayLackUnloaded ? lookWithListings() : snapshot;
    }

    /** What is declared, but runs nowhere, may only wait for a restart to load it. The listings tell it from new. */
    private boolean lacksDeclared(ClusterSnapshot snapshot) {
        return topology.source().streams().stream()
                .anyMatch(spec -> snapshot.stream(
                                spec.account().text(), spec.name().text())
                        .filter(stream -> spec.presentConsumers().stream()
                                .allMatch(consumer ->
                                        stream.consumer(consumer.name()).isPresent()))
                        .isEmpty());
    }

    @Override
    public ClusterSnapshot lookWithListings() throws QueryFault {
        Observer observer = new Observer(
                        systemConnection(),
                        connectAllAccounts(new ArrayList<>()),
                        Timeouts.DEFAULT,
                        console.clock()::now)
                .withAccounts()
                .withHealth()
                .withReplicaComparison();
        return UnsettledGroups.observeAndConfirm(this::pause, () -> observer.observe(LiveCluster.expected(topology)));
    }

    public void pause(Duration duration) throws QueryFault {
        systemConnection().pause(duration);
    }

    private ClusterSnapshot look(UnaryOperator<Observer> scope) throws QueryFault {
        if (needs.onlyHosts()) {
            return ClusterSnapshot.ofStoppedCluster(topology.backbone()); // It must work on a split cluster too.
        }
        try {
            return observe(scope);
        } catch (QueryFault e) {
            if (!needs.runningCluster() && lastMembers.isEmpty() && e.reason() == QueryFault.Reason.UNREACHABLE) {
                disconnect();
                return ClusterSnapshot.ofStoppedCluster(topology.backbone());
            }
            if (e.reason() != QueryFault.Reason.LOST) {
                throw e;
            }
            return observe(scope);
        }
    }

    private ClusterSnapshot observe(UnaryOperator<Observer> scope) throws QueryFault {
        try {
            SortedMap<String, ClusterQuery> listed =
                    needs.listings() ? connectAllAccounts(new ArrayList<>()) : new TreeMap<>();
            Observer observer =
                    scope.apply(new Observer(systemConnection(), listed, POLLING_TIMEOUTS, console.clock()::now));
            ClusterSnapshot snapshot = observer.observe(LiveCluster.expected(topology));
            lastMembers = snapshot.ownClusterServers();
            watchConsumers(snapshot);
            return snapshot;
        } catch (QueryFault e) {
            disconnect();
            throw e;
        }
    }

    /**
     * A deletion that is under way when a step makes its call can be undone, so the watch begins with the first snapshot,
     * and also in an account whose streams only the system account moves.
     */
    private void watchConsumers(ClusterSnapshot snapshot) throws QueryFault {
        if (needs.watchedAccounts().isEmpty()) {
            return;
        }
        if (!hasBegunWatching.getAndSet(true)) {
            connectAccounts(needs.watchedAccounts());
            for (String name : needs.watchedAccounts()) {
                try {
                    account(name);
                } catch (QueryFault e) {
                    LOG.debug("Deletions in account {} are not watched: {}", name, e.getMessage());
                    deletions.recordUnwatched(Set.of(name));
                }
            }
        }
        accounts().identifyConsumers(snapshot);
    }

    /** Connects to every account with credentials, and adds a sentence to {@code unlisted} for each that fails. */
    private NavigableMap<String, ClusterQuery> connectAllAccounts(List<String> unlisted) throws QueryFault {
        var connections = new TreeMap<String, ClusterQuery>();
        connectAccounts(credentials().accounts().keySet());
        for (String name : credentials().accounts().keySet()) {
            try {
                account(name).ifPresent(q -> connections.put(name, q));
            } catch (QueryFault e) {
                unlisted.add("account " + Messages.quote(name) + ": " + Messages.toOneLine(e.getMessage()));
            }
        }
        return connections;
    }

    @Override
    public LostStreams findLostStreams() throws QueryFault {
        var unlisted = new ArrayList<String>();
        NavigableMap<String, ClusterQuery> connections = connectAllAccounts(unlisted);
        ClusterSnapshot snapshot = new Observer(systemConnection(), connections, Timeouts.DEFAULT, console.clock()::now)
                .withoutConfigurations()
                .observe(LiveCluster.expected(topology));
        snapshot.gaps().stream()
                .filter(gap -> gap.account().filter(connections::containsKey).isPresent())
                .forEach(gap -> unlisted.add(Messages.sanitizeSentence(gap.subject() + ": " + gap.reason())));
        return new LostStreams(findStreamsWithoutReplica(snapshot), unlisted);
    }

    /** Throws if a server may have a replica that it has not reported. */
    static List<StreamState> findStreamsWithoutReplica(ClusterSnapshot snapshot) throws QueryFault {
        List<StreamState> withoutReplica = snapshot.streams().stream()
                .filter(s -> s.live().replicas().isEmpty())
                .toList();
        if (!withoutReplica.isEmpty() && !snapshot.hasAllStreamReports()) {
            throw QueryFault.unreachable(
                    "A server has not reported all its streams, so lost ones cannot be identified.");
        }
        return withoutReplica;
    }

    @Override
    public Optional<StreamContents.Provider> streamContents() throws QueryFault {
        return Optional.of(LiveStreamContents.provider(accounts()));
    }

    @Override
    public long metaBacklog(ServerState server) throws QueryFault {
        return MetaBacklog.read(systemConnection(), server, POLLING_TIMEOUTS.request());
    }

    @Override
    public ClusterSnapshot withEnlargedGroups(ClusterSnapshot snapshot) throws QueryFault {
        return snapshot.streams().isEmpty()
                ? snapshot
                : new RaftGroupProbe(systemConnection(), POLLING_TIMEOUTS).probe(snapshot);
    }

    @Override
    public ClusterSnapshot withStoppedReplicas(ClusterSnapshot snapshot) throws QueryFault {
        return new HealthProbe(systemConnection(), POLLING_TIMEOUTS).probeOnce(snapshot);
    }

    @Override
    public Optional<StreamState> compareGaps(ClusterSnapshot snapshot, StreamState stream) throws QueryFault {
        return backgroundGaps.compare(newGapProbe(), snapshot, stream, limitsFor(snapshot));
    }

    /** Adds where the gaps are in the streams whose damage a plan lists, so that planning again has the same evidence. */
    ClusterSnapshot withComparedGaps(ClusterSnapshot snapshot, Plan plan) throws QueryFault {
        List<String> damaged = plan.losses().stream()
                .filter(loss -> loss.impact().isAboutDamage())
                .map(loss -> loss.id().path())
                .toList();
        return snapshot.streams().isEmpty()
                ? snapshot
                : newGapProbe().probe(snapshot, GapProbe.Selection.only(damaged), limitsFor(snapshot));
    }

    /** Polling leaves out the limits of accounts. */
    private JetStreamLimits limitsFor(ClusterSnapshot snapshot) {
        JetStreamLimits observed = observedLimits;
        return observed == null ? new JetStreamLimits(topology.source(), snapshot) : observed;
    }

    private GapProbe newGapProbe() throws QueryFault {
        return new GapProbe(new LiveReplicas(accounts()));
    }

    @Override
    public Undercount countPeers(List<ReplicaGroup> groups, ClusterSnapshot snapshot) throws QueryFault {
        return groups.isEmpty()
                ? new Undercount(List.of(), List.of())
                : new RaftGroupProbe(systemConnection(), POLLING_TIMEOUTS).countPeers(groups, snapshot);
    }

    @Override
    public List<ConsumerDeletion> consumerDeletions() {
        return deletions.all();
    }

    @Override
    public Set<String> accountsWithUnheardDeletions() {
        return deletions.unwatchedAccounts();
    }

    @Override
    public Logins tryLogins(ServerName server) throws QueryFault {
        ClusterConnectionSettings settings = credentials();
        var logins = new TreeMap<>(settings.accounts());
        Access access = topology.backbone().access();
        if (console.view().intermediate() != null && access.operator() == null) {
            // The last of these stages removes an account whose streams have moved, for which apply has had
            // credentials.
            logins.keySet().retainAll(access.clientAccountNames());
        }
        logins.put(systemAccountName(), settings.system());
        return direct.tryLogins(server, settings.system(), logins);
    }

    private String systemAccountName() {
        return topology.backbone().access().accounts().stream()
                .filter(AccountSpec::system)
                .map(account -> account.name().text())
                .findFirst()
                .orElse("$SYS");
    }

    /** The shared connection to the system account is the last choice: its timeouts stretch while snapshots arrive. */
    @Override
    public Optional<Lease> connectApartFrom(ServerState server, String account) throws QueryFault {
        Optional<Lease> shared = Cluster.super.connectApartFrom(server, account);
        ConnectionSettings settings = account.isEmpty()
                ? credentials().system()
                : credentials().accounts().get(account);
        if (settings == null || (shared.isPresent() && !account.isEmpty())) {
            return shared;
        }
        List<ServerName> others = lastMembers.stream()
                .map(ServerState::name)
                .filter(name -> !name.equals(server.name()))
                .toList();
        return new DirectConnections()
                .connectToOneOf(others, settings)
                .map(query -> new Lease(query, () -> DirectConnections.closeInBackground(query.connection())))
                .or(() -> shared);
    }

    @Override
    public void watchRemovals(ServerName changing) throws QueryFault {
        removalWatch.moveOff(changing, credentials().system());
    }

    @Override
    public Removals removals() {
        return removalWatch.removals();
    }

    @Override
    public ClusterQuery system() throws QueryFault {
        return systemConnection();
    }

    private synchronized ServerPingMonitor systemConnection() throws QueryFault {
        ServerPingMonitor monitor = system;
        if (monitor == null) {
            JnatsQuery connected = JnatsQuery.connectToSystemAccount(
                    credentials(), accounts().greetings(credentials().system()));
            monitor = new ServerPingMonitor(connected, console.clock()::nanos);
            system = monitor;
            connected.doorkeepers(); // waits for late greetings, while the servers already respond to pings
        }
        return monitor;
    }

    private synchronized ClusterConnectionSettings credentials() throws QueryFault {
        try {
            ClusterConnectionSettings cached = credentials;
            if (cached == null) {
                cached = connection.findCredentialsQuietly(console, topology);
                credentials = cached;
            }
            return cached;
        } catch (CredentialsException e) {
            throw QueryFault.login(e.getMessage());
        }
    }

    /** Starts connecting to those of the accounts for which there are credentials. */
    public void connectAccounts(Collection<String> names) throws QueryFault {
        accounts().open(names);
    }

    public synchronized LiveAccounts accounts() throws QueryFault {
        LiveAccounts cached = accounts;
        if (cached == null) {
            cached = new LiveAccounts(credentials(), deletions);
            accounts = cached;
        }
        return cached;
    }

    @Override
    public Optional<ClusterQuery> account(String name) throws QueryFault {
        LiveAccounts cached = accounts();
        try {
            if (!cached.hasCredentials(name)) {
                return Optional.empty();
            }
            if (!needs.watchedAccounts().isEmpty()) {
                cached.watchConsumerDeletions(name);
            }
            return Optional.of(cached.query(name));
        } catch (QueryFault e) {
            if (e.reason() != QueryFault.Reason.LOGIN) {
                throw e;
            }
            throw new QueryFault(
                    e.reason(),
                    e.getMessage() + "\n\nCheck the credentials for account " + Messages.quote(name)
                            + ", or pass others with `--account-context " + Messages.sanitize(name) + "=NAME`.");
        }
    }

    @Override
    public Call.Reply restore(RestoreStream action, Sending sending) throws QueryFault {
        ConnectionSettings settings =
                credentials().accounts().get(action.stream().account());
        if (settings == null) {
            return Call.Reply.permanentFailure("No credentials for account "
                    + Messages.quote(action.stream().account()) + ".");
        }
        try (var transfer = JnatsTransfer.connect(settings, accounts().greetings(settings))) {
            return backups.restore(action, transfer, sending);
        }
    }

    @Override
    public Optional<Call> restoreConsumers(StreamId stream) {
        return backups.restoreConsumers(stream, this);
    }

    /** Acquires the cluster lock, which is held until this object is closed. The cluster must have been observed. */
    public void lock() throws ApplyFailure, QueryFault {
        lock.acquire(lastMembers);
    }

    /** Makes {@link #otherRun} report a holder of the lock, without acquiring it. */
    public void watchLock() throws QueryFault {
        lock.watch();
    }

    /** Includes the lock of the hosts in every check of the cluster lock. */
    void alsoCheck(Hosts.Lock lockOfHosts) {
        hostLock = lockOfHosts;
    }

    @Override
    public Optional<String> otherRun() throws QueryFault {
        if (hostLock != null) {
            try {
                hostLock.check();
            } catch (HostException e) {
                throw QueryFault.unreachable("this apply has lost the lock of the hosts\n\n" + e.getMessage());
            }
        }
        return lock.otherHolder(lastMembers);
    }

    @Override
    public void close() {
        backgroundGaps.close();
        removalWatch.close();
        lock.close();
        disconnect();
    }

    private void disconnect() {
        ServerPingMonitor monitor;
        LiveAccounts accountConnections;
        synchronized (this) {
            monitor = system;
            system = null;
            accountConnections = accounts;
            accounts = null;
            credentials = null;
            hasBegunWatching.set(false);
        }
        if (monitor != null) {
            monitor.close();
        }
        if (accountConnections != null) {
            accountConnections.close();
        }
    }
}
