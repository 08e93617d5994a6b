package io.stretchc.application.session;

import io.stretchc.recovery.run.Clock;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Shows what a command is waiting for, once the wait gets long. On a terminal, this is a last line that is updated in
 * place and erased before other output. Elsewhere, it is a new line at growing intervals.
 */
public final class WaitIndicator {
    /** Begins a progress line that is not written to a terminal. Drills leave such lines out when they compare refusals. */
    public static final String PROGRESS_PREFIX = "waiting: ";

    private static final long TERMINAL_DELAY_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long PIPE_DELAY_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long MAX_PIPE_INTERVAL_NANOS = Duration.ofSeconds(30).toNanos();
    private static final int DEFAULT_COLUMNS = 80;
    private static final Duration REFRESH_INTERVAL = Duration.ofMillis(500);
    private static final String CLEAR_LINE = "\r\u001b[K";

    private final PrintWriter out;
    private final PrintWriter err;
    private final Terminal terminal;
    private final Clock clock;
    private @Nullable Supplier<String> subject;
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

    synchronized void waitFor(Supplier<String> subject) {
        this.subject = subject;
        refresh();
    }

    /** Prints the indicator if it is due. */
    synchronized void refresh() {
        long now = clock.nanos();
        if (subject == null || isSuspended || now < dueNanos) {
            return;
        }
        out.flush();
        if (terminal.err()) {
            String line = "waiting " + TimeUnit.NANOSECONDS.toSeconds(now - lastOutputNanos) + " s: " + subject.get();
            int maxWidth = (terminal.columns() == 0 ? DEFAULT_COLUMNS : terminal.columns()) - 1;
            err.print(CLEAR_LINE + (line.length() > maxWidth ? line.substring(0, maxWidth - 1) + "…" : line));
        } else {
            dueNanos = now + Math.min(MAX_PIPE_INTERVAL_NANOS, now - lastOutputNanos);
            err.println("  " + PROGRESS_PREFIX + subject.get());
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
        subject = null;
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
