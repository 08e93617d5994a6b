package io.stretchc.recovery.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.JetStreamList;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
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
 *   <li>If that is too slow for the applications, or a durable consumer blocks it, remove the old peers.
 *       Each removal also takes the peer from all consumers, so new ones cannot undo it.
 *   <li>If the meta leader has replaced those peers instead of dropping them, cancel the move. That keeps the first of
 *       the new peers.
 * </ol>
 *
 * <p>A stream with one replica has only the first way. A durable consumer that blocks it is recreated.
 *
 * <p>A removal gives every durable consumer all peers of the stream, and an empty one can become the leader of a
 * consumer that had one replica (2.10.27, 2.12.15). Such consumers therefore get more replicas until the move has ended.
 */
final class BlockedMoveRule implements RepairRule {

    private static final String NOTE =
            "consumers that were created during a move keep the stream on its former peers: taking them off those peers";

    /** nats-server checks twice a second whether a move can end. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(2);

    private static final Duration DELETION_PERIOD = Duration.ofSeconds(4);

    /** How long a move may go on whose old peers also match the new placement, so that they cannot be told apart. */
    private static final Duration NEEDLESS_MOVE_PERIOD = Duration.ofSeconds(20);

    /** How long a durable consumer may block a stream with one replica. Its application may delete it by itself. */
    private static final Duration RECREATION_DELAY = Duration.ofSeconds(30);

    /** A consumer that began to move between two removals can still propose its outdated peers for this long. */
    private static final Duration SETTLING_TIME = Duration.ofSeconds(2);

    private static final Duration EFFECT_TIME = Duration.ofMillis(200);
    private static final Duration LISTING_INTERVAL = Duration.ofSeconds(3);

    private final ApplySession session;
    private final Step step;
    private final StreamId stream;
    private final StepWatchdog watchdog;

    /** The time since only consumers first held up the move; null before. */
    private @Nullable ElapsedTimer sinceCopied;

    /** The durable consumers that existed by then. Younger ones may be reset, and are not waited for. */
    private Set<String> protectedConsumers = Set.of();

    /** Whether the meta leader lists consumers that were placed on unreachable peers. A call sets it. */
    private volatile boolean hasUnreachableConsumers;

    /** Whether a removal found no replacement. It then takes effect only if the meta leader has a replica. */
    private volatile boolean lacksReplacement;

    private volatile boolean isRemovingPeers;
    private boolean isBlocked;

    /** The time since the latest removal of peers; null before the first. */
    private @Nullable ElapsedTimer sinceRemoval;

    BlockedMoveRule(ApplySession session, Step step, StreamId stream, StepWatchdog watchdog) {
        this.session = session;
        this.step = step;
        this.stream = stream;
        this.watchdog = watchdog;
        this.isRemovingPeers = session.progress.hasRepair(step.id(), RepairKind.FINISH_MOVE);
    }

    @Override
    public Policy policy() {
        return Policy.immediate(RepairKind.FINISH_MOVE, isBlocked ? NOTE : null);
    }

    /** Returns whether the stream has yet to reach its final peers, so that consumers must keep their extra replicas. */
    boolean isUnderWay(ClusterSnapshot snapshot) {
        boolean hasPeersToLose = observe(snapshot)
                .filter(move -> move.hasExtraPeers() || !move.leaving().isEmpty())
                .isPresent();
        return isSettling() || ((sinceCopied != null || isRemovingPeers) && hasPeersToLose);
    }

    @Override
    public boolean isSettling() {
        return sinceRemoval != null && !sinceRemoval.exceeds(SETTLING_TIME);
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
        if (!move.awaitsOnlyConsumers() && !(isRemovingPeers && move.isCopied())) {
            return Optional.empty();
        }
        ElapsedTimer waited = startTimer(move);
        // The last peer of a stream must not be left with the Raft group of a move.
        boolean mayRemovePeers = move.state().config().replicas() > 1;
        boolean isMoveNeedless = move.leaving().isEmpty() && waited.exceeds(NEEDLESS_MOVE_PERIOD);
        if (mayRemovePeers && (isRemovingPeers || isMoveNeedless)) {
            return removeOldPeers(move);
        }
        if (!waited.exceeds(GRACE_PERIOD)) {
            return Optional.empty();
        }
        List<ConsumerState> blocking = move.findBlockingConsumers();
        isBlocked = !blocking.isEmpty() || hasUnreachableConsumers;
        if (!isBlocked) {
            return move.leaving().stream().allMatch(move::isReachable)
                    ? Optional.empty()
                    : Optional.of(listConsumers(move));
        }
        List<ConsumerState> ephemeral =
                blocking.stream().filter(consumer -> !consumer.durable()).toList();
        boolean deletionsSuffice = ephemeral.size() == blocking.size()
                && !hasUnreachableConsumers
                && !waited.exceeds(GRACE_PERIOD.plus(DELETION_PERIOD));
        if (!deletionsSuffice && mayRemovePeers) {
            return removeOldPeers(move);
        }
        if (!ephemeral.isEmpty()) {
            return Optional.of(session.consumerRepairs.deleteEphemeral(stream, ephemeral));
        }
        return blocking.isEmpty() || !waited.exceeds(RECREATION_DELAY)
                ? Optional.empty()
                : Optional.of(session.consumerRepairs.recreateDurable(
                        stream, blocking, "it was created during a move, on the server that the stream leaves"));
    }

