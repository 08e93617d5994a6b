package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.EnlargedGroup;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Entry;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A probe without an answer ends neither a wait nor the verification. */
final class UnansweredProbesTest {
    @Test
    void theVerificationFailsWithTheReasonIfNoAnswerComes() throws Exception {
        SimulatedRun run = StuckClusters.runAwaitingFoo();
        run.cluster().enlargedGroups = UnansweredProbesTest::withoutAnswer;

        run.runToEnd();

        assertThat(run.violations()).singleElement().asString().contains("former peer", "did not report");
    }

    @Test
    void aDefectBehindTheFirstTimeoutsIsRepaired() throws Exception {
        SimulatedRun run = StuckClusters.runAwaitingFoo();
        var looks = new AtomicInteger();
        run.cluster().enlargedGroups = snapshot -> switch (looks.incrementAndGet()) {
            case 1, 2 -> withoutAnswer(snapshot);
            case 3 ->
                StuckClusters.withFoo(
                        snapshot,
                        foo -> foo.with(
                                foo.members(),
                                foo.consumers(),
                                foo.live().withEnlargedGroups(List.of(new EnlargedGroup("", 4)))));
            default -> snapshot;
        };

        run.runToEnd();

        assertThat(run.cluster().journal).anyMatch(Entry.RepairCall.class::isInstance);
        assertThat(run.violations()).isEmpty();
    }

    @Test
    void aWaitForReplicasTimesOutWithTheReason() throws Exception {
        SimulatedRun run = StuckClusters.runAwaitingFoo();
        run.cluster().reportsPeerCounts = false;

        assertThatThrownBy(run::runToEnd)
                .isInstanceOf(ApplyFailure.class)
                .hasMessageContaining("no answer shows whether all replicas count their peers");
    }

    @Test
    void aMissingPermissionGivesOneWarning() throws Exception {
        SimulatedRun run = StuckClusters.runAwaitingFoo();
        run.cluster().peerCountGaps = List.of(Gap.ofDeniedRaftGroups("RAFTZ"));

        run.runToEnd();

        assertThat(run.printedLines).filteredOn(line -> line.contains("RAFTZ")).hasSize(1);
        assertThat(run.violations()).isEmpty();
    }

    @Test
    void anUnreportedPeerCountEndsNoWait() throws Exception {
        SimulatedRun run = StuckClusters.runAwaitingFoo();
        run.cluster().peerCountGaps = List.of(Gap.ofUnreportedRaftGroups(new ServerName("us_1")));

        assertThatThrownBy(run::runToEnd).hasMessageContaining("no answer shows whether all replicas count");
    }

    private static ClusterSnapshot withoutAnswer(ClusterSnapshot snapshot) {
        return snapshot.withFurtherGaps(
                List.of(Gap.ofUnreportedRaftGroups(snapshot.servers().get(0).name())));
    }
}
