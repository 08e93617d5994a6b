package io.stretchc.recovery.run.execution;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Probes;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.repair.Stopwatch;
import io.stretchc.recovery.run.ConditionTimer;
import io.stretchc.recovery.run.ElapsedTimer;
import io.stretchc.recovery.run.session.ApplySession;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;

/** Shows the run to one detector. */
final class RunningSite implements RepairSite {
    private final ApplySession session;
    private final WatchedStep watched;
    private final BiPredicate<StreamId, ClusterSnapshot> isReshapedByOther;
    private final ConditionTimer timers;

    RunningSite(ApplySession session, WatchedStep watched, BiPredicate<StreamId, ClusterSnapshot> isReshapedByOther) {
        this.session = session;
        this.watched = watched;
        this.isReshapedByOther = isReshapedByOther;
        this.timers = new ConditionTimer(session.clock());
    }

    @Override
    public Plan plan() {
        return session.plan();
    }

    @Override
    public ResolvedTopology topology() {
        return session.setup.topology();
    }

    @Override
    public Progress progress() {
        return session.progress;
    }

    @Override
    public Step step() {
        return watched.step();
    }

    @Override
    public boolean hasStepCalled() {
        return watched.hasCalled().getAsBoolean();
    }

    @Override
    public List<Condition> unmetPreconditions(ClusterSnapshot snapshot) {
        return watched.conditions().unmetPreconditions(snapshot);
    }

    @Override
    public boolean postconditionsHold(ClusterSnapshot snapshot) {
        return watched.conditions().postconditionsHold(snapshot);
    }

    @Override
    public Duration elapsed() {
        return watched.watchdog().elapsed();
    }

    @Override
    public void restartTimeout() {
        watched.watchdog().restartTimeout();
    }

    @Override
    public void restartAllTimeouts() {
        session.timeoutRestarts++;
    }

    @Override
    public boolean blocksRunningStep(List<Condition> conditions, ClusterSnapshot snapshot) {
        return session.runningChains().stream().anyMatch(chain -> chain.isBlockedBy(conditions, snapshot));
    }

    @Override
    public List<Step> runningSteps() {
        return session.runningChains().stream()
                .flatMap(chain -> chain.steps().stream()
                        .filter(step -> !session.progress.isDone(step.id()))
                        .limit(1))
                .toList();
    }

    @Override
    public boolean isBeingReshaped(StreamId stream, ClusterSnapshot snapshot) {
        return isReshapedByOther.test(stream, snapshot);
    }

    @Override
    public Set<ServerName> permanentlyLostServers() {
        return session.permanentlyLostServers();
    }

    @Override
    public boolean hasLasted(Object key, boolean isTrue, Duration duration) {
        return timers.hasLasted(key, isTrue, duration);
    }

    @Override
    public Stopwatch startStopwatch() {
        return new ElapsedTimer(session.clock());
    }

    @Override
    public Duration snapshotAge() {
        return Duration.ofNanos(session.clock().nanos() - session.lastObservationStartNanos);
    }

    @Override
    public void warn(String text) {
        session.say("  Warning: " + text);
    }

    @Override
    public Probes probes() {
        return session.probes;
    }
}
