package io.stretchc.application.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import org.junit.jupiter.api.Test;

/** Which streams {@code apply} takes for lost. */
class ApplyClusterTest {
    private final ClusterFixture world = ClusterFixture.healthy();

    @Test
    void aStreamWithoutAReplicaIsLostIfAllServersHaveReported() throws QueryFault {
        world.stream("foo").messages.clear();

        assertThat(ApplyCluster.findStreamsWithoutReplica(world.snapshot()))
                .extracting(StreamState::name)
                .containsExactly("foo");
    }

    @Test
    void noStreamIsTakenForLostWhileAReportIsMissing() {
        world.withoutJszReply("us_3").stream("foo").messages.clear();

        assertThatThrownBy(() -> ApplyCluster.findStreamsWithoutReplica(world.snapshot()))
                .isInstanceOf(QueryFault.class);
    }

    @Test
    void aMissingReportDoesNotMatterIfEveryStreamHasAReplica() throws QueryFault {
        assertThat(ApplyCluster.findStreamsWithoutReplica(
                        world.withoutJszReply("us_3").snapshot()))
                .isEmpty();
    }
}
