package io.stretchc.recovery.plan.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.AfterRecovery;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.UnreachableServerFixtures;
import io.stretchc.recovery.plan.Warnings;
import io.stretchc.recovery.plan.warning.VersionWarning;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.UpgradeServer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollbackPlanTest {
    @ParameterizedTest
    @CsvSource({
        "2.15.4, 2.15.1, 2.15.1",
        "2.15.4, 2.14.11, 2.14.11",
        "2.15.4, 2.14.2, 2.14.11 2.14.2",
        "2.14.11, 2.12.15, 2.12.15",
        "2.12.15, 2.11.4, 2.11.17 2.11.4",
        "2.11.17, 2.10.27, 2.10.27"
    })
    void rollbackTakesEveryServerThroughMeasuredVersions(String from, String to, String rounds) {
        World start = UnreachableServerFixtures.world(from);

        Plan plan = LostSite.planned(UnreachableServerFixtures.result(start, rollback(to)));

        assertThat(Simulator.prove(start, plan).violations()).isEmpty();
        assertThat(restarts(plan).map(restart -> restart.to().toString()).distinct())
                .containsExactly(rounds.split(" ", -1));
        assertThat(AfterRecovery.after(start, plan).nodes().values())
                .allSatisfy(node -> assertThat(node.version()).hasToString(to));
    }

    @Test
    void firstServerWithTheOlderVersionLeadsTheMetaGroup() {
        Plan plan = LostSite.planned(plan(running("2.15.4"), "2.14.11"));

        ServerName first = restarts(plan).findFirst().orElseThrow().server();
        assertThat(plan.steps().stream().map(step -> step.id().text()))
                .containsSequence("upgrade-" + first + "-2.14.11", "lead-meta-" + first + "-2.14.11");
    }

    @Test
    void interruptedUpgradeIsUndone() {
        ClusterFixture cluster = running("2.12.15");
        cluster.server("us_2").version = "2.14.11";

        assertThat(restarts(LostSite.planned(plan(cluster, "2.12.15"))))
                .extracting(restart -> restart.server().text())
                .containsExactly("us_2");
    }

    @ParameterizedTest
    @CsvSource({"2.15.4, 2.12.15", "2.14.11, 2.11.17", "2.10.27, 2.9.25", "2.16.0, 2.15.4"})
    void unmeasuredRollbackIsRefused(String from, String to) {
        assertThat(LostSite.refusedFor(Reason.DOWNGRADE, plan(running(from), to))
                        .problem())
                .contains(from, to);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2.14.11 | 2.12.15 | "allow_batched":true                             | allow_batched
            2.14.11 | 2.12.15 | "sources":[{"name":"A","consumer":{"name":"c"}}] | sources.consumer
            2.12.15 | 2.12.4  | "metadata":{"_nats.req.level":"3"}               | API level 3
            2.11.17 | 2.10.27 | "subject_delete_marker_ttl":1000000000           | subject_delete_marker_ttl
            """)
    void streamThatNeedsTheNewerVersionIsNamed(String from, String to, String setting, String named) {
        ClusterFixture cluster = running(from);
        cluster.stream("foo").more = "," + setting;

        assertThat(LostSite.refusedFor(Reason.DOWNGRADE, plan(cluster, to)).problem())
                .contains("`APP/foo`", named);
    }

    @Test
    void consumerWithANewerValueIsNamed() {
        ClusterFixture cluster = running("2.12.15");
        cluster.stream("foo").consumerConfig = "{\"priority_policy\":\"prioritized\"}";

        assertThat(LostSite.refusedFor(Reason.DOWNGRADE, plan(cluster, "2.11.17"))
                        .problem())
                .contains("consumer `APP/foo/", "prioritized");
    }

    @Test
    void unusedSettingsAllowARollbackThatWarnsOfItsEffects() {
        ClusterFixture cluster = running("2.14.11");
        cluster.stream("foo").more = ",\"allow_batched\":false,\"max_msgs_per_subject\":1";

        assertThat(Warnings.kinds(plan(cluster, "2.12.15")))
                .contains(
                        VersionWarning.ResetCrashesOlderServers.class,
                        VersionWarning.OverwrittenMessagesMayReturn.class);
        assertThat(Warnings.kinds(plan(cluster, "2.14.10")))
                .doesNotContain(
                        VersionWarning.ResetCrashesOlderServers.class,
                        VersionWarning.OverwrittenMessagesMayReturn.class);
    }

    private static ClusterFixture running(String version) {
        var cluster = ClusterFixture.healthy();
        cluster.snapshot()
                .servers()
                .forEach(server -> cluster.server(server.name().text()).version = version);
        return cluster;
    }

    private static PlanResult plan(ClusterFixture cluster, String to) {
        var input = new PlanInput(
                ClusterFixture.TOPOLOGY,
                new Plan.Source("stretch.yaml", "sha256:0"),
                cluster.snapshot(),
                "sha256:0",
                null);
        return Planner.plan(input, rollback(to));
    }

    private static Scenario rollback(String to) {
        return new Scenario.Upgrade(ServerVersion.parse(to).orElseThrow(), /* direct= */ false);
    }

    private static Stream<UpgradeServer> restarts(Plan plan) {
        return plan.steps().stream()
                .map(Step::action)
                .filter(UpgradeServer.class::isInstance)
                .map(UpgradeServer.class::cast);
    }
}
