package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConnectedStream;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.cluster.status.checks.ConfigComparison;
import io.stretchc.cluster.status.checks.HealthChecks;
import io.stretchc.compiler.compile.MoveMarker;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.SmallSuperCluster.Placed;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.risk.GuardedActions;
import io.stretchc.recovery.plan.risk.RetentionLosses;
import io.stretchc.recovery.plan.warning.PlacementWarning;
import io.stretchc.recovery.run.resume.SuccessorPlanner;
import io.stretchc.recovery.simulate.ActionEffects;
import io.stretchc.recovery.simulate.SnapshotProjection;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction;
import io.stretchc.recovery.steps.DeleteStream;
import io.stretchc.recovery.steps.ParkStream;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.release.Quorum;
import io.stretchc.release.Technique;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Plans and verifies the loss, the return, the moves and the retirement of every {@link SmallSuperCluster}. */
@Tag("slow")
final class SmallSuperClustersTest {
    private static final SiteName LOST = new SiteName("a");
    private static final Scenario.Converge CHANGE = LostSite.change(List.of(), List.of());
    private static final List<String> VERSIONS =
            List.of("2.10.27", "2.11.17", "2.12.8", "2.12.15", "2.14.11", "2.15.4");
    private static final int SHAPES_PER_SAMPLE = 12;

    static Stream<SmallSuperCluster> everyShape() {
        return VERSIONS.stream().flatMap(version -> SmallSuperCluster.all(version).stream());
    }

    static Stream<SmallSuperCluster> sample() {
        var random = new Random(1);
        return everyShape().filter(shape -> random.nextInt(SHAPES_PER_SAMPLE) == 0);
    }

    @ParameterizedTest
    @MethodSource("sample")
    void aSampleOfSuperClustersKeepsItsStreams(SmallSuperCluster shape) {
        checkAllOperations(shape);
    }

    @Tag("exhaustive")
    @ParameterizedTest
    @MethodSource("everyShape")
    void everySuperClusterKeepsItsStreams(SmallSuperCluster shape) {
        checkAllOperations(shape);
    }

    private static void checkAllOperations(SmallSuperCluster shape) {
        checkLossAndReturn(shape);
        checkMoves(shape);
    }

    private static void checkLossAndReturn(SmallSuperCluster shape) {
        ResolvedTopology topology = shape.topology();
        ClusterSnapshot lost = shape.observe(shape.siteServers("a"));

        PlanResult result = SmallSuperCluster.plan(topology, lost, new Scenario.Recover(LOST));

        boolean needsStandIns =
                Technique.bestOn(ServerVersion.parse(shape.version()).orElseThrow()) == Technique.STAND_INS;
        if (needsStandIns && lost.meta().live().leader() == null) {
            assertThat(reasonsOf(result)).containsExactly(Refusal.Reason.TECHNIQUE);
            return;
        }
        if (wouldSplitAfterRescue(shape, lost)) {
            assertThat(reasonsOf(result)).containsExactly(Refusal.Reason.TECHNIQUE);
            return;
        }
        Plan failover = LostSite.planned(result);
        assertThat(actionsOf(failover))
                .noneMatch(action -> action.is(Trait.CREATES_STREAM) || action.is(Trait.DELETES_STREAM))
                .noneMatch(action -> action.role() == Role.STAND_IN);
        assertThat(failover.losses())
                .extracting(LossEntry::id)
                .containsAll(shape.streams().stream()
                        .filter(stream -> stream.cluster().equals("A"))
                        .map(Placed::id)
                        .toList());

        World end = simulate(World.of(lost, topology), failover);
        List<ServerName> kept = names(shape.clusterServers("a"));
        assertThat(end.meta().peers()).containsAll(kept);
        assertThat(end.reachableServers().size())
                .isGreaterThanOrEqualTo(Quorum.of(end.meta().size()));

        SiteName returning = shape.isStretched() ? FailureScope.encode(kept) : LOST;
        Plan back = LostSite.planned(
                SmallSuperCluster.plan(topology, SnapshotProjection.of(end, "WORLD"), new Scenario.Return(returning)));
        assertThat(actionsOf(back))
                .noneMatch(action -> action.is(Trait.EMPTIES_STORE))
                .extracting(Action::startedServer)
                .containsAll(kept);
    }

