package io.stretchc.nats;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;

/**
 * Raises the limits of a full stream for a while, so that temporary messages neither push others out nor are rejected. It
 * records nothing in the stream: after an interruption, the opening gives the stream its declared limits.
 */
final class LimitHeadroom {
    private static final String MAX_MESSAGES = "max_msgs";
    private static final String MAX_BYTES = "max_bytes";

    /** Earlier versions saved the limits under these keys. */
    private static final List<String> OBSOLETE_METADATA =
            List.of("stretchc.original_max_msgs", "stretchc.original_max_bytes");

    private final JetStreamClient account;
    private final JsonNode state;
    private final ObjectNode original;
    private ObjectNode config;

    /** Takes the response to {@code STREAM.INFO} for a stream to which no client publishes. */
    LimitHeadroom(JetStreamClient account, JsonNode info) {
        this.account = account;
        this.state = info.path("state");
        this.config = info.path("config").deepCopy();
        this.original = config.deepCopy();
        if (original.get("metadata") instanceof ObjectNode metadata) {
            metadata.remove(OBSOLETE_METADATA);
        }
    }

    /** Makes room for this many further messages and bytes. A stream that has it is left alone. */
    void reserve(long messages, long bytes) throws IOException {
        ObjectNode raised = config.deepCopy();
        raise(raised, MAX_MESSAGES, state.path("messages").asLong() + messages);
        raise(raised, MAX_BYTES, state.path("bytes").asLong() + bytes);
        update(raised, "the request for higher limits");
    }

    private static void raise(ObjectNode config, String limit, long needed) {
        long current = config.path(limit).asLong();
        if (current > 0 && current < needed) {
            config.put(limit, needed);
        }
    }

    /** Restores the original limits. The temporary messages must be gone, or the oldest messages are discarded. */
    void release() throws IOException {
        update(original, "the request for its original limits");
    }

    private void update(ObjectNode wanted, String description) throws IOException {
        if (!wanted.equals(config)) {
            config = wanted; // An update without a response may still take effect.
            account.request("STREAM.UPDATE." + wanted.path("name").asText(), wanted, description);
        }
    }
}
