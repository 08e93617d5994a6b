package io.stretchc.compiler.compile;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.language.topology.Age;
import io.stretchc.language.topology.Bytes;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.json.JsonText;
import java.math.RoundingMode;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds the bodies of {@code STREAM.CREATE} and {@code STREAM.UPDATE} requests. A setting that the topology omits is
 * omitted here too, so that the default of the server applies.
 */
public final class StreamRequest {
    public static final String REPLICAS = "num_replicas";

    public static final String MIRROR = "mirror";

    /** Values that are not sent: server defaults, and the placeholder that older imports wrote for a redacted value. */
    private static final List<Object> OMITTED_VALUES =
            List.of(false, "", List.of(), Collections.emptyMap(), JsonRedaction.PLACEHOLDER);

    private StreamRequest() {}

    /** Translates a key of the topology to the field of the JetStream API. */
    static String apiName(String setting) {
        return switch (setting) {
            case "allow_rollup" -> "allow_rollup_hdrs";
            case "start_seq" -> "opt_start_seq";
            case "start_time" -> "opt_start_time";
            case "domain" -> "external";
            default -> setting;
        };
    }

    /**
     * Returns the request that creates a declared stream.
     *
     * @param tags the placement tags; empty for any server
     */
    public static String of(StreamSpec stream, List<String> tags) {
        var request = new LinkedHashMap<String, Object>();
        request.put("name", stream.name().text());
        request.putAll(configFields(stream.config()));
        request.put(REPLICAS, stream.replicas());
        if (!tags.isEmpty()) {
            request.put("placement", Map.of("tags", tags));
        }
        return JsonResult.line(request);
    }

    /** Plans contain the request, so the order of the fields must not change. */
    private static Map<String, Object> configFields(StreamSpec.Config config) {
        var fields = new LinkedHashMap<String, Object>();
        putIfSet(fields, "description", config.description());
        putIfSet(fields, "subjects", config.subjects());
        putIfSet(fields, "retention", config.retention());
        putIfSet(fields, "storage", config.storage());
        putIfSet(fields, "discard", config.discard());
        putIfSet(fields, "discard_new_per_subject", config.discardNewPerSubject());
        putIfSet(fields, "max_msgs", config.maxMsgs());
        putIfSet(fields, "max_bytes", byteCount(config.maxBytes()));
        putIfSet(fields, "max_age", nanoseconds(config.maxAge()));
        putIfSet(fields, "max_msgs_per_subject", config.maxMsgsPerSubject());
        putIfSet(fields, "max_msg_size", byteCount(config.maxMsgSize()));
        putIfSet(fields, "max_consumers", config.maxConsumers());
        putIfSet(fields, "duplicate_window", nanoseconds(config.duplicateWindow()));
        if (!config.compression().equals("none")) {
            putIfSet(fields, "compression", config.compression());
        }
        putIfSet(fields, "allow_direct", config.allowDirect());
        putIfSet(fields, "mirror_direct", config.mirrorDirect());
        putIfSet(fields, "allow_rollup_hdrs", config.allowRollup());
        putIfSet(fields, "deny_delete", config.denyDelete());
        putIfSet(fields, "deny_purge", config.denyPurge());
        putIfSet(fields, "no_ack", config.noAck());
        putIfSet(fields, "first_seq", config.firstSeq());
        if (config.mirror() != null) {
            putIfSet(fields, MIRROR, originFields(config.mirror()));
        }
        putIfSet(
                fields,
                "sources",
                config.sources().stream().map(StreamRequest::originFields).toList());
        if (config.republish() != null) {
            putIfSet(fields, "republish", rewriteFields(config.republish()));
        }
        if (config.subjectTransform() != null) {
            putIfSet(fields, "subject_transform", rewriteFields(config.subjectTransform()));
        }
        putIfSet(fields, "metadata", withoutPlaceholders(config.metadata()));
        return fields;
    }

    private static Map<String, Object> originFields(StreamSpec.Origin origin) {
        var fields = new LinkedHashMap<String, Object>();
        putIfSet(fields, "name", origin.name());
        putIfSet(fields, "opt_start_seq", origin.startSeq());
        putIfSet(fields, "opt_start_time", origin.startTime());
        putIfSet(fields, "filter_subject", origin.filterSubject());
        if (origin.domain() != null) {
            // The API has no domain field: a domain is an external API prefix.
            var external = new LinkedHashMap<String, Object>();
            external.put("api", "$JS." + origin.domain() + ".API");
            external.put("deliver", "");
            fields.put("external", external);
        }
        if (origin.subjectTransforms() != null) {
            putIfSet(
                    fields,
                    "subject_transforms",
                    origin.subjectTransforms().stream()
                            .map(StreamRequest::rewriteFields)
                            .toList());
        }
        if (origin.external() != null) {
            var external = new LinkedHashMap<String, Object>();
            putIfSet(external, "api", origin.external().api());
            putIfSet(external, "deliver", origin.external().deliver());
            putIfSet(fields, "external", external);
        }
        return fields;
    }

    private static Map<String, Object> rewriteFields(StreamSpec.Rewrite rewrite) {
        var fields = new LinkedHashMap<String, Object>();
        putIfSet(fields, "src", rewrite.src());
        putIfSet(fields, "dest", rewrite.dest());
        putIfSet(fields, "headers_only", rewrite.headersOnly());
        return fields;
    }

    private static void putIfSet(Map<String, Object> fields, String name, @Nullable Object value) {
        if (value != null && !OMITTED_VALUES.contains(value)) {
            fields.put(name, value);
        }
    }

    private static @Nullable Long byteCount(@Nullable Bytes size) {
        return size == null ? null : size.count();
    }

    private static @Nullable Long nanoseconds(@Nullable String duration) {
        return Optional.ofNullable(duration)
                .flatMap(Age::parse)
                .map(age -> age.nanoseconds().setScale(0, RoundingMode.HALF_UP).longValue())
                .orElse(null);
    }

    private static Map<String, String> withoutPlaceholders(Map<String, String> metadata) {
        var values = new LinkedHashMap<>(metadata);
        values.values().removeIf(JsonRedaction.PLACEHOLDER::equals);
        return values;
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
