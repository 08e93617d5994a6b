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
import org.jspecify.annotations.Nullable;

/**
 * A declared stream as the JetStream API takes it, in {@code STREAM.CREATE} and {@code STREAM.UPDATE}. What the topology
 * leaves out is left out here as well, so that the server's own default holds.
 */
public final class StreamRequest {
    /** The setting with the number of replicas. */
    public static final String REPLICAS = "num_replicas";

    /** The setting with the origin of a mirror. */
    public static final String MIRROR = "mirror";

    /** Values that are not sent: defaults of the server, and the placeholder that older imports wrote for a redacted value. */
    private static final List<Object> NOTHING =
            List.of(false, "", List.of(), Collections.emptyMap(), JsonRedaction.PLACEHOLDER);

    private StreamRequest() {}

    /** The name that the API has for a setting of the topology. */
    static String named(String setting) {
        return switch (setting) {
            case "allow_rollup" -> "allow_rollup_hdrs";
            case "start_seq" -> "opt_start_seq";
            case "start_time" -> "opt_start_time";
            case "domain" -> "external";
            default -> setting;
        };
    }

    /**
     * The request.
     *
     * @param tags of the placement; empty for anywhere
     */
    public static String of(StreamSpec stream, List<String> tags) {
        var request = new LinkedHashMap<String, Object>();
        request.put("name", stream.name().text());
        request.putAll(settings(stream.config()));
        request.put(REPLICAS, stream.replicas());
        if (!tags.isEmpty()) {
            request.put("placement", JsonResult.fields("tags", tags));
        }
        return JsonResult.line(request);
    }

    /** What a part of the topology says, as the API names it; without what leaves a setting to the server. */
    private static Map<String, Object> settings(Record part) {
        var settings = new LinkedHashMap<String, Object>();
        JsonResult.fields("", part).forEach((key, value) -> {
            Object said = value == null ? null : value(key, value);
            if (said != null && !NOTHING.contains(said)) {
                settings.put(named(key), said);
            }
        });
        return settings;
    }

    private static @Nullable Object value(String key, Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(item -> value(key, item)).toList();
        }
        return switch (key) {
            case "max_age", "duplicate_window" ->
                Age.parse(value.toString())
                        .map(a -> a.nanoseconds()
                                .setScale(0, RoundingMode.HALF_UP)
                                .longValue())
                        .orElse(null);
            case "stated_keys" -> null;
            case "metadata" -> withoutPlaceholders((Map<?, ?>) value);
            case "compression" -> value.equals("none") ? null : value;
            case "domain" -> JsonResult.fields("api", "$JS." + value + ".API", "deliver", "");
            default ->
                value instanceof Bytes size
                        ? (Object) size.count()
                        : value instanceof Record part ? settings(part) : value;
        };
    }

    private static Map<?, ?> withoutPlaceholders(Map<?, ?> metadata) {
        var values = new LinkedHashMap<>(metadata);
        values.values().removeIf(JsonRedaction.PLACEHOLDER::equals);
        return values;
    }

    /** The settings of a stream, as the API takes or reports them: JSON is a form of the language of nats-server's configurations. */
    public static ConfBlock settings(String json) {
        ConfBlock settings = SettingChanges.read(json.substring(1, json.length() - 1), "");
        if (settings.get("subjects") instanceof List<?> subjects) {
            settings.put(
                    "subjects", subjects.stream().map(Object::toString).sorted().toList(), null); // in any order
        }
        return settings;
    }

    /**
     * A stream's configuration with another placement.
     *
     * @param has the stream's configuration, as its leader reports it
     * @param tags of the new placement; empty for anywhere
     * @param noted whether the metadata notes what belongs to the stream: see {@link StreamHome}
     */
    public static String placed(String has, List<String> tags, boolean noted) {
        ObjectNode config = read(has);
        ObjectNode placement =
                config.path("placement") instanceof ObjectNode there ? there : config.putObject("placement");
        placement.remove("tags");
        if (!tags.isEmpty()) {
            tags.forEach(placement.putArray("tags")::add);
        }
        if (placement.isEmpty()) {
            config.remove("placement");
        }
        if (noted) {
            note(config, has, tags, config.path(REPLICAS).asInt());
        }
        return JsonText.line(config);
    }

    /** A stream's configuration with another number of replicas; the rest is as for {@link #placed}. */
    public static String scaled(String has, int replicas, boolean noted) {
        ObjectNode config = read(has).put(REPLICAS, replicas);
        if (noted) {
            note(config, has, StreamHome.tags(config), replicas);
        }
        return JsonText.line(config);
    }

    private static void note(ObjectNode config, String has, List<String> tags, int replicas) {
        config.remove("metadata");
        StreamHome.metadata(has, tags, replicas)
                .forEach((key, value) -> config.withObjectProperty("metadata").put(key, value));
    }

    static ObjectNode read(String config) {
        try {
            return (ObjectNode) JsonText.read(config);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("a configuration that a server reported is JSON", e);
        }
    }
}
