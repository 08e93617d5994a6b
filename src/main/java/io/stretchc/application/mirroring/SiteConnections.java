package io.stretchc.application.mirroring;

import io.stretchc.application.apply.ApplyCluster;
import io.stretchc.application.apply.RunIdentity;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.ConnectionOption;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveAccounts;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.ClusterLock;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.ReplicaProcesses;
import io.stretchc.recovery.mirroring.state.SiteState;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.release.Quorum;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The connections to two mirrored clusters. Each is opened on first use, and again after it was released. */
public final class SiteConnections implements AutoCloseable {
    /** An election takes up to 9 s, and a split vote repeats it. */
    private static final Duration MAX_ELECTION_TIME = Duration.ofSeconds(20);

    /** One election timeout. A failover leaves a stream without a leader closed, but the others must not wait long for it. */
    private static final Duration MAX_STREAM_ELECTION_TIME = Duration.ofSeconds(10);

    private static final Duration ELECTION_POLL_INTERVAL = Duration.ofMillis(500);

    private final Console console;
    private final Connection connection;
    private final MirroredTopology topology;
    private final ClusterLock.Holder lockHolder;
    private final Map<SiteName, ApplyCluster> clusters = new ConcurrentHashMap<>();
    private final Set<SiteName> locked = new HashSet<>();
    private Locking locking = Locking.NONE;

    /** What a command does about the cluster locks. */
    public enum Locking {
        NONE,
        /** It holds the lock of each site that it reaches. */
        HOLD,
        /** It stops before a change if another run holds the lock. */
        GIVE_WAY
    }

    /**
     * Prepares the connections.
     *
     * @param planId the plan that another run is told of if it cannot get a lock; empty if there is none
     */
    public SiteConnections(Console console, Connection connection, MirroredTopology topology, String planId) {
        requireAddressesOfTopology(connection);
        this.console = console;
        this.connection = connection;
        this.topology = topology;
        this.lockHolder = RunIdentity.create(console).asLockHolder(console, planId);
    }

    static void requireAddressesOfTopology(Connection connection) {
        if (connection.options().containsKey(ConnectionOption.SERVER)) {
            throw new CommandExitException(ExitCode.USAGE, """
                    `--server` cannot be used for both mirrored clusters

                    The addresses come from the topology. To work on one cluster, add `--in-site`.""");
        }
    }

    /** Applies from the next observation on. */
    void setLocking(Locking wanted) {
        locking = wanted;
    }

    /** Returns the topology of a site, without streams. */
    ResolvedTopology topologyOf(SiteName site) {
        return topology.resolve(SiteView.ofServers(site));
    }

    ApplyCluster cluster(SiteName site) {
        return clusters.computeIfAbsent(
                site,
                key -> new ApplyCluster(
                        connection.forSite(site),
                        console.withSiteView(SiteView.ofServers(site)),
                        topologyOf(site),
                        lockHolder));
    }

    /** Returns whether a lab runs a site, in place of the driver that the topology declares. */
    boolean isLab(SiteName site) throws CredentialsException {
        return connection
                .forSite(site)
                .findLocalCluster(console.withSiteView(SiteView.ofServers(site)), topologyOf(site))
                .isPresent();
    }

    LiveAccounts accounts(SiteName site) throws QueryFault {
        return cluster(site).accounts();
    }

    /** Returns a reader of the messages of both sites. */
    public StreamHistory history() {
        return new LiveStreamHistory(this);
    }

    /** Observes the sites at the same time. A site counts as unreachable only if no server accepts a connection. */
    public MirroredState observe(List<SiteName> sites) throws ApplyFailure, QueryFault {
        MirroredState state = observeWithoutLocking(sites);
        List<SiteName> unlocked = locking == Locking.NONE
                ? List.of()
                : state.sites().keySet().stream()
                        .filter(site -> !locked.contains(site))
                        .toList();
        for (SiteName site : unlocked) {
            if (locking == Locking.HOLD) {
                cluster(site).lock();
            } else {
                cluster(site).watchLock();
            }
            locked.add(site);
        }
        // The previous holder of a lock may have changed the cluster until now.
        return unlocked.isEmpty() ? state : observeWithoutLocking(sites);
    }

