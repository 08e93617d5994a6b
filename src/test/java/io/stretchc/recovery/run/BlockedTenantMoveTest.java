package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanAccount;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.steps.MoveReplica;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** A rebalancing without credentials, in which a consumer is created on the old peer during the first moves. */
class BlockedTenantMoveTest {
    private static final String MOVE = "MOVE";
    private static final String CANCEL = "CANCEL_MOVE";

    private final PlannedScenario scenario = PlannedScenario.of("rebalance", "2.12.15");
    private final MoveReplica move = scenario.plan().steps().stream()
            .map(Step::action)
            .filter(MoveReplica.class::isInstance)
            .map(MoveReplica.class::cast)
            .findFirst()
            .orElseThrow();
    private final List<String> requests = new ArrayList<>();

    private int movesToBlock;
    private boolean isBlocked;

    /** Where the only replica of an older durable consumer is during a move. */
    private enum Billing {
        ON_A_FORMER_PEER,
        ON_THE_NEW_PEER
    }

    @Test
    void aBlockedMoveIsCancelledAndRequestedAgainUntilItEnds() throws Exception {
        SimulatedRun run = blocking(2, Billing.ON_A_FORMER_PEER);

        run.runToEnd();

        assertThat(requests).startsWith(MOVE, CANCEL, MOVE, CANCEL, MOVE);
        assertThat(run.violations()).isEmpty();
    }

    @Test
    void aRunThatWasKilledAfterTheCancellationRequestsTheMoveAgain() throws Exception {
        SimulatedRun run = blocking(1, Billing.ON_A_FORMER_PEER);
        for (int point = 0; !requests.contains(CANCEL); point++) {
            requests.clear();
            run = blocking(1, Billing.ON_A_FORMER_PEER);
            run.killAt(point);
        }
        assertThat(requests).containsExactly(MOVE, CANCEL);

        run.runToEnd();

        assertThat(requests).startsWith(MOVE, CANCEL, MOVE);
        assertThat(run.violations()).isEmpty();
    }

    @Test
    void aStreamWhoseMovesAreAllBlockedIsLeftOnItsFormerPeers() {
        SimulatedRun run = blocking(Integer.MAX_VALUE, Billing.ON_A_FORMER_PEER);

        assertThatThrownBy(run::runToEnd)
                .isInstanceOf(ApplyFailure.class)
                .hasMessageContainingAll(
                        "former peers",
                        "credentials for account `" + move.stream().account() + "`");
        assertThat(requests).endsWith(MOVE, CANCEL);
    }

    @Test
    void aStreamThatHasNoLeaderAfterTheCancellationIsNotSaidToWork() {
        SimulatedRun run = blocking(1, Billing.ON_A_FORMER_PEER);
        UnaryOperator<ClusterSnapshot> blockage = run.cluster().snapshotFilter;
        run.cluster().snapshotFilter = snapshot -> requests.contains(CANCEL)
                ? withStream(
                        snapshot,
                        stream -> stream.with(
                                stream.members(),
                                stream.consumers(),
                                new StreamState.Live(null, stream.live().replicas())))
                : blockage.apply(snapshot);

        assertThatThrownBy(run::runToEnd)
                .isInstanceOf(ApplyFailure.class)
                .hasMessageContaining("has a leader")
                .hasMessageNotContaining("former peers");
        assertThat(requests).containsExactly(MOVE, CANCEL);
    }

    @Test
    void aMoveIsNotCancelledIfThatWouldResetADurableConsumer() {
        SimulatedRun run = blocking(1, Billing.ON_THE_NEW_PEER);

        assertThatThrownBy(run::runToEnd)
                .isInstanceOf(ApplyFailure.class)
                .hasMessageContainingAll(
                        "`watcher`", "credentials for account `" + move.stream().account() + "`");
        assertThat(requests).containsExactly(MOVE);
    }

    @Test
    void aStalledHandoverIsExplainedAndNotCancelled() {
        SimulatedRun run = blocking(1, Billing.ON_THE_NEW_PEER);
        UnaryOperator<ClusterSnapshot> blockage = run.cluster().snapshotFilter;
        run.cluster().snapshotFilter = snapshot ->
                isBlocked ? withStream(blockage.apply(snapshot), BlockedTenantMoveTest::handedOverTooEarly) : snapshot;

        assertThatThrownBy(run::runToEnd)
                .isInstanceOf(ApplyFailure.class)
                .hasMessageContainingAll("rejects writes", "Do not cancel the move")
                .hasMessageNotContaining("nats consumer rm");
        assertThat(requests).containsExactly(MOVE);
    }

