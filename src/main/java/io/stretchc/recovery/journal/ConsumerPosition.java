package io.stretchc.recovery.journal;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Stored;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The position of a durable consumer before a repair changed its replicas.
 *
 * @param ackFloor the stream sequence up to which it had acknowledged all messages
 * @param deliveries the consumer sequence of that ack floor; 0 if it was not reported
 * @param existedAt by the clocks of the servers. A consumer of this name that was created later is another one
 * @param fellTo the ack floor to which it went back, if the server could not restore it; otherwise null
 */
public record ConsumerPosition(
        @JsonProperty("consumer") String consumer,

        @JsonProperty("ack_floor") @Stored(mayBeEmpty = true)
        long ackFloor,

        @JsonProperty("deliveries") @Stored(mayBeEmpty = true)
        long deliveries,

        @JsonProperty("existed_at") Instant existedAt,

        @JsonProperty("fell_to") @Stored(optional = true) @Nullable
        Long fellTo) {

    public ConsumerPosition withFellTo(@Nullable Long floor) {
        return new ConsumerPosition(consumer, ackFloor, deliveries, existedAt, floor);
    }
}
