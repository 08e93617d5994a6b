package io.stretchc.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The state, problems and next steps that {@code status} derives from a snapshot. */
final class StatusReaderTest {
    private static final String[] US = {"us_1", "us_2", "us_3"};

    private static List<String> commands(ClusterStatus status) {
        return status.nextSteps().stream()
                .flatMap(step -> Stream.ofNullable(step.command()))
                .toList();
    }

    /** Returns the status with a recommended plan. */
    private static ClusterStatus withPlan(World world) {
        var recommended = NextStep.run(NextStep.Kind.PLAN, "To be done:", "stretchc plan stretch.yaml -o plan.yaml");
        return StatusReader.read(World.TOPOLOGY, world.snapshot(), null, "stretch.yaml", List.of(recommended));
    }

    private static List<ProblemKind> streamProblemKinds(ClusterStatus status) {
        return status.streamProblems().stream().map(Problem::kind).toList();
    }

    @Test
    void healthyClusterHasNoProblemsOrWarnings() {
        ClusterStatus status = World.healthy().status();

        assertThat(status.state()).isEqualTo(ClusterState.HEALTHY);
        assertThat(status.headline())
                .isEqualTo("healthy: 6 of 6 servers answer, `emea_1` leads the meta group of 6, the only stream is"
                        + " intact");
        assertThat(status.meta().quorum()).isEqualTo(4);
        assertThat(status.meta().faultTolerance()).isEqualTo(2);
        assertThat(status.streamProblems()).isEmpty();
        assertThat(status.warnings()).isEmpty();
        assertThat(status.nextSteps()).extracting(NextStep::kind).containsExactly(NextStep.Kind.VERIFY);
    }

    /** The lost host boots, and its server runs beside the stand-in that took its place. */
    @Test
    void newestProcessOfADuplicateNameIsReportedWithItsHost() {
        ResolvedTopology topology = Topologies.resolve(
                Topologies.STRETCH
                        .replace("name: us_1,", "name: us_1, host: 10.1.0.1,")
                        .replace(
                                "placements:\n",
                                "    stand_ins: [{ for: us_1, host: 10.2.0.1, ports: { client: 4230, cluster: 4250 } }]\nplacements:\n"));
        ClusterSnapshot snapshot = World.of(topology).snapshot();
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
                new ServerState.Now(
                        "N", "2025-12-31T23:00:00.5Z", null, booted.now().meta(), 0, 0));
        var both = new ClusterSnapshot(
                snapshot.cluster(),
                snapshot.domain(),
                Stream.concat(snapshot.servers().stream(), Stream.of(standIn)).toList(),
                snapshot.meta(),
                snapshot.streams(),
                snapshot.gaps());

        ClusterStatus status = StatusReader.read(topology, both, null, "stretch.yaml", List.of());

