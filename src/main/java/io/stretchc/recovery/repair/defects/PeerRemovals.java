package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.repair.Stopwatch;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.MoveMetaLeader;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.RepairAction.DropPeers;
import io.stretchc.recovery.steps.RepairAction.ScaleConsumers;
import io.stretchc.recovery.steps.StreamAction.MoveStreamLeader;
import io.stretchc.recovery.steps.StreamAction.ScaleStream;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Ends a move by removing the old peers. A removal also takes the peer from all consumers, so that applications cannot
 * undo it: it deletes the peer's ephemeral consumers, and gives every durable one all peers of the stream. What it does
 * to a moving stream depends on the other servers (2.10.27 to 2.14.11):
 *
 * <ul>
 *   <li>If none matches the placement, the stream drops the peer, provided that the meta leader has a replica.
 *   <li>Otherwise that server takes its place, and the stream keeps moving. So the stream is first scaled, which ends
 *       the move. With three replicas or more, it is scaled to its leader and one old peer, and up again; the old peer is
 *       then replaced like any other. With fewer, it is scaled up to all its peers, and down again without the old ones.
 * </ul>
 *
 * <p>A move to another cluster must be ended by nats-server, or the stream would get its later peers from the former
 * cluster. There, a removal only serves to {@linkplain #reassignConsumers move the consumers}.
 *
 * <p>Cancelling the move would drop the extra peers sooner, but can also drop a leader that has just taken over. That
 * paused writes for more than 30 s (2.12.15).
 */
final class PeerRemovals {

    /** A consumer that began to move between two removals can still propose its outdated peers for this long. */
    private static final Duration SETTLING_TIME = Duration.ofSeconds(2);

    /** A stream is scaled down to this many. With more, the empty replicas of a consumer would be a quorum. */
    static final int FEWEST_REPLICAS = 2;

    /** The limit of nats-server. A moving stream can have more peers. */
    private static final int MOST_REPLICAS = 5;

    private final RepairSite site;
    private final StreamId stream;

    private @Nullable Stopwatch sinceRemoval;

    PeerRemovals(RepairSite site) {
        this.site = site;
        this.stream = site.stream();
    }

    /** Must precede the call of each remedy, so that the time after a removal is known. */
    void recordCall(Repair remedy) {
        if (remedy.actions().stream().anyMatch(action -> action.is(Trait.PREVENTS_REJOIN))) {
            sinceRemoval = site.startStopwatch();
        }
    }

    boolean isSettling() {
        return sinceRemoval != null && !sinceRemoval.exceeds(SETTLING_TIME);
    }

    /** The last peer of a stream must not be left with the Raft group of a move, so a single replica needs scaling. */
    boolean canEnd(MovingStream move) {
        if (move.formerCluster().isPresent()) {
            return false;
        }
        if (awaitedReplicas() == 1) {
            return survivesSecondReplica(move.state());
        }
        return needsScaling(move)
                ? awaitedReplicas() > 1
                : move.state().config().replicas() > 1;
    }

    /**
     * Scaling gives each consumer of an interest or work-queue stream an empty replica, which can become its leader. It
     * can also stall a mirror, and make a stream with sources miss messages.
     */
    private static boolean survivesSecondReplica(StreamState stream) {
        StreamConfig config = stream.config();
        return config.hasLimitsRetention()
                && config.mirror().isEmpty()
                && config.sources().isEmpty();
    }

    private static boolean needsScaling(MovingStream move) {
        int replicas = move.state().config().replicas();
        return move.hasExtraPeers()
                && (replicas == 1 || move.hasSpareServer() || move.staying().size() > replicas);
    }

    private int awaitedReplicas() {
        return site.step().action().awaitedReplicas();
    }

    /**
     * Returns the next actions; empty while replicas catch up, and when the stream has only its final peers.
     *
     * @param consumers those that must keep their positions
     */
    List<Action> findNextActions(MovingStream move, List<ConsumerState> consumers) {
        if (consumers.stream().anyMatch(move::isReplicating)) {
            return List.of();
        }
        if (isScaledDown(move)) {
            return List.of(new ScaleStream(stream, awaitedReplicas()));
        }
        if (!move.isCopied() || (move.leaving().isEmpty() && !move.hasExtraPeers() && !isScaledUp(move))) {
            return List.of();
        }
        if (!move.isLedByStayingPeer() && !isLeaderChosenByServer(move)) {
            return List.of(new MoveStreamLeader(stream, move.stayingServers()));
        }
        // Scaling down keeps the leader, and otherwise prefers the old peers.
        if (isScaledUp(move) && (awaitedReplicas() == 1 || move.leaving().isEmpty())) {
            return prepareOrScaleBack(move, consumers);
        }
        if (!needsScaling(move)) {
            return prepareOrRemove(move, consumers);
        }
        return scale(move, consumers);
    }

    /**
     * Returns whether a work queue or an interest stream has its final peers, but one of its consumers has others. Such a
     * consumer cannot be scaled by itself, and only gets the peers of its stream when that is {@linkplain #scale scaled}.
     */
    static boolean needsScalingForConsumers(MovingStream move, int awaitedReplicas) {
        StreamState state = move.state();
        return !state.config().hasLimitsRetention()
                && state.config().replicas() == awaitedReplicas
                && move.isSettled()
                && move.isCopied()
                && move.leaving().isEmpty()
                && (awaitedReplicas > FEWEST_REPLICAS || move.hasSpareServer())
                && state.consumers().stream()
                        .anyMatch(consumer ->
                                move.hasStrayReplica(consumer) || consumer.isUnderReplicated(awaitedReplicas));
    }

    boolean needsScalingForConsumers(MovingStream move) {
        return needsScalingForConsumers(move, awaitedReplicas());
    }

    /** Returns the next actions that give the stream another number of replicas, until {@link #findNextActions} restores it. */
    List<Action> scale(MovingStream move, List<ConsumerState> consumers) {
        return awaitedReplicas() > FEWEST_REPLICAS
                ? Groups.scaleDown(move.state(), FEWEST_REPLICAS)
                : prepareOrScaleUp(move, consumers);
    }

    /**
     * A removal reorders the peers, after which nats-server can take the remaining old peer for a new one. It then hands
     * the leadership back to that peer within a second of every transfer (2.14.11), so the peer is removed as the leader.
     */
    private static boolean isLeaderChosenByServer(MovingStream move) {
        return move.hasExtraPeers() && !needsScaling(move);
    }

    /**
     * Returns the next actions that end the move at once, without dropping an old peer. An old peer then stays the leader
     * while the new ones catch up, and {@link #findNextActions} does the rest. Empty while consumers catch up, and if the
     * stream cannot be scaled up safely.
     */
    List<Action> keepOldPeers(MovingStream move, List<ConsumerState> consumers) {
        // Beyond the limit, a new peer is dropped. The empty replicas that a consumer gets instead would be a quorum.
        boolean endangersConsumers = move.state().members().size() > MOST_REPLICAS
                && consumers.stream().anyMatch(ConsumerState::durable);
        if (awaitedReplicas() >= MOST_REPLICAS
                || endangersConsumers
                || consumers.stream().anyMatch(move::isReplicating)) {
            return List.of();
        }
        return prepareOrScaleUp(move, consumers);
    }

    /** Returns whether the stream has another number of replicas only to end its move. */
    boolean isScaled(MovingStream move) {
        return isScaledDown(move) || isScaledUp(move);
    }

    private boolean isScaledDown(MovingStream move) {
        int replicas = move.state().config().replicas();
        return replicas == FEWEST_REPLICAS && replicas < awaitedReplicas() && !move.hasExtraPeers();
    }

    private boolean isScaledUp(MovingStream move) {
        return awaitedReplicas() > 0 && move.state().config().replicas() > awaitedReplicas() && !move.hasExtraPeers();
    }

    /**
     * Scales the stream to its reachable peers, so nothing is copied. A consumer that inherits its one replica would
     * follow the stream, and its empty peer could become the leader. So it gets that number as its own setting first.
     */
    private List<Action> prepareOrScaleUp(MovingStream move, List<ConsumerState> consumers) {
        List<ConsumerState> inheriting = consumers.stream()
                .filter(consumer -> awaitedReplicas() == 1 && consumer.durable() && consumer.replicas() == 0)
                .toList();
        if (!inheriting.isEmpty()) {
            return List.of(new ScaleConsumers(stream, Groups.names(inheriting), 1));
        }
        int reachable =
                (int) move.state().members().stream().filter(move::isReachable).count();
        return List.of(new ScaleStream(stream, Math.min(Math.max(reachable, awaitedReplicas() + 1), MOST_REPLICAS)));
    }

    /** If nats-server has a choice of followers to drop, every durable consumer needs a replica on all peers first. */
    private List<Action> prepareOrScaleBack(MovingStream move, List<ConsumerState> consumers) {
        int peers = move.state().members().size();
        List<ConsumerState> smaller = consumers.stream()
                .filter(consumer -> consumer.durable() && consumer.replicas() > 0 && consumer.replicas() < peers)
                .toList();
        return smaller.isEmpty() || peers <= FEWEST_REPLICAS
                ? List.of(new ScaleStream(stream, awaitedReplicas()))
                : List.of(new ScaleConsumers(stream, Groups.names(smaller), peers));
    }

    /**
     * Returns the next actions that take the consumers off the peers in the former cluster, and leaves the stream its
     * peers. That needs a meta leader without a replica, and no server that could replace a peer. Empty without them,
     * and while consumers catch up.
     *
     * <p>One removal reassigns all durable consumers. If a server with a replica has just become the meta leader, it does
     * drop that peer. Further ones would then end the move, with no replica of a consumer that had only former peers.
     */
    List<Action> reassignConsumers(MovingStream move, List<ConsumerState> consumers) {
        List<ServerName> outsiders =
                move.serversWithoutReplica().stream().map(ServerState::name).toList();
        if (outsiders.isEmpty()
                || isSettling()
                || move.formerCluster().filter(move::hasSpareServerIn).isPresent()
                || move.state().config().replicas() == 1
                || consumers.stream().anyMatch(move::isReplicating)) {
            return List.of();
        }
        if (!outsiders.contains(move.snapshot().meta().live().leader())) {
            return List.of(new MoveMetaLeader(outsiders));
        }
        List<Action> preparation = replicateSingleConsumers(move, consumers);
        return preparation.isEmpty() ? remove(move.leaving().subList(0, 1)) : preparation;
    }

    /** An empty peer can become the leader of a consumer that had one replica, so such consumers get more first. */
    private List<Action> replicateSingleConsumers(MovingStream move, List<ConsumerState> consumers) {
        List<ConsumerState> single = consumers.stream()
                .filter(consumer -> consumer.durable()
                        && consumer.replicas() == 1
                        && consumer.members().size() == 1)
                .toList();
        return single.isEmpty()
                ? List.of()
                : List.of(new ScaleConsumers(
                        stream, Groups.names(single), move.state().config().replicas()));
    }

    private List<Action> prepareOrRemove(MovingStream move, List<ConsumerState> consumers) {
        List<Action> preparation = replicateSingleConsumers(move, consumers);
        if (!preparation.isEmpty()) {
            return preparation;
        }
        int replicas = move.state().config().replicas();
        ServerName metaLeader = move.snapshot().meta().live().leader();
        if (site.probes().lacksReplacement(stream)
                && (move.hasExtraPeers() || isScaledUp(move))
                && metaLeader != null
                && !move.state().hasMember(metaLeader)) {
            return List.of(new MoveMetaLeader(move.stayingServers()));
        }
        // Between two removals, nats-server can take a new peer for an old one, and hand the stream to the wrong peer.
        boolean canRemoveAll =
                move.staying().size() == replicas && consumers.stream().allMatch(move::keepsPosition);
        return remove(canRemoveAll ? move.leaving() : move.leaving().subList(0, 1));
    }

    private List<Action> remove(List<Member> peers) {
        return List.of(new DropPeers(
                stream,
                peers.stream().map(peer -> new Peer(peer.peer(), peer.name())).toList()));
    }
}
