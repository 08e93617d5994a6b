package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.cluster.status.checks.ConfigComparison;
import io.stretchc.cluster.status.checks.Expectation;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.warning.AvailabilityWarning;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.MetaCondition.ReportedOffline;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.ScaleStream;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests plans for streams with too few peers or too few servers, and for undeclared servers. */
class ScaledStreamsTest {
    private static final SiteName US = new SiteName("us");
    private static final Scenario UPGRADE =
            new Scenario.Upgrade(ServerVersion.parse("2.12.15").orElseThrow(), false);

    /** Returns the numbers of replicas to which a plan scales a stream, in order. */
    private static List<Integer> scalings(Plan plan, String stream) {
        return scaleActions(plan).stream()
                .filter(scale -> scale.stream().name().equals(stream))
                .map(ScaleStream::replicas)
                .toList();
    }

    private static List<ScaleStream> scaleActions(Plan plan) {
        return plan.steps().stream()
                .map(Step::action)
                .filter(ScaleStream.class::isInstance)
                .map(ScaleStream.class::cast)
                .toList();
    }

    private static ScaleStream scale(String stream, int replicas) {
        return new ScaleStream(new StreamId("APP", stream), replicas);
    }

    @Test
    void streamIsScaledToItsHoldersBeforeMembersAreRemoved() {
        Plan plan = LostSite.planned(
                LostSite.result(LostSite.five("2.10.27"), LostSite.RICH, new Scenario.Recover(US), null));

        assertThat(scalings(plan, "five")).containsExactly(2, 3);
        assertThat(LostSite.ids(plan)).containsSubsequence("scale-APP-five", "remove-us_1", "scale-APP-five~2");
        Step first = plan.steps().get(LostSite.ids(plan).indexOf("scale-APP-five"));
        assertThat(first.before())
                .contains(new ReportedOffline(
                        List.of(new ServerName("us_1"), new ServerName("us_2"), new ServerName("us_3"))));
    }

    /** A moving stream accepts no other placement (400/10124), so only scaling drops its lost peer. */
    @ParameterizedTest
    @ValueSource(strings = {"2.9.25", "2.10.27", "2.11.17"})
    void streamMovingOutOfLostSiteKeepsItsDestination(String version) {
        ClusterFixture world = LostSite.of(version);
        var one = new ClusterFixture.Stream("emea_2", "us_2");
        one.replicas = 1;
        one.placement = List.of("dc:2");
        world.with("one", one).killed("us_1", "us_2", "us_3").leaderless();

        Plan plan = LostSite.planned(LostSite.result(world, LostSite.RICH, new Scenario.Recover(US), null));

        assertThat(scalings(plan, "one")).containsExactly(2, 1);
        assertThat(Simulator.prove(World.of(world.snapshot(), LostSite.RICH), plan)
                        .violations())
                .isEmpty();
    }

    /** An evacuated site has lost the other one, to which its streams were going, and is closed to streams itself. */
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.14.10", "2.15.3"})
    void siteBeingEvacuatedTakesOverWhenOtherSiteIsLost(String version) {
        ClusterFixture world = LostSite.of(version);
        var one = new ClusterFixture.Stream("emea_2", "us_2");
        one.replicas = 1;
        one.leader = null;
        one.placement = List.of("dc:1");
        world.with("one", one).killed("us_1", "us_2", "us_3").leaderless();
        for (String name : List.of("emea_1", "emea_2", "emea_3")) {
            ClusterFixture.Server server = world.server(name);
            server.tags =
                    Stream.concat(server.tags.stream(), Stream.of("!jetstream")).toList();
        }

        Plan plan = LostSite.planned(LostSite.result(world, LostSite.RICH, new Scenario.Recover(US), null));

        assertThat(Simulator.prove(World.of(world.snapshot(), LostSite.RICH), plan)
                        .violations())
                .isEmpty();
    }

    @Test
    void drainedServerStaysDrainedWhileOthersCanTakeStreams() {
        ClusterFixture world = LostSite.of("2.10.27");
        ClusterFixture.Server relieved = world.server("emea_1");
        relieved.tags =
                Stream.concat(relieved.tags.stream(), Stream.of("!jetstream")).toList();

        Plan plan = LostSite.planned(LostSite.result(world, LostSite.RICH, new Scenario.Recover(US), null));

        assertThat(LostSite.ids(plan)).noneMatch(id -> id.startsWith("retag-"));
    }

