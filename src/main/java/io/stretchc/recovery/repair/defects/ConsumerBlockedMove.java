package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.repair.Stopwatch;
import io.stretchc.recovery.repair.Treatment;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
import io.stretchc.recovery.steps.RepairAction.DeleteEphemeralConsumers;
import io.stretchc.recovery.steps.RepairAction.RecreateConsumers;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A move is blocked by consumers that were created during it; see {@link ServerFact#NEW_CONSUMERS_BLOCK_MOVES}. The repair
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
final class ConsumerBlockedMove extends Defect {
    static final String WIRE_NAME = "finish_move";
    static final String BLOCKED = "consumers keep it on the peers that it is to leave";
    private static final String STALLED = "it keeps losing its leader before its new peers have the messages";
    private static final String CONSUMER_PEERS = "a consumer has other peers than the stream";
    private static final String UNEXPLAINED = "it keeps its former peers, although the new ones have all messages";
    private static final String INTERRUPTED = "an interrupted repair has left it without its final peers";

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

    ConsumerBlockedMove() {
        super(
                WIRE_NAME,
                Treatment.of(
                        "end a blocked move by scaling the stream, removing its former peers, or resetting the consumers that block it",
                        Treatments.RESCALING,
                        "remove former peers",
                        "delete or recreate consumers that block a move"),
                Duration.ZERO);
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> Scopes.hasCredentials(plan, step) && Scopes.mayInterruptConsumers(plan, step);
    }

    @Override
    public Detector watch(RepairSite site) {
        return new Watch(site);
    }

    @Override
    public Optional<String> explainTimeout(Plan plan, Progress progress, Step step, ClusterSnapshot snapshot) {
        return StalledHandover.describeFailure(step, snapshot);
    }

    private final class Watch implements Detector {

        private final RepairSite site;
        private final StreamId stream;

        /** The time since the move first stalled, or was held up only by consumers; null before. */
        private @Nullable Stopwatch sinceCopied;

        /** The consumers that existed by then. Younger ones may be reset, and are not waited for. */
        private Set<String> protectedConsumers = Set.of();

        /** Whether the meta leader lists consumers that were placed on unreachable peers. */
        private boolean hasUnreachableConsumers;

        /** Whether this run has begun to remove peers, or an earlier one may have. */
        private boolean isRemovingPeers;

        /** Why the peers are being removed. */
        private String cause = INTERRUPTED;

        /** The latest remedy that belongs to the removal of the peers. The guard may withhold it. */
        private Optional<Repair> proposedRemoval = Optional.empty();

        private final StalledHandover stalledHandover;

        private final PeerRemovals removals;

        private final BlockingDurables blockingDurables;

        /** The actions of {@link #removals} so far. Each new one shows that the previous one had its effect. */
        private final Set<List<Action>> removalActions = new HashSet<>();

        Watch(RepairSite site) {
            this.site = site;
            this.stream = site.stream();
            this.stalledHandover = new StalledHandover(site);
            this.removals = new PeerRemovals(site);
            this.blockingDurables = new BlockingDurables(site, removals);
            this.isRemovingPeers = site.progress().hasRepair(site.step().id(), kind());
        }

        /** Returns whether the stream has yet to reach its final peers, so that consumers must keep their extra replicas. */
        @Override
        public boolean isReshaping(StreamId own, ClusterSnapshot snapshot) {
            boolean hasPeersToLose = observe(snapshot)
                    .filter(move -> move.hasExtraPeers() || !move.leaving().isEmpty() || removals.isScaled(move))
                    .isPresent();
            return removals.isSettling() || ((sinceCopied != null || isRemovingPeers) && hasPeersToLose);
        }

        @Override
        public boolean isSettling(ClusterSnapshot snapshot) {
            return removals.isSettling()
                    || observe(snapshot)
                            .filter(move -> removals.canEnd(move) && removals.needsScalingForConsumers(move))
                            .isPresent();
        }

        private Optional<MovingStream> observe(ClusterSnapshot snapshot) {
            return stream.in(snapshot).map(state -> MovingStream.of(state, site.step(), snapshot));
        }

        @Override
        public List<Repair> detect(ClusterSnapshot snapshot) {
            return observe(snapshot).flatMap(this::findRemedy).stream().toList();
        }

        private Optional<Repair> findRemedy(MovingStream move) {
            if (!new MetaLeaderElected().holds(move.snapshot())) {
                return Optional.empty();
            }
            boolean mayRemovePeers = removals.canEnd(move);
            Optional<MovingStream> stalled = stalledHandover.observe(move.state(), move.snapshot());
            if (mayRemovePeers && stalled.isPresent()) {
                return proposeRemoval(STALLED, removals.keepOldPeers(stalled.get(), protectConsumers(stalled.get())));
            }
            if (site.hasLasted(
                    stream, mayRemovePeers && removals.needsScalingForConsumers(move), StuckConsumerGroup.DELAY)) {
                return proposeRemoval(CONSUMER_PEERS, removals.scale(move, protectConsumers(move)));
            }
            if (mayRemovePeers && isRemovingPeers) {
                return removeOldPeers(cause, move);
            }
            if (!move.awaitsOnlyConsumers()) {
                return Optional.empty();
            }
            Stopwatch waited = startTimer(move);
            if (mayRemovePeers && waited.exceeds(UNEXPLAINED_WAIT)) {
                return removeOldPeers(UNEXPLAINED, move);
            }
            if (!waited.exceeds(GRACE_PERIOD)) {
                return Optional.empty();
            }
            List<ConsumerState> blocking = move.findBlockingConsumers();
            if (blocking.isEmpty() && !hasUnreachableConsumers) {
                // A consumer whose peers are all unreachable shows only in the meta leader's list.
                hasUnreachableConsumers = !move.leaving().stream().allMatch(move::isReachable)
                        && site.probes().hasUnreachableConsumers(move.state());
                return Optional.empty();
            }
            List<ConsumerState> ephemeral =
                    blocking.stream().filter(consumer -> !consumer.durable()).toList();
            if (move.formerCluster().isPresent()) {
                Optional<Repair> remedy = blockingDurables.findRemedy(move, protectConsumers(move));
                if (remedy.isPresent()) {
                    return remedy;
                }
            }
            boolean deletionsSuffice = ephemeral.size() == blocking.size()
                    && !hasUnreachableConsumers
                    && !waited.exceeds(GRACE_PERIOD.plus(DELETION_PERIOD));
            if (!deletionsSuffice && mayRemovePeers) {
                return removeOldPeers(BLOCKED, move);
            }
            if (!ephemeral.isEmpty()) {
                return Optional.of(Repair.of(BLOCKED, new DeleteEphemeralConsumers(stream, Groups.names(ephemeral))));
            }
            // A recreated consumer with several replicas would have one in the former cluster again.
            boolean wouldBlockAgain =
                    move.formerCluster().isPresent() && move.state().config().replicas() > 1;
            return blocking.isEmpty() || wouldBlockAgain || !waited.exceeds(RECREATION_DELAY)
                    ? Optional.empty()
                    : Optional.of(Repair.of(
                            BLOCKED,
                            new RecreateConsumers(
                                    stream, Groups.names(blocking), "it is on the server that the stream leaves")));
        }

        private Stopwatch startTimer(MovingStream move) {
            if (sinceCopied == null) {
                sinceCopied = site.startStopwatch();
                protectedConsumers = move.state().consumers().stream()
                        .map(ConsumerState::name)
                        .collect(Collectors.toSet());
                site.restartTimeout();
            }
            return sinceCopied;
        }

        private Optional<Repair> removeOldPeers(String reason, MovingStream move) {
            return proposeRemoval(reason, removals.findNextActions(move, protectConsumers(move)));
        }

        /** Returns the consumers that must keep their positions. */
        private List<ConsumerState> protectConsumers(MovingStream move) {
            startTimer(move);
            return move.state().consumers().stream()
                    .filter(consumer -> protectedConsumers.contains(consumer.name()))
                    .toList();
        }

        private Optional<Repair> proposeRemoval(String reason, List<Action> actions) {
            proposedRemoval = Repair.ofAny(reason, actions);
            return proposedRemoval;
        }

        @Override
        public void beforeRemedy(Repair remedy) {
            removals.recordCall(remedy);
            blockingDurables.recordCall(remedy);
            if (proposedRemoval.equals(Optional.of(remedy))) {
                isRemovingPeers = true;
                cause = remedy.cause();
                if (removalActions.add(remedy.actions())) {
                    site.restartTimeout();
                }
            }
        }
    }
}
