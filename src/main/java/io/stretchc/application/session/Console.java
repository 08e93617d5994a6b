package io.stretchc.application.session;

import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.resolve.IntermediateConfiguration;
import io.stretchc.platform.system.Threads;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.ProgressListener;
import io.stretchc.render.ErrorText;
import io.stretchc.render.Screen;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The environment of a command: its streams, variables, labs and clock.
 *
 * @param out the stream for results
 * @param err the stream for progress and messages
 * @param in the stream that the file name {@code -} stands for
 * @param terminal which of the two output streams are terminals
 * @param colour which of the two may use colours
 * @param localClusters the labs of this machine
 * @param waitIndicator shows what the command is waiting for
 * @param podAccess keeps the command's port forwarding to pods
 * @param passwordRotations finds the passwords that servers still have during a rotation
 * @param view what topology files stand for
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
        WaitIndicator waitIndicator,
        PodAccess podAccess,
        PasswordRotations passwordRotations,
        TopologyView view)
        implements ProgressListener {
    private static final int MAX_ANSWER_BYTES = 256;
    private static final int DEFAULT_COLUMNS = 80;

    public Console(
            PrintWriter out,
            PrintWriter err,
            InputStream in,
            Map<String, String> environment,
            Terminal terminal,
            Terminal colour,
            LocalClusters localClusters,
            Clock clock) {
        this(
                out,
                err,
                in,
                new ConcurrentHashMap<>(environment),
                terminal,
                colour,
                localClusters,
                clock,
                new WaitIndicator(out, err, terminal, clock),
                new PodAccess(environment),
                new PasswordRotations(environment),
                TopologyView.AS_DECLARED);
    }

    /** Starts a thread that keeps the wait indicator up to date, and returns this console. */
    public Console startWaitIndicator() {
        Threads.start("waiting", waitIndicator::refreshForever);
        return this;
    }

    /** Returns the width and colour support of the result stream. */
    public Screen screen() {
        return new Screen(terminal.out() ? terminal.columns() : 0, colour.out());
    }

    /** Returns the width and colour support of the message stream. */
    public Screen messageScreen() {
        return new Screen(terminal.err() ? terminal.columns() : 0, colour.err());
    }

    /** The stream for messages. Results printed so far are flushed first, since a terminal shows both. */
    @Override
    public PrintWriter err() {
        waitIndicator.clear();
        out.flush();
        return err;
    }

    /** Prints a message, wrapped to the width of the terminal. */
    @Override
    public void say(@Nullable String line) {
        err().println(messageScreen().wrapLines(String.valueOf(line)));
    }

    /** Sets what the command is waiting for, until the next output. */
    @Override
    public void waits(String what) {
        waits(() -> what);
    }

    /**
     * Sets what the command is waiting for, with a text that changes.
     *
     * @param what may be called on any thread
     */
    public void waits(Supplier<String> what) {
        waitIndicator.waitFor(what);
    }

    /** Sleeps. An interruption ends the command. */
    public void pause(Duration duration) {
        try {
            clock.pause(duration);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandExitException(ExitCode.STOPPED, "interrupted");
        }
    }

    /** Prints an error as {@link #printError} does, and returns the exit code for the caller to return. */
    public ExitCode fail(ExitCode exit, @Nullable String message) {
        printError(String.valueOf(message));
        return exit;
    }

    /**
     * Prints an error.
     *
     * @param message a short first line without a prefix, optionally followed by an empty line and details
     */
    public void printError(String message) {
        err().println(ErrorText.render(message, messageScreen()));
    }

    /**
     * Sets what the command is doing, until the next output.
     *
     * @param activity a capitalized phrase without punctuation, such as "Connecting"
     */
    public void showActivity(String activity) {
        showActivity(() -> activity);
    }

    /**
     * Sets what the command is doing, with a text that changes.
     *
     * @param activity may be called on any thread
     */
    public void showActivity(Supplier<String> activity) {
        waitIndicator.showActivity(activity);
    }

    /** Sets what is shown whenever the command has been silent for some seconds, and has named nothing else. */
    public void keepShowingActivity(String activity) {
        waitIndicator.keepShowing(activity);
    }

    /** Prints a part of the result. */
    public void print(String text) {
        waitIndicator.clear();
        out.print(text);
    }

    /** Prints a line of the result. */
    public void println(Object line) {
        print(line + System.lineSeparator());
    }

    /** Returns whether both streams are terminals, so that the operator can be prompted. */
    public boolean isInteractive() {
        return terminal.out() && terminal.err();
    }

    /**
     * Prints a question on lines of its own, and reads the answer after a short label, which leaves room for typing.
     * The question is wrapped even if the terminal does not report its width.
     */
    public String ask(String question, String label) {
        int columns = terminal.columns() == 0 ? DEFAULT_COLUMNS : terminal.columns();
        err().println(new Screen(columns, colour.err()).wrapLines(question));
        return ask("  " + label + ": ");
    }

    /** Prompts the operator, and returns the answer; empty if there is no input. */
    public String ask(String question) {
        err().print(messageScreen().wrapLines(question));
        err().flush();
        waitIndicator.suspend();
        var bytes = new ByteArrayOutputStream();
        try {
            for (int b = in.read(); b >= 0 && b != '\n' && bytes.size() < MAX_ANSWER_BYTES; b = in.read()) {
                bytes.write(b);
            }
        } catch (IOException e) {
            return "";
        } finally {
            waitIndicator.resume();
        }
        return bytes.toString(StandardCharsets.UTF_8).strip();
    }

    /** Returns a console that discards messages. */
    public Console withoutMessages() {
        return withStreams(out, new PrintWriter(Writer.nullWriter()));
    }

    /** Returns a console that writes to other streams, which are not terminals. */
    public Console withStreams(PrintWriter results, PrintWriter messages) {
        return new Console(results, messages, in, environment, Terminal.NONE, colour, localClusters, clock)
                .withView(view);
    }

    public Console withoutColour() {
        return new Console(
                out,
                err,
                in,
                environment,
                terminal,
                Terminal.NONE,
                localClusters,
                clock,
                waitIndicator,
                podAccess,
                passwordRotations,
                view);
    }

    /** Adds variables that servers need and that follow from others, as if the operator had set them. */
    void deriveVariables(Map<String, String> variables) {
        variables.forEach(environment::putIfAbsent);
    }

    /** Treats variables as not set. */
    void ignoreVariables(Collection<String> names) {
        names.forEach(environment::remove);
    }

    /** Returns a console that writes its messages elsewhere, and so cannot prompt the operator. */
    public Console withMessagesTo(PrintWriter messages) {
        return new Console(
                out,
                messages,
                in,
                environment,
                Terminal.NONE,
                colour,
                localClusters,
                clock,
                waitIndicator,
                podAccess,
                passwordRotations,
                view);
    }

    /** Returns a console for which a topology with mirrored clusters is that of one site. */
    public Console withSiteView(@Nullable SiteView site) {
        return withView(new TopologyView(site, view.intermediate()));
    }

    /** Returns the cluster that topologies with mirrored clusters stand for; null for both. */
    public @Nullable SiteView siteView() {
        return view.site();
    }

    /** Returns a console for which a topology has the configurations of one stage. */
    public Console withIntermediate(IntermediateConfiguration intermediate) {
        return withView(new TopologyView(view.site(), intermediate));
    }

    private Console withView(TopologyView other) {
        return new Console(
                out,
                err,
                in,
                environment,
                terminal,
                colour,
                localClusters,
                clock,
                waitIndicator,
                podAccess,
                passwordRotations,
                other);
    }
}
