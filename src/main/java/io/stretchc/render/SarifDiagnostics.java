package io.stretchc.render;

import static io.stretchc.platform.json.JsonResult.all;
import static io.stretchc.platform.json.JsonResult.fields;

import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.diag.Span;
import io.stretchc.platform.json.JsonResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Renders findings as SARIF 2.1.0, which code-scanning services accept. */
public final class SarifDiagnostics {
    private static final String SCHEMA =
            "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json";

    private SarifDiagnostics() {}

    /** One log with one run. */
    public static String render(DiagnosticView view) {
        List<?> rules = all(List.of(Code.values()), SarifDiagnostics::rule);
        var run = fields(
                "tool", fields("driver", fields("name", "stretchc", "rules", rules)),
                "columnKind", "unicodeCodePoints",
                "results", all(view.diagnostics(), SarifDiagnostics::result));
        return JsonResult.lines(fields("$schema", SCHEMA, "version", "2.1.0", "runs", List.of(run)));
    }

    private static Map<String, @Nullable Object> rule(Code code) {
        return fields(
                "id", code.name(),
                "shortDescription", fields("text", code.title()),
                "help", fields("text", "stretchc explain " + code),
                "defaultConfiguration", fields("level", level(code.severity())));
    }

    private static Map<String, @Nullable Object> result(Diagnostic d) {
        List<?> related =
                all(d.related(), r -> location(r.file(), r.span(), fields("message", fields("text", r.message()))));
        return fields(
                "ruleId", d.code().name(),
                "level", level(d.severity()),
                "message", fields("text", d.message() + " Fix: " + d.fix()),
                "locations", List.of(location(d.file(), d.span(), fields())),
                "relatedLocations", Optional.of(related).filter(r -> !r.isEmpty()));
    }

    private static Map<String, @Nullable Object> location(String file, Span span, Map<String, ?> more) {
        var region = fields(
                "startLine", span.line(),
                "startColumn", span.column(),
                "endLine", span.endLine(),
                "endColumn", span.endColumn());
        return fields(
                "physicalLocation", fields("artifactLocation", fields("uri", uri(file)), "region", region), "", more);
    }

    private static String uri(String file) {
        String uri = Messages.percent(file.replace('\\', '/'), "/._-~");
        return file.startsWith("/") ? "file://" + uri : uri;
    }

    private static String level(Severity severity) {
        return severity == Severity.HINT ? "note" : severity.toString();
    }
}
