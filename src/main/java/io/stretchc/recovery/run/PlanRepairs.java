package io.stretchc.recovery.run;

import static io.stretchc.recovery.steps.Trait.EXPIRES;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
import io.stretchc.recovery.steps.MetaCondition.NoMetaLeaderKnown;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.Repair;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.release.Quorum;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The repairs that repeat a finished step whose effect did not last. {@link RepairRule} states their contract. */
final class PlanRepairs {
    private static final Duration REMOVAL_POLL_INTERVAL = Duration.ofMillis(300);

    private final ApplySession session;
    private final ClusterPoller poller;
    private final SplitBrainGuard splitBrainGuard;
    private final List<StepChain> runningChains;

    /** Separate runners, so that a leader move never delays a rescue. */
    private final List<RepairRunner> lapseRunners;

    /** {@code runningChains} is the engine's live list, which this class only reads. */
    PlanRepairs(
            ApplySession session,
            ClusterPoller poller,
            SplitBrainGuard splitBrainGuard,
            List<StepChain> runningChains) {
        this.session = session;
        this.poller = poller;
        this.splitBrainGuard = splitBrainGuard;
        this.runningChains = runningChains;
        this.lapseRunners = List.of(
                new RepairRunner(session, new RepeatRescueRule()),
                new RepairRunner(session, new RepeatLeaderMoveRule()));
    }

    /** Starts another rescue or leader move if one is due. It does not wait for the result. */
    void repeatLapsedSteps(ClusterSnapshot snapshot) throws ApplyFailure, RecorderFault {
        for (RepairRunner runner : lapseRunners) {
            runner.collectReply();
            runner.startDueRepair(snapshot);
        }
    }

    /**
     * Removes again the servers that rejoined the meta group after their removal, and waits until they are gone. No
     * step may run before that: a stream that gets a replica on such a server accepts no more changes once the server
     * stops.
     */
    void repeatUndoneRemovals() throws ApplyFailure, RecorderFault {
        ClusterSnapshot snapshot = poller.latest();
        splitBrainGuard.check(snapshot, session.progress);
        for (Step step : session.plan().steps()) {
            Peer peer = step.action().removedMetaPeer();
            if (peer != null
                    && session.progress.isDone(step.id())
                    && peer.isListedByMetaLeader(snapshot)
                    && !isReadmittedByPlan(peer, step)) {
                repeatRemoval(step, peer);
            }
        }
    }

    private boolean isReadmittedByPlan(Peer peer, Step removal) {
        List<Step> steps = session.plan().steps();
        return steps.subList(steps.indexOf(removal), steps.size()).stream()
                .map(Step::action)
                .flatMap(action ->
                        Stream.concat(Stream.ofNullable(action.startedServer()), action.awaitedMembers().stream()))
                .anyMatch(server -> server.peerId().equals(peer.id()));
    }

    /** Polls until the removal's postconditions hold again, within the timeout of its step. */
    private void repeatRemoval(Step removal, Peer peer) throws ApplyFailure, RecorderFault {
        String server = Messages.quote(peer.name() == null ? peer.id() : peer.name());
        if (new MetaLeaderElected().isViolated(poller.latest())
                && stepsWith(EXPIRES).isEmpty()) {
            throw ApplyFailure.stopped(Reason.REMOVED_SERVER_REJOINED, """
                    server %s rejoined the meta group after this plan removed it

                    The meta group has no quorum, so the server cannot be removed again.

                    Create a new plan. It continues from the current state.""", server);
        }
        session.note(removal, "Server " + server + " rejoined the meta group after its removal. Removing it again.");
        var conditions = new StepConditions(session, removal);
        var watchdog = new StepWatchdog(session, removal, conditions, new ReloadVerifier(session, removal.action()));
        var runner = new RepairRunner(session, new RepeatRemovalRule(removal, conditions));
        var sinceWaitReport = new ElapsedTimer(session.clock());
        ClusterSnapshot snapshot = poller.latest();
        while (runner.hasUnfinishedRepair(snapshot) || !conditions.postconditionsHold(snapshot)) {
            repeatLapsedSteps(snapshot);
            runner.startDueRepair(snapshot);
            watchdog.check(snapshot, runner.status());
            if (sinceWaitReport.exceeds(Engine.WAIT_REPORT_INTERVAL)) {
                sinceWaitReport.restart();
                session.reportWait(watchdog.describeWait(snapshot, runner.status()) + " ("
                        + watchdog.describeTimeLeft(runner.status()) + ")");
            }
            poller.sleep(REMOVAL_POLL_INTERVAL);
            snapshot = poller.observe();
            splitBrainGuard.check(snapshot, session.progress);
            runner.collectReply();
        }
    }

