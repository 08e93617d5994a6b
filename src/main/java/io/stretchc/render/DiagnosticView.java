package io.stretchc.render;

import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Severity;
import java.util.List;

/**
 * Findings of one run, ready to be shown.
 *
 * @param accepted how many more were found that the topology accepts
 * @param files how many files were looked at
 */
public record DiagnosticView(List<Diagnostic> diagnostics, int accepted, int files) {
    /** The number of findings with this severity. */
    public long count(Severity severity) {
        return diagnostics.stream().filter(d -> d.severity() == severity).count();
    }

    /** One line with the number of findings. */
    public String summary() {
        String text = Messages.count(count(Severity.ERROR), "error") + ", "
                + Messages.count(count(Severity.WARNING), "warning") + ", "
                + Messages.count(count(Severity.HINT), "hint") + " in " + Messages.count(files, "file");
        return accepted == 0 ? text : text + "; " + Messages.count(accepted, "finding") + " accepted";
    }
}
