package io.stretchc.real;

import static org.awaitility.Awaitility.await;

import io.stretchc.application.session.LiveCluster;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.flow.FlowProbe;
import io.stretchc.cluster.observe.probe.Observer;
import io.stretchc.cluster.observe.probe.UnsettledGroups;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.JnatsQuery;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;

/** The connections to one real cluster, for {@link ReplyWithholding} with {@link EveryCheck}. */
record CheckedCluster(ResolvedTopology topology, ClusterQuery system, Map<String, ClusterQuery> accounts)
        implements ReplyWithholding.Subject<ClusterSnapshot>, AutoCloseable {
    /** Connects as the user {@code sys}, and as {@code app} to the account {@code APP}. */
    static CheckedCluster connect(ResolvedTopology topology, String url, String password) throws QueryFault {
        return new CheckedCluster(
                topology,
                JnatsQuery.connect(new ConnectionSettings(List.of(url), "sys", password)),
                Map.of("APP", JnatsQuery.connect(new ConnectionSettings(List.of(url), "app", password))));
    }

    /** Repeats a request in the account {@code APP} until it succeeds. */
    void request(String subject, String body) {
        ClusterQuery account = Objects.requireNonNull(accounts.get("APP"));
        await().until(
                        () -> account.ask(subject, body, Duration.ofSeconds(5)),
                        reply -> reply.tree().isObject() && reply.error().isEmpty());
    }

    /** Returns whether the cluster is healthy enough for its first server to be stopped. */
    boolean isSettled(ClusterSnapshot snapshot) {
        return findPassing(snapshot, snapshot)
                .contains("ok-to-stop " + topology.backbone().servers().get(0).name());
    }

    ClusterQuery replayAccount(RecordedReplies.View view, String account) {
        return view.replayAccount(topology.backbone().name(), account, Objects.requireNonNull(accounts.get(account)));
    }

    @Override
    public ClusterSnapshot observe(RecordedReplies.View view) throws QueryFault {
        ClusterQuery replayed = view.replaySystem(topology.backbone().name(), system);
        var replayedAccounts = new TreeMap<String, ClusterQuery>();
        accounts.keySet().forEach(account -> replayedAccounts.put(account, replayAccount(view, account)));
        var observer = new Observer(replayed, replayedAccounts, Timeouts.DEFAULT, InstantSource.system())
                .withAccounts()
                .withHealth()
                .withReplicaComparison();
        ClusterSnapshot snapshot = UnsettledGroups.observeAndConfirm(
                replayed::pause, () -> observer.observe(LiveCluster.expected(topology)));
        return new FlowProbe(replayed, replayedAccounts, Timeouts.DEFAULT).probe(snapshot);
    }

    @Override
    public SortedSet<String> findPassing(ClusterSnapshot complete, ClusterSnapshot observed) {
        return new EveryCheck(topology, complete).findPassing(observed);
    }

    @Override
    public Optional<ServerName> findMetaLeader(ClusterSnapshot complete) {
        return Optional.ofNullable(complete.meta().live().leader());
    }

    @Override
    public void close() {
        system.close();
        accounts.values().forEach(ClusterQuery::close);
    }
}