    /** Two survivors of five peers need two arbiters, and each could form the lowered quorum with one of them. */
    private static boolean wouldSplitAfterRescue(SmallSuperCluster shape, ClusterSnapshot lost) {
        return Technique.bestOn(ServerVersion.parse(shape.version()).orElseThrow()) == Technique.RESCUE
                && shape.clusterServers("a").size() == 3
                && lost.servers().size() == 2;
    }

    @Test
    void aRescueIsRefusedIfItsArbitersCouldSplitTheMetaGroup() {
        checkLossAndReturn(SmallSuperCluster.of("2.15.4", 3, 2, 0));
    }

    private static void checkMoves(SmallSuperCluster shape) {
        ClusterSnapshot healthy = shape.observe(List.of());
        assertThat(SmallSuperCluster.plan(shape.topology(), healthy, CHANGE))
                .isInstanceOf(PlanResult.NothingToDo.class);

        List<Placed> moved = shape.streams().stream()
                .filter(stream -> stream.cluster().equals("A"))
                .filter(stream ->
                        stream.servers().size() <= shape.clusterServers("b").size())
                .toList();
        List<String> streams = shape.streams().stream()
                .map(stream -> stream.declaration(moved.contains(stream) ? "B" : stream.cluster()))
                .toList();
        Plan plan = LostSite.planned(SmallSuperCluster.plan(shape.topology(shape.sites(), streams), healthy, CHANGE));

        assertThat(actionsOf(plan).stream().filter(action -> action.is(Trait.CHANGES_REPLICAS)))
                .containsExactlyElementsOf(moved.stream()
                        .map(stream -> new StreamAction.MoveStream(stream.id(), List.of(), "B"))
                        .toList());
    }

    @Test
    void aMoveNamesTheBytesOfAllNewReplicas() {
        SmallSuperCluster shape = SmallSuperCluster.of("2.15.4", 3, 3, 3);
        var three = new Placed("three-a", "A", shape.clusterServers("a"));

        PlanResult result = SmallSuperCluster.plan(
                shape.topology(shape.sites(), List.of(three.declaration("C"))), shape.observe(List.of()), CHANGE);

        assertThat(((PlanResult.Planned) result).warnings())
                .contains(new PlacementWarning.GatewayTransfer(List.of(three.id()), "A", "C", 150));
    }

    @ParameterizedTest
    @CsvSource({"2.10.27, true", "2.14.11, true", "2.15.4, false"})
    void aMoveEndsWhenACrashCanNoLongerUndoIt(String version, boolean mustWait) {
        SmallSuperCluster shape = SmallSuperCluster.of(version, 3, 3, 3);
        var three = new Placed("three-a", "A", shape.clusterServers("a"));

        Plan plan = LostSite.planned(SmallSuperCluster.plan(
                shape.topology(shape.sites(), List.of(three.declaration("C"))), shape.observe(List.of()), CHANGE));

        assertThat(actionsOf(plan)
                        .contains(new ClusterAction.AwaitMetaSnapshot(
                                ServerModel.names(shape.topology().backbone().voters()))))
                .isEqualTo(mustWait);
    }

    @ParameterizedTest
    @CsvSource({"2.14.11, C, true", "2.14.11, A, false", "2.15.4, C, false"})
    void aMoveThatAServerWouldNotPersistIsRefused(String version, String cluster, boolean isRefused) {
        SmallSuperCluster shape = SmallSuperCluster.of(version, 3, 3, 3);
        var three = new Placed("three-a", "A", shape.clusterServers("a"));
        String topology = shape.declare(shape.sites(), List.of(three.declaration(cluster)))
                .replace("name: c_1,", "name: c_1, extra: { jetstream: { meta_compact: 10000 } },");

        PlanResult result = SmallSuperCluster.plan(Topologies.resolve(topology), shape.observe(List.of()), CHANGE);

        List<Refusal> refusals = result instanceof PlanResult.Refused refused ? refused.reasons() : List.of();
        assertThat(refusals).hasSize(isRefused ? 1 : 0).allSatisfy(refusal -> {
            assertThat(refusal.problem()).contains("`c_1` postpones");
            assertThat(refusal.remedy()).contains("meta_compact");
        });
    }

