package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.served.ClientDeletion;
import io.stretchc.cluster.served.ClientDeletion.Purge;
import io.stretchc.cluster.served.ClientDeletion.Unheard;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ComparedReplicas;
import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.snapshot.ReplicaDamage.Basis;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.cluster.snapshot.SurplusCheck;
import io.stretchc.cluster.status.checks.InterestCleanup;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.builder.DamagedStreams;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.RepairAction.RepeatDeletions;
import io.stretchc.recovery.steps.StreamAction.MoveStreamLeader;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.release.Quorum;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares replicas before a restart, so that no damaged one takes over, and a later difference is known to be new. Then
 * holds up the step until each replica on its servers is known to have missed no deletion. The comparison of the stream must
 * show no stale replica, and one of these must be true:
 *
 * <ul>
 *   <li>The run has overheard all requests of clients, and has repeated those that the server may have missed, if any.
 *   <li>A {@link SurplusCheck} has ruled out a surplus.
 * </ul>
 */
final class MissedDeletionsWatch implements Detector {
    private static final int MAX_ATTEMPTS = 3;
    private static final Duration EFFECT_TIME = Duration.ofMillis(500);

    /** How long replicas may differ, or their comparison stay unknown, before the run stops. */
    private static final Duration DAMAGED_TIME = Duration.ofSeconds(12);

    private static final Duration UNKNOWN_TIME = Duration.ofSeconds(45);

    /** The results of a vote that do not rest on which replica happens to lead. */
    private static final Set<Basis> CONCLUSIVE = Set.of(Basis.PROOF, Basis.RESTARTS, Basis.MAJORITY);

    private final RepairSite site;
    private final List<ServerName> restarted;
    private final boolean wasCalledByEarlierRun;

    /** Otherwise, a difference after the restart may be older than the restart. */
    private final boolean refusesDamage;

    private Map<StreamId, List<ClientDeletion>> appliedBeforeCall = Map.of();
    private final Set<StreamId> matchingBeforeCall = new HashSet<>();
    private final Set<StreamId> delaying = new HashSet<>();
    private @Nullable String refusal;
    private final Map<StreamId, WatchedStream> streams = new TreeMap<>();
    private List<WatchedStream> inFlight = List.of();
    private List<String> processes = List.of();
    private @Nullable ClusterSnapshot latest;

    MissedDeletionsWatch(RepairSite site) {
        this.site = site;
        restarted = site.step().action().restartedServers();
        wasCalledByEarlierRun = site.progress().wasCalled(site.step().id());
        refusesDamage = !DamagedStreams.areTolerated(site.plan().scenario());
    }

    @Override
    public boolean isSettling(ClusterSnapshot snapshot) {
        observe(snapshot);
        return streams.values().stream().anyMatch(WatchedStream::isOpen);
    }

    @Override
    public boolean outlastsWithholding() {
        return true;
    }

    /** A resumed step would otherwise restart its server again, because it is not done. */
    @Override
    public boolean delaysCall() {
        return !delaying.isEmpty() || streams.values().stream().anyMatch(WatchedStream::isOpen);
    }

    @Override
    public Optional<String> explainDeadEnd() {
        return Optional.ofNullable(refusal)
                .or(() -> streams.values().stream()
                        .filter(WatchedStream::isStuck)
                        .findFirst()
                        .map(WatchedStream::explain));
    }

    /** All streams share one call, so that they wait for the delay only once. */
    @Override
    public List<Repair> detect(ClusterSnapshot snapshot) {
        inFlight = List.of();
        observe(snapshot);
        List<Action> actions = streams.values().stream()
                .filter(WatchedStream::isOpen)
                .flatMap(stream -> stream.findRemedy().stream())
                .toList();
        return Repair.ofAny("a restarted server may have missed deletions, and its replica differs", actions)
                .map(repair -> repair.withEffectTime(EFFECT_TIME))
                .stream()
                .toList();
    }

    @Override
    public void beforeRemedy(Repair remedy) {
        inFlight = remedy.actions().stream()
                .filter(action -> !action.is(Trait.MOVES_LEADER))
                .flatMap(action -> Stream.ofNullable(streams.get(action.stream())))
                .toList();
        inFlight.forEach(WatchedStream::beginAttempt);
    }

