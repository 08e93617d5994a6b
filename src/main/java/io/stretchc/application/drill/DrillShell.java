package io.stretchc.application.drill;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.WaitIndicator;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.drill.report.DrillStage;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs stretchc commands as an operator would type them, and records each as a stage of the drill. */
final class DrillShell {
    private static final int MAX_KEPT_LINES = 20;
    private static final Duration AWAIT_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final Console console;
    private final CommandLineProgram program;
    private final DrillProgress progress;
    private final List<DrillStage> stages = new ArrayList<>();
    private final List<Process> children = new CopyOnWriteArrayList<>();

    DrillShell(Console console, CommandLineProgram program, DrillProgress progress) {
        this.console = console;
        this.program = program;
        this.progress = progress;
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
                    .filter(line -> !line.isEmpty() && !WaitIndicator.isProgressLine(line))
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

        /** Reports this result as a plan that stretchc refused to create. */
        DrillException toRefusedPlan() {
            return DrillException.refusedPlan(describeExit());
        }

        /** Reports this result as a violated guarantee. */
        DrillException toViolation() {
            return DrillException.violation(describeExit());
        }

        /** Names the command in the first line. The other lines are the end of its output. */
        private String describeExit() {
            String headline = "`" + formatCommand(arguments) + "` exited with code " + exitCode + ".";
            return Stream.concat(Stream.of(headline), lastLines().stream()).collect(Collectors.joining("\n"));
        }
    }

    /** A condition that a drill waits for. */
    interface Precondition {
        /** Describes what is still missing; returns an empty string once the condition holds. */
        String whatIsMissing() throws DrillException, QueryFault;
    }

    List<DrillStage> stages() {
        return List.copyOf(stages);
    }

    DrillProgress progress() {
        return progress;
    }

    /** Returns what a command is waiting for, if the last line of its output is a progress line. */
    static Optional<String> findCurrentWait(String output) {
        return lastLineOf(output)
                .filter(line -> line.startsWith(WaitIndicator.PROGRESS_PREFIX))
                .map(line -> line.substring(WaitIndicator.PROGRESS_PREFIX.length()));
    }

    private static Optional<String> lastLineOf(String output) {
        return output.lines().map(String::strip).filter(line -> !line.isEmpty()).reduce((earlier, later) -> later);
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
        progress.command(formatCommand(arguments));
        long startNanos = System.nanoTime();
        CommandResult result = runUnrecorded(arguments);
        recordStage(stageName, result, result.hasExitCode(expected), startNanos);
        return result;
    }

    /** Runs a command in this process, without a line in the log or a stage in the report. */
    CommandResult runUnrecorded(List<String> arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        progress.showActivity(() -> lastLineOf(err.toString()).filter(line -> !WaitIndicator.isProgressLine(line)));
        Console captured = console.withoutColour().withStreams(new PrintWriter(out), new PrintWriter(err));
        int exitCode = program.inProcess().applyAsInt(captured, arguments.toArray(String[]::new));
        progress.showPhase();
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
        stages.add(new DrillStage(stageName, command, result.exitCode(), asExpected, nanos, result.lastLines()));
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
            throw new DrillException("Cannot start a Java process for `" + formatCommand(arguments) + "`.");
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
            throw new DrillException("Timed out after " + AWAIT_TIMEOUT.toSeconds() + " s: " + missing);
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
                missing = "cannot query the cluster. " + Messages.toOneLine(e.getMessage());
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
        throw new DrillException("`" + name + "` did not exit within " + timeout.toMinutes() + " minutes.");
    }

    static DrillException interrupted() {
        Thread.currentThread().interrupt();
        return new DrillException("The drill was interrupted.");
    }
}
