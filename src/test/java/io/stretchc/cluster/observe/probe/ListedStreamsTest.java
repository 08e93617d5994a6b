package io.stretchc.cluster.observe.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.ExpectedCluster;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Snapshots;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Observes a stream that the meta leader lists while no server reports a replica. Only server {@code a} responds. */
final class ListedStreamsTest {
    private static final Reply NO_REPLY = new Reply.TimedOut();
    private static final Reply INFO = new Reply.Answer("{\"config\":{\"name\":\"JOB\"}}");
    private static final Reply NOT_FOUND = error(10059, "stream not found");
    private static final Reply PEERS_OFFLINE = error(10118, "stream is offline");

    @ParameterizedTest(name = "meta group of {0}")
    @ValueSource(ints = {1, 2})
    void aStreamThatIsBeingCreatedIsObservedWithItsReplica(int metaPeers) throws QueryFault {
        var cluster = new Cluster(
                metaPeers,
                Phase.withoutReplica(NO_REPLY),
                Phase.withoutReplica(NOT_FOUND),
                Phase.withoutReplica(NOT_FOUND),
                Phase.CREATED);

        assertThat(cluster.observeJob().live().replicas()).hasSize(1);
    }

    @Test
    void aStreamThatIsBeingDeletedIsLeftOut() throws QueryFault {
        var cluster = new Cluster(2, Phase.withoutReplica(NO_REPLY), Phase.DELETED);

        assertThat(cluster.observe().streams()).isEmpty();
        assertThat(cluster.infoRequests).isEqualTo(2);
    }

    @Test
    void aStreamWhoseReplicaIsDeletedDuringTheObservationIsLeftOut() throws QueryFault {
        var cluster = new Cluster(1, Phase.CREATED, Phase.withoutReplica(NO_REPLY), Phase.DELETED);
        cluster.advancesWithFirstListing = true;

        assertThat(cluster.observe().streams()).isEmpty();
    }

    @Test
    void aStreamWhosePeersAreOfflineIsLostWithoutAWait() throws QueryFault {
        var cluster = new Cluster(2, Phase.withoutReplica(PEERS_OFFLINE));

        assertThat(cluster.observeJob().live().replicas()).isEmpty();
        assertThat(cluster.infoRequests).isOne();
    }

    @Test
    void aStreamThatNeverRespondsIsLostSoonerDuringAnOutage() throws QueryFault {
        var complete = new Cluster(1, Phase.withoutReplica(NO_REPLY));
        var degraded = new Cluster(2, Phase.withoutReplica(NO_REPLY));

        assertThat(complete.observeJob().live().replicas()).isEmpty();
        assertThat(degraded.observeJob().live().replicas()).isEmpty();
        assertThat(degraded.infoRequests).isLessThan(complete.infoRequests);
    }

    @Test
    void aStreamThatItsPeersRefuseToServeHasTheReason() throws QueryFault {
        var cluster = new Cluster(1, Phase.withoutReplica(error(10194, "needs a newer server")));

        assertThat(cluster.observeJob().live().offlineReason()).isEqualTo("needs a newer server");
    }

    private static Reply error(int code, String description) {
        return new Reply.Answer(
                "{\"error\":{\"code\":500,\"err_code\":%d,\"description\":\"%s\"}}".formatted(code, description));
    }

    private record Phase(boolean isListed, boolean hasReplica, Reply info) {
        static final Phase CREATED = new Phase(/* isListed= */ true, /* hasReplica= */ true, INFO);
        static final Phase DELETED = new Phase(/* isListed= */ false, /* hasReplica= */ false, NOT_FOUND);

        static Phase withoutReplica(Reply info) {
            return new Phase(/* isListed= */ true, /* hasReplica= */ false, info);
        }
    }

    /** Enters the next phase after each request for the stream, and stays in the last. */
    private static final class Cluster implements Snapshots.Answers {
        private static final String SERVER =
                "{\"name\":\"a\",\"id\":\"Na\",\"cluster\":\"C\",\"ver\":\"2.12.15\",\"jetstream\":true}";
        private static final String REPLICA = """
                {"id":"A","stream_detail":[{"name":"JOB","cluster":{"leader":"a"},"config":{"num_replicas":1},"state":{}}]}""";

        private final int metaPeers;
        private final Deque<Phase> phases;
        private int infoRequests;

        /** The first listing then also has another, short-lived stream, so that the replicas are read twice. */
        private boolean advancesWithFirstListing;

        Cluster(int metaPeers, Phase... phases) {
            this.metaPeers = metaPeers;
            this.phases = new ArrayDeque<>(List.of(phases));
        }

        ClusterSnapshot observe() throws QueryFault {
            return new Observer(this, new TreeMap<>(Map.of("A", this)), Timeouts.DEFAULT, InstantSource.system())
                    .observe(ExpectedCluster.NONE);
        }

        StreamState observeJob() throws QueryFault {
            return observe().stream("A", "JOB").orElseThrow();
        }

        @Override
        public List<String> ping() {
            return List.of("{\"server\":" + SERVER + ",\"statsz\":{\"start\":\"2026-01-01T00:00:00Z\"}}");
        }

        @Override
        public synchronized String answer(String server, String what, String payload) {
            if (!what.equals("JSZ")) {
                return "";
            }
            boolean hasReplica = phases.getFirst().hasReplica();
            return """
                    {"server":%s,"data":{"accounts":%d,"meta_cluster":{"leader":"a","cluster_size":%d},"account_details":[%s]}}""".formatted(SERVER, hasReplica ? 1 : 0, metaPeers, hasReplica ? REPLICA : "");
        }

        @Override
        public synchronized Reply ask(String subject, String payload, Duration deadline) {
            return switch (subject) {
                case "$JS.API.STREAM.NAMES" -> listStreams();
                case "$JS.API.STREAM.INFO.JOB" -> {
                    infoRequests++;
                    yield advance().info();
                }
                case "$JS.API.STREAM.INFO.OTHER" -> NOT_FOUND;
                default -> Snapshots.Answers.super.ask(subject, payload, deadline);
            };
        }

        private Reply listStreams() {
            if (advancesWithFirstListing) {
                advancesWithFirstListing = false;
                advance();
                return new Reply.Answer("{\"streams\":[\"JOB\",\"OTHER\"]}");
            }
            return new Reply.Answer(phases.getFirst().isListed() ? "{\"streams\":[\"JOB\"]}" : "{\"streams\":[]}");
        }

        /** Returns the phase that ends. */
        private Phase advance() {
            return phases.size() > 1 ? phases.removeFirst() : phases.getFirst();
        }
    }
}
