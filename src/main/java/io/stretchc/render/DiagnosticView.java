package io.stretchc.render;

import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Severity;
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
        String counts = Messages.count(count(Severity.ERROR), "error") + ", "
                + Messages.count(count(Severity.WARNING), "warning") + ", "
                + Messages.count(count(Severity.HINT), "hint") + " in " + Messages.count(files, "file");
        return accepted == 0 ? counts : counts + "; " + Messages.count(accepted, "finding") + " accepted";
    }
}
