package io.stretchc.compiler.compile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import java.util.Optional;

/**
 * The start with which a consumer was first created. A restore must create it with another one, at its saved position,
 * and records the original in its metadata. The next plan then has no reason to recreate it, and to lose that position.
 */
public final class OriginalStart {
    /** The settings that say with which message a new consumer starts. */
    static final List<String> SETTINGS = List.of("deliver_policy", "opt_start_seq", "opt_start_time");

    private static final String KEY = OriginalPlacement.ORIGINAL_PREFIX + "start";
    private static final String BY_SEQUENCE = "by_start_sequence";

    private OriginalStart() {}

    /** Changes a configuration so that the consumer starts at a sequence. nats-server 2.9 ignores the metadata. */
    public static void startAt(ObjectNode config, long sequence) {
        String original =
                JsonText.toLine(find(config).orElseGet(() -> config.deepCopy().retain(SETTINGS)));
        config.withObjectProperty(StreamSettings.METADATA).put(KEY, original);
        config.put("deliver_policy", BY_SEQUENCE).put("opt_start_seq", sequence).remove("opt_start_time");
    }

    /** Takes back {@link #startAt}. */
    public static void restore(ObjectNode config) {
        find(config).ifPresent(original -> {
            config.remove(SETTINGS).withObjectProperty(StreamSettings.METADATA).remove(KEY);
            original.properties().forEach(setting -> config.set(setting.getKey(), setting.getValue()));
        });
    }

    /** Returns the start settings of a consumer before it was restored; empty if it has its original ones. */
    public static Optional<JsonNode> find(JsonNode config) {
        return Optional.of(JsonText.parseOrMissing(
                        config.path(StreamSettings.METADATA).path(KEY).asText()))
                .filter(original -> original.isObject()
                        && config.path("deliver_policy").asText().equals(BY_SEQUENCE));
    }
}
