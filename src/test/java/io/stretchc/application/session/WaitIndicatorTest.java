package io.stretchc.application.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.GoldenTexts;
import io.stretchc.recovery.run.Clock;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class WaitIndicatorTest {
    private static final String CLEAR = "\r\u001b[K";

    @RegisterExtension
    final GoldenTexts wording = new GoldenTexts();

    private final StringWriter shown = new StringWriter();
    private final ManualClock clock = new ManualClock();

    private static final class ManualClock implements Clock {
        private long nanos;

        @Override
        public Instant now() {
            return Instant.EPOCH.plusNanos(nanos);
        }

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void pause(Duration duration) {
            nanos += duration.toNanos();
        }
    }

    private Console console(Terminal terminal) {
        return console(terminal, InputStream.nullInputStream());
    }

    private Console console(Terminal terminal, InputStream input) {
        var writer = new PrintWriter(shown);
        return new Console(writer, writer, input, Map.of(), terminal, Terminal.NONE, LocalClusters.NONE, clock);
    }

    private void advanceSeconds(Console console, int seconds) {
        for (int i = 0; i < seconds; i++) {
            clock.pause(Duration.ofSeconds(1));
            console.waitIndicator().refresh();
        }
    }

    @Test
    void onATerminalTheIndicatorUpdatesInPlaceAndIsErasedBeforeOutput() {
        Console console = console(Terminal.of("out,err,40"));

        console.waits("servers");
        advanceSeconds(console, 3);
        console.waits("a stream that has a very long name of 50 characters");
        console.say("Done.");
        advanceSeconds(console, 9);

        List<String> updates = List.of(shown.toString().split(Pattern.quote(CLEAR), -1));
        assertThat(updates)
                .satisfiesExactly(
                        start -> assertThat(start).isEmpty(),
                        first -> assertThat(first).contains("2", "servers"),
                        second -> assertThat(second).contains("3", "servers"),
                        truncated -> assertThat(truncated)
                                .contains("3", "a stream")
                                .endsWith("…")
                                .hasSize(39),
                        output -> assertThat(output).isEqualTo("Done.\n"));
        updates.subList(1, 4).forEach(wording::expect);
    }

    @Test
    void inAPipeTheIndicatorIsNeverSilentForTenSeconds() {
        Console console = console(Terminal.NONE);

        console.waits("servers");
        advanceSeconds(console, 100);

        assertThat(shown.toString().lines()).hasSizeBetween(11, 20).allMatch(line -> line.contains("servers"));
        shown.toString().lines().distinct().forEach(wording::expect);
    }

    @Test
    void aShortWaitShowsNoIndicator() {
        Console console = console(Terminal.of("out,err,80"));

        console.waits("servers");
        advanceSeconds(console, 1);
        console.print("Done.\n");

        assertThat(shown.toString()).isEqualTo("Done.\n");
    }

    @Test
    @SuppressWarnings("InputStreamSlowMultibyteRead") // one byte is an answer
    void theIndicatorDoesNotOverwriteAPrompt() {
        var asking = new ArrayList<Console>();
        asking.add(console(Terminal.of("out,err,80"), new ByteArrayInputStream(new byte[] {'\n'}) {
            @Override
            public synchronized int read() {
                asking.get(0).waits("servers"); // as the steps do that continue meanwhile
                advanceSeconds(asking.get(0), 9);
                return super.read();
            }
        }));

        asking.get(0).ask("Then type `done`: ");

        assertThat(shown.toString()).isEqualTo("Then type `done`: ");
    }

    @Test
    void everyLineOfTheIndicatorInAPipeIsRecognizedAsProgress() {
        Console console = console(Terminal.NONE);

        console.showActivity("Comparing");
        advanceSeconds(console, 5);
        console.waits("servers");
        advanceSeconds(console, 5);

        assertThat(shown.toString().lines()).hasSize(2).allMatch(WaitIndicator::isProgressLine);
        assertThat(WaitIndicator.isProgressLine("Error: refused")).isFalse();
        shown.toString().lines().forEach(wording::expect);
    }
}
