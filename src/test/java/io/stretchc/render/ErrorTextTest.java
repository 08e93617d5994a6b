package io.stretchc.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.platform.text.Messages;
import org.junit.jupiter.api.Test;

class ErrorTextTest {
    private static final Screen NARROW = new Screen(40, /* colour= */ false);

    @Test
    void aMessageWithoutDetailsIsOneLine() {
        assertThat(ErrorText.render("summary", Screen.FILE)).isEqualTo("Error: summary");
    }

    @Test
    void detailsAreIndentedBelowAnEmptyLine() {
        assertThat(ErrorText.render("summary\n\nCause:\n  item\n\nRemedy.", Screen.FILE))
                .isEqualTo("Error: summary\n\n  Cause:\n    item\n\n  Remedy.");
        assertThat(ErrorText.render("summary\nCause.", Screen.FILE)).isEqualTo("Error: summary\n\n  Cause.");
    }

    @Test
    void onlyATerminalGetsWrappedLines() {
        String message = "word ".repeat(30) + "\n\n" + "word ".repeat(30);

        assertThat(ErrorText.render(message, Screen.FILE).lines()).hasSize(3);
        assertThat(ErrorText.render(message, NARROW).lines()).allMatch(line -> line.length() <= 40);
    }

    @Test
    void commandsAreNeverBroken() {
        String command = "stretchc plan --lost us topologies/stretch.yaml -o plan.yaml";

        assertThat(ErrorText.render("summary\n\nRun `" + command + "` now.\n  " + command, NARROW)
                        .lines())
                .contains("  `" + command + "`", "    " + command);
    }

    @Test
    void aMessageInsideAnotherIsJoinedIntoSentences() {
        assertThat(Messages.toOneLine("summary\n\nCause:\n  item.")).isEqualTo("Summary. Cause: item.");
        assertThat(Messages.sanitizeSentence("summary\n\nCause.")).isEqualTo("Summary. Cause.");
    }
}
