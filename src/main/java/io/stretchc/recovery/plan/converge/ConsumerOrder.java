package io.stretchc.recovery.plan.converge;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamSettings;
import io.stretchc.language.jetstream.WorkQueueFilters;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.ConsumerDifference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The order in which the consumers of a stream change.
 *
 * @param deadlocked the consumers for which no order works
 */
record ConsumerOrder(List<ConsumerDifference> differences, List<String> deadlocked) {
    static ConsumerOrder of(StreamState stream, StreamSpec spec, List<ConsumerDifference> differences) {
        List<ConsumerDifference> byKind = differences.stream()
                .sorted(Comparator.comparing(ConsumerDifference::kind))
                .toList();
        return spec.config().retention().equals("workqueue")
                ? ofWorkQueue(stream, byKind)
                : new ConsumerOrder(byKind, List.of());
    }

    /** Delays each change of a work queue until no other consumer still has a part of its new filter. */
    private static ConsumerOrder ofWorkQueue(StreamState stream, List<ConsumerDifference> differences) {
        Map<String, List<String>> oldFilters = findOldFilters(stream, differences);
        var ordered = new ArrayList<ConsumerDifference>();
        var pending = new ArrayList<>(differences);
        while (!pending.isEmpty()) {
            Optional<ConsumerDifference> next = pending.stream()
                    .filter(difference -> !isBlocked(difference, oldFilters))
                    .findFirst();
            if (next.isEmpty()) {
                return new ConsumerOrder(differences, List.copyOf(oldFilters.keySet()));
            }
            ordered.add(next.get());
            pending.remove(next.get());
            oldFilters.remove(next.get().name());
        }
        return new ConsumerOrder(ordered, List.of());
    }

    /** Returns the filters that updates and recreations replace, by consumer. Deletions come first anyway. */
    private static Map<String, List<String>> findOldFilters(StreamState stream, List<ConsumerDifference> differences) {
        var oldFilters = new TreeMap<String, List<String>>();
        for (ConsumerDifference difference : differences) {
            if (!difference.changes().isEmpty()) {
                stream.consumer(difference.name())
                        .map(running -> ConsumerSpec.filtersOf(new StreamSettings(running.json())::get))
                        .filter(filters -> !filters.equals(difference.declared().filters()))
                        .ifPresent(filters -> oldFilters.put(difference.name(), filters));
            }
        }
        return oldFilters;
    }

    private static boolean isBlocked(ConsumerDifference difference, Map<String, List<String>> oldFilters) {
        if (difference.kind() == ConsumerDifference.Kind.DELETE) {
            return false;
        }
        var others = new WorkQueueFilters();
        oldFilters.forEach((consumer, filters) -> {
            if (!consumer.equals(difference.name())) {
                others.add(consumer, filters);
            }
        });
        return others.add(difference.name(), difference.declared().filters()).isPresent();
    }
}