    @Test
    void aPlanThatReplacesAnInterruptedOneAwaitsThePersistenceOfItsMove() {
        SmallSuperCluster shape = SmallSuperCluster.of("2.14.11", 3, 3, 3);
        ClusterSnapshot before = shape.observe(List.of());
        List<StreamState> streams = before.streams().stream()
                .map(stream -> stream.name().equals("three-a") ? withPeerIn("c", stream, shape, before) : stream)
                .toList();

        Plan plan = LostSite.planned(SmallSuperCluster.plan(
                shape.topology(), before.with(before.servers(), before.meta(), streams), CHANGE));

        assertThat(actionsOf(plan)).anyMatch(action -> action.is(Trait.AWAITS_PERSISTENCE));
    }

    @ParameterizedTest
    @CsvSource({
        "2.9.25, census, await-meta-snapshot verify",
        "2.14.11, mark-APP-three-a, await-meta-snapshot unmark-APP-three-a verify"
    })
    void aMarkerIsSetBeforeAMoveAndRemovedAfterTheWait(String version, String stepBeforeMove, String lastSteps) {
        SmallSuperCluster shape = SmallSuperCluster.of(version, 3, 3, 3);
        var three = new Placed("three-a", "A", shape.clusterServers("a"));

        Plan plan = LostSite.planned(SmallSuperCluster.plan(
                shape.topology(shape.sites(), List.of(three.declaration("C"))), shape.observe(List.of()), CHANGE));

        assertThat(String.join(" ", LostSite.ids(plan))).endsWith(lastSteps);
        assertThat(LostSite.ids(plan).get(LostSite.ids(plan).indexOf("move-APP-three-a") - 1))
                .isEqualTo(stepBeforeMove);
    }

    @ParameterizedTest
    @CsvSource({
        "2.10.27, census await-meta-snapshot unmark-APP-three-a verify",
        "2.15.4, census unmark-APP-three-a verify"
    })
    void aFinishedMoveWithItsMarkerNeedsAPlanAndFailsTheHealthChecks(String version, String steps) {
        SmallSuperCluster shape = SmallSuperCluster.of(version, 3, 3, 3);
        ClusterSnapshot unmarked = shape.observe(List.of());
        ClusterSnapshot marked = unmarked.with(
                unmarked.servers(),
                unmarked.meta(),
                unmarked.streams().stream()
                        .map(stream -> stream.name().equals("three-a") ? withMarker(stream) : stream)
                        .toList());

        Plan plan = LostSite.planned(SmallSuperCluster.plan(shape.topology(), marked, CHANGE));

        assertThat(String.join(" ", LostSite.ids(plan))).isEqualTo(steps);
        assertThat(HealthChecks.findProblems(
                        new CheckContext(shape.topology(), marked, marked, null, ConfigComparison.UNKNOWN)))
                .anyMatch(problem -> problem.kind() == ProblemKind.MOVE_UNPERSISTED);
        assertThat(SmallSuperCluster.plan(shape.topology(), unmarked, CHANGE))
                .isInstanceOf(PlanResult.NothingToDo.class);
    }

    @Test
    void aMarkerInAnAccountWithoutCredentialsNeedsNoPlan() {
        SmallSuperCluster shape = SmallSuperCluster.of("2.10.27", 3, 3, 3);
        ClusterSnapshot unmarked = shape.observe(List.of());
        ClusterSnapshot marked = unmarked.with(
                unmarked.servers(),
                unmarked.meta(),
                unmarked.streams().stream()
                        .map(stream -> stream.name().equals("three-a") ? withMarker(stream) : stream)
                        .toList());
        PlanInput input =
                SmallSuperCluster.input(shape.topology(), marked).withoutCredentialsFor(new TreeSet<>(List.of("APP")));

        assertThat(Planner.plan(input, new Scenario.Home())).isInstanceOf(PlanResult.NothingToDo.class);
    }

