package io.stretchc.application.session;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ExpectedCluster;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.deletions.ConsumerReturnProbe;
import io.stretchc.cluster.observe.flow.FlowProbe;
import io.stretchc.cluster.observe.probe.ClientProbe;
import io.stretchc.cluster.observe.probe.GapProbe;
import io.stretchc.cluster.observe.probe.Observer;
import io.stretchc.cluster.observe.probe.UnsettledGroups;
import io.stretchc.cluster.snapshot.ClientLimits;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.JetStreamLimits;
import io.stretchc.cluster.snapshot.StreamEnds;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.Greetings;
import io.stretchc.nats.JnatsQuery;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Connections to a cluster that stay open for repeated observations. If an account rejects its credentials, that is a
 * gap in every snapshot, not a failure.
 */
public final class LiveCluster implements AutoCloseable {
    private final JnatsQuery system;
    private final Clock clock;
    private final LiveAccounts connections;
    private final TreeMap<String, ClusterQuery> accounts = new TreeMap<>();
    private final TreeMap<String, Gap> failedAccounts = new TreeMap<>();
    private final GapProbe gapProbe;
    private @Nullable Observer observer;

    private LiveCluster(JnatsQuery system, LiveAccounts connections, Clock clock) {
        this.system = system;
        this.connections = connections;
        this.clock = clock;
        gapProbe = new GapProbe(new LiveReplicas(connections));
    }

    /** Connects to all accounts at the same time. */
    public static LiveCluster connect(Clock clock, ClusterConnectionSettings credentials) throws QueryFault {
        var connections = new LiveAccounts(credentials);
        connections.open(credentials.accounts().keySet());
        LiveCluster live;
        try {
            live = new LiveCluster(
                    JnatsQuery.connectToSystemAccount(credentials, connections.greetings(credentials.system())),
                    connections,
                    clock);
        } catch (QueryFault e) {
            connections.close();
            throw e;
        }
        for (String account : credentials.accounts().keySet()) {
            try {
                live.accounts.put(account, connections.query(account));
            } catch (QueryFault e) {
                live.failedAccounts.put(account, Gap.ofAccount(account, Messages.toOneLine(e.getMessage())));
            }
        }
        return live;
    }

    /** Observes the cluster once. */
    public ClusterSnapshot observe(ExpectedCluster expected) throws QueryFault {
        return observe(expected, Timeouts.DEFAULT);
    }

    /** Observes the cluster once. The timeouts of the first call apply to all later ones. */
    public ClusterSnapshot observe(ExpectedCluster expected, Timeouts timeouts) throws QueryFault {
        if (observer == null) {
            observer = new Observer(system, accounts, timeouts, clock::now)
                    .withAccounts()
                    .withHealth()
                    .withReplicaComparison();
        }
        Observer reused = observer;
        ClusterSnapshot snapshot = UnsettledGroups.observeAndConfirm(system::pause, () -> reused.observe(expected));
        var gaps = new ArrayList<>(snapshot.gaps());
        gaps.removeIf(gap -> gap.account()
                .filter(accounts::containsKey)
                .filter(account -> isAbsentEverywhere(account, snapshot))
                .isPresent());
        gaps.replaceAll(this::explainMissingCredentials);
        failedAccounts.forEach((account, gap) -> {
            if (!isAbsentEverywhere(account, snapshot)) {
                gaps.add(gap);
            }
        });
        return snapshot.withGaps(gaps);
    }

    /** Adds where the gaps of streams are; see {@link GapProbe}. */
    public ClusterSnapshot withComparedGaps(
            ClusterSnapshot snapshot, GapProbe.Selection selection, @Nullable ResolvedTopology topology)
            throws QueryFault {
        var limits = topology == null
                ? new JetStreamLimits(List.of(), snapshot)
                : new JetStreamLimits(topology.source(), snapshot);
        return gapProbe.probe(snapshot, selection, limits);
    }

    /** Adds how much clients use of their limits; see {@link ClientProbe}. */
    public ClusterSnapshot withClientUsage(ClusterSnapshot snapshot, ResolvedTopology topology) throws QueryFault {
        return new ClientProbe(system, accounts, ClientLimits.ofAccounts(topology.source(), snapshot), Timeouts.DEFAULT)
                .probe(snapshot);
    }

    /** Examines the unused consumers of a snapshot, and watches its mirrors, sources and work queues; see {@link FlowProbe}. */
    public ClusterSnapshot withMessageFlow(ClusterSnapshot snapshot) throws QueryFault {
        ClusterSnapshot probed = new ConsumerReturnProbe(system, Timeouts.DEFAULT).probe(snapshot);
        return new FlowProbe(system, accounts, Timeouts.DEFAULT).probe(probed);
    }

    /** Returns the connection to the system account. */
    ClusterQuery system() {
        return system;
    }

    /** Reads the ends of the streams of a snapshot again. */
    Map<ClusterSnapshot.Group, StreamEnds> readEnds(ClusterSnapshot snapshot) throws QueryFault {
        return new FlowProbe(system, accounts, Timeouts.DEFAULT).readEnds(snapshot);
    }

    /** Returns the connection to an account, or says why there is none. */
    ClusterQuery requireAccount(String name) throws QueryFault {
        Gap failure = failedAccounts.get(name);
        if (failure != null) {
            throw QueryFault.login(failure.reason());
        }
        return connections.query(name);
    }

    private Gap explainMissingCredentials(Gap gap) {
        return gap.account()
                .filter(account -> !connections.hasCredentials(account))
                .map(account -> Gap.ofMissingCredentials(
                        account,
                        "so its streams and consumers without a reachable replica cannot be detected. To include them, "
                                + connections.describeHowToProvideCredentials(account) + "."))
                .orElse(gap);
    }

    /** Returns whether no server has the account yet, in which case the failed connection hides nothing. */
    private static boolean isAbsentEverywhere(String account, ClusterSnapshot snapshot) {
        return !snapshot.hasGap(Gap.Kind.SERVER)
                && snapshot.ownClusterServers().stream().allMatch(server -> Observer.lacksAccount(server, account));
    }

    /** The greetings at the addresses of the system account, from when the connection was made. */
    Greetings greetings() {
        return system.greetings();
    }

    /** Returns the connection to an account; empty if it could not be opened. */
    public Optional<ClusterQuery> account(String name) {
        return Optional.ofNullable(accounts.get(name));
    }

    /** Returns the cluster name and the servers that an observation should find; without a topology, anything. */
    public static ExpectedCluster expected(@Nullable ResolvedTopology topology) {
        return topology == null ? ExpectedCluster.NONE : ExpectedCluster.of(topology);
    }

    @Override
    public void close() {
        connections.close();
        system.close();
    }
}
