package io.stretchc.recovery.run.execution;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.Stopwatch;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.ElapsedTimer;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.StepLabels;
import io.stretchc.recovery.run.calls.RemedyCall;
import io.stretchc.recovery.run.session.ApplySession;
import io.stretchc.recovery.run.session.CallGuard.Verdict;
import io.stretchc.recovery.run.session.CallStatus;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches for defects at one step, and runs their remedies one call at a time, by the contract in {@link Defect}. */
final class RepairRunner {
    private static final Logger LOG = LoggerFactory.getLogger(RepairRunner.class);

    /** How long the guard may object to a remedy before the operator is told, and the step no longer waits for it. */
    private static final Duration WITHHOLDING_TIME = Duration.ofSeconds(10);

    /** How long it may object to the completion of a repair before the run stops. */
    private static final Duration COMPLETION_TIMEOUT = Duration.ofSeconds(45);

    private final ApplySession session;
    private final WatchedStep watched;
    private final List<Watch> watches = new ArrayList<>();
    private final Set<String> notes = new HashSet<>();

    /** The completions so far. Repeating one is not progress. */
    private final Set<List<Action>> completions = new HashSet<>();

    /** The latest repair call; null before the first. */
    private @Nullable Attempt latest;

    private record Attempt(Detector detector, CallTracker calls) {}

    /** One defect at this step. */
    private static final class Watch {
        final Defect defect;
        final Detector detector;
        final Map<StepId, CallTracker> calls = new HashMap<>();

        /** By the subject of a remedy: for how long it has been detected, and for how long withheld. */
        final Map<String, Stopwatch> sinceDetected = new HashMap<>();

        final Map<String, Stopwatch> sinceWithheld = new HashMap<>();

        Watch(Defect defect, Detector detector) {
            this.defect = defect;
            this.detector = detector;
        }

        boolean isWithheld() {
            return !detector.outlastsWithholding()
                    && !sinceWithheld.isEmpty()
                    && sinceWithheld.keySet().containsAll(sinceDetected.keySet())
                    && sinceWithheld.values().stream().allMatch(time -> time.exceeds(WITHHOLDING_TIME));
        }
    }

    /** The order of the defects is their priority. */
    RepairRunner(ApplySession session, WatchedStep watched, List<Defect> defects) {
        this.session = session;
        this.watched = watched;
        for (Defect defect : defects) {
            var site = new RunningSite(
                    session, watched, (stream, snapshot) -> isReshapedByOther(defect, stream, snapshot));
            watches.add(new Watch(defect, defect.watch(site)));
        }
    }

    private boolean isReshapedByOther(Defect defect, StreamId stream, ClusterSnapshot snapshot) {
        return watches.stream()
                .anyMatch(watch -> !watch.defect.equals(defect) && watch.detector.isReshaping(stream, snapshot));
    }

    void collectReply() throws ApplyFailure, RecorderFault {
        if (latest != null && latest.calls().hasReturned()) {
            latest.calls().collectReply();
            if (latest.calls().hasSucceeded()) {
                latest.detector().afterSuccess();
            }
        }
    }

    /** Returns the state of the latest repair call. */
    CallStatus status() {
        return latest == null ? CallStatus.NONE : latest.calls().status();
    }

    boolean hasReturned() {
        return latest != null && latest.calls().hasReturned();
    }

    /** Returns whether a repair is in flight, or its effect cannot have shown in a snapshot yet. */
    private boolean isInFlightOrAwaitingEffect() {
        return latest != null && !latest.calls().isDue();
    }

    /** Returns whether the step may make its own call. */
    boolean permitsCall() {
        return !isInFlightOrAwaitingEffect() && watches.stream().noneMatch(watch -> watch.detector.delaysCall());
    }

