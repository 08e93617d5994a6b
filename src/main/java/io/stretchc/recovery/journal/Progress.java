package io.stretchc.recovery.journal;

import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.journal.Entry.Stopped;
import io.stretchc.recovery.steps.StepId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The progress of a plan, according to its journal. */
public final class Progress {
    /** The last entry of each kind. */
    private final Map<Class<?>, Entry> last = new HashMap<>();

    /** The kinds of the entries about each step. */
    private final Map<StepId, Set<Class<?>>> steps = new HashMap<>();

    private final Map<SiteName, Entry.Attested> attested = new HashMap<>();
    private final Set<StepId> skipped = new LinkedHashSet<>();
    private final List<Entry.ConsumerSaved> savedConsumers = new ArrayList<>();
    private int runs;

    /** The progress of a journal without entries. */
    public Progress() {}

    /** The progress of a journal. */
    public static Progress of(List<Entry> entries) {
        var progress = new Progress();
        entries.forEach(progress::add);
        return progress;
    }

    /** Adds an entry. */
    public void add(Entry entry) {
        last.put(entry.getClass(), entry);
        if (entry.step() != null) {
            steps.computeIfAbsent(entry.step(), k -> new HashSet<>()).add(entry.getClass());
        }
        if (entry instanceof Entry.Done done && done.how().isSkipped()) {
            skipped.add(done.step());
        }
        if (entry instanceof Entry.ConsumerSaved saved) {
            savedConsumers.add(saved);
        }
        if (entry instanceof Entry.ConsumerRestored restored) {
            savedConsumers.removeIf(saved ->
                    saved.stream().equals(restored.stream()) && saved.consumer().equals(restored.consumer()));
        }
        if (entry instanceof Entry.Attested of) {
            attested.put(of.site(), of);
        }
        if (entry instanceof Entry.Run) {
            runs++;
            last.keySet().removeAll(Set.of(Stopped.class, Entry.Finished.class));
        }
    }

    private <E extends Entry> Optional<E> last(Class<E> kind) {
        return Optional.ofNullable(kind.cast(last.get(kind)));
    }

    private boolean has(StepId step, Class<?> kind) {
        return steps.getOrDefault(step, Set.of()).contains(kind);
    }

    /** The first entry of the journal. */
    public Optional<Entry.Opened> opened() {
        return last(Entry.Opened.class);
    }

    /** The last approval. */
    public Optional<Entry.Approved> approved() {
        return last(Entry.Approved.class);
    }

    /** The end of the plan, if it came to its end. */
    public Optional<Entry.Finished> finished() {
        return last(Entry.Finished.class);
    }

    /** The reason why the last run stopped; empty while it goes on, or when it was killed. */
    public Optional<Stopped> stopped() {
        return last(Stopped.class);
    }

    /** The consumers whose repair was begun and not finished. */
    public List<Entry.ConsumerSaved> unrestoredConsumers() {
        return List.copyOf(savedConsumers);
    }

    /** The number of runs. */
    public int runs() {
        return runs;
    }

    /** The attestation that a site is gone, if there is one. */
    public Optional<Entry.Attested> attested(SiteName site) {
        return Optional.ofNullable(attested.get(site));
    }

    /** The steps that were skipped while the plan continued, in the order of the journal. */
    public List<StepId> skipped() {
        return List.copyOf(skipped);
    }

    /** Returns whether nothing is left to do for the step: it was applied or skipped. */
    public boolean done(StepId step) {
        return has(step, Entry.Done.class);
    }

    /** Returns whether a call of the step was made or announced. */
    public boolean called(StepId step) {
        return has(step, Entry.Call.class);
    }

    /** Returns whether content of the step's backup was sent, or its sending announced. */
    public boolean sending(StepId step) {
        return has(step, Entry.Send.class);
    }

    /** Returns whether any call was made or announced; before that, nothing can have changed. */
    public boolean anyCalled() {
        return last.containsKey(Entry.Call.class);
    }

    /** The state of the step. */
    public StepState state(StepId step) {
        if (done(step)) {
            return skipped.contains(step) ? StepState.SKIPPED : StepState.DONE;
        }
        boolean stopped = stopped().map(Stopped::step).filter(step::equals).isPresent();
        return stopped ? StepState.STOPPED : has(step, Entry.Begin.class) ? StepState.RUNNING : StepState.TO_DO;
    }
}
