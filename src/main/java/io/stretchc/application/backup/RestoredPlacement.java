package io.stretchc.application.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;

/** Where a restore puts a stream. That can differ from the topology, for example if the backup is from a failover. */
record RestoredPlacement(StreamId stream, List<String> tags, String cluster, int replicas) {
    /** Reads the configuration that a restore sends. */
    static RestoredPlacement of(StreamId stream, JsonNode config) {
        JsonNode placement = config.path("placement");
        return new RestoredPlacement(
                stream,
                JsonText.texts(placement.path("tags")),
                placement.path("cluster").asText(),
                Math.max(1, ParsedStreamConfig.from(config).replicas()));
    }

    /** Returns a warning if the topology declares the stream with another placement or number of replicas. */
    Optional<String> warnIfDeclaredOtherwise(Topology topology) {
        return topology.streams().stream()
                .filter(declared -> StreamId.of(declared).equals(stream) && !matches(declared, topology))
                .findFirst()
                .map(declared -> Messages.format("""
                        Warning: stream `%s` may not tolerate the failures that the topology plans for. It was restored with
                        another placement or number of replicas than the declared ones. To move it, run `stretchc plan TOPOLOGY`.""", stream));
    }

    private boolean matches(StreamSpec declared, Topology topology) {
        return replicas == declared.replicas()
                && Tag.areEquivalent(tags, topology.placementTags(declared))
                && topology.placementCluster(declared).map(cluster::equals).orElse(true);
    }
}
