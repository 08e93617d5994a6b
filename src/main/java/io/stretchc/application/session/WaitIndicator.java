package io.stretchc.application.session;

import io.stretchc.recovery.run.Clock;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Shows what a command is doing or waiting for, once that takes long. On a terminal, this is a last line that is
 * updated in place and erased before other output. Elsewhere, it is a new line every few seconds.
 */
public final class WaitIndicator {
    /** Begins the line of a wait that is not written to a terminal. */
    public static final String PROGRESS_PREFIX = "waiting: ";

    private static final long TERMINAL_DELAY_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long PIPE_DELAY_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long MAX_PIPE_INTERVAL_NANOS = Duration.ofSeconds(8).toNanos();
    private static final int DEFAULT_COLUMNS = 80;
    private static final Duration REFRESH_INTERVAL = Duration.ofMillis(500);
    private static final String CLEAR_LINE = "\r\u001b[K";
    private static final Pattern ACTIVITY_LINE = Pattern.compile(".+\\.\\.\\. \\(\\d+ s\\)");

    private final PrintWriter out;
    private final PrintWriter err;
    private final Terminal terminal;
    private final Clock clock;
    private @Nullable LongFunction<String> lineAfterSeconds;

    /** The line after other output, for a command that must never look stuck; null if it may be idle. */
    private @Nullable LongFunction<String> lineAfterOutput;

    private long lastOutputNanos;

    private long dueNanos;
    private boolean isVisible;
    private boolean isSuspended;

    WaitIndicator(PrintWriter out, PrintWriter err, Terminal terminal, Clock clock) {
        this.out = out;
        this.err = err;
        this.terminal = terminal;
        this.clock = clock;
        clear();
    }

    /** Returns whether a line of captured messages is one of this indicator. */
    public static boolean isProgressLine(String line) {
        String text = line.strip();
        return text.startsWith(PROGRESS_PREFIX) || ACTIVITY_LINE.matcher(text).matches();
    }

    synchronized void waitFor(Supplier<String> subject) {
        lineAfterSeconds =
                seconds -> (terminal.err() ? "waiting " + seconds + " s: " : PROGRESS_PREFIX) + subject.get();
        refresh();
    }

    synchronized void showActivity(Supplier<String> activity) {
        lineAfterSeconds = seconds -> activity.get() + "... (" + seconds + " s)";
        refresh();
    }

    synchronized void keepShowing(String activity) {
        lineAfterOutput = seconds -> activity + "... (" + seconds + " s)";
    }

    /** Prints the indicator if it is due. */
    synchronized void refresh() {
        long now = clock.nanos();
        if (lineAfterSeconds == null || isSuspended || now < dueNanos) {
            return;
        }
        out.flush();
        String line = lineAfterSeconds.apply(TimeUnit.NANOSECONDS.toSeconds(now - lastOutputNanos));
        if (terminal.err()) {
            int maxWidth = (terminal.columns() == 0 ? DEFAULT_COLUMNS : terminal.columns()) - 1;
            err.print(CLEAR_LINE + (line.length() > maxWidth ? line.substring(0, maxWidth - 1) + "…" : line));
        } else {
            dueNanos = now + Math.min(MAX_PIPE_INTERVAL_NANOS, now - lastOutputNanos);
            err.println("  " + line);
        }
        err.flush();
        isVisible = terminal.err();
    }

    /** Erases the indicator and restarts its delay, because other output follows. */
    final synchronized void clear() {
        if (isVisible) {
            err.print(CLEAR_LINE);
            err.flush();
        }
        isVisible = false;
        lineAfterSeconds = lineAfterOutput;
        lastOutputNanos = clock.nanos();
        dueNanos = lastOutputNanos + (terminal.err() ? TERMINAL_DELAY_NANOS : PIPE_DELAY_NANOS);
    }

    /** Hides the indicator while the operator answers a prompt, which it would overwrite. */
    synchronized void suspend() {
        isSuspended = true;
    }

    synchronized void resume() {
        isSuspended = false;
    }

    /** Keeps the line up to date until the process ends. */
    void refreshForever() {
        try {
            while (true) {
                clock.pause(REFRESH_INTERVAL);
                refresh();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
