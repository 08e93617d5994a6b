package io.stretchc.application.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.host.StoreVolume;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.warning.DataWarning;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.steps.ByHand;
import io.stretchc.recovery.steps.ClusterAction;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoreBackupWarningsTest {
    private static final ServerName SURVIVOR = new ServerName("emea_1");
    private static final long USED = 320_000_000;
    private static final long LIMIT = 600_000_000;

    @Test
    void planSaysThatABackupTakesSpaceThatTheLimitNeeds() {
        assertThat(findWarnings(List.of(volumeOf(LIMIT + USED - 1))))
                .containsExactly(new DataWarning.BackupMayFillVolume(SURVIVOR, USED, /* isMeasured= */ true));
    }

    @Test
    void volumeWithRoomForBothNeedsNoWarning() {
        assertThat(findWarnings(List.of(volumeOf(LIMIT + USED)))).isEmpty();
    }

    @Test
    void unknownVolumeIsNotTakenToHaveRoom() {
        assertThat(findWarnings(List.of()))
                .containsExactly(new DataWarning.BackupMayFillVolume(SURVIVOR, USED, /* isMeasured= */ false));
    }

    private static StoreVolume volumeOf(long bytes) {
        return new StoreVolume(
                List.of(new ServerLocation(SURVIVOR, Role.SERVER, "h1")), bytes, bytes - USED, USED, LIMIT, 0, 0);
    }

    private static List<PlanWarning> findWarnings(List<StoreVolume> volumes) {
        ClusterFixture cluster =
                ClusterFixture.healthy().killed("us_1", "us_2", "us_3").leaderless();
        cluster.server(SURVIVOR.text()).storage = USED;
        cluster.server(SURVIVOR.text()).limit = LIMIT;
        var input = new PlanInput(
                ClusterFixture.TOPOLOGY, Topologies.source(Topologies.STRETCH), cluster.snapshot(), "sha256:s", null);
        Plan empty = Plan.empty(input, "");
        var backup = new Step(
                new StepId("copy-stores"),
                new ClusterAction.CopyStores(List.of(SURVIVOR)),
                List.of(),
                List.of(),
                Duration.ofMinutes(1),
                Risk.SAFE,
                "delete the backup",
                new ByHand("copy the store"),
                "It has the last replica.");
        var plan = new Plan(
                empty.scenario(),
                empty.cluster(),
                empty.version(),
                empty.topology(),
                empty.snapshot(),
                empty.strategy(),
                List.of(),
                List.of(),
                null,
                List.of(),
                List.of(backup));

        return new StoreBackupWarnings(input.snapshot(), servers -> volumes)
                .addTo(new PlanResult.Planned(plan))
                .warnings();
    }
}
