package io.stretchc.render;

import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Secrets;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.diag.Span;
import java.util.List;
import java.util.Map;

/**
 * Renders findings for a person at a terminal: position, code, message, source line, fix.
 *
 * @param sources lines of each file, to show the place
 */
public record TextDiagnostics(Map<String, List<String>> sources, Screen screen) {
    private static final int WIDEST = 160;

    /** All findings, one paragraph for each cause. */
    public String render(DiagnosticView view) {
        var text = new StringBuilder();
        FindingGroup.of(
                        view.diagnostics(),
                        Diagnostic::message,
                        d -> List.of(d.file(), d.code(), d.severity(), d.fix()))
                .forEach(a -> one(a, text));
        return text.toString();
    }

    private void one(FindingGroup<Diagnostic> alike, StringBuilder text) {
        Diagnostic d = alike.first();
        String severity = screen.painted(colour(d.severity()), d.severity().toString());
        text.append(
                screen.lines(place(d.file(), d.span()) + ": " + severity + " " + d.code() + ": " + d.message() + "\n"));
        excerpt(d, text);
        var more = new TextLines().add("    fix: " + d.fix() + "\n");
        d.related().forEach(r -> more.add("    see: " + place(r.file(), r.span()) + ": " + r.message() + "\n"));
        if (alike.all().size() > 1) {
            String others = alike.others(o -> o.span().line() + ":" + o.span().column(), Integer.MAX_VALUE);
            more.add("    the same at " + others + "\n");
        }
        text.append(screen.lines(more.toString()));
    }

    private void excerpt(Diagnostic d, StringBuilder text) {
        List<String> lines = sources.getOrDefault(d.file(), List.of());
        int index = d.span().line() - 1;
        boolean wholeFile = d.span().equals(Span.START);
        if (wholeFile || index >= lines.size() || lines.get(index).isBlank()) {
            return;
        }
        String line = lines.get(index);
        boolean shown = line.length() <= WIDEST
                && line.codePoints().noneMatch(Messages::acts)
                && !Secrets.looksSecret(line)
                && d.code() != Code.AC105;
        if (!shown) {
            return;
        }
        String margin = String.format("%5d | ", d.span().line());
        int room = screen.columns() == 0 ? WIDEST : screen.columns() - margin.length();
        int from = Math.min(d.span().column() - 1, line.length());
        int to = d.span().endLine() == d.span().line() ? Math.min(d.span().endColumn() - 1, line.length()) : from + 1;
        int left = Math.max(0, Math.min(from - room / 2, line.codePointCount(0, line.length()) - room));
        text.append(margin).append(part(line, left, room)).append('\n');
        text.append(" ".repeat(margin.length() - 2))
                .append("| ")
                .append(" ".repeat(from - left))
                .append("^".repeat(Math.max(1, Math.min(to - from, room - from + left))))
                .append('\n');
    }

    /** The part of a line that fits. */
    private static String part(String line, int left, int room) {
        int[] characters = line.codePoints().skip(left).limit(room).toArray();
        if (left > 0) {
            characters[0] = '…';
        }
        if (line.codePointCount(0, line.length()) > left + room) {
            characters[room - 1] = '…';
        }
        return new String(characters, 0, characters.length);
    }

    private static String place(String file, Span at) {
        return file + ":" + at.line() + ":" + at.column();
    }

    private static int colour(Severity severity) {
        return switch (severity) {
            case ERROR -> 31;
            case WARNING -> 33;
            case HINT -> 36;
        };
    }
}
