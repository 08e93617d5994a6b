package io.stretchc.compiler.compile;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Tag;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * The placement and the number of replicas that belong to a stream for which the topology declares none. A plan that changes them
 * notes the former ones in the stream's metadata, so that a later plan can bring them back, from any machine. The note also has
 * what the stream was given. If it has something else now, somebody has changed it since, and the note says nothing any more.
 */
public final class StreamHome {
    private static final String FORMER = "stretchc.former_";
    private static final String GIVEN = "stretchc.given_";
    /** The start of the keys that servers write themselves, from 2.11 on. */
    private static final String RESERVED = "_nats.";

    private StreamHome() {}

    /**
     * Returns whether plans note the placement of a stream: not if the topology declares one, nor up to 2.9, where streams have no
     * metadata.
     */
    public static boolean noted(boolean placed, ServerVersion version) {
        return !placed && ServerFact.STREAM_SETTINGS_OF_2_10.isTrueFor(version);
    }

    /**
     * The tags of the placement from which a plan moved the stream, empty for anywhere. No value if no plan did, or if the
     * stream was placed anew since.
     *
     * @param config the stream's configuration, as its leader reports it
     */
    public static Optional<List<String>> of(String config) {
        return noted(config, "tags", (has, given) -> Tag.same(tags(given), tags(has)))
                .map(StreamHome::tags);
    }

    /** The number of replicas from which a plan scaled the stream. No value if no plan did, or if it was scaled since. */
    public static Optional<Integer> replicas(String config) {
        return noted(
                        config,
                        "replicas",
                        (has, given) ->
                                given.equals(has.path(StreamRequest.REPLICAS).asText()))
                .map(Integer::valueOf);
    }

    private static Optional<String> noted(String config, String what, BiPredicate<ObjectNode, String> still) {
        if (!config.contains(FORMER)) {
            return Optional.empty();
        }
        ObjectNode has = StreamRequest.read(config);
        Map<String, String> metadata = metadata(has);
        return Optional.ofNullable(metadata.get(FORMER + what))
                .filter(f -> still.test(has, metadata.getOrDefault(GIVEN + what, "")));
    }

    /**
     * The metadata of the stream once it has other tags or replicas, without what the servers add. It notes what belongs to the
     * stream, unless it has that.
     *
     * @param config the stream's configuration, as its leader reports it
     */
    public static Map<String, String> metadata(String config, List<String> tags, int replicas) {
        ObjectNode has = StreamRequest.read(config);
        Map<String, String> metadata = metadata(has);
        metadata.keySet().removeIf(StreamHome::isReservedKey);
        List<String> home = of(config).orElse(tags(has));
        if (!Tag.same(home, tags)) {
            metadata.put(FORMER + "tags", String.join(",", home));
            metadata.put(GIVEN + "tags", String.join(",", tags));
        }
        int all = replicas(config).orElse(has.path(StreamRequest.REPLICAS).asInt(replicas));
        if (all != replicas) {
            metadata.put(FORMER + "replicas", String.valueOf(all));
            metadata.put(GIVEN + "replicas", String.valueOf(replicas));
        }
        return metadata;
    }

    /** Returns whether a metadata key is written by nats-server or by a plan, and not by the owner of the stream. */
    public static boolean isReservedKey(String key) {
        return key.startsWith(FORMER) || key.startsWith(GIVEN) || key.startsWith(RESERVED);
    }

    private static Map<String, String> metadata(ObjectNode config) {
        var metadata = new TreeMap<String, String>();
        config.path("metadata")
                .properties()
                .forEach(e -> metadata.put(e.getKey(), e.getValue().asText()));
        return metadata;
    }

    static List<String> tags(ObjectNode config) {
        var tags = new ArrayList<String>();
        config.path("placement").path("tags").forEach(t -> tags.add(t.asText()));
        return tags;
    }

    private static List<String> tags(String list) {
        return list.isEmpty() ? List.of() : List.of(list.split(","));
    }
}