    private List<Step> stepsWith(Trait trait) {
        return session.plan().steps().stream()
                .filter(step -> step.action().is(trait))
                .toList();
    }

    /**
     * Returns the call of a finished step if its preconditions hold again, to be repeated at most once per interval.
     */
    private Optional<RepairRule.Request> repeat(Step step, ClusterSnapshot snapshot, Duration interval) {
        if (!step.before().stream().allMatch(condition -> condition.holds(snapshot))) {
            return Optional.empty();
        }
        return step.action()
                .accept(session.actionCalls(snapshot))
                .map(call -> new RepairRule.Request(step, call.withRetryInterval(interval)));
    }

    /** Removes a server again. A removed server that keeps running rejoins after 53 to 301 s (2.15.1). */
    private final class RepeatRemovalRule implements RepairRule {
        private final Step removal;
        private final StepConditions conditions;

        RepeatRemovalRule(Step removal, StepConditions conditions) {
            this.removal = removal;
            this.conditions = conditions;
        }

        @Override
        public Policy policy() {
            return Policy.immediate(RepairKind.REPEAT_REMOVAL, null);
        }

        @Override
        public Optional<Request> findRepair(ClusterSnapshot snapshot) {
            if (conditions.postconditionsHold(snapshot) || !conditions.preconditionsHold(snapshot)) {
                return Optional.empty();
            }
            return removal.action().accept(session.actionCalls(snapshot)).map(call -> new Request(removal, call));
        }
    }

    /** Requests another rescue when the last one has expired and the survivors still have no quorum of their own. */
    private final class RepeatRescueRule implements RepairRule {
        private final List<Step> rescues = stepsWith(EXPIRES);

        @Override
        public Policy policy() {
            return Policy.immediate(RepairKind.REPEAT_RESCUE, Repair.REPEAT_RESCUE.describe());
        }

        @Override
        public Optional<Request> findRepair(ClusterSnapshot snapshot) {
            boolean lacksQuorum = snapshot.meta().size() == 0
                    || !Quorum.isReached(
                            snapshot.ownClusterServers().size(), snapshot.meta().size());
            if (!lacksQuorum || !new NoMetaLeaderKnown().holds(snapshot)) {
                return Optional.empty();
            }
            return rescues.stream()
                    .filter(step -> session.progress.isDone(step.id()))
                    .reduce((earlier, later) -> later)
                    .flatMap(step -> repeat(step, snapshot, Repair.REPEAT_RESCUE.delay()));
        }

        @Override
        public boolean isBestEffort() {
            return true;
        }
    }

    /** Repeats the last move of a leader when an election has undone it and a running step needs it. */
    private final class RepeatLeaderMoveRule implements RepairRule {
        private final List<Step> leaderMoves = stepsWith(MOVES_LEADER);

        @Override
        public Policy policy() {
            return Policy.immediate(RepairKind.REPEAT_LEADER_MOVE, Repair.REPEAT_LEADER_MOVE.describe());
        }

        @Override
        public Optional<Request> findRepair(ClusterSnapshot snapshot) {
            var lastMoveByStream = new LinkedHashMap<Optional<StreamId>, Step>(); // the meta group has no stream
            leaderMoves.stream()
                    .filter(step -> session.progress.isDone(step.id()))
                    .forEach(step -> lastMoveByStream.put(Optional.ofNullable(step.action().stream()), step));
            return lastMoveByStream.values().stream()
                    .filter(move -> runningChains.stream().anyMatch(chain -> needs(chain, move, snapshot)))
                    .flatMap(move -> repeat(move, snapshot, Repair.REPEAT_LEADER_MOVE.delay()).stream())
                    .findFirst();
        }

        private boolean needs(StepChain chain, Step move, ClusterSnapshot snapshot) {
            return chain.currentStep().isBlockedBy(move.after(), snapshot)
                    || chain.chain().steps().stream()
                            .filter(step -> !session.progress.isDone(step.id()))
                            .limit(1)
                            .anyMatch(step -> needsMetaLeaderOf(step, move, snapshot));
        }

        /**
         * A step may accept more meta leaders than the move chose from. It also needs one of them after its call: to
         * repeat a lost request, or to admit the server that it has started under a removed name.
         */
        private static boolean needsMetaLeaderOf(Step step, Step move, ClusterSnapshot snapshot) {
            return move.action().stream() == null
                    && step.before().stream()
                            .anyMatch(condition -> condition
                                            .acceptedMetaLeaders()
                                            .containsAll(move.action().preferredLeaders())
                                    && condition.isViolated(snapshot));
        }

        @Override
        public boolean isBestEffort() {
            return true;
        }
    }
}
