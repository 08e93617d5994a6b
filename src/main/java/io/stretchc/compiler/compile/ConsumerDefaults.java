package io.stretchc.compiler.compile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.ApiValues;
import java.time.Duration;

/**
 * The values that nats-server fills in for a consumer, unless its account or server has lower limits (2.9 to 2.15).
 *
 * @param streamLimits the {@code consumer_limits} of its stream
 * @param consumer its other settings
 */
public record ConsumerDefaults(JsonNode streamLimits, JsonNode consumer) {
    private static final long ACK_WAIT = Duration.ofSeconds(30).toNanos();
    private static final long PINNED_CLIENT_TIMEOUT = Duration.ofMinutes(2).toNanos();
    private static final long MAX_WAITING = 512;
    private static final long MAX_ACK_PENDING = 1000;

    /** Returns the value that the consumer gets if it omits a setting; a missing node if the setting stays absent. */
    public JsonNode valueOf(ApiSetting setting) {
        long number = switch (setting.name()) {
            case "ack_wait" -> ackWait();
            case "max_waiting" -> text("deliver_subject").isEmpty() ? MAX_WAITING : 0;
            case "max_ack_pending" -> maxAckPending();
            case "inactive_threshold" -> streamLimits.path(setting.name()).asLong();
            case "priority_timeout" -> text("priority_policy").equals("pinned_client") ? PINNED_CLIENT_TIMEOUT : 0;
            default -> 0;
        };
        return number == 0 ? setting.defaultValue() : LongNode.valueOf(number);
    }

    private long ackWait() {
        boolean waitsForAcks =
                text("ack_policy").equals("explicit") || text("ack_policy").equals("all");
        return consumer.path("backoff").path(0).asLong(waitsForAcks ? ACK_WAIT : 0);
    }

    private long maxAckPending() {
        long limit = streamLimits.path("max_ack_pending").asLong();
        return limit == 0 && ApiValues.isSet("ack_policy", consumer.path("ack_policy")) ? MAX_ACK_PENDING : limit;
    }

    private String text(String setting) {
        return consumer.path(setting).asText();
    }
}
