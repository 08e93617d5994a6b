package io.stretchc.recovery.run.execution;

import static io.stretchc.recovery.steps.Trait.NEVER_SKIPPED;
import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Entry.How;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Consent;
import io.stretchc.recovery.run.ElapsedTimer;
import io.stretchc.recovery.run.NewlyHaltedStreams;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.RecreatedStreams;
import io.stretchc.recovery.run.StalledMirrors;
import io.stretchc.recovery.run.StepLabels;
import io.stretchc.recovery.run.calls.ActionCalls;
import io.stretchc.recovery.run.calls.SingleReplicaChange;
import io.stretchc.recovery.run.guard.RestartCheck;
import io.stretchc.recovery.run.outcome.OutcomeCheck;
import io.stretchc.recovery.run.outcome.SilentLoadFailures;
import io.stretchc.recovery.run.session.ApplySession;
import io.stretchc.recovery.run.session.CallGuard;
import io.stretchc.recovery.run.session.CallStatus;
import io.stretchc.recovery.run.session.ReloadVerifier;
import io.stretchc.recovery.run.session.ReturnedConsumers;
import io.stretchc.recovery.run.session.StepConditions;
import io.stretchc.recovery.run.session.StepWatchdog;
import io.stretchc.recovery.run.session.WaitMessages;
import io.stretchc.recovery.run.watch.UnconfirmedChecks;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes one step of a plan as a state machine; {@link ExecutionState} lists the states. The engine calls
 * {@link #advance} with each new snapshot, and the step then does the first of these that applies:
 *
 * <ol>
 *   <li>If its result is observed, it is done. This comes first, so a step never repeats work that an interrupted run
 *       or the operator has already done.
 *       A step that reloads or restarts a server also needs the {@link OutcomeCheck}.
 *   <li>If the cluster is stuck in a known way, it starts a repair; see {@link RepairRunner}. A repair does not change
 *       the state.
 *   <li>If its preconditions hold and an attempt is due, it makes its call.
 *   <li>Otherwise it waits, until the {@link StepWatchdog} stops the run.
 * </ol>
 */
public final class StepExecution {
    private static final Logger LOG = LoggerFactory.getLogger(StepExecution.class);

    /** How long the final verification waits while the same invariants stay violated. */
    private static final Duration UNCHANGED_VIOLATIONS_TIMEOUT = Duration.ofSeconds(30);

    /** How long a step for the whole cluster is blocked before each search for a successor plan. */
    private static final Duration SUCCESSOR_SEARCH_INTERVAL = Duration.ofSeconds(5);

    private final ApplySession session;
    private final Step step;
    private final StepConditions conditions;
    private final CallTracker calls;
    private final CallTracker consumerCreationCalls;
    private final ReloadVerifier reloadVerifier;
    private final RestartCheck restartCheck;
    private final OutcomeCheck outcomeCheck;
    private final UnconfirmedChecks unconfirmedChecks;
    private final RemainingDefects remainingDefects;
    private final StepWatchdog watchdog;
    private final RepairRunner repairs;
    private final ElapsedTimer sinceViolationsChanged;
    private final ElapsedTimer sinceSuccessorSearch;
    private ExecutionState state = ExecutionState.NEW;
    private List<String> violations = List.of();
    private boolean changesSingleReplica;
    private int fewestViolations = Integer.MAX_VALUE;

    /** Whether this run or an earlier one has begun to send the step's backup. The thread of the call sets it. */
    private volatile boolean hasSentBackup;

    private StepExecution(ApplySession session, Step step) {
        this.session = session;
        this.step = step;
        this.conditions = new StepConditions(session, step);
        this.calls = CallTracker.forStep(session, step);
        this.consumerCreationCalls = CallTracker.forStep(session, step);
        this.reloadVerifier = new ReloadVerifier(session, step.action());
        this.restartCheck = new RestartCheck(step);
        this.outcomeCheck = new OutcomeCheck(session, step);
        this.unconfirmedChecks = new UnconfirmedChecks(session.setup.endCheck());
        this.remainingDefects = new RemainingDefects(session);
        this.watchdog = new StepWatchdog(session, step, conditions, reloadVerifier, this::describeOtherObstacle);
        this.repairs = new RepairRunner(
                session,
                new WatchedStep(step, conditions, watchdog, calls::hasCalled),
                session.defectsAt(Defect.Occasion.DURING_STEP, step));
        this.sinceViolationsChanged = new ElapsedTimer(session.clock());
        this.sinceSuccessorSearch = new ElapsedTimer(session.clock());
        this.hasSentBackup = session.progress.hasBegunSending(step.id());
    }

    /** Records in the journal that the step begins. */
    static StepExecution begin(ApplySession session, Step step) throws RecorderFault {
        var execution = new StepExecution(session, step);
        session.write(new Entry.Begin(session.clock().now(), step.id()));
        return execution;
    }

    boolean isDone() {
        return state == ExecutionState.DONE;
    }

    /** Returns whether the step has made its own call in this run. */
    boolean hasCalled() {
        return calls.hasCalled();
    }

    public boolean hasStepOrRepairCallInFlight() {
        return calls.isInFlight() || repairs.status().isInFlight();
    }

    /** Returns whether a call has returned, so that the next {@link #advance} has something to do. */
    public boolean hasReplyToCollect() {
        return calls.hasReturned() || repairs.hasReturned();
    }

    /**
     * Advances the step with a new snapshot. It never waits for a call, but its checks for deleted and lost streams
     * and for affected messages query the cluster synchronously.
     *
     * @param previous the snapshot before this one, if there is one
     */
    void advance(ClusterSnapshot snapshot, @Nullable ClusterSnapshot previous) throws ApplyFailure, RecorderFault {
        try {
            collectReplies();
            new ReturnedConsumers(session).recordDeletions(step);
            if (isStreamDeleted()) {
                finish(How.DELETED);
                return;
            }
            session.positionCheck.observe(step, snapshot);
            if (state == ExecutionState.NEW) {
                conditions.startAt(snapshot);
                requireRestartProof(snapshot);
                transitionTo(ExecutionState.WAITING);
            }
            switch (state) {
                case WAITING, CALLING, AWAITING_RESULT -> pursueResult(snapshot, previous);
                case CREATING_CONSUMERS -> createMissingConsumers(snapshot);
                case VERIFYING -> verifyInvariants(snapshot, previous);
                case NEW, DONE, FAILED ->
                    throw new IllegalStateException("Step " + step.id() + " cannot advance in the state " + state);
            }
        } catch (ApplyFailure e) {
            transitionTo(ExecutionState.FAILED);
            throw recoverFrom(e).inStep(step);
        }
    }

    /** Rolls back the server of this step if that has caused the failure, and returns the failure to report. */
    public ApplyFailure recoverFrom(ApplyFailure failure) throws RecorderFault {
        return outcomeCheck.recoverFrom(failure);
    }

    private void transitionTo(ExecutionState next) {
        if (!state.canTransitionTo(next)) {
            throw new IllegalStateException("Step " + step.id() + " cannot go from " + state + " to " + next);
        }
        LOG.debug("Step {}: {} -> {}", step.id(), state, next);
        state = next;
    }

    private void collectReplies() throws ApplyFailure, RecorderFault {
        calls.collectReply();
        consumerCreationCalls.collectReply();
        repairs.collectReply();
        if (state == ExecutionState.CALLING && !calls.isInFlight()) {
            transitionTo(ExecutionState.AWAITING_RESULT);
        }
    }

    private boolean isStreamDeleted() {
        StreamId stream = step.action().stream();
        return stream != null && session.deletedStreams.contains(stream);
    }

    private void requireRestartProof(ClusterSnapshot snapshot) {
        if (!conditions.wasCalledByEarlierRun()
                || session.progress.hasDoneHarm(step.id())
                || session.setup.driver().wasRolledBack(step.action())) {
            reloadVerifier.restartProof(snapshot).ifPresent(conditions::addPostcondition);
        }
    }

    /** Does what the class comment lists, in the states WAITING, CALLING and AWAITING_RESULT. */
    private void pursueResult(ClusterSnapshot snapshot, @Nullable ClusterSnapshot previous)
            throws ApplyFailure, RecorderFault {
        reloadVerifier.observe(snapshot);
        if (!mayStillBeRolledBack()) {
            restartCheck.stopIfUnusable(snapshot);
        }
        if (!needsCallOrReply() && isResultObserved(snapshot)) {
            restartCheck.confirmUsable(snapshot);
            if (restartCheck.describeUnhealthy(snapshot).isEmpty() && outcomeCheck.confirm(snapshot)) {
                handleObservedResult(snapshot);
            } else {
                outcomeCheck.stopIfHarmed(snapshot);
                watchdog.check(snapshot, callStatus());
            }
            return;
        }
        if (state == ExecutionState.AWAITING_RESULT) {
            outcomeCheck.stopIfHarmed(snapshot);
        }
        if (!conditions.hasPostconditions() && conditions.plannedPreconditionsHold(snapshot)) {
            acceptOtherEvidence(snapshot, previous);
            if (isDone() || state == ExecutionState.VERIFYING) {
                return;
            }
        }
        if (state != ExecutionState.CALLING) {
            session.haltWatch.stopIfHalted(step, snapshot);
            repairs.startDueRepair(snapshot);
        }
        if (isReadyToCall(snapshot)) {
            call(snapshot);
        }
        session.deletedStreams.detect(conditions.awaited(snapshot, callStatus()), snapshot);
        watchdog.check(snapshot, callStatus());
        if (state == ExecutionState.WAITING && step.action().stream() == null && !conditions.wasCalledByEarlierRun()) {
            List<Condition> unmet = conditions.unmetPreconditions(snapshot);
            if (!unmet.isEmpty() && isSuccessorSearchDue()) {
                stopIfSuperseded("it needs that " + unmet.get(0).describeUnmet(snapshot), snapshot);
            }
        }
    }

    private boolean isSuccessorSearchDue() {
        return sinceSuccessorSearch.exceeds(SUCCESSOR_SEARCH_INTERVAL);
    }

    /**
     * Stops the run if another plan gets past this step. Without a meta leader, no other plan could do more, and the
     * search would only prolong the outage.
     */
    private void stopIfSuperseded(String cause, ClusterSnapshot snapshot) throws ApplyFailure {
        if (session.hasCallsInFlight() || !new MetaLeaderElected().holds(snapshot)) {
            return;
        }
        if (session.hasSuccessor.test(step)) {
            throw ApplyFailure.stopped(
                    Reason.SUPERSEDED, "step `%s` is blocked: %s", step.id(), cause.replaceFirst("\\.$", ""));
        }
        sinceSuccessorSearch.restart();
    }

    /** Returns whether the step cannot end yet, whatever a snapshot shows. */
    private boolean needsCallOrReply() {
        Action action = step.action();
        boolean needsCall = action.is(NEVER_SKIPPED) && state != ExecutionState.AWAITING_RESULT;
        boolean lacksReply = action.is(Trait.NEEDS_SUCCESSFUL_REPLY) && !calls.hasSucceeded();
        return needsCall
                || lacksReply
                || mayStillBeRolledBack()
                || mayShowDeposedLeader()
                || isStillRestoring()
                || mayChangeBeUndone();
    }

    /** Such a change shows before its call has decided whether to undo it. */
    private boolean mayChangeBeUndone() {
        return changesSingleReplica && calls.isNewerThanSnapshot();
    }

    /** A restored stream shows before its transfer has ended, and a later step may delete the backup. */
    private boolean isStillRestoring() {
        return state == ExecutionState.CALLING && step.action().backup() != null;
    }

    /** A snapshot from before the reply to a step-down can show a leader that has stepped down since. */
    private boolean mayShowDeposedLeader() {
        Action action = step.action();
        boolean deposesStreamLeader = (action.is(Trait.MOVES_LEADER) && action.stream() != null)
                || !action.sourcingStreams().isEmpty();
        return deposesStreamLeader && calls.isNewerThanSnapshot();
    }

    private boolean mayStillBeRolledBack() {
        return state == ExecutionState.CALLING
                && step.action().is(Trait.NEEDS_DRIVER)
                && session.setup.driver().mayRollBack();
    }

    private boolean isResultObserved(ClusterSnapshot snapshot) {
        return conditions.hasPostconditions()
                && !reloadVerifier.runsOldConfiguration()
                && conditions.postconditionsHold(snapshot)
                && !repairs.hasUnfinishedRepair(snapshot)
                && repairs.describeUnknown().isEmpty();
    }

    private void handleObservedResult(ClusterSnapshot snapshot) throws ApplyFailure, RecorderFault {
        if (findConsumerCreation().isPresent()) {
            transitionTo(ExecutionState.CREATING_CONSUMERS);
            createMissingConsumers(snapshot);
            return;
        }
        Optional<String> difference = reloadVerifier.describeRemainingDifference();
        if (difference.isPresent()) {
            session.note(step, difference.get());
        }
        session.positionCheck.release(step, snapshot);
        finish(howResultCameAbout());
    }

    private How howResultCameAbout() {
        if (calls.hasCalled() || conditions.wasCalledByEarlierRun()) {
            return How.CALLED;
        }
        return step.action().is(WAITS) ? How.SEEN : How.HELD;
    }

    /** Completes a step without postconditions, whose result does not show in a snapshot, if its evidence is there. */
    private void acceptOtherEvidence(ClusterSnapshot snapshot, @Nullable ClusterSnapshot previous)
            throws ApplyFailure, RecorderFault {
        switch (step.action().completionEvidence()) {
            case OPERATOR_CONFIRMATION -> finish(How.SEEN);
            case STORE_COPIES -> acceptStoreCopies();
            case REPLY, DRIVER_CHECK -> acceptSuccessfulReply();
            case INVARIANTS -> {
                transitionTo(ExecutionState.VERIFYING);
                verifyInvariants(snapshot, previous);
            }
        }
    }

    private void acceptStoreCopies() throws RecorderFault {
        String servers = Messages.quoteAll(step.action().serversToCopy());
        Consent.Copies agreed = session.setup.consent().copies();
        if (agreed == Consent.Copies.DECLINED) {
            session.note(step, "Continuing without a store backup of " + servers + ".");
            finish(How.DECLINED);
        } else if (agreed == Consent.Copies.MADE_BY_OPERATOR
                || !session.setup.driver().copies()) {
            session.note(step, "The operator confirmed the store backup of " + servers + ".");
            finish(How.SEEN);
        } else {
            acceptSuccessfulReply();
        }
    }

    private void acceptSuccessfulReply() throws RecorderFault {
        if (calls.hasSucceeded()) {
            finish(How.CALLED);
        }
    }

    private boolean isReadyToCall(ClusterSnapshot snapshot) {
        return calls.isDue()
                && repairs.permitsCall()
                && !session.callGuard.mayMeetFormerTags(step.action())
                && (conditions.preconditionsHold(snapshot) || isPartlyRestored(snapshot));
    }

    private void call(ClusterSnapshot snapshot) throws ApplyFailure, RecorderFault {
        Optional<CallGuard.Verdict> permission = askGuard(calls.hasCalled(), snapshot);
        if (permission.isEmpty()) {
            return;
        }
        ActionCalls actionCalls = session.actionCalls(snapshot, this::recordSending);
        Optional<Call> call = step.action().accept(actionCalls);
        boolean hasItsEvidence = !conditions.hasPostconditions() && calls.hasSucceeded();
        if (call.isEmpty() || hasItsEvidence) {
            return;
        }

        if (actionCalls.movesLeadersFirst(step.action()) || recordServers(snapshot)) {
            transitionTo(ExecutionState.CALLING);
            repairs.restartDelays();
            restartCheck.recordProcesses(snapshot);
            session.formerPeers.record(step.action(), snapshot);
            session.positionCheck.recordBeforeStep(step.action(), snapshot);
            changesSingleReplica = SingleReplicaChange.findHolder(
                            step.action(), snapshot, session.plan().version())
                    .isPresent();
            calls.start(call.get(), permission.get());
        }
    }

    private boolean recordServers(ClusterSnapshot snapshot) throws RecorderFault {
        try {
            outcomeCheck.recordServers(snapshot);
            return true;
        } catch (QueryFault e) {
            calls.recordObstacle(e);
            return false;
        }
    }

    /** Runs on the thread of the call, so that the entry is on disk before any content is sent. */
    private void recordSending() throws RecorderFault {
        session.writeFromCallThread(new Entry.Send(session.clock().now(), step.id()));
        hasSentBackup = true;
    }

    /**
     * Returns whether the stream holds only part of an interrupted restore, which the call may delete although a
     * precondition protects the stream's messages. From 2.15 on, a server stores the content as it arrives. Messages
     * that were there before anything was sent did not come from the backup, and stay protected.
     */
    private boolean isPartlyRestored(ClusterSnapshot snapshot) {
        StreamId stream = step.action().stream();
        Backup backup = step.action().backup();
        if (stream == null || backup == null || !hasSentBackup) {
            return false;
        }
        return conditions.unmetPreconditions(snapshot).stream().allMatch(Condition::protectsMessages)
                && snapshot.hasAllStreamReports()
                && stream.in(snapshot).stream()
                        .flatMap(observed -> observed.live().replicas().stream())
                        .allMatch(replica -> replica.lastSequence() < backup.lastSequence());
    }

    /** Describes what holds up the step besides its conditions, as a clause. */
    private Optional<String> describeOtherObstacle(ClusterSnapshot snapshot) {
        return repairs.describeUnknown().or(() -> describeObstacleOfCall(snapshot));
    }

    private Optional<String> describeObstacleOfCall(ClusterSnapshot snapshot) {
        if (calls.hasCalled() || conditions.wasCalledByEarlierRun()) {
            return restartCheck.describeFirstError(snapshot).or(outcomeCheck::describeShortfall);
        }
        return session.callGuard.describeUncomparedReplicas(step, snapshot);
    }

    /** Returns the verdict if it permits a call now. */
    private Optional<CallGuard.Verdict> askGuard(boolean isRetry, ClusterSnapshot snapshot)
            throws ApplyFailure, RecorderFault {
        try {
            return Optional.of(session.callGuard.check(step, isRetry, watchdog, snapshot))
                    .filter(verdict -> verdict.objection().isEmpty());
        } catch (QueryFault e) {
            calls.recordObstacle(e);
            return Optional.empty();
        }
    }

    private Optional<Call> findConsumerCreation() {
        StreamId stream = step.action().stream();
        return stream != null && step.action().backup() != null
                ? session.setup.cluster().restoreConsumers(stream)
                : Optional.empty();
    }

    /**
     * Runs in the state CREATING_CONSUMERS. It is a separate call, so that it also follows an earlier run's restore.
     */
    private void createMissingConsumers(ClusterSnapshot snapshot) throws ApplyFailure, RecorderFault {
        if (consumerCreationCalls.hasSucceeded()) {
            session.note(step, consumerCreationCalls.lastReply());
            finish(howResultCameAbout());
        } else if (watchdog.hasTimedOut() && consumerCreationCalls.hasCalled() && !consumerCreationCalls.isInFlight()) {
            throw ApplyFailure.stopped(
                    Reason.CONSUMERS_NOT_RESTORED, """
                    step %s restored the stream, but not all of its consumers

                    Last response: %s

                    Fix the cause, then run this command again to create the missing consumers.""", StepLabels.idAndTitle(step), consumerCreationCalls.lastReply());
        } else if (consumerCreationCalls.isDue()) {
            Optional<CallGuard.Verdict> permission = askGuard(/* isRetry= */ true, snapshot);
            if (permission.isPresent()) {
                consumerCreationCalls.start(findConsumerCreation().orElseThrow(), permission.get());
            } else {
                watchdog.check(snapshot, callStatus());
            }
        }
    }

    /** Runs in the state VERIFYING. Violations that do not clear in time are the run's result, not a failure. */
    private void verifyInvariants(ClusterSnapshot polled, @Nullable ClusterSnapshot previous)
            throws ApplyFailure, RecorderFault {
        ClusterSnapshot snapshot = !violations.isEmpty() && sinceViolationsChanged.exceeds(NewlyHaltedStreams.DELAY)
                ? NewlyHaltedStreams.reveal(session.plan(), session.setup.cluster(), polled)
                : polled;
        var current = new ArrayList<>(session.copies
                .narrow(session.setup.endCheck())
                .broken(snapshot, previous, step.action().site()));
        current.addAll(session.copies.findViolations(snapshot));
        if (current.isEmpty()) {
            current.addAll(unconfirmedChecks.update(snapshot, previous));
        }
        if (current.isEmpty()) {
            current.addAll(new SilentLoadFailures(session).findViolations(snapshot));
            current.addAll(new ReturnedConsumers(session).findViolations(snapshot));
            current.addAll(remainingDefects.findViolations(snapshot));
        }
        current.addAll(session.positionCheck.findViolations(step, snapshot));
        session.poller.recordActivity();
        session.dependentStreams
                .findUnmetConditions(step.action(), snapshot)
                .forEach(condition -> current.add(Messages.format(
                        "Stream `%s` would be unavailable without the drained servers.",
                        String.valueOf(condition.stream()))));
        boolean isRepairing = repairs.hasUnfinishedRepair(snapshot);
        if (current.isEmpty()) {
            repairs.describeUnknown().ifPresent(clause -> current.add("Unknown: " + clause + "."));
        }
        if (!current.equals(violations)) {
            if (current.size() < fewestViolations) {
                fewestViolations = current.size();
                watchdog.restartTimeout();
            }
            violations = current;
            sinceViolationsChanged.restart();
        }
        if (isRepairing) {
            repairs.startDueRepair(snapshot);
            watchdog.restartTimeout();
            watchdog.checkObstacles(snapshot, callStatus());
            return;
        }
        boolean hasWaitedEnough = watchdog.hasTimedOut()
                || (sinceViolationsChanged.exceeds(UNCHANGED_VIOLATIONS_TIMEOUT) && !remainingDefects.mayBeClearing());
        if (!violations.isEmpty() && !hasWaitedEnough) {
            watchdog.checkObstacles(snapshot, callStatus());
            if (isSuccessorSearchDue()) {
                stopIfSuperseded(violations.get(0), snapshot);
            }
            return;
        }
        finishVerification(snapshot);
    }

    /** A lost stream that is back with too few replicas gets a successor plan. If there is none, it is only a warning. */
    private void finishVerification(ClusterSnapshot snapshot) throws ApplyFailure, RecorderFault {
        var warnings = new ArrayList<String>();
        var recreated = new RecreatedStreams(session.plan());
        List<String> underReplicated = recreated.findUnderReplicated(snapshot).stream()
                .map(session.plan()::displayName)
                .toList();
        if (!underReplicated.isEmpty()) {
            String cause = Messages.format("%s lost all replicas, and [has|have] too few new ones.", underReplicated);
            stopIfSuperseded(cause, snapshot);
            warnings.add("Warning: " + cause + " `stretchc status` shows what to do.");
        }
        violations.stream().map(session.plan()::withAccountNames).forEach(session.brokenInvariants::add);
        session.brokenInvariants.addAll(session.haltWatch.findViolations(session.plan(), snapshot));
        StalledMirrors.in(session.plan(), snapshot).describe().ifPresent(warnings::add);
        NewlyHaltedStreams.in(session.plan(), snapshot).describe().ifPresent(warnings::add);
        warnings.addAll(session.copies.describeWarnings(snapshot));
        warnings.addAll(new ReturnedConsumers(session).describeWarnings(snapshot));
        session.poller.recordActivity();
        warnings.addAll(recreated.describeEmpty(snapshot));
        warnings.addAll(session.abandonedStreams.saveConfigurations(snapshot));
        for (String warning : warnings) {
            session.note(step, warning);
        }
        session.positionCheck.release(step, snapshot);
        finish(How.SEEN);
    }

    private void finish(How how) throws RecorderFault {
        long millis = watchdog.elapsed().toMillis();
        session.write(new Entry.Done(session.clock().now(), step.id(), millis, how));
        transitionTo(ExecutionState.DONE);
        session.reportDone(step, millis, how);
    }

    /**
     * Returns whether one of these conditions keeps the step from making its call, or the verification from passing.
     */
    boolean isBlockedBy(List<Condition> candidates, ClusterSnapshot snapshot) {
        if (state == ExecutionState.VERIFYING) {
            return !conditions.unmet(candidates, snapshot).isEmpty();
        }
        return state == ExecutionState.WAITING
                && conditions.unmetPreconditions(snapshot).stream().anyMatch(candidates::contains);
    }

    /** Describes what the step waits for and how long that may take, for the operator. */
    public String describeWait(ClusterSnapshot snapshot) {
        String awaited = state == ExecutionState.VERIFYING
                ? WaitMessages.describeViolations(violations)
                : watchdog.describeWait(snapshot, callStatus());
        // A terminal cuts off the end of the line, and during a long copy the figures matter most.
        return watchdog.describeReplication()
                .map(figures -> "(" + figures + ") " + awaited)
                .orElseGet(() -> awaited + " (" + watchdog.describeTimeLeft(callStatus()) + ")");
    }

    /** A step that has had no reply of its own reports that of its last repair. */
    private CallStatus callStatus() {
        String lastReply = calls.lastReply().isEmpty() ? repairs.status().lastReply() : calls.lastReply();
        return new CallStatus(calls.hasCalled(), calls.isInFlight(), lastReply);
    }
}
