package io.stretchc.cluster.observe.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ClusterFixture;
import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.Test;

class ElectionDuringObservationTest {
    private static ClusterSnapshot observe(ClusterFixture first, ClusterFixture later) throws QueryFault {
        var snapshots = new ArrayDeque<>(List.of(first.snapshot(), later.snapshot(), later.snapshot()));
        return UnsettledGroups.observeAndConfirm(pause -> {}, snapshots::remove);
    }

    @Test
    void anElectionOfTheMetaGroupIsAwaited() throws QueryFault {
        assertThat(observe(ClusterFixture.healthy().leaderless(), ClusterFixture.healthy())
                        .meta()
                        .live()
                        .leader())
                .isNotNull();
    }

    @Test
    void aMetaGroupWithoutAQuorumIsNotAwaited() throws QueryFault {
        ClusterFixture outage =
                ClusterFixture.healthy().killed("us_1", "us_2", "us_3").leaderless();

        assertThat(observe(outage, ClusterFixture.healthy())).isEqualTo(outage.snapshot());
    }

    @Test
    void theElectionOfAStreamWithADeadPeerIsAwaited() throws QueryFault {
        ClusterFixture electing = ClusterFixture.healthy().killed("us_2");
        electing.stream("foo").leader = null;

        assertThat(observe(electing, ClusterFixture.healthy().killed("us_2")).streams())
                .singleElement()
                .matches(stream -> stream.live().leader() != null);
    }
}
