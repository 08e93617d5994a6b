package io.stretchc.recovery.journal;

import io.stretchc.cluster.served.Served;
import io.stretchc.cluster.snapshot.ConsumerDeletion;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.journal.Entry.Stopped;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a plan, accumulated from the entries of its journal. Once a successor has replaced the plan, the
 * methods that take a step are about the steps of the latest successor. Not thread-safe.
 */
public final class Progress {
    /** The last entry of each kind. */
    private final Map<Class<?>, Entry> last = new HashMap<>();

    private final Map<StepId, Set<Class<?>>> entryKindsByStep = new HashMap<>();

    private final Map<SiteName, Entry.Attested> attested = new HashMap<>();
    private final Set<StepId> skipped = new LinkedHashSet<>();
    private final List<Entry.ConsumerSaved> savedConsumers = new ArrayList<>();
    private final Map<StepId, Set<RepairKind>> repairsByStep = new HashMap<>();
    private final SortedMap<StreamId, Entry.StreamAbandoned> abandonedStreams = new TreeMap<>();

    private final SortedMap<StreamId, SortedMap<String, ConsumerPosition>> positions = new TreeMap<>();

    private final Set<ConsumerDeletion> deletionsOfThisRun = new LinkedHashSet<>();
    private final Set<ConsumerDeletion> deletionsOfEarlierRuns = new LinkedHashSet<>();

    /** What each server served before a step that is not done. */
    private final Map<StepId, Map<ServerName, Served>> servedByStep = new HashMap<>();

    /** The latest stage of each rollback after which the step has not called again. */
    private final Map<StepId, Entry.RollBack.Stage> rollBacks = new HashMap<>();

    /** The steps that were applied by plans which a successor has replaced. */
    private final Set<StepId> doneBeforeSuccessor = new HashSet<>();

    private final StringBuilder incompleteSuccessor = new StringBuilder();
    private @Nullable String successorText;
    private int successors;
    private int runs;

    /** Creates the progress of a plan that has not begun. */
    public Progress() {}

    /** Replays the entries of a journal. */
    public static Progress of(List<Entry> entries) {
        var progress = new Progress();
        entries.forEach(progress::add);
        return progress;
    }

    /** Applies the next entry of the journal. */
    public void add(Entry entry) {
        last.put(entry.getClass(), entry);
        if (entry.step() != null) {
            entryKindsByStep.computeIfAbsent(entry.step(), k -> new HashSet<>()).add(entry.getClass());
        }
        if (entry instanceof Entry.Done done && done.how().isSkipped()) {
            skipped.add(done.step());
        }
        if (entry instanceof Entry.RepairCall call) {
            repairsByStep.computeIfAbsent(call.step(), step -> new HashSet<>()).add(call.repair());
        }
        if (entry instanceof Entry.ConsumerSaved saved) {
            savedConsumers.add(saved);
        }
        if (entry instanceof Entry.ConsumerRestored restored) {
            savedConsumers.removeIf(saved ->
                    saved.stream().equals(restored.stream()) && saved.consumer().equals(restored.consumer()));
        }
        if (entry instanceof Entry.ConsumerDeleted deleted) {
            StreamId stream = deleted.stream();
            deletionsOfThisRun.add(new ConsumerDeletion(
                    stream.account(), stream.name(), deleted.consumer(), deleted.created(), /* isFollowed= */ false));
        }
        if (entry instanceof Entry.Attested attestation) {
            attested.put(attestation.site(), attestation);
        }
        if (entry instanceof Entry.StreamAbandoned abandoned) {
            abandonedStreams.put(abandoned.stream(), abandoned);
        }
        if (entry instanceof Entry.Successor successor) {
            addSuccessor(successor);
        }
        trackServers(entry);
        trackPositions(entry);
        if (entry instanceof Entry.Run) {
            runs++;
            deletionsOfEarlierRuns.addAll(deletionsOfThisRun);
            deletionsOfThisRun.clear();
            incompleteSuccessor.setLength(0);
            last.keySet().removeAll(Set.of(Stopped.class, Entry.Finished.class));
        }
    }

    /** A run that finishes has reported the lost positions, so a later one only checks whether they are still lost. */
    private void trackPositions(Entry entry) {
        if (entry instanceof Entry.Positions recorded) {
            Map<String, ConsumerPosition> byName = positions.computeIfAbsent(recorded.stream(), id -> new TreeMap<>());
            recorded.positions().forEach(position -> byName.put(position.consumer(), position));
        }
        if (entry instanceof Entry.PositionsKept kept) {
            positions.remove(kept.stream());
        }
        if (entry instanceof Entry.Finished) {
            positions.values().forEach(byName -> byName.replaceAll((name, position) -> position.withFellTo(null)));
        }
    }

    private void trackServers(Entry entry) {
        if (entry instanceof Entry.Serving serving) {
            servedByStep
                    .computeIfAbsent(serving.step(), step -> new HashMap<>())
                    .merge(
                            serving.served().server(),
                            serving.served(),
                            (earlier, later) -> serving.continues() ? earlier.join(later) : later);
        }
        if (entry instanceof Entry.RollBack rollBack) {
            rollBacks.put(rollBack.step(), rollBack.stage());
            if (rollBack.stage() == Entry.RollBack.Stage.HELPED) {
                servedByStep.remove(rollBack.step());
            }
        }
        if (entry instanceof Entry.Call call) {
            rollBacks.remove(call.step());
        }
        if (entry instanceof Entry.Done done) {
            servedByStep.remove(done.step());
            rollBacks.remove(done.step());
        }
    }

