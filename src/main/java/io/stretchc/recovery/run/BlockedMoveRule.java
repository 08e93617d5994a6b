package io.stretchc.recovery.run;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.JetStreamList;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
import io.stretchc.recovery.steps.Repair;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Ends a move that consumers block which were created during it; see {@link ServerFact#NEW_CONSUMERS_BLOCK_MOVES}. It
 * acts only when the new peers have all messages and one of them leads, and tries the least invasive way first:
 *
 * <ol>
 *   <li>While only ephemeral consumers block the move, delete them. nats-server then ends the move.
 *   <li>If that is too slow for the applications, or a durable consumer blocks it, remove the old peers ({@link
 *       PeerRemovals}).
 * </ol>
 *
 * <p>Some streams with one replica have only the first way. A durable consumer that blocks them is recreated.
 *
 * <p>In a move to another cluster, {@link BlockingDurables} takes the place of the second way.
 *
 * <p>The second way also ends a {@link StalledHandover}, and gives the consumers of a work queue or an interest stream
 * its peers if a move has left them with others.
 */
final class BlockedMoveRule implements RepairRule {

    private static final String STALLED_NOTE =
            "the stream keeps losing its leader before its new peers have the messages: scaling it up until they do";

    private static final String BLOCKED_NOTE =
            "consumers that were created during a move keep the stream on its former peers: taking them off those peers";

    private static final String CONSUMER_PEERS_NOTE =
            "a consumer has other peers than its stream: scaling the stream and back, which reassigns its consumers";

    /** nats-server checks twice a second whether a move can end. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(2);

    private static final Duration DELETION_PERIOD = Duration.ofSeconds(4);

    /**
     * How long a move may go on without a visible blocker. Old peers that match the new placement cannot be told apart,
     * and consumers that leave the old peers by themselves can follow each other without a gap.
     */
    private static final Duration UNEXPLAINED_WAIT = Duration.ofSeconds(20);

    /** How long a durable consumer may block a stream with one replica. Its application may delete it by itself. */
    private static final Duration RECREATION_DELAY = Duration.ofSeconds(30);

    private static final Duration LISTING_INTERVAL = Duration.ofSeconds(3);

    private final ApplySession session;
    private final Step step;
    private final StreamId stream;
    private final StepWatchdog watchdog;

    /** The time since the move first stalled, or was held up only by consumers; null before. */
    private @Nullable ElapsedTimer sinceCopied;

    /** The consumers that existed by then. Younger ones may be reset, and are not waited for. */
    private Set<String> protectedConsumers = Set.of();

    /** Whether the meta leader lists consumers that were placed on unreachable peers. A call sets it. */
    private volatile boolean hasUnreachableConsumers;

    /** Whether this run has begun to remove peers, or an earlier one may have. */
    private boolean isRemovingPeers;

    /** What the operator is told about the latest call; null if its cause is unknown. */
    private @Nullable String note;

    private final StalledHandover stalledHandover;

    private final ConditionTimer differingConsumerPeers;

    private final PeerRemovals removals;

    private final BlockingDurables blockingDurables;

    /** The calls of {@link #removals} so far. Each new one shows that the previous one had its effect. */
    private final Set<String> removalCalls = new HashSet<>();

    BlockedMoveRule(ApplySession session, Step step, StreamId stream, StepWatchdog watchdog) {
        this.session = session;
        this.step = step;
        this.stream = stream;
        this.watchdog = watchdog;
        this.stalledHandover = new StalledHandover(step, session.clock());
        this.differingConsumerPeers = new ConditionTimer(session.clock());
        this.removals = new PeerRemovals(session, step, stream);
        this.blockingDurables = new BlockingDurables(session, stream, removals);
        this.isRemovingPeers = session.progress.hasRepair(step.id(), RepairKind.FINISH_MOVE);
    }

    @Override
    public Policy policy() {
        return Policy.immediate(RepairKind.FINISH_MOVE, note);
    }

    /** Returns whether the stream has yet to reach its final peers, so that consumers must keep their extra replicas. */
    boolean isUnderWay(ClusterSnapshot snapshot) {
        boolean hasPeersToLose = observe(snapshot)
                .filter(move -> move.hasExtraPeers() || !move.leaving().isEmpty() || removals.isScaled(move))
                .isPresent();
        return removals.isSettling() || ((sinceCopied != null || isRemovingPeers) && hasPeersToLose);
    }

    @Override
    public boolean isSettling(ClusterSnapshot snapshot) {
        return removals.isSettling();
    }

    private Optional<MovingStream> observe(ClusterSnapshot snapshot) {
        return stream.in(snapshot).map(state -> MovingStream.of(state, step, snapshot));
    }

    @Override
    public Optional<Request> findRepair(ClusterSnapshot snapshot) {
        return observe(snapshot).flatMap(this::findCall).map(call -> new Request(step, call));
    }

    private Optional<Call> findCall(MovingStream move) {
        if (!new MetaLeaderElected().holds(move.snapshot())) {
            return Optional.empty();
        }
        boolean mayRemovePeers = removals.canEnd(move);
        Optional<MovingStream> stalled = stalledHandover.observe(move.state(), move.snapshot());
        if (mayRemovePeers && stalled.isPresent()) {
            note = STALLED_NOTE;
            return trackRemoval(removals.keepOldPeers(stalled.get(), protectConsumers(stalled.get())));
        }
        if (differingConsumerPeers.hasLasted(
                stream, mayRemovePeers && removals.needsScalingForConsumers(move), Repair.RESCALE_CONSUMER.delay())) {
            note = CONSUMER_PEERS_NOTE;
            return trackRemoval(removals.scale(move, protectConsumers(move)));
        }
        if (mayRemovePeers && isRemovingPeers) {
            return removeOldPeers(move);
        }
        if (!move.awaitsOnlyConsumers()) {
            return Optional.empty();
        }
        ElapsedTimer waited = startTimer(move);
        if (mayRemovePeers && waited.exceeds(UNEXPLAINED_WAIT)) {
            return removeOldPeers(move);
        }
        if (!waited.exceeds(GRACE_PERIOD)) {
            return Optional.empty();
        }
        List<ConsumerState> blocking = move.findBlockingConsumers();
        boolean isBlocked = !blocking.isEmpty() || hasUnreachableConsumers;
        note = isBlocked ? BLOCKED_NOTE : null;
        if (!isBlocked) {
            return move.leaving().stream().allMatch(move::isReachable)
                    ? Optional.empty()
                    : Optional.of(listConsumers(move));
        }
        List<ConsumerState> ephemeral =
                blocking.stream().filter(consumer -> !consumer.durable()).toList();
        if (move.formerCluster().isPresent()) {
            Optional<Call> call = blockingDurables.findNextCall(move, protectConsumers(move));
            if (call.isPresent()) {
                return call;
            }
        }
        boolean deletionsSuffice = ephemeral.size() == blocking.size()
                && !hasUnreachableConsumers
                && !waited.exceeds(GRACE_PERIOD.plus(DELETION_PERIOD));
        if (!deletionsSuffice && mayRemovePeers) {
            return removeOldPeers(move);
        }
        if (!ephemeral.isEmpty()) {
            return Optional.of(session.consumerRepairs.deleteEphemeral(stream, ephemeral));
        }
        // A recreated consumer with several replicas would have one in the former cluster again.
        boolean wouldBlockAgain =
                move.formerCluster().isPresent() && move.state().config().replicas() > 1;
        return blocking.isEmpty() || wouldBlockAgain || !waited.exceeds(RECREATION_DELAY)
                ? Optional.empty()
                : Optional.of(session.consumerRepairs.recreateDurable(
                        stream, blocking, "it was created during a move, on the server that the stream leaves"));
    }

    private ElapsedTimer startTimer(MovingStream move) {
        if (sinceCopied == null) {
            sinceCopied = new ElapsedTimer(session.clock());
            protectedConsumers =
                    move.state().consumers().stream().map(ConsumerState::name).collect(Collectors.toSet());
            watchdog.restartTimeout();
        }
        return sinceCopied;
    }

    /** A consumer whose peers are all unreachable shows only in the meta leader's list. */
    private Call listConsumers(MovingStream move) {
        String endpoint = "CONSUMER.NAMES." + stream.name();
        return new Call("$JS.API." + endpoint, LISTING_INTERVAL, () -> {
            try {
                ClusterQuery account =
                        session.setup.cluster().account(stream.account()).orElseThrow();
                long unreachable =
                        JetStreamList.readNames(account, endpoint, "consumers", JetStreamApi.REQUEST_TIMEOUT).stream()
                                .filter(name -> move.state().consumer(name).isEmpty())
                                .count();
                hasUnreachableConsumers = unreachable > 0;
                return Reply.success(Messages.formatCount(unreachable, "consumer") + " without a reachable replica");
            } catch (JetStreamList.ListingException e) {
                return Reply.transientFailure(String.valueOf(e.getMessage()));
            }
        });
    }

    private Optional<Call> removeOldPeers(MovingStream move) {
        return trackRemoval(removals.findNextCall(move, protectConsumers(move)));
    }

    /** Returns the consumers that must keep their positions. */
    private List<ConsumerState> protectConsumers(MovingStream move) {
        startTimer(move);
        return move.state().consumers().stream()
                .filter(consumer -> protectedConsumers.contains(consumer.name()))
                .toList();
    }

    private Optional<Call> trackRemoval(Optional<Call> call) {
        if (call.isPresent()) {
            isRemovingPeers = true;
            if (removalCalls.add(call.get().detail())) {
                watchdog.restartTimeout();
            }
        }
        return call;
    }
}
