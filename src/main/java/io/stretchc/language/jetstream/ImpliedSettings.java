package io.stretchc.language.jetstream;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;

/**
 * The settings that a declaration implies, and that its own keys override: those that clients give a bucket, and those
 * that nats-server sets together with another one. Stating them lets a plan show them.
 */
public final class ImpliedSettings {
    private static final long FLOW_CONTROL_HEARTBEAT = Duration.ofSeconds(1).toNanos();

    private ImpliedSettings() {}

    /** Returns what the {@code nats} CLI and the client libraries set for a key-value bucket, besides its subjects. */
    public static ObjectNode ofKeyValueBucket() {
        return ofObjectStore().put("max_msgs_per_subject", 1L).put("deny_delete", true);
    }

    /** Returns what they set for an object store, besides its subjects. */
    public static ObjectNode ofObjectStore() {
        return newObject().put("discard", "new").put("allow_direct", true).put("allow_rollup_hdrs", true);
    }

    /** Returns what nats-server sets for a stream with these settings (2.9 to 2.15). */
    public static ObjectNode ofStream(JsonNode settings) {
        ObjectNode implied = newObject();
        if (settings.path("subject_delete_marker_ttl").asLong() > 0) {
            implied.put("allow_msg_ttl", true).put("allow_rollup_hdrs", true);
        }
        if (settings.path("allow_msg_schedules").asBoolean()) {
            implied.put("allow_rollup_hdrs", true);
        }
        if (settings.path("sealed").asBoolean()) {
            implied.put("discard", "new")
                    .put("deny_delete", true)
                    .put("deny_purge", true)
                    .put("allow_rollup_hdrs", false);
        }
        return implied;
    }

    /** Returns what a consumer with these settings implies. Like the clients, a topology defaults to explicit acks. */
    public static ObjectNode ofConsumer(JsonNode settings) {
        ObjectNode implied = newObject().put("ack_policy", "explicit");
        if (settings.path("ack_policy").asText().equals("flow_control")) {
            implied.put("flow_control", true).put("idle_heartbeat", FLOW_CONTROL_HEARTBEAT);
        }
        return implied;
    }

    private static ObjectNode newObject() {
        return JsonNodeFactory.instance.objectNode();
    }
}
