package io.stretchc.recovery.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.run.JetStreamApi.Response;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.ScaleStream;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Ends a move by removing the old peers. A removal also takes the peer from all consumers, so that applications cannot
 * undo it: it deletes the peer's ephemeral consumers, and gives every durable one all peers of the stream. What it does
 * to a moving stream depends on the other servers (2.10.27 to 2.14.11):
 *
 * <ul>
 *   <li>If none matches the placement, the stream drops the peer, provided that the meta leader has a replica.
 *   <li>Otherwise that server takes its place, and the stream keeps moving. So the stream is first scaled to its leader
 *       and one old peer, which ends the move, and up again. The old peer is then replaced like any other.
 * </ul>
 *
 * <p>Cancelling the move would drop the extra peers sooner, but can also drop a leader that has just taken over. That
 * paused writes for more than 30 s (2.12.15).
 */
final class PeerRemovals {
    private static final Duration EFFECT_TIME = Duration.ofMillis(200);

    /** A consumer that began to move between two removals can still propose its outdated peers for this long. */
    private static final Duration SETTLING_TIME = Duration.ofSeconds(2);

    /** With more, the empty replicas of a consumer would be a quorum. */
    private static final int INTERIM_REPLICAS = 2;

    private final ApplySession session;
    private final Step step;
    private final StreamId stream;

    /** Whether the latest removal found no replacement. Calls set it. */
    private volatile boolean lacksReplacement;

    private @Nullable ElapsedTimer sinceRemoval;

    PeerRemovals(ApplySession session, Step step, StreamId stream) {
        this.session = session;
        this.step = step;
        this.stream = stream;
    }

    boolean isSettling() {
        return sinceRemoval != null && !sinceRemoval.exceeds(SETTLING_TIME);
    }

    /** The last peer of a stream must not be left with the Raft group of a move, and no stream is scaled to one replica. */
    boolean canEnd(MovingStream move) {
        return needsScaling(move)
                ? step.action().awaitedReplicas() > INTERIM_REPLICAS
                : move.state().config().replicas() > 1;
    }

    private static boolean needsScaling(MovingStream move) {
        return move.hasExtraPeers()
                && (move.hasSpareServer()
                        || move.staying().size() > move.state().config().replicas());
    }

    /**
     * Returns the next call; empty while replicas catch up, and when the stream has only its final peers.
     *
     * @param consumers those that must keep their positions
     */
    Optional<Call> findNextCall(MovingStream move, List<ConsumerState> consumers) {
        ActionCalls calls = session.actionCalls(move.snapshot());
        if (consumers.stream().anyMatch(move::isReplicating)) {
            return Optional.empty();
        }
        if (isScaledDown(move)) {
            return calls.scaleStream(new ScaleStream(stream, step.action().awaitedReplicas()));
        }
        if (!move.isCopied() || (move.leaving().isEmpty() && !move.hasExtraPeers())) {
            return Optional.empty();
        }
        if (!move.isLedByStayingPeer()) {
            return Optional.of(calls.leaderCalls().transferStreamLeader(move.state(), move.stayingServers()));
        }
        return needsScaling(move) ? scaleDown(move, calls) : Optional.of(prepareOrRemove(move, consumers, calls));
    }

    boolean isScaledDown(MovingStream move) {
        int replicas = move.state().config().replicas();
        return replicas == INTERIM_REPLICAS && replicas < step.action().awaitedReplicas() && !move.hasExtraPeers();
    }

    /** nats-server also lowers the configured replicas of consumers, and does not raise them again. */
    private Optional<Call> scaleDown(MovingStream move, ActionCalls calls) {
        List<ConsumerState> affected = move.state().consumers().stream()
                .filter(consumer -> consumer.durable() && consumer.replicas() > INTERIM_REPLICAS)
                .toList();
        return calls.scaleStream(new ScaleStream(stream, INTERIM_REPLICAS))
                .map(call -> session.consumerRepairs.afterSaving(stream, affected, call));
    }

    /** An empty peer can become the leader of a consumer that had one replica, so such consumers get more first. */
    private Call prepareOrRemove(MovingStream move, List<ConsumerState> consumers, ActionCalls calls) {
        List<ConsumerState> single = consumers.stream()
                .filter(consumer -> consumer.durable()
                        && consumer.replicas() == 1
                        && consumer.members().size() == 1)
                .toList();
        int replicas = move.state().config().replicas();
        if (!single.isEmpty()) {
            return session.consumerRepairs.scaleUp(stream, single, replicas);
        }
        ServerName metaLeader = move.snapshot().meta().now().leader();
        if (lacksReplacement
                && move.hasExtraPeers()
                && metaLeader != null
                && !move.state().hasMember(metaLeader)) {
            return calls.leaderCalls().transferMetaLeader(move.stayingServers());
        }
        // Between two removals, nats-server can take a new peer for an old one, and hand the stream to the wrong peer.
        boolean canRemoveAll =
                move.staying().size() == replicas && consumers.stream().allMatch(move::keepsPosition);
        return remove(canRemoveAll ? move.leaving() : move.leaving().subList(0, 1));
    }

    private Call remove(List<Member> peers) {
        sinceRemoval = new ElapsedTimer(session.clock());
        String subject = "$JS.API.STREAM.PEER.REMOVE." + stream.name();
        List<String> namesOrIds = peers.stream()
                .map(peer -> peer.name() == null ? peer.peer() : peer.name().text())
                .toList();
        return new Call(subject + " " + String.join(", ", namesOrIds), EFFECT_TIME, () -> {
            for (String nameOrId : namesOrIds) {
                String payload = JsonNodeFactory.instance
                        .objectNode()
                        .put("peer", nameOrId)
                        .toString();
                Response response =
                        new JetStreamApi(session.setup.cluster()).request(stream.account(), subject, payload);
                lacksReplacement = response.hasError(ErrorCode.PEER_REMAP_FAILED);
                if (!lacksReplacement) {
                    return response.hasError(ErrorCode.PEER_NOT_MEMBER)
                            ? response.toToleratedReply()
                            : response.toReply();
                }
            }
            return Reply.success("no other server takes the place of a removed peer");
        });
    }
}