    /** Returns whether a repair is in flight or half done, or its effect on the positions of consumers may not show yet. */
    boolean hasUnfinishedRepair(ClusterSnapshot snapshot) {
        return status().isInFlight()
                || (isInFlightOrAwaitingEffect() && session.positionCheck.concerns(watched.step()))
                || watches.stream()
                        .anyMatch(watch -> (watch.detector.isSettling(snapshot) && !watch.isWithheld())
                                || watch.detector.findCompletion(snapshot).isPresent());
    }

    /** Returns a clause about an answer that a detector lacked when it was last shown a snapshot. */
    Optional<String> describeUnknown() {
        return watches.stream()
                .flatMap(watch -> watch.detector.describeUnknown().stream())
                .findFirst();
    }

    /** Returns whether a repair is in flight or awaited, even if the guard withholds it. */
    boolean isNeeded(ClusterSnapshot snapshot) {
        return status().isInFlight() || watches.stream().anyMatch(watch -> watch.detector.isSettling(snapshot));
    }

    /** Restarts the delays of all defects, because a call may be about to change the state that they watch. */
    void restartDelays() {
        watches.forEach(watch -> watch.sinceDetected.clear());
    }

    /** Shows a snapshot to the detectors, and starts at most one call. */
    void startDueRepair(ClusterSnapshot snapshot) throws ApplyFailure, RecorderFault {
        if (latest != null && isInFlightOrAwaitingEffect()) {
            latest.detector().duringRemedy();
            return;
        }
        for (Watch watch : watches) {
            Optional<Repair> completion = watch.detector.findCompletion(snapshot);
            if (completion.isPresent()) {
                complete(watch, completion.get(), snapshot);
                return;
            }
        }
        for (Watch watch : watches) {
            for (Repair remedy : findDue(watch, snapshot)) {
                if (startUnlessWithheld(watch, remedy, snapshot)) {
                    return;
                }
            }
            stopAtDeadEnd(watch);
        }
    }

    private void stopAtDeadEnd(Watch watch) throws ApplyFailure {
        Optional<String> explanation = watch.detector.explainDeadEnd();
        if (explanation.isPresent()) {
            throw ApplyFailure.stopped(
                    Reason.REPLICA_DAMAGED,
                    "step %s cannot complete\n\n%s",
                    StepLabels.idAndTitle(watched.step()),
                    explanation.get());
        }
    }

    private List<Repair> findDue(Watch watch, ClusterSnapshot snapshot) {
        List<Repair> detected = watch.detector.detect(snapshot);
        Set<String> subjects =
                detected.stream().map(remedy -> timerKeyOf(watch, remedy)).collect(Collectors.toSet());
        watch.sinceDetected.keySet().retainAll(subjects);
        watch.sinceWithheld.keySet().retainAll(subjects);
        for (String subject : subjects) {
            LOG.debug("Step {}: {} detected for {}", watched.step().id(), watch.defect, subject);
            watch.sinceDetected.computeIfAbsent(subject, unused -> new ElapsedTimer(session.clock()));
        }
        Duration delay = watch.defect.delay();
        return detected.stream()
                .filter(remedy -> delay.isZero() || hasLasted(watch.sinceDetected, timerKeyOf(watch, remedy), delay))
                .toList();
    }

    private boolean hasLasted(Map<String, Stopwatch> timers, String key, Duration duration) {
        return timers.computeIfAbsent(key, unused -> new ElapsedTimer(session.clock()))
                .exceeds(duration);
    }

    private void complete(Watch watch, Repair completion, ClusterSnapshot snapshot) throws ApplyFailure, RecorderFault {
        Verdict verdict = askGuard(watch, completion, snapshot);
        Optional<String> objection = verdict.objection();
        if (objection.isEmpty()) {
            if (completions.add(completion.actions())) {
                watched.watchdog().restartTimeout();
            }
            start(watch, completion, verdict, snapshot);
        } else if (hasLasted(watch.sinceWithheld, timerKeyOf(watch, completion), COMPLETION_TIMEOUT)) {
            throw ApplyFailure.stopped(
                    Reason.REPAIR_WITHHELD, """
                    the repair of %s is half done, and cannot be finished safely

                    It is needed because %s. It was withheld because %s.

                    Find the cause with `stretchc status`, then run this command again to finish the repair.""", subjectOf(completion), completion.cause(), objection.get());
        }
    }

