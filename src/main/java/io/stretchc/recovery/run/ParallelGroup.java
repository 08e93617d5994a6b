package io.stretchc.recovery.run;

import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Steps that may run at the same time. The steps of one stream run one after the other, in a chain. A stream and the
 * streams that copy from it share a chain: if they move at the same time, the copying stops for seconds (2.12.15,
 * 2.15.3). A step for the whole cluster is alone in its group. Moves, re-creations and changes of leaders never share a
 * group: leaders move last.
 */
record ParallelGroup(List<List<Step>> chains) {
    ParallelGroup {
        chains = chains.stream().map(List::copyOf).toList();
    }

    /** Divides steps into groups, in their order. */
    static List<ParallelGroup> of(List<Step> steps) {
        var blocks = new ArrayList<ParallelGroup>();
        var chains = new LinkedHashMap<StreamId, List<Step>>();
        var origins = new HashMap<StreamId, StreamId>();
        steps.forEach(s -> s.action().copyingStreams().forEach(c -> origins.put(c, s.action().stream())));
        var phase = Action.Phase.CLUSTER;
        for (Step step : steps) {
            StreamId stream = step.action().stream();
            if (stream == null || step.action().phase() != phase) {
                close(blocks, chains);
            }
            phase = step.action().phase();
            if (stream == null) {
                blocks.add(new ParallelGroup(List.of(List.of(step))));
            } else {
                chains.computeIfAbsent(first(stream, origins), k -> new ArrayList<>())
                        .add(step);
            }
        }
        close(blocks, chains);
        return blocks;
    }

    /** Returns whether a step of the group changes servers, streams or leaders. */
    boolean changesCluster() {
        return chains.stream()
                .flatMap(List::stream)
                .map(Step::action)
                .anyMatch(action -> action.evidence() == Action.Evidence.REPLY
                        && !action.is(Trait.WAITS)
                        && !action.is(Trait.COUNTS_SERVERS));
    }

    /** The first stream of a line of copies. If streams copy from each other in a circle, the first one by name. */
    private static StreamId first(StreamId stream, Map<StreamId, StreamId> origins) {
        var seen = new TreeSet<StreamId>();
        StreamId at = stream;
        while (seen.add(at) && origins.containsKey(at)) {
            at = origins.get(at);
        }
        return origins.containsKey(at) ? seen.first() : at;
    }

    private static void close(List<ParallelGroup> blocks, Map<StreamId, List<Step>> chains) {
        if (!chains.isEmpty()) {
            blocks.add(new ParallelGroup(new ArrayList<>(chains.values())));
            chains.clear();
        }
    }

    /**
     * The chains in the order in which they start. Streams that lack something come first, the smallest of them before the
     * others: nobody waits for a small stream while a large one is copied. Of those that lack nothing, the largest comes first:
     * a stream that moved to both sides of a link would wait behind its messages.
     *
     * @param whole the streams that have a leader and all their replicas
     */
    List<List<Step>> inOrder(Map<StreamId, Long> sizes, Set<StreamId> whole) {
        return chains.stream()
                .sorted(Comparator.comparing((List<Step> c) -> idle(c, whole))
                        .thenComparing(c -> idle(c, whole) ? -size(c, sizes) : size(c, sizes)))
                .toList();
    }

    private static boolean idle(List<Step> chain, Set<StreamId> whole) {
        return chain.stream().allMatch(s -> whole.contains(s.action().stream()));
    }

    /**
     * The bytes of the largest stream of a chain, whose streams move one at a time; 0 for a step of the whole cluster.
     */
    static long size(List<Step> chain, Map<StreamId, Long> sizes) {
        return chain.stream()
                .map(s -> s.action().stream())
                .filter(Objects::nonNull)
                .mapToLong(s -> sizes.getOrDefault(s, 0L))
                .max()
                .orElse(0);
    }
}
