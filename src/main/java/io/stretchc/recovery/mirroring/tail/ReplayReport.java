package io.stretchc.recovery.mirroring.tail;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** What a replay would do, or has done, with the messages of one saved stream. */
public final class ReplayReport {
    private final Map<ReplayOutcome, Long> counts = new EnumMap<>(ReplayOutcome.class);
    private final Map<ReplayOutcome, SortedSet<String>> names = new EnumMap<>(ReplayOutcome.class);
    private final SortedSet<String> overwritten = new TreeSet<>();
    private final List<String> warnings = new ArrayList<>();
    private long removedAtOnce;

    public void add(ReplayOutcome outcome, String name) {
        counts.merge(outcome, 1L, Long::sum);
        if (outcome.isLeftOut()) {
            names.computeIfAbsent(outcome, absent -> new TreeSet<>()).add(name);
        }
    }

    public void addOverwritten(String name) {
        overwritten.add(name);
    }

    public void addRemovedAtOnce() {
        removedAtOnce++;
    }

    public void warn(String sentence) {
        warnings.add(sentence);
    }

    public long count(ReplayOutcome outcome) {
        return counts.getOrDefault(outcome, 0L);
    }

    /** Returns the keys, objects or subjects of the messages that are left out for a reason. */
    public List<String> names(ReplayOutcome outcome) {
        return List.copyOf(names.getOrDefault(outcome, new TreeSet<>()));
    }

    /** Returns the keys, objects or subjects whose newer values are replaced. */
    public List<String> overwritten() {
        return List.copyOf(overwritten);
    }

    /** Returns how many messages the primary acknowledged, but had removed before they were read back. */
    public long removedAtOnce() {
        return removedAtOnce;
    }

    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    public boolean has(Predicate<ReplayOutcome> kind) {
        return counts.keySet().stream().anyMatch(kind);
    }
}
