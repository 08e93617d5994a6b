package io.stretchc.compiler.compile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.json.JsonText;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * The original placement and number of replicas of a stream for which the topology declares none.
 *
 * <p>A plan that changes them records the original values in the stream's metadata, so that a later plan can restore
 * them from any machine. It also records the values that it assigned. If the stream has other values now, someone has
 * changed it since, and the record is void.
 */
public final class OriginalPlacement {
    static final String ORIGINAL_PREFIX = "stretchc.former_";
    private static final String ASSIGNED_PREFIX = "stretchc.given_";
    static final List<String> REPLICA_KEYS = List.of(ORIGINAL_PREFIX + "replicas", ASSIGNED_PREFIX + "replicas");

    /** The prefix of the metadata keys that nats-server writes itself (2.11 and later). */
    private static final String SERVER_PREFIX = "_nats.";

    private OriginalPlacement() {}

    /**
     * Returns whether plans record the original placement of a stream. They do not if the topology declares one, or on
     * 2.9, where streams have no metadata.
     */
    public static boolean isRecorded(boolean hasDeclaredPlacement, ServerVersion version) {
        return !hasDeclaredPlacement && ServerFact.STREAM_SETTINGS_OF_2_10.isTrueFor(version);
    }

    /**
     * Returns the placement tags from which a plan moved the stream; an empty list means any server. The result is
     * absent if no plan moved it, or if its placement has changed since.
     *
     * @param config the stream's configuration, as its leader reports it
     */
    public static Optional<List<String>> originalTags(String config) {
        return findRecorded(config, "tags", (current, assigned) -> Tag.areEquivalent(tags(assigned), tags(current)))
                .map(OriginalPlacement::tags);
    }

    /** Returns the number of replicas from which a plan scaled the stream, unless it has been scaled again since. */
    public static Optional<Integer> originalReplicas(String config) {
        return findRecorded(
                        config,
                        "replicas",
                        (current, assigned) -> assigned.equals(
                                current.path(StreamRequest.REPLICAS).asText()))
                .map(Integer::valueOf);
    }

    private static Optional<String> findRecorded(
            String config, String property, BiPredicate<JsonNode, String> isStillAssigned) {
        JsonNode current = JsonText.parseOrMissing(config);
        Map<String, String> metadata = readMetadata(current);
        return Optional.ofNullable(metadata.get(ORIGINAL_PREFIX + property))
                .filter(original ->
                        isStillAssigned.test(current, metadata.getOrDefault(ASSIGNED_PREFIX + property, "")));
    }

    /**
     * Returns the metadata for an update to these tags and replicas, without the keys that nats-server adds. It records
     * each original value from which the new one differs.
     *
     * @param config the stream's configuration, as its leader reports it
     */
    public static Map<String, String> metadataAfterChange(String config, List<String> tags, int replicas) {
        ObjectNode current = StreamRequest.parse(config);
        Map<String, String> metadata = readMetadata(current);
        metadata.keySet().removeIf(key -> isReservedKey(key) && !key.equals(MoveMarker.KEY));
        List<String> originalTags = originalTags(config).orElse(tags(current));
        if (!Tag.areEquivalent(originalTags, tags)) {
            metadata.put(ORIGINAL_PREFIX + "tags", String.join(",", originalTags));
            metadata.put(ASSIGNED_PREFIX + "tags", String.join(",", tags));
        }
        int originalReplicas = originalReplicas(config)
                .orElse(current.path(StreamRequest.REPLICAS).asInt(replicas));
        if (originalReplicas != replicas) {
            metadata.put(ORIGINAL_PREFIX + "replicas", String.valueOf(originalReplicas));
            metadata.put(ASSIGNED_PREFIX + "replicas", String.valueOf(replicas));
        }
        return metadata;
    }

    /** Returns whether a metadata key is written by nats-server or by a plan, and not by the owner of the stream. */
    public static boolean isReservedKey(String key) {
        return key.startsWith(ORIGINAL_PREFIX)
                || key.startsWith(ASSIGNED_PREFIX)
                || key.startsWith(SERVER_PREFIX)
                || key.equals(MoveMarker.KEY);
    }

    private static Map<String, String> readMetadata(JsonNode config) {
        var metadata = new TreeMap<String, String>();
        config.path("metadata")
                .properties()
                .forEach(e -> metadata.put(e.getKey(), e.getValue().asText()));
        return metadata;
    }

    static List<String> tags(JsonNode config) {
        var tags = new ArrayList<String>();
        config.path("placement").path("tags").forEach(t -> tags.add(t.asText()));
        return tags;
    }

    private static List<String> tags(String list) {
        return list.isEmpty() ? List.of() : List.of(list.split(","));
    }
}
