package io.stretchc.recovery.run;

import static io.stretchc.recovery.steps.Trait.CONFIRMS_META_LEADER;

import io.stretchc.cluster.snapshot.BlockedPeers;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.Repair;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The repairs that help one running step. {@link RepairRule} states their contract. */
final class StepRepairs {
    /** How long a step keeps triggering elections. Each term that the lost peers had reached takes some seconds. */
    private static final Duration REELECTION_PERIOD = Duration.ofMinutes(10);

    private static final int MAX_RESTARTS = 5;

    /** With the delay of the repair, this must fit into the timeout of a step that waits for several servers. */
    private static final Duration PAUSE_AFTER_RESTART = Duration.ofSeconds(10);

    private final ApplySession session;
    private final Step step;
    private final StepConditions conditions;
    private final StepWatchdog watchdog;
    private final BooleanSupplier stepHasCalled;

    /** The repairs can read whether the step has made its own call in this run, but cannot change that. */
    StepRepairs(
            ApplySession session,
            Step step,
            StepConditions conditions,
            StepWatchdog watchdog,
            BooleanSupplier stepHasCalled) {
        this.session = session;
        this.step = step;
        this.conditions = conditions;
        this.watchdog = watchdog;
        this.stepHasCalled = stepHasCalled;
    }

    /** Returns the rules that apply to the step, in the order of their priority. */
    List<RepairRule> rules() {
        var rules = new ArrayList<RepairRule>();
        findServersToJoin().forEach(restart -> rules.add(new RestartServerRule(restart, this::hasNotJoined)));
        findAwaitedStarts().forEach(restart -> rules.add(new RestartServerRule(restart, BlockedPeers::mayInclude)));
        rules.add(new ReplaceStalledLeaderRule());
        rules.add(new RestoreIgnoredPeerRule());
        StreamId stream = step.action().stream();
        if (stream == null) {
            return rules;
        }
        step.action().destinationTags().ifPresent(tags -> rules.add(new CancelMoveRule(new MoveStream(stream, tags))));
        boolean mayInterruptConsumers = session.plan().allows(ApprovalLimits.Allowance.INTERRUPT_NEW_CONSUMERS)
                && (step.action().awaitsReplication()
                        || step.action().destinationTags().isPresent());
        if (!session.plan().hasCredentialsFor(stream)) {
            if (mayInterruptConsumers) {
                rules.add(new RestartMoveRule(session, step, stream, watchdog));
            }
            return rules;
        }
        var blockedMove = new BlockedMoveRule(session, step, stream, watchdog);
        if (step.action().awaitsReplication()) {
            var reelection = new ReelectLeaderRule(stream);
            rules.add(new RecreateConsumerRule(stream));
            rules.add(reelection);
            rules.add(new RescaleStreamRule(
                    session,
                    step,
                    stream,
                    snapshot -> reelection.findRepair(snapshot).isPresent(),
                    blockedMove::isUnderWay));
            rules.add(new ResendStreamConfigRule(stream));
            rules.add(new TransferToNewPeerRule(stream));
            rules.add(new DeleteLaggingConsumerRule(session, step, stream));
            rules.add(new RescaleConsumerRule(stream, blockedMove));
            rules.add(new ReplaceStrayReplicaRule(stream));
            rules.add(IntroducePeersRule.forWait(session, step, stream, conditions));
        }
        if (mayInterruptConsumers) {
            rules.add(new RevealOldPeersRule(session, step, stream, watchdog));
            rules.add(blockedMove);
        }
        return rules;
    }

    /**
     * Finds the servers that must join the meta group for this step: its own, or the arbiters that are to bring a
     * leader. Each arbiter that joins raises the quorum, so any one that does not join blocks the others.
     */
    private List<RestartServer> findServersToJoin() {
        Action action = step.action();
        if (awaitsFirstMetaLeader()) {
            return session.plan().steps().stream()
                    .map(Step::action)
                    .filter(other -> other.role() == Role.ARBITER)
                    .flatMap(other -> Stream.ofNullable(other.startedServer()))
                    .map(arbiter -> new RestartServer(arbiter, Role.ARBITER))
                    .toList();
        }
        return Stream.ofNullable(action.startedServer() != null ? action.startedServer() : action.restartedServer())
                .map(server -> restartOf(server, action))
                .toList();
    }