    /** The lost arbiter counts like the servers of its site, and is removed when they are back. */
    @ParameterizedTest
    @ValueSource(strings = {"2.12.15", "2.14.10"})
    void lostArbiterHasStandInUntilSiteIsBack(String version) {
        ResolvedTopology topology = Topologies.resolve(LostSite.TEXT.replace(
                "  - { for: us_3,",
                "  - { for: us_4, ports: { client: 4240, cluster: 4260, monitor: 8240 } }\n      - { for: us_3,"));
        ClusterFixture lost = LostSite.beforeLoss(version)
                .joined("us_4")
                .killed("us_1", "us_2", "us_3", "us_4")
                .leaderless();
        Plan recover = LostSite.planned(LostSite.result(lost, topology, new Scenario.Recover(US), null));
        assertThat(LostSite.ids(recover)).contains("start-us_4");
        var after = AfterRecovery.after(World.of(lost.snapshot(), topology), recover);
        ClusterSnapshot seen = AfterRecovery.observe(after);

        Plan back = LostSite.planned(Planner.plan(
                new PlanInput(topology, LostSite.SOURCE, seen, "sha256:s", null), new Scenario.Restore(US, true)));

        assertThat(LostSite.ids(back)).containsSubsequence("start-us_1", "remove-us_4", "stop-us_4");
        assertThat(Simulator.prove(World.of(seen, topology), back).violations()).isEmpty();
    }

    @Test
    void scaledDownStreamIsScaledBackByRestore() {
        ClusterFixture world = StalePeerFixtures.removed("2.10.27", "us_1", "us_2", "us_3");
        world.stream("foo").replicas = 1;

        Plan plan = LostSite.planned(LostSite.result(world, LostSite.RICH, new Scenario.Restore(US), null));

        assertThat(scaleActions(plan)).containsExactly(scale("foo", 2), scale("foo", 3));
    }

    /** The earlier plan recorded the number of replicas in the stream's metadata, because no topology declares it. */
    @Test
    void undeclaredStreamIsReportedUntilItsReplicasAreRestored() {
        var bar = new ClusterFixture.Stream("emea_1", "us_1");
        bar.replicas = 2;
        bar.more =
                ",\"metadata\":{\"stretchc.former_replicas\":\"3\",\"stretchc.given_replicas\":\"2\"},\"num_replicas\":2";
        ClusterFixture world = ClusterFixture.healthy().with("bar", bar);

        assertThat(Expectation.FULLY_CONVERGED.describeViolations(
                        new CheckContext(LostSite.RICH, world.snapshot(), null, null, ConfigComparison.UNKNOWN)))
                .singleElement()
                .asString()
                .containsSubsequence("IV205", "APP/bar", " 3 ", " 2 ", "`stretchc plan");
        Plan plan =
                LostSite.planned(LostSite.result(world, LostSite.RICH, LostSite.change(List.of(), List.of()), null));
        assertThat(scaleActions(plan)).containsExactly(scale("bar", 3));
        assertThat(Simulator.prove(World.of(world.snapshot(), LostSite.RICH), plan)
                        .violations())
                .isEmpty();
    }

    @Test
    void manualScaleCommandRecordsFormerReplicas() {
        ClusterFixture world = LostSite.five("2.10.27");
        world.stream("five").more = ",\"num_replicas\":5";
        PlanResult result = LostSite.result(world, LostSite.RICH, new Scenario.Recover(US), null);
        Plan plan = LostSite.planned(result);

        assertThat(plan.steps()
                        .get(LostSite.ids(plan).indexOf("scale-APP-five~2"))
                        .byHand()
                        .commands())
                .singleElement()
                .asString()
                .contains("--replicas=3 --metadata=stretchc.former_replicas=5 --metadata=stretchc.given_replicas=3");
        assertThat(Warnings.texts(result, AvailabilityWarning.StreamScaledDown.class))
                .anySatisfy(text -> assertThat(text).containsSubsequence("`APP/five`", "5", "3"));
    }

