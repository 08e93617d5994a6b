package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ServerHealth;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.Refusal.Reason;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Plans and advice for a stream that {@code us_2} has failed to load. */
class UnloadedPlanTest {
    private static final String VERSION = "2.12.15";
    private static final String ERROR = "stream assignment error: account requires max bytes (10113)";
    private static final ServerName FAILED = new ServerName("us_2");

    private final ClusterFixture world = ClusterFixture.healthy();

    @BeforeEach
    void failToLoad() {
        world.snapshot().servers().forEach(server -> world.server(server.name().text()).version = VERSION);
        world.stream("foo").messages.remove(FAILED.text());
        world.stream("foo").behind.add(FAILED.text());
        world.server(FAILED.text()).health = new ServerHealth(
                /* answered= */ true,
                List.of(new ServerHealth.Failure(
                        "APP", "foo", "", ERROR, /* stopped= */ false, /* unloaded= */ true, /* rejected= */ false)));
    }

    @Test
    void statusQuotesTheServerAndAdvisesGoingBack() {
        assertThat(world.status().toString()).contains(ERROR).doesNotContain("Wait for the replicas");
    }

    @Test
    void changeWithoutARestartIsRefusedWithTheError() {
        assertThat(plans().refusals(reloadOf(List.of()))).singleElement().satisfies(refusal -> {
            assertThat(refusal.reason()).isEqualTo(Reason.NOT_SERVED);
            assertThat(refusal.problem()).contains("`APP/foo`", ERROR);
        });
    }

    @Test
    void newConfigurationRestartsOnlyThatServer() {
        assertThat(restartsOf(reloadOf(List.of(new ServerName("us_1"), FAILED))))
                .containsExactly(FAILED);
    }

    @Test
    void otherVersionReachesThatServerFirst() {
        assertThat(restartsOf(upgradeTo("2.12.14"))).hasSize(6).startsWith(FAILED);
    }

    @Test
    void upgradeToTheVersionThatFailedIsRefused() {
        world.server("us_1").version = "2.12.14";

        assertThat(plans().refusals(upgradeTo(VERSION))).singleElement().satisfies(refusal -> {
            assertThat(refusal.reason()).isEqualTo(Reason.NOT_SERVED);
            assertThat(refusal.remedy()).contains("--upgrade-to 2.12.14");
        });
    }

    @Test
    void streamThatNeedsANewerApiLevelAllowsTheUpgradeBack() {
        var offline = new ClusterFixture.Stream("us_1");
        offline.leader = null;
        offline.members = List.of();
        offline.messages.clear();
        offline.consumer = false;
        offline.refused = "unsupported - required API level: 4, current API level: 3";
        world.with("fast", offline);

        assertThat(restartsOf(upgradeTo("2.14.11"))).hasSize(6);
    }

    private VerifiedPlans plans() {
        return VerifiedPlans.of(Topologies.STRETCH.replace("2.10.27", VERSION), world);
    }

    private List<ServerName> restartsOf(Scenario scenario) {
        return plans().plan(scenario).steps().stream()
                .flatMap(step -> step.action().restartedServers().stream())
                .toList();
    }

    private static Scenario reloadOf(List<ServerName> servers) {
        return new Scenario.Converge(servers, List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
    }

    private static Scenario upgradeTo(String version) {
        return new Scenario.Upgrade(ServerVersion.parse(version).orElseThrow(), /* direct= */ false);
    }
}
