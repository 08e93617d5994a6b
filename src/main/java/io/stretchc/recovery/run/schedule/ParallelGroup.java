package io.stretchc.recovery.run.schedule;

import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ConsumerAction;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive steps of a plan that may run at the same time, divided into chains. The steps of a chain run one after
 * the other.
 *
 * <p>Each stream has a chain, which it shares with its mirrors and sourcing streams: if they move at the same time, the
 * sourcing pauses for seconds (2.12.15, 2.15.3). A step that is not about a stream is alone in its group. Steps of
 * different {@link Action.Phase phases} never share a group, so that leaders move last.
 */
public record ParallelGroup(List<List<Step>> chains) {
    public ParallelGroup {
        chains = chains.stream().map(List::copyOf).toList();
    }

    /** What the steps of a chain share. The consumer is empty for the chain of the stream itself. */
    private record ChainKey(StreamId stream, String consumer) {}

    /** Divides steps into groups, keeping their order. */
    public static List<ParallelGroup> partition(List<Step> steps) {
        return partition(steps, Engine.ConsumerOrder.WITH_THEIR_STREAM);
    }

    public static List<ParallelGroup> partition(List<Step> steps, Engine.ConsumerOrder consumerOrder) {
        var groups = new ArrayList<ParallelGroup>();
        var chains = new LinkedHashMap<ChainKey, List<Step>>();
        var origins = new HashMap<StreamId, StreamId>();
        steps.forEach(s -> s.action().sourcingStreams().forEach(c -> origins.put(c, s.action().stream())));
        var replaced = new HashSet<@Nullable StreamId>(
                consumerOrder == Engine.ConsumerOrder.INDEPENDENT ? findReplaced(steps) : List.of());
        var phase = Action.Phase.CLUSTER;
        for (Step step : steps) {
            StreamId stream = step.action().stream();
            boolean hasOwnPhase = step.action().phase() != Action.Phase.ANY && !replaced.contains(stream);
            Action.Phase next = hasOwnPhase ? step.action().phase() : phase;
            if (stream == null || next != phase) {
                closeGroup(groups, chains);
            }
            phase = next;
            if (stream == null) {
                groups.add(new ParallelGroup(List.of(List.of(step))));
            } else {
                String consumer = step.action()
                        .consumerAction()
                        .filter(action -> consumerOrder == Engine.ConsumerOrder.INDEPENDENT)
                        .map(ConsumerAction::consumer)
                        .orElse("");
                chains.computeIfAbsent(new ChainKey(findRootOrigin(stream, origins), consumer), k -> new ArrayList<>())
                        .add(step);
            }
        }
        closeGroup(groups, chains);
        return groups;
    }

    /** Returns the streams that the steps delete, and then create or restore. None waits for the deletion of another. */
    private static List<StreamId> findReplaced(List<Step> steps) {
        var deleted = new HashSet<StreamId>();
        var replaced = new ArrayList<StreamId>();
        for (Step step : steps) {
            Action action = step.action();
            StreamId stream = action.stream();
            if (stream != null && (action.backup() != null || action.is(Trait.CREATES_STREAM))) {
                if (deleted.contains(stream)) {
                    replaced.add(stream);
                }
            } else if (stream != null && action.is(Trait.DELETES_STREAM)) {
                deleted.add(stream);
            }
        }
        return replaced;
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

    private static void closeGroup(List<ParallelGroup> groups, Map<ChainKey, List<Step>> chains) {
        if (!chains.isEmpty()) {
            groups.add(new ParallelGroup(new ArrayList<>(chains.values())));
            chains.clear();
        }
    }
}
