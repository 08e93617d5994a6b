package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Makes sure that a move has really ended. A stream leader lists the peers of its Raft group, which can drop the old
 * peers while the meta leader still assigns the stream and new consumers to them (2.10.27). If servers that the stream
 * has left still have its replicas or consumers, sending its configuration again makes the leader list the assigned
 * peers. {@link BlockedMoveRule} then sees whether the move is blocked.
 */
final class RevealOldPeersRule implements RepairRule {
    /** How long a consumer may take to follow its stream, and the leader to list the assigned peers. */
    private static final Duration SETTLING_TIME = Duration.ofSeconds(2);

    /** How long a server may take to delete its replica. Without a consumer on it, the move probably ends by itself. */
    private static final Duration DELETION_TIME = Duration.ofSeconds(15);

    private final ApplySession session;
    private final Step step;
    private final StreamId stream;
    private final ConditionTimer signs;

    /** The time since the configuration was sent; null before. Signs that remain afterwards are only leftovers. */
    private @Nullable ElapsedTimer sinceSent;

    private enum Sign {
        CONSUMER,
        REPLICA
    }

    RevealOldPeersRule(ApplySession session, Step step, StreamId stream) {
        this.session = session;
        this.step = step;
        this.stream = stream;
        this.signs = new ConditionTimer(session.clock());
    }

    @Override
    public Policy policy() {
        return Policy.immediate(RepairKind.RESEND_STREAM_CONFIG, null);
    }

    @Override
    public boolean isSettling(ClusterSnapshot snapshot) {
        return sinceSent == null ? !findSigns(snapshot).isEmpty() : !sinceSent.exceeds(SETTLING_TIME);
    }

    @Override
    public Optional<Request> findRepair(ClusterSnapshot snapshot) {
        Set<Sign> found = sinceSent == null ? findSigns(snapshot) : Set.of();
        boolean hasConsumer = signs.hasLasted(Sign.CONSUMER, found.contains(Sign.CONSUMER), SETTLING_TIME);
        boolean hasReplica = signs.hasLasted(Sign.REPLICA, found.contains(Sign.REPLICA), DELETION_TIME);
        if (!hasConsumer && !hasReplica) {
            return Optional.empty();
        }
        return session.actionCalls(snapshot).updater().resend(stream).map(call -> new Request(step, call));
    }

    @Override
    public void beforeCall() {
        sinceSent = new ElapsedTimer(session.clock());
    }

    /** Only a stream that looks as if it had its final peers is of interest. */
    private Set<Sign> findSigns(ClusterSnapshot snapshot) {
        StreamState state = stream.in(snapshot).orElse(null);
        if (state == null
                || state.live().leader() == null
                || state.members().size() != state.config().replicas()) {
            return Set.of();
        }
        Set<String> peers = state.members().stream().map(Member::peer).collect(Collectors.toSet());
        Set<Sign> found = EnumSet.noneOf(Sign.class);
        if (state.live().replicas().stream().anyMatch(replica -> !state.hasMember(replica.server()))) {
            found.add(Sign.REPLICA);
        }
        if (state.consumers().stream()
                .flatMap(consumer -> consumer.members().stream())
                .anyMatch(peer -> !peers.contains(peer.peer()))) {
            found.add(Sign.CONSUMER);
        }
        return found;
    }
}