    private void addSuccessor(Entry.Successor part) {
        incompleteSuccessor.append(part.text());
        if (part.isContinued()) {
            return;
        }
        successorText = incompleteSuccessor.toString();
        incompleteSuccessor.setLength(0);
        successors++;
        entryKindsByStep.keySet().stream()
                .filter(step -> state(step) == StepState.DONE)
                .forEach(doneBeforeSuccessor::add);
        entryKindsByStep.clear();
        repairsByStep.clear();
        skipped.clear();
    }

    private <E extends Entry> Optional<E> lastOfKind(Class<E> kind) {
        return Optional.ofNullable(kind.cast(last.get(kind)));
    }

    private boolean hasEntry(StepId step, Class<?> kind) {
        return entryKindsByStep.getOrDefault(step, Set.of()).contains(kind);
    }

    /** The first entry of the journal. */
    public Optional<Entry.Opened> opened() {
        return lastOfKind(Entry.Opened.class);
    }

    /** The last approval. */
    public Optional<Entry.Approved> approved() {
        return lastOfKind(Entry.Approved.class);
    }

    /** The entry with which the last run finished the plan; empty if it did not. */
    public Optional<Entry.Finished> finished() {
        return lastOfKind(Entry.Finished.class);
    }

    /** Why the last run stopped; empty if it is still running, has finished or was killed. */
    public Optional<Stopped> stopped() {
        return lastOfKind(Stopped.class);
    }

    /** The consumers whose repair was begun and not finished. */
    public List<Entry.ConsumerSaved> unrestoredConsumers() {
        return List.copyOf(savedConsumers);
    }

    /** The streams that have {@link #positionsOf positions to compare}. */
    public List<StreamId> streamsWithPositions() {
        return List.copyOf(positions.keySet());
    }

    /** The positions that consumers of a stream had before a repair, until they are known to be kept. */
    public List<ConsumerPosition> positionsOf(StreamId stream) {
        return List.copyOf(positions.getOrDefault(stream, new TreeMap<>()).values());
    }

    /** Returns whether this run has recorded the deletion. */
    public boolean hasRecorded(ConsumerDeletion deletion) {
        return deletionsOfThisRun.contains(deletion.interrupted());
    }

    /** The deletions of consumers that earlier runs have heard. */
    public List<ConsumerDeletion> earlierConsumerDeletions() {
        return List.copyOf(deletionsOfEarlierRuns);
    }

    /** The plan file of the latest successor; empty while the approved plan is in effect. */
    public Optional<String> successorText() {
        return Optional.ofNullable(successorText);
    }

    /** The number of successor plans in all runs. */
    public int successors() {
        return successors;
    }

    /** The latest entry about each stream that a failover has abandoned. */
    public List<Entry.StreamAbandoned> abandonedStreams() {
        return List.copyOf(abandonedStreams.values());
    }

    /** The number of runs. */
    public int runs() {
        return runs;
    }

    /** The operator's confirmation that a site is lost, if there is one. */
    public Optional<Entry.Attested> attested(SiteName site) {
        return Optional.ofNullable(attested.get(site));
    }

    /** The steps that were skipped while the plan continued, in the order of the journal. */
    public List<StepId> skipped() {
        return List.copyOf(skipped);
    }

    /** Returns whether nothing is left to do for the step: it was applied or skipped. */
    public boolean isDone(StepId step) {
        return hasEntry(step, Entry.Done.class);
    }

    /** Returns whether the step's own call was made or announced. Repairs do not count. */
    public boolean wasCalled(StepId step) {
        return hasEntry(step, Entry.Call.class);
    }

    /** What a server served before the step's call; empty if that was not recorded, or a rollback has restored it. */
    public Optional<Served> served(StepId step, ServerName server) {
        return Optional.ofNullable(servedByStep.getOrDefault(step, Map.of()).get(server));
    }

    /** Returns whether the step has harmed its server, and has not called again since. */
    public boolean hasDoneHarm(StepId step) {
        return rollBacks.containsKey(step);
    }

    /** Returns whether the server of the step may have its previous configuration and binary again. */
    public boolean wasRolledBack(StepId step) {
        return hasDoneHarm(step) && rollBacks.get(step) != Entry.RollBack.Stage.NOT_MADE;
    }

    /** Returns whether content of the step's backup was sent, or its sending announced. */
    public boolean hasBegunSending(StepId step) {
        return hasEntry(step, Entry.Send.class);
    }

    /** Returns whether any call of a step or a repair was made or announced; before that, nothing can have changed. */
    public boolean hasAnyCall() {
        return last.containsKey(Entry.Call.class) || hasAnyRepair();
    }

    /** Returns whether this repair was begun on behalf of the step. */
    public boolean hasRepair(StepId step, RepairKind repair) {
        return repairsByStep.getOrDefault(step, Set.of()).contains(repair);
    }

    /** Returns whether any repair was begun. */
    public boolean hasAnyRepair() {
        return last.containsKey(Entry.RepairCall.class);
    }

    public StepState state(StepId step) {
        if (isDone(step)) {
            return skipped.contains(step) ? StepState.SKIPPED : StepState.DONE;
        }
        if (stopped().map(Stopped::step).filter(step::equals).isPresent()) {
            return StepState.STOPPED;
        }
        return hasEntry(step, Entry.Begin.class) ? StepState.RUNNING : StepState.TO_DO;
    }

    /**
     * Returns the state of a step of the approved plan. A successor gives the same id to the same work, and a step
     * that no plan has applied by the end was not needed.
     */
    public StepState stateInApprovedPlan(StepId step) {
        if (doneBeforeSuccessor.contains(step)) {
            return StepState.DONE;
        }
        boolean wasDropped = successors > 0 && finished().isPresent() && !isDone(step);
        return wasDropped ? StepState.SKIPPED : state(step);
    }
}
