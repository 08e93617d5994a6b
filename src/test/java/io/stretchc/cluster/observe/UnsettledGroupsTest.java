package io.stretchc.cluster.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.World;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnsettledGroupsTest {
    private final ClusterSnapshot healthy = World.healthy().snapshot();

    @Test
    void aStreamThatIsListedBeforeItHasAReplicaIsNotTakenForLost() throws QueryFault {
        assertThat(observe(withoutReplicas(healthy), healthy).streams())
                .isNotEmpty()
                .isEqualTo(healthy.streams());
    }

    @Test
    void aStreamThatNeverGetsAReplicaStaysLost() throws QueryFault {
        ClusterSnapshot lost = withoutReplicas(healthy);

        assertThat(observe(lost, lost, lost).streams()).isEqualTo(lost.streams());
    }

    @Test
    void aStreamThatMayBeOnAnUnreachableServerCausesNoWait() throws QueryFault {
        ClusterSnapshot outage =
                withoutReplicas(World.healthy().killed("emea_3").snapshot());
        assertThat(outage.meta().now().leader()).isNotNull();

        assertThat(observe(outage, healthy)).isSameAs(outage);
    }

    private static ClusterSnapshot observe(ClusterSnapshot... snapshots) throws QueryFault {
        Iterator<ClusterSnapshot> remaining = List.of(snapshots).iterator();
        return UnsettledGroups.observeAndConfirm(duration -> {}, remaining::next);
    }

    private static ClusterSnapshot withoutReplicas(ClusterSnapshot snapshot) {
        var onlyListed = new StreamState.Now(/* listed= */ true, null, List.of(), null, List.of());
        List<StreamState> streams = snapshot.streams().stream()
                .map(stream -> stream.with(List.of(), List.of(), onlyListed))
                .toList();
        return snapshot.with(snapshot.servers(), snapshot.meta(), streams);
    }
}
