package io.stretchc.recovery.run.session;

import static io.stretchc.recovery.steps.Trait.CHECKS_REACHABILITY;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Probes;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.run.PlanGoal;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.StepLabels;
import io.stretchc.recovery.run.approval.ApprovalCheck;
import io.stretchc.recovery.run.calls.ActionCalls;
import io.stretchc.recovery.run.calls.ConsumerRepairs;
import io.stretchc.recovery.run.calls.CopyReporter;
import io.stretchc.recovery.run.guard.DependentStreams;
import io.stretchc.recovery.run.guard.LoadGuard;
import io.stretchc.recovery.run.guard.ReplicaGuard;
import io.stretchc.recovery.run.watch.CopyVerification;
import io.stretchc.recovery.run.watch.DeletedStreams;
import io.stretchc.recovery.run.watch.FormerPeers;
import io.stretchc.recovery.run.watch.HaltWatch;
import io.stretchc.recovery.run.watch.TagPropagation;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.ServerCondition.JetStreamEnabled;
import io.stretchc.recovery.steps.ServerCondition.Unreachable;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The state that the steps of one run share. Only the engine's thread uses it, unless a method says otherwise. */
public final class ApplySession {
    /** If more lines wait for an earlier step, they are printed out of order. */
    private static final int MAX_BUFFERED_REPORTS = 10;

    public final Engine.Setup setup;
    public final Progress progress;
    private final Executor threads;
    private final Map<Defect, Predicate<Step>> defectScopes = new LinkedHashMap<>();
    /** One sentence for each invariant that is still violated at the end of the plan. */
    public final List<String> brokenInvariants = new ArrayList<>();

    public final DependentStreams dependentStreams;
    final ApprovalGuard approvalGuard;
    final ReplicaGuard replicaGuard;
    public final AbandonedStreams abandonedStreams;
    public final DeletedStreams deletedStreams;
    public final HaltWatch haltWatch;
    final ConsumerRepairs consumerRepairs;
    public final PositionCheck positionCheck;
    public final ClusterPoller poller;
    public final CopyVerification copies;
    final TagPropagation tagPropagation;
    public final FormerPeers formerPeers = new FormerPeers();
    public final CallGuard callGuard = new CallGuard(this);
    public final Probes probes = new ClusterProbes(this);

    /** The chains of the current group that have started and are not done. Only the engine changes it. */
    private List<? extends RunningChain> runningChains = List.of();

    /** The streams for whose last removed peer there was no replacement. The threads of calls update it. */
    final Set<StreamId> streamsWithoutReplacement = ConcurrentHashMap.newKeySet();
    /** The streams whose last update was rejected because they are being moved. The threads of calls update it. */
    final Set<StreamId> streamsBlockedByMove = ConcurrentHashMap.newKeySet();
    /** For each stream, the servers to which the plan moves its leader in the end. */
    private final Map<StreamId, List<ServerName>> preferredLeaders = new HashMap<>();

    /** When the latest observation of the cluster began. */
    public long lastObservationStartNanos;

    /** How often a repair has given all running steps their full timeout again. */
    public int timeoutRestarts;

    /** The progress lines of steps that finished before an earlier step did, by step number. */
    private final SortedMap<Integer, String> bufferedReports = new TreeMap<>();

    /** The number of steps at the beginning of the plan that are all done. */
    private int doneInOrderCount;

    /** Tells whether a successor plan gets past a blocked step. */
    public final Predicate<Step> hasSuccessor;

    private final AtomicInteger callsInFlight = new AtomicInteger();

