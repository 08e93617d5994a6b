package io.stretchc.recovery.run.guard;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.steps.ByHand;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamAction.ScaleStream;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class GrowthGuardTest {

    @Test
    void aSingleReplicaGetsSeveralAtOnceOnlyOnVersionsThatKeepItsLeader() {
        assertThatThrownBy(() -> scale("2.10.27", 3)).isInstanceOf(ApplyFailure.class);
        assertThatCode(() -> scale("2.10.27", 2)).doesNotThrowAnyException();
        assertThatCode(() -> scale("2.15.4", 3)).doesNotThrowAnyException();
    }

    private static void scale(String version, int replicas) throws ApplyFailure {
        var stream = new ClusterFixture.Stream("emea_1");
        stream.replicas = 1;
        ClusterFixture world = ClusterFixture.healthy().with("foo", stream);
        world.snapshot().servers().forEach(server -> world.server(server.name().text()).version = version);
        var step = new Step(
                new StepId("scale"),
                new ScaleStream(new StreamId("APP", "foo"), replicas),
                List.of(),
                List.of(),
                Duration.ofMinutes(1),
                Risk.DISRUPTIVE,
                "scale it back",
                new ByHand(List.of("nats"), ""),
                "");
        GrowthGuard.stopIfUnsafe(step, world.snapshot());
    }
}
