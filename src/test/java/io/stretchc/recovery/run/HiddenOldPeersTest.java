package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.run.BlockedMove.Blocker;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

class HiddenOldPeersTest {
    private static final String UPDATE = "$JS.API.STREAM.UPDATE.foo";

    private final BlockedMove move;
    private final SimulatedCluster cluster;

    HiddenOldPeersTest() throws Exception {
        move = new BlockedMove(Blocker.EPHEMERAL);
        move.isOldPeerUnlisted = true;
        cluster = move.run.cluster();
    }

    @Test
    void aMoveHasNotEndedWhileAConsumerIsOnAPeerThatTheLeaderNoLongerLists() throws Exception {
        move.run.runToEnd();

        assertThat(move.hasEndedUnharmed()).isTrue();
    }

    @Test
    void anUpdateWithoutAResponseDoesNotShowThatTheMoveHasEnded() throws Exception {
        cluster.network = Network.losingOnce(Network.Loss.REQUEST);

        move.run.runToEnd();

        assertThat(move.hasEndedUnharmed()).isTrue();
    }

    @Test
    void theTimeForTheLeaderToListThePeersBeginsWithItsResponse() throws Exception {
        BiFunction<String, String, Optional<String>> respond = cluster.intercept;
        cluster.intercept = (subject, payload) -> {
            if (!subject.equals(UPDATE)) {
                return respond.apply(subject, payload);
            }
            cluster.timeline.advance(Duration.ofSeconds(3));
            cluster.timeline.schedule(Duration.ofMillis(1900), () -> move.isOldPeerUnlisted = false);
            return Optional.of("{}");
        };

        move.run.runToEnd();

        assertThat(move.hasEndedUnharmed()).isTrue();
    }

    @Test
    void noUpdateFollowsTheEndOfAMoveThatWaitsInTheMetaLog() throws Exception {
        cluster.metaBacklog = 1000;
        cluster.timeline.schedule(Duration.ofSeconds(30), () -> {
            cluster.metaBacklog = 0;
            move.end();
        });

        move.run.runToEnd();

        assertThat(cluster.journal).noneMatch(Entry.RepairCall.class::isInstance);
    }

    @Test
    void aMoveThatOutlastsTheBacklogIsStillEnded() throws Exception {
        cluster.metaBacklog = 1000;
        cluster.timeline.schedule(Duration.ofSeconds(55), () -> cluster.metaBacklog = 0);

        move.run.runToEnd();

        assertThat(move.hasEndedUnharmed()).isTrue();
    }
}
