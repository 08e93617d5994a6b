package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.risk.MemoryLosses;
import io.stretchc.recovery.run.session.ApplySession;
import io.stretchc.recovery.run.session.CallGuard.Verdict;
import io.stretchc.recovery.run.session.RollbackCalls;
import io.stretchc.recovery.run.watch.CopyVerification;
import io.stretchc.recovery.run.watch.HaltWatch;
import io.stretchc.recovery.steps.Step;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** What keeps a run from restarting a harmed server again. */
class RollbackGuardTest {
    private final SimulatedRun run = SimulatedRun.of("upgrade", "2.12.15");
    private final Engine.Setup setup = run.setup();
    private final ApplySession session = sessionOf(setup);
    private final Step restart = setup.plan().steps().stream()
            .filter(step -> step.action().restartedServer() != null)
            .findFirst()
            .orElseThrow();
    private final ServerName server = Objects.requireNonNull(restart.action().restartedServer());

    @Test
    void aServerIsRolledBackWhileTheOthersRun() {
        assertThat(check().objection()).isEmpty();
    }

    @Test
    void itIsNotRolledBackWhileAnotherRunHoldsTheLock() {
        run.cluster().otherRun = "somebody";

        Verdict verdict = check();

        assertThat(verdict.objection().orElseThrow()).contains("cluster lock");
        assertThatThrownBy(() -> new RollbackCalls(session, restart.action(), verdict))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void itIsNotRolledBackIfThatEmptiesAStreamWhichThePlanDoesNotList() {
        run.cluster().snapshotFilter = snapshot -> StuckClusters.withFoo(snapshot, this::onlyInMemoryOfServer);

        assertThat(check().objection().orElseThrow()).contains("would empty `APP/foo`");
    }

    @Test
    void itIsRolledBackAfterItsRestartIfThePlanListsTheStream() throws Exception {
        UnaryOperator<ClusterSnapshot> inMemory =
                snapshot -> StuckClusters.withFoo(snapshot, this::onlyInMemoryOfServer);
        Plan plan = setup.plan();
        List<LossEntry> losses = MemoryLosses.of(
                        restart.action(), inMemory.apply(run.cluster().look()))
                .streams();
        Engine.Setup listing = run.setup(new Plan(
                plan.scenario(),
                plan.cluster(),
                plan.version(),
                plan.topology(),
                plan.snapshot(),
                plan.strategy(),
                losses,
                plan.consumers(),
                plan.messageEffects(),
                plan.pointOfNoReturn(),
                plan.warnings(),
                plan.steps(),
                plan.accounts(),
                plan.limits()));
        run.runUntil(restart.id().toString());
        run.cluster().snapshotFilter = inMemory;

        assertThat(check().objection()).isPresent();
        assertThat(sessionOf(listing).callGuard.checkRollback(restart, server).objection())
                .isEmpty();
    }

    @Test
    void whileAnotherServerIsDownItIsRolledBackOnlyIfItIsDownItself() {
        ServerName other = run.scenario().topology().backbone().voters().stream()
                .map(ServerModel::name)
                .filter(name -> !name.equals(server))
                .findFirst()
                .orElseThrow();

        run.cluster().snapshotFilter = snapshot -> without(snapshot, List.of(other));
        assertThat(check().objection().orElseThrow()).contains(other.text());

        run.cluster().snapshotFilter = snapshot -> without(snapshot, List.of(other, server));
        assertThat(check().objection()).isEmpty();
    }

    private static ApplySession sessionOf(Engine.Setup setup) {
        return new ApplySession(
                setup,
                new Progress(),
                Runnable::run,
                blocked -> false,
                new CopyVerification(setup),
                new HaltWatch(setup),
                List.of());
    }

    private Verdict check() {
        return session.callGuard.checkRollback(restart, server);
    }

    private StreamState onlyInMemoryOfServer(StreamState stream) {
        StreamConfig old = stream.config();
        return new StreamState(
                stream.account(),
                stream.name(),
                new StreamConfig(
                        1, old.placementCluster(), List.of(), old.subjects(), "memory", old.retention(), old.json()),
                List.of(StuckClusters.currentPeer(server.text())),
                List.of(),
                new StreamState.Live(server, List.of(new StreamState.Replica(server, 5, 50, 1, 5))));
    }

    private static ClusterSnapshot without(ClusterSnapshot snapshot, List<ServerName> down) {
        return snapshot.with(
                snapshot.servers().stream()
                        .filter(state -> !down.contains(state.name()))
                        .toList(),
                snapshot.meta(),
                snapshot.streams());
    }
}
