package io.stretchc.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.platform.text.Messages;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MarkdownTest {
    @ParameterizedTest
    @CsvSource(delimiterString = " => ", textBlock = """
            us_1 of $G/A => us_1 of $G/A
            [eu](new) ![a](b) => \\[eu\\](new) !\\[a\\](b)
            __a__ *b* ~c~ => \\_\\_a\\_\\_ \\*b\\* \\~c\\~
            <i> &amp; \\ => \\<i\\> \\&amp; \\\\
            '# a #' => '\\# a \\#'
            - a => \\- a
            1. a => 1\\. a
            ask @team about #1 => ask `@team` about `#1`
            https://a.example www.a.example => `https://a.example` `www.a.example`
            $a$ :smile: => `$a$` `:smile:`
            a `b => a \\`b
            """)
    void namesAndSentencesHaveNoMarkup(String text, String escaped) {
        assertThat(Markdown.escapeName(text)).isEqualTo(escaped);
        assertThat(Markdown.escapeSentence(text)).isEqualTo(escaped);
    }

    @Test
    void onlySentencesHaveCode() {
        assertThat(Markdown.escapeSentence("`orders.>` > ``c`<d``")).isEqualTo("`orders.>` \\> ``c`<d``");
        assertThat(Markdown.escapeName("`a`")).isEqualTo("\\`a\\`");
    }

    @Test
    void aBacktickInCodeCannotLetMarkupOut() {
        assertThat(Markdown.escapeSentence("set it to `a` [x](y) `b`")).isEqualTo("set it to `a` \\[x\\](y) `b`");
        assertThat(Markdown.escapeSentence("`a`@b")).isEqualTo("`a@b`");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a | b", "a `[x](y)` b", "`a``", "\\"})
    void aValueToCopyStaysOneCodeSpan(String value) {
        String sentence = "set " + Messages.quoteVerbatim(value) + " now";

        assertThat(Fragment.split(sentence))
                .containsExactly(Fragment.prose("set "), Fragment.code(value), Fragment.prose(" now"));
        assertThat(Markdown.escapeSentence(sentence)).isEqualTo(sentence);
    }

    @Test
    void onlyTablesEscapeBars() {
        assertThat(Markdown.table(List.of("A"), List.of(List.of(Markdown.escapeSentence("`a|b` c|d")))))
                .endsWith("| `a\\|b` c\\|d |\n");
    }
}
