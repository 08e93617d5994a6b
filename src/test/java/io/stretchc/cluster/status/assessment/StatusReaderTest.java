package io.stretchc.cluster.status.assessment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.stretchc.Topologies;
import io.stretchc.cluster.GoldenTexts;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.cluster.status.Instruction;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.Remedy;
import io.stretchc.cluster.status.report.ClusterState;
import io.stretchc.cluster.status.report.ClusterStatus;
import io.stretchc.cluster.status.report.Health;
import io.stretchc.cluster.status.report.MetaStatus;
import io.stretchc.cluster.status.report.ServerStatus;
import io.stretchc.cluster.status.report.StreamStatus;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The state, problems and next steps that {@code status} derives from a snapshot. */
final class StatusReaderTest {
    private static final String[] US = {"us_1", "us_2", "us_3"};

    @RegisterExtension
    final GoldenTexts wording = new GoldenTexts();

    private static List<String> commands(ClusterStatus status) {
        return status.nextSteps().stream()
                .flatMap(step -> Stream.ofNullable(step.command()))
                .toList();
    }

    /** Returns the status with a recommended plan. */
    private static ClusterStatus withPlan(ClusterFixture world) {
        var recommended = NextStep.run(
                NextStep.Kind.PLAN,
                "To be done:",
                Instruction.Stretchc.plan().withOutputFile("plan.yaml"),
                "stretch.yaml");
        return StatusReader.read(ClusterFixture.TOPOLOGY, world.snapshot(), null, "stretch.yaml", List.of(recommended));
    }

    private static List<ProblemKind> streamProblemKinds(ClusterStatus status) {
        return status.streamProblems().stream().map(Problem::kind).toList();
    }

    private static List<ServerName> names(String... names) {
        return Stream.of(names).map(ServerName::new).toList();
    }

    private static List<ServerName> serversWith(ClusterStatus status, ProblemKind kind) {
        return Problem.affectedServers(
                kind.isClusterScoped() ? status.clusterProblems() : status.streamProblems(), kind);
    }

    private static NextStep remedyOf(Invariant invariant) {
        Remedy remedy = invariant.suggestedRemedy();
        return NextStep.manual(new NextStep.Advice("", remedy), "stretch.yaml");
    }

    private static void assertMetaMembers(ClusterStatus status, int live, int size, int quorum) {
        assertThat(status.meta())
                .returns(live, MetaStatus::liveMembers)
                .returns(size, MetaStatus::size)
                .returns(quorum, MetaStatus::quorum);
    }

    private void assertFirstStepIsManual(ClusterStatus status, String... values) {
        NextStep first = status.nextSteps().get(0);
        assertThat(first.kind()).isEqualTo(NextStep.Kind.MANUAL);
        assertThat(first.text()).contains(values);
        wording.expect(first.text());
    }

    private void expectWordingOfStreamProblems(ClusterStatus status) {
        status.streamProblems()
                .forEach(problem ->
                        wording.expect(problem.stream() + ": " + problem.kind().title() + ": " + problem.text()));
    }

    @Test
    void healthyClusterHasNoProblemsOrWarnings() {
        ClusterStatus status = ClusterFixture.healthy().status();

        assertThat(status.state()).isEqualTo(ClusterState.HEALTHY);
        assertThat(status.meta().leader()).isEqualTo(new ServerName("emea_1"));
        wording.expect(status.headline());
        assertThat(status.meta().quorum()).isEqualTo(4);
        assertThat(status.meta().faultTolerance()).isEqualTo(2);
        assertThat(status.streamProblems()).isEmpty();
        assertThat(status.warnings()).isEmpty();
        assertThat(status.nextSteps()).extracting(NextStep::kind).containsExactly(NextStep.Kind.VERIFY);
    }

    @Test
    void newestProcessOfADuplicateNameIsReportedWithItsHost() {
        ClusterStatus status = statusWithADuplicate("");

        assertThat(status.nextSteps())
                .singleElement()
                .satisfies(n -> assertThat(n.text())
                        .contains("`us_1`", "`10.1.0.1`", "2026-01-01T00:00:00Z")
                        .doesNotContain("10.2.0.1"));
        assertThat(status.nextSteps()).extracting(NextStep::kind).containsExactly(NextStep.Kind.CHECK_AGAIN);
        assertThat(commands(status)).containsExactly("stretchc status stretch.yaml");
    }

    @Test
    void aDriverWithHostsFencesADuplicateWithAPlan() {
        assertThat(commands(statusWithADuplicate("lifecycle: { kind: ssh }\n")))
                .containsExactly("stretchc plan stretch.yaml -o fence.yaml");
    }

