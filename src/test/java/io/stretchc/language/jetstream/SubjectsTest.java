package io.stretchc.language.jetstream;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubjectsTest {
    @ParameterizedTest
    @CsvSource({"a.b, a.b, a.b", "a.b.c, a.x.c, a.*.c", "a.b.c, a.b, a.>", "a.>, a.b, a.>", "a.*, b.c, *.*", "a, a.b, >"
    })
    void widensToTheNarrowestPatternThatCoversBoth(String first, String second, String wide) {
        assertThat(Subjects.widen(first, second)).isEqualTo(wide);
        assertThat(Subjects.widen(second, first)).isEqualTo(wide);
    }
}