    /** From 2.15 on its missing replicas come by themselves, and one of them is to lead. */
    @Test
    void leaderMovesHomeToReplicasThatAreInitiallyMissing() {
        ClusterFixture world = StalePeerFixtures.removed("2.15.3", "us_1", "us_2", "us_3");
        world.stream("foo").members.add("emea_2");
        world.stream("foo").messages.put("emea_2", 5L);
        ResolvedTopology topology =
                Topologies.resolve(Topologies.STRETCH.replace("preferred_site: emea", "preferred_site: us"));

        Plan plan = LostSite.planned(LostSite.result(world, topology, new Scenario.Restore(US), null));

        assertThat(LostSite.ids(plan)).containsSubsequence("await-APP-foo", "lead-APP-foo", "verify");
    }

    @Test
    void missingReplicaIsRestoredByScaling() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").members.remove("us_2");
        world.stream("foo").messages.remove("us_2");

        Plan plan =
                LostSite.planned(LostSite.result(world, LostSite.RICH, new Scenario.Fallback(List.of(), false), null));

        assertThat(scaleActions(plan)).containsExactly(scale("foo", 2), scale("foo", 3));
    }

    /** Half of the servers was taken away without being removed, and the new topology does not have them. */
    @Test
    void undeclaredServersCanBeDeclaredLost() {
        int us = Topologies.STRETCH.indexOf("  - name: us\n");
        int emea = Topologies.STRETCH.indexOf("  - name: emea\n");
        ResolvedTopology left =
                Topologies.resolve(Topologies.STRETCH.substring(0, us) + Topologies.STRETCH.substring(emea));
        var gone = new SiteName("us_1,us_2,us_3");

        PlanResult result = LostSite.result(
                LostSite.of("2.10.27"), FailureScope.regroup(left, gone), new Scenario.Recover(gone), null);

        assertThat(LostSite.ids(LostSite.planned(result))).contains("remove-us_1", "remove-us_2", "remove-us_3");
    }

    @Test
    void nameUnknownToTopologyAndClusterIsRefused() {
        var wrong = new SiteName("uss");

        PlanResult result = LostSite.result(
                LostSite.of("2.15.3"), FailureScope.regroup(LostSite.RICH, wrong), new Scenario.Recover(wrong), null);

        assertThat(LostSite.refused(result)).extracting(Refusal::reason).containsExactly(Refusal.Reason.UNKNOWN_SITE);
    }

    /** A stream with two replicas needs both to accept writes. */
    @Test
    void twoReplicaStreamHasThirdDuringRestarts() {
        ClusterFixture world = two();

        for (Scenario scenario : List.of(LostSite.change(List.of(), List.of(new ServerName("us_1"))), UPGRADE)) {
            Plan plan = LostSite.planned(LostSite.result(world, ClusterFixture.TOPOLOGY, scenario, null));

            assertThat(scaleActions(plan)).containsExactly(scale("two", 3), scale("two", 2));
            assertThat(Simulator.prove(World.of(world.snapshot(), ClusterFixture.TOPOLOGY), plan)
                            .violations())
                    .isEmpty();
        }
    }

    @Test
    void restartIsRefusedIfNoServerCanTakeThirdReplica() {
        ClusterFixture world = two();
        world.stream("two").placement = List.of("none:1");

        assertThat(LostSite.refusedFor(
                                Refusal.Reason.NO_THIRD_REPLICA,
                                LostSite.result(world, ClusterFixture.TOPOLOGY, UPGRADE, null))
                        .problem())
                .contains("`APP/two`");
    }

    /** The dead members still count for the quorum, so the meta group needs all remaining ones. */
    @Test
    void restartIsRefusedBesideDeadUndeclaredMembers() {
        ClusterFixture world = ClusterFixture.healthy().killed("emea_3", "us_3");
        ResolvedTopology without = Topologies.resolve(Topologies.STRETCH
                .lines()
                .filter(l -> !l.matches(".*name: (emea|us)_3[ ,}].*"))
                .collect(Collectors.joining("\n")));

        assertThat(LostSite.refused(LostSite.result(world, without, UPGRADE, null)))
                .extracting(Refusal::reason)
                .contains(Refusal.Reason.SURVIVORS_MISSING);
    }

    private static ClusterFixture two() {
        var two = new ClusterFixture.Stream("emea_1", "us_1");
        two.replicas = 2;
        return ClusterFixture.healthy().with("two", two);
    }
}
