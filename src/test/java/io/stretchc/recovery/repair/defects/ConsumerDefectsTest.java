package io.stretchc.recovery.repair.defects;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConsumerDefectsTest {
    private static final StreamId FOO = new StreamId("APP", "foo");

    /** While its stream moves, the consumer has a second, empty peer and no leader, and blocks the move (2.10.27). */
    @Test
    void aConsumerIsLostOnlyIfItsSingleReplicaWasOnAPermanentlyLostServer() {
        ClusterFixture world = ClusterFixture.healthy().killed("us_2");
        world.stream("foo").consumerMembers = List.of("us_2", "emea_3");
        world.stream("foo").consumerReplicas = 1;
        Set<ServerName> lost = Set.of(new ServerName("us_2"));

        assertThat(LostConsumer.find(FOO, world.snapshot(), lost))
                .extracting(ConsumerState::name)
                .containsExactly("dur");
        assertThat(LostConsumer.find(FOO, world.snapshot(), Set.of())).isEmpty();
        world.stream("foo").consumerReplicas = 3;
        assertThat(LostConsumer.find(FOO, world.snapshot(), lost)).isEmpty();
    }

    @Test
    void aLaggingConsumerIsRepairedOnlyIfItsStreamDoesNotExplainTheLag() {
        assertThat(lagsOnSettledStream(ClusterFixture.healthy())).isTrue();

        ClusterFixture copying = ClusterFixture.healthy();
        copying.stream("foo").behind.add("us_2");
        assertThat(lagsOnSettledStream(copying)).isFalse();

        ClusterFixture moving = ClusterFixture.healthy();
        moving.stream("foo").replicas = 2;
        assertThat(lagsOnSettledStream(moving)).isFalse();

        assertThat(lagsOnSettledStream(ClusterFixture.healthy().killed("us_2"))).isFalse();
    }

    @Test
    void aConsumerWithCurrentReplicasIsNotRepaired() {
        ClusterSnapshot snapshot = ClusterFixture.healthy().snapshot();
        StreamState foo = FOO.in(snapshot).orElseThrow();

        assertThat(StuckConsumerGroup.lagsOnSettledStream(foo.consumers().get(0), foo, snapshot))
                .isFalse();
    }

    /** Judges the consumer of {@code foo} as if its followers were behind. */
    private static boolean lagsOnSettledStream(ClusterFixture world) {
        ClusterSnapshot snapshot = world.snapshot();
        StreamState foo = FOO.in(snapshot).orElseThrow();
        ConsumerState consumer = foo.consumers().get(0);
        ServerName leader = Objects.requireNonNull(foo.live().leader());
        List<Member> peers = consumer.members().stream()
                .map(peer -> peer.withKeepsUp(peer.is(leader)))
                .toList();
        return StuckConsumerGroup.lagsOnSettledStream(consumer.with(peers, consumer.live()), foo, snapshot);
    }
}
