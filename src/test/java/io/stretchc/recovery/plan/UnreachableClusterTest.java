package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.change.survival.GroupOutcome;
import io.stretchc.change.survival.LossCase;
import io.stretchc.change.survival.RaftGroups;
import io.stretchc.change.survival.RecoveryForecast;
import io.stretchc.change.survival.ServerFailures;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConnectedStream;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.assessment.StatusReader;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.cluster.status.checks.ConfigComparison;
import io.stretchc.cluster.status.checks.HealthChecks;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.diagnosis.ScenarioSelector;
import io.stretchc.recovery.plan.warning.ObservationWarning;
import io.stretchc.recovery.plan.warning.ServerWarning;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.ClusterAction;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The topology of cluster west takes the streams of cluster east neither for lost nor for unaffected. */
final class UnreachableClusterTest {

    private static final String VERSION = "2.15.4";
    private static final StreamId ORDERS = new StreamId("APP", "ORDERS");
    private static final String DECLARED_ORDERS = "{ name: ORDERS, account: APP, subjects: [orders], replicas: 3 }";
    private static final String NEW_STREAM = "{ name: NEW, account: APP, subjects: [orders], replicas: 3 }";
    private static final String[] EAST = {"e1", "e2", "e3"};

    private static ResolvedTopology west(String version, String streams) {
        return west(version, streams, 3);
    }

    private static ResolvedTopology west(String version, String streams, int size) {
        List<String> servers = IntStream.rangeClosed(1, size)
                .mapToObj(number -> "{ name: w%1$d, host: w%1$d }".formatted(number))
                .toList();
        return Topologies.resolve("""
                format: 1
                cluster: { name: west, domain: hub, server_version: %s }
                sites:
                  - name: west
                    dc: 1
                    servers: %s
                gateway: { clusters: [{ name: east, hosts: ["e1:7222"] }, { name: south, hosts: ["s1:7222"] }] }
                accounts: [{ name: SYS, system: true }, { name: APP }]
                streams: [%s]
                """.formatted(version, servers, streams));
    }

    private static ClusterFixture clusters(String version, String... others) {
        return connect(west(version, ""), version, others);
    }

    private static ClusterFixture connect(ResolvedTopology topology, String version, String... others) {
        ClusterFixture world = ClusterFixture.of(topology);
        for (String cluster : others) {
            for (int i = 1; i <= 3; i++) {
                String server = cluster.substring(0, 1) + i;
                world.partner(server, cluster).server(server).version = version;
            }
        }
        return world;
    }

    private static ClusterFixture eastDown(String version) {
        return clusters(version, "east", "south").killed(EAST);
    }

    private static ClusterFixture withMirror(ClusterFixture world) {
        var mirror = new ClusterFixture.Stream("w1", "w2", "w3");
        mirror.placement = List.of();
        mirror.subjects = List.of();
        mirror.more = ",\"mirror\":{\"name\":\"ORDERS\"}";
        mirror.origins.add(new StreamState.Origin("ORDERS", 0, null, null));
        return world.with("ORDERS_DR", mirror);
    }

    /** The meta leader lists the stream, and no server reports a replica. */
    private static ClusterSnapshot listingOrders(ClusterFixture world) {
        ClusterSnapshot snapshot = world.snapshot();
        var streams = new ArrayList<>(snapshot.streams());
        var live = new StreamState.Live(true, null, List.of(), null, List.of());
        streams.add(new StreamState("APP", "ORDERS", StreamConfig.UNKNOWN, List.of(), List.of(), live));
        return snapshot.with(snapshot.servers(), snapshot.meta(), streams)
                .withConnectedStreams(List.of(
                        ConnectedStream.withoutReplica("APP", "ORDERS").withOverlappingSubjects(List.of("orders"))));
    }

    private static ClusterSnapshot runningOrders(ClusterFixture world) {
        List<String> peers =
                Stream.of(EAST).map(name -> new ServerName(name).peerId()).toList();
        return world.snapshot()
                .withConnectedStreams(List.of(new ConnectedStream("APP", "ORDERS", "east", peers, List.of("orders"))));
    }

    private static PlanInput input(ResolvedTopology topology, ClusterSnapshot snapshot) {
        return new PlanInput(topology, LostSite.SOURCE, snapshot, "sha256:s", null);
    }

