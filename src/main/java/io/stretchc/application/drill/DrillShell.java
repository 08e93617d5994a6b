package io.stretchc.application.drill;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.WaitIndicator;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.drill.report.Stage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs stretchc commands as an operator would type them, and records each as a stage of the drill. */
final class DrillShell {
    private static final int MAX_KEPT_LINES = 12;
    private static final Duration AWAIT_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final Console console;
    private final CommandLineProgram program;
    private final long drillStartNanos = System.nanoTime();
    private final List<Stage> stages = new ArrayList<>();
    private final List<Process> children = new CopyOnWriteArrayList<>();

    DrillShell(Console console, CommandLineProgram program) {
        this.console = console;
        this.program = program;
    }

    /**
     * The exit code and the output of a command.
     *
     * @param arguments the command line without the program name; empty for an action that is not a command
     */
    record CommandResult(List<String> arguments, int exitCode, String out, String err) {
        /** Describes a successful action of the drill that is not a command. */
        static CommandResult ofAction(String description) {
            return new CommandResult(List.of(), ExitCode.OK.number(), description, "");
        }

        boolean isSuccess() {
            return hasExitCode(ExitCode.OK);
        }

        /** Returns whether the command exited with one of the given codes. */
        boolean hasExitCode(ExitCode... codes) {
            return Stream.of(codes).anyMatch(code -> code.number() == exitCode);
        }

        /** Returns the last lines of the output, without blank lines and progress lines. */
        List<String> lastLines() {
            List<String> lines = (out + "\n" + err)
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith(WaitIndicator.PROGRESS_PREFIX))
                    .toList();
            return lines.subList(Math.max(0, lines.size() - MAX_KEPT_LINES), lines.size());
        }

        String summary() {
            return String.join(" ", lastLines());
        }

        /** Reports this result as a command that failed. */
        DrillException toFailure() {
            return new DrillException(describeExit());
        }

        /** Reports this result as a violated guarantee. */
        DrillException toViolation() {
            return DrillException.violation(describeExit());
        }

