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
 * Consecutive steps of a plan that may run at the same time, divided into chains. The steps of a chain run one after
 * the other.
 *
 * <p>Each stream has a chain, which it shares with its mirrors and sourcing streams: if they move at the same time, the
 * sourcing pauses for seconds (2.12.15, 2.15.3). A step that is not about a stream is alone in its group. Steps of
 * different {@link Action.Phase phases} never share a group, so that leaders move last.
 */
record ParallelGroup(List<List<Step>> chains) {
    ParallelGroup {
        chains = chains.stream().map(List::copyOf).toList();
    }

    /** Divides steps into groups, keeping their order. */
    static List<ParallelGroup> partition(List<Step> steps) {
        var groups = new ArrayList<ParallelGroup>();
        var chains = new LinkedHashMap<StreamId, List<Step>>();
        var origins = new HashMap<StreamId, StreamId>();
        steps.forEach(s -> s.action().sourcingStreams().forEach(c -> origins.put(c, s.action().stream())));
        var phase = Action.Phase.CLUSTER;
        for (Step step : steps) {
            StreamId stream = step.action().stream();
            if (stream == null || step.action().phase() != phase) {
                closeGroup(groups, chains);
            }
            phase = step.action().phase();
            if (stream == null) {
                groups.add(new ParallelGroup(List.of(List.of(step))));
            } else {
                chains.computeIfAbsent(findRootOrigin(stream, origins), k -> new ArrayList<>())
                        .add(step);
            }
        }
        closeGroup(groups, chains);
        return groups;
    }

    /** Returns whether a step of the group changes servers, streams or leaders. */
    boolean changesCluster() {
        return chains.stream()
                .flatMap(List::stream)
                .map(Step::action)
                .anyMatch(action -> action.completionEvidence() == Action.CompletionEvidence.REPLY
                        && !action.is(Trait.WAITS)
                        && !action.is(Trait.CHECKS_REACHABILITY));
    }

    /**
     * Follows mirrors and sources back to the stream that they all copy from; in a cycle, returns the first by name.
     */
    private static StreamId findRootOrigin(StreamId stream, Map<StreamId, StreamId> origins) {
        var visited = new TreeSet<StreamId>();
        StreamId current = stream;
        while (visited.add(current) && origins.containsKey(current)) {
            current = origins.get(current);
        }
        return origins.containsKey(current) ? visited.first() : current;
    }

    private static void closeGroup(List<ParallelGroup> groups, Map<StreamId, List<Step>> chains) {
        if (!chains.isEmpty()) {
            groups.add(new ParallelGroup(new ArrayList<>(chains.values())));
            chains.clear();
        }
    }

    /**
     * Returns the chains in the order in which they start. Degraded streams come first, smallest first, so that none
     * waits behind a large transfer. Healthy streams follow, largest first: a stream that already spans the link
     * between two sites would otherwise queue behind the messages of the large one.
     *
     * @param fullyReplicated the streams that have a leader and all their replicas
     */
    List<List<Step>> chainsInStartOrder(Map<StreamId, Long> sizes, Set<StreamId> fullyReplicated) {
        return chains.stream()
                .sorted(Comparator.comparing((List<Step> chain) -> isFullyReplicated(chain, fullyReplicated))
                        .thenComparing(c -> isFullyReplicated(c, fullyReplicated)
                                ? -largestStreamBytes(c, sizes)
                                : largestStreamBytes(c, sizes)))
                .toList();
    }

    private static boolean isFullyReplicated(List<Step> chain, Set<StreamId> fullyReplicated) {
        return chain.stream().allMatch(s -> fullyReplicated.contains(s.action().stream()));
    }

    /** Returns the size of the chain's largest stream, since its streams move one at a time; 0 if it has no stream. */
    static long largestStreamBytes(List<Step> chain, Map<StreamId, Long> sizes) {
        return chain.stream()
                .map(s -> s.action().stream())
                .filter(Objects::nonNull)
                .mapToLong(s -> sizes.getOrDefault(s, 0L))
                .max()
                .orElse(0);
    }
}
