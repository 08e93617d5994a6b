package io.stretchc.recovery.run;

import static io.stretchc.recovery.steps.Trait.COUNTS_SERVERS;
import static io.stretchc.recovery.steps.Trait.LAPSES;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.MetaCondition.MetaLed;
import io.stretchc.recovery.steps.MetaCondition.NoMetaLeader;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.Repair;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamCondition.StreamWhole;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out a plan. A step is done when its result is observed, so that another run can continue after an interruption at any point and reach the same end.
 */
public final class Engine {
    /** The time without any activity after which the process must have been suspended, by Ctrl-Z or by its machine. */
    static final Duration SUSPENDED = Duration.ofSeconds(5);

    private static final Duration OUTDATED = Duration.ofMinutes(1);
    private static final Duration OUT_OF_SIGHT = Duration.ofSeconds(30);
    private static final Duration SHORTEST = Duration.ofMillis(20);
    private static final Duration LEAST = Duration.ofMillis(30);
    private static final Duration LONGEST = Duration.ofMillis(300);
    private static final Duration SLICE = Duration.ofMillis(5);
    private static final Duration TELL = Duration.ofSeconds(2);
    private final Setup setup;
    private final SplitBrainGuard guard;
    private final ApplySession run;
    private @Nullable ClusterSnapshot seen;
    private @Nullable ClusterSnapshot earlier;
    private long seenAt;
    private long lookTook;
    private long activeAt;
    private long added;
    private long repeatedAt;
    private Optional<CompletableFuture<Call.Reply>> again = Optional.empty();

    /**
     * The settings of a run.
     *
     * @param moves how many streams may move at the same time
     * @param bytes the greatest total size of such streams; a single larger one may still move. Streams without a leader do
     * not count: clients cannot use them before they have moved
     */
    public record Setup(
            Plan plan,
            ResolvedTopology topology,
            Cluster cluster,
            Driver driver,
            Recorder recorder,
            Clock pace,
            ProgressListener voice,
            EndCheck judge,
            Consent consent,
            int moves,
            long bytes) {}

    /** The ways in which a run ends. */
    public sealed interface End {
        /** All steps are done; the conditions that do not hold at the end are listed as sentences. */
        record Finished(List<String> broken) implements End {}

        /** The run paused after the requested step. */
        record Paused(StepId after) implements End {}
    }

    /**
     * Creates an engine.
     *
     * @param progress the progress of earlier runs
     * @param threads the threads on which calls are made
     */
    public Engine(Setup setup, Progress progress, Executor threads) {
        this.setup = setup;
        this.guard = new SplitBrainGuard(setup.plan(), setup.topology().backbone());
        this.run = new ApplySession(setup, progress, threads);
    }

    /**
     * Carries out the plan.
     *
     * @param pauseAfter the step to pause after; null to go to the end
     */
    public End run(@Nullable StepId pauseAfter) throws ApplyFailure, RecorderFault {
        long begun = setup.pace().nanos();
        List<Step> steps = setup.plan().steps();
        int end = steps.size();
        for (int i = 0; i < steps.size(); i++) {
            end = steps.get(i).id().equals(pauseAfter) ? i + 1 : end;
        }
        List<Step> open = steps.subList(0, end).stream()
                .filter(s -> !run.progress.done(s.id()) || looksAgain(s.action()))
                .toList();
        try {
            for (ParallelGroup block : ParallelGroup.partition(open)) {
                if (block.changesCluster()) {
                    checkLock();
                }
                removeAgain();
                carryOut(block);
            }
        } finally {
            run.flushReports();
        }
        if (end < steps.size()) {
            return new End.Paused(steps.get(end - 1).id());
        }
        long millis = (setup.pace().nanos() - begun) / 1_000_000;
        run.write(new Entry.Finished(setup.pace().now(), millis, added / 1_000_000, run.brokenInvariants));
        return new End.Finished(run.brokenInvariants);
    }

