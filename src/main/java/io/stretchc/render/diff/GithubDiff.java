package io.stretchc.render.diff;

import io.stretchc.change.diff.Acknowledgements;
import io.stretchc.change.diff.ChangeReview;
import io.stretchc.language.diag.Severity;
import io.stretchc.render.GithubAnnotation;
import io.stretchc.render.TextLines;

/** Renders the critical findings of a change as GitHub workflow commands, which annotate the lines that cause them. */
public final class GithubDiff {
    private GithubDiff() {}

    /** An acknowledged finding is still annotated, but as a warning. */
    public static String render(ChangeReview review) {
        var text = new TextLines();
        for (ChangeReview.Finding finding : review.findings()) {
            boolean isAcknowledged = review.isAcknowledged(finding);
            String message = finding.warning().text();
            if (review.isEnforced() && !isAcknowledged) {
                message += "\nTo accept the risk, add this line to the pull request description:\n"
                        + Acknowledgements.format(finding.id());
            }
            Severity severity = isAcknowledged ? Severity.WARNING : Severity.ERROR;
            String title = isAcknowledged ? "Critical change (acknowledged)" : "Critical change";
            for (ChangeReview.Line line : finding.lines()) {
                text.add(new GithubAnnotation(severity, line.file(), "line=" + line.number(), title, message).render());
            }
        }
        return text.toString();
    }
}
