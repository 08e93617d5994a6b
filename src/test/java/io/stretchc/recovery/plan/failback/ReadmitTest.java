package io.stretchc.recovery.plan.failback;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.plan.AfterRecovery;
import io.stretchc.recovery.plan.GoldenSections;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.StalePeerFixtures;
import io.stretchc.recovery.plan.Warnings;
import io.stretchc.recovery.plan.warning.AvailabilityWarning;
import io.stretchc.recovery.plan.warning.ServerWarning;
import io.stretchc.recovery.simulate.Proof;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.ClusterAction.MoveMetaLeader;
import io.stretchc.recovery.steps.MetaCondition.QuorumWithout;
import io.stretchc.recovery.steps.ServerCondition.Restarted;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.recovery.steps.StreamAction.MoveStreamLeader;
import io.stretchc.recovery.steps.StreamId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How removed servers become members again, and what is refused. */
class ReadmitTest {
    private static final GoldenSections GOLDEN = new GoldenSections("readmit");
    private static final SiteName US = new SiteName("us");

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.12.15", "2.14.0", "2.14.5", "2.15.1"})
    void followerRestartsAndLeadsBeforeServerStartsEmpty(String version) {
        Plan plan = StalePeerFixtures.readmit(version);

        assertThat(LostSite.ids(plan))
                .containsExactly(
                        "census",
                        "restart-emea_2",
                        "lead-meta-emea_2",
                        "start-us_1",
                        "await-members",
                        "await-APP-foo",
                        "lead-APP-foo",
                        "lead-meta",
                        "verify");
        assertThat(plan.pointOfNoReturn()).isEqualTo(new StepId("start-us_1"));
        proved(plan, StalePeerFixtures.removed(version, "us_1"));
    }

    @Test
    void restartIsConfirmedByNewProcessId() {
        Step restart = StalePeerFixtures.readmit("2.10.27").steps().get(1);

        assertThat(restart.after()).contains(new Restarted(new ServerName("emea_2"), "Nemea_2"));
        assertThat(restart.before()).contains(new QuorumWithout(new ServerName("emea_2")));
    }

    @Test
    void readmissionKeepsStoresOnRequest() {
        Plan plan = LostSite.planned(LostSite.result(
                StalePeerFixtures.removed("2.15.1", "us_1"), LostSite.RICH, readmit(true, "us_1"), null));

        assertThat(plan.steps())
                .extracting(Step::action)
                .contains(new StartServer(new ServerName("us_1"), Role.SERVER, US, false));
        assertThat(plan.pointOfNoReturn()).isNull();
    }

    @Test
    void runningRefusedServerIsStoppedAndStartedAgain() {
        ClusterFixture world = StalePeerFixtures.removed("2.12.15", "us_1").started("us_1");
        world.server("us_1").version = "2.12.15";
        world.server("us_1").tags = ClusterFixture.healthy().server("us_1").tags;
        world.server("us_1").jetstream = ServerState.JetStream.DISABLED;
        Plan plan = LostSite.planned(LostSite.result(world, LostSite.RICH, readmit(false, "us_1"), null));

        assertThat(LostSite.ids(plan))
                .startsWith("census", "stop-us_1", "restart-emea_2", "lead-meta-emea_2", "start-us_1");
        proved(plan, world);
    }

    /** The server's store still has its replicas, and a readmission would empty it. */
    @Test
    void memberWithDisabledJetStreamIsNotReadmitted() {
        ClusterFixture world = ClusterFixture.healthy();
        world.server("us_2").jetstream = ServerState.JetStream.DISABLED;

        assertThat(LostSite.refused(LostSite.result(world, LostSite.RICH, readmit(false, "us_2"), null)))
                .singleElement()
                .satisfies(r -> {
                    assertThat(r.reason()).isEqualTo(Refusal.Reason.JETSTREAM_DISABLED);
                    assertThat(r.problem()).contains("`us_2`");
                    GOLDEN.assertMatches("remedy for a member with disabled JetStream", r.remedy());
                });
    }

    /** A plan would mistake the stream for one without replicas, and recreate or restore it. */
    @Test
    void readmissionIsRefusedWhileStreamIsNotServed() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").refused = "stream is offline: unsupported";