    private boolean startUnlessWithheld(Watch watch, Repair remedy, ClusterSnapshot snapshot)
            throws ApplyFailure, RecorderFault {
        Verdict verdict = askGuard(watch, remedy, snapshot);
        Optional<String> objection = verdict.objection();
        if (objection.isEmpty()) {
            noteOnce(
                    remedy,
                    "Repairing " + subjectOf(remedy) + ", because " + remedy.cause() + ". Remedy: "
                            + watch.defect.treatment() + ".");
            return start(watch, remedy, verdict, snapshot);
        }
        if (hasLasted(watch.sinceWithheld, timerKeyOf(watch, remedy), WITHHOLDING_TIME)) {
            noteOnce(
                    remedy,
                    "Warning: " + subjectOf(remedy) + " needs a repair, because " + remedy.cause()
                            + ". It is withheld, because " + objection.get() + ".");
        }
        return false;
    }

    /** Stops a run that may make no repair, and otherwise asks the guard. */
    private Verdict askGuard(Watch watch, Repair remedy, ClusterSnapshot snapshot) throws ApplyFailure, RecorderFault {
        if (ApprovalLimits.areExact(session.plan())) {
            throw ApplyFailure.stopped(
                    Reason.REPAIR_NOT_ALLOWED, """
                    %s needs a repair, and `--exact` allows none

                    The repair is needed because %s. It would %s.

                    Run this command again without `--exact` to make the repair and resume.""", subjectOf(remedy), remedy.cause(), watch.defect.treatment());
        }
        Verdict verdict = session.callGuard.checkRepair(remedy, stepOf(remedy), watched.watchdog(), snapshot);
        verdict.objection()
                .ifPresent(reason ->
                        LOG.debug("Step {}: {} withheld: {}", watched.step().id(), watch.defect, reason));
        return verdict;
    }

    private String timerKeyOf(Watch watch, Repair remedy) {
        return watch.defect.sharesDelay() ? "all streams" : subjectOf(remedy);
    }

    private String subjectOf(Repair remedy) {
        return remedy.subject(watched.step());
    }

    private Step stepOf(Repair remedy) {
        return Objects.requireNonNullElse(remedy.step(), watched.step());
    }

    private void noteOnce(Repair remedy, String text) throws RecorderFault {
        if (notes.add(text)) {
            session.note(stepOf(remedy), text);
        }
    }

    /** Returns false if an action cannot be called in this snapshot. */
    private boolean start(Watch watch, Repair remedy, Verdict verdict, ClusterSnapshot snapshot)
            throws ApplyFailure, RecorderFault {
        watch.sinceWithheld.remove(timerKeyOf(watch, remedy));
        Optional<Call> call = RemedyCall.of(remedy, session.actionCalls(snapshot));
        if (call.isEmpty()) {
            return false;
        }
        restartDelays();
        watch.detector.beforeRemedy(remedy);
        for (Action action : remedy.actions()) {
            session.formerPeers.record(action, snapshot);
            session.positionCheck.record(action, snapshot);
        }
        Step step = stepOf(remedy);
        var origin = new CallTracker.RepairOrigin(
                watch.defect.kind(),
                watch.defect.isBestEffort(),
                remedy.actions().stream().anyMatch(action -> action.is(Trait.NEEDS_DRIVER)));
        CallTracker calls = watch.calls.computeIfAbsent(step.id(), id -> CallTracker.forRepair(session, step, origin));
        latest = new Attempt(watch.detector, calls);
        calls.start(call.get(), verdict);
        return true;
    }
}