    /**
     * Finds the servers that other steps of the plan start, and for whose joining this one waits. Streams may need their
     * votes by now, so only those that cannot send any may be restarted.
     */
    private List<RestartServer> findAwaitedStarts() {
        List<ServerName> awaited = step.action().awaitedMembers();
        return session.plan().steps().stream()
                .map(Step::action)
                .flatMap(action -> Stream.ofNullable(action.startedServer())
                        .filter(awaited::contains)
                        .map(server -> restartOf(server, action)))
                .distinct()
                .toList();
    }

    private static RestartServer restartOf(ServerName server, Action start) {
        return new RestartServer(server, Objects.requireNonNullElse(start.role(), Role.SERVER));
    }

    private boolean awaitsFirstMetaLeader() {
        return step.action().is(CONFIRMS_META_LEADER)
                && step.action().awaitedMembers().isEmpty();
    }

    private boolean hasNotJoined(ServerName server, ClusterSnapshot snapshot) {
        var leaderElected = new MetaCondition.MetaLeaderElected();
        if (awaitsFirstMetaLeader()) {
            return leaderElected.isViolated(snapshot);
        }
        return stepHasCalled.getAsBoolean()
                && leaderElected.holds(snapshot)
                && new MetaCurrent(List.of(server)).isViolated(snapshot);
    }

    /** Finds the streams for which the step's own call waits, among those with credentials. */
    private List<StreamState> findBlockingStreams(ClusterSnapshot snapshot) {
        List<Condition> unmet = stepHasCalled.getAsBoolean() ? List.of() : conditions.unmetPreconditions(snapshot);
        if (unmet.isEmpty()) {
            return List.of();
        }
        return snapshot.streams().stream()
                .filter(stream -> session.plan().hasCredentialsFor(StreamId.of(stream)))
                .filter(stream -> unmet.stream().anyMatch(condition -> condition.concerns(StreamId.of(stream))))
                .toList();
    }

    private RepairRule.Request request(Call call) {
        return new RepairRule.Request(step, call);
    }

    static boolean isReachable(Member peer, ClusterSnapshot snapshot) {
        return snapshot.ownClusterServers().stream()
                .anyMatch(server -> server.peer().equals(peer.peer()));
    }

    /**
     * Restarts a server that is reachable but does not join the meta group. The fault can recur after a restart
     * (2.10.27), so that is repeated if the meta leader has still not heard from the server. One that it has heard from
     * may only be slow to catch up.
     */
    private final class RestartServerRule implements RepairRule {
        private final RestartServer restart;
        private final BiPredicate<ServerName, ClusterSnapshot> needsRestart;
        private final boolean wasBegunByEarlierRun = session.progress.hasRepair(step.id(), RepairKind.RESTART_SERVER);
        private int restarts;

        RestartServerRule(RestartServer restart, BiPredicate<ServerName, ClusterSnapshot> needsRestart) {
            this.restart = restart;
            this.needsRestart = needsRestart;
        }

        @Override
        public Policy policy() {
            return Policy.of(RepairKind.RESTART_SERVER, Repair.RESTART_SERVER);
        }

        @Override
        public Optional<Request> findRepair(ClusterSnapshot snapshot) {
            ServerName server = restart.server();
            boolean mayRestart =
                    restarts == 0 || (restarts < MAX_RESTARTS && BlockedPeers.isUnheardByMetaLeader(server, snapshot));
            boolean isStuck = mayRestart && snapshot.server(server).isPresent() && needsRestart.test(server, snapshot);
            return isStuck && session.approvalGuard.permitsRepair(step, restart, snapshot)
                    ? restartRequest(snapshot)
                    : Optional.empty();
        }

        /** A run that was killed during the restart leaves the server down. The driver then only starts it. */
        @Override
        public Optional<Request> findCompletion(ClusterSnapshot snapshot) {
            boolean isLeftDown = wasBegunByEarlierRun
                    && restarts == 0
                    && !stepHasCalled.getAsBoolean()
                    && snapshot.server(restart.server()).isEmpty();
            return isLeftDown ? restartRequest(snapshot) : Optional.empty();
        }

        /** Several servers may need a restart, one after the other. */
        @Override
        public void beforeCall() {
            restarts++;
            watchdog.restartTimeout();
        }

