package io.stretchc.change.survival;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.StreamId;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A topology reduced to one stream of each class of streams that differ only in what no recovery depends on, such as
 * their subjects. A survival table plans one recovery per site, and only needs its number of steps.
 *
 * @param topology the topology with the first stream of each class
 * @param counts for each of these streams, the size of its class
 */
record RepresentativeStreams(ResolvedTopology topology, Map<StreamId, Integer> counts) {
    static RepresentativeStreams of(ResolvedTopology topology) {
        List<StreamSpec> streams = topology.source().streams();
        Set<String> originNames = new HashSet<>();
        streams.forEach(stream -> stream.config().origins().forEach(o -> originNames.add(o.name())));
        Map<Object, StreamSpec> representatives = new LinkedHashMap<>();
        Map<StreamId, Integer> counts = new HashMap<>();
        for (StreamSpec stream : streams) {
            StreamSpec.Config config = stream.config();
            boolean isUnique = !config.origins().isEmpty()
                    || originNames.contains(stream.name().text())
                    || config.maxBytes() > 0; // it competes with the others for storage
            Object key = isUnique
                    ? StreamId.of(stream)
                    : Arrays.asList(
                            stream.account(),
                            stream.replicas(),
                            stream.placement(),
                            topology.source().placementCluster(stream),
                            config.storage(),
                            config.retention());
            counts.merge(StreamId.of(representatives.computeIfAbsent(key, k -> stream)), 1, Integer::sum);
        }
        return new RepresentativeStreams(topology.withStreams(representatives.values()), counts);
    }

    /** Returns the number of steps for all streams, given a plan for the reduced topology. */
    int countSteps(Plan plan) {
        return plan.steps().stream()
                .map(stream -> stream.action().stream())
                .mapToInt(stream -> stream == null ? 1 : counts.getOrDefault(stream, 1))
                .sum();
    }
}
