package io.stretchc.cluster.observe.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Snapshots;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

/** Probes a follower {@code b} that its leader {@code a} never reports as current. */
final class CatchUpProbeTest {
    /**
     * Two servers whose positions depend on the number of the observation.
     *
     * @param leader the leader's position, used for the stream, its consumer and the meta group
     * @param replica the follower's position; negative if it does not respond
     */
    private record FakeServers(IntUnaryOperator leader, IntUnaryOperator replica, Map<String, AtomicInteger> asked)
            implements Snapshots.Answers {
        FakeServers(IntUnaryOperator leader, IntUnaryOperator replica) {
            this(leader, replica, new ConcurrentHashMap<>());
        }

        @Override
        public List<String> ping() {
            return List.of("{\"server\":" + server("a") + "}", "{\"server\":" + server("b") + "}");
        }

        private static String server(String name) {
            return "{\"name\":\"" + name + "\",\"id\":\"N" + name
                    + "\",\"cluster\":\"C\",\"ver\":\"2.12.15\",\"jetstream\":true}";
        }

        @Override
        public String answer(String id, String what, String payload) {
            int round =
                    asked.computeIfAbsent(id + what, k -> new AtomicInteger()).getAndIncrement();
            int first = leader.applyAsInt(round);
            int at = id.equals("Na") ? first : replica.applyAsInt(round);
            if (at < 0) {
                return "";
            }
            String name = id.substring(1);
            String group = "{\"leader\":\"a\",\"cluster_size\":2,\"replicas\":[{\"name\":\""
                    + (name.equals("a") ? "b" : "a") + "\",\"current\":false,\"lag\":3}]}";
            String position = "{\"consumer_seq\":" + at + ",\"stream_seq\":" + at + "}";
            return switch (what) {
                case "JSZ" ->
                    "{\"server\":" + server(name) + ",\"data\":{\"accounts\":1,\"meta_cluster\":" + group
                            + ",\"account_details\":[{\"id\":\"A\",\"stream_detail\":[{\"name\":\"S\",\"cluster\":"
                            + group
                            + ",\"config\":{\"num_replicas\":2},\"state\":{\"messages\":" + at + ",\"last_seq\":" + at
                            + "},\"consumer_detail\":[{\"name\":\"c\",\"cluster\":" + group
                            + ",\"config\":{\"durable_name\":\"c\"},\"delivered\":" + position + ",\"ack_floor\":"
                            + position
                            + "}]}]}]}}";
                case "RAFTZ" ->
                    "{\"data\":{\"SYS\":{\"_meta_\":{\"committed\":" + first + ",\"peers\":{\""
                            + new ServerName("b").peerId() + "\":{\"last_replicated_index\":"
                            + replica.applyAsInt(round)
                            + "}}}}}}";
                default -> "";
            };
        }
    }

    /** Returns whether the replica keeps up with the stream, with its consumer, and with the meta group. */
    private static List<Boolean> keepsUp(IntUnaryOperator leader, IntUnaryOperator replica) throws QueryFault {
        ClusterSnapshot snapshot = Snapshots.of(new FakeServers(leader, replica));
        StreamState stream = snapshot.streams().get(0);
        return List.of(
                followerKeepsUp(stream.members()),
                followerKeepsUp(stream.consumers().get(0).members()),
                followerKeepsUp(snapshot.meta().members()));
    }

    private static boolean followerKeepsUp(List<Member> members) {
        return members.stream()
                .filter(m -> m.is(new ServerName("b")))
                .findFirst()
                .orElseThrow()
                .keepsUp();
    }

    @Test
    void aReplicaThatIsAlwaysSomeEntriesBehindKeepsUp() throws QueryFault {
        assertThat(keepsUp(round -> 1000 + 20 * round, round -> 997 + 20 * round))
                .containsOnly(true);
    }

    @Test
    void replicaThatFallsFurtherBehindDoesNotKeepUp() throws QueryFault {
        assertThat(keepsUp(round -> 1000 + 20 * round, round -> 900 + 10 * round))
                .containsOnly(false);
    }

    @Test
    void replicaThatIsStillFillingDoesNotKeepUp() throws QueryFault {
        assertThat(keepsUp(round -> 100_000 + 20 * round, round -> 10_000 * round))
                .containsOnly(false);
    }

    @Test
    void replicaBehindAnIdleLeaderDoesNotKeepUp() throws QueryFault {
        assertThat(keepsUp(round -> 1000, round -> 997)).containsOnly(false);
    }

    @Test
    void replicaThatStopsRespondingDoesNotKeepUp() throws QueryFault {
        assertThat(keepsUp(round -> 1000 + 20 * round, round -> round == 0 ? 997 : -1))
                .containsOnly(false);
    }
}