    /** Stops if another run holds the lock too. Each side of a network partition has a lock of its own until it heals. */
    private void checkLock() throws ApplyFailure {
        Optional<String> other;
        try {
            other = setup.cluster().otherRun();
        } catch (QueryFault e) {
            throw ApplyFailure.stopped(
                    "%s Fix the cause, then run apply again: it resumes where it stopped.", e.getMessage());
        }
        activeAt = setup.pace().nanos();
        if (other.isPresent()) {
            throw ApplyFailure.refused("""
                    Another apply is working on this cluster now: %s. This run makes no further changes. When the other
                    one has finished, run apply again.""", Messages.sentence(other.get()));
        }
    }

    /** Every run counts the servers anew. What a run that was cut off found broken in the end is in no journal. */
    private static boolean looksAgain(Action action) {
        return action.is(COUNTS_SERVERS) || action.evidence() == Action.Evidence.INVARIANTS;
    }

    /**
     * Repeats removals that did not last. A removed server that runs on is a member again after 53 to 301 s (2.15.1), and a
     * stream that then gets a replica on it takes no more changes once the server is gone.
     */
    private void removeAgain() throws ApplyFailure, RecorderFault {
        ClusterSnapshot now = seen == null ? look() : seen;
        guard.check(now, run.progress);
        for (Step step : setup.plan().steps()) {
            Peer removed = step.action().leavesMetaGroup();
            if (removed == null || !run.progress.done(step.id()) || comesBack(removed, step) || !removed.listed(now)) {
                continue;
            }
            String again = Messages.of(removed.name() == null ? removed.id() : removed.name())
                    + " was removed by this plan, but is a member of the meta group again.";
            if (!new MetaLed().holds(now)
                    && setup.plan().steps().stream().noneMatch(s -> s.action().is(LAPSES))) {
                throw ApplyFailure.stopped("""
                        %s Too few members answer to remove it. Make a new plan, as after the loss: it continues from the
                        present state.""", again);
            }
            run.write(new Entry.Note(setup.pace().now(), step.id(), again));
            run.listener().say("  " + again + " It is removed again.");
            carryOut(new ParallelGroup(List.of(List.of(step))));
        }
    }

    /** Returns whether the plan itself makes the server a member again after its removal. */
    private boolean comesBack(Peer removed, Step removal) {
        List<Step> steps = setup.plan().steps();
        return steps.subList(steps.indexOf(removal), steps.size()).stream()
                .map(Step::action)
                .flatMap(a -> Stream.concat(Stream.ofNullable(a.starts()), a.awaitedMembers().stream()))
                .anyMatch(s -> s.peerId().equals(removed.id()));
    }

    private void carryOut(ParallelGroup block) throws ApplyFailure, RecorderFault {
        var waiting =
                new ArrayDeque<>(seen == null ? block.chains() : block.chainsInStartOrder(sizes(seen), whole(seen)));
        var going = new ArrayList<Chain>();
        Duration pause = SHORTEST;
        long polled = 0;
        long told = setup.pace().nanos();
        boolean first = true;
        long blockBegun = setup.pace().nanos();
        var cost = new OverheadMeter<Chain>();
        while (true) {
            long iteration = setup.pace().nanos();
            ClusterSnapshot now = first && seen != null ? seen : look();
            guard.check(now, run.progress);
            repeat(now, going);
            var moving = new ArrayList<>(start(waiting, going, now));
            for (Chain chain : List.copyOf(going)) {
                if (!moving.contains(chain) && (chain.advance(now, earlier) || first)) {
                    moving.add(chain);
                }
            }
            going.removeIf(Chain::done);
            moving.addAll(start(waiting, going, now));
            boolean moved = !moving.isEmpty();
            cost.charge(moving, setup.pace().nanos() - iteration + polled);
            for (Chain chain : moving) {
                if (chain.done()) {
                    cost.recordEnd(chain, setup.pace().nanos() - blockBegun);
                }
            }
            first = false;
            if (waiting.isEmpty() && going.isEmpty()) {
                added += cost.overheadNanos();
                return;
            }
            if (setup.pace().nanos() - told > TELL.toNanos() && !going.isEmpty()) {
                told = setup.pace().nanos();
                StepExecution slow = going.get(0).current;
                run.listener().waits(slow.waiting(now) + " (" + slow.outlook() + ")");
            }
            pause = moved ? SHORTEST : longer(pause);
            polled = rest(pause, going);
        }
    }

