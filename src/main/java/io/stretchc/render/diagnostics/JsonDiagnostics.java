package io.stretchc.render.diagnostics;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.diag.Span;
import io.stretchc.platform.json.JsonResult;
import java.util.List;

/** Renders diagnostics as JSON. */
public final class JsonDiagnostics {
    private JsonDiagnostics() {}

    private record Document(
            @JsonProperty("errors") long errors,
            @JsonProperty("warnings") long warnings,
            @JsonProperty("hints") long hints,
            @JsonProperty("accepted") int accepted,
            @JsonProperty("diagnostics") List<DiagnosticJson> diagnostics) {}

    private record DiagnosticJson(
            @JsonProperty("code") String code,
            @JsonProperty("severity") String severity,
            @JsonProperty("file") String file,
            @JsonUnwrapped Span span,
            @JsonProperty("message") String message,
            @JsonProperty("fix") String fix,
            @JsonProperty("related") List<RelatedJson> related) {}

    private record RelatedJson(
            @JsonProperty("file") String file,
            @JsonUnwrapped Span span,
            @JsonProperty("message") String message) {}

    public static String render(DiagnosticView view) {
        return JsonResult.document(new Document(
                view.count(Severity.ERROR),
                view.count(Severity.WARNING),
                view.count(Severity.HINT),
                view.accepted(),
                view.diagnostics().stream().map(JsonDiagnostics::toJson).toList()));
    }

    private static DiagnosticJson toJson(Diagnostic diagnostic) {
        List<RelatedJson> related = diagnostic.related().stream()
                .map(r -> new RelatedJson(r.file(), r.span(), r.message()))
                .toList();
        return new DiagnosticJson(
                diagnostic.code().name(),
                diagnostic.severity().toString(),
                diagnostic.file(),
                diagnostic.span(),
                diagnostic.message(),
                diagnostic.fix(),
                related);
    }
}