        assertThat(LostSite.refused(LostSite.result(world, LostSite.RICH, new Scenario.Home(), null)))
                .extracting(Refusal::reason)
                .containsExactly(Refusal.Reason.NOT_SERVED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.12.15", "2.15.1"})
    void severalServersAreReadmittedWithOneRestart(String version) {
        ClusterFixture world = StalePeerFixtures.removed(version, "us_2", "us_3");
        Plan plan = LostSite.planned(LostSite.result(world, LostSite.RICH, readmit(false, "us_3", "us_2"), null));

        assertThat(LostSite.ids(plan))
                .startsWith("census", "restart-emea_2", "lead-meta-emea_2", "start-us_2", "start-us_3");
        proved(plan, world);
    }

    /** Of six members three are left, and one of them can be away. */
    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.14.0", "2.15.1"})
    void entireSiteRejoinsUnderOldNames(String version) {
        World world = AfterRecovery.recovered(version);
        var scenario = new Scenario.Restore(US, true);
        Plan plan = LostSite.planned(AfterRecovery.result(world, scenario));

        assertThat(LostSite.ids(plan)).contains("start-us_1", "start-us_2", "start-us_3", "move-APP-foo", "verify");
        prove(plan, World.of(AfterRecovery.observe(world), LostSite.RICH));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.12.15", "2.14.5"})
    void originalsReplaceStandInsOneAtATime(String version) {
        World world = AfterRecovery.recovered(version);
        Plan plan = LostSite.planned(AfterRecovery.result(world, new Scenario.Restore(US, true)));

        assertThat(LostSite.ids(plan))
                .containsSubsequence("stop-us_1", "start-us_1", "stop-us_2", "start-us_2", "stop-us_3", "start-us_3")
                .noneMatch(id -> id.startsWith("remove-") || id.startsWith("restart-"));
        prove(plan, World.of(AfterRecovery.observe(world), LostSite.RICH));
    }

    /** As after a lost server that returned, and was stopped again. */
    @ParameterizedTest
    @ValueSource(strings = {"2.12.15", "2.14.5"})
    void stoppedMemberWithoutStandInStartsFirst(String version) {
        var us3 = new StopServer(new ServerName("us_3"), Role.STAND_IN);
        World world = AfterRecovery.after(AfterRecovery.recovered(version), us3);
        Plan plan = LostSite.planned(AfterRecovery.result(world, new Scenario.Restore(US, true)));

        assertThat(LostSite.ids(plan))
                .containsSubsequence("start-us_3", "stop-us_1", "start-us_1", "stop-us_2", "start-us_2")
                .doesNotContain("stop-us_3");
        prove(plan, World.of(AfterRecovery.observe(world), LostSite.RICH));
    }

    /**
     * The originals start empty, so three replicas are replaced one at a time, and a single replica moves away first.
     */
    @ParameterizedTest
    @ValueSource(strings = {"2.12.15", "2.14.5"})
    void streamHeldOnlyByStandInsIsPreserved(String version) {
        World recovered = AfterRecovery.recovered(version);
        World world = written(written(recovered, "usr3", "us_1", "us_2", "us_3"), "r1em", "us_2");
        Plan plan = LostSite.planned(AfterRecovery.result(world, new Scenario.Restore(US, true)));

        assertThat(LostSite.ids(plan))
                .containsSubsequence("move-APP-r1em", "await-APP-r1em", "stop-us_1", "start-us_3", "move-APP-r1em~2")
                .containsSubsequence("stop-us_1", "await-APP-usr3", "stop-us_2", "await-APP-usr3~2", "stop-us_3");
        assertThat(plan.steps()).noneMatch(s -> s.reason().isEmpty());
        prove(plan, World.of(AfterRecovery.observe(world), LostSite.RICH));
    }

    /** A plan can say that a stream needs no tags any more, also by hand and in its file. */
    @Test
    void streamWithoutPlacementReturnsToNoPlacement() throws IOException {
        World recovered = AfterRecovery.recovered("2.12.15");
        var streams = new TreeMap<>(recovered.streams());
        var anywhere = new StreamId("APP", "anywhere");
        streams.put(
                anywhere,
                new StreamGroup(
                        anywhere,
                        1,
                        List.of(),
                        new TreeMap<>(Map.of(new ServerName("us_2"), new StreamGroup.Replica(50))),
                        new ServerName("us_2"),
                        false,
                        StreamGroup.PeerChange.NONE));
        Plan plan = LostSite.planned(AfterRecovery.result(with(recovered, streams), new Scenario.Restore(US, true)));

        assertThat(plan.steps()).extracting(Step::action).contains(new MoveStream(anywhere, List.of()));
        var codec = new PlanCodec();
        byte[] file = codec.yaml(plan).getBytes(StandardCharsets.UTF_8);
        assertThat(codec.read(new ByteArrayInputStream(file), 1 << 24))
                .isEqualTo(new PlanCodec.Reading.Good(plan, codec.id(plan)));
    }

    /** A stream to which clients have written since the recovery, with all its copies on these servers. */
    private static io.stretchc.recovery.simulate.World written(World world, String name, String... servers) {
        var streams = new TreeMap<>(world.streams());
        var copies = new TreeMap<ServerName, StreamGroup.Replica>();
        Arrays.stream(servers).forEach(s -> copies.put(new ServerName(s), new StreamGroup.Replica(50)));
        streams.computeIfPresent(
                new StreamId("APP", name),
                (id, old) -> new StreamGroup(
                        id,
                        old.replicas(),
                        old.tags(),
                        copies,
                        new ServerName(servers[0]),
                        false,
                        StreamGroup.PeerChange.NONE));
        return with(world, streams);
    }

    private static io.stretchc.recovery.simulate.World with(World world, SortedMap<StreamId, StreamGroup> streams) {
        return io.stretchc.recovery.simulate.Worlds.world(
                world.uniquePrefix(),
                world.nodes(),
                world.standbys(),
                world.meta(),
                streams,
                world.unreachableSites(),
                world.attested(),
                world.removed());
    }

    /** Servers of two sites are one set, and the leaders belong in the sites that the topology gives them. */
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.1"})
    void serversLostTogetherRejoinAndLeadInTheirOwnSites(String version) {
        PlannedScenario lost = PlannedScenario.of("recover-scattered", version);
        World world = PlannedScenario.counting(AfterRecovery.after(lost.start(), lost.plan()), LostSite.APART);
        Plan plan = LostSite.planned(Planner.plan(
                new PlanInput(LostSite.APART, LostSite.SOURCE, AfterRecovery.observe(world), "sha256:s", null),
                new Scenario.Restore(LostSite.SCATTERED, true)));

        assertThat(plan.steps())
                .extracting(Step::action)
                .contains(new MoveMetaLeader(names("emea_1", "emea_2", "emea_3")))
                .contains(new MoveStreamLeader(new StreamId("APP", "foo"), names("emea_1")));
        prove(plan, world);
    }

    private static List<ServerName> names(String... names) {
        return Arrays.stream(names).map(ServerName::new).toList();
    }

    @Test
    void currentMemberNeedsNoReadmission() {
        assertThat(LostSite.result(ClusterFixture.healthy(), LostSite.RICH, readmit(false, "us_1"), null))
                .isInstanceOf(PlanResult.NothingToDo.class);
    }

    @Test
    void currentMemberIsUntouchedWhenAnotherIsReadmitted() {
        ClusterFixture world = StalePeerFixtures.removed("2.15.1", "us_1");
        PlanResult result = LostSite.result(world, LostSite.RICH, readmit(false, "us_1", "us_2"), null);
        Plan plan = LostSite.planned(result);

        assertThat(LostSite.ids(plan)).contains("start-us_1").doesNotContain("stop-us_2", "start-us_2", "restart-us_2");
        assertThat(Warnings.only(result, ServerWarning.AlreadyMembers.class))
                .contains("`us_2`")
                .doesNotContain("`us_1`");
    }

    @Test
    void currentMemberIsNotReadmittedWhenOnlyItsStreamsAreAway() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").placement = List.of("dc:1");
        Plan plan = LostSite.planned(LostSite.result(world, LostSite.RICH, readmit(false, "us_1"), null));

        assertThat(LostSite.ids(plan)).contains("move-APP-foo").noneMatch(id -> id.matches("(start|stop|restart)-.*"));
        assertThat(plan.pointOfNoReturn()).isNull();
        GOLDEN.assertMatches("strategy for current members", plan.strategy().reason());
    }

    @Test
    void readmissionIsRefusedWhenItsPreconditionsFail() {
        refused(ClusterFixture.healthy(), Reason.UNKNOWN_SERVER, "nobody");
        refused(StalePeerFixtures.removed("2.10.27", "us_1").leaderless(), Reason.NO_LEADER, "us_1");
        refused(ClusterFixture.healthy().killed("us_3"), Reason.NOT_READY_TO_REJOIN, "us_3");
        ClusterFixture wanting = StalePeerFixtures.removed("2.10.27", "us_1").killed("us_3");
        refused(wanting, Reason.SURVIVORS_MISSING, "us_1");
        ClusterFixture standIn = ClusterFixture.healthy().killed("us_1").started("us_1");
        standIn.server("us_1").tags =
                LostSite.RICH.backbone().standbys(Role.STAND_IN).get(0).tags();
        refused(standIn, Reason.TECHNIQUE, "us_1");
    }

    /** Every follower holds a stream that would lose its majority. */
    @Test
    void noFollowerRestartsIfThatCostsQuorum() {
        assertThat(LostSite.refused(withoutARestart("2.10.27")))
                .extracting(Refusal::reason)
                .contains(Reason.NO_FOLLOWER_CAN_RESTART);

        Plan patient = LostSite.planned(withoutARestart("2.15.1"));
        assertThat(LostSite.ids(patient))
                .contains("start-us_1", "start-us_2", "start-us_3")
                .noneMatch(s -> s.startsWith("restart-"));
        GOLDEN.assertMatches("strategy without a restart", patient.strategy().reason());
    }

    /** A stream of two replicas stops for some seconds, whichever of its servers is restarted. */
    @Test
    void twoReplicaStreamIsInterruptedByRestart() {
        ClusterFixture world = StalePeerFixtures.removed("2.10.27", "us_1", "us_2", "us_3");
        world.stream("foo").members = new java.util.ArrayList<>(List.of("emea_1", "emea_2"));
        world.stream("foo").messages.put("emea_2", 5L);
        var other = new ClusterFixture.Stream("emea_1", "emea_3");
        other.replicas = 2;
        other.placement = List.of("dc:2");
        world.with("bar", other);

        PlanResult result = LostSite.result(world, LostSite.RICH, readmit(false, "us_1", "us_2", "us_3"), null);
        Plan plan = LostSite.planned(result);

        assertThat(LostSite.ids(plan)).contains("restart-emea_2");
        assertThat(Warnings.only(result, AvailabilityWarning.RestartInterruptsStreams.class))
                .contains("`APP/foo`");
        proved(plan, world);
    }

    private static PlanResult withoutARestart(String version) {
        ClusterFixture world = StalePeerFixtures.removed(version, "us_1", "us_2", "us_3");
        world.stream("foo").members = new java.util.ArrayList<>(List.of("emea_1", "emea_2", "us_1"));
        world.stream("foo").messages.put("emea_2", 5L);
        var other = new ClusterFixture.Stream("emea_1", "emea_3", "us_1");
        other.placement = List.of("dc:2");
        world.with("bar", other);
        return LostSite.result(world, LostSite.RICH, readmit(false, "us_1", "us_2", "us_3"), null);
    }

    private static void refused(ClusterFixture world, Reason reason, String server) {
        assertThat(LostSite.refused(LostSite.result(world, LostSite.RICH, readmit(false, server), null)))
                .extracting(Refusal::reason)
                .contains(reason);
    }

    private static Scenario.Readmit readmit(boolean keep, String... servers) {
        return new Scenario.Readmit(Arrays.stream(servers).map(ServerName::new).toList(), keep);
    }

    private static void proved(Plan plan, ClusterFixture world) {
        prove(plan, World.of(world.snapshot(), LostSite.RICH));
    }

    private static void prove(Plan plan, World start) {
        Proof proof = Simulator.prove(start, plan);

        assertThat(proof.violations()).as("%s", LostSite.ids(plan)).isEmpty();
    }
}
