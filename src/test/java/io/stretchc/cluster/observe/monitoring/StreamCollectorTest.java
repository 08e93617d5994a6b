package io.stretchc.cluster.observe.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ConsumerState.ReplicaPosition;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class StreamCollectorTest {
    private static final String LAST = "2026-01-01T00:00:00.000000002Z";
    private static final String EARLIER = "2026-01-01T00:00:00.000000001Z";
    private static final String NEVER = "0001-01-01T00:00:00Z";

    private final StreamCollector collector = new StreamCollector();

    @Test
    void onlyTheLeadersLastMessageUnderALowerSequenceIsRenumbered() {
        report("damaged", 4, LAST);
        report("leader", 5, LAST);
        report("current", 5, LAST);
        report("behind", 4, EARLIER);

        assertThat(renumbered()).containsExactly("damaged");
    }

    @Test
    void replicasWithoutATimestampAreNotCompared() {
        report("leader", 5, NEVER);
        report("new", 0, NEVER);

        assertThat(renumbered()).isEmpty();
    }

    @Test
    void onlyAConsumerWithoutALeaderHasThePositionsOfItsReplicas() {
        reportConsumer("b", "", 0);
        reportConsumer("a", "", 7);

        assertThat(positions())
                .containsExactly(
                        new ReplicaPosition(new ServerName("a"), 0, 7, 0),
                        new ReplicaPosition(new ServerName("b"), 0, 0, 0));

        reportConsumer("c", "c", 7);

        assertThat(positions()).isEmpty();
    }

    private void reportConsumer(String server, String leader, long ackFloor) {
        String detail = """
                {"name": "S", "config": {"num_replicas": 3}, "cluster": {"leader": "a", "raft_group": "G"},
                 "consumer_detail": [{"name": "C", "config": {"durable_name": "C"}, "cluster": {"leader": "%s"},
                                      "ack_floor": {"stream_seq": %d}}]}""".formatted(leader, ackFloor);
        collector.add(StreamDetailParser.parse(new ServerName(server), "APP", JsonText.parseOrMissing(detail)));
    }

    private List<ReplicaPosition> positions() {
        var listing = new StreamListing(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        return collector.toStates(listing).get(0).consumers().get(0).replicaPositions();
    }

    private void report(String server, long lastSequence, String lastTime) {
        String detail = """
                {"name": "S", "config": {"num_replicas": 3}, "cluster": {"leader": "leader", "raft_group": "G"},
                 "state": {"last_seq": %d, "last_ts": "%s"}}""".formatted(lastSequence, lastTime);
        collector.add(StreamDetailParser.parse(new ServerName(server), "APP", JsonText.parseOrMissing(detail)));
    }

    private List<String> renumbered() {
        var listing = new StreamListing(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        return collector.toStates(listing).get(0).live().replicas().stream()
                .filter(Replica::renumbered)
                .map(replica -> replica.server().text())
                .toList();
    }
}
