package io.stretchc.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A replica that stays behind after a failed write, as opposed to one that is catching up. */
final class RenumberedReplicaTest {
    private final ClusterFixture world = ClusterFixture.healthy();
    private final ClusterFixture.Stream stream = world.stream("foo");

    @Test
    void renumberedReplicaIsRebuiltWithItsRaftGroup() {
        renumber("us_1");

        ClusterStatus status = world.status();

        assertThat(kinds(status)).containsExactly(ProblemKind.REPLICAS_DIFFER);
        assertThat(advice(status))
                .contains("Rebuild the replica of APP/foo on `us_1`", "jetstream/APP/streams/foo")
                .contains("that of the group in `jetstream/*/_js_` out of its store and keep them, and start it again.")
                .doesNotContain("step-down", "catch up");
    }

    @Test
    void leaderIsNotRebuiltWhenMostReplicasAreRenumbered() {
        renumber("us_1");
        renumber("us_2");

        assertThat(advice(world.status())).containsPattern("Rebuild the replica of APP/foo on `us_[12]`");
    }

    @Test
    void replicaThatWaitsForMessagesIsCatchingUpEvenWithoutProgress() {
        lackMessages("us_1", 4);

        ClusterStatus status = statusOfIdleCluster();

        assertThat(kinds(status)).containsExactly(ProblemKind.CATCHING_UP);
        assertThat(advice(status)).contains("step-down").doesNotContain("Rebuild");
    }

    @Test
    void equalTimestampsProveNothingWhileRaftEntriesAreMissing() {
        stream.messages.put("us_1", 4L);
        stream.renumbered.add("us_1");
        stream.behind.add("us_1");

        assertThat(kinds(statusOfIdleCluster())).containsExactly(ProblemKind.CATCHING_UP);
    }

    @Test
    void equalTimestampsProveNothingIfTheReplicaKeepsUp() {
        stream.messages.put("us_1", 4L);
        stream.renumbered.add("us_1");

        assertThat(kinds(world.status())).isEmpty();
    }

    @Test
    void noElectionIsSuggestedWhileAnotherReplicaCatchesUp() {
        lackMessages("us_1", 2);
        renumber("us_2");

        assertThat(advice(world.status()))
                .contains("Rebuild the replica of APP/foo on `us_2`", "Wait for the replicas")
                .doesNotContain("step-down");
    }

    @Test
    void replicaThatCatchesUpIsNotTakenForTheOneThatDiffers() {
        lackMessages("us_1", 2);
        stream.discarded.add("us_2");

        assertThat(advice(statusOfIdleCluster())).contains("Rebuild the replica of APP/foo on `us_2`");
    }

    private void lackMessages(String server, long lastSequence) {
        stream.messages.put(server, lastSequence);
        stream.lackingMessages.add(server);
    }

    private void renumber(String server) {
        lackMessages(server, 4);
        stream.renumbered.add(server);
    }

    private ClusterStatus statusOfIdleCluster() {
        ClusterSnapshot snapshot = world.snapshot();
        Survey survey = Survey.of(ClusterFixture.TOPOLOGY, snapshot).after(snapshot);
        return StatusReader.read(ClusterFixture.TOPOLOGY, survey, null, "stretch.yaml", Guidance.of(List.of()));
    }

    private static List<ProblemKind> kinds(ClusterStatus status) {
        return status.streamProblems().stream().map(Problem::kind).toList();
    }

    private static String advice(ClusterStatus status) {
        return status.nextSteps().stream().map(NextStep::text).collect(Collectors.joining("\n"));
    }
}
