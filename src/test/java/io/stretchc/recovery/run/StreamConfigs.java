package io.stretchc.recovery.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.steps.StreamId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.StreamSupport;

/** The configurations of the simulated streams. A world has only their placements and numbers of replicas. */
final class StreamConfigs {
    private final Map<StreamId, ObjectNode> stored = new HashMap<>();
    /** Every snapshot has every configuration, so each is serialized once. */
    private final Map<StreamId, StreamConfig> reported = new HashMap<>();

    void put(StreamId stream, ObjectNode config) {
        stored.put(stream, config);
        reported.remove(stream);
    }

    void remove(StreamId stream) {
        stored.remove(stream);
        reported.remove(stream);
    }

    /** Returns the configuration as a server reports it. */
    StreamConfig of(StreamGroup stream) {
        StreamConfig known = reported.get(stream.id());
        if (known != null
                && known.replicas() == stream.replicas()
                && known.placementTags().equals(stream.tags())) {
            return known;
        }
        ObjectNode tree = tree(stream);
        var config = new StreamConfig(
                stream.replicas(),
                null,
                stream.tags(),
                texts(tree.path("subjects")),
                "file",
                "limits",
                tree.toString());
        reported.put(stream.id(), config);
        return config;
    }

    /** Returns a copy of the configuration. */
    ObjectNode tree(StreamGroup stream) {
        ObjectNode config = stored.computeIfAbsent(stream.id(), StreamConfigs::defaultConfig)
                .deepCopy();
        config.put("num_replicas", stream.replicas()).remove("placement");
        stream.tags()
                .forEach(tag -> config.withObjectProperty("placement")
                        .withArrayProperty("tags")
                        .add(tag));
        return config;
    }

    private static ObjectNode defaultConfig(StreamId stream) {
        ObjectNode config = JsonNodeFactory.instance
                .objectNode()
                .put("name", stream.name())
                .put("retention", "limits")
                .put("storage", "file")
                .put("discard", "old");
        config.putArray("subjects").add(stream.name() + ".>");
        return config;
    }

    /** Returns the settings that an update changes, except for the placement, the replicas and the metadata. */
    SortedSet<String> changedSettings(StreamGroup stream, JsonNode update) {
        ObjectNode current = tree(stream);
        var settings = new TreeSet<String>();
        current.fieldNames().forEachRemaining(settings::add);
        update.fieldNames().forEachRemaining(settings::add);
        settings.removeAll(Set.of("placement", "num_replicas", "metadata"));
        settings.removeIf(setting -> current.path(setting).equals(update.path(setting)));
        return settings;
    }

    static List<String> placementTags(JsonNode config) {
        return texts(config.path("placement").path("tags"));
    }

    static List<String> texts(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false)
                .map(JsonNode::asText)
                .toList();
    }
}
