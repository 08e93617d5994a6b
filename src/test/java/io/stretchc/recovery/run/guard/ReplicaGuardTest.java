package io.stretchc.recovery.run.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerHealth;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.SimulatedRun;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Damage and unusable servers that appear only while a plan is applied. */
final class ReplicaGuardTest {

    @Test
    void noReplicaMovesWhileItsLeaderLacksMessages() {
        SimulatedRun run = SimulatedRun.of("evacuate", "2.15.3");
        run.cluster().snapshotFilter = snapshot -> withGapOn(
                snapshot, (stream, server) -> server.equals(stream.live().leader()));

        assertThatThrownBy(run::runToEnd)
                .isInstanceOfSatisfying(
                        ApplyFailure.class,
                        failure -> assertThat(failure.hasReason(ApplyFailure.Reason.REPLICA_DAMAGED))
                                .as("%s", failure)
                                .isTrue());
        assertThat(run.scenario().plan().steps())
                .filteredOn(step -> step.action().is(Trait.CHANGES_REPLICAS))
                .isNotEmpty()
                .noneMatch(step -> run.doneSteps().contains(step.id().text()));
    }

    @Test
    void noReplicaMovesWhileAFollowerIsAheadOfItsLeader() {
        SimulatedRun run = SimulatedRun.of("evacuate", "2.15.3");
        run.cluster().snapshotFilter = snapshot -> withDamageOn(
                snapshot,
                (stream, server) -> server.equals(stream.live().leader()),
                replica -> new Replica(replica.server(), replica.messages() - 1, 0, 1, replica.lastSequence() - 1));

        assertThatThrownBy(run::runToEnd).hasMessageContaining("are not known to match");
        assertThat(run.scenario().plan().steps())
                .filteredOn(step -> step.action().is(Trait.CHANGES_REPLICAS))
                .isNotEmpty()
                .noneMatch(step -> run.doneSteps().contains(step.id().text()));
    }

    @Test
    void anApprovedLossDoesNotAllowScalingDownOntoAnotherReplica() {
        ClusterFixture world = bucketWithDamagedFollower();
        Plan plan = planRepair(world);
        world.stream("foo").leader = "us_1";

        assertThatThrownBy(() -> checkScaleDown(plan, world)).isInstanceOf(ApplyFailure.class);
    }

    @Test
    void anApprovedLossIsABound() throws ApplyFailure {
        ClusterFixture world = bucketWithDamagedFollower();
        Plan plan = planRepair(world);
        checkScaleDown(plan, world);

        // The majority is still kept, but now lacks 20 messages of the follower, where the plan says 10.
        world.damaged("foo", "emea_1", 60).damaged("foo", "us_2", 60);

        assertThatThrownBy(() -> checkScaleDown(plan, world)).isInstanceOf(ApplyFailure.class);
    }

    @Test
    void aReplicaThatLagsForAMomentDelaysAnApprovedRepairAndDoesNotStopIt() throws ApplyFailure {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").messages.replaceAll((server, messages) -> 100L);
        Plan plan = planRepair(world.damaged("foo", "emea_1", 30).damaged("foo", "us_1", 30));
        world.stream("foo").behind.add("us_1");

        checkScaleDown(plan, world);

        assertThat(new ReplicaGuard(plan).findUndecided(findScaleDown(plan), world.snapshot()))
                .hasSize(1);
    }

    @Test
    void aRepairThatEndsAMoveIgnoresWhatAPeerWithoutTheConsumerKeeps() throws ApplyFailure {
        ClusterFixture world = bucketWithDamagedFollower();
        Plan plan = planRepair(world);
        Step scaleDown = findScaleDown(plan);
        world.stream("foo").leader = "us_1";
        world.stream("foo").retention = "workqueue";
        ReplicaGuard guard = new ReplicaGuard(plan).forRepairAt(scaleDown);
        assertThatThrownBy(() -> guard.check(scaleDown, world.snapshot())).isInstanceOf(ApplyFailure.class);

        world.stream("foo").consumerMembers = List.of("us_1", "us_2");

        guard.check(scaleDown, world.snapshot());
        assertThatThrownBy(() -> checkScaleDown(plan, world)).isInstanceOf(ApplyFailure.class);
    }

