package io.stretchc.backups.codec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import java.util.Optional;

/**
 * The configuration of a stream, read from the store of a server.
 *
 * @param standaloneConfig a configuration with which a standalone server can create the stream. It has no limits, so
 *     that no message expires.
 * @param replicas the number of replicas that the stream had
 */
public record StoredConfig(String standaloneConfig, int replicas) {
    /** The settings that would remove messages, fetch messages from other streams, or need a cluster. */
    private static final List<String> OMITTED_SETTINGS = List.of("""
            Created allow_msg_schedules allow_msg_ttl consumer_limits discard_new_per_subject first_seq mirror
            placement republish sealed sources subject_delete_marker_ttl subject_transform template_owner""".split("\\s+"));

    /** Parses the file {@code meta.inf}; empty if it is not a JSON object. */
    public static Optional<StoredConfig> read(String text) {
        if (!(JsonText.parseOrMissing(text) instanceof ObjectNode config)) {
            return Optional.empty();
        }
        int replicas = config.path("num_replicas").asInt(1);
        config.remove(OMITTED_SETTINGS);
        config.put("num_replicas", 1)
                .put("retention", "limits")
                .put("discard", "old")
                .put("max_age", 0)
                .put("max_msgs", -1)
                .put("max_bytes", -1)
                .put("max_consumers", -1);
        return Optional.of(new StoredConfig(config.toString(), replicas));
    }
}
