package io.stretchc.drill.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.lab.ledger.AuditReport;
import io.stretchc.lab.ledger.Divergence;
import io.stretchc.lab.ledger.Interval;
import java.util.List;

/** The output of {@code lab audit}, as far as a drill needs it. */
public record AuditOutput(
        @JsonProperty("verdict") AuditReport.Verdict verdict,
        @JsonProperty("streams") List<Stream> streams) {
    /** The findings about one stream. */
    public record Stream(
            String name,
            Lost lost,
            Messages duplicated,
            Messages unexpected,
            List<Divergence> diverged,
            List<Floor> ackFloorsBack) {
        /** The number of consumers whose ack floor went back. A position among lost messages is worth nothing. */
        long lastingAckFloorRegressions() {
            return lost.messages() > 0
                    ? 0
                    : ackFloorsBack.stream().filter(Floor::lasting).count();
        }

        /** The number of other faults: messages stored twice or never sent, copies that differ. */
        long otherViolations() {
            return duplicated.messages() + unexpected.messages() + diverged.size();
        }
    }

    /** Acknowledged messages that are gone, by their place in the stream. */
    public record Lost(long messages, Messages prefix, Messages middle, Messages postfix, double rpoSeconds) {
        java.util.stream.Stream<Interval> intervals() {
            return java.util.stream.Stream.of(prefix, middle, postfix)
                    .flatMap(m -> m.intervals().stream())
                    .map(Interval::parse);
        }
    }

    /** Messages, of which only some are named when there are very many. */
    public record Messages(long messages, List<String> intervals) {}

    /** An ack floor that went back, for a while or for good. */
    public record Floor(boolean lasting) {}
}