    /** Observes the sites, and again while one of them can be expected to elect a leader, as after its restart. */
    MirroredState observeAfterElections(List<SiteName> sites) throws ApplyFailure, QueryFault {
        Instant start = console.clock().now();
        MirroredState state = observe(sites);
        Optional<SiteName> electing = findElecting(state, start);
        while (electing.isPresent()) {
            console.showActivity(Messages.format("Waiting for an election in site `%s`", electing.get()));
            cluster(electing.get()).pause(ELECTION_POLL_INTERVAL);
            state = observe(sites);
            electing = findElecting(state, start);
        }
        return state;
    }

    private Optional<SiteName> findElecting(MirroredState state, Instant start) {
        Duration waited = Duration.between(start, console.clock().now());
        return state.sites().values().stream()
                .filter(site -> (waited.compareTo(MAX_ELECTION_TIME) < 0 && electsMetaLeader(site))
                        || (waited.compareTo(MAX_STREAM_ELECTION_TIME) < 0 && electsStreamLeader(site)))
                .map(SiteState::site)
                .findFirst();
    }

    private boolean electsMetaLeader(SiteState site) {
        return !site.hasMetaLeader()
                && Quorum.isReached(
                        site.respondingServers().orElse(0),
                        topologyOf(site.site()).backbone().servers().size());
    }

    private static boolean electsStreamLeader(SiteState site) {
        return site.streams().values().stream()
                .anyMatch(stream -> !stream.hasLeader()
                        && Quorum.isReached(
                                site.processes()
                                        .getOrDefault(stream.id(), ReplicaProcesses.NONE)
                                        .ids()
                                        .size(),
                                stream.parsedConfig().replicas()));
    }

    private record Observation(SiteName site, @Nullable ClusterSnapshot snapshot, String failure) {}

    private MirroredState observeWithoutLocking(List<SiteName> sites) throws QueryFault {
        Instant time = console.clock().now();
        var observed = new TreeMap<SiteName, SiteState>();
        var unreachable = new TreeMap<SiteName, String>();
        for (Observation observation : history().queryEach(sites, this::observe)) {
            ClusterSnapshot snapshot = observation.snapshot();
            if (snapshot == null) {
                unreachable.put(observation.site(), observation.failure());
            } else {
                observed.put(observation.site(), SiteState.of(observation.site(), snapshot));
            }
        }
        return new MirroredState(time, observed, unreachable);
    }

    private Observation observe(SiteName site) throws QueryFault {
        ApplyCluster cluster = cluster(site);
        ClusterSnapshot snapshot;
        try {
            cluster.connectAccounts(
                    topology.streamAccounts().stream().map(AccountName::text).toList());
            snapshot = cluster.lookWithComparedReplicas();
            if (snapshot.ownClusterServers().size() < snapshot.meta().size()) {
                snapshot =
                        cluster.lookWithListings(); // Only the meta leader knows a stream without a reachable replica.
            }
        } catch (QueryFault e) {
            if (e.reason() == QueryFault.Reason.LOGIN || e.reason() == QueryFault.Reason.TLS) {
                throw e;
            }
            return new Observation(
                    site,
                    null,
                    Messages.toOneLine(e.getMessage().lines().findFirst().orElse("")));
        }
        requireSite(site, snapshot);
        if (!snapshot.hasAllStreamReports()) {
            throw QueryFault.lost(Messages.format("a server in site `%s` has not reported all its streams", site));
        }
        return new Observation(site, snapshot, "");
    }

    /** Refuses a snapshot of any other cluster than that of the site. */
    static void requireSite(SiteName site, ClusterSnapshot snapshot) throws QueryFault {
        if (!site.text().equals(snapshot.domain())) {
            throw QueryFault.login(Messages.format("""
                    the servers at the addresses of site `%s` belong to another cluster

                    They report cluster `%s`, which does not have the JetStream domain `%s`. Check the hosts and ports \
                    in the topology.""", site, snapshot.cluster(), site));
        }
    }

    /** Closes the connections to a site, and so gives up its lock until it is observed again. */
    void release(SiteName site) {
        locked.remove(site);
        ApplyCluster cluster = clusters.remove(site);
        if (cluster != null) {
            cluster.close();
        }
    }

    @Override
    public void close() {
        topology.sites().forEach(this::release);
    }
}
