package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ServerState.Links;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.diagnosis.DecisionRule;
import io.stretchc.recovery.plan.diagnosis.ScenarioSelector;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster in which {@code us_3} runs with JetStream, and the meta leader does not list it. */
class NonMembersTest {
    private static final ServerName OUTSIDER = new ServerName("us_3");
    private static final Scenario.Converge NO_SERVER_CHANGES = LostSite.change(List.of(), List.of());

    private final ClusterFixture world =
            ClusterFixture.of(ClusterFixture.TOPOLOGY).withMetaMembers(5, "emea_1", "emea_2", "emea_3", "us_1", "us_2");

    NonMembersTest() {
        setUptime("emea_1", 12);
        setUptime("us_3", 12);
    }

    @Test
    void aServerThatNeverJoinedIsRestartedBeforeStreamsAreCreated() {
        var selector = new ScenarioSelector(
                input(), (input, scenario) -> prove(scenario), lost -> prove(NO_SERVER_CHANGES), Set.of());

        assertThat(selector.decide().rule()).isEqualTo(DecisionRule.TOPOLOGY_DIFFERS);
        assertThat(LostSite.planned(prove(NO_SERVER_CHANGES)).steps())
                .extracting(Step::id)
                .map(StepId::text)
                .startsWith("census", "restart-us_3")
                .anyMatch(id -> id.startsWith("create-"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "it may still join,                   2.10.27, 2,   2,  0",
        "the leader may have removed it,      2.10.27, 900, 90, 0",
        "it has data,                         2.10.27, 90,  90, 1",
        "this version joins without restarts, 2.10.22, 90,  90, 0"
    })
    void otherNonMembersAreNotRestarted(String reason, String version, int leaderUptime, int uptime, long bytes) {
        setUptime("emea_1", leaderUptime);
        setUptime("us_3", uptime);
        world.server("us_3").version = version;
        world.server("us_3").storage = bytes;

        assertRefused(NO_SERVER_CHANGES);
        assertRefused(LostSite.change(List.of(), List.of(OUTSIDER)));
    }

    /** A recommended failback plans this change, in order to list what it defers. */
    @Test
    void aChangeWithoutAServerThatRunsIsRefused() {
        assertRefused(NO_SERVER_CHANGES.withLostServers(List.of(OUTSIDER)));
    }

    @Test
    void anUpgradeIsRefused() {
        assertRefused(new Scenario.Upgrade(ServerVersion.parse("2.11.17").orElseThrow(), /* direct= */ false));
    }

    private void assertRefused(Scenario scenario) {
        assertThat(LostSite.refusedFor(Refusal.Reason.MEMBERS_UNCLEAR, prove(scenario))
                        .problem())
                .contains("`us_3` is running, but not in the meta group");
    }

    private void setUptime(String server, int seconds) {
        String now = Instant.parse("2026-01-01T00:00:00Z").plusSeconds(seconds).toString();
        world.server(server).links = new Links(now, List.of(), List.of(), null, null, 0, List.of());
    }

    private PlanResult prove(Scenario scenario) {
        return new PlanVerifier().verify(input(), Planner.plan(input(), scenario));
    }

    private PlanInput input() {
        return new PlanInput(ClusterFixture.TOPOLOGY, LostSite.SOURCE, world.snapshot(), "sha256:s", null);
    }
}
