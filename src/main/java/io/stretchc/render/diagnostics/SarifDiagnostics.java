package io.stretchc.render.diagnostics;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.diag.Span;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Renders diagnostics as SARIF 2.1.0, which code-scanning services accept. The records follow its specification. */
public final class SarifDiagnostics {
    private static final String SCHEMA =
            "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json";

    private SarifDiagnostics() {}

    private record SarifLog(
            @JsonProperty("$schema") String schema,
            @JsonProperty("version") String version,
            @JsonProperty("runs") List<Run> runs) {}

    private record Run(
            @JsonProperty("tool") Tool tool,
            @JsonProperty("columnKind") String columnKind,
            @JsonProperty("results") List<Result> results) {}

    private record Tool(@JsonProperty("driver") ToolComponent driver) {}

    private record ToolComponent(
            @JsonProperty("name") String name,
            @JsonProperty("rules") List<ReportingDescriptor> rules) {}

    private record ReportingDescriptor(
            @JsonProperty("id") String id,
            @JsonProperty("shortDescription") Message shortDescription,
            @JsonProperty("help") Message help,
            @JsonProperty("defaultConfiguration") ReportingConfiguration defaultConfiguration) {}

    private record ReportingConfiguration(
            @JsonProperty("level") String level) {}

    private record Result(
            @JsonProperty("ruleId") String ruleId,
            @JsonProperty("level") String level,
            @JsonProperty("message") Message message,
            @JsonProperty("locations") List<Location> locations,
            @JsonProperty("relatedLocations") Optional<List<Location>> relatedLocations) {}

    private record Message(@JsonProperty("text") String text) {}

    private record Location(
            @JsonProperty("physicalLocation") PhysicalLocation physicalLocation,
            @JsonProperty("message") Optional<Message> message) {}

    private record PhysicalLocation(
            @JsonProperty("artifactLocation") ArtifactLocation artifactLocation,
            @JsonProperty("region") Region region) {}

    private record ArtifactLocation(@JsonProperty("uri") String uri) {}

    private record Region(
            @JsonProperty("startLine") int startLine,
            @JsonProperty("startColumn") int startColumn,
            @JsonProperty("endLine") int endLine,
            @JsonProperty("endColumn") int endColumn) {}

    /** Renders a log with one run, whose rules are all codes that stretchc has. */
    public static String render(DiagnosticView view) {
        List<ReportingDescriptor> rules =
                Stream.of(Code.values()).map(SarifDiagnostics::toRule).toList();
        List<Result> results =
                view.diagnostics().stream().map(SarifDiagnostics::toResult).toList();
        var run = new Run(new Tool(new ToolComponent("stretchc", rules)), "unicodeCodePoints", results);
        return JsonResult.lines(new SarifLog(SCHEMA, "2.1.0", List.of(run)));
    }

    private static ReportingDescriptor toRule(Code code) {
        return new ReportingDescriptor(
                code.name(),
                new Message(code.title()),
                new Message("stretchc explain " + code),
                new ReportingConfiguration(toLevel(code.severity())));
    }

    private static Result toResult(Diagnostic diagnostic) {
        var location = new Location(toPhysicalLocation(diagnostic.file(), diagnostic.span()), Optional.empty());
        List<Location> related = diagnostic.related().stream()
                .map(r -> new Location(toPhysicalLocation(r.file(), r.span()), Optional.of(new Message(r.message()))))
                .toList();
        return new Result(
                diagnostic.code().name(),
                toLevel(diagnostic.severity()),
                new Message(diagnostic.message() + " Fix: " + diagnostic.fix()),
                List.of(location),
                related.isEmpty() ? Optional.empty() : Optional.of(related));
    }

    private static PhysicalLocation toPhysicalLocation(String file, Span span) {
        return new PhysicalLocation(
                new ArtifactLocation(toUri(file)),
                new Region(span.line(), span.column(), span.endLine(), span.endColumn()));
    }

    private static String toUri(String file) {
        String path = Messages.percentEncode(file.replace('\\', '/'), "/._-~");
        return file.startsWith("/") ? "file://" + path : path;
    }

    private static String toLevel(Severity severity) {
        return severity == Severity.HINT ? "note" : severity.toString();
    }
}
