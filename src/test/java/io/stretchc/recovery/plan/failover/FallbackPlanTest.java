package io.stretchc.recovery.plan.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.AfterRecovery;
import io.stretchc.recovery.plan.GoldenSections;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.UnreachableServerFixtures;
import io.stretchc.recovery.plan.Warnings;
import io.stretchc.recovery.plan.warning.PlacementWarning;
import io.stretchc.recovery.simulate.Proof;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.simulate.Worlds;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests fallbacks, moving home and replacements on a cluster with one unreachable server. */
class FallbackPlanTest {
    private static final GoldenSections GOLDEN = new GoldenSections("fallback");
    private static final Scenario FALLBACK = new Scenario.Fallback(List.of(), false);
    private static final Scenario UNDO = new Scenario.Fallback(List.of(), true);

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.15", "2.15.1"})
    void thirdReplicaComesFromFirstFallback(String version) {
        PlanResult result =
                UnreachableServerFixtures.result(UnreachableServerFixtures.world(version, "us_2"), FALLBACK);
        Plan plan = LostSite.planned(result);

        assertThat(LostSite.ids(plan))
                .containsExactly("census", "retag-us_3", "remap-APP-foo", "await-APP-foo", "verify");
        assertThat(plan.steps().get(1).action())
                .isEqualTo(new RetagServer(new ServerName("us_3"), List.of("unique:us_3", "dc:1", "ha:2", "ha:1")));
        GOLDEN.assertMatches(
                "reason of a replacement with temporary tags",
                plan.steps().get(2).reason());
        assertThat(plan.pointOfNoReturn()).isNull();
        assertThat(Warnings.only(result, PlacementWarning.TemporaryTagsAdded.class))
                .contains("`us_3`", "`ha:1`");
        proven(UnreachableServerFixtures.world(version, "us_2"), plan);
    }

    @Test
    void fallbackNeverPutsAllReplicasInOneSite() {
        Plan plan = LostSite.planned(
                UnreachableServerFixtures.result(UnreachableServerFixtures.world("2.10.27", "emea_1"), FALLBACK));

        assertThat(LostSite.ids(plan)).contains("retag-emea_2").doesNotContain("retag-us_3");
    }

    @Test
    void streamWaitsIfNoServerCanGetTemporaryTag() {
        var topology = Topologies.resolve(UnreachableServerFixtures.text("[us]"));
        World world = UnreachableServerFixtures.world("2.10.27", "emea_1");

        PlanResult result = UnreachableServerFixtures.result(world, topology, FALLBACK);

        GOLDEN.assertMatches("nothing to do because every fallback costs a site", LostSite.nothingToDo(result));
    }

    @Test
    void fallbackLeavesStreamWithoutQuorumAlone() {
        PlanResult result =
                UnreachableServerFixtures.result(UnreachableServerFixtures.world("2.10.27", "us_1", "us_2"), FALLBACK);

        GOLDEN.assertMatches("nothing to do because the stream has no quorum", LostSite.nothingToDo(result));
    }

    @Test
    void fallbackIsRefusedIfEntireSiteIsDown() {
        PlanResult result = UnreachableServerFixtures.result(
                UnreachableServerFixtures.world("2.10.27", "us_1", "us_2", "us_3"), FALLBACK);

        assertThat(LostSite.refused(result)).anyMatch(r -> r.reason() == Refusal.Reason.SITE_UNREACHABLE);
    }

