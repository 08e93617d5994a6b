package io.stretchc.cluster.status.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.assessment.Guidance;
import io.stretchc.cluster.status.assessment.StatusReader;
import io.stretchc.cluster.status.partition.Survey;
import io.stretchc.cluster.status.report.ClusterStatus;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A replica that stays behind after a failed write, as opposed to one that is catching up. */
final class RenumberedReplicaTest {
    private final ClusterFixture world = ClusterFixture.healthy();
    private final ClusterFixture.Stream stream = world.stream("foo");

    @Test
    void renumberedReplicaDiffersAndIsNotAwaited() {
        renumber("us_1");
        ClusterStatus status = world.status();

        assertThat(kinds(status)).containsExactly(ProblemKind.REPLICAS_DIFFER);
        assertThat(damagedServers(status)).containsExactly("us_1");
        assertThat(advice(status)).contains("stretchc plan").doesNotContain("step-down", "catch up");
    }

    @Test
    void leaderIsNotDamagedWhenMostReplicasAreRenumbered() {
        renumber("us_1");
        renumber("us_2");

        assertThat(damagedServers(world.status())).containsExactly("us_1", "us_2");
    }

    @Test
    void replicaThatWaitsForMessagesIsCatchingUpEvenWithoutProgress() {
        lackMessages("us_1", 4);

        ClusterStatus status = statusOfIdleCluster();

        assertThat(kinds(status)).containsExactly(ProblemKind.CATCHING_UP);
        assertThat(advice(status)).contains("step-down");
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

        assertThat(advice(world.status())).contains("Wait for the replicas").doesNotContain("step-down");
    }

    @Test
    void replicaThatCatchesUpIsNotTakenForTheOneThatDiffers() {
        lackMessages("us_1", 2);
        stream.discarded.add("us_2");

        assertThat(damagedServers(statusOfIdleCluster())).containsExactly("us_2");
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

    private static List<String> damagedServers(ClusterStatus status) {
        return status.streamProblems().stream()
                .filter(problem -> problem.kind() == ProblemKind.REPLICAS_DIFFER)
                .flatMap(problem -> problem.servers().stream())
                .map(ServerName::text)
                .toList();
    }
}