    /** The lost host boots, and its server runs beside the stand-in that took its place. */
    private static ClusterStatus statusWithADuplicate(String lifecycle) {
        ResolvedTopology topology = Topologies.resolve(Topologies.STRETCH
                        .replace("name: us_1,", "name: us_1, host: 10.1.0.1,")
                        .replace(
                                "placements:\n",
                                "    stand_ins: [{ for: us_1, host: 10.2.0.1, ports: { client: 4230, cluster: 4250 } }]\nplacements:\n")
                + lifecycle);
        ClusterSnapshot snapshot = ClusterFixture.of(topology).snapshot();
        ServerState booted = snapshot.server(new ServerName("us_1")).orElseThrow();
        List<String> tags = topology.backbone().standbys(Role.STAND_IN).get(0).tags();
        var standIn = new ServerState(
                booted.name(),
                booted.peer(),
                booted.version(),
                booted.cluster(),
                booted.domain(),
                booted.site(),
                tags,
                booted.jetstream(),
                new ServerState.Live(
                        "N", "2025-12-31T23:00:00.5Z", null, booted.live().meta(), 0, 0));
        var both = new ClusterSnapshot(
                snapshot.cluster(),
                snapshot.domain(),
                Stream.concat(snapshot.servers().stream(), Stream.of(standIn)).toList(),
                snapshot.meta(),
                snapshot.streams(),
                snapshot.gaps());

        return StatusReader.read(topology, both, null, "stretch.yaml", List.of());
    }

    @Test
    void consumerWithoutReachableReplicaIsAProblemOfItsStream() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").unseen.addAll(List.of("c1", "c2"));

        ClusterStatus status = world.killed("us_1").status();

