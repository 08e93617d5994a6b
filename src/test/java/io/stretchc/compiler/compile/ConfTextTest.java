package io.stretchc.compiler.compile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfTextTest {
    /** Fragments with a meaning in nats-server's grammar, Jinja, YAML or UTF-8. */
    private static final List<String> SPECIAL_FRAGMENTS = List.of(
            "\"",
            "\\",
            "\\\\",
            "\\x41",
            "\\n",
            "'",
            "`",
            "\n",
            "\r",
            "\t",
            "\u0000",
            "\u0001",
            "\u001b[31m",
            "\u007f",
            "\u0080",
            "\u0085",
            "\u009f",
            "\u00a0",
            "\u2028",
            "\uFEFF",
            "\uFFFD",
            "$",
            "$HOME",
            "$2a$10$x",
            "include ",
            "include \"evil.conf\"",
            "{",
            "}",
            "{{",
            "}}",
            "{%",
            "%}",
            "{#",
            "#}",
            "#",
            "//",
            ";",
            ",",
            "[",
            "]",
            "(",
            ")",
            "=",
            ":",
            " ",
            "true",
            "no",
            "1k",
            "0",
            "é",
            "ß",
            "中",
            "🦊",
            "👨‍👩‍👧",
            "a");

    @Test
    void emptyTextIsQuotedAsAnEmptyString() {
        assertThat(ConfText.quoted("")).isEqualTo("\"\"");
    }

    @Test
    void everyBmpCharacterSurvivesQuoting() {
        for (char c = 0; c < Character.MAX_VALUE; c++) {
            if (!Character.isSurrogate(c)) {
                assertRoundTrip("a" + c + "b");
            }
        }
    }

    @Test
    void everyPairOfSpecialFragmentsSurvivesQuoting() {
        for (String a : SPECIAL_FRAGMENTS) {
            for (String b : SPECIAL_FRAGMENTS) {
                assertRoundTrip(a + b);
            }
        }
    }

    @Test
    void randomMixesOfSpecialFragmentsSurviveQuoting() {
        for (long seed = 0; seed < 20_000; seed++) {
            var random = new Random(seed);
            var text = new StringBuilder();
            int pieces = random.nextInt(20);
            for (int i = 0; i < pieces; i++) {
                text.append(SPECIAL_FRAGMENTS.get(random.nextInt(SPECIAL_FRAGMENTS.size())));
            }
            assertRoundTrip(text.toString());
        }
    }

    @Test
    void aQuotedTextStaysOnOneLineAndHasNoControlCharacter() {
        for (String piece : SPECIAL_FRAGMENTS) {
            assertThat(ConfText.quoted(piece).chars().noneMatch(Character::isISOControl))
                    .as("%s", ConfText.quoted(piece))
                    .isTrue();
        }
    }

    @Test
    void printableTextIsNotEscaped() {
        assertThat(ConfText.quoted("region:emea-west/$x {a} 中🦊")).isEqualTo("\"region:emea-west/$x {a} 中🦊\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\"b", "a\nb", "a\u0000b", "\u0085"})
    void nameWithAQuoteOrControlCharacterThrows(String name) {
        assertThatThrownBy(() -> ConfText.quotedName(name)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"APP", "my account", "$SYS", "a\\b", "a'b", "include", "{x}", "中"})
    void printableNameIsQuotedWithoutEscapes(String name) {
        assertThat(ConfText.quotedName(name)).isEqualTo('"' + name + '"');
    }

    private static void assertRoundTrip(String text) {
        String quoted = ConfText.quoted(text);
        assertThat(ReferenceStringLexer.quoted(quoted)).as("%s", quoted).isEqualTo(text);
    }
}