    private static PlanResult plan(PlanInput input, Scenario scenario) {
        return new PlanVerifier().verify(input, Planner.plan(input.withFailureScope(scenario.site()), scenario));
    }

    private static PlanResult lose(PlanInput input, String servers) {
        return plan(input, new Scenario.Recover(new SiteName(servers)));
    }

    private static PlanResult converge(String streams, ClusterSnapshot snapshot) {
        return plan(input(west(VERSION, streams), snapshot), LostSite.change(List.of(), List.of()));
    }

    private static Refusal recommendedRefusal(ResolvedTopology topology, ClusterSnapshot snapshot) {
        PlanInput input = input(topology, snapshot);
        var selector = new ScenarioSelector(
                input,
                UnreachableClusterTest::plan,
                lost -> plan(input, LostSite.change(List.of(), List.of())),
                Set.of());
        return onlyRefusal((PlanResult) selector.decide().recommendation());
    }

    private static Refusal onlyRefusal(PlanResult result) {
        assertThat(LostSite.refused(result)).hasSize(1);
        return LostSite.refused(result).get(0);
    }

    private static PlanInput withBackupOfOrders(PlanInput input) {
        var backup = new Backup("monday/APP/ORDERS", "a".repeat(64), "2026-01-02T03:04:05Z", 1000, 3, 40, 44);
        return input.withBackups(new TreeMap<>(Map.of(ORDERS, backup)), List.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.4"})
    void failoverFromAnOwnServerLeavesAStreamThatMayBeIntact(String version) {
        for (String declared : List.of("", DECLARED_ORDERS)) {
            ClusterSnapshot snapshot =
                    listingOrders(withMirror(eastDown(version)).killed("w3"));

            Plan plan = LostSite.planned(lose(withBackupOfOrders(input(west(version, declared), snapshot)), "w3"));

            assertThat(plan.steps()).noneMatch(step -> ORDERS.equals(step.action().stream()));
            assertThat(plan.streamsLeftToOwners()).isEmpty();
            assertThat(plan.warnings()).noneMatch(warning -> warning.contains("ORDERS`"));
            assertThat(plan.losses())
                    .filteredOn(loss -> loss.id().equals(ORDERS))
                    .singleElement()
                    .satisfies(loss -> assertThat(loss.possibleHolders()).containsExactly(EAST));
        }
    }

    @Test
    void failoverNeitherRestoresNorCreatesAStreamThatRunsInAnotherCluster() {
        ClusterSnapshot snapshot =
                runningOrders(withMirror(clusters(VERSION, "east")).killed("w3").gap("account APP", "timed out"));
        for (String declared : List.of("", DECLARED_ORDERS)) {
            Plan plan = LostSite.planned(lose(withBackupOfOrders(input(west(VERSION, declared), snapshot)), "w3"));

            assertThat(plan.steps()).noneMatch(step -> ORDERS.equals(step.action().stream()));
            assertThat(plan.losses()).extracting(LossEntry::id).doesNotContain(ORDERS);
            assertThat(plan.streamsLeftToOwners()).isEmpty();
        }
    }

    @Test
    void absentDeclarationDoesNotDeleteAStreamThatMayBeIntact() {
        String absent = "{ name: ORDERS, account: APP, state: absent }";

        assertThat(converge(absent, listingOrders(eastDown(VERSION)))).isInstanceOf(PlanResult.NothingToDo.class);
    }

    @Test
    void statusDoesNotTakeAStreamThatMayBeIntactForLost() {
        ResolvedTopology topology = west(VERSION, DECLARED_ORDERS);
        ClusterSnapshot snapshot = listingOrders(eastDown(VERSION));

        assertThat(HealthChecks.findProblems(
                        new CheckContext(topology, snapshot, null, null, ConfigComparison.UNKNOWN)))
                .extracting(Problem::kind)
                .contains(ProblemKind.PARTIALLY_OBSERVED)
                .doesNotContain(ProblemKind.NO_REACHABLE_REPLICA);
        assertThat(StatusReader.read(topology, snapshot, null, "west.yaml", List.of())
                        .nextSteps())
                .extracting(NextStep::text)
                .anyMatch(text -> text.contains("`stretchc plan --lost e1,e2,e3 west.yaml`"));
    }

    @Test
    void rescueWithoutAnotherClusterReportsItsStreamsAsDataAtRisk() {
        ClusterSnapshot snapshot =
                withMirror(clusters(VERSION, "east")).killed(EAST).leaderless().snapshot();

        Plan plan = LostSite.planned(lose(input(west(VERSION, ""), snapshot), "e1,e2,e3"));

        assertThat(plan.losses()).extracting(LossEntry::id).containsExactly(ORDERS, LossEntry.UNLISTED_STREAMS);
        assertThat(plan.needsApprovalById()).isTrue();
    }

    @Test
    void rescueCountsTheVotesOfConnectedClusters() {
        ClusterSnapshot snapshot = clusters(VERSION, "east", "south", "north")
                .killed("e1", "e2", "e3", "n1", "n2", "n3")
                .leaderless()
                .snapshot();

        Plan plan = LostSite.planned(lose(input(west(VERSION, ""), snapshot), "e1,e2,e3,n1,n2,n3"));

        assertThat(plan.steps()).anyMatch(step -> step.action().equals(new ClusterAction.RescueQuorum(6)));
    }

    @Test
    void earlierSnapshotNamesTheStreamsOfALostCluster() {
        ClusterSnapshot snapshot =
                clusters(VERSION, "east").killed(EAST).leaderless().snapshot();
        PlanInput input =
                input(west(VERSION, ""), snapshot).withEarlierSnapshot(runningOrders(clusters(VERSION, "east")));

        assertThat(LostSite.planned(lose(input, "e1,e2,e3")).losses())
                .extracting(LossEntry::id)
                .contains(ORDERS);
    }

    @Test
    void temporaryFailoverReportsTheStreamsOfAnotherCluster() {
        ClusterSnapshot snapshot =
                clusters(VERSION, "east").killed(EAST).leaderless().snapshot();

        PlanResult result = plan(input(west(VERSION, ""), snapshot), new Scenario.Bridge(new SiteName("e1,e2,e3")));

        assertThat(LostSite.planned(result).losses())
                .extracting(LossEntry::id)
                .containsExactly(LossEntry.UNLISTED_STREAMS);
    }

    @Test
    void lostStreamOfAnotherClusterIsPredictedToStayOffline() {
        Plan plan = LostSite.planned(lose(input(west(VERSION, ""), listingOrders(eastDown(VERSION))), "e1,e2,e3"));

        assertThat(plan.losses())
                .filteredOn(loss -> loss.id().equals(ORDERS))
                .singleElement()
                .satisfies(loss ->
                        assertThat(loss.reason()).contains("stays offline").doesNotContain("EMPTY"));
    }

    @Test
    void lostStreamOfAnotherClusterIsRestoredFromItsBackup() {
        PlanInput input = withBackupOfOrders(input(west(VERSION, ""), listingOrders(eastDown(VERSION))));

        assertThat(LostSite.planned(lose(input, "e1,e2,e3")).steps())
                .anyMatch(step -> step.action().backup() != null);
    }

    @Test
    void lastReplicaInAnotherClusterIsLeftToItsTopology() {
        ClusterSnapshot snapshot =
                runningOrders(clusters(VERSION, "east", "south").killed("e1", "e2"));

        Refusal refusal = onlyRefusal(lose(input(west(VERSION, ""), snapshot), "e1,e2"));

        assertThat(refusal.reason()).isEqualTo(Reason.NEEDS_OTHER_TOPOLOGY);
        assertThat(refusal.remedy()).contains("--lost e1,e2", "`east`");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15"})
    void unreachableReplicaInAnotherClusterIsNotOutvoted(String version) {
        PlanInput input = input(
                west(version, ""),
                listingOrders(eastDown(version).partner("e4", "east").partner("e5", "east")));
        Refusal refusal = onlyRefusal(lose(input, "e1,e2"));
        assertThat(refusal.reason()).isEqualTo(Reason.LAST_REPLICA_AT_RISK);
        assertThat(refusal.remedy()).contains("--lost e1,e2,e3");
        assertThat(lose(input, "e1,e2,e3")).isInstanceOf(PlanResult.Planned.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15"})
    void unreachableOwnReplicaIsNotOutvotedWhileAnotherServerIsDown(String version) {
        ResolvedTopology topology = west(version, "", 5);
        ClusterFixture world = connect(topology, version, "east", "south")
                .killed("w1", "w2", "w3", "e1")
                .claimedBy("w4");
        PlanInput input = input(topology, listingOrders(world));
        Refusal refusal = onlyRefusal(lose(input, "w1,w2"));
        assertThat(refusal.reason()).isEqualTo(Reason.LAST_REPLICA_AT_RISK);
        assertThat(refusal.remedy()).contains("--lost w1,w2,w3");
        assertThat(lose(input, "w1,w2,w3")).isInstanceOf(PlanResult.Planned.class);
    }

    @Test
    void standInsAreNotDemandedForAnotherCluster() {
        ClusterSnapshot snapshot =
                clusters("2.12.15", "east").killed(EAST).leaderless().snapshot();

        assertThat(onlyRefusal(lose(input(west("2.12.15", ""), snapshot), "e1,e2,e3"))
                        .reason())
                .isEqualTo(Reason.NEEDS_OTHER_TOPOLOGY);
    }

    @Test
    void clusterWithoutQuorumIsWarnedOfAFailoverByTheOthers() {
        ClusterSnapshot snapshot =
                clusters(VERSION, "east").killed(EAST).leaderless().snapshot();

        assertThat(recommendedRefusal(west(VERSION, ""), snapshot).remedy()).contains("split-brain");
    }

    private static ClusterSnapshot seenFromEast(ClusterFixture world) {
        ClusterSnapshot seen = world.killed("w1", "w2", "w3").claimedBy("e1").snapshot();
        return new ClusterSnapshot("east", seen.domain(), seen.servers(), seen.meta(), List.of(), List.of());
    }

    @Test
    void clusterThatIsDownIsSentToTheTopologyOfARunningOne() {
        ClusterSnapshot snapshot = seenFromEast(clusters(VERSION, "east", "south"));

        Refusal refusal = onlyRefusal(lose(input(west(VERSION, ""), snapshot), "west"));

        assertThat(refusal.reason()).isEqualTo(Reason.NEEDS_OTHER_TOPOLOGY);
        assertThat(refusal.remedy()).contains("`stretchc plan --lost w1,w2,w3` with the topology of cluster `east`");
    }

    @Test
    void simulatedLossOfTheClusterIsNotTakenForARename() {
        ResolvedTopology topology = west(VERSION, "");
        var forecast = new RecoveryForecast(
                topology, LostSite.SOURCE, clusters(VERSION, "east", "south").snapshot());

        PlanResult result = forecast.plan(LossCase.of(topology, List.of(new SiteName("west")), List.of()))
                .orElseThrow();

        assertThat(onlyRefusal(result).reason()).isEqualTo(Reason.NEEDS_OTHER_TOPOLOGY);
    }

    @Test
    void snapshotFileKeepsConnectedStreamsOutOfItsFingerprint() throws IOException {
        ClusterSnapshot snapshot = runningOrders(clusters(VERSION, "east"));
        var codec = new SnapshotCodec();
        var file = new ByteArrayOutputStream();
        codec.write(snapshot, file);

        assertThat(codec.read(new ByteArrayInputStream(file.toByteArray()), file.size()))
                .isEqualTo(new SnapshotCodec.Reading.Good(
                        snapshot, codec.fingerprint(snapshot.withConnectedStreams(List.of()))));
    }

    @Test
    void removedClusterIsNotToldToStartWithItsStores() {
        ClusterSnapshot snapshot = seenFromEast(clusters(VERSION, "east").withMetaMembers(3, EAST));

        assertThat(Census.of(snapshot, Census.ExpectedServers.of(west(VERSION, "")))
                        .presence())
                .isEqualTo(Census.Presence.NOT_IN_META_GROUP);
    }

    @Test
    void renamedClusterIsNotTakenForDown() {
        var renamed = new Census.ExpectedServers("other", List.of(new ServerName("w1")), List.of(), List.of("east"));

        assertThat(Census.of(clusters(VERSION, "east").snapshot(), renamed).isClusterDown())
                .isFalse();
    }

    @Test
    void removedClusterThatRunsAgainIsToldHowToRejoin() {
        ClusterSnapshot snapshot = clusters(VERSION, "east")
                .withMetaMembers(3, EAST)
                .claimedBy("e1")
                .snapshot();

        assertThat(recommendedRefusal(west(VERSION, DECLARED_ORDERS), snapshot).reason())
                .isEqualTo(Reason.REMOVED_CLUSTER_RUNNING);
    }

    @Test
    void streamOfAClusterThatIsDownOrRemovedBlocksNoOtherChange() {
        String unrelated = "{ name: NEW, account: APP, subjects: [other], replicas: 3 }";
        ClusterSnapshot down = listingOrders(eastDown(VERSION));
        ClusterSnapshot knownOnlyById = down.withMappedMembers(
                (group, peer) -> down.server(new ServerName(peer.label())).isPresent()
                        ? peer
                        : new Member(null, peer.peer(), peer.live()));
        ClusterSnapshot noSpareVote = listingOrders(eastDown(VERSION).killed("s1"));
        ClusterSnapshot removed = listingOrders(clusters(VERSION, "south"));

        for (ClusterSnapshot snapshot : List.of(down, knownOnlyById, noSpareVote, removed)) {
            assertThat(LostSite.planned(converge(unrelated, snapshot)).steps())
                    .anyMatch(step -> new StreamId("APP", "NEW").equals(step.action().stream()));
        }
        assertThat(Warnings.kinds(converge(unrelated, down)))
                .contains(ObservationWarning.StreamsMayBeInUnreachableCluster.class);
    }

    @Test
    void restartNeedsASpareVoteInTheWholeSuperCluster() {
        var restart = LostSite.change(List.of(), List.of(new ServerName("w2")));
        ResolvedTopology topology = west(VERSION, "");

        assertThat(plan(input(topology, listingOrders(eastDown(VERSION))), restart))
                .isInstanceOf(PlanResult.Planned.class);
        assertThat(onlyRefusal(plan(
                                input(topology, eastDown(VERSION).killed("s1").snapshot()), restart))
                        .reason())
                .isEqualTo(Reason.SURVIVORS_MISSING);
    }

    @Test
    void deletionIsAdvisedOnlyOnceTheServersOfTheStreamAreRemoved() {
        Refusal running = onlyRefusal(converge(NEW_STREAM, runningOrders(clusters(VERSION, "east"))));
        Refusal down = onlyRefusal(converge(NEW_STREAM, listingOrders(eastDown(VERSION))));
        Refusal removed = onlyRefusal(converge(NEW_STREAM, listingOrders(clusters(VERSION, "south"))));

        assertThat(running.remedy()).doesNotContain("stream rm");
        assertThat(down.remedy()).contains("--lost e1,e2,e3").doesNotContain("stream rm");
        assertThat(removed.remedy()).contains("nats stream rm -f --context=APP ORDERS");
    }

    @Test
    void streamOfAnotherClusterIsNotCreatedAgain() {
        Refusal running = onlyRefusal(converge(DECLARED_ORDERS, runningOrders(clusters(VERSION, "east"))));
        Refusal down = onlyRefusal(converge(DECLARED_ORDERS, listingOrders(eastDown(VERSION))));

        assertThat(running.remedy()).contains("nats stream edit -f --cluster=west");
        assertThat(down.reason()).isEqualTo(Reason.UNSUPPORTED_CHANGE);
    }

    /** The meta leader does not list the account, or there is no meta leader. */
    private static ClusterSnapshot notListingOrders(ClusterFixture world) {
        return withMirror(world).gap("account APP", "timed out").snapshot();
    }

    private static void assertOrdersIsLeftAlone(Plan plan) {
        assertThat(plan.steps()).noneMatch(step -> ORDERS.equals(step.action().stream()));
        assertThat(plan.warnings()).noneMatch(text -> text.contains("ORDERS`") && text.contains("EMPTY"));
        assertThat(plan.losses())
                .filteredOn(loss -> loss.id().equals(ORDERS))
                .singleElement()
                .satisfies(loss -> assertThat(loss.reason()).doesNotContain("EMPTY"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.4"})
    void declaredStreamThatNobodyListsMayBeIntactInAnotherCluster(String version) {
        ClusterSnapshot snapshot = notListingOrders(eastDown(version).killed("w3"));
        Plan plan = LostSite.planned(lose(withBackupOfOrders(input(west(version, DECLARED_ORDERS), snapshot)), "w3"));
        assertOrdersIsLeftAlone(plan);
        assertThat(plan.losses())
                .filteredOn(loss -> loss.id().equals(ORDERS))
                .allSatisfy(loss -> assertThat(loss.possibleHolders()).containsExactly(EAST));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.4"})
    void declaredStreamOfALostClusterIsNotPredictedToComeBack(String version) {
        for (ClusterSnapshot snapshot :
                List.of(listingOrders(eastDown(version)), notListingOrders(eastDown(version)))) {
            assertOrdersIsLeftAlone(
                    LostSite.planned(lose(input(west(version, DECLARED_ORDERS), snapshot), "e1,e2,e3")));
        }
    }

    @Test
    void rescueRestoresADeclaredStreamOfALostClusterOnlyFromItsBackup() {
        ClusterSnapshot snapshot =
                clusters(VERSION, "east").killed(EAST).leaderless().snapshot();
        PlanInput input = input(west(VERSION, DECLARED_ORDERS), snapshot);
        assertOrdersIsLeftAlone(LostSite.planned(lose(input, "e1,e2,e3")));
        assertThat(LostSite.planned(lose(withBackupOfOrders(input), "e1,e2,e3")).steps())
                .anyMatch(step -> step.action().backup() != null);
    }

    @Test
    void declaredStreamOfARemovedClusterMustBeDeletedBeforeItIsCreated() {
        Refusal refusal = onlyRefusal(converge(DECLARED_ORDERS, listingOrders(clusters(VERSION, "south"))));
        assertThat(refusal.remedy()).contains("nats stream rm -f --context=APP ORDERS");
    }

    @Test
    void statusDoesNotCallAStreamMissingWhileNobodyCanListIt() {
        ClusterFixture world = clusters(VERSION, "east").killed(EAST).leaderless();
        ClusterSnapshot namingPeers = world.snapshot();
        ClusterSnapshot countingPeers = world.withMetaMembers(6).snapshot();
        for (ClusterSnapshot snapshot : List.of(namingPeers, countingPeers)) {
            var context =
                    new CheckContext(west(VERSION, DECLARED_ORDERS), snapshot, null, null, ConfigComparison.UNKNOWN);
            assertThat(HealthChecks.findProblems(context))
                    .extracting(Problem::kind)
                    .contains(ProblemKind.PARTIALLY_OBSERVED)
                    .doesNotContain(ProblemKind.STREAM_MISSING, ProblemKind.NO_REACHABLE_REPLICA);
        }
    }

    @Test
    void gatewayThatOnlyTheServersReportMakesTheOtherPeersUnreachableAndNotStale() {
        ResolvedTopology withoutGateway = Topologies.resolve("""
                format: 1
                cluster: { name: west, domain: hub, server_version: 2.15.4 }
                sites:
                  - name: west
                    dc: 1
                    servers: [{ name: w1, host: w1 }, { name: w2, host: w2 }, { name: w3, host: w3 }]
                accounts: [{ name: SYS, system: true }, { name: APP }]
                """);
        ClusterFixture world = clusters(VERSION).partner("e1", "east").killed("e1");
        world.server("w1").settings = "{\"gateway\":{\"name\":\"west\"}}";
        assertThat(plan(input(withoutGateway, listingOrders(world)), new Scenario.Purge()))
                .isInstanceOf(PlanResult.NothingToDo.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.4"})
    void noOperationTouchesTheStreamsOrPeersOfAnUnreachableCluster(String version) {
        List<ServerName> w1 = List.of(new ServerName("w1"));
        List<Scenario> operations = List.of(
                new Scenario.Evacuate(w1),
                new Scenario.Purge(),
                new Scenario.Home(),
                new Scenario.Rebalance(),
                new Scenario.Refill(),
                new Scenario.Fallback(List.of(), /* undo= */ false),
                new Scenario.Replace(new ServerName("w3"), null),
                new Scenario.Recover(new SiteName("w3")),
                new Scenario.Bridge(new SiteName("w3")),
                new Scenario.Return(new SiteName("w3")),
                LostSite.change(List.of(), w1));
        List<ClusterSnapshot> states = List.of(
                listingOrders(withMirror(eastDown(version))),
                listingOrders(withMirror(eastDown(version).killed("w3"))),
                listingOrders(withMirror(clusters(version, "east", "south").killed("e1"))),
                notListingOrders(eastDown(version)),
                notListingOrders(eastDown(version).killed("w3")),
                notListingOrders(eastDown(version).killed("w3", "s1").leaderless()));
        var plans = new ArrayList<Plan>();
        for (ClusterSnapshot snapshot : states) {
            for (Scenario operation : operations) {
                PlanResult result = plan(withBackupOfOrders(input(west(version, ""), snapshot)), operation);
                if (result instanceof PlanResult.Planned planned) {
                    plans.add(planned.plan());
                }
            }
        }
        assertThat(plans).hasSizeGreaterThan(states.size());
        assertThat(plans).flatExtracting(Plan::steps).extracting(Step::action).allSatisfy(action -> {
            assertThat(action.stream()).isNotEqualTo(ORDERS);
            assertThat(Stream.ofNullable(action.removedMetaPeer()))
                    .allMatch(peer -> peer.id().equals(new ServerName("w3").peerId()));
        });
    }

    private static SurvivalTable simulate(String version, ClusterSnapshot snapshot) {
        ResolvedTopology topology = west(version, "");
        return SurvivalTable.of(
                topology,
                RaftGroups.observed(snapshot, topology),
                /* observed= */ true,
                List.of(),
                2,
                new RecoveryForecast(topology, LostSite.SOURCE, snapshot)::summarizeRecoveryFrom);
    }

    @Test
    void simulationCountsUnreachablePeersAsDown() {
        SurvivalTable table = simulate(VERSION, eastDown(VERSION).snapshot());
        assertThat(table.losses()).extracting(row -> row.effect().votersLeft()).containsExactly(3, 5, 5, 5);
        assertThat(table.failures()).extracting(ServerFailures::metaStops).containsExactly(0L, 3L);
        assertThat(table.breakingPoints().get(0).servers()).isEqualTo(2);
    }

    @Test
    void simulationCountsPeersThatNobodyNamesAsDown() {
        ClusterSnapshot snapshot = clusters(VERSION, "east")
                .killed(EAST)
                .leaderless()
                .withMetaMembers(6)
                .snapshot();
        SurvivalTable table = simulate(VERSION, snapshot);
        assertThat(table.losses()).extracting(row -> row.effect().meta()).containsOnly(GroupOutcome.NO_QUORUM);
        assertThat(table.breakingPoints().get(0).servers()).isZero();
    }

    @Test
    void simulationTakesNoUnreachableReplicaForLost() {
        ClusterSnapshot snapshot =
                withMirror(clusters(VERSION, "east")).killed("w3").snapshot();
        SurvivalTable table = simulate(VERSION, snapshot);
        assertThat(table.failures()).extracting(ServerFailures::streamsStop).containsExactly(2L, 3L);
        assertThat(table.failures()).extracting(ServerFailures::streamsLost).containsOnly(0L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.4"})
    void simulatedLossWithoutAMetaQuorumIsNotTakenForARename(String version) {
        ResolvedTopology topology = west(version, "");
        PlanResult result = new RecoveryForecast(
                        topology, LostSite.SOURCE, clusters(version, "east").snapshot())
                .plan(LossCase.ofSites(topology).get(0))
                .orElseThrow();
        assertThat(onlyRefusal(result).reason()).isEqualTo(Reason.NEEDS_OTHER_TOPOLOGY);
    }

    @Test
    void startOfAStoppedClusterWarnsThatTheOthersMayHaveRemovedIt() {
        ResolvedTopology topology = west(VERSION, "");
        List<ServerLocation> servers =
                topology.backbone().servers().stream().map(ServerLocation::of).toList();
        PlanResult result = Planner.plan(
                input(topology, ClusterSnapshot.ofStoppedCluster(topology.backbone())),
                new Scenario.Start(servers, /* isFirstDeployment= */ false, null));
        assertThat(Warnings.kinds(result)).contains(ServerWarning.MayHaveBeenRemovedByConnectedCluster.class);
    }
}
