package io.stretchc.lab.ledger;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.platform.json.Stored;

/** One line of a ledger after its header. */
public sealed interface LedgerEntry
        permits LedgerEntry.Sent,
                LedgerEntry.Consumed,
                LedgerEntry.AckFloor,
                LedgerEntry.Connected,
                LedgerEntry.End,
                ApplicationEntry {
    /** Returns the time of the event, in nanoseconds since the load began, by a monotonic clock. */
    long at();

    /** An attempt to publish a message, or the outcome of one. */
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
     * @param duplicate whether the stream had stored the message already
     */
    @JsonTypeName("ack")
    record Ack(
            @JsonProperty("at") long at,
            @JsonProperty("writer") String writer,
            @JsonProperty("n") long counter,
            @JsonProperty("stream") String stream,
            @JsonProperty("seq") long sequence,

            @JsonProperty("duplicate") @Stored(optional = true)
            boolean duplicate)
            implements Sent {}

    /** No response came in time. The message may be stored, now or later. */
    @JsonTypeName("timeout")
    record Timeout(
            @JsonProperty("at") long at,
            @JsonProperty("writer") String writer,
            @JsonProperty("n") long counter) implements Sent {}

    /**
     * The attempt failed without storing the message: there were no responders (503), the stream reported an error, or
     * there was no connection.
     */
    @JsonTypeName("refused")
    record Refused(
            @JsonProperty("at") long at,
            @JsonProperty("writer") String writer,
            @JsonProperty("n") long counter,
            @JsonProperty("reason") String reason)
            implements Sent {}

    /** A message was delivered to the load's consumer, which acknowledges it next. */
    @JsonTypeName("taken")
    record Consumed(
            @JsonProperty("at") long at,
            @JsonProperty("writer") String writer,
            @JsonProperty("n") long counter,
            @JsonProperty("stream") String stream,
            @JsonProperty("consumer") String consumer,
            @JsonProperty("seq") long sequence)
            implements LedgerEntry {}

    /** The ack floor of a consumer as the server reported it, as a stream sequence. */
    @JsonTypeName("floor")
    record AckFloor(
            @JsonProperty("at") long at,
            @JsonProperty("stream") String stream,
            @JsonProperty("consumer") String consumer,
            @JsonProperty("seq") long sequence)
            implements LedgerEntry {}

    /** The writers of a site connected to a server. */
    @JsonTypeName("moved")
    record Connected(
            @JsonProperty("at") long at,
            @JsonProperty("site") String site,
            @JsonProperty("server") String server,
            @JsonProperty("home") boolean inOwnSite)
            implements LedgerEntry {}

    /** The run ended normally. A ledger without this entry is truncated. */
    @JsonTypeName("end")
    record End(@JsonProperty("at") long at) implements LedgerEntry {}
}
