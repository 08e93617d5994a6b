package io.stretchc.lab.ledger;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.platform.json.Key;

/** An event of a run. Its time {@code at} is in nanoseconds on the run's own steady clock. */
public sealed interface LedgerEntry {
    /** The time of the event. */
    long at();

    /** What became of a message that a writer sends. */
    sealed interface Sent extends LedgerEntry {
        String writer();

        long counter();
    }

    /** A message is about to be sent, for the first time or again with the same {@code Nats-Msg-Id}. */
    @JsonTypeName("attempt")
    record Attempt(
            @JsonProperty("at") long at,
            @JsonProperty("writer") String writer,
            @JsonProperty("n") long counter) implements Sent {}

    /**
     * The stream has acknowledged a message.
     *
     * @param duplicate whether the stream says that it had it already
     */
    @JsonTypeName("ack")
    record Ack(
            @JsonProperty("at") long at,
            @JsonProperty("writer") String writer,
            @JsonProperty("n") long counter,
            @JsonProperty("stream") String stream,
            @JsonProperty("seq") long sequence,
            @JsonProperty("duplicate") @Key(optional = true) boolean duplicate)
            implements Sent {}

    /** No answer came in time; the message may be stored now or later. */
    @JsonTypeName("timeout")
    record Timeout(
            @JsonProperty("at") long at,
            @JsonProperty("writer") String writer,
            @JsonProperty("n") long counter) implements Sent {}

    /** The message was refused: no server listens (503), the stream reports an error, or there is no connection. */
    @JsonTypeName("refused")
    record Refused(
            @JsonProperty("at") long at,
            @JsonProperty("writer") String writer,
            @JsonProperty("n") long counter,
            @JsonProperty("reason") String reason)
            implements Sent {}

    /** A consumer received a message and acknowledges it. */
    @JsonTypeName("taken")
    record Taken(
            @JsonProperty("at") long at,
            @JsonProperty("writer") String writer,
            @JsonProperty("n") long counter,
            @JsonProperty("stream") String stream,
            @JsonProperty("consumer") String consumer,
            @JsonProperty("seq") long sequence)
            implements LedgerEntry {}

    /** The server reports that a consumer has acknowledged everything up to this sequence of the stream. */
    @JsonTypeName("floor")
    record Floor(
            @JsonProperty("at") long at,
            @JsonProperty("stream") String stream,
            @JsonProperty("consumer") String consumer,
            @JsonProperty("seq") long sequence)
            implements LedgerEntry {}

    /**
     * The writers of a site connected to a server.
     *
     * @param inOwnSite whether the server is in their own site
     */
    @JsonTypeName("moved")
    record Moved(
            @JsonProperty("at") long at,
            @JsonProperty("site") String site,
            @JsonProperty("server") String server,
            @JsonProperty("home") boolean inOwnSite)
            implements LedgerEntry {}

    /** The run ended normally. Without this entry, the ledger was cut off. */
    @JsonTypeName("end")
    record End(@JsonProperty("at") long at) implements LedgerEntry {}
}
