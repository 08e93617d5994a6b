package io.stretchc.cluster.status.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code status} names a known problem only in its circumstances. */
final class KnownCausesTest {
    private static final List<String> PEERS = List.of("emea_1", "us_1", "us_2");

    private final ClusterFixture world = ClusterFixture.healthy();
    private final ClusterFixture.Stream foo = world.stream("foo");

    @ParameterizedTest
    @CsvSource({"2.10.27, until the other servers have restarted", "2.12.15, for five minutes"})
    void aRunningServerOutsideTheMetaGroupMayHaveARemovedName(String version, String period) {
        runVersion(version);
        world.withMetaMembers(5, "emea_1", "emea_2", "emea_3", "us_1", "us_2");
        assertThat(status()).contains("removed server " + period);

        world.killed("us_3");
        assertThat(status()).doesNotContain("name of a removed server");
    }

    @Test
    void aMemoryStreamWithoutALeaderNeedsAnotherServer() {
        foo.leader = null;
        assertThat(status()).doesNotContain("include another server");

        foo.storage = "memory";
        assertThat(status()).contains("include another server");
    }

    @Test
    void aReplicaOfAnEmptyStreamCanLag() {
        foo.behind.add("us_2");
        assertThat(status()).doesNotContain("never had a message");

        PEERS.forEach(peer -> foo.messages.put(peer, 0L));
        assertThat(status()).contains("never had a message");
    }

    @Test
    void anEmptyFollowerOfAMirrorMayHaveRejectedADeletedRange() {
        runVersion("2.15.4");
        world.stopped("foo", "us_2");
        foo.more = ",\"mirror\":{\"name\":\"orders\"}";
        assertThat(status()).doesNotContain("js_raft_delete_range");

        foo.messages.put("us_2", 0L);
        assertThat(status()).contains("js_raft_delete_range");

        runVersion("2.14.11");
        assertThat(status()).doesNotContain("js_raft_delete_range");
    }

    @Test
    void aCopyWithOneReplicaCannotElectAnotherLeader() {
        var copy = new ClusterFixture.Stream("us_1");
        copy.replicas = 1;
        disconnect(copy);

        assertThat(status()).contains("no other replica to elect");
    }

    @Test
    void aCopyThatHasGrownFromOneReplicaNeedsAnElection() {
        var copy = new ClusterFixture.Stream("us_1", "us_2", "emea_1");
        disconnect(copy);
        copy.raftGroup = "S-R3F-abc";
        assertThat(status()).doesNotContain("scaled up from one replica");

        copy.raftGroup = "S-R1F-abc";
        assertThat(status()).contains("scaled up from one replica");

        runVersion("2.15.4");
        assertThat(status()).doesNotContain("scaled up from one replica");
    }

    private void disconnect(ClusterFixture.Stream copy) {
        copy.subjects = List.of();
        copy.origins.add(new StreamState.Origin("foo", 0, null, null));
        world.with("copy", copy);
    }

    private void runVersion(String version) {
        ClusterFixture.TOPOLOGY
                .backbone()
                .servers()
                .forEach(server -> world.server(server.name().text()).version = version);
    }

    private String status() {
        return world.status().toString();
    }
}
