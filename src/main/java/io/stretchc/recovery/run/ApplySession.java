package io.stretchc.recovery.run;

import static io.stretchc.recovery.steps.Trait.COUNTS_SERVERS;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;
import static io.stretchc.recovery.steps.Trait.NEEDS_DRIVER;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.ServerCondition.Answering;
import io.stretchc.recovery.steps.ServerCondition.Silent;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The state that the steps of one run share. */
final class ApplySession {
    final Engine.Setup setup;
    final Progress progress;
    private final Executor threads;
    /** What does not hold at the end, as sentences. */
    final List<String> broken = new ArrayList<>();

    final UnplannedLosses unplannedLosses;
    final DeletedStreams deleted;
    final ConsumerRepairs consumerRepairs;
    /** For each stream, the servers to which the plan moves its leader in the end. */
    private final Map<StreamId, List<ServerName>> homes = new HashMap<>();

    /** When the last look at the cluster began. */
    long lookedAt;

    /** What is to be said of steps that were done before an earlier one, by their numbers. */
    private final SortedMap<Integer, String> early = new TreeMap<>();

    private int inOrder;

    ApplySession(Engine.Setup setup, Progress progress, Executor threads) {
        this.setup = setup;
        this.progress = progress;
        this.threads = threads;
        this.unplannedLosses = new UnplannedLosses(setup.plan(), setup.cluster());
        this.deleted = new DeletedStreams(setup.plan(), setup.cluster(), setup.pace());
        this.consumerRepairs = new ConsumerRepairs(setup.cluster(), setup.recorder(), setup.pace(), progress);
        for (Step step : plan().steps()) {
            StreamId stream = step.action().stream();
            if (stream != null && step.action().is(MOVES_LEADER)) {
                homes.put(stream, step.action().preferred());
            }
        }
    }

    Plan plan() {
        return setup.plan();
    }

    Clock pace() {
        return setup.pace();
    }

    ProgressListener voice() {
        return setup.voice();
    }

    /**
     * The conditions of a census after the work of earlier runs: a server that the plan started, such as a stand-in, is no longer expected to be away, and one that it stopped is no longer expected to answer. The steps themselves check everything else.
     */
    List<Condition> allowing(List<Condition> census) {
        if (!progress.anyCalled()) {
            return census;
        }
        var silent = new TreeSet<ServerName>();
        var answering = new TreeSet<ServerName>();
        for (Condition c : census) {
            silent.addAll(c.silent());
            answering.addAll(c.answering());
        }
        for (Step step : plan().steps()) {
            Action action = step.action();
            if (progress.called(step.id())) {
                Stream.ofNullable(action.starts()).forEach(silent::remove);
                Stream.ofNullable(action.stops()).forEach(answering::remove);
            }
            if (progress.called(step.id()) && !progress.done(step.id())) {
                Stream.ofNullable(action.restarts()).forEach(answering::remove);
            }
        }
        return List.of(new Silent(List.copyOf(silent)), new Answering(List.copyOf(answering)));
    }

    /**
     * Those of them that are gone for good: they do not answer, and the meta leader no longer lists them, though no step of
     * this plan removed them.
     */
    List<ServerName> removedByOthers(ClusterSnapshot seen) {
        return seen.meta().now().leader() == null
                ? List.of()
                : countedOn().stream()
                        .filter(s -> seen.server(s).isEmpty() && !Peer.of(s).listed(seen))
                        .filter(s -> plan().steps().stream()
                                .map(Step::action)
                                .noneMatch(a -> Peer.of(s).equals(a.leavesMetaGroup())))
                        .toList();
    }

    /** The servers that the census of the plan requires to answer. */
    List<ServerName> countedOn() {
        return plan().steps().stream()
                .filter(s -> s.action().is(COUNTS_SERVERS))
                .flatMap(s -> allowing(s.after()).stream())
                .flatMap(c -> c.answering().stream())
                .distinct()
                .toList();
    }

    JetStreamRequests calls(ClusterSnapshot seen, Cluster.Sending sending) {
        List<StreamSpec> declared = setup.topology().source().streams();
        return new JetStreamRequests(
                setup.cluster(),
                setup.driver(),
                setup.plan().version(),
                declared,
                homes,
                givenUp(),
                seen,
                sending,
                consumerRepairs);
    }

    /** The servers that are gone for good. */
    private Set<ServerName> givenUp() {
        Scenario scenario = plan().scenario();
        return scenario.givesUp()
                ? setup.topology()
                        .backbone()
                        .all()
                        .filter(m -> scenario.servers().contains(m.name())
                                || (m.role() == Role.SERVER && Objects.equals(m.site(), scenario.site())))
                        .map(ServerModel::name)
                        .collect(Collectors.toSet())
                : Set.of();
    }

    /** Writes an entry to the journal, and only then takes it into account. */
    void write(Entry entry) throws RecorderFault {
        setup.recorder().write(entry);
        progress.add(entry);
    }

    /** Writes an entry to the journal from any thread; only later runs take it into account. */
    void announce(Entry entry) throws RecorderFault {
        setup.recorder().write(entry);
    }

    /**
     * Makes a call, unless the process was suspended since then: what the call is based on may be outdated.
     *
     * @param decided when the call was decided on
     */
    CompletableFuture<Call.Reply> make(Call call, long decided) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        if (pace().nanos() - decided > Engine.SUSPENDED.toNanos()) {
                            return Call.Reply.passing("This run was suspended before the call was made.");
                        }
                        return call.making().make();
                    } catch (io.stretchc.cluster.observe.QueryFault e) {
                        throw new CompletionException(e);
                    }
                },
                threads);
    }

    /** Says that a step is done, once all steps before it are. */
    void told(Step step, long millis, Entry.How how) {
        int n = plan().steps().indexOf(step) + 1;
        String what = switch (how) {
            case CALLED -> "done";
            case HELD -> "already holds";
            case SEEN -> "seen";
            case DECLINED -> "skipped (declined by the operator)";
            case DELETED -> "skipped (its stream was deleted)";
        };
        String line = "[" + n + "/" + plan().steps().size() + "] " + step.id() + ": " + what + ", "
                + String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
        early.put(n, line);
        while (inOrder < plan().steps().size()
                && progress.done(plan().steps().get(inOrder).id())) {
            inOrder++;
        }
        tell(early.headMap(inOrder + 1));
    }

    /** Says at the end of a run what was done although an earlier step was not. */
    void tellAll() {
        tell(early);
    }

    private void tell(SortedMap<Integer, String> lines) {
        lines.values().forEach(voice()::say);
        lines.clear();
    }

    /** Writes to the journal what was done besides a step, or seen, and says it. */
    void note(Step step, String text) throws RecorderFault {
        write(new Entry.Note(pace().now(), step.id(), text));
        voice().say("  " + text);
    }

    /** Replies of drivers go to the operator, replies of servers to the journal. */
    void answered(Step step, String text) {
        if (step.action().is(NEEDS_DRIVER)) {
            text.lines().forEach(line -> voice().say("  " + line));
        }
    }
}
