package io.stretchc.recovery.run.session;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.risk.MemoryLosses;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.guard.GrowthGuard;
import io.stretchc.recovery.run.guard.ReplicaGuard;
import io.stretchc.recovery.simulate.RepairCheck;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ByHand;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The checks that precede every call to the cluster or the driver, whether a step or a repair makes it. */
public record CallGuard(ApplySession session) {
    /**
     * Checks a call whose preconditions hold.
     *
     * @param isRetry whether the step has made its call before in this run
     * @return what is not known yet, as a clause; empty if the call may be made
     * @throws ApplyFailure if the call must not be made
     */
    public Optional<String> check(Step step, boolean isRetry, StepWatchdog watchdog, ClusterSnapshot snapshot)
            throws ApplyFailure, QueryFault, RecorderFault {
        Optional<String> undecided = isRetry ? Optional.empty() : checkReplicas(session.replicaGuard, step, snapshot);
        return undecided.isPresent() ? undecided : checkLimits(step, isRetry, watchdog, snapshot);
    }

    private static Optional<String> checkReplicas(ReplicaGuard guard, Step step, ClusterSnapshot snapshot)
            throws ApplyFailure {
        guard.check(step, snapshot);
        return describeUndecided(guard.findUndecided(step, snapshot));
    }

    private Optional<String> checkLimits(Step step, boolean isRetry, StepWatchdog watchdog, ClusterSnapshot snapshot)
            throws ApplyFailure, QueryFault, RecorderFault {
        if (!session.approvalGuard.permitsCall(step, isRetry, watchdog, snapshot)) {
            return Optional.of("the approval may not cover the data at risk");
        }
        session.loadGuard().stopIfRejected(step, snapshot);
        GrowthGuard.stopIfUnsafe(step, snapshot);
        return Optional.empty();
    }

    public Optional<String> describeUncomparedReplicas(Step step, ClusterSnapshot snapshot) {
        return describeUndecided(session.replicaGuard.findUndecided(step, snapshot));
    }

    private static Optional<String> describeUndecided(List<StreamId> undecided) {
        return undecided.isEmpty()
                ? Optional.empty()
                : Optional.of(Messages.format("the replicas of %s are not known to match", undecided));
    }

    /** The driver places no replicas, so the steps that change the tags of further servers need not wait. */
    public boolean mayMeetFormerTags(Action action) {
        return session.tagPropagation.isUnderWay() && !action.is(Trait.NEEDS_DRIVER);
    }

    /**
     * Checks each action of a remedy as if it were a step of the plan, and then simulates them.
     *
     * @return why the remedy must not run now, as a clause; empty if it may
     */
    public Optional<String> findObjection(Repair remedy, Step stalled, StepWatchdog watchdog, ClusterSnapshot snapshot)
            throws RecorderFault {
        for (Action action : remedy.actions()) {
            Optional<String> objection = findObjection(asStep(action, remedy, stalled), stalled, watchdog, snapshot);
            if (objection.isPresent()) {
                return objection;
            }
        }
        List<Step> simulated = remedy.actions().stream()
                .flatMap(action -> action.simulatedActions().stream())
                .map(action -> asStep(action, remedy, stalled))
                .toList();
        return RepairCheck.findViolation(session.plan(), session.setup.topology(), snapshot, simulated)
                .map(violation -> "in a simulation, " + violation.sentence());
    }

    private Optional<String> findObjection(Step repair, Step stalled, StepWatchdog watchdog, ClusterSnapshot snapshot)
            throws RecorderFault {
        // No approval covers the messages that a process has received since the planned restart.
        List<StreamId> emptied = MemoryLosses.of(repair.action(), snapshot).streams().stream()
                .filter(loss -> loss.messages() > 0)
                .map(LossEntry::id)
                .toList();
        if (!emptied.isEmpty()) {
            return Optional.of(Messages.format("that would empty %s", emptied));
        }
        if (mayMeetFormerTags(repair.action())) {
            return Optional.of("the meta leader may not know the new tags of a server yet");
        }
        try {
            Optional<String> undecided = checkReplicas(session.replicaGuard.forRepairAt(stalled), repair, snapshot);
            return undecided.isPresent() ? undecided : checkLimits(repair, /* isRetry= */ false, watchdog, snapshot);
        } catch (ApplyFailure | QueryFault e) {
            return e.getMessage().lines().findFirst();
        }
    }

    private static Step asStep(Action action, Repair remedy, Step stalled) {
        return new Step(
                new StepId("repair-of-" + stalled.id()),
                action,
                List.of(),
                List.of(),
                stalled.within(),
                stalled.risk(),
                stalled.undo(),
                new ByHand(Collections.nCopies(action.commands().size(), "nats"), ""),
                remedy.cause());
    }
}
