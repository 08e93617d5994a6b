package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a list of repair rules, one call at a time, according to the contract in {@link RepairRule}. */
final class RuleRunner {
    private static final Logger LOG = LoggerFactory.getLogger(RuleRunner.class);

    private final ApplySession session;
    private final List<RepairRule> rules;
    private final Runnable onProgress;
    private final ConditionTimer guardTimers;
    private final Map<TrackerKey, CallTracker> trackers = new HashMap<>();
    private final Set<TrackerKey> noted = new HashSet<>();

    /** The details of the completions so far. Repeating one is not progress. */
    private final Set<String> completions = new HashSet<>();

    /** The tracker of the latest repair call; null before the first. */
    private @Nullable CallTracker latest;

    private record TrackerKey(RepairKind kind, StepId step) {}

    RuleRunner(ApplySession session, RepairRule rule) {
        this(session, List.of(rule), () -> {});
    }

    /**
     * The order of the rules is their priority.
     *
     * @param onProgress runs before each new completion. A stream can have any number of consumers to restore
     */
    RuleRunner(ApplySession session, List<RepairRule> rules, Runnable onProgress) {
        this.session = session;
        this.rules = rules;
        this.onProgress = onProgress;
        this.guardTimers = new ConditionTimer(session.clock());
    }

    void collectReply() throws ApplyFailure, RecorderFault {
        if (latest != null) {
            latest.collectReply();
        }
    }

    /** Returns the state of the latest repair call. */
    CallStatus status() {
        return latest == null ? CallStatus.NONE : latest.status();
    }

    boolean hasReturned() {
        return latest != null && latest.hasReturned();
    }

    /** Returns whether a repair is in flight, or its effect cannot have shown in a snapshot yet. */
    boolean isInFlightOrAwaitingEffect() {
        return latest != null && !latest.isDue();
    }

    /** Returns whether a repair is in flight or half done. */
    boolean hasUnfinishedRepair(ClusterSnapshot snapshot) {
        return status().isInFlight()
                || rules.stream()
                        .anyMatch(rule -> rule.isSettling(snapshot)
                                || rule.findCompletion(snapshot).isPresent());
    }

    /** Restarts the delays of all guards, because a call may be about to change the state that they watch. */
    void restartDelays() {
        rules.forEach(guardTimers::reset);
    }

    /** Evaluates the rules against a snapshot, and starts at most one call. */
    void startDueRepair(ClusterSnapshot snapshot) throws ApplyFailure, RecorderFault {
        if (isInFlightOrAwaitingEffect()) {
            return;
        }
        for (RepairRule rule : rules) {
            Optional<RepairRule.Request> completion = rule.findCompletion(snapshot);
            if (completion.isPresent()) {
                LOG.debug(
                        "Repair {} for step {}: completing",
                        rule.policy().kind(),
                        completion.get().step().id());
                if (completions.add(completion.get().call().detail())) {
                    onProgress.run();
                }
                start(rule, completion.get());
                return;
            }
        }
        for (RepairRule rule : rules) {
            Optional<RepairRule.Request> repair = rule.findRepair(snapshot);
            if (isDue(rule, repair)) {
                noteOnce(rule.policy(), repair.orElseThrow().step());
                start(rule, repair.orElseThrow());
                return;
            }
        }
    }

    private boolean isDue(RepairRule rule, Optional<RepairRule.Request> repair) {
        Duration delay = rule.policy().delay();
        boolean isDue = delay.isZero() ? repair.isPresent() : guardTimers.hasLasted(rule, repair.isPresent(), delay);
        repair.ifPresent(request -> LOG.debug(
                "Repair {} for step {}: guard matches, {}",
                rule.policy().kind(),
                request.step().id(),
                isDue ? "starting" : "waiting for the delay"));
        return isDue;
    }

    private void noteOnce(RepairRule.Policy policy, Step step) throws RecorderFault {
        if (policy.note() != null && noted.add(new TrackerKey(policy.kind(), step.id()))) {
            session.note(step, policy.note());
        }
    }

    private void start(RepairRule rule, RepairRule.Request request) throws ApplyFailure, RecorderFault {
        restartDelays();
        rule.beforeCall();
        latest = trackers.computeIfAbsent(
                new TrackerKey(rule.policy().kind(), request.step().id()),
                key -> CallTracker.forRepair(
                        session,
                        request.step(),
                        new CallTracker.RepairOrigin(key.kind(), rule.isBestEffort(), /* usesDriver= */ false)));
        latest.start(request.call());
    }
}
