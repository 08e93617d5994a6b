package io.stretchc.recovery.repair;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** What a {@link Detector} can know about the run, besides its snapshots. */
public interface RepairSite {
    Plan plan();

    ResolvedTopology topology();

    /** Returns what the journal has of this run and the earlier ones. */
    Progress progress();

    /** Returns the step at which the defect is watched for. In the background, it is the first that it applies to. */
    Step step();

    /** Returns the stream of the step, which must have one. */
    default StreamId stream() {
        return Objects.requireNonNull(step().action().stream());
    }

    /** Returns whether the step has made its own call in this run. */
    boolean hasStepCalled();

    List<Condition> unmetPreconditions(ClusterSnapshot snapshot);

    boolean postconditionsHold(ClusterSnapshot snapshot);

    /** Returns the time since the step began in this run. */
    Duration elapsed();

    /** Gives the step its full timeout again, because a repair has brought its end nearer. */
    void restartTimeout();

    /** Does the same for all running steps. */
    void restartAllTimeouts();

    /** Returns whether one of these conditions keeps a running step from its call, or the verification from passing. */
    boolean blocksRunningStep(List<Condition> conditions, ClusterSnapshot snapshot);

    /** Returns the first unfinished step of each sequence of steps that is running. */
    List<Step> runningSteps();

    /** Returns whether the detector of any defect at this step {@linkplain Detector#isReshaping reshapes} the stream. */
    boolean isBeingReshaped(StreamId stream, ClusterSnapshot snapshot);

    /** Returns the servers that the plan gives up, except for names under which stand-ins run. */
    Set<ServerName> permanentlyLostServers();

    /** Records the value of a condition of this detector, and returns whether it has been true for longer than the duration. */
    boolean hasLasted(Object key, boolean isTrue, Duration duration);

    Stopwatch startStopwatch();

    /** Returns the time since the observation of the latest snapshot began. */
    Duration snapshotAge();

    /** Prints a warning for the operator. */
    void warn(String text);

    Probes probes();
}
