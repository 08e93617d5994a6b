package io.stretchc.recovery.run.guard;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ByHand;
import io.stretchc.recovery.steps.ConsumerAction.EditConsumer;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamAction.ScaleStream;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class GrowthGuardTest {
    private static final StreamId FOO = new StreamId("APP", "foo");

    @Test
    void aSingleReplicaGetsSeveralAtOnceOnlyOnVersionsThatKeepItsLeader() {
        assertThatThrownBy(() -> scale("2.10.27", 3)).isInstanceOf(ApplyFailure.class);
        assertThatCode(() -> scale("2.10.27", 2)).doesNotThrowAnyException();
        assertThatCode(() -> scale("2.15.4", 3)).doesNotThrowAnyException();
    }

    @Test
    void theSameHoldsForAConsumerThatIsToFollowItsStream() {
        assertThatThrownBy(() -> scaleConsumer("2.10.27", 3)).isInstanceOf(ApplyFailure.class);
        assertThatThrownBy(() -> scaleConsumer("2.10.27", ConsumerEdit.AS_MANY_AS_STREAM))
                .isInstanceOf(ApplyFailure.class);
        assertThatCode(() -> scaleConsumer("2.10.27", 2)).doesNotThrowAnyException();
        assertThatCode(() -> scaleConsumer("2.15.4", 3)).doesNotThrowAnyException();
    }

    private static void scaleConsumer(String version, int replicas) throws ApplyFailure {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").consumerReplicas = 1;
        world.stream("foo").consumerMembers = List.of("us_1");
        check(new EditConsumer(FOO, "dur", List.of(ConsumerEdit.scaling(1, replicas))), world, version);
    }

    private static void scale(String version, int replicas) throws ApplyFailure {
        var stream = new ClusterFixture.Stream("emea_1");
        stream.replicas = 1;
        check(new ScaleStream(FOO, replicas), ClusterFixture.healthy().with("foo", stream), version);
    }

    private static void check(Action action, ClusterFixture world, String version) throws ApplyFailure {
        world.snapshot().servers().forEach(server -> world.server(server.name().text()).version = version);
        var step = new Step(
                new StepId("scale"),
                action,
                List.of(),
                List.of(),
                Duration.ofMinutes(1),
                Risk.DISRUPTIVE,
                "scale it back",
                new ByHand(Collections.nCopies(action.commands().size(), "nats"), ""),
                "");
        GrowthGuard.stopIfUnsafe(step, world.snapshot());
    }
}
