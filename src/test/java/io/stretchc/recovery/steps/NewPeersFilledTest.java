package io.stretchc.recovery.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import org.junit.jupiter.api.Test;

final class NewPeersFilledTest {
    private final Condition condition = new StreamCondition.NewPeersFilled(new StreamId("APP", "orders"), 0);

    /** A second empty peer could elect the first as the consumer's leader, which resets its position. */
    @Test
    void aCurrentStreamDoesNotSufficeUntilItsConsumerHasALeader() {
        var stream = new ClusterFixture.Stream("emea_1", "emea_2", "us_1");
        ClusterFixture cluster = ClusterFixture.healthy().with("orders", stream).killed("us_1");
        assertThat(condition.holds(cluster.snapshot())).isTrue();

        stream.consumerLed = false;

        assertThat(condition.holds(cluster.snapshot())).isFalse();
    }
}
