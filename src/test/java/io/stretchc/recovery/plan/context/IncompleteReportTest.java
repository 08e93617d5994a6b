package io.stretchc.recovery.plan.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The only replica of a stream is on a server that runs, but has not reported it. */
class IncompleteReportTest {
    private static final List<ServerName> OTHER_SERVER = List.of(new ServerName("emea_1"));

    static List<Scenario> scenarios() {
        return List.of(
                LostSite.change(OTHER_SERVER, List.of()),
                LostSite.change(List.of(), OTHER_SERVER),
                new Scenario.Upgrade(ServerVersion.parse("2.11.17").orElseThrow(), /* direct= */ false),
                new Scenario.Evacuate(OTHER_SERVER),
                new Scenario.Purge(),
                new Scenario.Refill(),
                new Scenario.Home(),
                new Scenario.Rebalance(),
                new Scenario.Restore(new SiteName("emea"), /* sameNames= */ false));
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void noPlanTakesTheStreamForLostIfItsServerOnlyRespondsToThePing(Scenario scenario) {
        assertRefused(cluster().withoutJszReply("us_3"), scenario);
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void noPlanTakesTheStreamForLostIfOnlyTheMetaLeaderHearsItsServer(Scenario scenario) {
        assertRefused(cluster().killed("us_3").lastHeartbeat(Duration.ofMillis(100)), scenario);
    }

    @Test
    void noFailoverTakesTheStreamForLost() {
        ClusterFixture world =
                cluster().killed("emea_1", "emea_2", "emea_3").leaderless().withoutJszReply("us_3");

        assertRefused(world, new Scenario.Recover(new SiteName("emea")));
    }

    private static ClusterFixture cluster() {
        var single = new ClusterFixture.Stream("us_3");
        single.replicas = 1;
        return ClusterFixture.healthy().with("single", single);
    }

    private static void assertRefused(ClusterFixture world, Scenario scenario) {
        assertThat(LostSite.refused(LostSite.result(world, ClusterFixture.TOPOLOGY, scenario, null)))
                .extracting(Refusal::reason)
                .containsOnly(Refusal.Reason.MEMBERS_UNCLEAR);
    }
}
