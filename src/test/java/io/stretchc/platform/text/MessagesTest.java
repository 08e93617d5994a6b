package io.stretchc.platform.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MessagesTest {
    @Test
    void sentenceKeepsBackticksAndMayBeLongerThanAValue() {
        String sentence = "`a` is " + "x".repeat(120) + ".";

        assertThat(Messages.sanitizeSentence(sentence)).isEqualTo(sentence);
        assertThat(Messages.sanitize(sentence)).startsWith("\\x60a\\x60 is ").contains("…", "128");
    }

    @Test
    void sentenceIsEscapedTruncatedAndRedacted() {
        assertThat(Messages.sanitizeSentence("one\ntwo\u001b[31m")).isEqualTo("one\\x0atwo\\x1b[31m");
        assertThat(Messages.sanitizeSentence("x".repeat(1000)))
                .startsWith("x".repeat(400) + "…")
                .contains("1000")
                .hasSizeLessThan(450);
        assertThat(Messages.sanitizeSentence("see http://me:word@host/ for it"))
                .isNotBlank()
                .doesNotContain("me:word")
                .isEqualTo(Messages.sanitizeSentence("nats://other:password@elsewhere"));
    }

    @Test
    void templateInsertsValuesAndChoosesSingularOrPlural() {
        assertThat(Messages.format("""
                The site `%s` has %s [server|servers], and
                %s [is|are] silent: 100%% of `%s`.

                Start %s.""", "us`", 1, List.of("a", "b"), "[x|y]", "them"))
                .isEqualTo("The site `us\\x60` has 1 server, and `a`, `b` are silent: 100% of `[x|y]`.\n\nStart them.");
    }

    @Test
    void aPartOfAMessageKeepsTheSpacesAtItsEnds() {
        assertThat(Messages.format(" in `%s`, ", "us")).isEqualTo(" in `us`, ");
    }
}
