package io.stretchc.application.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.recovery.run.Clock;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WaitIndicatorTest {
    private static final String CLEAR = "\r\u001b[K";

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

        assertThat(shown.toString())
                .isEqualTo(CLEAR + "waiting 2 s: servers" + CLEAR + "waiting 3 s: servers" + CLEAR
                        + "waiting 3 s: a stream that has a very …" + CLEAR + "Done.\n");
    }

    @Test
    void inAPipeTheIndicatorPrintsLinesAtGrowingIntervals() {
        Console console = console(Terminal.NONE);

        console.waits("servers");
        advanceSeconds(console, 100);

        assertThat(shown.toString().lines()).hasSize(6).containsOnly("  waiting: servers");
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
}