    /** The next restart must know that the requests of this time are old, or it would repeat them and these repetitions. */
    @Override
    public void duringRemedy() {
        site.restartTimeout();
        var unused = site.probes().appliedClientDeletions();
    }

    @Override
    public void afterSuccess() {
        inFlight.forEach(WatchedStream::completeAttempt);
    }

    @SuppressWarnings("ReferenceEquality") // An equal snapshot that was taken later is a further reading.
    private void observe(ClusterSnapshot snapshot) {
        if (snapshot == latest) {
            return;
        }
        latest = snapshot;
        Map<StreamId, List<ClientDeletion>> applied = site.probes().appliedClientDeletions();
        if (!site.hasStepCalled() && !wasCalledByEarlierRun) {
            appliedBeforeCall = applied;
            compareBeforeCall(snapshot);
            return;
        }
        delaying.clear();
        forgetFormerProcesses(snapshot);
        streams.values().forEach(WatchedStream::suspend);
        if (!site.postconditionsHold(snapshot)) {
            return;
        }
        Map<StreamId, List<ClientDeletion>> overheard = site.probes().clientDeletions();
        streams.keySet()
                .removeIf(
                        id -> id.in(snapshot).map(this::hasLeftRestartedServers).orElse(true));
        findExposed(snapshot).forEach(stream -> {
            StreamId id = StreamId.of(stream);
            if (refusesDamage || overheard.containsKey(id)) {
                streams.computeIfAbsent(id, unused -> new WatchedStream(stream, overheard.getOrDefault(id, List.of())))
                        .observe(snapshot, stream);
            }
        });
    }

    /** Busy streams are seldom all decided in one snapshot, so each keeps its latest result. */
    private void compareBeforeCall(ClusterSnapshot snapshot) {
        delaying.clear();
        refusal = null;
        for (StreamState stream : findExposed(snapshot).filter(this::mustMatch).toList()) {
            StreamId id = StreamId.of(stream);
            Optional<ReplicaDamage> damage = ReplicaDamage.find(snapshot, stream);
            if (damage.isPresent()) {
                matchingBeforeCall.remove(id);
            } else if (ComparedReplicas.of(snapshot, stream).isPresent()) {
                matchingBeforeCall.add(id);
            }
            boolean isDelaying = damage.map(found -> found.forbidsRestartOf(restarted))
                    .orElseGet(() -> !matchingBeforeCall.contains(id));
            if (isDelaying) {
                delaying.add(id);
            }
            boolean isOnlyObstacle =
                    isDelaying && site.unmetPreconditions(snapshot).isEmpty();
            if (site.hasLasted(id, isOnlyObstacle, findPatience(stream, damage.isPresent()))) {
                refusal = explainRefusal(stream, damage);
            }
        }
    }

    /** The planner lets a stream with an unreachable peer pass, and the verification repairs new interest replicas. */
    private boolean mustMatch(StreamState stream) {
        return refusesDamage
                && stream.live().replicas().size() >= stream.members().size()
                && !mayHaveIncompleteNewReplicas(stream);
    }

    private boolean mayHaveIncompleteNewReplicas(StreamState stream) {
        return site.plan().streamsWithUnconsumedMessagesAtRisk().contains(StreamId.of(stream));
    }

    private static String explainRefusal(StreamState stream, Optional<ReplicaDamage> damage) {
        return damage.map(found -> Messages.format("""
                        No server was stopped, because clients could then read a damaged replica of stream `%s`. %s

                        Create a new plan, which repairs the stream first.""", StreamId.of(stream), found.describe()))
                .orElseGet(() -> Messages.format("""
                        No server was stopped, because the replicas of stream `%s` are not known to match: %s.

                        Wait until `stretchc status` shows the stream as current, and run this command again.""", StreamId.of(stream), stream.describeReplicas()));
    }

    /** The periodic cleanup of a work queue or an interest stream can end a difference. */
    private static Duration findPatience(StreamState stream, boolean isDamaged) {
        if (!stream.config().hasLimitsRetention()) {
            return InterestCleanup.LONGEST_WAIT;
        }
        return isDamaged ? DAMAGED_TIME : UNKNOWN_TIME;
    }

