package io.stretchc.render.diagnostics;

import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Severity;
import io.stretchc.platform.text.Messages;
import java.util.List;

/**
 * The diagnostics of one run, as the renderers take them.
 *
 * @param accepted the number of further diagnostics that the topology accepts, and that are not shown
 * @param files the number of files that were checked
 */
public record DiagnosticView(List<Diagnostic> diagnostics, int accepted, int files) {
    public long count(Severity severity) {
        return diagnostics.stream().filter(d -> d.severity() == severity).count();
    }

    /** Returns one line with the number of diagnostics of each severity. */
    public String summary() {
        String counts = Messages.formatCount(count(Severity.ERROR), "error") + ", "
                + Messages.formatCount(count(Severity.WARNING), "warning") + ", "
                + Messages.formatCount(count(Severity.HINT), "hint") + " in " + Messages.formatCount(files, "file");
        return accepted == 0 ? counts : counts + "; " + Messages.formatCount(accepted, "finding") + " accepted";
    }
}
