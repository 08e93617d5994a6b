package io.stretchc.render.diagnostics;

import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.diag.Span;
import io.stretchc.render.TextLines;

/** Renders diagnostics as GitHub workflow commands, which GitHub shows as annotations of the changed lines. */
public final class GithubDiagnostics {
    private GithubDiagnostics() {}

    public static String render(DiagnosticView view) {
        var text = new TextLines();
        for (Diagnostic diagnostic : view.diagnostics()) {
            Span span = diagnostic.span();
            String command = diagnostic.severity() == Severity.HINT
                    ? "notice"
                    : diagnostic.severity().toString();
            String endColumn = span.endLine() == span.line() ? ",endColumn=" + span.endColumn() : "";
            text.addLine(
                    "::%s file=%s,line=%s,col=%s%s,title=%s::%s",
                    command,
                    escapeProperty(diagnostic.file()),
                    span.line(),
                    span.column(),
                    endColumn,
                    escapeProperty(diagnostic.code() + ": " + diagnostic.code().title()),
                    escapeMessage(diagnostic.message() + "\n" + diagnostic.fix()));
        }
        return text.toString();
    }

    public static String escapeMessage(String text) {
        return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
    }

    public static String escapeProperty(String text) {
        return escapeMessage(text).replace(":", "%3A").replace(",", "%2C");
    }
}
