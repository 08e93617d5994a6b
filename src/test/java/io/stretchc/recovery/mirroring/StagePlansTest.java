package io.stretchc.recovery.mirroring;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.Step;
import org.junit.jupiter.api.Test;

final class StagePlansTest {
    @Test
    void restoreIsNotRepeatedOnceTheStreamHasMessages() throws Exception {
        ClusterSnapshot restored = ClusterFixture.healthy().snapshot();

        assertThat(restoreStep().before()).anyMatch(condition -> !condition.holds(restored));
    }

    @Test
    void restoreNeedsOnlyAQuorumOfReplicas() throws Exception {
        ClusterSnapshot oneDown = ClusterFixture.healthy().killed("us_2").snapshot();
        ClusterSnapshot twoDown =
                ClusterFixture.healthy().killed("us_1", "us_2").snapshot();

        assertThat(restoreStep().after())
                .allMatch(condition -> condition.holds(oneDown))
                .anyMatch(condition -> !condition.holds(twoDown));
    }

    private static Step restoreStep() throws Exception {
        StagedPlan plan = Situation.SWITCHOVER.createPlan();
        Stage demotion = plan.stages().stream()
                .filter(stage -> stage.kind() == Stage.Kind.DEMOTE)
                .findFirst()
                .orElseThrow();
        StreamSpec stream = ClusterFixture.TOPOLOGY.source().streams().get(0);
        var changes = new StreamChanges.Builder(ClusterFixture.TOPOLOGY.source());
        changes.restore(stream, new Backup(stream.qualifiedName(), "", "", 1, stream.replicas(), 1, 1));
        return new StagePlans(ClusterFixture.TOPOLOGY, ModelSitePlanner.SOURCE)
                .create(demotion, changes.build(), 1)
                .steps()
                .get(0);
    }
}
