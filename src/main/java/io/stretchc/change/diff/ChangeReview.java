package io.stretchc.change.diff;

import io.stretchc.compiler.check.CheckedTopology;
import io.stretchc.platform.hash.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The critical findings of a change between two topology files, and whether they are acknowledged.
 *
 * <p>The id of a finding is a hash of its values and of the old topology. An acknowledgement therefore covers neither a
 * worse version of the same change, nor any change of a topology that has been edited since.
 *
 * @param acknowledgedIds the ids that were given, whether or not a finding has them
 * @param isEnforced whether a finding without an acknowledgement fails the review
 */
public record ChangeReview(List<Finding> findings, List<String> acknowledgedIds, boolean isEnforced) {
    /** For a comparison whose baseline is not a topology file. */
    public static final ChangeReview NONE = new ChangeReview(List.of(), List.of(), /* isEnforced= */ false);

    private static final int ID_DIGITS = 10;

    /**
     * A critical finding.
     *
     * @param lines the lines of the new topology file that are its likely cause; at least one
     */
    public record Finding(CriticalWarning warning, String id, List<Line> lines) {}

    /** A line of the new topology file, or of one of its bases. */
    public record Line(String file, int number, boolean isInherited) {}

    /**
     * Identifies and locates the critical findings of a diff between two valid topologies.
     *
     * @param toPath gives the path that a reviewer knows for the name under which a file was read
     */
    public static ChangeReview of(
            TopologyDiff diff, CheckedTopology before, CheckedTopology after, UnaryOperator<String> toPath) {
        var edits = new EditedLines(
                Objects.requireNonNull(before.document()),
                Objects.requireNonNull(after.document()),
                Objects.requireNonNull(after.topology()).source().streamEntries());
        String baseline = before.hash();
        var findings = new ArrayList<Finding>();
        for (Warning warning : diff.warnings()) {
            if (warning instanceof CriticalWarning critical) {
                String hash = Sha256.hex(baseline + "\n" + critical.facts());
                findings.add(new Finding(
                        critical,
                        critical.idPrefix() + "-" + hash.substring(0, ID_DIGITS),
                        edits.linesOf(critical, toPath)));
            }
        }
        return new ChangeReview(findings, List.of(), /* isEnforced= */ false);
    }

    /** Returns this review as one that fails unless the ids acknowledge all findings. */
    public ChangeReview enforcedWith(List<String> ids) {
        return new ChangeReview(findings, ids, /* isEnforced= */ true);
    }

    public Optional<Finding> find(Warning warning) {
        return findings.stream()
                .filter(finding -> finding.warning().equals(warning))
                .findFirst();
    }

    public boolean isAcknowledged(Finding finding) {
        return acknowledgedIds.contains(finding.id());
    }

    /** Returns the findings that fail the review. */
    public List<Finding> blockingFindings() {
        return findings.stream()
                .filter(finding -> isEnforced && !isAcknowledged(finding))
                .toList();
    }

    /** Returns the acknowledged ids that no finding has. */
    public List<String> unmatchedIds() {
        return acknowledgedIds.stream()
                .filter(id ->
                        findings.stream().noneMatch(finding -> finding.id().equals(id)))
                .toList();
    }
}
