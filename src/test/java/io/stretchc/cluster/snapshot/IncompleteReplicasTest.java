package io.stretchc.cluster.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import org.junit.jupiter.api.Test;

class IncompleteReplicasTest {
    private final ClusterFixture world = ClusterFixture.healthy();
    private final ClusterFixture.Stream stream = world.stream("foo");

    IncompleteReplicasTest() {
        stream.retention = "interest";
        stream.first = stream.ackFloor + 1;
    }

    @Test
    void aReplicaWithoutTheUnconsumedMessagesIsIncomplete() {
        stream.discarded.add("us_1");

        assertThat(IncompleteReplicas.in(observe())).containsExactly(new ServerName("us_1"));
    }

    @Test
    void aReplicaThatIsCatchingUpMakesNoOtherIncomplete() {
        stream.messages.put("us_1", stream.ackFloor);

        assertThat(IncompleteReplicas.in(observe())).isEmpty();
    }

    @Test
    void aReplicaThatKeepsAcknowledgedMessagesMakesNoOtherIncomplete() {
        stream.first = 1;
        stream.discarded.add("us_1");

        assertThat(IncompleteReplicas.in(observe())).isEmpty();
    }

    @Test
    void aDifferenceThatTheOthersHaveMadeUpSinceIsNoDamage() {
        stream.discarded.add("us_1");
        StreamState earlier = observe();
        stream.members.forEach(server -> stream.messages.put(server, 9L));
        stream.first = 7;
        stream.ackFloor = 6;

        assertThat(IncompleteReplicas.between(earlier, observe())).isEmpty();
    }

    private StreamState observe() {
        return world.snapshot().streams().get(0);
    }
}
