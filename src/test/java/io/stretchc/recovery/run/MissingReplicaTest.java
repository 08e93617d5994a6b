package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A stream has lost all replicas but its leader, and gets others only when it is scaled. */
class MissingReplicaTest {
    private static final int REPLICAS = 3;

    private final List<Integer> requestedReplicas = new ArrayList<>();

    /** For how many more snapshots the consumer has no leader once the stream has two replicas. */
    private int leaderlessSnapshots;

    /** For how many more snapshots the consumer keeps its single peer. */
    private int singlePeerSnapshots;

    @Test
    void theStreamGetsOneReplicaAtATime() throws Exception {
        runOn("2.12.15");

        assertThat(requestedReplicas).containsExactly(1, 2, 3);
    }

    @Test
    void theThirdReplicaWaitsForTheConsumers() throws Exception {
        leaderlessSnapshots = 10;

        runOn("2.12.15");

        assertThat(requestedReplicas).containsExactly(1, 2, 3);
        assertThat(leaderlessSnapshots).isZero();
    }

    @Test
    void theThirdReplicaWaitsUntilTheConsumersHaveTwoPeers() throws Exception {
        singlePeerSnapshots = 10;

        runOn("2.12.15");

        assertThat(requestedReplicas).containsExactly(1, 2, 3);
        assertThat(singlePeerSnapshots).isZero();
    }

    @Test
    void aVersionThatKeepsTheLeaderAddsThemAtOnce() throws Exception {
        runOn("2.15.1");

        assertThat(requestedReplicas).containsExactly(1, 3);
    }

    private void runOn(String version) throws Exception {
        var run = SimulatedRun.of("recover", version);
        run.runUntil("move-APP-foo");
        run.cluster().intercept = (subject, payload) -> {
            if (!subject.equals("$JS.API.STREAM.UPDATE.foo")) {
                return Optional.empty();
            }
            requestedReplicas.add(ParsedStreamConfig.parse(payload).replicas());
            return Optional.of("{}");
        };
        run.cluster().snapshotFilter = snapshot -> StuckClusters.withFoo(snapshot, this::withRequestedReplicas);

        run.runToEnd();
    }

    private StreamState withRequestedReplicas(StreamState stream) {
        int replicas = requestedReplicas.isEmpty() ? REPLICAS : requestedReplicas.get(requestedReplicas.size() - 1);
        List<Member> peers = keepLeaderAndFollowers(stream, requestedReplicas.isEmpty() ? 1 : replicas);
        ServerName leader = stream.live().leader();
        if (replicas == 2 && leaderlessSnapshots > 0) {
            leaderlessSnapshots--;
            leader = null;
        }
        List<Member> consumerPeers = peers;
        if (replicas == 2 && singlePeerSnapshots > 0) {
            singlePeerSnapshots--;
            consumerPeers = keepLeaderAndFollowers(stream, 1);
        }
        ConsumerState.Live position = leader == null ? null : new ConsumerState.Live(leader, 1, 1, 1, 1, 0, 0);
        var consumer = new ConsumerState("worker", /* durable= */ true, 0, "{}", consumerPeers, position);
        return StuckClusters.withConfig(
                stream.with(peers, List.of(consumer), stream.live()),
                replicas,
                stream.config().placementTags());
    }

    private static List<Member> keepLeaderAndFollowers(StreamState stream, int count) {
        return stream.members().stream()
                .sorted(Comparator.comparing(
                        peer -> !Objects.equals(peer.name(), stream.live().leader())))
                .limit(count)
                .toList();
    }
}
