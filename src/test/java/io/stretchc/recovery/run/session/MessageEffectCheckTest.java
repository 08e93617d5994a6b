package io.stretchc.recovery.run.session;

import static io.stretchc.recovery.run.ApplyFailures.assertRefused;
import static io.stretchc.recovery.run.ApplyFailures.assertStopped;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.MessageCount;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.flow.MessageForecast;
import io.stretchc.recovery.plan.flow.MessageSelection;
import io.stretchc.recovery.plan.flow.StreamContents;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.SimulatedCluster;
import io.stretchc.recovery.run.SimulatedRun;
import io.stretchc.recovery.simulate.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The count of affected messages right before a step. The plans add a source that skips the backlog of its origin. */
class MessageEffectCheckTest {
    private static final String TOPOLOGY = Topologies.STRETCH.replace("replicas: 3, placement: ha1 }\n", """
            replicas: 3, placement: ha1, sources: [{ name: log, opt_start_time: "2020-01-01T00:00:00Z" }] }
              - { name: log, account: APP, subjects: ["log.>"], replicas: 3, placement: ha1 }
            """);
    private static final List<ServerName> ONE_SERVER = List.of(new ServerName("emea_3"));

    @Test
    void messagesThatArriveDuringARestartStopThePlanBeforeTheEdit() {
        SimulatedRun run = plan(MessageCount.NONE, ONE_SERVER);
        SimulatedCluster cluster = run.cluster();
        cluster.contents = holding(() -> MessageCount.exactly(cluster.completedRestarts == 0 ? 0 : 4));

        assertStopped(run::runToEnd, Reason.BEYOND_APPROVAL).hasMessageContaining("4 messages skipped");

        assertThat(cluster.completedRestarts).isEqualTo(1);
        assertThat(hasEdited(run)).isFalse();
    }

    @Test
    void aPlanThatHasChangedNothingIsRefused() {
        SimulatedRun run = plan(MessageCount.NONE, List.of());
        run.cluster().contents = holding(() -> MessageCount.exactly(4));

        assertRefused(run::runToEnd, Reason.PLAN_STALE);

        assertThat(hasEdited(run)).isFalse();
    }

    @Test
    void aGreaterCountOfAnApprovedEffectIsAccepted() throws Exception {
        SimulatedRun run = plan(MessageCount.exactly(1), ONE_SERVER);
        run.cluster().contents = holding(() -> MessageCount.exactly(5000));

        run.runToEnd();

        assertThat(hasEdited(run)).isTrue();
    }

    @Test
    void theEditWaitsForAStreamThatCannotBeReadDuringAnElection() throws Exception {
        SimulatedRun run = plan(MessageCount.NONE, ONE_SERVER);
        var attempts = new AtomicInteger();
        run.cluster().contents = holding(() -> {
            assertThat(hasEdited(run)).isFalse();
            return attempts.incrementAndGet() < 5 ? MessageCount.atMost(5) : MessageCount.NONE;
        });

        run.runToEnd();

        assertThat(attempts).hasValueGreaterThanOrEqualTo(5);
        assertThat(hasEdited(run)).isTrue();
    }

    @Test
    void anEffectThatCannotBeRuledOutStopsThePlan() {
        SimulatedRun run = plan(MessageCount.NONE, ONE_SERVER);
        run.cluster().contents = holding(() -> MessageCount.atMost(5));

        assertStopped(run::runToEnd, Reason.BEYOND_APPROVAL);

        assertThat(hasEdited(run)).isFalse();
    }

    @Test
    void aSlowCountIsNeitherATimeoutNorASuspension() throws Exception {
        SimulatedRun run = plan(MessageCount.NONE, ONE_SERVER);
        run.cluster().contents = holding(() -> {
            run.cluster().pause(Duration.ofMinutes(2));
            return MessageCount.NONE;
        });

        run.runToEnd();

        assertThat(hasEdited(run)).isTrue();
    }

    private static boolean hasEdited(SimulatedRun run) {
        return run.cluster().calls().stream().anyMatch(call -> call.contains("STREAM.UPDATE.foo"));
    }

    private static SimulatedRun plan(MessageCount skipped, List<ServerName> restarted) {
        ResolvedTopology topology = Topologies.resolve(TOPOLOGY);
        ClusterFixture.Stream origin = ClusterFixture.healthy().stream("foo");
        origin.subjects = List.of("log.>");
        ClusterSnapshot snapshot = ClusterFixture.healthy().with("log", origin).snapshot();
        var input = new PlanInput(topology, Topologies.source(TOPOLOGY), snapshot, "sha256:s", null);
        Plan plan = new MessageForecast(input, holding(() -> skipped))
                .addTo(LostSite.planned(Planner.plan(input, LostSite.change(List.of(), restarted))));
        assertThat(plan.messageEffects()).hasSize(skipped.isNone() ? 0 : 1);
        return new SimulatedRun(new PlannedScenario("converge", World.of(snapshot, topology), topology, plan));
    }

    /** Returns streams that have this count in every selection that is not empty. */
    private static StreamContents.Provider holding(Supplier<MessageCount> count) {
        return (stream, apiPrefix, reported) -> new StreamContents() {
            @Override
            public Optional<Extent> extent() {
                return Optional.of(new Extent(1, 5, 5));
            }

            @Override
            public MessageCount count(MessageSelection selection) {
                return selection.findSegments(1, 5).isEmpty() ? MessageCount.NONE : count.get();
            }
        };
    }
}
