package io.stretchc.recovery.run.session;

import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.ConditionTimer;
import io.stretchc.recovery.run.ElapsedTimer;
import io.stretchc.recovery.run.PlanGoal;
import io.stretchc.recovery.run.StepLabels;
import io.stretchc.recovery.run.watch.ReplicationProgress;
import io.stretchc.recovery.run.watch.WaitProgress;
import io.stretchc.recovery.steps.ReplicationTimeout;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Stops the run when a step has made no progress for too long, or waits for something that can no longer happen. */
public final class StepWatchdog {
    /** How long a server that the step needs, and does not itself restart, may be unreachable. */
    private static final Duration UNREACHABLE_SERVER_TIMEOUT = Duration.ofMinutes(1);

    /** How long a step waits before it checks whether somebody else has removed a required server. */
    private static final Duration REMOVED_SERVER_CHECK_DELAY = Duration.ofSeconds(5);

    /**
     * How long a dead end must last before it stops the run. A replica can briefly be ahead of its leader while
     * messages arrive, or have fewer messages than before while its server starts.
     */
    private static final Duration DEAD_END_GRACE_PERIOD = Duration.ofSeconds(15);

    private enum Symptom {
        DEAD_END,
        UNREACHABLE_SERVER
    }

    /** A state that waiting does not change, with its explanation and remedy. */
    private record DeadEnd(Reason reason, String text) {}

    private final ApplySession session;
    private final Step step;
    private final StepConditions conditions;
    private final ReloadVerifier reloadVerifier;
    private final WaitMessages messages;
    private final Function<ClusterSnapshot, Optional<String>> otherObstacle;
    private final ConditionTimer symptoms;
    private final ElapsedTimer sinceBegin;
    private final ReplicationProgress replication = new ReplicationProgress();
    private final WaitProgress progress = new WaitProgress();
    private final Set<StreamId> listedStreams = new HashSet<>();
    private long timeoutStartNanos;
    private int seenTimeoutRestarts;

    /** Creates the watchdog of a step that only its conditions can hold up. */
    public StepWatchdog(ApplySession session, Step step, StepConditions conditions, ReloadVerifier reloadVerifier) {
        this(session, step, conditions, reloadVerifier, snapshot -> Optional.empty());
    }

    /** @param otherObstacle describes in a clause what holds up the step besides its conditions */
    public StepWatchdog(
            ApplySession session,
            Step step,
            StepConditions conditions,
            ReloadVerifier reloadVerifier,
            Function<ClusterSnapshot, Optional<String>> otherObstacle) {
        this.otherObstacle = otherObstacle;
        this.session = session;
        this.step = step;
        this.conditions = conditions;
        this.reloadVerifier = reloadVerifier;
        this.messages = new WaitMessages(session, step, conditions);
        this.symptoms = new ConditionTimer(session.clock());
        this.sinceBegin = new ElapsedTimer(session.clock());
        this.timeoutStartNanos = session.clock().nanos();
    }

    /** Returns the time since the step began in this run. */
    public Duration elapsed() {
        return sinceBegin.elapsed();
    }

    /** Gives the step its full timeout again, after a repair that brings its end nearer. */
    public void restartTimeout() {
        timeoutStartNanos = session.clock().nanos();
    }

    /** The first listing of a stream takes as long as its size requires, and has its own timeouts. */
    void allowForListings(ComparedGaps gaps) {
        if (gaps.awaitsFirstResult(listedStreams)) {
            restartTimeout();
        }
        listedStreams.addAll(gaps.finished());
    }

    /** Checks a step that is not done after this snapshot, and throws if it should stop waiting. */
    public void check(ClusterSnapshot snapshot, CallStatus calls) throws ApplyFailure {
        checkObstacles(snapshot, calls);
        replication.observe(
                snapshot,
                conditions.findAwaitedStreams(snapshot),
                session.clock().nanos());
        if (progress.observe(conditions.awaited(snapshot, calls), snapshot)
                || isWatchedByDriver(calls)
                || isSavingStream()
                || seenTimeoutRestarts != session.timeoutRestarts) {
            restartTimeout();
        }
        seenTimeoutRestarts = session.timeoutRestarts;
        if (hasTimedOut() && !isCopyingStores(calls)) {
            String obstacle = otherObstacle
                    .apply(snapshot)
                    .map(clause -> "\n\nLikely cause: " + clause + ".")
                    .orElse("");
            throw ApplyFailure.stopped(
                    Reason.STEP_TIMED_OUT, "%s%s", messages.describeTimeout(snapshot, calls, elapsed()), obstacle);
        }
    }

