package io.stretchc.recovery.plan.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.EnlargedGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.StalePeerFixtures;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.AwaitStream;
import io.stretchc.recovery.steps.StreamCondition.StreamCurrent;
import io.stretchc.recovery.steps.StreamCondition.StreamFullyReplicated;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the removal of stale peers, and which servers do not count as stale. */
class PurgeTest {
    private static final List<String> ALL = List.of("emea_1", "emea_2", "emea_3", "us_1", "us_2", "us_3");
    private static final Scenario PURGE = new Scenario.Purge();

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.12.15", "2.14.0", "2.14.5", "2.15.1"})
    void purgeCleansStreamsThenMetaGroupThenStopsStandbys(String version) {
        Plan plan = StalePeerFixtures.purge(version);

        assertThat(LostSite.ids(plan))
                .containsExactly(
                        "census",
                        "remap-APP-foo",
                        "await-APP-foo",
                        "remove-peer-AbCdEfGh",
                        "lead-meta-away",
                        "remove-us_9",
                        "remove-emea_4",
                        "stop-emea_4",
                        "lead-APP-foo",
                        "lead-meta",
                        "verify");
        proved(plan, StalePeerFixtures.traces(version));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.5"})
    void unnamedPeerLeavesByMemberRemovalIfVersionRejectsPeerIds(String version) {
        Plan plan = LostSite.planned(plan(nameless(version)));

        assertThat(LostSite.ids(plan))
                .containsExactly(
                        "census", "remove-peer-AbCdEfGh", "await-APP-foo", "lead-APP-foo", "lead-meta", "verify");
        proved(plan, nameless(version));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.12.8", "2.12.15", "2.14.0", "2.15.1"})
    void unnamedPeerLeavesStreamFirstIfVersionAcceptsPeerIds(String version) {
        Plan plan = LostSite.planned(plan(nameless(version)));

        assertThat(LostSite.ids(plan))
                .containsExactly(
                        "census",
                        "remap-APP-foo",
                        "await-APP-foo",
                        "remove-peer-AbCdEfGh",
                        "lead-APP-foo",
                        "lead-meta",
                        "verify");
        proved(plan, nameless(version));
    }

    @Test
    void streamWithoutLeaderIsPurgedOnlyIfItsGroupCountsAFormerPeer() {
        ClusterFixture world = StalePeerFixtures.traces("2.12.15");
        world.stream("foo").leader = null;
        assertThat(LostSite.refused(plan(world))).extracting(Refusal::reason).contains(Reason.UNFINISHED);

        world.stream("foo").enlargedGroups = List.of(new EnlargedGroup("", 4));
        Plan plan = LostSite.planned(plan(world));

        assertThat(LostSite.ids(plan)).startsWith("census", "remap-APP-foo", "await-APP-foo");
        proved(plan, world);
    }

    @Test
    void unnamedPeerOutsideMetaGroupNeedsDetour() {
        ClusterFixture world = nameless("2.10.27").withMetaMembers(6, ALL.toArray(String[]::new));
        Plan plan = LostSite.planned(plan(world));

        assertThat(LostSite.ids(plan))
                .containsExactly(
                        "census",
                        "move-APP-foo",
                        "await-APP-foo",
                        "move-APP-foo~2",
                        "await-APP-foo~2",
                        "lead-APP-foo",
                        "lead-meta",
                        "verify");
        proved(plan, world);
    }

    /** A peer without a known name is a member and has a replica of {@code foo}. */
    private static ClusterFixture nameless(String version) {
        ClusterFixture world = ClusterFixture.healthy();
        ALL.forEach(s -> world.server(s).version = version);
        var members = new ArrayList<>(ALL);
        members.add("(AbCdEfGh)");
        world.withMetaMembers(7, members.toArray(String[]::new));
        ClusterFixture.Stream foo = world.stream("foo");
        foo.members.remove("us_1");
        foo.messages.remove("us_1");
        foo.members.add("(AbCdEfGh)");
        foo.behind.add("(AbCdEfGh)");
        return world;
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.15", "2.14.5", "2.15.1"})
    void twoDeadPeersLeaveStreamOneAtATime(String version) {
        ClusterFixture world = five(version).offline("us_8", "us_9");
        Plan plan = LostSite.planned(plan(world));

        assertThat(LostSite.ids(plan))
                .containsSubsequence(
                        "remap-APP-foo",
                        "await-APP-foo",
                        "remap-APP-foo~2",
                        "await-APP-foo~2",
                        "remove-us_8",
                        "remove-us_9");
        var four = new StreamCurrent(new StreamId("APP", "foo"), 4, 5);
        assertThat(step(plan, "await-APP-foo").action()).isEqualTo(new AwaitStream(new StreamId("APP", "foo"), 5, 1));
        assertThat(step(plan, "await-APP-foo").after()).contains(four);
        assertThat(step(plan, "remap-APP-foo~2").before()).contains(four);
        assertThat(step(plan, "await-APP-foo~2").after())
                .contains(new StreamFullyReplicated(new StreamId("APP", "foo"), 5, 5));
        proved(plan, world);
    }

    @Test
    void purgeIsRefusedWhileDeadPeerCouldBeChosenAgain() {
        assertThat(LostSite.refused(plan(five("2.15.1").offline("us_8"))))
                .extracting(Refusal::reason)
                .containsExactly(Reason.DEAD_PEER_COUNTS_AS_ALIVE);
    }

    @Test
    void deadPeerLeavesBeforeReachablePeer() {
        ClusterFixture world = five("2.10.27").offline("us_8", "us_9");
        world.joined("us_2.1");
        ClusterFixture.Stream foo = world.stream("foo");
        foo.members.add("us_2.1");
        foo.members.remove("us_2");
        foo.messages.remove("us_2");
        foo.messages.put("us_2.1", 5L);
        Plan plan = LostSite.planned(plan(world));

        assertThat(plan.steps().stream()
                        .flatMap(s -> Stream.ofNullable(s.action().removedStreamPeer()))
                        .map(Peer::label))
                .containsExactly("us_8", "us_9", "us_2.1");
        proved(plan, world);
    }

    /** Of the five replicas of {@code foo} two are on dead servers that the topology does not have. */
    private static ClusterFixture five(String version) {
        ClusterFixture world = ClusterFixture.healthy();
        ALL.forEach(s -> world.server(s).version = version);
        var members = new ArrayList<>(ALL);
        members.addAll(List.of("us_8", "us_9"));
        world.withMetaMembers(8, members.toArray(String[]::new));
        var foo = new ClusterFixture.Stream("emea_1", "us_1", "us_2");
        foo.replicas = 5;
        foo.placement = List.of();
        foo.members.addAll(List.of("us_8", "us_9"));
        foo.behind.addAll(List.of("us_8", "us_9"));
        return world.with("foo", foo);
    }

    private static Step step(Plan plan, String id) {
        return plan.steps().stream()
                .filter(s -> s.id().text().equals(id))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void healthyClusterHasNothingToPurge() {
        assertThat(plan(ClusterFixture.healthy())).isInstanceOf(PlanResult.NothingToDo.class);
    }

    @Test
    void serverRemovedWhileRunningIsStopped() {
        ClusterFixture world = ClusterFixture.healthy().started("us_9");
        world.server("us_9").jetstream = ServerState.JetStream.DISABLED;
        Plan plan = LostSite.planned(plan(world));

        assertThat(LostSite.ids(plan)).containsExactly("census", "stop-us_9", "lead-meta", "verify");
        proved(plan, world);
    }

    @Test
    void activeUndeclaredMemberIsNotPurged() {
        assertThat(LostSite.refused(plan(ClusterFixture.healthy().joined("us_9"))))
                .extracting(Refusal::reason)
                .containsExactly(Reason.UNDECLARED_SERVER);
    }

    @Test
    void replacementBesideItsOriginalIsRemovedEvenIfItMayLead() {
        ClusterFixture world = ClusterFixture.healthy().joined("us_2.1");
        Plan plan = LostSite.planned(plan(world));

        assertThat(LostSite.ids(plan)).contains("lead-meta-away", "remove-us_2.1");
        proved(plan, world);
    }

    @Test
    void arbiterIsNotPurgedWhileServerIsDown() {
        assertThat(LostSite.refused(
                        plan(ClusterFixture.healthy().joined("emea_4").killed("us_3"))))
                .extracting(Refusal::reason)
                .contains(Reason.UNFINISHED);
    }

    @Test
    void streamWithoutOtherCandidateKeepsStalePeer() {
        ClusterFixture world = StalePeerFixtures.traces("2.10.27");
        world.stream("foo").placement = List.of("ha:9");
        assertThat(LostSite.refused(plan(world))).extracting(Refusal::reason).contains(Reason.TOO_FEW_SERVERS);
    }

    private static PlanResult plan(ClusterFixture world) {
        return LostSite.result(world, LostSite.RICH, PURGE, null);
    }

    private static void proved(Plan plan, ClusterFixture world) {
        var proof = Simulator.prove(World.of(world.snapshot(), LostSite.RICH), plan);

        assertThat(proof.violations()).as("%s", LostSite.ids(plan)).isEmpty();
    }

    @Test
    void singleReplicaConsumerThatMayBeResetIsReported() {
        ClusterFixture world = StalePeerFixtures.arbiterWithReplica("2.12.15");
        world.stream("foo").consumerReplicas = 1;
        world.stream("foo").consumerMembers = List.of("us_1");

        assertThat(LostSite.planned(plan(world)).consumers()).singleElement().satisfies(loss -> {
            assertThat(loss.outcome()).isEqualTo(ConsumerLoss.Outcome.LOST);
            assertThat(loss.reason()).contains("`nats consumer edit --replicas=2 foo dur`");
        });
    }
}
