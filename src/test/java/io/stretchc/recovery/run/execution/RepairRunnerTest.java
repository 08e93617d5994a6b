package io.stretchc.recovery.run.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.defects.Defects;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.run.SimulatedRun;
import io.stretchc.recovery.run.StuckClusters;
import io.stretchc.recovery.run.StuckClusters.Stuck;
import io.stretchc.recovery.simulate.RepairCheck;
import io.stretchc.recovery.simulate.Violation;
import io.stretchc.recovery.simulate.ViolationCause;
import io.stretchc.recovery.steps.ByHand;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamAction.ScaleStream;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What holds for every repair, whichever defect it belongs to. */
class RepairRunnerTest {
    private static final StreamId FOO = new StreamId("APP", "foo");

    @ParameterizedTest
    @ValueSource(strings = {"restart_server", "rescale_stream", "rescale_consumer", "repeat_removal", "repeat_rescue"})
    void aRunWithExactLimitsStopsInsteadOfRepairing(String kind) throws Exception {
        Stuck stuck = StuckClusters.needing(kind);
        SimulatedRun run = stuck.run();
        Plan exact = run.scenario().plan().withLimits(ApprovalLimits.EXACT);
        var engine = new Engine(run.setup(exact), Progress.of(run.cluster().journal), Runnable::run);

        assertThatThrownBy(() -> engine.run(null))
                .isInstanceOfSatisfying(
                        ApplyFailure.class,
                        failure -> assertThat(failure.hasReason(Reason.REPAIR_NOT_ALLOWED))
                                .as(failure.getMessage())
                                .isTrue());
        assertThat(run.cluster().journal).noneMatch(Entry.RepairCall.class::isInstance);
        assertThat(Defects.announce(exact)).isEmpty();

        run.runToEnd();
        assertThat(stuck.isRepaired().getAsBoolean()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"reelect_leader", "rescale_stream", "rescale_consumer", "recreate_consumer", "cancel_move"})
    void aRepairIsAnnouncedByThePlanAndNamesItsStream(String kind) throws Exception {
        SimulatedRun run = StuckClusters.needing(kind).run();

        run.runToEnd();

        String announcement = Defects.announce(run.scenario().plan()).orElseThrow();
        assertThat(run.printedLines)
                .filteredOn(line -> line.contains("Repairing"))
                .isNotEmpty()
                .allSatisfy(note -> {
                    assertThat(note).contains("stream `APP/foo`");
                    assertThat(Defects.ALL)
                            .anyMatch(defect ->
                                    note.contains(defect.treatment()) && announcement.contains(defect.treatment()));
                });
    }

    /** The meta leader would give the stream that server, and the step would then wait for it in vain. */
    @Test
    void aStreamIsNotRescaledWhileASuitableServerIsDownButNotYetOffline() throws Exception {
        SimulatedRun run = StuckClusters.needing("rescale_stream").run();
        UnaryOperator<ClusterSnapshot> underReplicated = run.cluster().snapshotFilter;
        Instant back = run.cluster().now().plusSeconds(50);
        run.cluster().snapshotFilter = snapshot -> {
            ClusterSnapshot stuck = underReplicated.apply(snapshot);
            boolean hasPassedPreflight = Collections.frequency(run.doneSteps(), "census") == 2;
            return hasPassedPreflight && run.cluster().now().isBefore(back) ? withoutSpareServers(stuck) : stuck;
        };

        run.runToEnd();

        assertThat(run.cluster().journal)
                .filteredOn(Entry.RepairCall.class::isInstance)
                .isNotEmpty()
                .allMatch(call -> call.at().isAfter(back));
    }

    private static ClusterSnapshot withoutSpareServers(ClusterSnapshot snapshot) {
        StreamState foo = FOO.in(snapshot).orElseThrow();
        return snapshot.with(
                snapshot.servers().stream()
                        .filter(server -> foo.hasMember(server.name()))
                        .toList(),
                snapshot.meta(),
                snapshot.streams());
    }

    @Test
    void theSimulatorRejectsARepairThatDiscardsTheFullestReplica() throws Exception {
        SimulatedRun run = StuckClusters.runAwaitingFoo();
        run.runToEnd();
        ClusterSnapshot healthy = run.cluster().look();
        ClusterSnapshot leaderBehind = StuckClusters.withFoo(healthy, RepairRunnerTest::withFollowersAhead);

        assertThat(simulateScaleDown(run, healthy)).isEmpty();
        assertThat(simulateScaleDown(run, leaderBehind).map(Violation::cause)).contains(ViolationCause.MESSAGES_LOST);
    }

    private static StreamState withFollowersAhead(StreamState stream) {
        ServerName leader = Objects.requireNonNull(stream.live().leader());
        List<StreamState.Replica> replicas = stream.live().replicas().stream()
                .map(replica -> replica.server().equals(leader)
                        ? replica
                        : new StreamState.Replica(
                                replica.server(),
                                replica.messages() + 5,
                                replica.bytes(),
                                1,
                                replica.lastSequence() + 5))
                .toList();
        List<Member> peers = stream.members().stream()
                .map(peer -> new Member(peer.name(), peer.peer(), Member.Live.withoutLag(peer.is(leader))))
                .toList();
        return stream.with(peers, stream.consumers(), new StreamState.Live(leader, replicas));
    }

    private static Optional<Violation> simulateScaleDown(SimulatedRun run, ClusterSnapshot snapshot) {
        var step = new Step(
                new StepId("scale"),
                new ScaleStream(FOO, 1),
                List.of(),
                List.of(),
                Duration.ZERO,
                Risk.DISRUPTIVE,
                null,
                new ByHand(List.of("nats"), ""),
                "");
        return RepairCheck.simulate(run.scenario().plan(), run.scenario().topology(), snapshot, List.of(step))
                .violation();
    }
}
