package io.stretchc.cluster.served;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Stored;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One server's replica of a stream, with its replicas of durable consumers.
 *
 * @param identity differs for another stream of the same name: its Raft group, or its time of creation on a standalone
 *     server. Empty if it is unknown
 */
public record ServedStream(
        @JsonProperty("account") String account,
        @JsonProperty("name") String name,
        @JsonProperty("identity") @Stored(optional = true) String identity,
        @JsonProperty("copies") Copies copies,
        @JsonProperty("contents") Contents contents,
        @JsonProperty("consumers") @Stored(optional = true) List<Consumer> consumers) {

    /** Where a stream or consumer has its state. */
    public enum Copies {
        /** Other servers have it too, and can give it back. */
        @JsonProperty("replicated")
        REPLICATED,
        @JsonProperty("only_on_disk")
        ONLY_ON_DISK,
        /** A restart discards it, which a plan lists under its data at risk. */
        @JsonProperty("only_in_memory")
        ONLY_IN_MEMORY
    }

    /**
     * The messages of a replica.
     *
     * @param firstTime the timestamp of the first message; null if there is none
     * @param lastTime the timestamp of the last message; null if there never was one
     */
    public record Contents(
            @JsonProperty("messages") @Stored(optional = true)
            long messages,

            @JsonProperty("first") @Stored(optional = true) long firstSequence,
            @JsonProperty("last") @Stored(optional = true) long lastSequence,

            @JsonProperty("first_time") @Stored(optional = true) @Nullable
            Instant firstTime,

            @JsonProperty("last_time") @Stored(optional = true) @Nullable
            Instant lastTime) {
        public static final Contents NONE = new Contents(0, 0, 0, null, null);

        /** Returns how many of all sequences so far have no message. */
        long countRemoved() {
            return lastSequence - messages;
        }
    }

    /**
     * One server's replica of a durable consumer.
     *
     * @param identity as for a stream
     * @param expires whether the server deletes it after a time without activity
     */
    public record Consumer(
            @JsonProperty("name") String name,

            @JsonProperty("identity") @Stored(optional = true)
            String identity,

            @JsonProperty("copies") Copies copies,

            @JsonProperty("expires") @Stored(optional = true)
            boolean expires,

            @JsonProperty("position") Position position) {}

    /**
     * How far a consumer has come.
     *
     * @param deliveries the number of deliveries so far
     * @param ackFloor the stream sequence up to which all messages are acknowledged
     * @param pending the number of messages that it has yet to deliver
     * @param ackPending the number of delivered messages that are not acknowledged
     */
    public record Position(
            @JsonProperty("deliveries") @Stored(optional = true)
            long deliveries,

            @JsonProperty("ack_floor") @Stored(optional = true)
            long ackFloor,

            @JsonProperty("pending") @Stored(optional = true)
            long pending,

            @JsonProperty("ack_pending") @Stored(optional = true)
            long ackPending) {
        public static final Position NONE = new Position(0, 0, 0, 0);
    }

    public ServedStream withConsumers(List<Consumer> others) {
        return new ServedStream(account, name, identity, copies, contents, others);
    }

    public AssetId id() {
        return AssetId.ofStream(account, name);
    }

    AssetId idOf(Consumer consumer) {
        return new AssetId(account, name, consumer.name());
    }
}
