package io.stretchc.lab.ledger;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The audit of one stream.
 *
 * @param leader the server whose replica was compared with the ledger; null if it could not be read, in which case only
 *     the counts from the ledger are meaningful
 * @param lost the acknowledged messages that are missing from the leader's replica without an explanation
 * @param lostButHeld the number of lost messages that followers still have, by server
 * @param rpoNanos the time from sending the first lost message to the ack of the last one; 0 if none is lost
 * @param duplicated the messages that are stored at more than one sequence
 * @param unexpected the stored messages that, according to the ledger, were never sent
 * @param divergences the replicas that contradict the leader's
 * @param behind the number of the leader's last messages that a follower does not have yet, by server
 * @param messagesByServer the number of messages on each replica that was read
 * @param unread the reason for each replica that could not be read, by server
 */
public record StreamAudit(
        LedgerHeader.Stream stream,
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
        List<AckFloorRegression> ackFloorRegressions,
        SortedMap<String, Integer> messagesByServer,
        SortedMap<String, String> unread) {
    /**
     * Numbers of messages, and of attempts to send them.
     *
     * @param attempts attempts, including retries
     * @param messages messages that were sent at least once
     * @param acked messages that were acknowledged
     * @param ok messages that are stored, or were consumed from a queue
     * @param recovered those of {@code ok} that were never acknowledged
     * @param unknown messages that are not stored, and for which some attempt had no response
     * @param refused messages that are not stored, and were refused at every attempt
     * @param overwritten acknowledged messages that a later value of the same key has replaced
     * @param consumed those of {@code ok} that were consumed and are no longer stored
     * @param undetermined acknowledged messages that may have been removed legitimately: by a consumer after the end of
     *     the ledger, or by the stream's limits
     * @param beyondLedger stored messages that were sent after the end of a truncated ledger
     * @param foreign stored messages that are not from this run
     * @param timeouts attempts without a response
     * @param refusals attempts that were refused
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

    /** Returns the number of lost acknowledged messages, which is the RPO in messages. */
    public long lostMessages() {
        return lost.values().stream().mapToLong(Intervals::messages).sum();
    }

    /** Returns whether any replica stores a message of this run. */
    public boolean hasMessagesOfRun() {
        return counts.ok() - counts.consumed() + counts.beyondLedger() + unexpected.messages() > 0
                || !lostButHeld.isEmpty();
    }

    /** Returns whether a guarantee of JetStream was violated. */
    public boolean hasViolation() {
        return lostMessages() > 0
                || duplicated.messages() > 0
                || unexpected.messages() > 0
                || !divergences.isEmpty()
                || ackFloorRegressions.stream().anyMatch(AckFloorRegression::isLasting);
    }

    public Intervals lostAt(LossPosition position) {
        return Objects.requireNonNull(lost.get(position));
    }
}
