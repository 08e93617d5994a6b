package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.run.JetStreamApi.Response;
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
 *
 * <p>The end of a move that only waits in the meta log shows the same signs. An update then follows it in the log, and
 * assigns the old peers again (2.10.27). So the rule waits while the meta leader has a backlog, and the step does not end
 * before a snapshot shows the result of the update.
 */
final class RevealOldPeersRule implements RepairRule {
    /** How long a consumer may take to follow its stream, and the leader to list the assigned peers. */
    private static final Duration SETTLING_TIME = Duration.ofSeconds(2);

    /** How long a server may take to delete its replica. Without a consumer on it, the move probably ends by itself. */
    private static final Duration DELETION_TIME = Duration.ofSeconds(15);

    private final ApplySession session;
    private final Step step;
    private final StreamId stream;
    private final StepWatchdog watchdog;
    private final ConditionTimer signs;

    /** Signs that remain after the configuration was sent are only leftovers. */
    private boolean wasSent;

    /** The value of {@link Clock#nanos} when the stream leader confirmed the update; null before. The call sets it. */
    private volatile @Nullable Long confirmedNanos;

    private enum Sign {
        CONSUMER,
        REPLICA
    }

    RevealOldPeersRule(ApplySession session, Step step, StreamId stream, StepWatchdog watchdog) {
        this.session = session;
        this.step = step;
        this.stream = stream;
        this.watchdog = watchdog;
        this.signs = new ConditionTimer(session.clock());
    }

    @Override
    public Policy policy() {
        return Policy.immediate(RepairKind.RESEND_STREAM_CONFIG, null);
    }

    @Override
    public boolean isSettling(ClusterSnapshot snapshot) {
        if (!wasSent) {
            return !findSigns(snapshot).isEmpty();
        }
        Long confirmed = confirmedNanos;
        return confirmed == null || session.lastObservationStartNanos - confirmed < SETTLING_TIME.toNanos();
    }

    @Override
    public Optional<Request> findRepair(ClusterSnapshot snapshot) {
        boolean isNeeded = wasSent ? needsConfirmation(snapshot) : hasLastingSigns(snapshot);
        if (!isNeeded || session.poller.exceedsMetaBacklog(ChainQueue.MAX_META_BACKLOG_IN_RECOVERY, snapshot)) {
            return Optional.empty();
        }
        return session.actionCalls(snapshot)
                .updater()
                .resend(stream, this::recordResponse)
                .map(call -> new Request(step, call));
    }

    @Override
    public void beforeCall() {
        if (!wasSent) {
            watchdog.restartTimeout();
        }
        wasSent = true;
    }

    private void recordResponse(Response response) {
        if (response.isSuccess()) {
            confirmedNanos = session.clock().nanos();
        }
    }

    /** An update without a response may still be in the meta log. The response to a later one shows that it is not. */
    private boolean needsConfirmation(ClusterSnapshot snapshot) {
        return confirmedNanos == null && findSeeminglyMoved(snapshot).isPresent();
    }

    private boolean hasLastingSigns(ClusterSnapshot snapshot) {
        Set<Sign> found = findSigns(snapshot);
        boolean hasConsumer = signs.hasLasted(Sign.CONSUMER, found.contains(Sign.CONSUMER), SETTLING_TIME);
        boolean hasReplica = signs.hasLasted(Sign.REPLICA, found.contains(Sign.REPLICA), DELETION_TIME);
        return hasConsumer || hasReplica;
    }

    /** Returns the stream if it looks as if it had its final peers. */
    private Optional<StreamState> findSeeminglyMoved(ClusterSnapshot snapshot) {
        return stream.in(snapshot)
                .filter(state -> state.live().leader() != null
                        && state.members().size() == state.config().replicas());
    }

    private Set<Sign> findSigns(ClusterSnapshot snapshot) {
        StreamState state = findSeeminglyMoved(snapshot).orElse(null);
        if (state == null) {
            return Set.of();
        }
        Set<String> peers = state.members().stream().map(Member::peer).collect(Collectors.toSet());
        Set<Sign> found = EnumSet.noneOf(Sign.class);
        if (state.hasReplicaOutsideGroup()) {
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
