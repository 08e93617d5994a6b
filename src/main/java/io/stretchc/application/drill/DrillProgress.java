package io.stretchc.application.drill;

import io.stretchc.application.session.Console;
import io.stretchc.platform.text.Messages;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The console output of a running drill: one line for each phase. With {@code --verbose}, it also has the commands that
 * the drill runs. A long wait is shown in any case.
 */
final class DrillProgress {
    private final Console console;
    private final boolean verbose;
    private final long startNanos;
    private String phase = "";

    DrillProgress(Console console, boolean verbose) {
        this.console = console;
        this.verbose = verbose;
        this.startNanos = console.clock().nanos();
    }

    /** Begins a phase that has no subject. */
    void begin(DrillPhase next) {
        begin(next, "");
    }

    /** Begins a phase, which lasts until the next one begins. */
    void begin(DrillPhase next, Object subject) {
        phase = Messages.escapeControls(next.title(subject));
        notice(phase);
    }

    /** Prints a line that every user sees. */
    void notice(String text) {
        console.say(withElapsedTime(text));
        console.err().flush();
        showPhase();
    }

    /** Prints a line for {@code --verbose}. */
    void detail(String text) {
        if (verbose) {
            notice(text);
        }
    }

    /** Prints a command line for {@code --verbose}. It is never wrapped, so that it can be copied. */
    void command(String commandLine) {
        if (verbose) {
            console.err().println(withElapsedTime("$ " + commandLine));
            console.err().flush();
            showPhase();
        }
    }

    /**
     * Shows what a running command is doing if the wait gets long, or else the current phase.
     *
     * @param activity may be called on any thread
     */
    void showActivity(Supplier<Optional<String>> activity) {
        String fallback = phase;
        console.waits(() -> activity.get().orElse(fallback));
    }

    /** Shows the current phase if the wait gets long. */
    void showPhase() {
        showActivity(Optional::empty);
    }

    private String withElapsedTime(String text) {
        return String.format(Locale.ROOT, "[%5.1f s] %s", (console.clock().nanos() - startNanos) / 1e9, text);
    }
}