    private static ClusterFixture bucketWithDamagedFollower() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").messages.replaceAll((server, messages) -> 100L);
        return world.damaged("foo", "emea_1", 10).damaged("foo", "us_2", 10).damaged("foo", "us_1", 40);
    }

    private static Plan planRepair(ClusterFixture world) {
        var input = new PlanInput(ClusterFixture.TOPOLOGY, new Plan.Source("", ""), world.snapshot(), "", null);
        return ((PlanResult.Planned) Planner.plan(input, new Scenario.Refill())).plan();
    }

    private static void checkScaleDown(Plan plan, ClusterFixture world) throws ApplyFailure {
        new ReplicaGuard(plan).check(findScaleDown(plan), world.snapshot());
    }

    private static Step findScaleDown(Plan plan) {
        return plan.steps().stream()
                .filter(step -> step.action().is(Trait.CHANGES_REPLICAS))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aFailoverTakesNoLongerBecauseAFollowerLacksMessages() throws Exception {
        SimulatedRun healthy = SimulatedRun.of("recover", "2.15.3");
        SimulatedRun damaged = SimulatedRun.of("recover", "2.15.3");
        damaged.cluster().snapshotFilter = snapshot -> withGapOn(
                snapshot, (stream, server) -> !server.equals(stream.live().leader()));
        List<Step> steps = healthy.scenario().plan().steps();
        String beforeVerification = steps.get(steps.size() - 2).id().text();

        healthy.runUntil(beforeVerification);
        damaged.runUntil(beforeVerification);

        assertThat(damaged.cluster().nanos()).isEqualTo(healthy.cluster().nanos());
    }

    @Test
    void aRollingOperationStopsAtTheFirstServerThatComesBackFull() {
        SimulatedRun run = SimulatedRun.of("upgrade", "2.12.15");
        run.cluster().snapshotFilter = afterRestart(run, server -> {
            ServerState.Live live = server.live();
            var full = new ServerState.Usage(120, 0, 100, 0);
            return server.with(
                    server.jetstream(),
                    new ServerState.Live(
                            live.id(),
                            live.started(),
                            live.configDigest(),
                            live.configLoadTime(),
                            live.meta(),
                            full,
                            live.settings(),
                            live.links()));
        });

        assertThatThrownBy(run::runToEnd)
                .hasMessageContaining("is not usable after its restart")
                .hasMessageContaining("max_file_store");
        assertThat(run.cluster().completedRestarts).isEqualTo(1);
    }

    @Test
    void theNextServerDoesNotRestartWhileTheLastReportsAnError() {
        SimulatedRun run = SimulatedRun.of("upgrade", "2.12.15");
        var error = new ServerHealth.Failure(
                "",
                "",
                "",
                "JetStream is still recovering meta layer",
                /* stopped= */ false,
                /* unloaded= */ false,
                /* rejected= */ false);
        run.cluster().snapshotFilter =
                afterRestart(run, server -> server.withHealth(new ServerHealth(/* answered= */ true, List.of(error))));

        assertThatThrownBy(run::runToEnd).hasMessageContaining(error.text());
        assertThat(run.cluster().completedRestarts).isEqualTo(1);
    }

    @Test
    void noServerRestartsWhileADamagedReplicaCouldBecomeTheLeader() {
        SimulatedRun run = SimulatedRun.of("upgrade", "2.12.15");
        run.cluster().snapshotFilter = snapshot -> withGapOn(
                snapshot,
                (stream, server) -> !server.equals(stream.members().get(0).name()));

        assertThatThrownBy(run::runToEnd).hasMessageContaining("could then read a damaged replica");
        assertThat(run.cluster().completedRestarts).isZero();
    }

    @Test
    void aSurplusThatDeletionsHideStopsTheRunAtThatServer() {
        SimulatedRun run = SimulatedRun.of("upgrade", "2.12.15");
        Set<String> processes = run.cluster().look().servers().stream()
                .map(server -> server.live().id())
                .collect(Collectors.toSet());
        var messages = new AtomicLong(900_000);
        run.cluster().snapshotFilter = snapshot -> {
            long left = messages.addAndGet(-3);
            return withDamageOn(snapshot, (stream, server) -> true, replica -> {
                String process =
                        snapshot.server(replica.server()).orElseThrow().live().id();
                return new Replica(replica.server(), processes.contains(process) ? left : left + 1, 0, 1, 1_000_000);
            });
        };

        assertThatThrownBy(run::runToEnd).hasMessageContaining("too busy to be compared");
        assertThat(run.cluster().completedRestarts).isEqualTo(1);
    }

    private static UnaryOperator<ClusterSnapshot> afterRestart(SimulatedRun run, UnaryOperator<ServerState> change) {
        Set<String> processes = run.cluster().look().servers().stream()
                .map(server -> server.live().id())
                .collect(Collectors.toSet());
        return snapshot -> snapshot.with(
                snapshot.servers().stream()
                        .map(server -> processes.contains(server.live().id()) ? server : change.apply(server))
                        .toList(),
                snapshot.meta(),
                snapshot.streams());
    }

    private static ClusterSnapshot withGapOn(ClusterSnapshot snapshot, BiPredicate<StreamState, ServerName> isDamaged) {
        return withDamageOn(
                snapshot,
                isDamaged,
                replica -> new Replica(replica.server(), replica.messages() - 1, 0, 1, replica.lastSequence()));
    }

    private static ClusterSnapshot withDamageOn(
            ClusterSnapshot snapshot, BiPredicate<StreamState, ServerName> isDamaged, UnaryOperator<Replica> damage) {
        List<StreamState> streams = snapshot.streams().stream()
                .map(stream -> {
                    List<Replica> replicas = stream.live().replicas().stream()
                            .map(replica -> replica.messages() > 2 && isDamaged.test(stream, replica.server())
                                    ? damage.apply(replica)
                                    : replica)
                            .toList();
                    return stream.with(
                            stream.members(),
                            stream.consumers(),
                            new StreamState.Live(stream.live().leader(), replicas));
                })
                .toList();
        return snapshot.with(snapshot.servers(), snapshot.meta(), streams);
    }
}
