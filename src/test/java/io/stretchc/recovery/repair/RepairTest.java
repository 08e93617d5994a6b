package io.stretchc.recovery.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ByHand;
import io.stretchc.recovery.steps.ClusterAction.MoveMetaLeader;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamAction.AwaitStream;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepairTest {
    @Test
    void aMoveOfTheMetaLeaderNamesTheStreamThatItServes() {
        var move = new MoveMetaLeader(List.of(new ServerName("n1")));
        Repair repair = Repair.of("it keeps its former peers", move);

        assertThat(repair.subject(stepOf(new AwaitStream(new StreamId("APP", "foo"), 3, 0))))
                .isEqualTo("stream `APP/foo`");
        assertThat(repair.subject(stepOf(move))).isEqualTo("the meta group");
    }

    private static Step stepOf(Action action) {
        return new Step(
                new StepId("step"),
                action,
                List.of(),
                List.of(),
                Duration.ZERO,
                Risk.DISRUPTIVE,
                null,
                new ByHand(List.of("nats"), ""),
                "");
    }
}