    /** The old process can still meet the postconditions after the call, and has missed nothing yet. */
    private void forgetFormerProcesses(ClusterSnapshot snapshot) {
        List<String> running = restarted.stream()
                .flatMap(server -> snapshot.server(server).stream())
                .map(server -> server.live().id())
                .toList();
        if (!running.equals(processes)) {
            processes = running;
            streams.clear();
        }
    }

    private Stream<StreamState> findExposed(ClusterSnapshot snapshot) {
        return snapshot.streams().stream()
                .filter(stream -> stream.live().leader() != null
                        && stream.live().replicas().size() > 1
                        && isReplicatedOnRestartedServers(stream));
    }

    /** A client can scale a stream, or create it again. Only a leader reports its members reliably. */
    private boolean hasLeftRestartedServers(StreamState stream) {
        return stream.live().leader() != null && !isReplicatedOnRestartedServers(stream);
    }

    /** A replica in memory keeps nothing across a restart. */
    private boolean isReplicatedOnRestartedServers(StreamState stream) {
        return stream.config().isFileStorage()
                && stream.members().size() > 1
                && restarted.stream().anyMatch(stream::hasMember);
    }

    private final class WatchedStream {
        /** The requests until the server was back. It can have missed no later one. */
        private final List<ClientDeletion> overheard;

        private final boolean isOverheardComplete;
        private final Map<ServerName, SurplusCheck> checks = new HashMap<>();
        private StreamState stream;
        private @Nullable ReplicaDamage damage;

        /** The damage, if a replica has messages that a complete one lacks. */
        private @Nullable ReplicaDamage stale;

        private boolean keepsAcknowledged;

        private boolean isInLatestSnapshot;
        private boolean isCompared;
        private boolean wasStale;
        private boolean hasRepeated;
        private int attempts;

        WatchedStream(StreamState stream, List<ClientDeletion> overheard) {
            this.stream = stream;
            this.overheard = overheard;
            isOverheardComplete =
                    !wasCalledByEarlierRun && site.probes().overhearsClients() && !overheard.contains(Unheard.ANY);
        }

        /** The stream stays open, but gets no remedy until a snapshot shows it with a leader again. */
        void suspend() {
            isInLatestSnapshot = false;
        }

        void observe(ClusterSnapshot snapshot, StreamState state) {
            stream = state;
            isInLatestSnapshot = true;
            Optional<ComparedReplicas> comparison = ComparedReplicas.of(snapshot, stream);
            if (comparison.isPresent()) {
                isCompared = true;
                // The plan has found no damage, and only the restart can have changed that since.
                damage = ReplicaDamage.from(snapshot, stream, comparison.get().withListedGaps())
                        .orElse(null);
                stale = damage == null || damage.staleServers().isEmpty() ? null : damage;
                wasStale |= stale != null;
                keepsAcknowledged = comparison.get().serversWithAcknowledgedMessages().stream()
                        .anyMatch(restarted::contains);
            }
            replicas()
                    .filter(replica -> !restarted.contains(replica.server()))
                    .max(Comparator.comparingLong(Replica::countRemoved))
                    .ifPresent(peer -> replicas()
                            .filter(replica -> restarted.contains(replica.server()))
                            .forEach(own -> checks.computeIfAbsent(
                                            own.server(), server -> new SurplusCheck(stream.config()))
                                    .add(own, peer)));
        }

        boolean isOpen() {
            return !isCompared || stale != null || !(isRuledOutByRequests() || isRuledOutByReadings());
        }

        boolean isStuck() {
            return site.hasLasted(
                    List.of(StreamId.of(stream), attempts, stale == null, processes),
                    isInLatestSnapshot && isOpen(),
                    findPatience(stream, stale != null));
        }

