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

/** What a command waits for, as a person sees it. */
class WaitIndicatorTest {
    private static final String CLEAR = "\r\u001b[K";

    private final StringWriter shown = new StringWriter();
    private final ByHand clock = new ByHand();

    private static final class ByHand implements Clock {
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

    private Console console(Terminal terminal, InputStream person) {
        var all = new PrintWriter(shown);
        return new Console(all, all, person, Map.of(), terminal, Terminal.NONE, LocalClusters.NONE, clock);
    }

    private void pass(Console console, int seconds) {
        for (int i = 0; i < seconds; i++) {
            clock.pause(Duration.ofSeconds(1));
            console.waitIndicator().refresh();
        }
    }

    @Test
    void onATerminalOneLineChangesAndMakesRoom() {
        Console console = console(new Terminal(true, true, 40));

        console.waits("servers");
        pass(console, 3);
        console.waits("a stream that has a very long name of 50 characters");
        console.say("Done.");
        pass(console, 9);

        assertThat(shown.toString())
                .isEqualTo(CLEAR + "waiting 2 s: servers" + CLEAR + "waiting 3 s: servers" + CLEAR
                        + "waiting 3 s: a stream that has a very …" + CLEAR + "Done.\n");
    }

    @Test
    void inAPipeThereAreFewLines() {
        Console console = console(Terminal.NONE);

        console.waits("servers");
        pass(console, 100);

        assertThat(shown.toString().lines()).hasSize(6).containsOnly("  waiting: servers");
    }

    @Test
    void whatIsQuickIsNotSaid() {
        Console console = console(new Terminal(true, true, 80));

        console.waits("servers");
        pass(console, 1);
        console.print("Done.\n");

        assertThat(shown.toString()).isEqualTo("Done.\n");
    }

    @Test
    @SuppressWarnings("InputStreamSlowMultibyteRead") // one byte is an answer
    void aQuestionStaysUntilItIsAnswered() {
        var asking = new ArrayList<Console>();
        asking.add(console(new Terminal(true, true, 80), new ByteArrayInputStream(new byte[] {'\n'}) {
            @Override
            public synchronized int read() {
                asking.get(0).waits("servers"); // as the run does that goes on meanwhile
                pass(asking.get(0), 9);
                return super.read();
            }
        }));

        asking.get(0).ask("Then type `done`: ");

        assertThat(shown.toString()).isEqualTo("Then type `done`: ");
    }
}