        private Optional<Request> restartRequest(ClusterSnapshot snapshot) {
            Call call = session.actionCalls(snapshot).driverCalls().restart(restart);
            // A driver's call is normally the last of its step, but another restart may follow this one.
            return Optional.of(request(call.withRetryInterval(PAUSE_AFTER_RESTART)));
        }
    }

    /**
     * Replaces the leader of a stream that blocks the step's preconditions because a replica receives nothing more. It
     * acts when the policy's delay has followed {@link StepWatchdog#REPLICATION_STALL_TIMEOUT}, so only in steps with a
     * longer timeout.
     */
    private final class ReplaceStalledLeaderRule implements RepairRule {
        /** Keyed by stream and replica state, so that a replica's timer restarts whenever it receives a message. */
        private final ConditionTimer unchangedReplicas = new ConditionTimer(session.clock());

        @Override
        public Policy policy() {
            return Policy.of(RepairKind.REPLACE_STALLED_LEADER, Repair.REPLACE_STALLED_LEADER);
        }

        @Override
        public Optional<Request> findRepair(ClusterSnapshot snapshot) {
            for (StreamState stream : findBlockingStreams(snapshot)) {
                ServerName leader = stream.live().leader();
                if (leader != null && stream.members().size() > 2 && hasStalledReplica(stream, leader)) {
                    return Optional.of(
                            request(session.actionCalls(snapshot).leaderCalls().transferLeaderOff(stream, leader)));
                }
            }
            return Optional.empty();
        }

        /** The key includes the leader, so that a new leader gets the full timeout to reach the replica. */
        private boolean hasStalledReplica(StreamState stream, ServerName leader) {
            return stream.members().stream()
                    .filter(peer -> !peer.keepsUp())
                    .flatMap(peer -> stream.replicaOn(peer.name()).stream())
                    .map(replica -> List.of(StreamId.of(stream), leader, replica))
                    .anyMatch(key -> unchangedReplicas.hasLasted(
                            key, /* isTrue= */ true, StepWatchdog.REPLICATION_STALL_TIMEOUT));
        }
    }

    /**
     * Sends the unchanged configuration of a stream that the plan has scaled up, and whose leader has dropped the new peer
     * since. That peer got to lead before {@link IntroducePeersRule} could tell it the other peers.
     */
    private final class RestoreIgnoredPeerRule implements RepairRule {
        @Override
        public Policy policy() {
            return Policy.of(RepairKind.RESEND_STREAM_CONFIG, Repair.RESEND_STREAM_CONFIG);
        }

        @Override
        public Optional<Request> findRepair(ClusterSnapshot snapshot) {
            return findBlockingStreams(snapshot).stream()
                    .filter(this::ignoresPeer)
                    .map(StreamId::of)
                    .filter(this::isAwaitedByPlan)
                    .findFirst()
                    .flatMap(stream -> session.actionCalls(snapshot).updater().resend(stream, response -> {}))
                    .map(StepRepairs.this::request);
        }

        private boolean ignoresPeer(StreamState stream) {
            return stream.live().leader() != null
                    && stream.members().size() < stream.config().replicas()
                    && stream.hasReplicaOutsideGroup();
        }

        /** Only then does the plan announce this repair. */
        private boolean isAwaitedByPlan(StreamId stream) {
            return session.plan().steps().stream()
                    .map(Step::action)
                    .anyMatch(action -> action.awaitsReplication() && stream.equals(action.stream()));
        }
    }

    /**
     * Cancels an earlier move that blocks the step's move and can never end, because it leads to lost servers. The step
     * then sends its update again.
     *
     * <p>Up to 2.14, cancelling keeps the peers that the move was to replace and fills up with any others (2.10.27,
     * 2.12.15, 2.14.10), so those peers must be a quorum, and must match the step's placement. A move that can end is
     * left alone: its consumers may have moved already, and would be reset (2.12.15).
     */
    private final class CancelMoveRule implements RepairRule {
        private final MoveStream move;

        CancelMoveRule(MoveStream move) {
            this.move = move;
        }

        @Override
        public Policy policy() {
            return Policy.immediate(RepairKind.CANCEL_MOVE, null);
        }

