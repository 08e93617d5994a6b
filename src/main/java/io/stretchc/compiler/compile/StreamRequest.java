package io.stretchc.compiler.compile;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds the bodies of {@code STREAM.CREATE} and {@code STREAM.UPDATE} requests. A setting that the topology omits is
 * omitted here too, so that the default of the server applies.
 */
public final class StreamRequest {
    public static final String REPLICAS = "num_replicas";

    public static final String MIRROR = "mirror";
    public static final String SEALED = "sealed";
    public static final String PLACEMENT_CLUSTER = "placement_cluster";

    /** The settings that every request has, even with their defaults. */
    static final List<String> POLICIES = List.of("retention", "storage", "discard");

    private StreamRequest() {}

    /**
     * Returns the request that creates a declared stream. nats-server does not create a sealed stream, so an update
     * must seal it afterwards.
     *
     * @param tags the placement tags; empty for any server
     */
    public static String of(StreamSpec stream, List<String> tags) {
        return of(stream, tags, null);
    }

    /** Returns the request that creates a stream in one cluster of a super-cluster; in any if that is null. */
    public static String of(StreamSpec stream, List<String> tags, @Nullable String cluster) {
        ObjectNode request = configuration(stream, tags);
        request.remove(SEALED);
        if (cluster != null) {
            request.withObjectProperty("placement").put("cluster", cluster);
        }
        return JsonText.toLine(request);
    }

    /** Returns the configuration that a declaration stands for. */
    public static ObjectNode configuration(StreamSpec stream, List<String> tags) {
        DeclaredSettings settings = stream.config().settings();
        ObjectNode stated = settings.toTree();
        POLICIES.forEach(policy -> stated.put(policy, settings.text(policy)));
        ObjectNode config = stated.objectNode().put("name", stream.name().text());
        config.setAll(RequestFields.of(stated, SettingTable.STREAM));
        config.put(REPLICAS, stream.replicas());
        if (config.has(PLACEMENT_CLUSTER)) {
            config.putObject("placement").set("cluster", config.remove(PLACEMENT_CLUSTER));
        }
        tags.forEach(tag ->
                config.withObjectProperty("placement").withArrayProperty("tags").add(tag));
        return config;
    }

    /** Parses a JSON object of the API into a block, with its subjects sorted. JSON is valid configuration syntax. */
    public static ConfBlock settings(String json) {
        ConfBlock settings = SettingChanges.read(json.substring(1, json.length() - 1), "");
        if (settings.get("subjects") instanceof List<?> subjects) {
            settings.put(
                    "subjects", subjects.stream().map(Object::toString).sorted().toList(), null);
        }
        return settings;
    }

    /**
     * Returns a stream's configuration with another placement.
     *
     * @param currentConfig the stream's configuration, as its leader reports it
     * @param tags the new placement tags; empty for any server
     * @param recordOriginal whether to record the {@linkplain OriginalPlacement original placement} in the metadata
     */
    public static String withPlacement(String currentConfig, List<String> tags, boolean recordOriginal) {
        ObjectNode config = parse(currentConfig);
        ObjectNode placement =
                config.path("placement") instanceof ObjectNode existing ? existing : config.putObject("placement");
        placement.remove("tags");
        if (!tags.isEmpty()) {
            tags.forEach(placement.putArray("tags")::add);
        }
        if (placement.isEmpty()) {
            config.remove("placement");
        }
        if (recordOriginal) {
            recordOriginal(config, currentConfig, tags, config.path(REPLICAS).asInt());
        }
        return JsonText.toLine(config);
    }

    /** Returns a stream's configuration without a placement. Such an update moves nothing. */
    public static String withoutPlacement(String config) {
        return JsonText.toLine(parse(config).<ObjectNode>without("placement"));
    }

    /** Returns a stream's configuration whose placement names this cluster; unchanged for null. */
    public static String withCluster(String currentConfig, @Nullable String cluster) {
        if (cluster == null) {
            return currentConfig;
        }
        ObjectNode config = parse(currentConfig);
        ObjectNode placement =
                config.path("placement") instanceof ObjectNode existing ? existing : config.putObject("placement");
        placement.put("cluster", cluster);
        return JsonText.toLine(config);
    }

    /**
     * Returns a stream's configuration with another number of replicas.
     *
     * @param recordOriginal whether to record the {@linkplain OriginalPlacement original number} in the metadata
     */
    public static String withReplicas(String currentConfig, int replicas, boolean recordOriginal) {
        ObjectNode config = parse(currentConfig).put(REPLICAS, replicas);
        if (recordOriginal) {
            recordOriginal(config, currentConfig, OriginalPlacement.tags(config), replicas);
        }
        return JsonText.toLine(config);
    }

    /** Returns the body of the update to the declared number of replicas, which no later plan must undo. */
    public static String withDeclaredReplicas(String currentConfig, int replicas) {
        ObjectNode config = parse(currentConfig).put(REPLICAS, replicas);
        if (config.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove(OriginalPlacement.REPLICA_KEYS);
        }
        return JsonText.toLine(config);
    }

    private static void recordOriginal(ObjectNode config, String currentConfig, List<String> tags, int replicas) {
        config.remove("metadata");
        OriginalPlacement.metadataAfterChange(currentConfig, tags, replicas)
                .forEach((key, value) -> config.withObjectProperty("metadata").put(key, value));
    }

    static ObjectNode parse(String config) {
        try {
            return (ObjectNode) JsonText.parse(config);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("a configuration that a server reported is JSON", e);
        }
    }
}
