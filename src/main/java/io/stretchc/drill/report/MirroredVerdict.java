package io.stretchc.drill.report;

import io.stretchc.lab.ledger.MirroredAudit;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Sums up the audited operations of a drill with mirrored clusters, and checks their guarantees. */
public record MirroredVerdict(List<MirroredOperation> operations, MirroredAudit audit) {

    public Rpo rpo() {
        long longest = operations.stream()
                .flatMap(operation -> Stream.ofNullable(operation.effects()))
                .mapToLong(MirroredOperation.Effects::rpo)
                .max()
                .orElse(0);
        return new Rpo(
                audit.missing().size(),
                operations.stream()
                        .mapToLong(MirroredOperation::lostUnexpectedly)
                        .sum(),
                Duration.ofNanos(longest).toMillis() / 1e3,
                audit.skipped() + audit.otherViolations());
    }

    /** Returns a sentence for each violated guarantee. */
    public List<String> violations() {
        var violations = new ArrayList<String>();
        for (MirroredOperation operation : operations) {
            if (operation.lostUnexpectedly() > 0) {
                violations.add(describeLoss(operation));
            }
        }
        if (audit.skipped() > 0) {
            violations.add("Consumers never received " + Messages.formatCount(audit.skipped(), "message")
                    + " of their streams.");
        }
        if (audit.otherViolations() > 0) {
            violations.add(
                    "The audit found " + Messages.formatCount(audit.otherViolations(), "violation")
                            + " other than message loss: messages that are stored twice or were never sent, or replicas that differ.");
        }
        return violations;
    }

    private static String describeLoss(MirroredOperation operation) {
        String loss = "The " + operation.period().title() + " lost "
                + Messages.formatCount(operation.lostUnexpectedly(), "acknowledged message");
        return loss
                + (operation.period().kind() == MirroredOperation.Kind.FAILOVER
                        ? " that the failback did not save."
                        : ".");
    }
}
