package io.stretchc.cluster.status;

import java.util.Comparator;

/**
 * The verdict on one invariant for one subject, as {@code verify} prints it.
 *
 * @param subject such as {@code stream acc1/foo}; {@code cluster} for an invariant that holds
 * @param evidence a sentence with names and numbers
 */
public record Finding(Invariant invariant, String subject, Verdict verdict, String evidence)
        implements Comparable<Finding> {
    private static final Comparator<Finding> ORDER = Comparator.comparing(Finding::verdict)
            .thenComparing(Finding::invariant)
            .thenComparing(Finding::subject)
            .thenComparing(Finding::evidence);

    @Override
    public int compareTo(Finding other) {
        return ORDER.compare(this, other);
    }
}
