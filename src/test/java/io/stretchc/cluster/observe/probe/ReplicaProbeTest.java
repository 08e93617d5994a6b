package io.stretchc.cluster.observe.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.ExpectedCluster;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Snapshots;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ComparedReplicas;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares two replicas of a bucket from which clients purge keys. */
final class ReplicaProbeTest {
    private static final String SERVER = """
            {"name":"%1$s","id":"N%1$s","cluster":"C","ver":"2.12.15","jetstream":true}""";

    private static final String GROUP = """
            {"leader":"a","cluster_size":2,"replicas":[{"name":"%s","current":true}]}""";

    private static final String REPORT = """
            {"server":%1$s,"data":{"accounts":1,"meta_cluster":%2$s,"account_details":[{"id":"A","stream_detail":[{
            "name":"KV_S","cluster":%2$s,"config":{"num_replicas":2,"max_msgs_per_subject":3},
            "state":{"messages":%3$s,"first_seq":136,"last_seq":461}}]}]}}""";

    /** The operators give the number of messages in each reading of the leader {@code a} and the follower {@code b}. */
    private record FakeServers(IntUnaryOperator leader, IntUnaryOperator follower, Map<String, AtomicInteger> asked)
            implements Snapshots.Answers {
        @Override
        public List<String> ping() {
            return List.of("{\"server\":" + SERVER.formatted("a") + "}", "{\"server\":" + SERVER.formatted("b") + "}");
        }

        @Override
        public String answer(String id, String what, String payload) {
            if (!what.equals("JSZ")) {
                return "";
            }
            int reading = asked.computeIfAbsent(id, key -> new AtomicInteger()).getAndIncrement();
            return id.equals("Na")
                    ? REPORT.formatted(SERVER.formatted("a"), GROUP.formatted("b"), leader.applyAsInt(reading))
                    : REPORT.formatted(SERVER.formatted("b"), GROUP.formatted("a"), follower.applyAsInt(reading));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 7})
    void aPurgeDuringTheReadingsDoesNotHideASmallerGap(int readingAfterPurge) throws QueryFault {
        IntUnaryOperator complete = reading -> reading < readingAfterPurge ? 36 : 33;

        assertThat(compare(complete, reading -> complete.applyAsInt(reading) - 2)
                        .differences())
                .extracting(ComparedReplicas.Difference::lacking)
                .containsOnly(new ServerName("b"));
    }

    @Test
    void aFollowerThatIsLateWithEveryPurgeMatches() throws QueryFault {
        assertThat(compare(reading -> 200 - 3 * reading, reading -> 203 - 3 * reading))
                .isEqualTo(ComparedReplicas.MATCHING);
    }

    private static ComparedReplicas compare(IntUnaryOperator leader, IntUnaryOperator follower) throws QueryFault {
        ClusterSnapshot snapshot = Snapshots.observerOf(new FakeServers(leader, follower, new ConcurrentHashMap<>()))
                .withReplicaComparison()
                .observe(ExpectedCluster.NONE);
        return ComparedReplicas.of(snapshot, snapshot.streams().get(0)).orElseThrow();
    }
}