    /** Removed while it ran: it answers, and its JetStream is off. */
    private static World switchedOff(World world, String name) {
        var nodes = new java.util.TreeMap<>(world.nodes());
        nodes.computeIfPresent(
                new ServerName(name),
                (k, n) -> new io.stretchc.recovery.simulate.Node(
                        k,
                        n.site(),
                        n.version(),
                        n.tags(),
                        n.role(),
                        io.stretchc.recovery.simulate.Node.State.DISABLED));
        var meta = world.meta();
        var peers = new java.util.TreeSet<>(meta.peers());
        peers.remove(new ServerName(name));
        return Worlds.world(
                world.uniquePrefix(),
                nodes,
                world.standbys(),
                new io.stretchc.recovery.simulate.Meta(
                        peers,
                        peers.size(),
                        meta.peersWithLog(),
                        meta.loweredQuorums(),
                        meta.wasRescued(),
                        meta.leader()),
                world.streams(),
                new java.util.TreeSet<>(),
                world.attested(),
                world.removed());
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.1"})
    void fallbackIsRefusedForServerRemovedWhileRunning(String version) {
        PlanResult result = UnreachableServerFixtures.result(
                switchedOff(UnreachableServerFixtures.world(version), "us_2"), FALLBACK);

        assertThat(result)
                .isInstanceOfSatisfying(
                        PlanResult.Refused.class,
                        r -> assertThat(r.reasons()).anySatisfy(one -> {
                            assertThat(one.reason()).isEqualTo(Refusal.Reason.REMOVED_WHILE_RUNNING);
                            assertThat(one.problem()).contains("`us_2`");
                            assertThat(one.remedy()).contains("stretchc plan --rejoin us_2");
                        }));
    }

    @Test
    void removedServerElsewhereDoesNotBlockUndo() {
        World world = switchedOff(UnreachableServerFixtures.back("2.10.27"), "emea_3");

        Plan plan = LostSite.planned(UnreachableServerFixtures.result(world, UNDO));

        assertThat(LostSite.ids(plan)).contains("shift-APP-foo", "retag-us_3");
        proven(world, plan);
    }

    @Test
    void fallbackOfUnknownStreamIsRefused() {
        var nosuch = new Scenario.Fallback(List.of(new StreamId("APP", "nosuch")), false);

        assertThat(LostSite.refused(
                        UnreachableServerFixtures.result(UnreachableServerFixtures.world("2.10.27", "us_2"), nosuch)))
                .singleElement()
                .returns(Refusal.Reason.UNKNOWN_STREAM, Refusal::reason)
                .satisfies(r -> assertThat(r.problem()).contains("`APP/nosuch`"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.12.15", "2.15.1"})
    void undoRemovesTemporaryTagFirstAndChangesOnePeerAtATime(String version) {
        Plan plan = UnreachableServerFixtures.undo(version);

        assertThat(LostSite.ids(plan))
                .containsExactly("census", "retag-us_3", "shift-APP-foo", "await-APP-foo", "lead-APP-foo", "verify");
        World end = AfterRecovery.after(UnreachableServerFixtures.back(version), plan);
        World began = UnreachableServerFixtures.revived(UnreachableServerFixtures.world(version, "us_2"), "us_2");
        assertThat(end.nodes()).isEqualTo(began.nodes());
        assertThat(members(end)).isEqualTo(members(began));
        assertThat(UnreachableServerFixtures.result(end, UNDO)).isInstanceOf(PlanResult.NothingToDo.class);
        proven(UnreachableServerFixtures.back(version), plan);
    }

    /** The home of an undeclared stream is unknown, and saying nothing would suggest that it is at home. */
    @Test
    void undeclaredStreamWithUnknownHomeIsReported() {
        var bar = new ClusterFixture.Stream("emea_1", "emea_2", "emea_3");
        bar.placement = List.of("dc:2");
        var well = new ClusterFixture.Stream("us_1");
        well.replicas = 1;
        well.placement = List.of("ha:1");
        var world = ClusterFixture.healthy().with("bar", bar).with("well", well);

        String why = LostSite.nothingToDo(LostSite.result(world, LostSite.RICH, new Scenario.Home(), null));
        assertThat(why).contains("`nats stream edit bar --tag=ha:").doesNotContain("`APP/well`");
        GOLDEN.assertMatches("nothing to do although a home is unknown", why);
        world.stream("foo").placement = List.of("dc:1");
        assertThat(Warnings.only(
                        LostSite.result(world, LostSite.RICH, new Scenario.Home(), null),
                        PlacementWarning.HomeUnknown.class))
                .contains("`APP/bar`");
    }

    /**
     * Its metadata says where it was. A server leaves replicas where they are when a placement ends, so it is spread
     * first.
     */
    @Test
    void undeclaredStreamReturnsToRecordedHome() {
        var bar = new ClusterFixture.Stream("emea_1", "emea_2", "emea_3");
        bar.placement = List.of("dc:2");
        bar.more = ",\"metadata\":{\"stretchc.former_tags\":\"\",\"stretchc.given_tags\":\"dc:2\"}"
                + ",\"placement\":{\"tags\":[\"dc:2\"]}";
        var world = ClusterFixture.healthy().with("bar", bar);

        PlanResult result = LostSite.result(world, LostSite.RICH, new Scenario.Home(), null);
        Plan plan = LostSite.planned(result);

        assertThat(Warnings.kinds(result)).doesNotContain(PlacementWarning.HomeUnknown.class);
        assertThat(plan.steps())
                .extracting(Step::action)
                .filteredOn(MoveStream.class::isInstance)
                .containsExactly(
                        new MoveStream(new StreamId("APP", "bar"), List.of("ha:1")),
                        new MoveStream(new StreamId("APP", "bar"), List.of()));
        assertThat(Simulator.prove(World.of(world.snapshot(), LostSite.RICH), plan)
                        .violations())
                .isEmpty();
    }

    @Test
    void replacementIsRefusedWhileStreamHasAnotherDeadPeer() {
        var foo = new ClusterFixture.Stream("emea_1", "emea_2", "us_1", "us_2", "us_3");
        foo.replicas = 5;
        var world = ClusterFixture.healthy().with("foo", foo).killed("us_1", "us_2");

        assertThat(LostSite.refused(LostSite.result(
                        world, LostSite.RICH, new Scenario.Replace(new ServerName("us_2"), null), null)))
                .anySatisfy(r -> {
                    assertThat(r.reason()).isEqualTo(Refusal.Reason.OTHER_PEER_UNREACHABLE);
                    assertThat(r.problem()).contains("`APP/foo`");
                    assertThat(r.remedy()).contains("`stretchc plan`");
                });
    }

    @Test
    void streamStaysOnFallbackWhileItsServerIsDown() {
        World away = AfterRecovery.after(
                UnreachableServerFixtures.world("2.10.27", "us_2"), UnreachableServerFixtures.fallback("2.10.27"));

        assertThat(LostSite.refused(UnreachableServerFixtures.result(away, UNDO)))
                .singleElement()
                .returns(Refusal.Reason.NOT_READY_TO_REJOIN, Refusal::reason)
                .satisfies(r -> assertThat(r.problem()).contains("`APP/foo`"));
    }

    @Test
    void homeNeverReportsSuccessWhileStreamStaysAway() {
        World away = AfterRecovery.after(
                UnreachableServerFixtures.world("2.10.27", "us_2"), UnreachableServerFixtures.fallback("2.10.27"));

        PlanResult result = UnreachableServerFixtures.result(away, new Scenario.Home());
        PlanResult again = result instanceof PlanResult.Planned p
                ? UnreachableServerFixtures.result(AfterRecovery.after(away, p.plan()), new Scenario.Home())
                : result;

        GOLDEN.assertMatches("nothing to do because the home lacks a server", LostSite.nothingToDo(again));
    }

    @Test
    void interruptedFallbackIsReplannedFromAnyStep() {
        World world = UnreachableServerFixtures.world("2.10.27", "us_2");
        for (Step step : UnreachableServerFixtures.fallback("2.10.27").steps()) {
            world = AfterRecovery.after(world, step.action());
            PlanResult rest = UnreachableServerFixtures.result(world, FALLBACK);
            World end = rest instanceof PlanResult.Planned p ? AfterRecovery.after(world, p.plan()) : world;

            assertThat(members(end)).as("after %s", step.id()).contains(new ServerName("us_3"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.12.15", "2.15.1"})
    void replacementJoinsAndReplicatesBeforeDeadServerIsRemoved(String version) {
        Plan plan = UnreachableServerFixtures.replace(version);

        assertThat(LostSite.ids(plan))
                .containsExactly(
                        "census",
                        "start-us_2.1",
                        "await-members",
                        "remap-APP-foo",
                        "await-APP-foo",
                        "remove-us_2",
                        "lead-APP-foo",
                        "verify");
        assertThat(plan.steps().get(1).action())
                .isEqualTo(new StartServer(new ServerName("us_2.1"), Role.REPLACEMENT, new SiteName("us"), true));
        proven(UnreachableServerFixtures.world(version, "us_2"), plan);
    }

    @Test
    void runningServerReplacesDeadOneByInheritingItsTags() {
        var by = new Scenario.Replace(new ServerName("us_2"), new ServerName("us_3"));
        Plan plan = LostSite.planned(
                UnreachableServerFixtures.result(UnreachableServerFixtures.world("2.10.27", "us_2"), by));

        assertThat(LostSite.ids(plan))
                .containsExactly(
                        "census",
                        "retag-us_3",
                        "await-members",
                        "remap-APP-foo",
                        "await-APP-foo",
                        "remove-us_2",
                        "lead-APP-foo",
                        "verify");
        proven(UnreachableServerFixtures.world("2.10.27", "us_2"), plan);
    }

    @Test
    void replacingReachableServerIsRefused() {
        var scenario = new Scenario.Replace(new ServerName("us_1"), null);

        assertThat(LostSite.refused(
                        UnreachableServerFixtures.result(UnreachableServerFixtures.world("2.10.27", "us_2"), scenario)))
                .anyMatch(r -> r.reason() == Refusal.Reason.REPLACED_SERVER_RUNNING
                        && r.problem().contains("`us_1`"));
    }

    @Test
    void replacingUndeclaredServerIsRefused() {
        assertThat(LostSite.refused(UnreachableServerFixtures.result(
                        UnreachableServerFixtures.world("2.10.27", "us_2"),
                        new Scenario.Replace(new ServerName("nosuch"), null))))
                .anyMatch(r -> r.reason() == Refusal.Reason.UNKNOWN_SERVER);
    }

    @Test
    void replacementIsRefusedIfStreamHasNoQuorum() {
        assertThat(LostSite.refused(UnreachableServerFixtures.result(
                        UnreachableServerFixtures.world("2.10.27", "us_1", "us_2"),
                        new Scenario.Replace(new ServerName("us_2"), null))))
                .anyMatch(r -> r.reason() == Refusal.Reason.STREAM_WITHOUT_QUORUM
                        && r.problem().contains("`APP/foo`"));
    }

    @Test
    void finishedReplacementLeavesNothingToDo() {
        World end = AfterRecovery.after(
                UnreachableServerFixtures.world("2.10.27", "us_2"), UnreachableServerFixtures.replace("2.10.27"));

        assertThat(UnreachableServerFixtures.result(end, new Scenario.Replace(new ServerName("us_2"), null)))
                .isInstanceOf(PlanResult.NothingToDo.class);
    }

    @Test
    void homeAlsoMovesLeaders() {
        assertThat(LostSite.ids(UnreachableServerFixtures.home("2.10.27")))
                .containsSubsequence("retag-us_3", "shift-APP-foo", "await-APP-foo", "lead-APP-foo", "lead-meta");
    }

    /** Under load, a replica can be one message behind in one snapshot and current in the next. */
    @Test
    void homeWaitsForLaggingReplicaAndBreaksNoSafetyRule() {
        World back = UnreachableServerFixtures.back("2.10.27");
        var foo = Objects.requireNonNull(back.streams().get(new StreamId("APP", "foo")));
        var copies = new java.util.TreeMap<>(foo.peers());
        copies.put(new ServerName("us_3"), new StreamGroup.Replica(9));
        var streams = new java.util.TreeMap<>(back.streams());
        streams.put(
                foo.id(),
                new StreamGroup(
                        foo.id(), 3, foo.tags(), copies, new ServerName("us_3"), false, StreamGroup.PeerChange.NONE));
        var late = Worlds.world(
                back.uniquePrefix(),
                back.nodes(),
                back.standbys(),
                back.meta(),
                streams,
                back.unreachableSites(),
                back.attested(),
                back.removed());

        for (Scenario scenario : List.of(UNDO, new Scenario.Home())) {
            Plan plan = LostSite.planned(UnreachableServerFixtures.result(late, scenario));
            assertThat(LostSite.ids(plan)).containsSubsequence("await-APP-foo", "shift-APP-foo", "await-APP-foo~2");
            proven(late, plan);
        }
    }

    private static java.util.SortedSet<ServerName> members(World world) {
        return new java.util.TreeSet<>(Objects.requireNonNull(world.streams().get(new StreamId("APP", "foo")))
                .peers()
                .keySet());
    }

    static void proven(World start, Plan plan) {
        Proof proof = Simulator.prove(World.of(AfterRecovery.observe(start), UnreachableServerFixtures.TOPOLOGY), plan);
        assertThat(proof.violations()).isEmpty();
    }
}