    /** A later scaling, which records the original values, must keep the marker. */
    private static StreamState withMarker(StreamState stream) {
        StreamConfig old = stream.config();
        String json = StreamRequest.withReplicas(
                StreamEdit.apply(old.json(), List.of(MoveMarker.addition())),
                old.replicas(),
                /* recordOriginal= */ true);
        var config = new StreamConfig(
                old.replicas(),
                old.placementCluster(),
                old.placementTags(),
                old.subjects(),
                old.storage(),
                old.retention(),
                json);
        return new StreamState(
                stream.account(), stream.name(), config, stream.members(), stream.consumers(), stream.live());
    }

    /** The stream has moved, but one of its former peers has not left yet. */
    private static StreamState withPeerIn(
            String site, StreamState stream, SmallSuperCluster shape, ClusterSnapshot snapshot) {
        var former = new ServerName(shape.clusterServers(site).get(0));
        var members = new ArrayList<>(stream.members());
        snapshot.meta().members().stream().filter(member -> member.is(former)).forEach(members::add);
        return stream.with(members, stream.consumers(), stream.live());
    }

    @Test
    void aSuccessorThatIsPlannedAfterAMoveStillAwaitsItsPersistence() {
        SmallSuperCluster shape = SmallSuperCluster.of("2.14.11", 3, 3, 3);
        var three = new Placed("three-a", "A", shape.clusterServers("a"));
        ResolvedTopology moved = shape.topology(shape.sites(), List.of(three.declaration("C")));
        Plan plan = LostSite.planned(SmallSuperCluster.plan(moved, shape.observe(List.of()), CHANGE));
        Step wait = plan.steps().get(plan.steps().size() - 3);
        Progress progress = Progress.of(plan.steps().subList(0, plan.steps().indexOf(wait)).stream()
                .<Entry>map(step -> new Entry.Done(Instant.EPOCH, step.id(), 1, Entry.How.SEEN))
                .toList());
        // For this topology, the stream is where it belongs, as it is after its move.
        ResolvedTopology inPlace = shape.topology(shape.sites(), List.of(three.declaration("A")));

        var successor = (SuccessorPlanner.Result.Found) new SuccessorPlanner(plan, inPlace)
                .plan(plan, progress, SmallSuperCluster.input(inPlace, shape.observe(List.of())));

        assertThat(wait.action()).isInstanceOf(ClusterAction.AwaitMetaSnapshot.class);
        assertThat(successor.plan().steps())
                .endsWith(wait, plan.steps().get(plan.steps().size() - 1));
    }

    @Test
    void theReplicasOfAnInterestStreamAreComparedBeforeItGetsLimitsRetention() {
        List<Step> steps = moveInterestStream("2.15.4", "interest").plan().steps();
        var guarded = new GuardedActions(steps);

        List<Step> compared = steps.stream()
                .filter(step -> guarded.before(step)
                        .filter(action -> action.is(Trait.CHANGES_REPLICAS))
                        .isPresent())
                .toList();

        assertThat(compared)
                .singleElement()
                .satisfies(step -> assertThat(step.action().settingChanges()).contains(StreamEdit.toLimitsRetention()));
    }

    @Test
    void anInterestStreamHasLimitsRetentionWhileItMoves() {
        PlanResult.Planned result = moveInterestStream("2.15.4", "interest");

        assertThat(result.plan().consumers()).isEmpty();
        assertThat(result.plan().losses()).isEmpty();
        assertThat(result.warnings())
                .contains(new PlacementWarning.MovesWithLimitsRetention(new StreamId("APP", "three-a")));
        assertThat(actionsOf(result.plan()).stream()
                        .filter(action -> action.destinationCluster().isPresent()
                                || action.awaitsReplication()
                                || !action.settingChanges().isEmpty())
                        .map(action -> action.settingChanges()))
                .containsExactly(
                        List.of(StreamEdit.toLimitsRetention()),
                        List.of(),
                        List.of(),
                        List.of(StreamEdit.toInterestRetention()));
    }