    /** Waits between observations no longer than one takes: at most half of the time goes into observing, and every result is noticed soon. */
    private Duration longer(Duration pause) {
        Duration more = pause.multipliedBy(3).dividedBy(2);
        Duration most = Duration.ofNanos(Math.min(LONGEST.toNanos(), Math.max(LEAST.toNanos(), lookTook)));
        return more.compareTo(most) > 0 ? most : more;
    }

    /** Waits until a call returns or the time is up; returns the nanoseconds in which nothing happened. */
    private long rest(Duration pause, List<Chain> going) throws ApplyFailure {
        long begun = setup.pace().nanos();
        while (setup.pace().nanos() - begun < pause.toNanos()) {
            if (going.stream().anyMatch(c -> c.current.calls.returned())) {
                return 0;
            }
            pause(going.stream().anyMatch(c -> c.current.calls.underWay()) ? SLICE : pause);
        }
        return setup.pace().nanos() - begun;
    }

    /** Starts chains while there is room, but at least one, however large its stream is; returns those that it started. */
    private List<Chain> start(ArrayDeque<List<Step>> waiting, List<Chain> going, ClusterSnapshot now)
            throws ApplyFailure, RecorderFault {
        var started = new ArrayList<Chain>();
        Map<StreamId, Long> sizes = waiting.isEmpty() ? Map.of() : sizes(now);
        long bytes = going.stream().mapToLong(c -> c.bytes).sum();
        while (!waiting.isEmpty()) {
            long size = ParallelGroup.largestStreamBytes(waiting.getFirst(), sizes);
            if (!going.isEmpty() && (going.size() >= setup.moves() || bytes + size > setup.bytes())) {
                return started;
            }
            var chain = new Chain(waiting.removeFirst(), size);
            going.add(chain);
            bytes += size;
            chain.advance(now, earlier);
            if (chain.done()) {
                going.remove(chain);
                bytes -= size;
            }
            started.add(chain);
        }
        return started;
    }

    private static Map<StreamId, Long> sizes(ClusterSnapshot now) {
        var sizes = new HashMap<StreamId, Long>();
        for (StreamState s : now.streams()) {
            sizes.put(StreamId.of(s), s.now().leader() == null ? 0 : s.bytes());
        }
        return sizes;
    }

    private static Set<StreamId> whole(ClusterSnapshot now) {
        return now.streams().stream()
                .map(s -> new StreamWhole(StreamId.of(s), s.config().replicas(), 0))
                .filter(w -> w.holds(now))
                .map(StreamWhole::stream)
                .collect(Collectors.toSet());
    }

    private ClusterSnapshot look() throws ApplyFailure {
        while (true) {
            try {
                long begun = setup.pace().nanos();
                if (seen != null) {
                    stillAlone(Duration.ofNanos(begun - activeAt));
                }
                activeAt = begun;
                run.lastObservationStartNanos = begun;
                ClusterSnapshot now = setup.cluster().look();
                earlier = seen;
                seen = now;
                seenAt = setup.pace().nanos();
                lookTook = seenAt - begun;
                activeAt = seenAt;
                return now;
            } catch (QueryFault e) {
                activeAt = setup.pace().nanos();
                boolean never = seen == null;
                boolean late = never || setup.pace().nanos() - seenAt > OUT_OF_SIGHT.toNanos();
                if (late || e.reason() == QueryFault.Reason.LOGIN || e.reason() == QueryFault.Reason.TLS) {
                    throw new ApplyFailure(
                            never ? ApplyFailure.Kind.UNREACHABLE : ApplyFailure.Kind.STOPPED,
                            e.getMessage()
                                    + (never
                                            ? ""
                                            : " Fix the cause, then run apply again: it continues where it stopped."));
                }
                run.listener().say("  " + e.getMessage() + " Trying again.");
                pause(LONGEST);
            }
        }
    }

