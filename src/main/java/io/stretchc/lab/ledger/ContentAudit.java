package io.stretchc.lab.ledger;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Compares everything that checked applications have read with what their own calls imply.
 *
 * @param violations in the order in which they were found
 */
public record ContentAudit(long acknowledgedCalls, long readings, List<ContentViolation> violations) {

    /** Audits the entries of a ledger, which need not be complete. */
    public static ContentAudit of(List<ApplicationEntry> entries) {
        var violations = new ArrayList<ContentViolation>();
        for (ApplicationEntry entry : entries) {
            if (entry instanceof ApplicationEntry.Began began) {
                List<ApplicationEntry> own = entries.stream()
                        .filter(other -> other.stream().equals(began.stream()))
                        .sorted(Comparator.comparingLong(ApplicationEntry::at))
                        .toList();
                violations.addAll(new ApplicationAudit(began, own).findViolations());
            }
        }
        violations.sort(Comparator.comparingLong(ContentViolation::at));
        return new ContentAudit(
                entries.stream()
                        .filter(entry -> entry instanceof ApplicationEntry.Called called
                                && called.result().is(CallResult.Outcome.ACKNOWLEDGED))
                        .count(),
                entries.stream()
                        .filter(ApplicationEntry.Reading.class::isInstance)
                        .count(),
                violations);
    }
}