        @Override
        public Optional<Request> findRepair(ClusterSnapshot snapshot) {
            if (!session.streamsBlockedByMove.contains(move.stream()) || !conditions.preconditionsHold(snapshot)) {
                return Optional.empty();
            }
            return move.stream()
                    .in(snapshot)
                    .filter(stream -> canReturnToOldPeers(stream, snapshot))
                    .map(stream -> request(session.actionCalls(snapshot).cancelMove(move.stream())));
        }

        private boolean canReturnToOldPeers(StreamState stream, ClusterSnapshot snapshot) {
            int replicas = stream.config().replicas();
            List<ServerState> reachable = stream.members().stream()
                    .flatMap(peer -> Optional.ofNullable(peer.name()).flatMap(snapshot::server).stream())
                    .toList();
            boolean isMovingToUnreachablePeers = stream.members().size() > Math.max(replicas, reachable.size());
            long matchingOldPeers = reachable.stream()
                    .filter(server ->
                            !Tag.matches(server.tags(), stream.config().placementTags()))
                    .filter(server -> Tag.matches(server.tags(), move.tags()))
                    .count();
            return isMovingToUnreachablePeers && Quorum.isReached(matchingOldPeers, replicas);
        }

        /** Another cancellation needs another rejected update. */
        @Override
        public void beforeCall() {
            session.streamsBlockedByMove.remove(move.stream());
        }
    }

    /**
     * Recreates a consumer whose only replica was on a permanently lost server. It has lost its position and never gets
     * a leader again, and the move of its stream waits for it (2.10.27).
     */
    private final class RecreateConsumerRule implements RepairRule {
        private final StreamId stream;

        RecreateConsumerRule(StreamId stream) {
            this.stream = stream;
        }

        @Override
        public Policy policy() {
            return Policy.immediate(RepairKind.RECREATE_CONSUMER, null);
        }

        @Override
        public Optional<Request> findRepair(ClusterSnapshot snapshot) {
            List<ConsumerState> lost = ConsumerRepairs.findLost(stream, snapshot, session.permanentlyLostServers());
            if (lost.isEmpty() || !conditions.preconditionsHold(snapshot)) {
                return Optional.empty();
            }
            return Optional.of(request(session.consumerRepairs.recreate(stream, lost)));
        }

        @Override
        public Optional<Request> findCompletion(ClusterSnapshot snapshot) {
            return session.consumerRepairs
                    .finishRecreation(stream, snapshot, session.permanentlyLostServers())
                    .map(StepRepairs.this::request);
        }
    }

    /** Triggers elections until the stream's Raft groups have reached the term that the meta leader knows. */
    private final class ReelectLeaderRule implements RepairRule {
        private final StreamId stream;

        ReelectLeaderRule(StreamId stream) {
            this.stream = stream;
        }

        @Override
        public Policy policy() {
            return Policy.of(RepairKind.REELECT_LEADER, Repair.REELECT_LEADER);
        }

        @Override
        public Optional<Request> findRepair(ClusterSnapshot snapshot) {
            if (watchdog.elapsed().compareTo(REELECTION_PERIOD) >= 0) {
                return Optional.empty();
            }
            return session.actionCalls(snapshot)
                    .leaderCalls()
                    .reelectUnrecordedLeaders(stream)
                    .map(StepRepairs.this::request);
        }

        /** Each election is progress. */
        @Override
        public void beforeCall() {
            watchdog.restartTimeout();
        }
    }

    /** Sends the unchanged configuration of a stream whose peers do not know each other. */
    private final class ResendStreamConfigRule implements RepairRule {
        private final StreamId stream;

        ResendStreamConfigRule(StreamId stream) {
            this.stream = stream;
        }

        @Override
        public Policy policy() {
            return Policy.of(RepairKind.RESEND_STREAM_CONFIG, Repair.RESEND_STREAM_CONFIG);
        }

        @Override
        public Optional<Request> findRepair(ClusterSnapshot snapshot) {
            return stream.in(snapshot)
                    .filter(state -> state.live().leader() == null
                            ? hasReachableQuorum(state, snapshot)
                            : MovingStream.of(state, step, snapshot).ignoresNewPeers())
                    .flatMap(state -> session.actionCalls(snapshot).updater().resend(stream, response -> {}))
                    .map(StepRepairs.this::request);
        }