    private ElapsedTimer startTimer(MovingStream move) {
        if (sinceCopied == null) {
            sinceCopied = new ElapsedTimer(session.clock());
            protectedConsumers = move.state().consumers().stream()
                    .filter(ConsumerState::durable)
                    .map(ConsumerState::name)
                    .collect(Collectors.toSet());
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
        if (move.leaving().isEmpty() && !move.hasExtraPeers()) {
            return Optional.empty();
        }
        List<ConsumerState> consumers = move.state().consumers().stream()
                .filter(consumer -> protectedConsumers.contains(consumer.name()))
                .toList();
        List<ConsumerState> single = consumers.stream()
                .filter(consumer ->
                        consumer.replicas() == 1 && consumer.members().size() == 1)
                .toList();
        if (!single.isEmpty()) {
            return Optional.of(session.consumerRepairs.scaleUp(
                    stream, single, move.state().config().replicas()));
        }
        if (consumers.stream().anyMatch(consumer -> isReplicating(consumer, move))) {
            return Optional.empty();
        }
        ActionCalls calls = session.actionCalls(move.snapshot());
        if (move.leaving().isEmpty()) {
            return Optional.of(dropExtraPeers(calls));
        }
        ServerName metaLeader = move.snapshot().meta().now().leader();
        if (lacksReplacement
                && move.hasExtraPeers()
                && metaLeader != null
                && !move.state().hasMember(metaLeader)) {
            return Optional.of(calls.leaderCalls().transferMetaLeader(move.stayingServers()));
        }
        ServerName leader = move.state().now().leader();
        if (leader != null && !move.isLedByStayingPeer()) {
            return Optional.of(calls.leaderCalls().transferStreamLeader(move.state(), move.stayingServers()));
        }
        // Between two removals, nats-server can take a new peer for an old one, and hand the stream to the wrong peer.
        boolean canRemoveAll = move.staying().size() >= move.state().config().replicas()
                && consumers.stream().allMatch(move::keepsQuorumOfReplicas);
        return Optional.of(
                removePeers(canRemoveAll ? move.leaving() : move.leaving().subList(0, 1)));
    }

    private static boolean isReplicating(ConsumerState consumer, MovingStream move) {
        return consumer.isCatchingUp(move::isReachable) || consumer.isLeaderless(move::isReachable);
    }

    private Call removePeers(List<Member> peers) {
        sinceRemoval = new ElapsedTimer(session.clock());
        String subject = "$JS.API.STREAM.PEER.REMOVE." + stream.name();
        List<String> namesOrIds = peers.stream()
                .map(peer -> peer.name() == null ? peer.peer() : peer.name().text())
                .toList();
        return new Call(subject + " " + String.join(", ", namesOrIds), EFFECT_TIME, () -> {
            isRemovingPeers = true;
            for (String nameOrId : namesOrIds) {
                String payload = JsonNodeFactory.instance
                        .objectNode()
                        .put("peer", nameOrId)
                        .toString();
                JetStreamApi.Response response =
                        new JetStreamApi(session.setup.cluster()).request(stream.account(), subject, payload);
                lacksReplacement = response.hasError(ErrorCode.PEER_REMAP_FAILED);
                if (!response.isSuccess() && !lacksReplacement && !response.hasError(ErrorCode.PEER_NOT_MEMBER)) {
                    return response.toReply();
                }
            }
            return Reply.success(lacksReplacement ? "no other server takes the place of a removed peer" : "success");
        });
    }

    private Call dropExtraPeers(ActionCalls calls) {
        Call cancellation = calls.cancelMove(stream);
        return new Call(cancellation.detail(), EFFECT_TIME, cancellation.making());
    }
}
