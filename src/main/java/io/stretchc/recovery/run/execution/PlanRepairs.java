package io.stretchc.recovery.run.execution;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.ElapsedTimer;
import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.guard.SplitBrainGuard;
import io.stretchc.recovery.run.session.ApplySession;
import io.stretchc.recovery.run.session.StepWatchdog;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Watches for the defects that undo a finished step. */
public final class PlanRepairs {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    private final ApplySession session;
    private final SplitBrainGuard splitBrainGuard;

    /** Each defect has its own runner, so that a leader move never delays a rescue. */
    private final Map<Defect, RepairRunner> inBackground = new LinkedHashMap<>();

    public PlanRepairs(ApplySession session, SplitBrainGuard splitBrainGuard) {
        this.session = session;
        this.splitBrainGuard = splitBrainGuard;
        for (Step step : session.plan().steps()) {
            for (Defect defect : session.defectsAt(Defect.Occasion.IN_BACKGROUND, step)) {
                inBackground.computeIfAbsent(
                        defect,
                        first -> new RepairRunner(session, WatchedStep.notRunning(session, step), List.of(first)));
            }
        }
    }

    /** Starts the repairs in the background that are due. It does not wait for their results. */
    public void repairInBackground(ClusterSnapshot snapshot) throws ApplyFailure, RecorderFault {
        for (RepairRunner runner : inBackground.values()) {
            runner.collectReply();
            runner.startDueRepair(snapshot);
        }
    }

    /** Makes the repairs that no further step may precede, and waits for their results. */
    public void repairBeforeLaterSteps() throws ApplyFailure, RecorderFault {
        splitBrainGuard.check(session.poller.latest(), session.progress);
        for (Step step : session.plan().steps()) {
            List<Defect> defects = session.defectsAt(Defect.Occasion.BEFORE_LATER_STEPS, step);
            if (!defects.isEmpty() && session.progress.isDone(step.id())) {
                repair(WatchedStep.notRunning(session, step), defects);
            }
        }
    }

    /** Polls until the repairs are finished, within the timeout of the step. */
    private void repair(WatchedStep undone, List<Defect> defects) throws ApplyFailure, RecorderFault {
        var runner = new RepairRunner(session, undone, defects);
        StepWatchdog watchdog = undone.watchdog();
        var sinceWaitReport = new ElapsedTimer(session.clock());
        ClusterSnapshot snapshot = session.poller.latest();
        if (runner.isNeeded(snapshot)) {
            stopIfRemovalLacksQuorum(undone.step(), snapshot);
        }
        while (runner.isNeeded(snapshot)) {
            repairInBackground(snapshot);
            runner.startDueRepair(snapshot);
            watchdog.check(snapshot, runner.status());
            if (sinceWaitReport.exceeds(Engine.WAIT_REPORT_INTERVAL)) {
                sinceWaitReport.restart();
                session.reportWait(watchdog.describeWait(snapshot, runner.status()) + " ("
                        + watchdog.describeTimeLeft(runner.status()) + ")");
            }
            session.poller.sleep(POLL_INTERVAL);
            snapshot = session.poller.observe();
            splitBrainGuard.check(snapshot, session.progress);
            runner.collectReply();
        }
    }

    private void stopIfRemovalLacksQuorum(Step undone, ClusterSnapshot snapshot) throws ApplyFailure {
        Peer peer = undone.action().removedMetaPeer();
        boolean canRescue =
                session.plan().steps().stream().anyMatch(step -> step.action().is(Trait.EXPIRES));
        if (peer != null && !canRescue && new MetaLeaderElected().isViolated(snapshot)) {
            throw ApplyFailure.stopped(
                    Reason.REMOVED_SERVER_REJOINED, """
                    server %s rejoined the meta group after this plan removed it

                    The meta group has no quorum, so the server cannot be removed again.

                    Create a new plan. It continues from the current state.""", Messages.quote(peer.name() == null ? peer.id() : peer.name()));
        }
    }
}
