package io.stretchc.recovery.run;

import static io.stretchc.recovery.steps.Trait.CHECKS_REACHABILITY;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.defects.Defects;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.execution.PlanRepairs;
import io.stretchc.recovery.run.execution.StepChain;
import io.stretchc.recovery.run.execution.StepExecution;
import io.stretchc.recovery.run.guard.SplitBrainGuard;
import io.stretchc.recovery.run.resume.ObservedProgress;
import io.stretchc.recovery.run.schedule.ChainQueue;
import io.stretchc.recovery.run.schedule.OverheadMeter;
import io.stretchc.recovery.run.schedule.ParallelGroup;
import io.stretchc.recovery.run.session.ApplySession;
import io.stretchc.recovery.run.session.ClusterPoller;
import io.stretchc.recovery.run.watch.CopyVerification;
import io.stretchc.recovery.run.watch.HaltWatch;
import io.stretchc.recovery.run.watch.WriteAvailability;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a plan to a live cluster. A step is done when its result is observed, not when its call returns.
 *
 * <ol>
 *   <li><b>Select the steps.</b> Skip those that the journal records as done, and those after the step to pause at. The
 *       preflight check and the final verification run again in every run.
 *   <li><b>Group them.</b> {@link ParallelGroup} puts the steps of different streams into chains that may run at the
 *       same time. Groups run one after the other.
 *   <li><b>Before each group,</b> remove again any server that rejoined the meta group after its removal ({@link PlanRepairs}).
 *   <li><b>Poll until the group is done.</b> In each round:
 *       <ol>
 *         <li>Take a snapshot ({@link ClusterPoller}), and stop at any sign of split-brain ({@link SplitBrainGuard}).
 *         <li>Repeat finished steps whose effect has lapsed: a quorum rescue or a leader move.
 *         <li>Start waiting chains, the most urgent first, within the limits ({@link ChainQueue}).
 *         <li>Advance the current step of each running chain ({@link StepExecution}). The step finishes, starts a
 *             repair ({@code RepairRunner}), makes its call, waits, or stops the run. The locks are checked before
 *             each call.
 *         <li>In a failover, announce once that writes are accepted again ({@link WriteAvailability}).
 *         <li>Sleep until a call returns or the poll interval ends.
 *       </ol>
 *   <li><b>Finish.</b> Write {@link Entry.Finished} with the invariants that are still violated.
 * </ol>
 *
 * <p><b>Resuming.</b> A run can be killed at any point. Every call is in the journal before it is made, and the next
 * run gets that journal as its {@link Progress}. It follows the same algorithm: an unfinished step begins again, is
 * done at once if its postconditions hold, and otherwise repeats its call, so every call must be safe to repeat. A
 * half-done repair is completed first. If the journal is lost, {@link ObservedProgress} reconstructs one from the
 * cluster.
 *
 * <p><b>Threads.</b> All decisions are made on the thread that calls {@link #run}. Only calls run on the executor.
 */
public final class Engine {
    private static final Logger LOG = LoggerFactory.getLogger(Engine.class);

    /** The poll interval after a round with progress. It grows by half with each round without. */
    private static final Duration INITIAL_POLL_INTERVAL = Duration.ofMillis(20);

    /** The poll interval grows to the time that a snapshot takes, within these bounds. */
    private static final Duration MIN_IDLE_POLL_INTERVAL = Duration.ofMillis(30);

    private static final Duration MAX_IDLE_POLL_INTERVAL = Duration.ofMillis(300);
    private static final Duration REPLY_CHECK_INTERVAL = Duration.ofMillis(5);
    /** How often the operator is told what the run is waiting for. */
    public static final Duration WAIT_REPORT_INTERVAL = Duration.ofSeconds(2);

    /** If more chains than this fail, the cause is probably not in their streams, and no others should start. */
    private static final int MAX_CHAINS_SET_ASIDE = 3;

    private final Setup setup;
    private final ElapsedTimer sinceStart;
    private final ApplySession session;
    private final SplitBrainGuard splitBrainGuard;
    private final ClusterPoller poller;
    /** Is shared with {@link ApplySession#runningChains}. */
    private final List<StepChain> running = new ArrayList<>();

    /** The failures of the chains that are set aside. The first ends the run once the others of its group are done. */
    private final List<ApplyFailure> setAside = new ArrayList<>();

    private final PlanRepairs planRepairs;
    private Duration pollingOverhead = Duration.ZERO;
    private @Nullable WriteAvailability writeAvailability;

    /**
     * The plan, the collaborators and the limits of a run.
     *
     * @param recorder writes the journal
     * @param clock the source of time
     * @param listener receives the progress messages for the operator
     * @param endCheck verifies the cluster at the end of the plan, and the configurations of servers
     * @param maxConcurrentMoves how many streams may move at the same time
     * @param maxMovingBytes the maximum total size of the streams that move at the same time; a larger stream moves alone.
     *     Streams that do not accept writes do not count, because clients cannot use them until they have moved
     * @param maxRecoveringGroups streams that do not accept writes may exceed {@code maxConcurrentMoves} while the moving
     *     streams and their consumers are at most this many, and fit into {@code maxMovingBytes}
     * @param safetyCopies saves a stream with one replica before it gets a second peer
     */
    public record Setup(
            Plan plan,
            ResolvedTopology topology,
            Cluster cluster,
            Driver driver,
            Recorder recorder,
            Clock clock,
            ProgressListener listener,
            EndCheck endCheck,
            Consent consent,
            int maxConcurrentMoves,
            long maxMovingBytes,
            int maxRecoveringGroups,
            SafetyCopies safetyCopies) {
        /** Creates a setup with the same limit for all moves, and without safety copies. */
        public Setup(
                Plan plan,
                ResolvedTopology topology,
                Cluster cluster,
                Driver driver,
                Recorder recorder,
                Clock clock,
                ProgressListener listener,
                EndCheck endCheck,
                Consent consent,
                int maxConcurrentMoves,
                long maxMovingBytes) {
            this(
                    plan,
                    topology,
                    cluster,
                    driver,
                    recorder,
                    clock,
                    listener,
                    endCheck,
                    consent,
                    maxConcurrentMoves,
                    maxMovingBytes,
                    maxConcurrentMoves,
                    SafetyCopies.NONE);
        }

        /** Returns this setup for another plan. */
        public Setup withPlan(Plan other, EndCheck itsEndCheck) {
            return new Setup(
                    other,
                    topology,
                    cluster,
                    driver,
                    recorder,
                    clock,
                    listener,
                    itsEndCheck,
                    consent,
                    maxConcurrentMoves,
                    maxMovingBytes,
                    maxRecoveringGroups,
                    safetyCopies);
        }
    }

    /** The result of a run that did not fail. */
    public sealed interface End {
        /** All steps are done; {@code broken} has one sentence for each invariant that is still violated. */
        record Finished(List<String> broken) implements End {}

        /** The run paused after the requested step. */
        record Paused(StepId after) implements End {}
    }

    /**
     * Creates an engine for one run.
     *
     * @param progress the progress of earlier runs; the engine adds the entries of this run to it
     * @param threads the executor on which calls are made; each running chain can occupy a thread for seconds
     */
    public Engine(Setup setup, Progress progress, Executor threads) {
        this(setup, progress, threads, Defects.ALL);
    }

    /** Creates an engine that watches for these defects. */
    Engine(Setup setup, Progress progress, Executor threads, List<Defect> defects) {
        this(
                new ApplySession(
                        setup,
                        progress,
                        threads,
                        blocked -> false,
                        new CopyVerification(setup),
                        new HaltWatch(setup),
                        defects),
                new ElapsedTimer(setup.clock()));
    }

    /**
     * Creates an engine for one of the plans of a run.
     *
     * @param hasSuccessor tells whether another plan gets past a blocked step; the engine then stops
     * @param sinceStart the time since the run began
     */
    public Engine(
            Setup setup,
            Progress progress,
            Executor threads,
            Predicate<Step> hasSuccessor,
            ElapsedTimer sinceStart,
            CopyVerification copies,
            HaltWatch haltWatch) {
        this(new ApplySession(setup, progress, threads, hasSuccessor, copies, haltWatch, Defects.ALL), sinceStart);
    }

    private Engine(ApplySession session, ElapsedTimer sinceStart) {
        this.setup = session.setup;
        this.sinceStart = sinceStart;
        this.session = session;
        this.splitBrainGuard =
                new SplitBrainGuard(setup.plan(), setup.topology().backbone());
        this.poller = session.poller;
        session.shareRunningChains(running);
        this.planRepairs = new PlanRepairs(session, splitBrainGuard);
    }

    /**
     * Applies the plan.
     *
     * @param pauseAfter the step to pause after; null, or an id that the plan lacks, runs it to the end
     * @throws ApplyFailure if the run cannot continue; the message says whether to resume or to create a new plan
     */
    public End run(@Nullable StepId pauseAfter) throws ApplyFailure, RecorderFault {
        return run(pauseAfter, ConsumerOrder.WITH_THEIR_STREAM);
    }

    /** Applies a whole plan in which no step on a consumer depends on its stream's steps, or on another consumer's. */
    public End runWithIndependentConsumers() throws ApplyFailure, RecorderFault {
        return run(null, ConsumerOrder.INDEPENDENT);
    }

    /** Whether the steps on the consumers of one stream run one after the other. */
    public enum ConsumerOrder {
        WITH_THEIR_STREAM,
        INDEPENDENT
    }

    private End run(@Nullable StepId pauseAfter, ConsumerOrder consumerOrder) throws ApplyFailure, RecorderFault {

        List<Step> selected = stepsUpTo(pauseAfter);
        List<Step> pending = selected.stream()
                .filter(step -> !session.progress.isDone(step.id()) || isRepeatedInEveryRun(step.action()))
                .toList();
        LOG.debug("Running {} of {} steps", pending.size(), setup.plan().steps().size());
        try {
            for (ParallelGroup group : ParallelGroup.partition(pending, consumerOrder)) {
                planRepairs.repairBeforeLaterSteps();
                runGroup(group);
            }
        } catch (ApplyFailure e) {
            throw e.withMessage(setup.plan().withAccountNames(e.getMessage()));
        } finally {
            session.flushReports();
        }
        if (selected.size() < setup.plan().steps().size()) {
            return new End.Paused(selected.get(selected.size() - 1).id());
        }
        session.write(new Entry.Finished(
                session.clock().now(),
                sinceStart.elapsed().toMillis(),
                pollingOverhead.toMillis(),
                session.brokenInvariants));
        return new End.Finished(session.brokenInvariants);
    }

    /** Waits until the calls of a run that has stopped have returned, so that the next snapshot shows their effects. */
    public void awaitCallsInFlight() throws ApplyFailure {
        while (session.hasCallsInFlight()) {
            poller.sleep(REPLY_CHECK_INTERVAL);
        }
    }

    /** Returns the steps up to and including the given one; all of them if the plan does not have it. */
    private List<Step> stepsUpTo(@Nullable StepId last) {
        List<Step> steps = setup.plan().steps();
        for (int i = 0; i < steps.size(); i++) {
            if (steps.get(i).id().equals(last)) {
                return steps.subList(0, i + 1);
            }
        }
        return steps;
    }

    /**
     * Servers may have come or gone since the last run, so the preflight check is repeated. So is the verification: its
     * findings are journaled only with {@link Entry.Finished}, which an interrupted run did not write.
     */
    private static boolean isRepeatedInEveryRun(Action action) {
        return action.is(CHECKS_REACHABILITY) || action.completionEvidence() == Action.CompletionEvidence.INVARIANTS;
    }

    /** Polls until all chains of the group are done. The first round reuses the latest snapshot. */
    private void runGroup(ParallelGroup group) throws ApplyFailure, RecorderFault {
        var waiting = new ChainQueue(setup, group, poller.latest());
        var overhead = new OverheadMeter<StepChain>();
        var sinceGroupStart = new ElapsedTimer(session.clock());
        var sinceWaitReport = new ElapsedTimer(session.clock());
        Duration pollInterval = INITIAL_POLL_INTERVAL;
        Duration idleTime = Duration.ZERO;
        for (int round = 0; ; round++) {
            var sinceRoundStart = new ElapsedTimer(session.clock());
            ClusterSnapshot snapshot = round == 0 ? poller.latest() : observeDuringSteps();
            splitBrainGuard.check(snapshot, session.progress);
            planRepairs.repairInBackground(snapshot);
            List<StepChain> advanced = advanceChains(waiting, snapshot);
            announceRecovery(snapshot);

            overhead.charge(advanced, sinceRoundStart.elapsed().plus(idleTime).toNanos());
            advanced.stream()
                    .filter(StepChain::isDone)
                    .forEach(chain ->
                            overhead.recordEnd(chain, sinceGroupStart.elapsed().toNanos()));
            if (running.isEmpty() && !setAside.isEmpty()) {
                throw setAside.get(0);
            }
            if (running.isEmpty()) {
                pollingOverhead = pollingOverhead.plusNanos(overhead.overheadNanos());
                return;
            }
            if (sinceWaitReport.exceeds(WAIT_REPORT_INTERVAL)) {
                sinceWaitReport.restart();
                String others = running.size() > 1
                        ? " (" + session.describeProgress() + ", " + running.size() + " are running)"
                        : "";
                session.reportWait(running.get(0).currentStep().describeWait(snapshot) + others);
            }
            pollInterval = advanced.isEmpty() ? increase(pollInterval) : INITIAL_POLL_INTERVAL;
            idleTime = sleepUntilReply(pollInterval);
        }
    }

    /** A server that a running step has changed can be why the cluster no longer responds. */
    private ClusterSnapshot observeDuringSteps() throws ApplyFailure, RecorderFault {
        try {
            return poller.observe();
        } catch (ApplyFailure e) {
            throw running.isEmpty() ? e : running.get(0).currentStep().recoverFrom(e);
        }
    }

    private void announceRecovery(ClusterSnapshot snapshot) {
        if (writeAvailability == null) {
            writeAvailability = new WriteAvailability(setup.plan(), session.progress, snapshot);
        }
        writeAvailability.detectRecovery(snapshot).ifPresent(recovery -> session.say(recovery.describe()));
    }

    /** Advances every chain once, and returns those that made progress. If none runs afterwards, none is waiting. */
    private List<StepChain> advanceChains(ChainQueue waiting, ClusterSnapshot snapshot)
            throws ApplyFailure, RecorderFault {
        List<StepChain> alreadyRunning = List.copyOf(running);
        boolean mustWait = !running.isEmpty()
                && !waiting.isEmpty()
                && poller.exceedsMetaBacklog(waiting.maxMetaBacklog(snapshot), snapshot);
        var advanced = new ArrayList<StepChain>(mustWait ? List.of() : startChains(waiting, snapshot));
        for (StepChain chain : alreadyRunning) {
            if (advance(chain, snapshot)) {
                advanced.add(chain);
            }
        }
        running.removeIf(StepChain::isDone);
        if (!mustWait || running.isEmpty()) {
            advanced.addAll(startChains(waiting, snapshot));
        }
        return advanced;
    }

    /** Advances a running chain. One that times out, has a new risk or has halted is set aside, so that other streams finish. */
    private boolean advance(StepChain chain, ClusterSnapshot snapshot) throws ApplyFailure, RecorderFault {
        try {
            return chain.advance(snapshot, poller.previous());
        } catch (ApplyFailure e) {
            boolean isRiskToOneStream = e.hasReason(ApplyFailure.Reason.UNPLANNED_LOSS)
                    && Optional.ofNullable(e.step())
                            .map(step -> step.action().stream())
                            .isPresent();
            if (!e.hasReason(ApplyFailure.Reason.STEP_TIMED_OUT) && !isRiskToOneStream && !isHalt(e)) {
                throw e;
            }
            running.remove(chain);
            setAside.add(e);
            if (setAside.stream().filter(failure -> !isHalt(failure)).count() > MAX_CHAINS_SET_ASIDE) {
                throw setAside.get(0);
            }
            return false;
        }
    }

    private static boolean isHalt(ApplyFailure failure) {
        return failure.hasReason(ApplyFailure.Reason.STREAM_HALTED);
    }

    /** Starts the waiting chains that fit into the limits, and returns them. */
    private List<StepChain> startChains(ChainQueue waiting, ClusterSnapshot snapshot)
            throws ApplyFailure, RecorderFault {
        var started = new ArrayList<StepChain>();
        while (true) {
            long awaitingElection = running.stream()
                    .filter(other -> other.isAwaitingElection(snapshot))
                    .count();
            Optional<ChainQueue.Chain> next =
                    waiting.takeNext(running.stream().map(StepChain::chain).toList(), awaitingElection, snapshot);
            if (next.isEmpty()) {
                return started;
            }
            var chain = new StepChain(session, next.get());
            running.add(chain);
            advance(chain, snapshot);
            started.add(chain);
            if (chain.isDone()) {
                running.remove(chain);
            }
        }
    }

    /** Sleeping about as long as a snapshot takes halves the load on the cluster, and still notices results soon. */
    private Duration increase(Duration pollInterval) {
        long snapshotNanos = poller.lastObservationTime().toNanos();
        long limitNanos =
                Math.min(MAX_IDLE_POLL_INTERVAL.toNanos(), Math.max(MIN_IDLE_POLL_INTERVAL.toNanos(), snapshotNanos));
        return Duration.ofNanos(Math.min(pollInterval.toNanos() * 3 / 2, limitNanos));
    }

    /** Sleeps until a call returns or the interval ends. Returns the time slept, or zero if a call returned. */
    private Duration sleepUntilReply(Duration interval) throws ApplyFailure {
        var slept = new ElapsedTimer(session.clock());
        while (slept.elapsed().compareTo(interval) < 0) {
            if (running.stream().anyMatch(chain -> chain.currentStep().hasReplyToCollect())) {
                return Duration.ZERO;
            }
            boolean expectsReply =
                    running.stream().anyMatch(chain -> chain.currentStep().hasStepOrRepairCallInFlight());
            poller.sleep(expectsReply ? REPLY_CHECK_INTERVAL : interval);
        }
        return slept.elapsed();
    }
}
