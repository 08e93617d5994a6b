package io.stretchc.recovery.mirroring.sync;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.ORDERS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.diag.StretchcException;
import io.stretchc.recovery.mirroring.ModelOperator;
import io.stretchc.recovery.mirroring.Situation;
import io.stretchc.recovery.mirroring.state.Checkpoint;
import io.stretchc.recovery.plan.warning.MirroringWarning;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ConsumerPositionsTest {
    private final ModelOperator operator;
    private final Instant earlierTime;

    ConsumerPositionsTest() throws StretchcException {
        operator = Situation.deployed();
        operator.saveCheckpoint();
        earlierTime = readCheckpointTime();
        operator.sites.pause(Duration.ofMinutes(10));
    }

    @Test
    void aCompleteCheckpointRenewsTheTime() throws StretchcException {
        operator.saveCheckpoint();

        assertThat(readCheckpointTime()).isAfter(earlierTime);
    }

    @Test
    void aConsumerWithoutALeaderKeepsTheEarlierTime() throws StretchcException {
        operator.removeLeaderOfConsumer(EAST);

        operator.saveCheckpoint();

        assertThat(readCheckpointTime()).isEqualTo(earlierTime);
    }

    @Test
    void aStreamWithoutALeaderKeepsTheEarlierTime() throws StretchcException {
        operator.entries = List.of(
                ModelOperator.ORDERS_ENTRY,
                ModelOperator.SETTINGS_ENTRY,
                ModelOperator.JOBS_ENTRY,
                "{ name: PAYMENTS, account: APP, subjects: [\"payments.>\"] }");
        operator.settle();
        Instant settledTime = readCheckpointTime();
        operator.sites.pause(Duration.ofMinutes(10));
        operator.sites.leaderless.add(ORDERS);

        operator.saveCheckpoint();

        assertThat(readCheckpointTime()).isEqualTo(settledTime);
    }

    @Test
    void aDivergedMirrorKeepsTheEarlierTime() throws StretchcException {
        operator.sites.rollBack(EAST, ORDERS, 2);
        operator.sites.publish(EAST, ORDERS, 2);

        operator.saveCheckpoint();

        assertThat(readCheckpointTime()).isEqualTo(earlierTime);
    }

    @Test
    void aFailoverDoesNotGiveTheTimeOfAnotherAccount() throws StretchcException {
        ModelOperator failing = Situation.FAILOVER.arrange();
        var ofAnEarlierEpoch = new Checkpoint(operator.roles().epoch() - 1, earlierTime, new TreeMap<>());
        failing.sites.saveCheckpoint(WEST, ORDERS.account(), ofAnEarlierEpoch);

        assertThat(failing.planWithout(EAST).plan().warnings())
                .contains(new MirroringWarning.CheckpointTimeUnknown().text());
    }

    private Instant readCheckpointTime() {
        return operator.sites
                .findCheckpoint(WEST, ORDERS.account())
                .orElseThrow()
                .time();
    }
}