    /** Takes the leader from a moving stream, and the messages from its new replica, which is the last. */
    private static StreamState handedOverTooEarly(StreamState stream) {
        var replicas = new ArrayList<>(stream.live().replicas());
        int last = replicas.size() - 1;
        replicas.set(last, new Replica(replicas.get(last).server(), 0, 0, 0, 0));
        return stream.with(stream.members(), stream.consumers(), new StreamState.Live(null, replicas));
    }

    static SimulatedRun runWithOneBlockedMove() {
        return new BlockedTenantMoveTest().blocking(1, Billing.ON_A_FORMER_PEER);
    }

    private SimulatedRun blocking(int moves, Billing billing) {
        movesToBlock = moves;
        isBlocked = false;
        var run = new SimulatedRun(new PlannedScenario(
                scenario.word(), scenario.start(), scenario.topology(), withoutCredentials(scenario.plan())));
        run.cluster().intercept = (subject, payload) -> respond(subject);
        run.cluster().snapshotFilter = snapshot -> isBlocked ? withBlockedMove(snapshot, billing) : snapshot;
        return run;
    }

    private Plan withoutCredentials(Plan plan) {
        return new Plan(
                plan.scenario(),
                plan.cluster(),
                plan.version(),
                plan.topology(),
                plan.snapshot(),
                plan.strategy(),
                plan.losses(),
                plan.consumers(),
                plan.messageEffects(),
                plan.pointOfNoReturn(),
                plan.warnings(),
                plan.steps(),
                List.of(new PlanAccount(move.stream().account(), "", /* lacksCredentials= */ true, List.of())),
                plan.limits());
    }

    /** A blocked move does not reach the simulated servers, which therefore still have the former peers. */
    private Optional<String> respond(String subject) {
        if (subject.equals(move.subject())) {
            requests.add(MOVE);
            isBlocked = movesToBlock > 0;
            return isBlocked ? Optional.of("{}") : Optional.empty();
        }
        if (subject.equals(move.subject().replace(MOVE, CANCEL))) {
            requests.add(CANCEL);
            movesToBlock--;
            isBlocked = false;
            return Optional.of("{}");
        }
        return Optional.empty();
    }

    private ClusterSnapshot withBlockedMove(ClusterSnapshot snapshot, Billing billing) {
        return withStream(snapshot, stream -> blocked(stream, snapshot, billing));
    }

    private ClusterSnapshot withStream(ClusterSnapshot snapshot, UnaryOperator<StreamState> change) {
        List<StreamState> streams = snapshot.streams().stream()
                .map(stream -> StreamId.of(stream).equals(move.stream()) ? change.apply(stream) : stream)
                .toList();
        return snapshot.with(snapshot.servers(), snapshot.meta(), streams);
    }

    private StreamState blocked(StreamState stream, ClusterSnapshot snapshot, Billing billing) {
        ServerName source =
                move.sources().stream().filter(stream::hasMember).findFirst().orElseThrow();
        ServerName destination = snapshot.servers().stream()
                .map(ServerState::name)
                .filter(server -> !stream.hasMember(server))
                .findFirst()
                .orElseThrow();
        Member oldPeer = StuckClusters.currentPeer(source.text());
        Member newPeer = StuckClusters.currentPeer(destination.text());
        Member keptPeer = stream.members().stream()
                .filter(peer -> !peer.is(source))
                .findFirst()
                .orElseThrow();

        var peers = new ArrayList<>(stream.members());
        peers.add(newPeer);
        var replicas = new ArrayList<>(stream.live().replicas());
        Replica any = replicas.get(0);
        replicas.add(new Replica(destination, any.messages(), any.bytes(), any.firstSequence(), any.lastSequence()));
        List<ConsumerState> consumers = List.of(
                consumer("watcher", "name", oldPeer),
                consumer("billing", "durable_name", billing == Billing.ON_THE_NEW_PEER ? newPeer : keptPeer));
        return stream.with(peers, consumers, new StreamState.Live(keptPeer.name(), replicas));
    }

    private static ConsumerState consumer(String name, String nameKey, Member peer) {
        String config = "{\"%s\":\"%s\",\"num_replicas\":1}".formatted(nameKey, name);
        var position = new ConsumerState.Live(Objects.requireNonNull(peer.name()), 1, 1, 1, 1, 0, 0);
        return new ConsumerState(name, nameKey.equals("durable_name"), 1, config, List.of(peer), position);
    }
}