    /** Stops a run that was suspended while another one took over, or for so long that everything may have changed. */
    private void stillAlone(Duration inactive) throws ApplyFailure, QueryFault {
        if (inactive.compareTo(SUSPENDED) < 0) {
            return;
        }
        String suspended = "This run of apply was suspended for " + inactive.toSeconds() + " s";
        Optional<String> other = setup.cluster().otherRun();
        if (other.isPresent()) {
            throw ApplyFailure.refused("""
                    %s, and another one is working on this cluster now: %s. This one does nothing
                    more.""", suspended, Messages.sentence(other.get()));
        }
        if (inactive.compareTo(OUTDATED) > 0) {
            throw ApplyFailure.stopped("""
                    %s, and the cluster may have changed. Run apply again: it checks everything anew and continues where it
                    stopped.""", suspended);
        }
    }

    private void pause(Duration duration) throws ApplyFailure {
        try {
            setup.pace().pause(duration);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApplyFailure.stopped("Interrupted. Run apply again: it continues where it stopped.");
        }
    }

    /**
     * Repeats what does not last: a rescue, if the survivors still have no majority by themselves, and the last move of each
     * leader, if a step or the end of the plan needs it.
     */
    private void repeat(ClusterSnapshot now, List<Chain> going) throws RecorderFault {
        var last = new LinkedHashMap<Object, Step>(); // the meta leader has no stream
        setup.plan().steps().stream()
                .filter(s -> (s.action().is(LAPSES) || s.action().is(MOVES_LEADER)) && run.progress.done(s.id()))
                .forEach(s -> last.put(s.action().is(LAPSES) ? "rescue" : Optional.ofNullable(s.action().stream()), s));
        for (Step step : last.values()) {
            boolean rescue = step.action().is(LAPSES);
            boolean undone = rescue
                    ? new NoMetaLeader().holds(now)
                            && (now.meta().size() == 0
                                    || now.members().size() < now.meta().majority())
                    : going.stream().anyMatch(c -> c.current.waitsFor(step.after(), now));
            Repair repair = rescue ? Repair.RESCUE_AGAIN : Repair.LEAD_AGAIN;
            if (undone
                    && step.before().stream().allMatch(c -> c.holds(now))
                    && again.map(CompletableFuture::isDone).orElse(true)
                    && setup.pace().nanos() - repeatedAt > repair.after().toNanos()) {
                repeat(step, now, repair.note());
            }
        }
    }

    private void repeat(Step step, ClusterSnapshot now, String why) throws RecorderFault {
        repeatedAt = setup.pace().nanos();
        run.listener().say("  " + why);
        run.write(new Entry.Note(setup.pace().now(), step.id(), why));
        again = step.action().accept(run.actionCalls(now, () -> {})).map(call -> run.submit(call, repeatedAt));
    }

    /** The steps of one stream, one after another. */
    private final class Chain {
        private final List<Step> steps;
        private final long bytes;
        private int at;
        private StepExecution current;

        Chain(List<Step> steps, long bytes) throws RecorderFault {
            this.steps = steps;
            this.bytes = bytes;
            this.current = StepExecution.begin(run, steps.get(0));
        }

        boolean done() {
            return at == steps.size();
        }

        /** Returns whether the step was done or made its first call; a repeated call waits for the cluster. */
        boolean advance(ClusterSnapshot now, @Nullable ClusterSnapshot before) throws ApplyFailure, RecorderFault {
            boolean moved = false;
            while (!done()) {
                boolean called = current.calls.made();
                boolean ready = current.advance(now, before);
                moved |= ready || called != current.calls.made();
                if (!ready) {
                    return moved;
                }
                at++;
                if (!done()) {
                    current = StepExecution.begin(run, steps.get(at));
                }
            }
            return moved;
        }
    }
}
