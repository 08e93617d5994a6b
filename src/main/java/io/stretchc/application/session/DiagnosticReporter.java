package io.stretchc.application.session;

import io.stretchc.compiler.files.OutputDirectory;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Severity;
import io.stretchc.render.Screen;
import io.stretchc.render.diagnostics.DiagnosticView;
import io.stretchc.render.diagnostics.GithubDiagnostics;
import io.stretchc.render.diagnostics.JsonDiagnostics;
import io.stretchc.render.diagnostics.SarifDiagnostics;
import io.stretchc.render.diagnostics.TextDiagnostics;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Renders the diagnostics of topology files, and decides whether they fail a command.
 *
 * @param strict whether warnings fail the command, too
 * @param outputDirectory the compiled output directory, which records the warning codes known at that time
 */
public record DiagnosticReporter(boolean strict, Path outputDirectory) {
    /** The constants are spelled as the user types them. */
    public enum Format {
        text,
        json,
        sarif,
        github
    }

    public static DiagnosticView view(List<TopologyLoader.Loaded> files) {
        var diagnostics = new ArrayList<Diagnostic>();
        var shown = new TreeSet<Diagnostic>(); // Environments share the findings of their base.
        int accepted = 0;
        for (TopologyLoader.Loaded file : files) {
            file.checked().diagnostics().stream().filter(shown::add).forEach(diagnostics::add);
            accepted += file.checked().accepted().size();
        }
        return new DiagnosticView(diagnostics, accepted, files.size());
    }

    public static String render(List<TopologyLoader.Loaded> files, Format format, Screen screen) {
        DiagnosticView view = view(files);
        return switch (format) {
            case text -> new TextDiagnostics(sourceLinesByFile(files), screen).render(view);
            case json -> JsonDiagnostics.render(view);
            case sarif -> SarifDiagnostics.render(view);
            case github -> GithubDiagnostics.render(view);
        };
    }

    /** Returns whether the findings make a command fail. */
    public boolean fails(List<TopologyLoader.Loaded> files) {
        DiagnosticView view = view(files);
        return view.count(Severity.ERROR) > 0
                || files.stream().anyMatch(file -> file.checked().topology() == null)
                || (strict && files.stream().anyMatch(this::hasEnforcedWarning));
    }

    /** Explains which warnings do not fail a strict check yet; empty if there are none. */
    public Optional<String> describeExemptWarnings(List<TopologyLoader.Loaded> files) {
        var newer = new TreeSet<String>();
        if (strict) {
            files.forEach(file -> newer.addAll(exemptWarnings(file)));
        }
        if (newer.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "`--strict` does not enforce " + String.join(", ", newer) + " yet, because " + outputDirectory
                        + " was compiled by an older stretchc. New checks are enforced after the next `stretchc compile`.");
    }

    /** Returns whether a file has a warning that fails a strict check. */
    private boolean hasEnforcedWarning(TopologyLoader.Loaded file) {
        return !exemptWarnings(file).containsAll(warningCodes(file));
    }

    /** Returns the codes of a file's warnings that were added to stretchc after its output directory was compiled. */
    private Set<String> exemptWarnings(TopologyLoader.Loaded file) {
        ResolvedTopology topology = file.checked().topology();
        if (topology == null) {
            return Set.of();
        }
        Path fileName = Path.of(file.source().name()).getFileName();
        Set<String> newerCodes = new OutputDirectory(
                        outputDirectory.resolve(topology.backbone().name()), String.valueOf(fileName))
                .warningsAddedSinceCompile();
        return warningCodes(file).stream().filter(newerCodes::contains).collect(Collectors.toSet());
    }

    private static List<String> warningCodes(TopologyLoader.Loaded file) {
        return file.checked().diagnostics().stream()
                .filter(diagnostic -> diagnostic.severity() == Severity.WARNING)
                .map(diagnostic -> diagnostic.code().name())
                .toList();
    }

    private static Map<String, List<String>> sourceLinesByFile(List<TopologyLoader.Loaded> files) {
        var lines = new TreeMap<String, List<String>>();
        for (TopologyLoader.Loaded file : files) {
            for (SourceText source : file.texts()) {
                String text = source.text();
                if (text != null && !file.checked().diagnostics().isEmpty()) {
                    lines.put(source.name(), text.lines().toList());
                }
            }
        }
        return lines;
    }
}