    public ApplySession(
            Engine.Setup setup,
            Progress progress,
            Executor threads,
            Predicate<Step> hasSuccessor,
            CopyVerification copies,
            HaltWatch haltWatch,
            List<Defect> defects) {
        defects.forEach(defect -> defectScopes.put(defect, defect.scopeIn(setup.plan())));
        this.copies = copies;
        this.hasSuccessor = hasSuccessor;
        this.setup = setup;
        this.progress = progress;
        this.threads = threads;
        this.tagPropagation = new TagPropagation(setup.clock());
        this.poller = new ClusterPoller(this);
        this.abandonedStreams = new AbandonedStreams(this);
        var approval = ApprovalCheck.of(setup.plan(), setup.topology());
        this.dependentStreams = new DependentStreams(setup.plan(), approval);
        this.replicaGuard = new ReplicaGuard(setup.plan());
        this.approvalGuard = new ApprovalGuard(this, approval);
        this.deletedStreams =
                new DeletedStreams(setup.plan(), setup.cluster(), setup.clock(), permanentlyLostServers());
        this.haltWatch = haltWatch;
        this.consumerRepairs = new ConsumerRepairs(setup.cluster(), setup.recorder(), setup.clock(), progress);
        this.positionCheck = new PositionCheck(this);
        for (Step step : plan().steps()) {
            StreamId stream = step.action().stream();
            if (stream != null && step.action().is(MOVES_LEADER)) {
                preferredLeaders.put(stream, step.action().preferredLeaders());
            }
        }
    }

    /** Shares the engine's list of running chains, with its later changes. */
    public void shareRunningChains(List<? extends RunningChain> chains) {
        runningChains = chains;
    }

    public List<? extends RunningChain> runningChains() {
        return runningChains;
    }

    public Plan plan() {
        return setup.plan();
    }

    /** Returns the defects to watch for on an occasion of a step. */
    public List<Defect> defectsAt(Defect.Occasion occasion, Step step) {
        return defectScopes.entrySet().stream()
                .filter(scope -> scope.getKey().occasion() == occasion
                        && scope.getValue().test(step))
                .map(Map.Entry::getKey)
                .toList();
    }

    public Clock clock() {
        return setup.clock();
    }

    /** Prints a line for the operator. */
    public void say(String line) {
        setup.listener().say(plan().withAccountNames(line));
    }

    /** Tells the operator what the run waits for. */
    public void reportWait(String what) {
        setup.listener().waits(plan().withAccountNames(what));
    }

    /**
     * Adjusts the conditions of the preflight check to the work of earlier runs. A server that the plan has started,
     * such as a stand-in, need no longer be down, and one that it has stopped or is restarting need not be reachable.
     */
    List<Condition> adjustPreflight(List<Condition> preflight) {
        if (!progress.hasAnyCall()) {
            return preflight;
        }
        var down = new TreeSet<ServerName>();
        var reachable = new TreeSet<ServerName>();
        for (Condition condition : preflight) {
            down.addAll(condition.unreachableServers());
            reachable.addAll(condition.reachableServers());
        }
        for (Step step : plan().steps()) {
            Action action = step.action();
            if (progress.wasCalled(step.id())) {
                Stream.ofNullable(action.startedServer()).forEach(down::remove);
                Stream.ofNullable(action.stoppedServer()).forEach(reachable::remove);
            }
            if (progress.wasCalled(step.id()) && !progress.isDone(step.id())) {
                action.restartedServers().forEach(reachable::remove);
            }
        }
        return List.of(new Unreachable(List.copyOf(down)), new JetStreamEnabled(List.copyOf(reachable)));
    }

    /**
     * Returns the required servers that are unreachable and no longer in the meta group, although no step removes them.
     */
    List<ServerName> findServersRemovedByOthers(ClusterSnapshot snapshot) {
        if (snapshot.meta().live().leader() == null) {
            return List.of();
        }
        return requiredServers().stream()
                .filter(server ->
                        snapshot.server(server).isEmpty() && !Peer.of(server).isListedByMetaLeader(snapshot))
                .filter(server -> plan().steps().stream()
                        .noneMatch(step -> Peer.of(server).equals(step.action().removedMetaPeer())))
                .toList();
    }

    /** Returns the servers that the preflight check requires to be reachable. */
    List<ServerName> requiredServers() {
        return plan().steps().stream()
                .filter(s -> s.action().is(CHECKS_REACHABILITY))
                .flatMap(s -> adjustPreflight(s.after()).stream())
                .flatMap(condition -> condition.reachableServers().stream())
                .distinct()
                .toList();
    }

    /** Returns the calls for a snapshot, for a caller that restores no backup. */
    LoadGuard loadGuard() {
        return new LoadGuard(setup.topology(), PlanGoal.of(plan()));
    }

