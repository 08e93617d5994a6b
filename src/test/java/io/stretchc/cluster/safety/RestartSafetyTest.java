package io.stretchc.cluster.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The restart of {@code us_1}, which has a replica of the stream {@code foo} and of its consumer {@code dur}. */
class RestartSafetyTest {
    private static final List<ServerName> RESTARTING = List.of(new ServerName("us_1"));

    private final ClusterFixture world = ClusterFixture.healthy();

    @Test
    void aHealthyClusterAllowsARestart() {
        assertThat(new RestartSafety(world.snapshot(), RESTARTING).allowsRestart())
                .isTrue();
    }

    @Test
    void aLaggingStreamReplicaOnAnotherServerDelaysTheRestart() {
        world.stream("foo").behind.add("us_2");

        assertThat(new RestartSafety(world.snapshot(), RESTARTING).allowsRestart())
                .isFalse();
    }

    @Test
    void aMetaGroupWithoutALeaderDelaysTheRestart() {
        assertThat(new RestartSafety(world.leaderless().snapshot(), RESTARTING).allowsRestart())
                .isFalse();
    }

    @Test
    void aLaggingConsumerReplicaOnAnotherServerDelaysTheRestart() {
        RestartSafety safety = withLaggingConsumerReplica("us_2");

        assertThat(safety.allowsRestart()).isFalse();
        assertThat(safety.findBlockingConsumers()).containsExactly("APP/foo/dur");
    }

    @Test
    void aLaggingConsumerReplicaOnTheRestartingServerDoesNotDelayTheRestart() {
        assertThat(withLaggingConsumerReplica("us_1").allowsRestart()).isTrue();
    }

    @Test
    void aConsumerWithOneReplicaDoesNotDelayTheRestart() {
        world.stream("foo").consumerMembers = List.of("us_1");

        assertThat(new RestartSafety(world.snapshot(), RESTARTING).allowsRestart())
                .isTrue();
    }

    @Test
    void aConsumerWithTwoReplicasDelaysTheRestartOnlyWhileTheOtherOneLags() {
        world.stream("foo").consumerMembers = List.of("us_1", "emea_1");

        assertThat(new RestartSafety(world.snapshot(), RESTARTING).allowsRestart())
                .isTrue();
        assertThat(withLaggingConsumerReplica("emea_1").allowsRestart()).isFalse();
    }

    @Test
    void aConsumerWithoutALeaderDoesNotDelayTheRestart() {
        world.stream("foo").consumerLed = false;

        assertThat(withLaggingConsumerReplica("us_2").allowsRestart()).isTrue();
    }

    @Test
    void aConsumerWhoseLeaderHasLostItsFollowersDoesNotDelayTheRestart() {
        world.stream("foo").consumerMembers = List.of("us_1", "us_3", "emea_3");

        assertThat(new RestartSafety(world.killed("us_3", "emea_3").snapshot(), RESTARTING).findBlockingConsumers())
                .isEmpty();
    }

    @Test
    void aConsumerWithAPeerThatIsDownDelaysTheRestart() {
        world.stream("foo").consumerMembers = List.of("us_1", "emea_1", "us_3");

        assertThat(new RestartSafety(world.killed("us_3").snapshot(), RESTARTING).findBlockingConsumers())
                .containsExactly("APP/foo/dur");
    }

    @Test
    void aConsumerWithAStalePeerDoesNotDelayTheRestart() {
        world.stream("foo").consumerMembers = List.of("us_1", "emea_1", "removed_1");

        assertThat(new RestartSafety(world.snapshot(), RESTARTING).allowsRestart())
                .isTrue();
    }

    private RestartSafety withLaggingConsumerReplica(String server) {
        ClusterSnapshot snapshot = world.snapshot()
                .withMappedMembers((group, peer) -> !group.consumer().isEmpty() && peer.is(new ServerName(server))
                        ? peer.withKeepsUp(false)
                        : peer);
        return new RestartSafety(snapshot, RESTARTING);
    }
}