    @Test
    void onlyAPlanThatEndedInterestRetentionRestoresItWithoutRisk() {
        List<Step> steps = moveInterestStream("2.15.4", "interest").plan().steps();
        Step restoration = steps.stream()
                .filter(step -> step.action().settingChanges().contains(StreamEdit.toInterestRetention()))
                .findFirst()
                .orElseThrow();
        ClusterSnapshot withLimits = SmallSuperCluster.of("2.15.4", 3, 3, 3).observe(List.of());

        assertThat(RetentionLosses.of(restoration, steps, withLimits)).isEmpty();
        assertThat(RetentionLosses.of(restoration, List.of(restoration), withLimits))
                .isPresent();
    }

    @Test
    void anInterestStreamIsAtRiskInAMoveIfItsRetentionCannotChange() {
        PlanResult.Planned result = moveInterestStream("2.9.25", "interest");

        assertThat(result.plan().consumers()).extracting(ConsumerLoss::outcome).contains(ConsumerLoss.Outcome.MAY_SKIP);
        assertThat(result.warnings())
                .contains(new PlacementWarning.InterestStreamsChangeCluster(
                        List.of(new StreamId("APP", "three-a")), /* canChangeRetention= */ false));
    }

    @Test
    void anInterestStreamThatGetsLimitsRetentionFirstIsNotAtRisk() {
        PlanResult.Planned result = moveInterestStream("2.15.4", "limits");

        assertThat(result.plan().consumers()).isEmpty();
        assertThat(result.warnings()).noneMatch(PlacementWarning.InterestStreamsChangeCluster.class::isInstance);
        assertThat(actionsOf(result.plan()).stream().filter(action -> action.stream() != null))
                .first()
                .satisfies(edit -> assertThat(edit.settingChanges())
                        .extracting(StreamSettingChange::setting)
                        .containsExactly("retention"));
    }

    /** Plans the move of a stream that has interest retention and a consumer. */
    private static PlanResult.Planned moveInterestStream(String version, String declaredRetention) {
        SmallSuperCluster shape = SmallSuperCluster.of(version, 3, 3, 3);
        var three = new Placed("three-a", "A", shape.clusterServers("a"));
        ClusterSnapshot healthy = shape.observe(List.of());
        StreamState limits = three.id().in(healthy).orElseThrow();
        String json = limits.config().json().replace("\"limits\"", "\"interest\"");
        var config = new StreamConfig(3, null, List.of(), limits.config().subjects(), "file", "interest", json);
        var position = new ConsumerState.Live(new ServerName("a_1"), 1, 1, 1, 1, 0, 0);
        var consumer = new ConsumerState(
                "mailer", /* durable= */ true, 3, "{\"durable_name\":\"mailer\"}", limits.members(), position);
        var interest = new StreamState("APP", three.name(), config, limits.members(), List.of(consumer), limits.live());
        String declaration = three.declaration("C").replace(" }", ", retention: " + declaredRetention + " }");

        return (PlanResult.Planned) SmallSuperCluster.plan(
                shape.topology(shape.sites(), List.of(declaration)),
                healthy.with(healthy.servers(), healthy.meta(), List.of(interest)),
                CHANGE);
    }

