package io.stretchc.recovery.run.watch;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.Finding;
import io.stretchc.recovery.run.EndCheck;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The checks of the final verification on which no snapshot has allowed a verdict yet. One verdict is enough for each:
 * among many busy streams, some are undecided in every snapshot.
 */
public final class UnconfirmedChecks {
    private final EndCheck endCheck;

    /** Null before the first snapshot. */
    private @Nullable List<String> remaining;

    public UnconfirmedChecks(EndCheck endCheck) {
        this.endCheck = endCheck;
    }

    /** Takes a snapshot without violations into account, and describes the checks that are still undecided. */
    public List<String> update(ClusterSnapshot snapshot, @Nullable ClusterSnapshot previous) {
        List<String> undecided = endCheck.findUnconfirmed(snapshot, previous).stream()
                .map(UnconfirmedChecks::describe)
                .toList();
        remaining = Objects.requireNonNullElse(remaining, undecided).stream()
                .filter(Set.copyOf(undecided)::contains)
                .toList();
        return remaining;
    }

    /** The text has no changing numbers, so that it identifies the check in the next snapshot. */
    private static String describe(Finding finding) {
        return finding.invariant()
                .describeViolation(finding.subject(), "Unknown: no reading has confirmed this while clients write.");
    }
}
