package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LossEntry.Impact;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.warning.AvailabilityWarning;
import io.stretchc.recovery.plan.warning.DataWarning;
import io.stretchc.recovery.plan.warning.ObservationWarning;
import io.stretchc.recovery.plan.warning.PlacementWarning;
import io.stretchc.recovery.plan.warning.ServerWarning;
import io.stretchc.recovery.plan.warning.VersionWarning;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.ClusterAction.CopyStores;
import io.stretchc.recovery.steps.ClusterAction.RescueQuorum;
import io.stretchc.recovery.steps.MetaCondition.NoMetaLeaderKnown;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.ServerCondition.JetStreamEnabled;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.recovery.steps.StreamAction.RecreateStream;
import io.stretchc.recovery.steps.StreamCondition.StreamFullyReplicated;
import io.stretchc.recovery.steps.StreamCondition.StreamNeverWritten;
import io.stretchc.recovery.steps.StreamCondition.StreamNotOnServers;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Technique;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the step order of failovers for each class of versions, and their refusals, on the fixtures of {@link
 * LostSite}.
 */
class PlannerTest {
    private static final GoldenSections GOLDEN = new GoldenSections("failover");
    private static final Scenario RECOVER = new Scenario.Recover(new SiteName("us"));
    private static final Scenario BRIDGE = new Scenario.Bridge(new SiteName("us"));

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17"})
    void upTo211RecoveryStartsArbiterMovesStreamsThenRemovesDeadMembers(String version) {
        assertThat(LostSite.ids(LostSite.recover(version)))
                .containsExactly(
                        "census",
                        "attest-us",
                        "copy-stores",
                        "start-emea_4",
                        "await-leader",
                        "move-APP-foo",
                        "move-APP-em2",
                        "await-APP-foo",
                        "await-APP-em2",
                        "remove-us_1",
                        "remove-us_2",
                        "remove-us_3",
                        "lead-meta",
                        "remove-emea_4",
                        "stop-emea_4",
                        "verify");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.12.0", "2.12.8", "2.12.13", "2.14.0", "2.14.3"})
    void from212RecoveryStartsOneNewServerPerDeadMember(String version) {
        Plan plan = LostSite.recover(version);

        assertThat(plan.strategy().technique()).isEqualTo(Technique.NEW_SERVERS);
        assertThat(LostSite.ids(plan))
                .containsSubsequence(
                        "start-emea_4",
                        "start-emea_5",
                        "start-emea_6",
                        "await-leader",
                        "move-APP-foo",
                        "await-APP-foo",
                        "remove-us_1",
                        "remove-us_3",
                        "lead-meta",
                        "remove-emea_4",
                        "stop-emea_4",
                        "remove-emea_6",
                        "stop-emea_6",
                        "verify");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.12.14", "2.12.15", "2.14.4", "2.14.5"})
    void recoveryUsesStandInsAndRemovesNoMemberWhereNewNamesAreIgnored(String version) {
        Plan plan = LostSite.recover(version);

        assertThat(plan.strategy().technique()).isEqualTo(Technique.STAND_INS);
        assertThat(LostSite.ids(plan))
                .containsExactly(
                        "census",
                        "attest-us",
                        "copy-stores",
                        "start-us_1",
                        "start-us_2",
                        "start-us_3",
                        "await-leader",
                        "await-APP-foo",
                        "await-APP-em2",
                        "move-APP-foo",
                        "await-APP-foo~2",
                        "lead-meta",
                        "verify");
        assertThat(Warnings.kinds(recovery(version))).contains(DataWarning.StandInsReviveStreamsEmpty.class);
        GOLDEN.assertMatches(
                "loss of a stream that stand-ins revive", loss(plan, "usr3").reason());
    }

    @Test
    void standInStartsOnlyIfAllSurvivorsAreReachable() {
        Plan plan = LostSite.recover("2.12.15");

        assertThat(plan.steps())
                .filteredOn(s -> s.action().startedServer() != null)
                .allSatisfy(s -> {
                    assertThat(s.risk()).isEqualTo(Risk.IRREVERSIBLE);
                    assertThat(s.before()).contains(new JetStreamEnabled(names("emea_1", "emea_2", "emea_3")));
                    assertThat(((StartServer) s.action()).role()).isEqualTo(Role.STAND_IN);
                });
    }

    @Test
    void from215RecoveryRescuesRemovesDeadMembersThenMovesStreams() {
        Plan plan = LostSite.recover("2.15.1");

        assertThat(plan.strategy().technique()).isEqualTo(Technique.RESCUE);
        assertThat(LostSite.ids(plan))
                .containsExactly(
                        "census",
                        "attest-us",
                        "copy-stores",
                        "rescue",
                        "await-leader",
                        "remove-us_1",
                        "remove-us_2",
                        "remove-us_3",
                        "move-APP-foo",
                        "move-APP-em2",
                        "await-APP-foo",
                        "await-APP-em2",
                        "verify");
        Step rescue = step(plan, "rescue");
        assertThat(rescue.action()).isEqualTo(new RescueQuorum(3));
        assertThat(rescue.before()).contains(new NoMetaLeaderKnown());
    }

    /** A surviving leader keeps its claim for some seconds after it lost its followers. */
    @Test
    void metaLeaderWithoutQuorumDoesNotCount() {
        ClusterFixture world = LostSite.of("2.10.27").claimedBy("emea_1");

        Plan plan = LostSite.planned(LostSite.result(world, LostSite.RICH, RECOVER, null));

        assertThat(plan.strategy().technique()).isEqualTo(Technique.ARBITER);
        assertThat(LostSite.ids(plan)).contains("start-emea_4", "await-leader");
    }

    @Test
    void lossReportListsSurvivingReplicasOfEachStream() {
        Plan plan = LostSite.recover("2.10.27");

        assertThat(loss(plan, "foo").impact()).isEqualTo(Impact.ONE_COPY_ALIVE);
        assertThat(loss(plan, "foo").lastSequence()).isEqualTo(5);
        assertThat(loss(plan, "em2").impact()).isEqualTo(Impact.MAJORITY_ALIVE);
        assertThat(loss(plan, "usr3").impact()).isEqualTo(Impact.NONE_ALIVE);
        assertThat(plan.losses()).noneMatch(l -> l.stream().equals("r1em"));
    }

    @Test
    void failoverWarnsOnlyOfWhatNeedsAttention() {
        Function<String, List<Class<?>>> warningsOn = version -> Warnings.kinds(LostSite.result(
                LostSite.of(version).gap("account APP", "no meta leader"), LostSite.RICH, RECOVER, null));

        assertThat(warningsOn.apply("2.15.1"))
                .containsExactly(DataWarning.StreamNotRecreated.class, ObservationWarning.StreamsUnlisted.class);
        assertThat(warningsOn.apply("2.12.15"))
                .containsExactly(
                        DataWarning.StandInsReviveStreamsEmpty.class, ServerWarning.LostServersMustStayDown.class);
    }

    @Test
    void lossReportBeginsWithTheLargestLoss() {
        ClusterFixture world = LostSite.of("2.10.27");
        var big = new ClusterFixture.Stream("emea_1", "us_1", "us_2");
        big.leader = null;
        big.messages.put("emea_1", 500L);

        Plan plan = LostSite.planned(LostSite.result(world.with("orders", big), LostSite.RICH, RECOVER, null));

        assertThat(plan.losses()).extracting(LossEntry::stream).containsSubsequence("orders", "foo", "em2");
    }

    @Test
    void firstForcedMoveIsPointOfNoReturn() {
        assertThat(LostSite.recover("2.10.27").pointOfNoReturn()).isEqualTo(new StepId("move-APP-foo"));
        assertThat(LostSite.recover("2.12.15").pointOfNoReturn()).isEqualTo(new StepId("start-us_1"));
        assertThat(LostSite.recover("2.15.1").pointOfNoReturn()).isEqualTo(new StepId("remove-us_1"));
    }

    @Test
    void largeMovesAreReportedWithTheirVolume() {
        ClusterFixture world = LostSite.of("2.10.27");
        world.stream("foo").messages.put("emea_1", 400_000_000L);

        assertThat(Warnings.only(
                        LostSite.result(world, LostSite.RICH, RECOVER, null), PlacementWarning.LargeTransfer.class))
                .contains("12 GB");
    }

    @Test
    void streamWithoutQuorumMovesToSurvivingSiteAndAwaitsItsSequence() {
        Plan plan = LostSite.recover("2.11.17");

        assertThat(step(plan, "move-APP-foo").action())
                .isEqualTo(new MoveStream(new StreamId("APP", "foo"), List.of("dc:2")));
        assertThat(step(plan, "await-APP-foo").after())
                .contains(
                        new StreamFullyReplicated(new StreamId("APP", "foo"), 3, 5),
                        new StreamNotOnServers(new StreamId("APP", "foo"), names("us_1", "us_2")));
    }

    @Test
    void upTo214NoStepMovesAndScalesAndRemovalsFollowWaits() {
        for (String version : List.of("2.10.27", "2.12.8", "2.14.0")) {
            List<String> ids = LostSite.ids(LostSite.recover(version));
            assertThat(ids.indexOf("await-APP-foo")).isLessThan(ids.indexOf("remove-us_1"));
        }
    }

    @Test
    void sameInputGivesSamePlan() {
        assertThat(LostSite.recover("2.10.27")).isEqualTo(LostSite.recover("2.10.27"));
    }

    @Test
    void recoveryIsRefusedIfServerOfLostSiteIsReachable() {
        ClusterFixture world = LostSite.of("2.10.27").started("us_2");

        assertThat(reasons(world, RECOVER)).containsExactly(Reason.LOST_SERVER_RUNNING);
        assertThat(reasons(world, BRIDGE)).containsExactly(Reason.LOST_SERVER_RUNNING);
    }

    @Test
    void refusalForMissingStandbysNamesCommandThatCreatesThem() {
        List<Refusal> refusals =
                LostSite.refused(LostSite.result(LostSite.of("2.12.15"), ClusterFixture.TOPOLOGY, RECOVER, null));

        assertThat(refusals).singleElement().satisfies(r -> {
            assertThat(r.reason()).isEqualTo(Reason.STANDBYS_MISSING);
            assertThat(r.serversWithoutStandIn()).extracting(ServerName::text).containsExactly("us_1", "us_2", "us_3");
            assertThat(r.problem()).contains("`us_1`, `us_2`, `us_3`");
            assertThat(r.remedy()).contains("stretchc arbiter TOPOLOGY --site emea");
        });
        assertThat(LostSite.refused(LostSite.result(LostSite.of("2.12.8"), ClusterFixture.TOPOLOGY, RECOVER, null)))
                .singleElement()
                .satisfies(r -> assertThat(r.reason()).isEqualTo(Reason.STANDBYS_MISSING));
    }

    @Test
    void techniqueUnsupportedByVersionIsRefused() {
        assertThat(LostSite.refused(LostSite.result(LostSite.of("2.10.27"), LostSite.RICH, RECOVER, Technique.RESCUE)))
                .singleElement()
                .satisfies(r -> assertThat(r.reason()).isEqualTo(Reason.TECHNIQUE));
        assertThat(LostSite.planned(
                                LostSite.result(LostSite.of("2.10.27"), LostSite.RICH, RECOVER, Technique.STAND_INS))
                        .strategy()
                        .technique())
                .isEqualTo(Technique.STAND_INS);
    }

    @Test
    void mixedVersionsAreRefusedOnlyIfTheirTechniquesDiffer() {
        ClusterFixture world = LostSite.of("2.12.15");
        world.server("emea_2").version = "2.11.17";
        ClusterFixture near = LostSite.of("2.11.17");
        near.server("emea_2").version = "2.10.27";

        assertThat(reasons(world, RECOVER)).containsExactly(Reason.MIXED_VERSIONS);
        PlanResult result = LostSite.result(near, LostSite.RICH, RECOVER, null);
        assertThat(LostSite.planned(result).version()).hasToString("2.10.27");
        assertThat(Warnings.only(result, VersionWarning.MixedVersions.class)).contains("2.10.27", "2.11.17");
    }

    @ParameterizedTest
    @CsvSource({"2.16.0, 2.15.4", "2.15.5, 2.15.4", "2.12.16, 2.12.15", "2.10.30, 2.10.29"})
    void unknownNewerVersionIsPlannedLikeNewestKnownWithWarning(String newer, String known) {
        Plan plan = LostSite.recover(newer);

        assertThat(LostSite.ids(plan)).isEqualTo(LostSite.ids(LostSite.recover(known)));
        assertThat(Warnings.only(recovery(newer), VersionWarning.UnknownRunningVersion.class))
                .containsSubsequence(newer, known);
        assertThat(Warnings.kinds(recovery(known))).doesNotContain(VersionWarning.UnknownRunningVersion.class);
    }

    @Test
    void twoMetaLeadersAreRefusedAsSplit() {
        assertThat(reasons(LostSite.of("2.10.27").claimedBy("emea_1", "emea_2"), RECOVER))
                .containsExactly(Reason.SPLIT_BRAIN);
    }

    @Test
    void streamWithoutQuorumOrFallbackIsScaledDown() {
        ClusterFixture world = LostSite.of("2.10.27");
        world.stream("foo").replicas = 5;

        Plan plan = LostSite.planned(LostSite.result(world, LostSite.RICH, RECOVER, null));

        assertThat(LostSite.ids(plan)).contains("scale-APP-foo");
    }

    @Test
    void bridgeStartsArbiterAndNeitherRemovesNorMoves() {
        PlanResult result = LostSite.result(LostSite.of("2.10.27"), LostSite.RICH, BRIDGE, null);
        Plan plan = LostSite.planned(result);

        assertThat(LostSite.ids(plan)).containsExactly("census", "attest-us", "start-emea_4", "await-leader", "verify");
        assertThat(plan.pointOfNoReturn()).isNull();
        assertThat(Warnings.kinds(result)).contains(ServerWarning.NoChangesUntilServersRejoin.class);
    }

    @Test
    void bridgeWithStandInsIsRefused() {
        assertThat(reasons(LostSite.of("2.12.15"), BRIDGE)).containsExactly(Reason.TECHNIQUE);
    }

    @Test
    void bridgeWithRescueWarnsOfFiveMinuteLimit() {
        PlanResult result = LostSite.result(LostSite.of("2.15.1"), LostSite.RICH, BRIDGE, null);
        Plan plan = LostSite.planned(result);

        assertThat(LostSite.ids(plan)).containsExactly("census", "attest-us", "rescue", "await-leader", "verify");
        assertThat(Warnings.kinds(result)).contains(AvailabilityWarning.RescueExpires.class);
    }

    @Test
    void bridgeHasNothingToDoIfMetaLeaderExists() {
        ClusterFixture world = ClusterFixture.healthy().killed("us_1").claimedBy("emea_1");

        assertThat(LostSite.result(world, LostSite.RICH, new Scenario.Bridge(new SiteName("emea")), null))
                .isInstanceOf(PlanResult.Refused.class);
        ClusterFixture emea = LostSite.of("2.10.27")
                .withMetaMembers(3, "emea_1", "emea_2", "emea_3")
                .claimedBy("emea_1");
        assertThat(LostSite.result(emea, LostSite.RICH, BRIDGE, null)).isInstanceOf(PlanResult.NothingToDo.class);
    }

    @Test
    void interruptedRecoveryIsReplannedFromCurrentState() {
        ClusterFixture world = LostSite.of("2.10.27")
                .started("emea_4")
                .withMetaMembers(6, "emea_1", "emea_2", "emea_3", "emea_4", "us_2", "us_3")
                .claimedBy("emea_4");

        Plan plan = LostSite.planned(LostSite.result(world, LostSite.RICH, RECOVER, null));

        assertThat(plan.strategy().technique()).isNull();
        assertThat(LostSite.ids(plan))
                .containsSubsequence("move-APP-foo", "await-APP-foo", "remove-us_2", "lead-meta", "remove-emea_4")
                .doesNotContain("remove-us_1", "start-emea_4");
    }

    @Test
    void lostDeclaredStreamIsRecreatedUnlessUnreachableServerMayHoldIt() {
        ClusterFixture world = LostSite.withoutFoo("2.11.17");

        Plan plan = LostSite.planned(LostSite.result(world, LostSite.RICH, RECOVER, null));

        assertThat(step(plan, "recreate-APP-foo").action())
                .isEqualTo(new RecreateStream(new StreamId("APP", "foo"), List.of("dc:2")));
        assertThat(step(plan, "recreate-APP-foo").before())
                .contains(new StreamNeverWritten(new StreamId("APP", "foo")));

        world.killed("emea_3");
        assertThat(LostSite.result(world, LostSite.RICH, RECOVER, null).toString())
                .doesNotContain("RecreateStream");
    }

    /** The credentials decide whether a stream without replicas is listed, but the plan must not depend on that. */
    @Test
    void lostDeclaredStreamIsTreatedAlikeWhetherListedOrNot() {
        ClusterSnapshot listed = LostSite.withoutFoo("2.15.3").snapshot();
        List<StreamState> others =
                listed.streams().stream().filter(s -> !s.name().equals("foo")).toList();
        var nothing = new StreamConfig(0, null, List.of(), List.of(), "", "", "{}");
        var nameOnly =
                new StreamState("APP", "foo", nothing, List.of(), List.of(), new StreamState.Live(null, List.of()));
        List<StreamState> named =
                Stream.concat(others.stream(), Stream.of(nameOnly)).toList();

        assertThat(LostSite.ids(LostSite.planned(LostSite.recover(with(listed, named), Map.of()))))
                .isEqualTo(LostSite.ids(LostSite.planned(LostSite.recover(with(listed, others), Map.of()))))
                .containsSubsequence("remove-us_3", "recreate-APP-foo");
    }

    private static ClusterSnapshot with(ClusterSnapshot s, List<StreamState> streams) {
        return new ClusterSnapshot(s.cluster(), s.domain(), s.servers(), s.meta(), streams, s.gaps());
    }

    /** Covers undeclared streams without a surviving replica, on all versions. */
    private static ClusterFixture withOrders(String version, String... members) {
        ClusterFixture world = LostSite.of(version);
        var orders = new ClusterFixture.Stream(members[0], java.util.Arrays.copyOfRange(members, 1, members.length));
        orders.placement = List.of();
        orders.leader = null;
        orders.messages.clear();
        return world.with("orders", orders);
    }

    private static PlanResult recovery(String version) {
        return LostSite.result(LostSite.of(version), LostSite.RICH, RECOVER, null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.14.0", "2.15.1"})
    void streamRevivedEmptyByRemovalsIsInLossReport(String version) {
        ClusterFixture world = withOrders(version, "us_1", "us_2", "us_3");

        PlanResult result = LostSite.result(world, LostSite.RICH, RECOVER, null);
        Plan plan = LostSite.planned(result);

        assertThat(Warnings.ofKind(result, DataWarning.StreamNotRecreated.class))
                .filteredOn(DataWarning.StreamNotRecreated::revivedByRemovals)
                .extracting(warning -> warning.stream().path())
                .containsExactly("APP/orders");
        GOLDEN.assertMatches(
                "loss of a stream that removals revive", loss(plan, "orders").reason());
        GOLDEN.assertMatches(
                "loss of a stream that stays unavailable", loss(plan, "usr3").reason());
    }

    @Test
    void streamWhoseOnlyHolderIsUnreachableElsewhereIsNotRefilled() {
        ClusterFixture world = withOrders("2.10.27", "us_1", "us_2", "emea_3").killed("emea_3");
        world.withMetaMembers(3, "emea_1", "emea_2", "us_1").claimedBy("emea_1");

        assertThat(LostSite.refused(LostSite.result(world, LostSite.RICH, RECOVER, null)))
                .anyMatch(r -> r.reason() == Reason.LAST_REPLICA_AT_RISK
                        && r.problem().contains("`APP/orders`")
                        && r.remedy().contains("`emea_3`"));
    }

    @Test
    void operatorConfirmationIsNeverInferredFromSnapshot() {
        Plan plan = LostSite.recover("2.10.27");

        assertThat(step(plan, "attest-us").after()).isEmpty();
        assertThat(step(plan, "copy-stores").after()).isEmpty();
        assertThat(step(plan, "verify").after()).isEmpty();
    }

    @Test
    void recoveryOfHundredsOfStreamsHasAllSteps() {
        assertRecoveryHasAllSteps(500);
    }

    @Test
    @Tag("exhaustive")
    void recoveryOfTenThousandStreamsHasAllSteps() {
        assertRecoveryHasAllSteps(10_000);
    }

    private static void assertRecoveryHasAllSteps(int streams) {
        ClusterFixture world = LostSite.of("2.10.27");
        for (int i = 0; i < streams; i++) {
            var stream = new ClusterFixture.Stream("emea_1", "us_1", "us_2");
            stream.leader = null;
            stream.messages.remove("us_1");
            stream.messages.remove("us_2");
            world.with("s" + i, stream);
        }
        var input = new PlanInput(LostSite.RICH, new Plan.Source("t.yaml", "t"), world.snapshot(), "s", null);

        Plan plan = LostSite.planned(Planner.plan(input, RECOVER));

        assertThat(plan.steps()).hasSizeGreaterThan(2 * streams);
    }

    /** nats-server exits at once if a file that its configuration includes is missing. */
    @Test
    void startOfStandbyNamesIncludedFilesBeforeCommand() {
        ResolvedTopology topology = Topologies.resolve(LostSite.TEXT
                .replace("  sync_interval: always\n", "  extra: { include: secrets/servers.conf }\n")
                .replace("password: { env: NATS_APP }", "password: { file: app.conf }"));

        Plan plan = LostSite.planned(LostSite.result(LostSite.of("2.10.27"), topology, RECOVER, null));

        assertThat(step(plan, "start-emea_4").byHand().instructions())
                .containsSubsequence("`app.conf`", "`secrets`", "OUT/STRETCH", "`accounts.conf`", "`nats-server -c");
    }

    @Test
    void recoveryOfUnknownSiteIsRefused() {
        assertThat(reasons(LostSite.of("2.10.27"), new Scenario.Recover(new SiteName("mars"))))
                .containsExactly(Reason.UNKNOWN_SITE);
    }

    private static List<Reason> reasons(ClusterFixture world, Scenario scenario) {
        return LostSite.refused(LostSite.result(world, LostSite.RICH, scenario, null)).stream()
                .map(Refusal::reason)
                .toList();
    }

    private static LossEntry loss(Plan plan, String stream) {
        return plan.losses().stream()
                .filter(l -> l.stream().equals(stream))
                .findFirst()
                .orElseThrow();
    }

    private static Step step(Plan plan, String id) {
        Optional<Step> found =
                plan.steps().stream().filter(s -> s.id().text().equals(id)).findFirst();
        return found.orElseThrow();
    }

    private static List<ServerName> names(String... names) {
        return List.of(names).stream().map(ServerName::new).toList();
    }

    /** The site dies while new servers wait to be added. */
    @Test
    void declaredServersThatNeverJoinedDoNotBlockRecovery() {
        String more =
                "      - { name: %s_9, ports: { client: 4399, cluster: 4398, monitor: 8399 } }\n    arbiters:\n      - { name: %s_4";
        String elsewhere =
                Topologies.STRETCH.replace("    arbiters:\n      - { name: emea_4", more.formatted("emea", "emea"));
        ResolvedTopology one = Topologies.resolve(elsewhere);
        ResolvedTopology two = Topologies.resolve(
                elsewhere.replace("    arbiters:\n      - { name: us_4", more.formatted("us", "us")));
        ClusterFixture world = ClusterFixture.healthy()
                .killed("us_1", "us_2", "us_3")
                .leaderless()
                .withMetaMembers(6); // as in earlier snapshots
        world.stream("foo").leader = null;

        PlanResult result = LostSite.result(world, one, RECOVER, null);
        Plan plan = LostSite.planned(result);

        assertThat(LostSite.ids(plan)).contains("start-emea_4", "remove-us_3").doesNotContain("remove-emea_9");
        assertThat(Warnings.only(result, ObservationWarning.ServersAssumedNotJoined.class))
                .contains("`emea_9`");

        assertThat(LostSite.refused(LostSite.result(world, two, RECOVER, null)))
                .extracting(Refusal::reason)
                .containsExactly(Reason.MEMBERS_UNCLEAR);
        var named = new SiteName("us_1,us_2,us_3");
        assertThat(LostSite.ids(LostSite.planned(LostSite.result(
                        world, FailureScope.regroupIfKnown(two, named), new Scenario.Recover(named), null))))
                .contains("start-emea_4", "remove-us_3")
                .doesNotContain("remove-us_9");
    }

    /** Somebody created the stream between two runs of the recovery, and it got a replica on the arbiter. */
    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17"})
    void arbiterThatHoldsMessagesLeavesLast(String version) {
        ClusterFixture world = LostSite.beforeLoss(version).joined("emea_4");
        world.server("emea_4").version = version;
        var made = new ClusterFixture.Stream("emea_4", "emea_2", "us_1");
        made.placement = List.of();
        world.with("made", made).killed("us_1", "us_2", "us_3").offline("us_1", "us_2", "us_3");

        Plan plan =
                LostSite.planned(LostSite.result(world, LostSite.RICH, new Scenario.Recover(new SiteName("us")), null));

        assertThat(LostSite.ids(plan)).containsSubsequence("remove-us_3", "await-APP-made", "remove-emea_4");
        assertThat(Simulator.prove(World.of(world.snapshot(), LostSite.RICH), plan)
                        .violations())
                .isEmpty();
    }

    /** A former member leads no more, and the new ones have not learned of each other (2.12.15). */
    @Test
    void stalledMoveWithOrphanedReplicaIsAwaited() {
        ClusterFixture world = LostSite.of("2.10.27");
        var moved = new ClusterFixture.Stream("emea_2", "emea_3");
        moved.replicas = 2;
        moved.placement = List.of("dc:2");
        moved.leader = null;
        moved.messages.replaceAll((server, last) -> 0L);
        moved.messages.put("emea_1", 50L);

        Plan plan = LostSite.planned(LostSite.result(
                world.with("moved", moved), LostSite.RICH, new Scenario.Recover(new SiteName("us")), null));

        assertThat(LostSite.ids(plan)).containsSubsequence("await-APP-moved", "remove-us_1");
        assertThat(plan.steps())
                .filteredOn(s -> s.action() instanceof CopyStores)
                .singleElement()
                .satisfies(s -> assertThat(s.action().serversToCopy()).contains(new ServerName("emea_1")));
        assertThat(plan.losses())
                .filteredOn(l -> l.stream().equals("moved"))
                .singleElement()
                .satisfies(l -> {
                    assertThat(l.survivors()).containsExactly(new ServerName("emea_1"));
                    assertThat(l.lastSequence()).isEqualTo(50);
                });
    }
}
