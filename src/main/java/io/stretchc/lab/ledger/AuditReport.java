package io.stretchc.lab.ledger;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The findings of an audit.
 *
 * @param ledgerComplete whether the ledger covers the whole run
 * @param ledgerTorn whether its last line was cut off
 * @param connections where the writers of each site were connected
 */
public record AuditReport(
        Header header,
        boolean ledgerComplete,
        boolean ledgerTorn,
        List<StreamAudit> streams,
        List<LedgerEntry.Moved> connections) {
    /** The verdict. */
    public enum Verdict {
        /** Every stream was read, and no broken promise was found. */
        @JsonProperty("kept")
        KEPT,
        /** A promise is broken. */
        @JsonProperty("broken")
        BROKEN,
        /** No broken promise was found, but a stream could not be read. */
        @JsonProperty("open")
        OPEN
    }

    /** The verdict. */
    public Verdict verdict() {
        return streams.stream().anyMatch(StreamAudit::hasViolation)
                ? Verdict.BROKEN
                : streams.stream().anyMatch(s -> s.leader() == null) ? Verdict.OPEN : Verdict.KEPT;
    }

    /** The number of acknowledged messages, over all streams, that may or may not be lost. */
    public long undeterminedMessages() {
        return streams.stream().mapToLong(s -> s.counts().undetermined()).sum();
    }

    /** Returns whether messages are lost and no copy of any stream has a single message of this run. */
    public boolean isLoadAbsent() {
        return lostMessages() > 0
                && streams.stream().noneMatch(s -> s.leader() == null)
                && streams.stream().noneMatch(StreamAudit::hasMessagesOfRun);
    }

    /**
     * Returns whether this is not the cluster that the load was sent to: its name differs, and no message of the run is
     * here. The name alone proves nothing, since the same streams can be reached through a leaf node or another cluster
     * of a super-cluster.
     *
     * @param cluster name of the cluster that was read; empty if it is unknown
     */
    public boolean elsewhere(String cluster) {
        return !cluster.isEmpty()
                && !header.cluster().isEmpty()
                && !cluster.equals(header.cluster())
                && streams.stream().noneMatch(StreamAudit::hasMessagesOfRun);
    }

    /** The number of lost acknowledged messages, over all streams. */
    public long lostMessages() {
        return streams.stream().mapToLong(StreamAudit::lostMessages).sum();
    }
}
