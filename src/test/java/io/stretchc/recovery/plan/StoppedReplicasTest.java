package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Plans for the stream {@code foo}, whose replicas on some of its servers have stopped after a write error. */
final class StoppedReplicasTest {

    private static final Scenario REPAIR = new Scenario.Refill();
    private static final Scenario UPGRADE =
            new Scenario.Upgrade(ServerVersion.parse("2.11.17").orElseThrow(), /* direct= */ false);
    private static final StreamId FOO = new StreamId("APP", "foo");
    private static final List<String> PEERS = List.of("emea_1", "us_1", "us_2");

    private final ClusterFixture world = ClusterFixture.healthy();

    static Stream<Arguments> stoppedServersAndSequences() {
        return Stream.of(List.of("us_2"), List.of("us_1", "us_2"), List.of("emea_1", "us_1"), PEERS)
                .flatMap(stopped -> Stream.of(3L, 5L, 9L).map(sequence -> Arguments.of(stopped, sequence)));
    }

    @ParameterizedTest
    @MethodSource("stoppedServersAndSequences")
    void serversRestartAfterAnErrorOfTheStoreAlsoWithoutALeader(List<String> stopped, long sequence) {
        loseLeader();
        for (String server : stopped) {
            world.stopped("foo", server).stream("foo").messages.put(server, sequence);
        }

        assertThat(restartsOf(VerifiedPlans.of(world).plan(REPAIR))).containsExactlyInAnyOrderElementsOf(stopped);
    }

    @Test
    void aServerRestartsAlsoIfAnotherFollowerLags() {
        world.stopped("foo", "us_1").stream("foo").behind.add("us_2");
        world.stream("foo").messages.putAll(Map.of("us_1", 4L, "us_2", 3L));

        assertThat(restartsOf(VerifiedPlans.of(world).plan(REPAIR))).containsExactly("us_1");
    }

    @Test
    void aRejectedMessageThatTheLeaderHasStoredIsRepairedByARestart() {
        world.rejecting("foo", "us_1").stream("foo").messages.put("us_1", 4L);

        assertThat(restartsOf(VerifiedPlans.of(world).plan(REPAIR))).containsExactly("us_1");
    }

    @Test
    void theRepairOfAHaltedStreamBeginsWithTheReplicaThatLags() {
        haltOn("emea_1", "us_1");
        world.stream("foo").messages.put("us_2", 3L);

        assertThat(VerifiedPlans.of(world).refusals(REPAIR)).singleElement().satisfies(refusal -> {
            assertThat(refusal.reason()).isEqualTo(Reason.STREAM_HALTED);
            assertThat(refusal.remedy())
                    .contains("`us_2`, `emea_1`, `us_1` in this order", "`us_2` lacks", "from `emea_1`");
        });
    }

    @Test
    void noStoreIsTouchedWhileAPeerIsUnreachable() {
        haltOn("emea_1", "us_1");
        world.killed("us_2");

        assertThat(world.status().toString()).contains("Start `us_2`").doesNotContain("_js_");
    }

    @Test
    void statusNamesTheHeaderAndNoDisk() {
        haltOn("emea_1", "us_1", "us_2");

        assertThat(world.status().toString())
                .contains("Nats-Expected-Last-Msg-Id", "_js_")
                .doesNotContain("disk", "Wait for the replicas");
    }

    @Test
    void anUpgradeNamesAHaltedStreamAndHasNoStepForIt() {
        haltOn("emea_1", "us_1");

        assertLeavesTheStream(VerifiedPlans.of(world).plan(UPGRADE));
    }

    @Test
    void noPlanRestartsAllServersOfAHaltedMemoryStream() {
        haltOn("emea_1", "us_1");
        world.stream("foo").storage = "memory";

        assertThat(VerifiedPlans.of(world).refusals(UPGRADE))
                .extracting(Refusal::reason)
                .containsExactly(Reason.LAST_REPLICA_AT_RISK);
    }

    @Test
    void aFailoverLeavesAHaltedStream() {
        haltOn("emea_1", "us_1");
        world.killed("us_2");

        assertLeavesTheStream(
                VerifiedPlans.of(Topologies.STRETCH, world).plan(new Scenario.Recover(new SiteName("us_2"))));
    }

    @Test
    void aFailoverListsAndSavesAHaltedStreamThatLosesItsQuorum() {
        haltOn("emea_1");
        world.killed("us_1", "us_2", "us_3").leaderless();

        Plan plan = VerifiedPlans.of(Topologies.STRETCH, world).plan(new Scenario.Recover(new SiteName("us")));

        assertThat(plan.steps())
                .flatMap(step -> step.action().serversToCopy())
                .containsExactly(new ServerName("emea_1"));
        assertThat(plan.losses())
                .filteredOn(loss -> loss.id().equals(FOO))
                .extracting(LossEntry::impact)
                .containsExactly(LossEntry.Impact.ONE_COPY_ALIVE);
    }

    @Test
    void aFailbackLeavesAHaltedStream() {
        haltOn("emea_1", "us_1", "us_2");

        assertLeavesTheStream(failOverWithStandIns().plan(new Scenario.Restore(new SiteName("us"))));
    }

    @Test
    void aFailbackIsRefusedIfOnlyStandInsHaveAllMessages() {
        haltOn("us_1", "us_2");
        world.stream("foo").messages.put("emea_1", 3L);

        assertThat(failOverWithStandIns().refusals(new Scenario.Restore(new SiteName("us"))))
                .extracting(Refusal::reason)
                .containsExactly(Reason.LAST_REPLICA_AT_RISK);
    }

    private VerifiedPlans failOverWithStandIns() {
        var cluster = LostSite.RICH.backbone();
        cluster.standbys(Role.STAND_IN)
                .forEach(standIn -> world.server(standIn.name().text()).tags = standIn.tags());
        cluster.servers().forEach(server -> world.server(server.name().text()).version = "2.12.15");
        return VerifiedPlans.of(LostSite.TEXT, world);
    }

    private void haltOn(String... servers) {
        loseLeader();
        Stream.of(servers).forEach(server -> world.rejecting("foo", server));
    }

    private void loseLeader() {
        world.stream("foo").leader = null;
        world.stream("foo").behind.addAll(PEERS);
    }

    private static void assertLeavesTheStream(Plan plan) {
        assertThat(plan.streamsLeftToOwners()).isEqualTo(Map.of(FOO, OwnerTask.State.UNAVAILABLE));
        assertThat(plan.steps()).noneMatch(step -> FOO.equals(step.action().stream()));
    }

    private static List<String> restartsOf(Plan plan) {
        return plan.steps().stream()
                .flatMap(step -> step.action().restartedServers().stream())
                .map(ServerName::text)
                .toList();
    }
}