    @Test
    void aRetiredClusterLeavesBeforeTheOthersLoseTheirGateways() {
        SmallSuperCluster shape = SmallSuperCluster.of("2.12.15", 3, 3, 3);
        List<String> streams =
                shape.streams().stream().map(stream -> stream.declaration("B")).toList();
        var change =
                LostSite.change(List.of(), names(Lists.concat(shape.clusterServers("b"), shape.clusterServers("c"))));

        List<Action> actions = actionsOf(LostSite.planned(
                SmallSuperCluster.plan(shape.topology(List.of("b", "c"), streams), shape.observe(List.of()), change)));

        assertThat(actions.stream()
                        .filter(action -> action.is(Trait.STOPS_SERVER) || action.is(Trait.CONFIGURES_SERVER))
                        .map(action -> action.is(Trait.STOPS_SERVER) ? "stop" : "restart"))
                .containsExactly(
                        "stop", "stop", "stop", "restart", "restart", "restart", "restart", "restart", "restart");
    }

    @Test
    void aClusterWithAnUndeclaredStreamIsNotRetired() {
        SmallSuperCluster shape = SmallSuperCluster.of("2.12.15", 3, 3, 3);

        PlanResult result =
                SmallSuperCluster.plan(shape.topology(List.of("b", "c"), List.of()), shape.observe(List.of()), CHANGE);

        assertThat(reasonsOf(result)).containsOnly(Refusal.Reason.TOO_FEW_SERVERS);
    }

    @Test
    void aNewClusterJoinsAfterTheOthersHaveTheirGatewaysToIt() {
        SmallSuperCluster running = SmallSuperCluster.of("2.12.15", 3, 3);
        SmallSuperCluster wanted = SmallSuperCluster.of("2.12.15", 3, 3, 1);
        var change = LostSite.change(
                List.of(), names(Lists.concat(running.clusterServers("a"), running.clusterServers("b"))));
        ClusterSnapshot snapshot = running.observe(List.of()).withMemberClusters(List.of("A", "B", "C"));

        List<Action> actions = actionsOf(LostSite.planned(SmallSuperCluster.plan(wanted.topology(), snapshot, change)));

        assertThat(actions.stream()
                        .filter(action -> action.is(Trait.STARTS_SERVER) || action.is(Trait.CONFIGURES_SERVER)))
                .hasSize(7)
                .last()
                .extracting(Action::startedServer)
                .isEqualTo(new ServerName("c_1"));
    }

    @Test
    void anOfflineStreamIsNeitherMovedNorDeletedNorCreatedAgain() {
        SmallSuperCluster shape = SmallSuperCluster.of("2.15.4", 3, 3, 3);
        List<String> streams = List.of(
                new Placed("three-a", "A", shape.clusterServers("a")).declaration("B"),
                "{ name: one-a, account: APP, state: absent }",
                "{ name: new, account: APP, subjects: [new], replicas: 3 }");

        Plan plan = LostSite.planned(SmallSuperCluster.plan(
                shape.topology(shape.sites(), streams),
                shape.observe(shape.clusterServers("a")),
                CHANGE.withLostServers(names(shape.clusterServers("a")))));

        assertThat(actionsOf(plan).stream().filter(action -> action.stream() != null))
                .containsExactly(new StreamAction.CreateStream(new StreamId("APP", "new"), 3, List.of(), "B"));
    }

    @Test
    void theOnlyServerOfAClusterIsNotReplacedByAnEmptyOne() {
        SmallSuperCluster shape = SmallSuperCluster.of("2.15.4", 1, 3, 3);

        PlanResult result = SmallSuperCluster.plan(
                shape.topology(), shape.observe(List.of("a_1")), new Scenario.Replace(new ServerName("a_1"), null));

        assertThat(result).isInstanceOf(PlanResult.Refused.class);
    }

    @Test
    void aClusterWithoutStoresLeavesOnceTheTopologyOmitsIt() {
        SmallSuperCluster shape = SmallSuperCluster.of("2.15.4", 3, 3, 3);

        List<String> lost = shape.clusterServers("a");
        var three = new Placed("three-a", "A", lost);

        Plan plan = LostSite.planned(SmallSuperCluster.plan(
                shape.topology(List.of("b", "c"), List.of(three.declaration("B"))),
                shape.observe(lost),
                new Scenario.Recover(FailureScope.encode(lost))));

        assertThat(actionsOf(plan))
                .contains(new StreamAction.RecreateStream(three.id(), List.of(), "B"))
                .extracting(Action::removedMetaPeer)
                .containsAll(names(lost).stream().map(Peer::of).toList());
        assertThat(plan.losses()).extracting(LossEntry::stream).containsExactlyInAnyOrder("one-a", "three-a");
    }

