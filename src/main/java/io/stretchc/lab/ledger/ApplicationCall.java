package io.stretchc.lab.ledger;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Stored;
import java.util.stream.IntStream;

/**
 * A call of a checked application to its stream, key-value bucket or object store.
 *
 * @param subject the subject without the prefix of its stream, the key, or the name of the object. A purge without one
 *     removes all messages
 * @param value what is written or acknowledged. No application writes a value twice
 * @param target the sequence to erase, the revision to compare, or the value of the object that is replaced or deleted
 * @param ttlSeconds the time to live of the message; 0 for none
 */
public record ApplicationCall(
        @JsonProperty("call") Kind kind,
        @JsonProperty("subject") String subject,
        @JsonProperty("value") long value,
        @JsonProperty("target") @Stored(optional = true) long target,
        @JsonProperty("ttl") @Stored(optional = true) int ttlSeconds) {

    /** The number of chunks of every object. */
    public static final int OBJECT_CHUNKS = 2;

    /** The methods of the client library. */
    public enum Kind {
        /** Creates the stream and its consumer, and updates them. */
        @JsonProperty("start_up")
        START_UP,
        @JsonProperty("publish")
        PUBLISH,
        @JsonProperty("purge")
        PURGE,
        @JsonProperty("erase")
        ERASE,
        @JsonProperty("acknowledge")
        ACKNOWLEDGE,
        @JsonProperty("put_key")
        PUT_KEY,
        @JsonProperty("create_key")
        CREATE_KEY,
        @JsonProperty("compare_and_set")
        COMPARE_AND_SET,
        @JsonProperty("delete_key")
        DELETE_KEY,
        @JsonProperty("purge_key")
        PURGE_KEY,
        @JsonProperty("put_object")
        PUT_OBJECT,
        @JsonProperty("delete_object")
        DELETE_OBJECT
    }

    public static ApplicationCall of(Kind kind, String subject, long value) {
        return new ApplicationCall(kind, subject, value, 0, 0);
    }

    public ApplicationCall withTarget(long other) {
        return new ApplicationCall(kind, subject, value, other, ttlSeconds);
    }

    public ApplicationCall withTtl(int seconds) {
        return new ApplicationCall(kind, subject, value, target, seconds);
    }

    /** Returns whether a message is a chunk of an object. */
    public static boolean isChunk(String subject, long value) {
        return IntStream.range(0, OBJECT_CHUNKS).anyMatch(index -> subject.equals(chunkSubject(value, index)));
    }

    /** Returns the name under which a chunk of the object with this value is recorded. */
    public static String chunkSubject(long value, int index) {
        return "chunk." + value + "." + index;
    }
}
