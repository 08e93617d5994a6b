package io.stretchc.render.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.EmptyLeaderRisk;
import io.stretchc.render.PlanView;
import io.stretchc.render.ShellPlan;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ManualScaleUpTest {
    @Test
    void aFailoverReliesOnItsStoreBackup() {
        Plan plan = recoverByScaling("file");

        assertThat(findScaleUps(plan))
                .isNotEmpty()
                .allMatch(scaleUp -> scaleUp.toShownStep().equals(scaleUp.step()));
        assertThat(runbook(plan)).doesNotContain("nats stream backup");
    }

    @Test
    void aFailoverGoesOnWithAMemoryStream() {
        Plan plan = recoverByScaling("memory");

        assertThat(runbook(plan))
                .contains("say 'Warning: the stream cannot be saved")
                .doesNotContain("fail 'the stream cannot be saved");
    }

    @Test
    void anotherPlanBacksUpAFileStreamAndLeavesAMemoryStreamToApply() {
        assertThat(runbook(scaleUp("file"))).containsPattern("nats stream backup .* \\|\\| fail ");

        Plan plan = scaleUp("memory");
        assertThat(runbook(plan)).contains("fail 'the stream cannot be saved").doesNotContain("nats stream backup");
        assertThat(findScaleUps(plan))
                .singleElement()
                .extracting(scaleUp -> scaleUp.toShownStep().byHand().toString())
                .asString()
                .contains("only stretchc apply")
                .doesNotContain("nats stream");
    }

    private static Plan recoverByScaling(String storage) {
        var wide = new ClusterFixture.Stream("us_1", "us_2", "us_3", "emea_2");
        wide.replicas = 4;
        wide.storage = storage;
        wide.placement = List.of();
        ClusterFixture cluster = LostSite.beforeLoss("2.10.27")
                .with("wide", wide)
                .killed("us_1", "us_2", "us_3")
                .leaderless();
        return LostSite.planned(
                LostSite.result(cluster, LostSite.RICH, new Scenario.Recover(new SiteName("us")), null));
    }

    private static Plan scaleUp(String storage) {
        var stream = new ClusterFixture.Stream("us_3");
        stream.replicas = 1;
        stream.storage = storage;
        stream.placement = List.of();
        stream.subjects = List.of("cache");
        stream.consumer = false;
        String text = Topologies.STRETCH.replace(
                "replicas: 3, placement: ha1 }\n",
                "replicas: 3, placement: ha1 }\n  - { name: cache, account: APP, subjects: [cache], storage: " + storage
                        + ", replicas: 3 }\n");
        return LostSite.planned(LostSite.result(
                ClusterFixture.healthy().with("cache", stream),
                Topologies.resolve(text),
                LostSite.change(List.of(), List.of()),
                null));
    }

    private static List<ManualScaleUp> findScaleUps(Plan plan) {
        return plan.steps().stream()
                .filter(step ->
                        EmptyLeaderRisk.findBackupCommand(step, plan.version()).isPresent())
                .map(step -> new ManualScaleUp(plan, step))
                .toList();
    }

    private static String runbook(Plan plan) {
        return ShellPlan.render(new PlanView(plan, "sha256:p", "plan.yaml"));
    }
}
