package io.stretchc.application.session;

import io.stretchc.platform.system.Threads;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.ProgressListener;
import io.stretchc.render.Screen;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The input and the output streams of a command.
 *
 * @param out the stream for results
 * @param err the stream for progress and messages
 * @param in the stream that {@code -} stands for
 * @param terminal which of the two output streams is a terminal
 * @param colour which of the two may use colours
 * @param localClusters the labs of this machine
 * @param clock the time that the command goes by
 * @param waiting the line that says what the command waits for
 */
public record Console(
        PrintWriter out,
        PrintWriter err,
        InputStream in,
        Map<String, String> environment,
        Terminal terminal,
        Terminal colour,
        LocalClusters localClusters,
        Clock clock,
        Waiting waiting)
        implements ProgressListener {
    public Console(
            PrintWriter out,
            PrintWriter err,
            InputStream in,
            Map<String, String> environment,
            Terminal terminal,
            Terminal colour,
            LocalClusters localClusters,
            Clock clock) {
        this(out, err, in, environment, terminal, colour, localClusters, clock, new Waiting(out, err, terminal, clock));
    }

    /** Keeps the line up to date that says what the command waits for. */
    public Console alive() {
        Threads.start("waiting", waiting::keep);
        return this;
    }

    /** What results are shown on. */
    public Screen screen() {
        return new Screen(terminal.out() ? terminal.columns() : 0, colour.out());
    }

    /** What messages are shown on. */
    public Screen messages() {
        return new Screen(terminal.err() ? terminal.columns() : 0, colour.err());
    }

    /** The stream for messages. Results printed so far are flushed first, since a terminal shows both. */
    @Override
    public PrintWriter err() {
        waiting.end();
        out.flush();
        return err;
    }

    /** Prints a line for a person. */
    @Override
    public void say(@Nullable String line) {
        err().println(messages().lines(String.valueOf(line)));
    }

    /** Says what the command waits for from now on, until there is something else to say. */
    @Override
    public void waits(String what) {
        waits(() -> what);
    }

    /**
     * Says what the command waits for, with figures that change.
     *
     * @param what is called on any thread
     */
    public void waits(Supplier<String> what) {
        waiting.on(what);
    }

    /** Waits; an interruption ends the command. */
    public void pause(Duration time) {
        try {
            clock.pause(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandExitException(ExitCode.STOPPED, "interrupted.");
        }
    }

    /** Says why a command ends as it does. */
    public ExitCode end(ExitCode exit, @Nullable String why) {
        say("stretchc: " + why);
        return exit;
    }

    /** Prints a part of the result. */
    public void print(String text) {
        waiting.end();
        out.print(text);
    }

    /** Prints a line of the result. */
    public void println(Object line) {
        print(line + System.lineSeparator());
    }

    /** Returns whether a person reads both streams, and so can be asked. */
    public boolean asks() {
        return terminal.out() && terminal.err();
    }

    /** Asks a person, and returns the answer; empty without one. */
    public String ask(String question) {
        err().print(messages().lines(question));
        err().flush();
        waiting.asked(true);
        var bytes = new ByteArrayOutputStream();
        try {
            for (int b = in.read(); b >= 0 && b != '\n' && bytes.size() < 256; b = in.read()) {
                bytes.write(b);
            }
        } catch (IOException e) {
            return "";
        } finally {
            waiting.asked(false);
        }
        return bytes.toString(StandardCharsets.UTF_8).strip();
    }

    /** The same without a stream for messages. */
    public Console quiet() {
        return to(out, new PrintWriter(Writer.nullWriter()));
    }

    /** The same with other streams, which are no terminals. */
    public Console to(PrintWriter results, PrintWriter messages) {
        return new Console(results, messages, in, environment, Terminal.NONE, colour, localClusters, clock);
    }

    public Console uncoloured() {
        return new Console(out, err, in, environment, terminal, Terminal.NONE, localClusters, clock, waiting);
    }
}
