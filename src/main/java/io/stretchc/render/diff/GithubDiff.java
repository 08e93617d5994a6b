package io.stretchc.render.diff;

import io.stretchc.change.diff.Acknowledgements;
import io.stretchc.change.diff.ChangeReview;
import io.stretchc.render.TextLines;
import io.stretchc.render.diagnostics.GithubDiagnostics;

/** Renders the critical findings of a change as GitHub workflow commands, which annotate the lines that cause them. */
public final class GithubDiff {
    private GithubDiff() {}

    /** An acknowledged finding is still annotated, but as a warning. */
    public static String render(ChangeReview review, String topologyFile) {
        var text = new TextLines();
        for (ChangeReview.Finding finding : review.findings()) {
            boolean isAcknowledged = review.isAcknowledged(finding);
            String message = finding.cause().describe();
            if (review.isEnforced() && !isAcknowledged) {
                message += "\nTo accept the risk, add this line to the pull request description:\n"
                        + Acknowledgements.format(finding.id());
            }
            for (int line : finding.lines()) {
                text.addLine(
                        "::%s file=%s,line=%s,title=%s::%s",
                        isAcknowledged ? "warning" : "error",
                        GithubDiagnostics.escapeProperty(topologyFile),
                        line,
                        isAcknowledged ? "Critical change (acknowledged)" : "Critical change",
                        GithubDiagnostics.escapeMessage(message));
            }
        }
        return text.toString();
    }
}
