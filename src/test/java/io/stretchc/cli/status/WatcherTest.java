package io.stretchc.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LocalClusters;
import io.stretchc.application.session.Terminal;
import io.stretchc.cli.common.SystemClock;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class WatcherTest {
    private static String watched(Watcher.Mode mode, String... blocks) {
        var out = new StringWriter();
        var console = new Console(
                new PrintWriter(out),
                new PrintWriter(out),
                InputStream.nullInputStream(),
                new TreeMap<>(),
                Terminal.NONE,
                Terminal.NONE,
                LocalClusters.NONE,
                SystemClock.sinceNow());
        var left = new ArrayDeque<>(List.of(blocks));
        new Watcher(console, mode, interval -> {
                    assertThat(interval).isEqualTo(Duration.ofSeconds(3));
                    return !left.isEmpty();
                })
                .run(left::remove, Duration.ofSeconds(3));
        return out.toString();
    }

    @Test
    void appendModePrintsOnlyTextsThatChanged() {
        assertThat(watched(Watcher.Mode.APPEND_CHANGES, "a\n", "a\n", "out of reach\n", "a\n"))
                .isEqualTo("a\n\nout of reach\n\na\n");
    }

    @Test
    void redrawModeOverwritesThePreviousText() {
        assertThat(watched(Watcher.Mode.REDRAW, "aa\nb\n", "c\n"))
                .isEqualTo("\u001b[2J\u001b[Haa\u001b[K\nb\u001b[K\n\u001b[J\u001b[Hc\u001b[K\n\u001b[J");
    }
}