    @Test
    void aMirrorGetsTheSubjectsOfItsOfflineOriginAfterAttestationAndParking() {
        SmallSuperCluster shape = SmallSuperCluster.of("2.12.15", 3, 3, 3);
        var origin = new StreamId("APP", "three-a");

        Plan plan = LostSite.planned(planTakingSubjects(shape, origin, "three-a"));

        assertThat(actionsOf(plan).stream()
                        .filter(action -> !action.is(Trait.WAITS))
                        .map(Object::getClass))
                .containsSubsequence(ClusterAction.AttestLost.class, ParkStream.class, StreamAction.EditStream.class)
                .doesNotContain(DeleteStream.class);
        assertThat(plan.losses()).extracting(LossEntry::id).containsExactly(origin);
        assertThat(plan.losses().get(0).reason()).contains("repeat the messages");
    }

    @Test
    void aMirrorDoesNotReplaceABucket() {
        PlanResult result =
                planTakingSubjects(SmallSuperCluster.of("2.12.15", 3, 3, 3), new StreamId("APP", "KV_A"), "KV_A");

        assertThat(((PlanResult.Refused) result).reasons())
                .singleElement()
                .asString()
                .contains("stale values");
    }

    @Test
    void theMirrorOfAnotherStreamDoesNotGetTheSubjectsOfAnOfflineOne() {
        PlanResult result =
                planTakingSubjects(SmallSuperCluster.of("2.12.15", 3, 3, 3), new StreamId("APP", "three-a"), "three-c");

        assertThat(reasonsOf(result)).containsExactly(Refusal.Reason.UNSUPPORTED_CHANGE);
    }

    /** Plans the promotion of {@code three-b}, a mirror of the given stream, with the subject of an offline one. */
    private static PlanResult planTakingSubjects(SmallSuperCluster shape, StreamId offline, String mirrored) {
        ClusterSnapshot lost = shape.observe(shape.clusterServers("a"));
        String json = """
                {"name":"three-b","num_replicas":3,"retention":"limits","storage":"file","discard":"old",\
                "mirror":{"name":"%s"}}""".formatted(mirrored);
        var config = new StreamConfig(3, null, List.of(), List.of(), "file", "limits", json);
        List<StreamState> streams = lost.streams().stream()
                .map(stream -> stream.name().equals("three-b")
                        ? new StreamState("APP", "three-b", config, stream.members(), List.of(), stream.live())
                        : stream)
                .toList();
        ClusterSnapshot snapshot = lost.with(lost.servers(), lost.meta(), streams)
                .withConnectedStreams(List.of(ConnectedStream.withoutReplica("APP", offline.name())
                        .withOverlappingSubjects(List.of(offline.name()))));
        String promoted =
                "{ name: three-b, account: APP, subjects: [%s], replicas: 3, placement: B }".formatted(offline.name());
        return SmallSuperCluster.plan(
                shape.topology(shape.sites(), List.of(promoted)),
                snapshot,
                CHANGE.withLostServers(names(shape.clusterServers("a"))));
    }

    private static World simulate(World start, Plan plan) {
        World world = start;
        for (Action action : actionsOf(plan)) {
            world = ActionEffects.apply(action, world).world();
        }
        return world;
    }

    private static List<Action> actionsOf(Plan plan) {
        return plan.steps().stream().map(Step::action).toList();
    }

    private static List<Refusal.Reason> reasonsOf(PlanResult result) {
        assertThat(result).isInstanceOf(PlanResult.Refused.class);
        return ((PlanResult.Refused) result)
                .reasons().stream().map(Refusal::reason).toList();
    }

    private static List<ServerName> names(List<String> servers) {
        return servers.stream().map(ServerName::new).toList();
    }
}
