package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.repair.Stopwatch;
import io.stretchc.recovery.steps.RepairAction.ResendConfig;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A move only seems to have ended. A stream leader lists the peers of its Raft group, which can drop the old
 * peers while the meta leader still assigns the stream and new consumers to them (2.10.27). If servers that the stream
 * has left still have its replicas or consumers, sending its configuration again makes the leader list the assigned
 * peers. It then shows whether the move is blocked.
 *
 * <p>The end of a move that only waits in the meta log shows the same signs. An update then follows it in the log, and
 * assigns the old peers again (2.10.27). So the repair waits while the meta leader has a backlog, and the step does not end
 * before a snapshot shows the result of the update.
 */
final class HiddenOldPeers extends Defect {

    /** How long a consumer may take to follow its stream, and the leader to list the assigned peers. */
    private static final Duration SETTLING_TIME = Duration.ofSeconds(2);

    /** How long a server may take to delete its replica. Without a consumer on it, the move probably ends by itself. */
    private static final Duration DELETION_TIME = Duration.ofSeconds(15);

    HiddenOldPeers() {
        super("resend_stream_config", Treatments.RESEND, Duration.ZERO);
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> Scopes.hasCredentials(plan, step) && Scopes.mayInterruptConsumers(plan, step);
    }

    @Override
    public Detector watch(RepairSite site) {
        return new Watch(site);
    }

    private static final class Watch implements Detector {

        private final RepairSite site;
        private final StreamId stream;

        /** Signs that remain after the configuration was sent are only leftovers. */
        private boolean wasSent;

        /** The time since the stream leader confirmed the update; null before. */
        private @Nullable Stopwatch sinceConfirmed;

        private enum Sign {
            CONSUMER,
            REPLICA
        }

        Watch(RepairSite site) {
            this.site = site;
            this.stream = site.stream();
        }

        @Override
        public boolean isSettling(ClusterSnapshot snapshot) {
            if (!wasSent) {
                return !findSigns(snapshot).isEmpty();
            }
            return sinceConfirmed == null || !sinceConfirmed.exceeds(SETTLING_TIME.plus(site.snapshotAge()));
        }

        @Override
        public List<Repair> detect(ClusterSnapshot snapshot) {
            boolean isNeeded = wasSent ? needsConfirmation(snapshot) : hasLastingSigns(snapshot);
            return !isNeeded || site.probes().hasMetaBacklog(snapshot)
                    ? List.of()
                    : List.of(Repair.of(
                            "servers that it has left still have its replicas or consumers", ResendConfig.of(stream)));
        }

        @Override
        public void beforeRemedy(Repair remedy) {
            if (!wasSent) {
                site.restartTimeout();
            }
            wasSent = true;
        }

        @Override
        public void afterSuccess() {
            sinceConfirmed = site.startStopwatch();
        }

        /** An update without a response may still be in the meta log. The response to a later one shows that it is not. */
        private boolean needsConfirmation(ClusterSnapshot snapshot) {
            return sinceConfirmed == null && findSeeminglyMoved(snapshot).isPresent();
        }

        private boolean hasLastingSigns(ClusterSnapshot snapshot) {
            Set<Sign> found = findSigns(snapshot);
            boolean hasConsumer = site.hasLasted(Sign.CONSUMER, found.contains(Sign.CONSUMER), SETTLING_TIME);
            boolean hasReplica = site.hasLasted(Sign.REPLICA, found.contains(Sign.REPLICA), DELETION_TIME);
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
}
