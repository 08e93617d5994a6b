package io.stretchc.render.diagnostics;

import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Span;
import io.stretchc.render.GithubAnnotation;
import java.util.stream.Collectors;

/** Renders diagnostics as GitHub workflow commands, which GitHub shows as annotations of the changed lines. */
public final class GithubDiagnostics {
    private GithubDiagnostics() {}

    public static String render(DiagnosticView view) {
        return view.diagnostics().stream()
                .map(GithubDiagnostics::renderAnnotation)
                .collect(Collectors.joining());
    }

    private static String renderAnnotation(Diagnostic diagnostic) {
        Span span = diagnostic.span();
        String endColumn = span.endLine() == span.line() ? ",endColumn=" + span.endColumn() : "";
        var annotation = new GithubAnnotation(
                diagnostic.severity(),
                diagnostic.file(),
                "line=" + span.line() + ",col=" + span.column() + endColumn,
                diagnostic.code() + ": " + diagnostic.code().title(),
                diagnostic.text() + "\n" + diagnostic.remedy());
        return annotation.render();
    }
}
