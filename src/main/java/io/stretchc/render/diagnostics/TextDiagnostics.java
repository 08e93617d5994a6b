package io.stretchc.render.diagnostics;

import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Span;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.Secrets;
import io.stretchc.render.FindingGroup;
import io.stretchc.render.Screen;
import io.stretchc.render.TextLines;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Renders diagnostics for a terminal, each with its position, code, message, source line and fix.
 *
 * @param sources the lines of each file, by file name
 */
public record TextDiagnostics(Map<String, List<String>> sources, Screen screen) {
    private static final int MAX_EXCERPT_LENGTH = 160;

    /** Renders one paragraph for each group of diagnostics with the same cause. */
    public String render(DiagnosticView view) {
        List<FindingGroup<Diagnostic>> groups = FindingGroup.group(view.diagnostics(), TextDiagnostics::causeOf);
        return groups.stream().map(this::renderGroup).collect(Collectors.joining());
    }

    private static Object causeOf(Diagnostic diagnostic) {
        return List.of(diagnostic.file(), diagnostic.code(), diagnostic.fix());
    }

    private String renderGroup(FindingGroup<Diagnostic> group) {
        Diagnostic diagnostic = group.first();
        String severity = screen.highlight(
                Screen.Colour.of(diagnostic.severity()), diagnostic.severity().toString());
        String headline = position(diagnostic.file(), diagnostic.span()) + ": " + severity + " " + diagnostic.code()
                + ": " + diagnostic.message() + "\n";
        String excerpt = findSourceLine(diagnostic)
                .map(line -> renderExcerpt(line, diagnostic.span()))
                .orElse("");

        var notes = new TextLines().add("    fix: " + diagnostic.fix() + "\n");
        for (var related : diagnostic.related()) {
            notes.add("    see: " + position(related.file(), related.span()) + ": " + related.message() + "\n");
        }
        if (group.hasOthers()) {
            notes.add("    also at: " + group.listOthers(Integer.MAX_VALUE) + "\n");
        }
        return screen.wrapLines(headline) + excerpt + screen.wrapLines(notes.toString());
    }

    /**
     * Returns the line of the diagnostic, unless it is blank, too long, or contains a control character or a secret.
     */
    private Optional<String> findSourceLine(Diagnostic diagnostic) {
        List<String> lines = sources.getOrDefault(diagnostic.file(), List.of());
        int index = diagnostic.span().line() - 1;
        boolean isAboutEntireFile = diagnostic.span().equals(Span.START);
        if (isAboutEntireFile || index >= lines.size()) {
            return Optional.empty();
        }
        String line = lines.get(index);
        boolean mayContainSecret = Secrets.looksLikeSecret(line) || diagnostic.code() == Code.AC105;
        boolean isPrintable = !line.isBlank()
                && line.length() <= MAX_EXCERPT_LENGTH
                && line.codePoints().noneMatch(Messages::isControlCharacter);
        return isPrintable && !mayContainSecret ? Optional.of(line) : Optional.empty();
    }

    /** Renders the part of the line around the span that fits the screen, and carets below the span. */
    private String renderExcerpt(String line, Span span) {
        String gutter = String.format("%5d | ", span.line());
        int width = screen.isTerminal() ? screen.columns() - gutter.length() : MAX_EXCERPT_LENGTH;
        int start = Math.min(span.column() - 1, line.length());
        int end = span.endLine() == span.line() ? Math.min(span.endColumn() - 1, line.length()) : start + 1;
        int skipped = Math.max(0, Math.min(start - width / 2, line.codePointCount(0, line.length()) - width));
        int caretOffset = start - skipped;
        int caretCount = Math.max(1, Math.min(end - start, width - caretOffset));
        return gutter + clip(line, skipped, width) + "\n" + " ".repeat(gutter.length() - 2) + "| "
                + " ".repeat(caretOffset) + "^".repeat(caretCount) + "\n";
    }

    /** Returns a window of the line, with an ellipsis at each end at which the line continues. */
    private static String clip(String line, int skipped, int width) {
        int[] codePoints = line.codePoints().skip(skipped).limit(width).toArray();
        if (skipped > 0) {
            codePoints[0] = '…';
        }
        if (line.codePointCount(0, line.length()) > skipped + width) {
            codePoints[width - 1] = '…';
        }
        return new String(codePoints, 0, codePoints.length);
    }

    private static String position(String file, Span span) {
        return file + ":" + span.line() + ":" + span.column();
    }
}
