package io.stretchc.cli.status;

import io.stretchc.application.session.Console;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Prints a changing text repeatedly, for {@code status --watch}. */
final class Watcher {
    /** Moves the cursor to the upper left corner. */
    private static final String CURSOR_HOME = "\u001b[H";

    private static final String CLEAR_LINE = "\u001b[K";
    private static final String CLEAR_BELOW = "\u001b[J";
    private static final String CLEAR_ALL = "\u001b[2J";

    enum Mode {
        /** Each text replaces the previous one on the screen. For terminals. */
        REDRAW,
        /** A text is printed only if it differs from the previous one. For files and pipes. */
        APPEND_CHANGES
    }

    private final Console console;
    private final Mode mode;
    private final Predicate<Duration> pause;
    private String previousText = "";
    private boolean isFirst = true;

    /**
     * Creates a watcher.
     *
     * @param pause waits between two observations, and returns whether to continue
     */
    Watcher(Console console, Mode mode, Predicate<Duration> pause) {
        this.console = console;
        this.mode = mode;
        this.pause = pause;
    }

    /** Sleeps, and returns false if the thread was interrupted. Ctrl-C does not get here: it ends the process. */
    static boolean trySleep(Duration interval) {
        try {
            Thread.sleep(interval.toMillis());
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Prints the supplied text until the pause ends the watch. */
    void run(Supplier<String> content, Duration interval) {
        do {
            show(content.get());
        } while (pause.test(interval));
    }

    private void show(String content) {
        if (mode == Mode.REDRAW) {
            String text = content.replace("\n", CLEAR_LINE + "\n");
            console.print((isFirst ? CLEAR_ALL : "") + CURSOR_HOME + text + CLEAR_BELOW);
        } else if (!content.equals(previousText)) {
            console.print((isFirst ? "" : "\n") + content);
        }
        console.out().flush();
        previousText = content;
        isFirst = false;
    }
}