        private String describeExit() {
            return "`" + formatCommand(arguments) + "` ended with exit code " + exitCode + ": " + summary();
        }
    }

    /** A condition that a drill waits for. */
    interface Precondition {
        /** Describes what is still missing; returns an empty string once the condition holds. */
        String whatIsMissing() throws DrillException, QueryFault;
    }

    List<Stage> stages() {
        return List.copyOf(stages);
    }

    /** Prints a line of the drill's log, with the time since the drill began. */
    void report(String text) {
        console.say(withElapsedTime(text));
        console.err().flush();
        console.waits(text);
    }

    /** Prints a command line to the drill's log. It is never wrapped, so that it can be copied. */
    void reportCommand(String commandLine) {
        String text = "$ " + commandLine;
        console.err().println(withElapsedTime(text));
        console.err().flush();
        console.waits(text);
    }

    private String withElapsedTime(String text) {
        return String.format(Locale.ROOT, "[%6.1f s] %s", (System.nanoTime() - drillStartNanos) / 1e9, text);
    }

    /** Shows the last line that a running command has written as the progress of the drill. */
    void showProgress(Supplier<String> output, List<String> arguments) {
        console.waits(() -> {
            List<String> lines = output.get().lines().toList();
            if (lines.isEmpty()) {
                return formatCommand(arguments);
            }
            return lines.get(lines.size() - 1)
                    .replaceFirst("^ *(" + Pattern.quote(WaitIndicator.PROGRESS_PREFIX) + ")?", "");
        });
    }

    /** Runs a command in this process, and ends the drill unless it succeeds. */
    void runOrFail(String stageName, List<String> arguments) throws DrillException {
        CommandResult result = run(stageName, arguments, ExitCode.OK);
        if (!result.isSuccess()) {
            throw result.toFailure();
        }
    }

    /** Runs a command in this process. Its stage is reported as failed unless it exits with an expected code. */
    CommandResult run(String stageName, List<String> arguments, ExitCode... expected) {
        reportCommand(formatCommand(arguments));
        long startNanos = System.nanoTime();
        CommandResult result = runUnrecorded(arguments);
        recordStage(stageName, result, result.hasExitCode(expected), startNanos);
        return result;
    }

    /** Runs a command in this process, without a line in the log or a stage in the report. */
    CommandResult runUnrecorded(List<String> arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        showProgress(err::toString, arguments);
        Console captured = console.withoutColour().withStreams(new PrintWriter(out), new PrintWriter(err));
        int exitCode = program.inProcess().applyAsInt(captured, arguments.toArray(String[]::new));
        return new CommandResult(arguments, exitCode, out.toString(), err.toString());
    }

    /** Records a stage that went as expected and began at the given {@link System#nanoTime}. */
    void recordSuccess(String stageName, CommandResult result, long startNanos) {
        recordStage(stageName, result, /* asExpected= */ true, startNanos);
    }

    /** Records a stage that began at the given {@link System#nanoTime} and ends now. */
    void recordStage(String stageName, CommandResult result, boolean asExpected, long startNanos) {
        List<String> command = result.arguments().isEmpty()
                ? List.of()
                : Stream.concat(Stream.of("stretchc"), result.arguments().stream())
                        .toList();
        long nanos = System.nanoTime() - startNanos;
        stages.add(new Stage(stageName, command, result.exitCode(), asExpected, nanos, result.lastLines()));
    }

    /**
     * Starts a command in a new Java process, and appends its output to a log file.
     *
     * @param wrapper a command that starts the process, such as {@code ip netns exec NAME}; may be empty
     */
    Process startProcess(Path log, List<String> wrapper, List<String> arguments) throws DrillException {
        var command = new ArrayList<>(wrapper);
        command.add(Path.of(System.getProperty("java.home", ""), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path", "")));
        command.add(program.mainClass().getName());
        command.addAll(arguments);
        var builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(console.environment());
        try {
            Process process = builder.start();
            process.getOutputStream().close();
            children.add(process);
            return process;
        } catch (IOException e) {
            throw new DrillException("No further Java process can be started for `" + formatCommand(arguments) + "`.");
        }
    }

    /** Kills every process that {@link #startProcess} started. */
    void killChildren() {
        children.forEach(Process::destroyForcibly);
    }

    static String formatCommand(List<String> arguments) {
        return "stretchc " + arguments.stream().map(DisplayedArgument::quote).collect(Collectors.joining(" "));
    }

    /** Waits until a condition holds, and ends the drill if it does not within three minutes. */
    static void await(Precondition precondition) throws DrillException {
        String missing = poll(AWAIT_TIMEOUT, POLL_INTERVAL, precondition);
        if (!missing.isEmpty()) {
            throw new DrillException("The drill waited " + AWAIT_TIMEOUT.toSeconds() + " s in vain: " + missing + ".");
        }
    }

    /** Waits until a condition holds or the time is up. Returns what is still missing, or an empty string. */
    static String poll(Duration timeout, Duration interval, Precondition precondition) throws DrillException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            String missing;
            try {
                missing = precondition.whatIsMissing();
            } catch (QueryFault e) {
                missing = "the cluster cannot be observed: " + e.getMessage();
            }
            if (missing.isEmpty() || System.nanoTime() > deadline) {
                return missing;
            }
            pause(interval);
        }
    }

    static void pause(Duration time) throws DrillException {
        try {
            Thread.sleep(time.toMillis());
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    /** Returns the exit code of a process. If it does not exit in time, kills it and ends the drill. */
    static int awaitExit(Process process, String name, Duration timeout) throws DrillException {
        try {
            if (process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                return process.exitValue();
            }
        } catch (InterruptedException e) {
            throw interrupted();
        }
        process.destroyForcibly();
        throw new DrillException("`" + name + "` did not end within " + timeout.toMinutes() + " minutes.");
    }

    private static DrillException interrupted() {
        Thread.currentThread().interrupt();
        return new DrillException("The drill was interrupted.");
    }
}
