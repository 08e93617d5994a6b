package io.stretchc.application.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.drill.DrillShell.CommandResult;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LocalClusters;
import io.stretchc.application.session.Terminal;
import io.stretchc.recovery.run.ProgressListener;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Progress lines depend on timing. If they were kept, a drill could not tell that a refusal repeats. */
class DrillShellTest {
    private final StringWriter err = new StringWriter();

    @Test
    void progressLinesOfTheConsoleAreLeftOutOfTheSummary() {
        var clock = new SteppedClock();
        var console = new Console(
                new PrintWriter(Writer.nullWriter()),
                new PrintWriter(err),
                InputStream.nullInputStream(),
                Map.of(),
                Terminal.NONE,
                Terminal.NONE,
                LocalClusters.NONE,
                clock);

        console.waits("us_1");
        clock.pause(Duration.ofMinutes(1));
        console.waits("us_1");
        console.say("result");

        assertOnlyTheResultIsKept();
    }

    @Test
    void progressLinesOfTheExecutorAreLeftOutOfTheSummary() {
        ProgressListener listener = line -> err.append(line).append('\n');

        listener.waits("us_1");
        listener.say("result");

        assertOnlyTheResultIsKept();
    }

    private void assertOnlyTheResultIsKept() {
        assertThat(err.toString()).contains("us_1");
        assertThat(new CommandResult(List.of(), 0, "", err.toString()).summary())
                .isEqualTo("result");
    }
}
