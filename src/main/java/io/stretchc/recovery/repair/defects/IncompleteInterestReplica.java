package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ComparedReplicas;
import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.ReplicaReplacements;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.repair.Stopwatch;
import io.stretchc.recovery.repair.Treatment;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.MoveReplica;
import io.stretchc.recovery.steps.ReplicationTimeout;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.MoveStreamLeader;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A new replica of an interest stream has discarded unconsumed messages (2.12.15, 2.15.4). The final verification moves
 * such a replica to another server, which copies the stream again. A complete replica never moves. If no server can
 * take it, the verification fails, and the next plan repairs the stream.
 */
final class IncompleteInterestReplica extends Defect {

    /** Acknowledgements in flight can make a replica seem to lack messages for up to this long. */
    private static final Duration CONFIRMATION_DELAY = Duration.ofSeconds(5);

    /**
     * The wait before a replacement that is incomplete too is replaced again. A leader compacts its Raft log every two
     * to three minutes, and then sends the messages as a snapshot, which a new replica stores in full.
     */
    private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

    private static final int MAX_RETRIES = 3;

    /** After this time, a stream that is still moving is left to the other checks of the verification. */
    private static final Duration MOVE_TIMEOUT = ReplicationTimeout.STALL;

    /** Each comparison has its own delay. */
    IncompleteInterestReplica() {
        super(
                "replace_incomplete_replica",
                Treatment.of("move an incomplete replica to another server", "move incomplete replicas"),
                Duration.ZERO);
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> Scopes.isVerification(step)
                && !plan.streamsWithUnconsumedMessagesAtRisk().isEmpty();
    }

    @Override
    public boolean isBestEffort() {
        return true;
    }

    @Override
    public Detector watch(RepairSite site) {
        return new Watch(site);
    }

    private static final class Watch implements Detector {

        private final RepairSite site;
        private final Map<StreamId, Comparison> comparisons = new TreeMap<>();

        Watch(RepairSite site) {
            this.site = site;
        }

        /** Compares the replicas in a new snapshot, and returns whether any stream needs more time or a repair. */
        @Override
        public boolean isSettling(ClusterSnapshot snapshot) {
            observe(snapshot);
            return comparisons.values().stream().anyMatch(comparison -> comparison.isOpen);
        }

        private void observe(ClusterSnapshot snapshot) {
            for (StreamId stream : site.plan().streamsWithUnconsumedMessagesAtRisk()) {
                comparisons.computeIfAbsent(stream, Comparison::new).observe(snapshot);
            }
        }

        /** The next call concerns another stream, so it need not wait for the effect of this one. */
        @Override
        public List<Repair> detect(ClusterSnapshot snapshot) {
            observe(snapshot);
            return comparisons.values().stream()
                    .filter(comparison -> comparison.dueAction != null)
                    .map(comparison -> Repair.of(
                                    "a replica lacks unconsumed messages", Objects.requireNonNull(comparison.dueAction))
                            .withEffectTime(Duration.ZERO))
                    .toList();
        }

        @Override
        public void beforeRemedy(Repair remedy) {
            Objects.requireNonNull(comparisons.get(remedy.actions().get(0).stream()))
                    .begin();
        }

        /** The comparison of one stream. It is open until the replicas match, or nothing more can be done. */
        private final class Comparison {
            private final StreamId id;
            private final Stopwatch sinceMove = site.startStopwatch();

            /** The peers whose replica is older than any repair. */
            private final Set<ServerName> originalPeers = new HashSet<>();

            private boolean isOpen = true;
            private int retries;
            private @Nullable Action dueAction;

            /** The peer that the due action moves; null if it moves none. */
            private @Nullable ServerName duePeer;

            private @Nullable ServerName leavingPeer;

            Comparison(StreamId id) {
                this.id = id;
            }

            void observe(ClusterSnapshot snapshot) {
                dueAction = null;
                duePeer = null;
                StreamState stream = id.in(snapshot).orElse(null);
                boolean isComparable = stream != null
                        && !isMoving(stream)
                        && ComparedReplicas.of(snapshot, stream).isPresent();
                Optional<ReplicaDamage> damage = Optional.ofNullable(stream)
                        .filter(state -> isComparable)
                        .flatMap(state -> ReplicaDamage.find(snapshot, state))
                        .filter(found -> !found.lackingServers().isEmpty());
                boolean isConfirmed = site.hasLasted(id, damage.isPresent(), CONFIRMATION_DELAY);
                if (stream != null && leavingPeer == null) {
                    stream.members()
                            .forEach(peer -> Stream.ofNullable(peer.name()).forEach(originalPeers::add));
                }
                if (!isComparable) {
                    isOpen = stream != null && !sinceMove.exceeds(MOVE_TIMEOUT);
                } else if (isConfirmed) {
                    decide(damage.orElseThrow(), snapshot);
                } else {
                    isOpen = damage.isPresent();
                }
            }

            private boolean isMoving(StreamState stream) {
                boolean awaitsOwnMove =
                        leavingPeer != null && stream.hasMember(leavingPeer) && !sinceMove.exceeds(MOVE_TIMEOUT);
                return awaitsOwnMove
                        || stream.members().size() > stream.config().replicas();
            }

            /** New replicas copy from the leader, so a complete one must lead first. */
            private void decide(ReplicaDamage damage, ClusterSnapshot snapshot) {
                if (damage.lacksCompleteLeader()) {
                    isOpen = site.probes().hasCredentialsFor(id) && !sinceMove.exceeds(MOVE_TIMEOUT);
                    dueAction = isOpen ? new MoveStreamLeader(id, damage.completeServers()) : null;
                    return;
                }
                ServerName source = damage.lackingServers().stream()
                        .min(Comparator.comparing(server -> !originalPeers.contains(server)))
                        .orElseThrow();
                boolean isRetry = !originalPeers.contains(source);
                Optional<MoveReplica> move = new ReplicaReplacements(site.topology(), snapshot)
                        .findMove(damage.stream(), source)
                        .filter(found -> !isRetry || retries < MAX_RETRIES);
                isOpen = move.isPresent();
                if (!isRetry || sinceMove.exceeds(RETRY_DELAY)) {
                    dueAction = move.orElse(null);
                    duePeer = source;
                }
            }

            void begin() {
                if (duePeer != null) {
                    leavingPeer = duePeer;
                    if (!originalPeers.remove(leavingPeer)) {
                        retries++;
                    }
                    sinceMove.restart();
                }
                dueAction = null;
            }
        }
    }
}
