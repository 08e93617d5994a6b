package io.stretchc.recovery.run.session;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.risk.MemoryLosses;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.guard.GrowthGuard;
import io.stretchc.recovery.run.guard.ReplicaGuard;
import io.stretchc.recovery.run.guard.RescaleGuard;
import io.stretchc.recovery.simulate.RepairCheck;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks that precede every call that changes the cluster, whether a step, a repair or a rollback makes it. */
public record CallGuard(ApplySession session) {
    /** Whether a call may be made. Only the guard creates one, and whatever makes a call requires one that permits it. */
    public static final class Verdict {
        private final Optional<String> objection;

        private Verdict(Optional<String> objection) {
            this.objection = objection;
        }

        /** Returns why the call must not be made now, as a clause; empty if it may. */
        public Optional<String> objection() {
            return objection;
        }

        public void requirePermission() {
            if (objection.isPresent()) {
                throw new IllegalStateException("the guard objects to this call: " + objection.get());
            }
        }
    }

    /**
     * Checks a call whose preconditions hold.
     *
     * @param isRetry whether the step has made its call before in this run, or this call only completes its result
     * @return an objection if something is not known yet
     * @throws ApplyFailure if the call must not be made
     */
    public Verdict check(Step step, boolean isRetry, StepWatchdog watchdog, ClusterSnapshot snapshot)
            throws ApplyFailure, QueryFault, RecorderFault {
        Optional<String> undecided =
                isRetry ? Optional.empty() : checkReplicas(session.replicaGuard, step, watchdog, snapshot);
        return new Verdict(undecided.isPresent() ? undecided : checkLimits(step, isRetry, watchdog, snapshot));
    }

    private Optional<String> checkReplicas(
            ReplicaGuard guard, Step step, StepWatchdog watchdog, ClusterSnapshot snapshot) throws ApplyFailure {
        ComparedGaps gaps = compareGaps(guard, step, snapshot);
        watchdog.allowForListings(gaps);
        if (!gaps.pending().isEmpty()) {
            return describeUndecided(gaps.pending());
        }
        guard.check(step, gaps.snapshot());
        return describeUndecided(guard.findUndecided(step, gaps.snapshot()));
    }

