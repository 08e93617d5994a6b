package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.simulate.StreamGroup.Copy;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Groups streams that are alike: the same members that hold as much compared with each other, the same placement, the same fate in the loss report, and the same steps between the same steps of the cluster. Streams do not affect each other, so what is proved of one holds for all that are alike, and a plan for 100,000 streams is proved with a few.
 *
 * <p>Those that are left are looked at a few at a time: every step is carried out on every stream beside it, which takes
 * minutes for some thousand streams that all differ.
 *
 * @param start the world with some streams, each of another shape
 * @param steps the steps of the cluster and of those streams
 * @param indices the index of each of these steps in the whole plan
 * @param losses the entries of those streams in the loss report
 */
record StreamBatch(World start, List<Step> steps, List<Integer> indices, List<LossEntry> losses) {
    private static final int MAX_STREAMS = 12;

    /** All shapes of streams in a plan, at least one even if there are no streams. */
    static List<StreamBatch> partition(World start, List<Step> plan, List<LossEntry> losses) {
        Map<StreamId, List<Object>> told = collectPlanElements(plan);
        Map<StreamId, LossEntry> entries = new HashMap<>();
        losses.forEach(e -> entries.put(e.id(), e));
        var kept = new TreeSet<StreamId>();
        var seen = new HashSet<List<Object>>();
        start.streams().forEach((id, s) -> {
            List<Object> own = told.remove(id);
            if (seen.add(equivalenceKey(s, entries.remove(id), own == null ? List.of() : own))) {
                kept.add(id);
            }
        });
        kept.addAll(told.keySet()); // those that are not there
        kept.addAll(entries.keySet());
        return toBatches(start, plan, losses, kept);
    }

    private static List<StreamBatch> toBatches(
            World start, List<Step> plan, List<LossEntry> losses, SortedSet<StreamId> kept) {
        var parts = new ArrayList<StreamBatch>();
        Map<StreamId, StreamBatch> of = new HashMap<>();
        List<StreamId> ids = List.copyOf(kept);
        for (int from = 0; from == 0 || from < ids.size(); from += MAX_STREAMS) {
            List<StreamId> some = ids.subList(from, Math.min(ids.size(), from + MAX_STREAMS));
            var streams = new TreeMap<StreamId, StreamGroup>();
            some.forEach(id -> Stream.ofNullable(start.stream(id)).forEach(s -> streams.put(id, s)));
            var part = new StreamBatch(start.with(streams), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
            some.forEach(id -> of.put(id, part));
            parts.add(part);
        }
        for (int step = 0; step < plan.size(); step++) {
            StreamId id = plan.get(step).action().stream();
            for (StreamBatch part :
                    id == null ? parts : of.containsKey(id) ? List.of(of.get(id)) : List.<StreamBatch>of()) {
                part.steps.add(plan.get(step));
                part.indices.add(step);
            }
        }
        losses.forEach(e -> Stream.ofNullable(of.get(e.id())).forEach(part -> part.losses.add(e)));
        return parts;
    }

    /** For each stream, its steps with the number of steps of the cluster before each, and the conditions on it. */
    private static Map<StreamId, List<Object>> collectPlanElements(List<Step> plan) {
        Map<StreamId, List<Object>> told = new HashMap<>();
        int common = 0;
        for (Step step : plan) {
            StreamId id = step.action().stream();
            List<Object> own = id == null ? new ArrayList<>() : told.computeIfAbsent(id, k -> new ArrayList<>());
            Collections.addAll(own, common, step.action());
            common += id == null ? 1 : 0;
            for (List<Condition> conditions : List.of(step.before(), step.after())) {
                for (Condition c : conditions) {
                    StreamId about = c.stream();
                    (about == null || about.equals(id) ? own : told.computeIfAbsent(about, k -> new ArrayList<>()))
                            .add(c);
                }
            }
        }
        return told;
    }

    /** A stream, its entry in the loss report, and what was told of it, as they would be for any other that is alike. */
    private static List<Object> equivalenceKey(StreamGroup s, @Nullable LossEntry entry, List<Object> told) {
        List<Long> ends = lastSequences(s, told);
        LongUnaryOperator ranks = n -> rank(n, ends);
        var shape = new ArrayList<Object>();
        Collections.addAll(shape, s.replicas(), s.tags(), String.valueOf(s.leader()), s.change(), s.recreated());
        for (Map.Entry<ServerName, Copy> held : s.copies().entrySet()) {
            Copy copy = held.getValue();
            shape.add(held.getKey());
            shape.add(copy.isEmpty() || copy.equals(Copy.UNSEEN) ? copy : (Object) ranks.applyAsLong(copy.last()));
        }
        if (entry != null) {
            Collections.addAll(
                    shape, entry.fate(), ranks.applyAsLong(entry.lastSequence()), String.valueOf(entry.backup()));
        }
        for (Object each : told) {
            shape.add(each instanceof Condition c ? c.likeness(ranks) : each instanceof Action a ? a.likeness() : each);
        }
        return shape;
    }

    /** The last sequences that the members of a stream hold, and a backup of it. */
    private static List<Long> lastSequences(StreamGroup s, List<Object> told) {
        var held = new ArrayList<Long>();
        for (Object each : told) {
            if (each instanceof Action a && a.backup() != null) {
                held.add(a.backup().lastSequence());
            }
        }
        s.copies().values().forEach(copy -> held.add(copy.last()));
        return held;
    }

    /** How a sequence compares with these. */
    private static long rank(long sequence, List<Long> held) {
        long rank = 1;
        for (long other : held) {
            rank += other < sequence ? 1 : 0;
        }
        return sequence <= 0 ? 0 : rank;
    }
}
