package io.stretchc.drill.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.lab.ledger.AuditReport;
import io.stretchc.lab.ledger.Divergence;
import io.stretchc.lab.ledger.Interval;
import java.util.List;

/** The parts of the JSON output of {@code lab audit} that a drill needs. */
public record AuditOutput(
        @JsonProperty("verdict") AuditReport.Verdict verdict,
        @JsonProperty("streams") List<Stream> streams) {
    /** The findings about one stream. */
    public record Stream(
            @JsonProperty("name") String name,
            @JsonProperty("lost") Lost lost,
            @JsonProperty("duplicated") Messages duplicated,
            @JsonProperty("unexpected") Messages unexpected,
            @JsonProperty("diverged") List<Divergence> diverged,
            @JsonProperty("ack_floors_back") List<Floor> ackFloorRegressions) {
        /** Counts the consumers whose ack floor is still too low. Where messages are lost, ack floors mean nothing. */
        long lastingAckFloorRegressions() {
            return lost.messages() > 0
                    ? 0
                    : ackFloorRegressions.stream().filter(Floor::lasting).count();
        }

        /** Counts duplicated messages, messages that were never sent, and diverged replicas. */
        long otherViolations() {
            return duplicated.messages() + unexpected.messages() + diverged.size();
        }
    }

    /** The acknowledged messages that are lost, by their position in the stream. */
    public record Lost(
            @JsonProperty("messages") long messages,
            @JsonProperty("prefix") Messages prefix,
            @JsonProperty("middle") Messages middle,
            @JsonProperty("postfix") Messages postfix,
            @JsonProperty("rpo_seconds") double rpoSeconds) {
        List<Interval> intervals() {
            return List.of(prefix, middle, postfix).stream()
                    .flatMap(part -> part.intervals().stream())
                    .map(Interval::parse)
                    .toList();
        }
    }

    /** A number of messages. If there are very many, the intervals list only some of them. */
    public record Messages(
            @JsonProperty("messages") long messages,
            @JsonProperty("intervals") List<String> intervals) {}

    /**
     * An ack floor that went back.
     *
     * @param lasting whether it was still too low at the time of the audit
     */
    public record Floor(@JsonProperty("lasting") boolean lasting) {}
}