    private ComparedGaps compareGaps(ReplicaGuard guard, Step step, ClusterSnapshot snapshot) {
        return ComparedGaps.of(session.setup.cluster(), snapshot, guard.findGapsToCompare(step, snapshot));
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

    /**
     * Checks the rollback of a server, which repeats the restart or reload of its step. The replicas of a harmed server
     * are expected to differ, and it can be why the cluster does not respond, so neither is an objection.
     */
    public Verdict checkRollback(Step step, ServerName server) {
        Optional<ClusterSnapshot> withServer = session.poller
                .tryToObserve()
                .filter(snapshot ->
                        snapshot.server(server).isPresent() && snapshot.voters().size() > 1);
        return new Verdict(withServer
                .filter(snapshot -> !step.action().restartedServers().isEmpty())
                .flatMap(snapshot -> findObjectionToSecondRestart(step, snapshot))
                .or(this::describeOtherRun));
    }

    /** The first restart was safe while the other servers ran, and with the data that was in memory then. */
    private Optional<String> findObjectionToSecondRestart(Step step, ClusterSnapshot snapshot) {
        List<ServerName> down = step.before().stream()
                .flatMap(condition -> condition.reachableServers().stream())
                .filter(other -> snapshot.server(other).isEmpty())
                .distinct()
                .toList();
        if (!down.isEmpty()) {
            return Optional.of(Messages.format("another restart is unsafe while %s [is|are] down", down));
        }
        List<StreamId> emptied = findEmptiedStreams(step.action(), snapshot)
                .map(LossEntry::id)
                .filter(stream -> !session.approvalGuard.allowsEmptyingAgain(stream))
                .toList();
        return emptied.isEmpty()
                ? Optional.empty()
                : Optional.of(Messages.format("another restart would empty %s, which the plan does not show", emptied));
    }

    private Optional<String> describeOtherRun() {
        try {
            session.poller.checkLock();
            return Optional.empty();
        } catch (ApplyFailure e) {
            return e.hasReason(ApplyFailure.Reason.LOCK_HELD) ? Optional.of(e.summary()) : Optional.empty();
        }
    }

    /** Stops if another run holds the lock too. Each side of a network partition has its own lock until it heals. */
    public static void checkLock(Cluster cluster) throws ApplyFailure {
        Optional<String> otherRun;
        try {
            otherRun = cluster.otherRun();
        } catch (QueryFault e) {
            throw ApplyFailure.stopped(ApplyFailure.Reason.LOCK_UNKNOWN, """
                    %s

                    Apply stopped before its next change. Fix the cause, then run this command again to resume.""", e.getMessage());
        }
        if (otherRun.isPresent()) {
            throw ApplyFailure.refused(ApplyFailure.Reason.LOCK_HELD, """
                    another apply holds the cluster lock

                    Apply stopped before its next change. Lock holder: %s.

                    Wait until the other apply has finished, then run this command again.""", Messages.sanitizeSentence(otherRun.get()));
        }
    }

    private static Stream<LossEntry> findEmptiedStreams(Action action, ClusterSnapshot snapshot) {
        return MemoryLosses.of(action, snapshot).streams().stream().filter(loss -> loss.messages() > 0);
    }

    public Optional<String> describeUncomparedReplicas(Step step, ClusterSnapshot snapshot) {
        return describeUndecided(session.replicaGuard.findUndecided(step, snapshot))
                .or(() -> compareGaps(session.replicaGuard, step, snapshot).failure());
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

    /** Checks each action of a remedy as if it were a step of the plan, and then simulates them. */
    public Verdict checkRepair(Repair remedy, Step stalled, StepWatchdog watchdog, ClusterSnapshot snapshot)
            throws RecorderFault {
        for (Step repair : remedy.steps(stalled)) {
            Optional<String> objection = findObjection(repair, stalled, watchdog, snapshot);
            if (objection.isPresent()) {
                return new Verdict(objection);
            }
        }
        return new Verdict(
                RepairCheck.simulate(session.plan(), session.setup.topology(), snapshot, remedy.simulatedSteps(stalled))
                        .violation()
                        .map(violation -> "in a simulation, " + violation.sentence()));
    }

    private Optional<String> findObjection(Step repair, Step stalled, StepWatchdog watchdog, ClusterSnapshot snapshot)
            throws RecorderFault {
        // No approval covers the messages that a process has received since the planned restart.
        List<StreamId> emptied =
                findEmptiedStreams(repair.action(), snapshot).map(LossEntry::id).toList();
        if (!emptied.isEmpty()) {
            return Optional.of(Messages.format("that would empty %s", emptied));
        }
        if (mayMeetFormerTags(repair.action())) {
            return Optional.of("the meta leader may not know the new tags of a server yet");
        }
        try {
            Optional<String> unsafeScaling = new RescaleGuard(
                            session.setup.cluster(),
                            session.setup.topology().backbone().access().operator() != null,
                            session.permanentlyLostServers(),
                            session.plan().consumers(),
                            session.consumerRepairs::originalReplicas)
                    .findObjection(repair.action(), snapshot);
            if (unsafeScaling.isPresent()) {
                return unsafeScaling;
            }
            Optional<String> undecided =
                    checkReplicas(session.replicaGuard.forRepairAt(stalled), repair, watchdog, snapshot);
            return undecided.isPresent() ? undecided : checkLimits(repair, /* isRetry= */ false, watchdog, snapshot);
        } catch (ApplyFailure | QueryFault e) {
            return e.getMessage().lines().findFirst();
        }
    }
}
