package io.stretchc.lab.ledger;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The audit of one stream.
 *
 * @param leader the server whose copy was compared with the ledger; null if there was none, in which case only the
 *     figures of the ledger mean anything
 * @param lost acknowledged messages that are missing from the leader's copy without another explanation
 * @param lostButHeld the number of lost messages that other servers still have, by server
 * @param rpoNanos nanoseconds from sending the first lost message to the ack of the last one; 0 if none is lost
 * @param duplicated messages that are stored at more than one sequence
 * @param unexpected messages in the stream that were never sent according to the ledger
 * @param divergences copies that contradict the leader's
 * @param behind the number of the leader's last messages that a copy does not have yet, by server
 * @param messagesByServer the number of messages on each server that was read
 */
public record StreamAudit(
        Header.Stream stream,
        @Nullable String leader,
        Counts counts,
        Map<LossPosition, Intervals> lost,
        SortedMap<String, Long> lostButHeld,
        long rpoNanos,
        AckGap longestAckGap,
        Intervals duplicated,
        Intervals unexpected,
        List<Divergence> divergences,
        SortedMap<String, Long> behind,
        List<FloorBack> floorsBack,
        SortedMap<String, Integer> messagesByServer,
        SortedMap<String, String> unread) {
    /**
     * Numbers of messages.
     *
     * @param attempts attempts to send, including repeated ones
     * @param messages messages sent at least once
     * @param acked acknowledged
     * @param ok sent and read
     * @param recovered read, although the outcome of sending was unknown
     * @param unknown not read, and the outcome of sending was unknown
     * @param refused refused at every attempt, and not read
     * @param overwritten acknowledged, and replaced by a later message with the same key from any sender
     * @param consumed acknowledged, removed from the stream, and delivered to a consumer before
     * @param undetermined acknowledged and removed, perhaps legitimately: by a consumer after the end of the ledger, or by
     *     the limits of the stream
     * @param beyondLedger read, but sent after the ledger was cut off
     * @param foreign read, but not from this run
     */
    public record Counts(
            @JsonProperty("attempts") long attempts,
            @JsonProperty("messages") long messages,
            @JsonProperty("acked") long acked,
            @JsonProperty("ok") long ok,
            @JsonProperty("recovered") long recovered,
            @JsonProperty("unknown") long unknown,
            @JsonProperty("refused") long refused,
            @JsonProperty("overwritten") long overwritten,
            @JsonProperty("taken") long consumed,
            @JsonProperty("cannot_tell") long undetermined,
            @JsonProperty("beyond_ledger") long beyondLedger,
            @JsonProperty("foreign") long foreign,
            @JsonProperty("timeouts") long timeouts,
            @JsonProperty("refusals") long refusals) {}

    /** The number of lost acknowledged messages: the RPO in messages. */
    public long lostMessages() {
        return lost.values().stream().mapToLong(Intervals::messages).sum();
    }

    /** Returns whether a copy has a message of this run. */
    public boolean hasMessagesOfRun() {
        return counts.ok() - counts.consumed() + counts.beyondLedger() + unexpected.messages() > 0
                || !lostButHeld.isEmpty();
    }

    /** Returns whether a promise is broken. */
    public boolean hasViolation() {
        return lostMessages() > 0
                || duplicated.messages() > 0
                || unexpected.messages() > 0
                || !divergences.isEmpty()
                || floorsBack.stream().anyMatch(FloorBack::lasting);
    }
}
