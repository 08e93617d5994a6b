package io.stretchc.render.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.golden.GoldenFile;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.diag.Span;
import io.stretchc.render.Screen;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiagnosticRenderingTest {
    @Test
    void githubAnnotationEscapesPropertyDelimiters() {
        Diagnostic diagnostic = diagnostic(Code.SC101, "to,po:logy%0A\n.yaml", "50% of a,b:c\r\nnext", "Fix: x, y");

        assertThat(GithubDiagnostics.render(view(diagnostic)))
                .startsWith("::error file=to%2Cpo%3Alogy%250A%0A.yaml,line=2,col=3,endColumn=7,title=SC101%3A ")
                .endsWith("::50%25 of a,b:c%0D%0Anext%0AFix: x, y\n")
                .hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource({"SC101, error", "QM101, warning", "PL108, notice"})
    void githubAnnotationLevelFollowsTheSeverity(Code code, String command) {
        assertThat(GithubDiagnostics.render(view(diagnostic(code, "f", "m", "x"))))
                .startsWith("::" + command + " ");
    }

    @ParameterizedTest
    @CsvSource({"SC101, 31, error", "QM101, 33, warning", "PL108, 36, hint"})
    void severityIsColouredAndResetOnAColourScreen(Code code, String colour, String word) {
        String text = new TextDiagnostics(Map.of(), new Screen(0, /* colour= */ true))
                .render(view(diagnostic(code, "f", "m.", "x.")));

        assertThat(text).contains("\u001b[1;" + colour + "m" + word + "\u001b[0m " + code);
    }

    @Test
    void fileOutputContainsNoEscapeSequences() {
        String text = new TextDiagnostics(Map.of("f", List.of("a", "b: \u001b[31mx")), Screen.FILE)
                .render(view(diagnostic(Code.SC101, "f", "m.", "x.")));

        assertThat(text)
                .doesNotContain("\u001b")
                .startsWith("f:2:3: error SC101: m.\n")
                .endsWith(" x.\n")
                .hasLineCount(2);
    }

    @Test
    void sourceLineIsShownWithCaretsBelowTheSpan() {
        String text = new TextDiagnostics(Map.of("f", List.of("one", "  word: 1")), Screen.FILE)
                .render(view(diagnostic(Code.SC101, "f", "m.", "x.")));

        assertThat(text).contains("    2 |   word: 1\n      |   ^^^^\n");
    }

    @Test
    void caretPositionCountsCodePoints() {
        Diagnostic diagnostic =
                new Diagnostic(Code.SC101, Severity.ERROR, "f", new Span(1, 8, 1, 9), "m.", "x.", List.of());
        String text = new TextDiagnostics(Map.of("f", List.of("a🦊🦊🦊: 🦊b")), Screen.FILE).render(view(diagnostic));

        assertThat(text).contains("\n      |        ^\n");
    }

    @Test
    void sourceLineWithASecretIsNotShown() {
        String seed = "SUAM" + "A".repeat(54);
        String text = new TextDiagnostics(Map.of("f", List.of("a", "x: " + seed)), Screen.FILE)
                .render(view(diagnostic(Code.SC101, "f", "m.", "x.")));

        assertThat(text).doesNotContain(seed);
    }

    @Test
    void diagnosticsThatDifferOnlyInNamesAreGrouped() {
        var sources = Map.of("f", List.of("a", "  b1: 1", "  b2: 1", "  b3: 1"));
        var findings = new ArrayList<Diagnostic>();
        for (int i = 1; i <= 3; i++) {
            findings.add(new Diagnostic(
                    Code.SC101,
                    Severity.ERROR,
                    "f",
                    new Span(i + 1, 3, i + 1, 5),
                    "`b" + i + "` of `x` is bad.",
                    "Mend it.",
                    List.of()));
        }
        findings.add(diagnostic(Code.SC101, "f", "Something else.", "Mend it."));

        golden("grouped.txt")
                .assertMatches(new TextDiagnostics(sources, Screen.FILE).render(new DiagnosticView(findings, 0, 1)));
    }

    @Test
    void summaryCountsDiagnosticsBySeverity() {
        var view = new DiagnosticView(
                List.of(
                        diagnostic(Code.SC101, "f", "m.", "x."),
                        diagnostic(Code.QM101, "f", "m.", "x."),
                        diagnostic(Code.QM101, "f", "n.", "x.")),
                1,
                2);

        golden("summary.txt").assertMatches(view.summary() + "\n");
    }

    private static DiagnosticView view(Diagnostic diagnostic) {
        return new DiagnosticView(List.of(diagnostic), 0, 1);
    }

    private static Diagnostic diagnostic(Code code, String file, String message, String fix) {
        return new Diagnostic(code, code.severity(), file, new Span(2, 3, 2, 7), message, fix, List.of());
    }

    private static GoldenFile golden(String name) {
        return new GoldenFile(Path.of("src/test/golden/render/diagnostics", name));
    }
}
