package io.stretchc.cluster.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Three of five replicas have a gap that was not listed. */
final class ReplicaVoteTest {
    private static final String LEADER = "emea_1";

    @Test
    void twoStaleFollowersDoNotOutvoteAQuorumWithTheLeader() {
        ReplicaDamage damage = voteWithGapsOn(List.of(LEADER, "emea_2", "us_1"));

        assertThat(damage.completeServers()).map(ServerName::text).containsExactlyInAnyOrder(LEADER, "emea_2", "us_1");
        assertThat(damage.hasDoubtfulLeader()).isFalse();
    }

    @Test
    void aLeaderThatTheQuorumContradictsIsKeptButNotCalledTheMajority() {
        ReplicaDamage damage = voteWithGapsOn(List.of("us_1", "us_2", "apac_1"));

        assertThat(damage.lacksCompleteLeader()).isFalse();
        assertThat(damage.basis()).isEqualTo(ReplicaDamage.Basis.LEADER);
        assertThat(damage.hasDoubtfulLeader()).isTrue();
    }

    private static ReplicaDamage voteWithGapsOn(List<String> servers) {
        var stream = new ClusterFixture.Stream(LEADER, "emea_2", "us_1", "us_2", "apac_1");
        stream.replicas = 5;
        ClusterFixture world = ClusterFixture.healthy().with("foo", stream);
        servers.forEach(server -> world.damaged("foo", server, 1));
        ClusterSnapshot snapshot = world.snapshot();
        return ReplicaDamage.find(snapshot, snapshot.stream("APP", "foo").orElseThrow())
                .orElseThrow();
    }
}
