package io.stretchc.lab.ledger;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The findings of an audit.
 *
 * @param ledgerComplete whether the ledger covers the entire run
 * @param ledgerTorn whether the ledger ends in the middle of a line
 * @param connections the servers to which the writers of each site connected
 */
public record AuditReport(
        LedgerHeader header,
        boolean ledgerComplete,
        boolean ledgerTorn,
        List<StreamAudit> streams,
        List<LedgerEntry.Connected> connections) {
    /** The overall result of an audit. */
    public enum Verdict {
        /** Every stream was read, and no violation was found. */
        @JsonProperty("kept")
        PASSED,
        /** A guarantee is violated; see {@link StreamAudit#hasViolation}. */
        @JsonProperty("broken")
        VIOLATED,
        /** No violation was found, but a stream could not be read. */
        @JsonProperty("open")
        INCONCLUSIVE
    }

    public Verdict verdict() {
        if (streams.stream().anyMatch(StreamAudit::hasViolation)) {
            return Verdict.VIOLATED;
        }
        return streams.stream().anyMatch(stream -> stream.leader() == null) ? Verdict.INCONCLUSIVE : Verdict.PASSED;
    }

    /** Counts the acknowledged messages of all streams that may or may not be lost. */
    public long undeterminedMessages() {
        return streams.stream().mapToLong(s -> s.counts().undetermined()).sum();
    }

    /** Returns whether messages are lost and no replica of any stream has a single message of this run. */
    public boolean isLoadAbsent() {
        return lostMessages() > 0
                && streams.stream().noneMatch(s -> s.leader() == null)
                && streams.stream().noneMatch(StreamAudit::hasMessagesOfRun);
    }

    /**
     * Returns whether the audit read another cluster than the load wrote to: the name differs, and no message of the
     * run is there. The name alone proves nothing, because the same streams can be reached through a leaf node or
     * through another cluster of a super-cluster.
     *
     * @param cluster the name of the cluster that was read; empty if it is unknown
     */
    public boolean isOtherCluster(String cluster) {
        return !cluster.isEmpty()
                && !header.cluster().isEmpty()
                && !cluster.equals(header.cluster())
                && streams.stream().noneMatch(StreamAudit::hasMessagesOfRun);
    }

    /** Counts the lost acknowledged messages of all streams. */
    public long lostMessages() {
        return streams.stream().mapToLong(StreamAudit::lostMessages).sum();
    }
}
