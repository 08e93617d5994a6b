package io.stretchc.recovery.run.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.recovery.run.SimulatedRun;
import io.stretchc.recovery.simulate.BarePlans;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.StreamAction.AwaitStream;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** In these snapshots, a message has ten bytes, and a stream has one consumer. */
class ChainQueueTest {
    private final ClusterFixture world = ClusterFixture.healthy();
    private final SimulatedRun run = SimulatedRun.of("recover", "2.10.27");
    private final List<Action> actions = new ArrayList<>();
    private int awaitingElection = Integer.MAX_VALUE;

    @Test
    void unavailableStreamsStartFirstThenDegradedOnesAndHealthyOnesLast() {
        move("busy", healthy(1));
        move("bulk", healthy(9));
        move("degraded-large", degraded(3));
        move("degraded-empty", degraded(0));
        move("unavailable-large", unavailable(8));
        move("unavailable-small", unavailable(7));

        assertThat(startedStreams())
                .containsExactly(
                        "unavailable-small", "unavailable-large", "degraded-empty", "degraded-large", "bulk", "busy");
    }

    @Test
    void aStreamWhoseLeaderHasLostItsFollowersIsUnavailable() {
        move("degraded", degraded(1));
        move("still-led", withMessages(new ClusterFixture.Stream("emea_1", "us_1", "us_2"), 5));

        assertThat(startedStreams()).containsExactly("still-led", "degraded");
    }

    @Test
    void onlyUnavailableStreamsMayExceedTheLimitOnMoves() {
        run.moves = 1;
        run.recoveringGroups = 100;
        List.of("a", "b", "c").forEach(name -> move(name, unavailable(1)));
        move("degraded", degraded(1));

        assertThat(startedStreams()).containsExactly("a", "b", "c");
    }

    @Test
    void unavailableStreamsAndTheirConsumersStayWithinTheLimitOnRaftGroups() {
        run.moves = 1;
        run.recoveringGroups = 5;
        List.of("a", "b", "c").forEach(name -> move(name, unavailable(1)));

        assertThat(startedStreams()).containsExactly("a", "b");
    }

    @Test
    void onlyRecoveriesThatAwaitTheirElectionMakeRoomForFurtherOnes() {
        run.recoveringGroups = 1000;
        awaitingElection = 3;
        for (int i = 0; i < 100; i++) {
            move("s" + i, unavailable(1));
        }

        assertThat(startedStreams()).hasSize(ChainQueue.MAX_ACTIVE_RECOVERIES + 3);
    }

    @Test
    void aRecoveryToleratesALargerMetaBacklogThanOtherMovesButNotAnyBacklog() {
        move("degraded", degraded(1));
        long forOtherMoves = queue().maxMetaBacklog(snapshot());
        move("unavailable", unavailable(1));

        assertThat(queue().maxMetaBacklog(snapshot()))
                .isGreaterThan(forOtherMoves)
                .isEqualTo(ChainQueue.MAX_ACTIVE_RECOVERIES);
    }

    @Test
    void largeUnavailableStreamsIgnoreTheLimitOnBytesButNotThatOnMoves() {
        run.moves = 2;
        run.recoveringGroups = 100;
        run.movingBytes = 50;
        List.of("a", "b", "c").forEach(name -> move(name, unavailable(9)));

        assertThat(startedStreams()).containsExactly("a", "b");
    }

    /** Stand-ins restore the quorum of these streams, and their moves can wait. */
    @Test
    void chainsThatBeginWithAWaitStayWithinTheLimitOnMoves() {
        run.moves = 1;
        run.recoveringGroups = 100;
        for (String name : List.of("a", "b")) {
            actions.add(new AwaitStream(new StreamId("APP", name), 3, 0));
            move(name, unavailable(1));
        }

        assertThat(startedStreams()).containsExactly("a");
    }

    private void move(String name, ClusterFixture.Stream stream) {
        world.with(name, stream);
        actions.add(new MoveStream(new StreamId("APP", name), List.of("dc:2")));
    }

    private static ClusterFixture.Stream healthy(long messages) {
        return withMessages(new ClusterFixture.Stream("emea_1", "emea_2", "emea_3"), messages);
    }

    private static ClusterFixture.Stream degraded(long messages) {
        return withMessages(new ClusterFixture.Stream("emea_2", "emea_3", "us_3"), messages);
    }

    private static ClusterFixture.Stream unavailable(long messages) {
        return withMessages(new ClusterFixture.Stream("us_1", "us_2", "emea_1"), messages);
    }

    private static ClusterFixture.Stream withMessages(ClusterFixture.Stream stream, long messages) {
        stream.messages.replaceAll((server, count) -> messages);
        return stream;
    }

    private ClusterSnapshot snapshot() {
        return world.killed("us_1", "us_2", "us_3").snapshot();
    }

    /** Returns the streams that start before any has finished. */
    private ChainQueue queue() {
        return new ChainQueue(
                run.setup(), ParallelGroup.partition(BarePlans.steps(actions)).get(0), snapshot());
    }

    private List<String> startedStreams() {
        ClusterSnapshot snapshot = snapshot();
        ChainQueue queue = queue();
        var running = new ArrayList<ChainQueue.Chain>();
        for (Optional<ChainQueue.Chain> next =
                        queue.takeNext(running, Math.min(awaitingElection, running.size()), snapshot);
                next.isPresent();
                next = queue.takeNext(running, Math.min(awaitingElection, running.size()), snapshot)) {
            running.add(next.get());
        }
        return running.stream()
                .map(chain -> Objects.requireNonNull(chain.steps().get(0).action().stream())
                        .name())
                .toList();
    }
}
