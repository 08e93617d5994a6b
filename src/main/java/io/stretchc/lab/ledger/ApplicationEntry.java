package io.stretchc.lab.ledger;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import java.util.SortedMap;

/** What a checked application did or read, or an event that changes what it may expect. */
public sealed interface ApplicationEntry extends LedgerEntry {

    /** Returns the stream of the application. No other client writes to it. */
    String stream();

    /**
     * The application has begun, with these limits.
     *
     * @param capacity how many messages the stream keeps at least before it discards the oldest; 0 for no limit
     * @param perSubject how many it keeps of each subject; 0 for no limit
     * @param maxAgeSeconds 0 for no limit
     * @param hasKeys whether its subjects are keys or objects, whose last message is their value
     */
    @JsonTypeName("began")
    record Began(
            @JsonProperty("at") long at,
            @JsonProperty("stream") String stream,
            @JsonProperty("capacity") int capacity,
            @JsonProperty("per_subject") int perSubject,
            @JsonProperty("max_age") int maxAgeSeconds,
            @JsonProperty("keys") boolean hasKeys)
            implements ApplicationEntry {}

    /** A call has ended. An application makes one at a time. */
    @JsonTypeName("called")
    record Called(
            @JsonProperty("at") long at,
            @JsonProperty("ended") long endedAt,
            @JsonProperty("stream") String stream,
            @JsonProperty("request") ApplicationCall call,
            @JsonProperty("result") CallResult result)
            implements ApplicationEntry {}

    /** The consumer of the application has received a message. */
    @JsonTypeName("received")
    record Received(
            @JsonProperty("at") long at,
            @JsonProperty("stream") String stream,
            @JsonProperty("value") long value) implements ApplicationEntry {}

    /**
     * The application has read its whole stream. Calls that were unanswered until then have taken effect, or never will.
     *
     * @param messages in the order of their sequences, without the markers that the server writes when a key expires
     * @param settings the configuration, which is only read between operations; otherwise empty
     * @param isConsumerDone whether the stream has a consumer, which had nothing left to deliver
     */
    @JsonTypeName("read")
    record Reading(
            @JsonProperty("at") long at,
            @JsonProperty("ended") long endedAt,
            @JsonProperty("stream") String stream,
            @JsonProperty("messages") List<ReadMessage> messages,
            @JsonProperty("settings") SortedMap<String, String> settings,
            @JsonProperty("consumer_done") boolean isConsumerDone)
            implements ApplicationEntry {

        boolean isBetweenOperations() {
            return !settings.isEmpty();
        }
    }

    /**
     * The primary of mirrored clusters is lost. The standby may lack the last messages, and any deletion after the
     * checkpoint.
     *
     * @param checkpointAt when the last complete checkpoint began
     */
    @JsonTypeName("primary_lost")
    record PrimaryLost(
            @JsonProperty("at") long at,
            @JsonProperty("stream") String stream,
            @JsonProperty("checkpoint") long checkpointAt)
            implements ApplicationEntry {}

    /** The stream has lost the majority of its replicas. The others may lack the effects of the last calls. */
    @JsonTypeName("quorum_lost")
    record QuorumLost(
            @JsonProperty("at") long at,
            @JsonProperty("stream") String stream) implements ApplicationEntry {}

    /** The messages that only the lost primary had are being replayed. Calls during that time only use new subjects. */
    @JsonTypeName("replay")
    record Replay(
            @JsonProperty("at") long at,
            @JsonProperty("stream") String stream) implements ApplicationEntry {}
}