        String explain() {
            StreamId id = StreamId.of(stream);
            if (stale == null) {
                return Messages.format("""
                        Stream `%s` may have deleted messages on %s. Its replicas are too busy to be compared, and
                        this run could not repeat every deletion that a server can miss when it stops: %s.

                        Pause the clients of the stream for a few seconds, and run this command again meanwhile.""", id, restarted, stream.describeReplicas());
            }
            String cause = site.probes().hasCredentialsFor(id)
                    ? "Repeating deletions cannot remove them."
                    : "Repeating deletions needs the credentials of its account.";
            return Messages.format("""
                    Clients could read deleted messages of stream `%s` if another of its servers restarts. %s %s

                    Create a new plan, which repairs the stream first.""", id, stale.describe(), cause);
        }

        private boolean isRuledOutByRequests() {
            if (!isOverheardComplete) {
                return false;
            }
            return hasRepeated
                    ? findPossiblyMissed().stream().allMatch(this::isRepeatable)
                    : findPossiblyMissed().isEmpty() && !wasStale;
        }

        /** Servers that restart together have no other replica to be checked against, so the comparison alone decides. */
        private boolean isRuledOutByReadings() {
            return checks.values().stream().allMatch(SurplusCheck::isSurplusRuledOut);
        }

        private List<ClientDeletion> findPossiblyMissed() {
            int applied = appliedBeforeCall
                    .getOrDefault(StreamId.of(stream), List.of())
                    .size();
            return overheard.subList(applied, overheard.size());
        }

        Optional<Action> findRemedy() {
            StreamId id = StreamId.of(stream);
            List<ServerName> trusted = findTrustedLeaders();
            if (!isInLatestSnapshot
                    || attempts >= MAX_ATTEMPTS
                    || trusted.isEmpty()
                    || findDeletions().isEmpty()
                    || !site.probes().hasCredentialsFor(id)) {
                return Optional.empty();
            }
            return Optional.of(
                    trusted.contains(stream.live().leader())
                            ? new RepeatDeletions(id, findDeletions(), trusted)
                            : new MoveStreamLeader(id, trusted));
        }

        /** The leader decides what each request removes, so it must neither lack messages nor have missed the requests. */
        private List<ServerName> findTrustedLeaders() {
            boolean isUnknown = !isCompared && !matchingBeforeCall.contains(StreamId.of(stream));
            boolean isDisputed =
                    stale != null && mayHaveIncompleteNewReplicas(stream) && !CONCLUSIVE.contains(stale.basis());
            if (isUnknown || isDisputed) {
                return List.of();
            }
            List<ServerName> complete =
                    damage == null ? replicas().map(Replica::server).toList() : damage.completeServers();
            List<ServerName> undisturbed = complete.stream()
                    .filter(server -> !restarted.contains(server))
                    .toList();
            return undisturbed.isEmpty() ? complete : undisturbed;
        }

        /** The requests of clients come first, because they are fewer than the gaps of the leader. */
        private List<ClientDeletion> findDeletions() {
            List<ClientDeletion> requests = (stale == null ? findPossiblyMissed() : overheard)
                    .stream().distinct().filter(this::isRepeatable).toList();
            if (!hasRepeated && !requests.isEmpty()) {
                return requests;
            }
            if (stale != null) {
                return isCausedByRestart(stale) ? List.of(Unheard.ANY) : requests;
            }
            return keepsAcknowledged ? List.of(Purge.EVERYTHING) : List.of();
        }

        /** Only then are the messages that the leader lacks known to be deleted, and not lost. */
        private boolean isCausedByRestart(ReplicaDamage found) {
            boolean isMajority = CONCLUSIVE.contains(found.basis())
                    && Quorum.isReached(
                            found.completeServers().size(), stream.members().size());
            return mustMatch(stream)
                    && restarted.containsAll(found.damaged())
                    && found.completeServers().stream().noneMatch(restarted::contains)
                    && (isMajority || matchingBeforeCall.contains(StreamId.of(stream)));
        }

        private boolean isRepeatable(ClientDeletion deletion) {
            return !deletion.equals(Unheard.ANY)
                    && stream.consumers().stream().noneMatch(consumer -> deletion.mayAdvance(consumer.parsedConfig()));
        }

        void beginAttempt() {
            attempts++;
        }

        void completeAttempt() {
            hasRepeated = true;
        }

        private Stream<Replica> replicas() {
            return stream.live().replicas().stream().filter(replica -> stream.hasMember(replica.server()));
        }
    }
}