    public ActionCalls actionCalls(ClusterSnapshot snapshot) {
        return actionCalls(snapshot, () -> {});
    }

    public ActionCalls actionCalls(ClusterSnapshot snapshot, Cluster.Sending sending) {
        List<StreamSpec> declared = setup.topology().source().streams();
        return new ActionCalls(
                setup.cluster(),
                setup.driver(),
                plan().version(),
                declared,
                preferredLeaders,
                streamsBlockedByMove,
                snapshot,
                sending,
                new CopyReporter(setup.clock(), setup.listener()),
                action -> action.dispatch(new RepairCalls(this, snapshot)));
    }

    /** Returns the servers that the plan gives up. A name under which a stand-in runs, or is to run, is not among them. */
    public Set<ServerName> permanentlyLostServers() {
        var running = new TreeSet<>(requiredServers());
        plan().steps()
                .forEach(
                        step -> Stream.ofNullable(step.action().startedServer()).forEach(running::add));
        return PlanGoal.of(plan()).findServersDeclaredLost(setup.topology().backbone()).stream()
                .filter(name -> !running.contains(name))
                .collect(Collectors.toSet());
    }

    /** Writes an entry to the journal, and only then adds it to the progress. */
    public void write(Entry entry) throws RecorderFault {
        setup.recorder().write(entry);
        progress.add(entry);
    }

    /** Writes an entry from any thread. It is not added to the progress, so only later runs see it. */
    public void writeFromCallThread(Entry entry) throws RecorderFault {
        setup.recorder().write(entry);
    }

    /**
     * Makes a call on another thread, unless the process was suspended since the decision, which may be outdated by
     * now.
     *
     * @param decidedNanos the value of {@link Clock#nanos} when the engine decided on the call
     */
    public CompletableFuture<Call.Reply> submit(Call call, long decidedNanos) {
        callsInFlight.incrementAndGet();
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        if (clock().nanos() - decidedNanos > ClusterPoller.SUSPENSION_THRESHOLD.toNanos()) {
                            return Call.Reply.transientFailure(
                                    "The process was suspended before the request was sent.");
                        }
                        return call.make();
                    } catch (QueryFault e) {
                        throw new CompletionException(e);
                    } finally {
                        callsInFlight.decrementAndGet();
                    }
                },
                threads);
    }

    public boolean hasCallsInFlight() {
        return callsInFlight.get() > 0;
    }

    /** Prints that a step is done. Steps are reported in plan order, so the line may wait for a few earlier steps. */
    public void reportDone(Step step, long millis, Entry.How how) {
        int stepNumber = plan().steps().indexOf(step) + 1;
        String result = switch (how) {
            case CALLED, SEEN -> "ok";
            case HELD -> "skipped (no change)";
            case DECLINED -> "skipped (declined by the operator)";
            case DELETED -> "skipped (stream was deleted)";
        };
        String line = "[" + stepNumber + "/" + plan().steps().size() + "] " + StepLabels.title(step) + ": " + result
                + ", " + String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
        bufferedReports.put(stepNumber, line);
        while (doneInOrderCount < plan().steps().size()
                && progress.isDone(plan().steps().get(doneInOrderCount).id())) {
            doneInOrderCount++;
        }
        printAndClear(bufferedReports.headMap(doneInOrderCount + 1));
        if (bufferedReports.size() > MAX_BUFFERED_REPORTS) {
            printAndClear(bufferedReports);
            say("  " + describeProgress() + ".");
        }
    }

    /** Returns a clause that counts the steps. */
    public String describeProgress() {
        long done = plan().steps().stream()
                .filter(step -> progress.isDone(step.id()))
                .count();
        return Messages.format("%s of %s steps are done", done, plan().steps().size());
    }

    /** Prints the lines that are still waiting for earlier steps, at the end of a run. */
    public void flushReports() {
        printAndClear(bufferedReports);
    }

    private void printAndClear(SortedMap<Integer, String> lines) {
        lines.values().forEach(this::say);
        lines.clear();
    }

    /** Writes a note about a step to the journal, and prints it. */
    public void note(Step step, String text) throws RecorderFault {
        write(new Entry.Note(clock().now(), step.id(), text));
        say("  " + text);
    }
}