        private boolean hasReachableQuorum(StreamState state, ClusterSnapshot snapshot) {
            return Quorum.isReachedAmong(state.members(), peer -> isReachable(peer, snapshot));
        }
    }

    /** Transfers leadership to a new peer when a move does not drop the old peers. */
    private final class TransferToNewPeerRule implements RepairRule {
        private final StreamId stream;

        TransferToNewPeerRule(StreamId stream) {
            this.stream = stream;
        }

        @Override
        public Policy policy() {
            return Policy.of(RepairKind.TRANSFER_TO_NEW_PEER, Repair.TRANSFER_TO_NEW_PEER);
        }

        @Override
        public Optional<Request> findRepair(ClusterSnapshot snapshot) {
            return session.actionCalls(snapshot)
                    .leaderCalls()
                    .transferToNewPeers(stream)
                    .map(StepRepairs.this::request);
        }
    }

    /** Gives new Raft groups to consumers that have a reachable quorum but no leader, or that lack current replicas. */
    private final class RescaleConsumerRule implements RepairRule {
        private final StreamId stream;

        private final BlockedMoveRule blockedMove;

        /** Those that were stuck in every snapshot since the delay began. Among new consumers, some always have an election. */
        private Set<String> suspects = Set.of();

        RescaleConsumerRule(StreamId stream, BlockedMoveRule blockedMove) {
            this.stream = stream;
            this.blockedMove = blockedMove;
        }

        @Override
        public Policy policy() {
            return Policy.of(RepairKind.RESCALE_CONSUMER, Repair.RESCALE_CONSUMER);
        }

        @Override
        public Optional<Request> findRepair(ClusterSnapshot snapshot) {
            List<ConsumerState> stuck = stream.in(snapshot).stream()
                    .flatMap(state -> state.consumers().stream()
                            .filter(consumer -> consumer.isLeaderless(peer -> isReachable(peer, snapshot))
                                    || canGetMissingReplica(consumer, state)
                                    || ConsumerRepairs.lagsOnSettledStream(consumer, state, snapshot)))
                    .filter(consumer -> suspects.isEmpty() || suspects.contains(consumer.name()))
                    .toList();
            suspects = stuck.stream().map(ConsumerState::name).collect(Collectors.toSet());
            return stuck.isEmpty()
                    ? Optional.empty()
                    : Optional.of(request(session.consumerRepairs.rescale(stream, stuck)));
        }

        @Override
        public Optional<Request> findCompletion(ClusterSnapshot snapshot) {
            return session.consumerRepairs
                    .finishRescale(stream, snapshot)
                    .filter(call -> !blockedMove.isUnderWay(snapshot))
                    .map(StepRepairs.this::request);
        }

        /** On a work queue or an interest stream, {@link BlockedMoveRule} scales the stream instead. */
        private static boolean canGetMissingReplica(ConsumerState consumer, StreamState state) {
            return state.config().hasLimitsRetention() && consumer.isUnderReplicated(countLastingPeers(state));
        }

        /**
         * A moving stream has its old and its new peers, and its consumers drop the old ones first. Scaling such a
         * consumer up again can give it a lost server as a peer, and then it has no quorum (2.10.27).
         */
        private static int countLastingPeers(StreamState state) {
            return Math.min(state.members().size(), state.config().replicas());
        }
    }

    /** Gives new Raft groups to consumers with a peer that their stream has left. That replica can never start. */
    private final class ReplaceStrayReplicaRule implements RepairRule {
        private final StreamId stream;

        ReplaceStrayReplicaRule(StreamId stream) {
            this.stream = stream;
        }

        @Override
        public Policy policy() {
            return Policy.of(RepairKind.RESCALE_CONSUMER, Repair.REPLACE_STRAY_REPLICA);
        }

        @Override
        public Optional<Request> findRepair(ClusterSnapshot snapshot) {
            List<ConsumerState> affected = stream.in(snapshot).stream()
                    .filter(state -> state.config().hasLimitsRetention())
                    .map(state -> MovingStream.of(state, step, snapshot))
                    .filter(MovingStream::isSettled)
                    .flatMap(move -> move.state().consumers().stream().filter(move::hasStrayReplica))
                    .toList();
            return affected.isEmpty()
                    ? Optional.empty()
                    : Optional.of(request(session.consumerRepairs.rescale(stream, affected)));
        }
    }
}