        assertThat(status.nextSteps())
                .singleElement()
                .satisfies(n -> assertThat(n.text())
                        .contains("`us_1` on the host `10.1.0.1`, which has run since 2026-01-01T00:00:00Z"));
        assertThat(status.nextSteps()).extracting(NextStep::kind).containsExactly(NextStep.Kind.CHECK_AGAIN);
        assertThat(commands(status)).containsExactly("stretchc status stretch.yaml");
    }

    @Test
    void consumerWithoutReachableReplicaIsAProblemOfItsStream() {
        World world = World.healthy();
        world.stream("foo").unseen.addAll(List.of("c1", "c2"));

        assertThat(world.killed("us_1").status().streamProblems())
                .filteredOn(t -> t.kind() == ProblemKind.CONSUMER_UNAVAILABLE)
                .singleElement()
                .returns(List.of(new ServerName("us_1")), Problem::servers)
                .returns(
                        "The consumers `c1`, `c2` deliver nothing, and keep their position: too few copies answer;"
                                + " others can be on `us_1`.",
                        Problem::text);
    }

    @Test
    void leaderlessConsumerIsAProblemOfItsStream() {
        World world = World.healthy();
        world.stream("foo").consumerLed = false;

        assertThat(world.status().streamProblems())
                .filteredOn(t -> t.kind() == ProblemKind.CONSUMER_UNAVAILABLE)
                .singleElement()
                .satisfies(t ->
                        assertThat(t.text()).startsWith("No server leads the consumer `dur`, so it delivers nothing"));
    }

    @Test
    void aLeaderThatLacksMessagesIsTheWorstProblem() {
        World world = World.healthy();
        world.stream("foo").leader = "us_1";
        world.stream("foo").messages.putAll(Map.of("us_1", 0L, "us_2", 0L));
        world.stream("foo").behind.add("emea_1");

        ClusterStatus status = world.status();

        assertThat(status.headline())
                .startsWith("degraded: ")
                .contains("1 stream is led by a copy that lacks messages which another copy has");
        assertThat(status.streamProblems())
                .extracting(Problem::kind, Problem::text)
                .startsWith(tuple(
                        ProblemKind.LEADER_BEHIND,
                        "`us_1` leads the stream with 0 messages up to sequence 0, but `emea_1` has 5 messages up to"
                                + " sequence 5. This does not pass by itself: the leader never takes messages from a"
                                + " follower."));
        assertThat(status.nextSteps().get(0).text()).startsWith("Only `emea_1` has all messages of `foo`. Do not stop");
    }

    @Test
    void headlinePromisesNoElectionIfVotersHaveEmptyLogs() {
        ClusterStatus status = World.healthy()
                .killed("emea_1")
                .leaderless()
                .empty("us_1", "us_2")
                .status();

        assertThat(status.headline())
                .contains("the meta group has no leader: `us_1`, `us_2` came back empty, and such votes count only when"
                        + " all 6 members vote")
                .doesNotContain("20 s");
    }

    @Test
    void firstStepIsToCopyTheUnreachableStoreIfAllReachableReplicasAreEmpty() {
        World world = World.healthy().killed("emea_1").claimedBy("emea_2");
        world.stream("foo").leader = "us_1";
        world.stream("foo").messages.putAll(Map.of("us_1", 0L, "us_2", 0L));

        ClusterStatus status = world.status();

        assertThat(streamProblemKinds(status)).contains(ProblemKind.ONLY_EMPTY_REPLICAS_REACHABLE);
        assertThat(status.nextSteps().get(0).text()).startsWith("Copy the store of `emea_1` before you start it");
    }

    /** Members that restarted empty never heard from the unreachable one; those of a new stream have. */
    @Test
    void newStreamWithAnUnreachableMemberIsNotReportedAsEmptied() {
        World world = World.healthy().killed("emea_1").claimedBy("emea_2");
        world.stream("foo").leader = "us_1";
        world.stream("foo").messages.putAll(Map.of("us_1", 0L, "us_2", 0L));
        world.stream("foo").heard = Duration.ofSeconds(40);

        assertThat(streamProblemKinds(world.status()))
                .contains(ProblemKind.REPLICA_UNREACHABLE)
                .doesNotContain(ProblemKind.ONLY_EMPTY_REPLICAS_REACHABLE);
    }

    @Test
    void streamThatLostMessagesSinceTheBaselineIsReported() {
        World world = World.healthy();
        var before = world.snapshot();
        world.stream("foo").messages.replaceAll((server, last) -> last - 2);

        ClusterStatus status = StatusReader.read(World.TOPOLOGY, world.snapshot(), before, "stretch.yaml", List.of());

        assertThat(status.streamProblems()).singleElement().satisfies(t -> {
            assertThat(t.kind()).isEqualTo(ProblemKind.MESSAGES_LOST);
            assertThat(t.text()).startsWith("The stream ends at 3, but ended at 5 before");
        });
        assertThat(status.nextSteps().get(0).text()).contains("Save the store of every server");
    }

    @Test
    void consumersOfALeaderlessStreamAreNotReportedSeparately() {
        World world = World.healthy().killed(US).leaderless();
        world.stream("foo").leader = null;

        assertThat(world.status().streamProblems())
                .extracting(Problem::kind)
                .contains(ProblemKind.NO_LEADER)
                .doesNotContain(ProblemKind.CONSUMER_UNAVAILABLE);
    }

    @Test
    void losingHalfOfTheServersMeansNoMetaQuorum() {
        ClusterStatus status = World.healthy().killed(US).leaderless().status();

        assertThat(status.state()).isEqualTo(ClusterState.NO_META_QUORUM);
        assertThat(status.headline()).isEqualTo("no meta quorum: 3 of 6 members answer, 4 are needed");
        assertThat(status.sites().get(0).isUnreachable()).isTrue();
    }

    @Test
    void partitionedSiteIsReportedWithoutSuggestingAFailover() {
        ClusterStatus status = World.healthy().partitioned(US).leaderless().status();

        assertThat(status.state()).isEqualTo(ClusterState.NO_META_QUORUM);
        assertThat(status.headline())
                .isEqualTo("no meta quorum: 3 of 6 members answer, 4 are needed; 3 more are alive but cut off from"
                        + " here");
        assertThat(commands(status)).isEmpty();
        assertThat(status.sites().get(0).isPartitioned()).isTrue();
        assertThat(status.servers()).filteredOn(ServerStatus::isPartitioned).hasSize(3);
    }

    @Test
    void staleMetaLeaderWithoutAMajorityMeansNoMetaQuorum() {
        ClusterStatus status = World.healthy().killed(US).status();

        assertThat(status.state()).isEqualTo(ClusterState.NO_META_QUORUM);
        assertThat(status.headline())
                .isEqualTo(
                        "no meta quorum: 3 of 6 members answer, 4 are needed; `emea_1` still claims to be the leader,"
                                + " but cannot decide anything");
    }

    @Test
    void isolatedMetaLeaderMeansNoMetaQuorumAlthoughAllServersRespond() {
        ClusterStatus status =
                World.healthy().offline("us_1", "us_2", "us_3", "emea_2").status();

        assertThat(status.state()).isEqualTo(ClusterState.NO_META_QUORUM);
        assertThat(status.headline()).contains("`emea_1` claims to be the leader but reaches too few of the 6 members");
    }

    @Test
    void metaElectionIsDegradedNotALossOfQuorum() {
        ClusterStatus status = World.healthy().leaderless().status();

        assertThat(status.state()).isEqualTo(ClusterState.DEGRADED);
        assertThat(status.headline()).contains("the meta group has no leader although 6 of 6 members answer");
    }

    @Test
    void clusterWithARemovedSiteIsDegraded() {
        ClusterStatus status = World.healthy()
                .killed(US)
                .withMetaMembers(3, "emea_1", "emea_2", "emea_3")
                .status();

        assertThat(status.state()).isEqualTo(ClusterState.DEGRADED);
    }

    @Test
    void noManualEditIsSuggestedForAStreamThatAFailoverMoved() {
        World world = World.healthy()
                .with("foo", new World.Stream("emea_1", "emea_2", "emea_3"))
                .killed(US)
                .withMetaMembers(3, "emea_1", "emea_2", "emea_3");
        world.stream("foo").placement = List.of("dc:1");
        ClusterStatus status = withPlan(world);

        assertThat(streamProblemKinds(status)).contains(ProblemKind.CONFIG_DIFFERS);
        assertThat(status.nextSteps()).noneMatch(n -> n.text().contains("nats stream edit"));
    }

    @Test
    void twoMetaLeadersMeanSplitBrain() {
        ClusterStatus status = World.healthy().claimedBy("emea_1", "us_1").status();

        assertThat(status.state()).isEqualTo(ClusterState.SPLIT);
        assertThat(status.headline())
                .isEqualTo("split: 2 servers claim to be the leader of the meta group, `emea_1`, `us_1`");
    }

    @Test
    void activeRescueMeansRescuedState() {
        ClusterStatus status = World.healthy().killed(US).rescued(3).status();

        assertThat(status.state()).isEqualTo(ClusterState.RESCUED);
        assertThat(status.headline())
                .isEqualTo("rescued: streams can be managed for at most 5 more minutes; 3 of 6 members answer");
    }

    @Test
    void runningArbiterMeansRestoringState() {
        World world = World.healthy().killed(US).joined("emea_4");
        world.stream("foo").leader = null;
        ClusterStatus status = world.status();

        assertThat(status.state()).isEqualTo(ClusterState.RESTORING);
        assertThat(status.headline())
                .isEqualTo("restoring: 3 of 6 servers answer, stopped: 1 of 1 streams, running as arbiter: `emea_4`");
        assertThat(status.meta().liveMembers()).isEqualTo(4);
    }

    @Test
    void headlineCountsServersByVersionDuringAnUpgrade() {
        World world = World.healthy();
        world.server("us_1").version = "2.10.29";

        ClusterStatus status = world.status();

        assertThat(status.state()).isEqualTo(ClusterState.HEALTHY);
        assertThat(status.headline()).endsWith("; servers by release: 5 on 2.10.27, 1 on 2.10.29");
    }

    @Test
    void runningStandInMeansRestoringState() {
        ResolvedTopology topology = Topologies.resolve(Topologies.STRETCH.replace("    preferred_leader: true\n", """
                preferred_leader: true
                stand_ins:
                  - { for: us_1, ports: { client: 4232, cluster: 4252, monitor: 8232 } }
            """));
        World world = World.healthy().killed(US).joined("emea_4").started("us_1");
        world.server("us_1").tags =
                topology.backbone().standbys(Role.STAND_IN).get(0).tags();

        ClusterStatus status = StatusReader.read(topology, world.snapshot(), null, "stretch.yaml", List.of());

        assertThat(status.state()).isEqualTo(ClusterState.RESTORING);
    }

    @Test
    void arbiterCountsAsAVoterWithoutALeaderOnlyOnOlderVersions() {
        World world = World.healthy().killed(US).leaderless().started("emea_4");
        assertThat(world.status().meta().liveMembers()).isEqualTo(4);

        world.server("emea_4").version = "2.12.15";
        assertThat(world.status().meta().liveMembers()).isEqualTo(3);
    }

    @Test
    void laggingReplicaMeansRestoringState() {
        World world = World.healthy();
        world.stream("foo").behind.add("us_1");
        ClusterStatus status = world.status();

        assertThat(status.state()).isEqualTo(ClusterState.RESTORING);
        assertThat(status.headline())
                .isEqualTo(
                        "restoring: 6 of 6 servers answer, clients can write to all streams and read them, catching up: 1 of 1 streams");
        assertThat(status.streamProblems().get(0).text()).isEqualTo("`us_1` is 4000 behind.");
    }

    /** The replica falls further behind with every message, so the cluster is not recovering. */
    @Test
    void aServerWhoseStorageIsAtItsLimitDoesNotCatchUp() {
        World world = World.healthy();
        world.stream("foo").behind.add("us_1");
        world.server("us_1").storage = 100;
        ClusterStatus status = world.status();

        assertThat(status.state()).isEqualTo(ClusterState.DEGRADED);
        assertThat(status.streamProblems().get(0).kind()).isEqualTo(ProblemKind.REPLICA_STORAGE_FULL);
        assertThat(status.streamProblems().get(0).text())
                .isEqualTo("`us_1` is 4000 behind. The storage of JetStream is at its limit there, so nothing more is"
                        + " stored.");
        assertThat(status.nextSteps()).anyMatch(n -> n.text().contains("make room there, then restart it"));
    }

    @Test
    void oneUnreachableServerMeansDegradedState() {
        ClusterStatus status = World.healthy().killed("us_1").status();

        assertThat(status.state()).isEqualTo(ClusterState.DEGRADED);
        assertThat(status.headline())
                .isEqualTo(
                        "degraded: 5 of 6 servers answer (not `us_1`), `emea_1` leads the meta group of 6, problems in"
                                + " 1 of 1 streams");
        assertThat(streamProblemKinds(status)).containsExactly(ProblemKind.REPLICA_UNREACHABLE);
        assertThat(status.streamProblems().get(0).text())
                .isEqualTo("`us_1` does not answer; 2 of 3 replicas are left, 0 more may fail.");
    }

    @Test
    void serverOutsideTheMetaGroupMeansDegradedState() {
        ClusterStatus out = World.healthy()
                .withMetaMembers(5, "emea_1", "emea_2", "emea_3", "us_1", "us_2")
                .status();
        assertThat(out.state()).isEqualTo(ClusterState.DEGRADED);
        assertThat(out.headline()).contains("not in the meta group: `us_3`");

        World world = World.healthy().withMetaMembers(5, "emea_1", "emea_2", "emea_3", "us_1", "us_2");
        world.server("us_3").jetstream = JetStream.DISABLED;
        assertThat(world.status().headline()).contains("without JetStream: `us_3`");
        world.stream("foo").members.remove("us_2");
        world.stream("foo").messages.remove("us_2");
        assertThat(streamProblemKinds(world.status())).contains(ProblemKind.REPLICAS_MISSING);
    }

    @Test
    void deletingALeaderlessStreamIsNotSuggestedDuringAnElection() {
        World world = World.healthy();
        world.stream("foo").leader = null;
        world.stream("foo").replicas = 1;
        ClusterStatus status = withPlan(world);

        assertThat(streamProblemKinds(status)).contains(ProblemKind.NO_LEADER).doesNotContain(ProblemKind.CATCHING_UP);
        assertThat(status.nextSteps())
                .hasSize(2)
                .last()
                .satisfies(n -> assertThat(n.text()).containsSubsequence("look again then", "stretchc explain IV204"));
        assertThat(withPlan(world.killed("us_1", "us_2")).nextSteps())
                .as("too few replicas answer")
                .noneMatch(n -> n.text().contains("nats stream rm"));
    }

    /** nats-server switches its JetStream off when its disk is full (2.10.27, 2.15.1). */
    @Test
    void serverThatDisabledJetStreamIsReportedAsStillHoldingItsReplicas() {
        World world = World.healthy();
        var solo = new World.Stream("us_2");
        solo.members.clear();
        solo.messages.clear();
        solo.leader = null;
        world.with("solo", solo);
        world.server("us_2").jetstream = JetStream.DISABLED;
        world.stream("foo").messages.remove("us_2");
        ClusterStatus status = withPlan(world);

        assertThat(status.headline())
                .contains("without JetStream: `us_2`")
                .doesNotContain("does not answer", "not in the meta group");
        assertThat(status.streamProblems())
                .extracting(Problem::kind, Problem::text)
                .contains(
                        tuple(
                                ProblemKind.REPLICAS_INACCESSIBLE,
                                "No other server has a copy: its copy is on `us_2`, whose JetStream is off."),
                        tuple(
                                ProblemKind.REPLICA_UNREACHABLE,
                                "`us_2` has its JetStream off; 2 of 3 replicas are left, 0 more may fail."));
        assertThat(status.nextSteps()).extracting(NextStep::text).noneMatch(t -> t.contains("backup"));
    }

    /** As after a downgrade from 2.15.1 to 2.12.15. */
    @Test
    void restoringAnOfflineStreamIsNotSuggested() {
        World world = World.healthy();
        var fast = new World.Stream("us_2");
        fast.members.clear();
        fast.messages.clear();
        fast.leader = null;
        fast.refused = "stream is offline: unsupported";
        ClusterStatus status = world.with("fast", fast).status();

        assertThat(streamProblemKinds(status))
                .contains(ProblemKind.NOT_SERVED)
                .doesNotContain(ProblemKind.NO_REACHABLE_REPLICA);
        assertThat(status.nextSteps()).extracting(NextStep::text).noneMatch(t -> t.contains("backup"));
    }

    @Test
    void stoppedStandbyThatIsStillAMemberMeansDegradedState() {
        ClusterStatus status = World.healthy().joined("emea_4").killed("emea_4").status();

        assertThat(status.state()).isEqualTo(ClusterState.DEGRADED);
        assertThat(status.headline()).contains("1 of its 7 members does not answer");
    }

    @Test
    void streamProblemsAreListedBySeverityWithTitleAndText() {
        World world = World.healthy();
        World.Stream gone = new World.Stream("us_1");
        gone.members.clear();
        gone.messages.clear();
        gone.leader = null;
        world.with("gone", gone);
        World.Stream leaderless = new World.Stream("us_1", "us_2", "emea_1");
        leaderless.leader = null;
        world.with("headless", leaderless);
        World.Stream small = new World.Stream("us_1", "us_2");
        world.with("small", small);
        World.Stream orphan = new World.Stream("us_1", "us_2", "emea_1");
        orphan.listed = false;
        world.with("orphan", orphan);
        World.Stream misplaced = new World.Stream("us_1", "us_2", "us_3");
        world.with("misplaced", misplaced);
        World.Stream withStalePeer = new World.Stream("us_1", "us_2", "(abcdefgh)");
        world.with("haunted", withStalePeer);
        world.stream("foo").placement = List.of("dc:2");
        world.stream("foo").replicas = 1;

        List<String> descriptions = world.status().streamProblems().stream()
                .map(t -> t.stream() + ": " + t.kind().title() + ": " + t.text())
                .toList();

        assertThat(descriptions)
                .containsExactly(
                        "gone: no copy alive: The meta group knows the stream, but no server that answers has a copy.",
                        "headless: no leader: 3 of 3 replicas answer (`emea_1` with 5 messages, `us_1` with 5 messages,"
                                + " `us_2` with 5 messages), which is enough; an election takes up to 20 s.",
                        "orphan: not listed: Copies exist, but the meta leader does not list the stream.",
                        "small: replicas missing: The stream has 2 of 3 replicas: `us_1`, `us_2`.",
                        "haunted: former member: The stream counts former members: `(peer abcdefgh)`.",
                        "foo: wrong placement: The stream is placed at `dc:2`, but `us_1`, `us_2` do not have these"
                                + " tags.",
                        "misplaced: wrong placement: The stream is placed at `ha:1`, but `us_3` does not have these"
                                + " tags.",
                        "foo: not as declared: The value of replicas is `1`, but declared is `3`. The value of"
                                + " placement is `dc:2`, but declared is `ha:1`.",
                        "foo: catching up: The stream is being moved: it has 3 members for 1 replica.");
    }

    @Test
    void declaredStreamIsMissingOnlyIfAllServersRespond() {
        World world = World.healthy().with("foo", new World.Stream("us_1", "us_2", "emea_1"));
        world.stream("foo").account = "OTHER";
        assertThat(world.status().streamProblems())
                .anyMatch(t -> t.kind() == ProblemKind.STREAM_MISSING
                        && t.text().equals("The stream is declared, but does not exist."));
        assertThat(world.status().undeclaredStreams()).isEqualTo(1);

        assertThat(streamProblemKinds(world.killed("us_3").status())).contains(ProblemKind.NO_REACHABLE_REPLICA);
    }

    /** The server's reply was late, or broke the connection. */
    @Test
    void partiallyObservedServerMeansUnclearState() {
        ClusterStatus some =
                World.healthy().withoutJszReply("emea_1").claimedBy("emea_2").status();
        ClusterStatus all = World.healthy()
                .withoutJszReply("emea_1", "emea_2", "emea_3", "us_1", "us_2", "us_3")
                .claimedBy("emea_2")
                .status();

        for (ClusterStatus status : List.of(some, all)) {
            assertThat(status.state()).isEqualTo(ClusterState.UNCLEAR);
            assertThat(streamProblemKinds(status)).containsExactly(ProblemKind.PARTIALLY_OBSERVED);
            assertThat(status.nextSteps())
                    .singleElement()
                    .satisfies(n -> assertThat(n.text()).contains("`emea_1`", "Change nothing", "near the servers"))
                    .satisfies(n -> assertThat(n.command()).isEqualTo("stretchc status stretch.yaml"));
        }
        assertThat(some.headline())
                .isEqualTo("not fully seen: `emea_1` runs, but has not told everything, so 1 stream is not fully seen;"
                        + " nothing wrong was seen");
    }

    @Test
    void declaredStreamIsNotMissingWhileAServerIsPartiallyObserved() {
        World world = World.healthy().with("foo", new World.Stream("us_1", "us_2", "emea_1"));
        world.stream("foo").account = "OTHER";

        assertThat(streamProblemKinds(world.withoutJszReply("us_3").status()))
                .containsExactly(ProblemKind.PARTIALLY_OBSERVED);
    }

    /** Behind a busy link, replies to us are late while Raft heartbeats still arrive. */
    @Test
    void serverWithRecentHeartbeatIsNeitherUnreachableNorPartitioned() {
        for (World world :
                List.of(World.healthy().killed("us_3"), World.healthy().partitioned("us_3"))) {
            ClusterStatus status = world.lastHeartbeat(Duration.ofSeconds(1)).status();

            assertThat(status.state()).isEqualTo(ClusterState.UNCLEAR);
            assertThat(status.servers())
                    .filteredOn(ServerStatus::isPartiallyObserved)
                    .singleElement()
                    .returns(false, ServerStatus::isPartitioned);
            assertThat(status.nextSteps()).noneMatch(n -> n.text().contains("Start"));
        }
    }

    @Test
    void serverWithOldHeartbeatIsUnreachable() {
        ClusterStatus status = World.healthy()
                .killed("us_3")
                .lastHeartbeat(Duration.ofSeconds(20))
                .status();

        assertThat(status.state()).isEqualTo(ClusterState.DEGRADED);
    }

    /** Its tags allow servers of both sites, and nats-server chose three of one. */
    @Test
    void streamInOneSiteIsReportedAndTheClusterStaysHealthy() {
        var stream = new World.Stream("us_1", "us_2", "us_3");
        stream.placement = List.of();
        ClusterStatus status = World.healthy().with("near", stream).status();

        assertThat(status.state()).isEqualTo(ClusterState.HEALTHY);
        assertThat(streamProblemKinds(status)).containsExactly(ProblemKind.ONE_SITE);
    }

    /** A recovery placed the stream in one site, and its original placement is not recorded. */
    @Test
    void undeclaredStreamPlacedInOneSiteIsReportedWithARemedy() {
        var stream = new World.Stream("us_1", "us_2", "us_3");
        stream.placement = List.of("dc:1");
        ClusterStatus status = World.healthy().with("near", stream).status();

        assertThat(status.state()).isEqualTo(ClusterState.HEALTHY);
        assertThat(status.streamProblems())
                .singleElement()
                .satisfies(t -> assertThat(t.text())
                        .contains(
                                "the only site that matches its placement `dc:1`", "`nats stream edit near --tag=ha:"));
    }

    @Test
    void leaderOutsideItsPreferredSiteLeavesTheClusterHealthy() {
        World world = World.healthy();
        world.stream("foo").leader = "us_1";
        ClusterStatus status = world.status();

        assertThat(status.state()).isEqualTo(ClusterState.HEALTHY);
        assertThat(streamProblemKinds(status)).containsExactly(ProblemKind.LEADER_MISPLACED);
    }

    @Test
    void streamOnTemporaryTagsIsReportedWithTheServer() {
        World world = World.healthy();
        world.server("us_3").tags = List.of("unique:us_3", "dc:1", "ha:2", "ha:1");
        world.with("foo", new World.Stream("emea_1", "us_1", "us_3"));
        ClusterStatus status = world.status();

        assertThat(streamProblemKinds(status)).containsExactly(ProblemKind.ON_TEMPORARY_TAGS);
        assertThat(status.streamProblems().get(0).text())
                .contains("`us_3` has a replica, but the topology does not give it all of the tags `ha:1`");
    }

    @Test
    void streamOnAFallbackPlacementIsNotReportedAsConfigDrift() {
        World world = World.healthy();
        var away = new World.Stream("us_1", "us_2", "us_3");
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
        assertThat(status.streamProblems().get(0).text()).contains("the fallback `us` of its placement");
    }

    @Test
    void undeclaredServersTagDriftVersionsAndGapsAreWarnings() {
        World world = World.healthy().started("stranger").gap("account APP", "nobody lets me in");
        world.server("us_1").version = "2.11.4";
        world.server("us_2").version = "2.8.4";
        world.server("us_3").tags = List.of("dc:1", "unique:us_3", "odd:1");
        ClusterStatus status = world.status();

        assertThat(status.state()).isEqualTo(ClusterState.DEGRADED);
        assertThat(status.warnings())
                .containsExactly(
                        "These servers answer, but the topology does not have them: `stranger`.",
                        "The server `us_3` runs without the tags `ha:2` and with the tags `odd:1`,"
                                + " which are not in the topology.",
                        "A server runs nats-server 2.8.4, but the oldest supported version is 2.9.0.",
                        "The topology declares nats-server 2.10.27, but these servers run others: `us_1 2.11.4`,"
                                + " `us_2 2.8.4`.",
                        "Not seen: account APP: nobody lets me in");
    }

    @Test
    void displayedArgumentsAreQuotedForTheShell() {
        assertThat(DisplayedArgument.quote("a/b-1.yaml")).isEqualTo("a/b-1.yaml");
        assertThat(DisplayedArgument.quote("my file's.yaml")).isEqualTo("'my file'\\''s.yaml'");
    }
}
