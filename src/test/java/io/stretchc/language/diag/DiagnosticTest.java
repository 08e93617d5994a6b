package io.stretchc.language.diag;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DiagnosticTest {
    @Test
    void emptyLineInAValueDoesNotStartTheFix() {
        Diagnostic diagnostic =
                Diagnostic.of(Code.TP109, "t.yaml", Span.START, List.of(), "a %s b\n\nc %s", "1\n\n2", "3\n\n4");

        assertThat(diagnostic.message()).isEqualTo("a 1\n\n2 b");
        assertThat(diagnostic.fix()).isEqualTo("c 3\n\n4");
    }

    @Test
    void lastValueOfTheMessageSelectsTheSingularInTheFix() {
        Diagnostic diagnostic = Diagnostic.of(Code.TP109, "t.yaml", Span.START, List.of(), "a\n%s\n\n[one|many]", 1);

        assertThat(diagnostic.message()).isEqualTo("a 1");
        assertThat(diagnostic.fix()).isEqualTo("one");
    }

    @Test
    void templateWithoutAnEmptyLineTakesMessageAndFixFromAValue() {
        Diagnostic diagnostic = Diagnostic.of(Code.TP109, "t.yaml", Span.START, List.of(), "%s", "a\n\nb");

        assertThat(diagnostic.message()).isEqualTo("a");
        assertThat(diagnostic.fix()).isEqualTo("b");
    }
}