    /** Throws if the step waits for something that can no longer happen. Does not check the timeout. */
    public void checkObstacles(ClusterSnapshot snapshot, CallStatus calls) throws ApplyFailure {
        stopIfEmptied(snapshot);
        checkRemovedServers(snapshot);
        checkDeadEnds(snapshot, calls);
        checkUnreachableServers(snapshot);
    }

    public boolean hasTimedOut() {
        return timeLeft().isZero();
    }

    /** Describes what the step waits for. */
    public String describeWait(ClusterSnapshot snapshot, CallStatus calls) {
        return findIneffectiveReload(snapshot).orElseGet(() -> messages.describeWait(snapshot, calls, elapsed()));
    }

    /** Describes how long the wait may still take. */
    public String describeTimeLeft(CallStatus calls) {
        if (isCopyingStores(calls)) {
            return "no timeout while stores are copied";
        }
        if (isWatchedByDriver(calls)) {
            return "no timeout while the driver makes progress";
        }
        return "timeout in " + timeLeft().toSeconds() + " s";
    }

    /** Describes the bytes, the rate and the remaining time of a copy to new replicas; empty if there is none. */
    public Optional<String> describeReplication() {
        return replication.describeRemaining();
    }

    /** The timeout restarts whenever an awaited replica makes progress, so a stream of any size can finish. */
    private Duration timeLeft() {
        long startNanos = Math.max(timeoutStartNanos, replication.lastProgressNanos());
        Duration left = timeout().minusNanos(session.clock().nanos() - startNanos);
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** The plan sizes a wait for replicas by the stream's bytes, but a stalled transfer ends that wait sooner. */
    private Duration timeout() {
        return step.action().awaitsReplication() && step.within().compareTo(ReplicationTimeout.STALL) > 0
                ? ReplicationTimeout.STALL
                : step.within();
    }

    /** Copying takes as long as the size of the stores requires, so it has no timeout. */
    private boolean isCopyingStores(CallStatus calls) {
        return !step.action().serversToCopy().isEmpty() && calls.isInFlight();
    }

    /** A failover goes on for the other streams. */
    private void stopIfEmptied(ClusterSnapshot snapshot) throws ApplyFailure {
        StreamId stream = step.action().stream();
        String loss = stream == null
                ? null
                : session.setup.safetyCopies().findEmptied(stream, snapshot).orElse(null);
        if (loss != null && !PlanGoal.of(session.plan()).isFailover()) {
            throw ApplyFailure.stopped(
                    Reason.REQUIRED_REPLICA_LOST, "stream `%s` has been emptied\n\n%s", stream, loss);
        }
    }

    private boolean isSavingStream() {
        StreamId stream = step.action().stream();
        return stream != null && session.setup.safetyCopies().isSaving(stream);
    }

    /** Such a driver has its own deadlines, and must get to roll the server back. */
    private boolean isWatchedByDriver(CallStatus calls) {
        return calls.isInFlight()
                && step.action().is(Trait.NEEDS_DRIVER)
                && session.setup.driver().mayRollBack();
    }

    private void checkRemovedServers(ClusterSnapshot snapshot) throws ApplyFailure {
        if (!sinceBegin.exceeds(REMOVED_SERVER_CHECK_DELAY)) {
            return;
        }
        List<ServerName> removed = session.findServersRemovedByOthers(snapshot);
        if (!removed.isEmpty()) {
            throw ApplyFailure.stopped(Reason.REQUIRED_SERVER_REMOVED, """
                    step %s cannot complete

                    The plan needs %s, but [that server is|those servers are] unreachable and no longer in the
                    meta group. [It was|They were] removed or replaced outside this plan.

                    Create a new plan. It continues from the current state.""", StepLabels.idAndTitle(step), removed);
        }
    }

    private void checkDeadEnds(ClusterSnapshot snapshot, CallStatus calls) throws ApplyFailure {
        Optional<DeadEnd> deadEnd = findLeaderBehindReplica(snapshot)
                .or(() -> calls.hasCalled() ? Optional.empty() : findLostReplica(snapshot))
                .or(() -> findIneffectiveReload(snapshot)
                        .map(text -> new DeadEnd(
                                Reason.RELOAD_INEFFECTIVE,
                                text + "\n\nThen run this command again to retry the step.")));
        if (symptoms.hasLasted(Symptom.DEAD_END, deadEnd.isPresent(), DEAD_END_GRACE_PERIOD)) {
            DeadEnd found = deadEnd.orElseThrow();
            throw ApplyFailure.stopped(
                    found.reason(), "step %s cannot complete\n\n%s", StepLabels.idAndTitle(step), found.text());
        }
    }

    /** A replica that has messages which its leader lacks never becomes current. */
    private Optional<DeadEnd> findLeaderBehindReplica(ClusterSnapshot snapshot) {
        StreamId stream = step.action().stream();
        if (stream == null || !step.action().is(WAITS)) {
            return Optional.empty();
        }
        return stream.in(snapshot)
                .flatMap(StreamState::findReplicaAheadOfLeader)
                .map(replica -> Messages.format("""
                    Messages are at risk: the leader of stream `%s` lacks messages that the replica on server `%s`
                    has. A leader never fetches messages from a follower.

                    Create and apply the plan that repairs the stream. Then run this command again to
                    resume.""", stream.path(), replica.server()))
                .map(text -> new DeadEnd(Reason.LEADER_BEHIND_REPLICA, text));
    }

    /** A replica that a precondition relies on is gone if its server has lost its disk since the plan was created. */
    private Optional<DeadEnd> findLostReplica(ClusterSnapshot snapshot) {
        return conditions.unmetPreconditions(snapshot).stream()
                .filter(condition -> condition.isUnsatisfiable(snapshot))
                .findFirst()
                .map(condition -> Messages.format("""
                    A replica has lost messages since the plan was created, and its stream has no leader to
                    replicate them again. Unmet precondition: %s.

                    Create a new plan. It uses the remaining replicas.""", condition.describe()))
                .map(text -> new DeadEnd(Reason.REQUIRED_REPLICA_LOST, text));
    }

    /** A server that has loaded its old file again does not get the new settings by waiting. */
    private Optional<String> findIneffectiveReload(ClusterSnapshot snapshot) {
        reloadVerifier.observe(snapshot);
        boolean isUnfinished = reloadVerifier.runsOldConfiguration() || !conditions.postconditionsHold(snapshot);
        return isUnfinished ? reloadVerifier.describeIneffectiveReload() : Optional.empty();
    }

    /** Only the operator can bring back a server that a precondition needs and that the step does not restart. */
    private void checkUnreachableServers(ClusterSnapshot snapshot) throws ApplyFailure {
        List<ServerName> unreachable = step.before().stream()
                .flatMap(condition -> condition.reachableServers().stream())
                .filter(server -> snapshot.server(server).isEmpty()
                        && !step.action().restartedServers().contains(server))
                .distinct()
                .toList();
        if (symptoms.hasLasted(Symptom.UNREACHABLE_SERVER, !unreachable.isEmpty(), UNREACHABLE_SERVER_TIMEOUT)) {
            throw ApplyFailure.stopped(
                    Reason.REQUIRED_SERVER_UNREACHABLE,
                    """
                    %s became unreachable while the plan was being applied

                    Step %s cannot continue.

                    Start %s, then run this command again to resume. If that is not possible, `stretchc status`
                    shows the next step.""",
                    StepLabels.servers(unreachable),
                    StepLabels.idAndTitle(step),
                    unreachable);
        }
    }
}
