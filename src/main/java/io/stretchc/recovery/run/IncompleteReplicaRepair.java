package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.IncompleteReplicas;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.plan.ReplicaReplacements;
import io.stretchc.recovery.steps.MoveReplica;
import io.stretchc.recovery.steps.Repair;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the replicas of the interest streams that a plan has given new ones, during its final verification. It moves
 * {@link IncompleteReplicas} to other servers, which copy the stream again. A complete replica never moves.
 */
final class IncompleteReplicaRepair implements RepairRule {
    /** Acknowledgements in flight can make a replica seem to lack messages for up to this long. */
    private static final Duration CONFIRMATION_DELAY = Repair.REPLACE_INCOMPLETE_REPLICA.delay();

    /**
     * The wait before a replacement that is incomplete too is replaced again. A leader compacts its Raft log every two
     * to three minutes, and then sends the messages as a snapshot, which a new replica stores in full.
     */
    private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

    private static final int MAX_RETRIES = 3;

    /** After this time, a stream that is still moving is left to the other checks of the verification. */
    private static final Duration MOVE_TIMEOUT = StepWatchdog.REPLICATION_STALL_TIMEOUT;

    private final ApplySession session;
    private final Step step;
    private final Map<StreamId, Comparison> comparisons = new TreeMap<>();
    private @Nullable Comparison selected;

    IncompleteReplicaRepair(ApplySession session, Step step) {
        this.session = session;
        this.step = step;
    }

    /** Compares the replicas in a new snapshot, and returns whether any stream needs more time or a repair. */
    boolean observeAndCheckForWork(ClusterSnapshot snapshot) {
        for (StreamId stream : session.plan().streamsWithUnconsumedMessagesAtRisk()) {
            comparisons.computeIfAbsent(stream, Comparison::new).observe(snapshot);
        }
        return comparisons.values().stream().anyMatch(comparison -> comparison.isOpen);
    }

    /** Returns a warning about the replicas that could not be replaced, if there are any. */
    Optional<String> describeRemainingDamage() {
        List<String> streams = comparisons.values().stream()
                .filter(comparison -> !comparison.incomplete.isEmpty())
                .map(comparison -> session.plan().displayName(comparison.id))
                .toList();
        return streams.isEmpty() ? Optional.empty() : Optional.of(Messages.format("""
                Warning: %s [has|have] replicas that lack unconsumed messages, and no other server could take them
                over. The messages are lost if such a replica becomes a leader. `stretchc status` shows the
                repair.""", streams));
    }

    /** Each comparison has its own delay. */
    @Override
    public Policy policy() {
        return Policy.immediate(RepairKind.REPLACE_INCOMPLETE_REPLICA, Repair.REPLACE_INCOMPLETE_REPLICA.describe());
    }

    @Override
    public Optional<Request> findRepair(ClusterSnapshot snapshot) {
        selected = comparisons.values().stream()
                .filter(comparison -> comparison.dueMove != null)
                .findFirst()
                .orElse(null);
        return Optional.ofNullable(selected)
                .map(comparison -> comparison.dueMove)
                .flatMap(move -> session.actionCalls(snapshot).moveReplica(move))
                // The next call concerns another stream, so it need not wait for the effect of this one.
                .map(call -> new Request(step, call.withRetryInterval(Duration.ZERO)));
    }

    @Override
    public void beforeCall() {
        if (selected != null) {
            selected.beginMove();
        }
    }

    @Override
    public boolean isBestEffort() {
        return true;
    }

    /** The comparison of one stream. It is open until the replicas match, or nothing more can be done. */
    private final class Comparison {
        private final StreamId id;
        private final ElapsedTimer sinceBaseline = new ElapsedTimer(session.clock());
        private final ElapsedTimer sinceMove = new ElapsedTimer(session.clock());

        /** The peers whose replica is older than any repair. */
        private final Set<ServerName> originalPeers = new HashSet<>();

        private boolean isOpen = true;
        private int retries;
        private List<ServerName> incomplete = List.of();
        private @Nullable StreamState baseline;
        private @Nullable MoveReplica dueMove;
        private @Nullable ServerName leavingPeer;

        Comparison(StreamId id) {
            this.id = id;
        }

        void observe(ClusterSnapshot snapshot) {
            dueMove = null;
            StreamState stream = id.in(snapshot).orElse(null);
            if (stream == null || isMoving(stream)) {
                baseline = null;
                isOpen = stream != null && !sinceMove.exceeds(MOVE_TIMEOUT);
                return;
            }
            if (baseline == null) {
                restartBaseline(stream);
            }
            List<ServerName> suspects = IncompleteReplicas.between(baseline == null ? stream : baseline, stream);
            if (suspects.isEmpty()) {
                incomplete = List.of();
                isOpen = false;
                restartBaseline(stream);
            } else if (sinceBaseline.exceeds(CONFIRMATION_DELAY)) {
                incomplete = suspects;
                decideMove(stream, snapshot);
            }
        }

        private boolean isMoving(StreamState stream) {
            boolean awaitsOwnMove =
                    leavingPeer != null && stream.hasMember(leavingPeer) && !sinceMove.exceeds(MOVE_TIMEOUT);
            return awaitsOwnMove || stream.members().size() > stream.config().replicas();
        }

        private void restartBaseline(StreamState stream) {
            baseline = stream;
            sinceBaseline.restart();
            if (leavingPeer == null) {
                stream.members().forEach(peer -> Stream.ofNullable(peer.name()).forEach(originalPeers::add));
            }
        }

        /** An incomplete leader moves first, because new replicas copy from the leader. */
        private void decideMove(StreamState stream, ClusterSnapshot snapshot) {
            ServerName source = incomplete.stream()
                    .min(Comparator.comparing((ServerName server) ->
                                    !server.equals(stream.live().leader()))
                            .thenComparing(server -> !originalPeers.contains(server)))
                    .orElseThrow();
            boolean isRetry = !originalPeers.contains(source);
            Optional<MoveReplica> move = new ReplicaReplacements(session.setup.topology(), snapshot)
                    .findMove(stream, source)
                    .filter(found -> !isRetry || retries < MAX_RETRIES);
            isOpen = move.isPresent();
            if (!isRetry || sinceMove.exceeds(RETRY_DELAY)) {
                dueMove = move.orElse(null);
            }
        }

        void beginMove() {
            leavingPeer = dueMove == null ? null : dueMove.sources().get(0);
            if (!originalPeers.remove(leavingPeer)) {
                retries++;
            }
            dueMove = null;
            baseline = null;
            sinceMove.restart();
        }
    }
}