        assertThat(status.streamProblems())
                .filteredOn(t -> t.kind() == ProblemKind.CONSUMER_UNAVAILABLE)
                .singleElement()
                .returns(List.of(new ServerName("us_1")), Problem::servers)
                .satisfies(t -> assertThat(t.text()).contains("`c1`", "`c2`"));
        expectWordingOfStreamProblems(status);
    }

    @Test
    void leaderlessConsumerIsAProblemOfItsStream() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").consumerLed = false;

        ClusterStatus status = world.status();

        assertThat(status.streamProblems())
                .filteredOn(t -> t.kind() == ProblemKind.CONSUMER_UNAVAILABLE)
                .singleElement()
                .satisfies(t -> assertThat(t.text()).contains("`dur`"));
        expectWordingOfStreamProblems(status);
    }

    @Test
    void aLeaderThatLacksMessagesIsTheWorstProblem() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").leader = "us_1";
        world.stream("foo").messages.putAll(Map.of("us_1", 0L, "us_2", 0L));
        world.stream("foo").behind.add("emea_1");

        ClusterStatus status = world.status();

        assertThat(status.state()).isEqualTo(ClusterState.DEGRADED);
        assertThat(status.streamProblems())
                .extracting(Problem::kind, Problem::servers)
                .startsWith(tuple(ProblemKind.LEADER_BEHIND, names("us_1", "emea_1")));
        wording.expect(status.headline());
        expectWordingOfStreamProblems(status);
        assertFirstStepIsManual(status, "`emea_1`", "APP/foo");
    }

    @Test
    void headlinePromisesNoElectionIfVotersHaveEmptyLogs() {
        ClusterFixture world = ClusterFixture.healthy();
        ClusterFixture.TOPOLOGY
                .backbone()
                .servers()
                .forEach(server -> world.server(server.name().text()).version = "2.12.15");

        ClusterStatus status =
                world.killed("emea_1").leaderless().empty("us_1", "us_2").status();

        assertThat(status.meta().leader()).isNull();
        assertThat(status.headline()).contains("us_1, us_2").doesNotContain("20");
        wording.expect(status.headline());
    }

    @Test
    void firstStepIsToCopyTheUnreachableStoreIfAllReachableReplicasAreEmpty() {
        ClusterFixture world = ClusterFixture.healthy().killed("emea_1").claimedBy("emea_2");
        world.stream("foo").leader = "us_1";
        world.stream("foo").messages.putAll(Map.of("us_1", 0L, "us_2", 0L));

        ClusterStatus status = world.status();

        assertThat(streamProblemKinds(status)).contains(ProblemKind.ONLY_EMPTY_REPLICAS_REACHABLE);
        assertFirstStepIsManual(status, "`emea_1`", "APP/foo");
    }

    @Test
    void emptyControlBucketOfAMirroredSiteIsNotReportedAsEmptied() {
        ClusterFixture world = ClusterFixture.healthy().killed("emea_1").claimedBy("emea_2");
        ClusterFixture.Stream bucket = world.stream("foo");
        bucket.leader = "us_1";
        bucket.messages.putAll(Map.of("us_1", 0L, "us_2", 0L));
        world.without("foo").with("KV_stretchc_hub", bucket);

        assertThat(streamProblemKinds(world.status()))
                .contains(ProblemKind.REPLICA_UNREACHABLE)
                .doesNotContain(ProblemKind.ONLY_EMPTY_REPLICAS_REACHABLE);
    }

    /** Members that restarted empty never heard from the unreachable one; those of a new stream have. */
    @Test
    void newStreamWithAnUnreachableMemberIsNotReportedAsEmptied() {
        ClusterFixture world = ClusterFixture.healthy().killed("emea_1").claimedBy("emea_2");
        world.stream("foo").leader = "us_1";
        world.stream("foo").messages.putAll(Map.of("us_1", 0L, "us_2", 0L));
        world.stream("foo").heard = Duration.ofSeconds(40);

        assertThat(streamProblemKinds(world.status()))
                .contains(ProblemKind.REPLICA_UNREACHABLE)
                .doesNotContain(ProblemKind.ONLY_EMPTY_REPLICAS_REACHABLE);
    }

    @Test
    void streamThatLostMessagesSinceTheBaselineIsReported() {
        ClusterFixture world = ClusterFixture.healthy();
        var before = world.snapshot();
        world.stream("foo").messages.replaceAll((server, last) -> last - 2);

        ClusterStatus status =
                StatusReader.read(ClusterFixture.TOPOLOGY, world.snapshot(), before, "stretch.yaml", List.of());

        assertThat(streamProblemKinds(status)).containsExactly(ProblemKind.MESSAGES_LOST);
        expectWordingOfStreamProblems(status);
        assertFirstStepIsManual(status, "APP/foo");
    }

    @Test
    void consumersOfALeaderlessStreamAreNotReportedSeparately() {
        ClusterFixture world = ClusterFixture.healthy().killed(US).leaderless();
        world.stream("foo").leader = null;

        assertThat(world.status().streamProblems())
                .extracting(Problem::kind)
                .contains(ProblemKind.NO_LEADER)
                .doesNotContain(ProblemKind.CONSUMER_UNAVAILABLE);
    }

    @Test
    void losingHalfOfTheServersMeansNoMetaQuorum() {
        ClusterStatus status = ClusterFixture.healthy().killed(US).leaderless().status();

        assertThat(status.state()).isEqualTo(ClusterState.NO_META_QUORUM);
        assertMetaMembers(status, /* live= */ 3, /* size= */ 6, /* quorum= */ 4);
        wording.expect(status.headline());
        assertThat(status.sites().get(0).reachable()).isZero();
    }

    @Test
    void partitionedSiteIsReportedWithoutSuggestingAFailover() {
        ClusterStatus status =
                ClusterFixture.healthy().partitioned(US).leaderless().status();

        assertThat(status.state()).isEqualTo(ClusterState.NO_META_QUORUM);
        assertMetaMembers(status, /* live= */ 3, /* size= */ 6, /* quorum= */ 4);
        wording.expect(status.headline());
        assertThat(commands(status)).isEmpty();
        assertThat(status.sites().get(0).reachable()).isZero();
        assertThat(status.sites().get(0).partitioned()).isEqualTo(3);
        assertThat(status.servers()).filteredOn(ServerStatus::isPartitioned).hasSize(3);
    }

    @Test
    void staleMetaLeaderWithoutAMajorityMeansNoMetaQuorum() {
        ClusterStatus status = ClusterFixture.healthy().killed(US).status();

        assertThat(status.state()).isEqualTo(ClusterState.NO_META_QUORUM);
        assertMetaMembers(status, /* live= */ 3, /* size= */ 6, /* quorum= */ 4);
        assertThat(status.meta().leader()).isEqualTo(new ServerName("emea_1"));
        wording.expect(status.headline());
    }

    @Test
    void isolatedMetaLeaderMeansNoMetaQuorumAlthoughAllServersRespond() {
        ClusterStatus status = ClusterFixture.healthy()
                .offline("us_1", "us_2", "us_3", "emea_2")
                .status();

        assertThat(status.state()).isEqualTo(ClusterState.NO_META_QUORUM);
        assertThat(status.meta().isolated()).isTrue();
        assertThat(status.meta().leader()).isEqualTo(new ServerName("emea_1"));
        wording.expect(status.headline());
    }

    @Test
    void metaElectionIsDegradedNotALossOfQuorum() {
        ClusterStatus status = ClusterFixture.healthy().leaderless().status();

        assertThat(status.state()).isEqualTo(ClusterState.DEGRADED);
        assertThat(status.meta().leader()).isNull();
        assertMetaMembers(status, /* live= */ 6, /* size= */ 6, /* quorum= */ 4);
        wording.expect(status.headline());
    }

    @Test
    void clusterWithARemovedSiteIsDegraded() {
        ClusterStatus status = ClusterFixture.healthy()
                .killed(US)
                .withMetaMembers(3, "emea_1", "emea_2", "emea_3")
                .status();

        assertThat(status.state()).isEqualTo(ClusterState.DEGRADED);
    }

    @Test
    void noManualEditIsSuggestedForAStreamThatAFailoverMoved() {
        ClusterFixture world = ClusterFixture.healthy()
                .with("foo", new ClusterFixture.Stream("emea_1", "emea_2", "emea_3"))
                .killed(US)
                .withMetaMembers(3, "emea_1", "emea_2", "emea_3");
        world.stream("foo").placement = List.of("dc:1");
        ClusterStatus status = withPlan(world);

        assertThat(streamProblemKinds(status)).contains(ProblemKind.CONFIG_DIFFERS);
        assertThat(status.nextSteps()).noneMatch(n -> n.text().contains("nats stream edit"));
    }

    @Test
    void twoMetaLeadersMeanSplitBrain() {
        ClusterStatus status =
                ClusterFixture.healthy().claimedBy("emea_1", "us_1").status();

        assertThat(status.state()).isEqualTo(ClusterState.SPLIT);
        assertThat(status.headline()).contains("emea_1, us_1");
        wording.expect(status.headline());
    }

    @Test
    void activeRescueMeansRescuedState() {
        ClusterStatus status = ClusterFixture.healthy().killed(US).rescued(3).status();

        assertThat(status.state()).isEqualTo(ClusterState.RESCUED);
        assertMetaMembers(status, /* live= */ 3, /* size= */ 6, /* quorum= */ 3);
        wording.expect(status.headline());
    }

    @Test
    void runningArbiterMeansRestoringState() {
        ClusterFixture world = ClusterFixture.healthy().killed(US).joined("emea_4");
        world.stream("foo").leader = null;
        ClusterStatus status = world.status();

        assertThat(status.state()).isEqualTo(ClusterState.RESTORING);
        assertThat(status.servers())
                .filteredOn(s -> s.role() == Role.ARBITER)
                .extracting(ServerStatus::name)
                .isEqualTo(names("emea_4"));
        wording.expect(status.headline());
        assertThat(status.meta().liveMembers()).isEqualTo(4);
    }

    @Test
    void mixedVersionsLeaveTheClusterHealthy() {
        ClusterFixture world = ClusterFixture.healthy();
        world.server("us_1").version = "2.10.29";

        assertThat(world.status().state()).isEqualTo(ClusterState.HEALTHY);
    }

    @Test
    void runningStandInMeansRestoringState() {
        ResolvedTopology topology = Topologies.resolve(Topologies.STRETCH.replace("    preferred_leader: true\n", """
                preferred_leader: true
                stand_ins:
                  - { for: us_1, ports: { client: 4232, cluster: 4252, monitor: 8232 } }
            """));
        ClusterFixture world =
                ClusterFixture.healthy().killed(US).joined("emea_4").started("us_1");
        world.server("us_1").tags =
                topology.backbone().standbys(Role.STAND_IN).get(0).tags();

        ClusterStatus status = StatusReader.read(topology, world.snapshot(), null, "stretch.yaml", List.of());

        assertThat(status.state()).isEqualTo(ClusterState.RESTORING);
    }

    @Test
    void arbiterCountsAsAVoterWithoutALeaderOnlyOnOlderVersions() {
        ClusterFixture world = ClusterFixture.healthy().killed(US).leaderless().started("emea_4");
        assertThat(world.status().meta().liveMembers()).isEqualTo(4);

        world.server("emea_4").version = "2.12.15";
        assertThat(world.status().meta().liveMembers()).isEqualTo(3);
    }

    @Test
    void laggingReplicaMeansRestoringState() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").behind.add("us_1");
        ClusterStatus status = world.status();

        assertThat(status.state()).isEqualTo(ClusterState.RESTORING);
        wording.expect(status.headline());
        assertThat(serversWith(status, ProblemKind.CATCHING_UP)).isEqualTo(names("us_1"));
        expectWordingOfStreamProblems(status);
    }

    /** The replica falls further behind with every message, so the cluster is not recovering. */
    @Test
    void aServerWhoseStorageIsAtItsLimitDoesNotCatchUp() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").behind.add("us_1");
        world.server("us_1").storage = 100;
        ClusterStatus status = world.status();

        assertThat(status.state()).isEqualTo(ClusterState.DEGRADED);
        assertThat(status.streamProblems().get(0).kind()).isEqualTo(ProblemKind.REPLICA_STORAGE_FULL);
        assertThat(serversWith(status, ProblemKind.REPLICA_STORAGE_FULL)).isEqualTo(names("us_1"));
        assertThat(status.nextSteps()).contains(remedyOf(Invariant.IV401));
        expectWordingOfStreamProblems(status);
    }

    @Test
    void oneUnreachableServerMeansDegradedState() {
        ClusterStatus status = ClusterFixture.healthy().killed("us_1").status();

        assertThat(status.state()).isEqualTo(ClusterState.DEGRADED);
        assertThat(serversWith(status, ProblemKind.SERVER_UNREACHABLE)).isEqualTo(names("us_1"));
        wording.expect(status.headline());
        assertThat(streamProblemKinds(status)).containsExactly(ProblemKind.REPLICA_UNREACHABLE);
        assertThat(serversWith(status, ProblemKind.REPLICA_UNREACHABLE)).isEqualTo(names("us_1"));
        expectWordingOfStreamProblems(status);
    }

    @Test
    void serverOutsideTheMetaGroupMeansDegradedState() {
        ClusterStatus out = ClusterFixture.healthy()
                .withMetaMembers(5, "emea_1", "emea_2", "emea_3", "us_1", "us_2")
                .status();
        assertThat(out.state()).isEqualTo(ClusterState.DEGRADED);
        assertThat(out.meta().leftOut()).isEqualTo(names("us_3"));
        wording.expect(out.headline());

        ClusterFixture world =
                ClusterFixture.healthy().withMetaMembers(5, "emea_1", "emea_2", "emea_3", "us_1", "us_2");
        world.server("us_3").jetstream = JetStream.DISABLED;
        assertThat(serversWith(world.status(), ProblemKind.JETSTREAM_OFF)).isEqualTo(names("us_3"));
        wording.expect(world.status().headline());
        world.stream("foo").members.remove("us_2");
        world.stream("foo").messages.remove("us_2");
        assertThat(streamProblemKinds(world.status())).contains(ProblemKind.REPLICAS_MISSING);
    }

    @Test
    void deletingALeaderlessStreamIsNotSuggestedDuringAnElection() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").leader = null;
        world.stream("foo").replicas = 1;
        ClusterStatus status = withPlan(world);

        assertThat(streamProblemKinds(status)).contains(ProblemKind.NO_LEADER).doesNotContain(ProblemKind.CATCHING_UP);
        assertThat(status.nextSteps()).hasSize(2).last().isEqualTo(remedyOf(Invariant.IV204));
        assertThat(remedyOf(Invariant.IV204).text())
                .contains("stretchc explain IV204")
                .doesNotContain("nats stream rm");
        assertThat(withPlan(world.killed("us_1", "us_2")).nextSteps())
                .as("too few replicas answer")
                .noneMatch(n -> n.text().contains("nats stream rm"));
    }

    /** nats-server switches its JetStream off when its disk is full (2.10.27, 2.15.1). */
    @Test
    void serverThatDisabledJetStreamIsReportedAsStillHoldingItsReplicas() {
        ClusterFixture world = ClusterFixture.healthy();
        var solo = new ClusterFixture.Stream("us_2");
        solo.members.clear();
        solo.messages.clear();
        solo.leader = null;
        world.with("solo", solo);
        world.server("us_2").jetstream = JetStream.DISABLED;
        world.stream("foo").messages.remove("us_2");
        ClusterStatus status = withPlan(world);

        assertThat(serversWith(status, ProblemKind.JETSTREAM_OFF)).isEqualTo(names("us_2"));
        assertThat(status.clusterProblems()).extracting(Problem::kind).doesNotContain(ProblemKind.SERVER_LEFT_OUT);
        assertThat(status.servers()).allMatch(ServerStatus::isReachable);
        wording.expect(status.headline());
        assertThat(status.streamProblems())
                .extracting(Problem::stream, Problem::kind, Problem::servers)
                .contains(
                        tuple("solo", ProblemKind.REPLICAS_INACCESSIBLE, names("us_2")),
                        tuple("foo", ProblemKind.REPLICA_UNREACHABLE, names("us_2")));
        expectWordingOfStreamProblems(status);
        assertThat(status.nextSteps())
                .doesNotContain(remedyOf(Invariant.IV201))
                .noneMatch(n -> n.text().contains("restore-stream"));
    }

    /** As after a downgrade from 2.15.1 to 2.12.15. */
    @Test
    void restoringAnOfflineStreamIsNotSuggested() {
        ClusterFixture world = ClusterFixture.healthy();
        var fast = new ClusterFixture.Stream("us_2");
        fast.members.clear();
        fast.messages.clear();
        fast.leader = null;
        fast.refused = "stream is offline: unsupported";
        ClusterStatus status = world.with("fast", fast).status();

        assertThat(streamProblemKinds(status))
                .contains(ProblemKind.NOT_SERVED)
                .doesNotContain(ProblemKind.NO_REACHABLE_REPLICA);
        assertThat(status.nextSteps())
                .doesNotContain(remedyOf(Invariant.IV201))
                .noneMatch(n -> n.text().contains("restore-stream"));
    }

    @Test
    void stoppedStandbyThatIsStillAMemberMeansDegradedState() {
        ClusterStatus status =
                ClusterFixture.healthy().joined("emea_4").killed("emea_4").status();

        assertThat(status.state()).isEqualTo(ClusterState.DEGRADED);
        assertMetaMembers(status, /* live= */ 6, /* size= */ 7, /* quorum= */ 4);
        wording.expect(status.headline());
    }

    @Test
    void streamProblemsAreListedBySeverityWithTitleAndText() {
        ClusterFixture world = ClusterFixture.healthy();
        ClusterFixture.Stream gone = new ClusterFixture.Stream("us_1");
        gone.members.clear();
        gone.messages.clear();
        gone.leader = null;
        world.with("gone", gone);
        ClusterFixture.Stream leaderless = new ClusterFixture.Stream("us_1", "us_2", "emea_1");
        leaderless.leader = null;
        world.with("headless", leaderless);
        ClusterFixture.Stream small = new ClusterFixture.Stream("us_1", "us_2");
        world.with("small", small);
        ClusterFixture.Stream orphan = new ClusterFixture.Stream("us_1", "us_2", "emea_1");
        orphan.listed = false;
        world.with("orphan", orphan);
        ClusterFixture.Stream misplaced = new ClusterFixture.Stream("us_1", "us_2", "us_3");
        world.with("misplaced", misplaced);
        ClusterFixture.Stream withStalePeer = new ClusterFixture.Stream("us_1", "us_2", "(abcdefgh)");
        world.with("haunted", withStalePeer);
        world.stream("foo").placement = List.of("dc:2");
        world.stream("foo").replicas = 1;

        ClusterStatus status = world.status();

        assertThat(status.streamProblems())
                .extracting(Problem::stream, Problem::kind)
                .containsExactly(
                        tuple("gone", ProblemKind.NO_REACHABLE_REPLICA),
                        tuple("headless", ProblemKind.NO_LEADER),
                        tuple("orphan", ProblemKind.NOT_LISTED),
                        tuple("small", ProblemKind.REPLICAS_MISSING),
                        tuple("haunted", ProblemKind.STALE_PEER),
                        tuple("foo", ProblemKind.WRONG_PLACEMENT),
                        tuple("misplaced", ProblemKind.WRONG_PLACEMENT),
                        tuple("foo", ProblemKind.CONFIG_DIFFERS),
                        tuple("foo", ProblemKind.CATCHING_UP));
        expectWordingOfStreamProblems(status);
    }

    @Test
    void declaredStreamIsMissingIfAllServersRespond() {
        ClusterFixture world =
                ClusterFixture.healthy().with("foo", new ClusterFixture.Stream("us_1", "us_2", "emea_1"));
        world.stream("foo").account = "OTHER";
        assertThat(world.status().streamProblems())
                .extracting(Problem::account, Problem::stream, Problem::kind)
                .contains(tuple("APP", "foo", ProblemKind.STREAM_MISSING));
        expectWordingOfStreamProblems(world.status());
        assertThat(world.status().undeclaredStreams()).isEqualTo(1);
    }

    @Test
    void declaredStreamOfAnUnlistedAccountIsUnknownAndStillReported() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").account = "OTHER";

        ClusterStatus status = world.killed("us_3").status();

        assertThat(status.overview().streams())
                .filteredOn(stream -> stream.path().equals("APP/foo"))
                .extracting(stream -> stream.condition().title(), StreamStatus::writable)
                .containsExactly(tuple("unknown", StreamStatus.Writable.UNKNOWN));
        assertThat(status.overview().health()).isEqualTo(Health.DEGRADED);
        assertThat(status.overview().impact())
                .isEqualTo("1 of 2 streams may reject writes. 1 declared stream is either on unreachable servers or not"
                        + " created yet.");
        assertThat(kindsOfUnreportedStreams(ClusterFixture.TOPOLOGY, world))
                .containsExactly(ProblemKind.NO_REACHABLE_REPLICA);
        assertThat(kindsOfUnreportedStreams(ClusterFixture.TOPOLOGY, world.leaderless()))
                .containsExactly(ProblemKind.NO_REACHABLE_REPLICA);
    }

    @Test
    void declaredStreamOfAnUnlistedAccountIsCriticalIfAnEarlierSnapshotHasIt() {
        ClusterSnapshot earlier = ClusterFixture.healthy().snapshot();
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").account = "OTHER";

        ClusterStatus status = StatusReader.read(
                ClusterFixture.TOPOLOGY, world.killed("us_3").snapshot(), earlier, "stretch.yaml", List.of());

        assertThat(status.overview().streams())
                .filteredOn(stream -> stream.path().equals("APP/foo"))
                .extracting(StreamStatus::condition, StreamStatus::writable)
                .containsExactly(tuple(StreamStatus.Condition.DATA_AT_RISK, StreamStatus.Writable.NO));
        assertThat(status.overview().health()).isEqualTo(Health.CRITICAL);
    }

    @Test
    void declaredStreamWithOneReplicaIsOfflineUnlessTheMetaLeaderListsItsAccountWithoutIt() {
        ResolvedTopology topology = Topologies.resolve(Topologies.STRETCH.replace(
                "streams:\n", "streams:\n  - { name: single, account: APP, replicas: 1 }\n"));
        ClusterFixture world = ClusterFixture.healthy().killed("us_3");

        assertThat(kindsOfUnreportedStreams(topology, world)).containsExactly(ProblemKind.STREAM_MISSING);
        world.stream("foo").listed = null;
        assertThat(kindsOfUnreportedStreams(topology, world)).containsExactly(ProblemKind.NO_REACHABLE_REPLICA);
    }

    private static List<ProblemKind> kindsOfUnreportedStreams(ResolvedTopology topology, ClusterFixture world) {
        ClusterSnapshot snapshot = world.snapshot();
        return StatusReader.read(topology, snapshot, null, "stretch.yaml", List.of()).streamProblems().stream()
                .filter(problem -> !snapshot.knowsStream(problem.account(), problem.stream()))
                .map(Problem::kind)
                .toList();
    }

    /** The server's reply was late, or broke the connection. */
    @Test
    void partiallyObservedServerMeansUnclearState() {
        ClusterStatus some = ClusterFixture.healthy()
                .withoutJszReply("emea_1")
                .claimedBy("emea_2")
                .status();
        ClusterStatus all = ClusterFixture.healthy()
                .withoutJszReply("emea_1", "emea_2", "emea_3", "us_1", "us_2", "us_3")
                .claimedBy("emea_2")
                .status();

        for (ClusterStatus status : List.of(some, all)) {
            assertThat(status.state()).isEqualTo(ClusterState.UNCLEAR);
            assertThat(streamProblemKinds(status)).containsExactly(ProblemKind.PARTIALLY_OBSERVED);
            assertThat(status.nextSteps())
                    .singleElement()
                    .returns(NextStep.Kind.CHECK_AGAIN, NextStep::kind)
                    .satisfies(n -> assertThat(n.text()).contains("`emea_1`"))
                    .satisfies(n -> assertThat(n.command()).isEqualTo("stretchc status stretch.yaml"));
        }
        wording.expect(some.headline());
        wording.expect(some.nextSteps().get(0).text());
    }

    @Test
    void declaredStreamIsNotMissingWhileAServerIsPartiallyObserved() {
        ClusterFixture world =
                ClusterFixture.healthy().with("foo", new ClusterFixture.Stream("us_1", "us_2", "emea_1"));
        world.stream("foo").account = "OTHER";

        assertThat(streamProblemKinds(world.withoutJszReply("us_3").status()))
                .containsExactly(ProblemKind.PARTIALLY_OBSERVED);
    }

    /** Behind a busy link, replies to us are late while Raft heartbeats still arrive. */
    @Test
    void serverWithRecentHeartbeatIsNeitherUnreachableNorPartitioned() {
        for (ClusterFixture world : List.of(
                ClusterFixture.healthy().killed("us_3"),
                ClusterFixture.healthy().partitioned("us_3"))) {
            ClusterStatus status = world.lastHeartbeat(Duration.ofSeconds(1)).status();

            assertThat(status.state()).isEqualTo(ClusterState.UNCLEAR);
            assertThat(status.servers())
                    .filteredOn(ServerStatus::isPartiallyObserved)
                    .singleElement()
                    .returns(false, ServerStatus::isPartitioned);
            assertThat(status.nextSteps()).extracting(NextStep::kind).containsExactly(NextStep.Kind.CHECK_AGAIN);
        }
    }

    @Test
    void serverWithOldHeartbeatIsUnreachable() {
        ClusterStatus status = ClusterFixture.healthy()
                .killed("us_3")
                .lastHeartbeat(Duration.ofSeconds(20))
                .status();

        assertThat(status.state()).isEqualTo(ClusterState.DEGRADED);
    }

    /** Its tags allow servers of both sites, and nats-server chose three of one. */
    @Test
    void streamInOneSiteIsReportedAndTheClusterStaysHealthy() {
        var stream = new ClusterFixture.Stream("us_1", "us_2", "us_3");
        stream.placement = List.of();
        ClusterStatus status = ClusterFixture.healthy().with("near", stream).status();

        assertThat(status.state()).isEqualTo(ClusterState.HEALTHY);
        assertThat(streamProblemKinds(status)).containsExactly(ProblemKind.ONE_SITE);
    }

    @Test
    void hundredsOfStreamsInOneSiteAreOneWarningWithOneRemedy() {
        ClusterStatus status = withConfinedStreams(200).status();

        assertThat(status.headline()).endsWith("200 streams have all replicas in one site");
        assertThat(status.warnings()).hasSize(1);
        assertThat(status.nextSteps())
                .singleElement()
                .satisfies(step -> assertThat(step.command()).startsWith("stretchc plan --rebalance "));
    }

    @Test
    void streamsInOneSiteAreNotMentionedWhileAServerIsUnreachable() {
        ClusterStatus status = withConfinedStreams(2).killed("emea_3").status();

        assertThat(status.headline()).doesNotContain("one site");
        assertThat(status.warnings()).isEmpty();
    }

    private static ClusterFixture withConfinedStreams(int count) {
        ClusterFixture world = ClusterFixture.healthy();
        for (int i = 0; i < count; i++) {
            var stream = new ClusterFixture.Stream("us_1", "us_2", "us_3");
            stream.placement = List.of();
            world.with("near" + i, stream);
        }
        return world;
    }

    @Test
    void streamWhosePlacementAsksForOneSiteIsNotReported() {
        var stream = new ClusterFixture.Stream("us_1", "us_2", "us_3");
        stream.placement = List.of("dc:1");

        assertThat(ClusterFixture.healthy().with("near", stream).status().streamProblems())
                .isEmpty();
    }

    /** A failover may have placed the stream in one site, and 2.9 cannot record the original placement. */
    @Test
    void undeclaredStreamPlacedInOneSiteIsReportedWithoutStreamMetadata() {
        var stream = new ClusterFixture.Stream("us_1", "us_2", "us_3");
        stream.placement = List.of("dc:1");
        ClusterFixture world = ClusterFixture.healthy().with("near", stream);
        world.server("us_1").version = "2.9.25";
        ClusterStatus status = world.status();

        assertThat(streamProblemKinds(status)).containsExactly(ProblemKind.ONE_SITE);
        assertThat(status.nextSteps())
                .anySatisfy(step -> assertThat(step.command()).startsWith("nats stream edit near --tag=ha:"));
        expectWordingOfStreamProblems(status);
    }

    @Test
    void leaderOutsideItsPreferredSiteLeavesTheClusterHealthy() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").leader = "us_1";
        ClusterStatus status = world.status();

        assertThat(status.state()).isEqualTo(ClusterState.HEALTHY);
        assertThat(streamProblemKinds(status)).containsExactly(ProblemKind.LEADER_MISPLACED);
    }

    @Test
    void streamOnTemporaryTagsIsReportedWithTheServer() {
        ClusterFixture world = ClusterFixture.healthy();
        world.server("us_3").tags = List.of("unique:us_3", "dc:1", "ha:2", "ha:1");
        world.with("foo", new ClusterFixture.Stream("emea_1", "us_1", "us_3"));
        ClusterStatus status = world.status();

        assertThat(streamProblemKinds(status)).containsExactly(ProblemKind.ON_TEMPORARY_TAGS);
        assertThat(status.streamProblems().get(0).text()).contains("`us_3`", "`ha:1`");
        expectWordingOfStreamProblems(status);
    }

    @Test
    void streamOnAFallbackPlacementIsNotReportedAsConfigDrift() {
        ClusterFixture world = ClusterFixture.healthy();
        var away = new ClusterFixture.Stream("us_1", "us_2", "us_3");
        away.placement = List.of("dc:1");
        world.with("foo", away);
        var status = StatusReader.read(
                io.stretchc.recovery.plan.UnreachableServerFixtures.TOPOLOGY,
                world.snapshot(),
                null,
                "stretch.yaml",
                List.of());

        assertThat(streamProblemKinds(status))
                .contains(ProblemKind.ON_FALLBACK)
                .doesNotContain(ProblemKind.CONFIG_DIFFERS);
        assertThat(status.streamProblems().get(0).text()).contains("`us`");
        expectWordingOfStreamProblems(status);
    }

    @Test
    void undeclaredServersTagDriftVersionsAndGapsAreWarnings() {
        ClusterFixture world = ClusterFixture.healthy().started("stranger").gap("account APP", "nobody lets me in");
        world.server("us_1").version = "2.11.4";
        world.server("us_2").version = "2.8.4";
        world.server("us_3").tags = List.of("dc:1", "unique:us_3", "odd:1");
        ClusterStatus status = world.status();

        assertThat(status.state()).isEqualTo(ClusterState.DEGRADED);
        assertThat(serversWith(status, ProblemKind.SERVER_UNKNOWN)).isEqualTo(names("stranger"));
        assertThat(serversWith(status, ProblemKind.TAGS_DIFFER)).isEqualTo(names("us_3"));
        assertThat(status.warnings())
                .satisfiesExactly(
                        undeclared -> assertThat(undeclared).contains("`stranger`"),
                        tags -> assertThat(tags).containsSubsequence("`us_3`", "`ha:2`", "`odd:1`"),
                        unsupported -> assertThat(unsupported).contains("2.8.4", "2.9.0"),
                        versions -> assertThat(versions).contains("2.10.27", "us_1 2.11.4", "us_2 2.8.4"),
                        gap -> assertThat(gap).contains("account APP", "nobody lets me in"));
        status.warnings().forEach(wording::expect);
    }

    @Test
    void displayedArgumentsAreQuotedForTheShell() {
        assertThat(DisplayedArgument.quote("a/b-1.yaml")).isEqualTo("a/b-1.yaml");
        assertThat(DisplayedArgument.quote("my file's.yaml")).isEqualTo("'my file'\\''s.yaml'");
    }

    @Test
    void remedyThatARecommendedStepQuotesIsNotRepeated() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").leader = null;
        Remedy remedy = Invariant.IV204.suggestedRemedy();
        NextStep refusal = NextStep.manual(new NextStep.Advice("No plan.", remedy), "stretch.yaml");

        ClusterStatus status =
                StatusReader.read(ClusterFixture.TOPOLOGY, world.snapshot(), null, "stretch.yaml", List.of(refusal));

        assertThat(status.nextSteps()).containsExactly(refusal);
    }
}
