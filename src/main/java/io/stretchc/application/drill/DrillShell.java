package io.stretchc.application.drill;

import io.stretchc.application.session.Console;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.status.ShownWord;
import io.stretchc.drill.report.Stage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs this program's commands as a person would type them, and records what they said. */
final class DrillShell {
    private static final int MAX_KEPT_LINES = 12;
    private static final int AWAIT_TIMEOUT_SECONDS = 180;
    private static final long POLL_MILLIS = 500;

    private final Console console;
    private final CommandLineProgram program;
    private final long start = System.nanoTime();
    private final List<Stage> stages = new ArrayList<>();
    private final List<Process> children = new CopyOnWriteArrayList<>();

    DrillShell(Console console, CommandLineProgram program) {
        this.console = console;
        this.program = program;
    }

    /**
     * The output and the exit code of a command.
     *
     * @param arguments the words of its command line; empty for an action without one
     */
    record CommandResult(List<String> arguments, int exitCode, String out, String err) {
        /** What is said about an action without a command. */
        static CommandResult ofAction(String text) {
            return new CommandResult(List.of(), 0, text, "");
        }

        /** The last lines, without blank lines and without those that only say how long the command still waits. */
        List<String> lastLines() {
            List<String> all = (out + "\n" + err)
                    .lines()
                    .map(String::strip)
                    .filter(l -> !l.isEmpty() && !l.startsWith("waiting: "))
                    .toList();
            return all.subList(Math.max(0, all.size() - MAX_KEPT_LINES), all.size());
        }

        String summary() {
            return String.join(" ", lastLines());
        }

        /** The fault of a command that did not do what it should. */
        DrillException fault(boolean broken) {
            return new DrillException(
                    "`" + formatCommand(arguments) + "` ended with exit code " + exitCode + ": " + summary(), broken);
        }
    }

    /** Something that a drill waits for. */
    interface Precondition {
        /** Says what is still missing; empty when nothing is. */
        String whatIsMissing() throws DrillException, QueryFault;
    }

    List<Stage> stages() {
        return List.copyOf(stages);
    }

    void report(String text) {
        String line = String.format(Locale.ROOT, "[%6.1f s] %s", (System.nanoTime() - start) / 1e9, text);
        if (text.startsWith("$ ")) {
            console.err().println(line); // whole, so that it can be copied
        } else {
            console.say(line);
        }
        console.err().flush();
        console.waits(text);
    }

    /** Says what a command that runs waits for: the last line that it wrote. */
    void showProgress(Supplier<String> output, List<String> arguments) {
        console.waits(() -> {
            List<String> lines = output.get().lines().toList();
            return lines.isEmpty()
                    ? formatCommand(arguments)
                    : lines.get(lines.size() - 1).replaceFirst("^ *(waiting: )?", "");
        });
    }

    /** Runs a command in this process; an exit code other than 0 ends the drill. */
    void runOrFail(String name, List<String> arguments) throws DrillException {
        CommandResult result = run(name, List.of(0), arguments);
        if (result.exitCode() != 0) {
            throw result.fault(false);
        }
    }

    /** Runs a command in this process. */
    CommandResult run(String name, List<Integer> expectedExitCodes, List<String> arguments) {
        report("$ " + formatCommand(arguments));
        long startNanos = System.nanoTime();
        CommandResult result = runUnrecorded(arguments);
        recordStage(name, result, expectedExitCodes.contains(result.exitCode()), startNanos);
        return result;
    }

    /** Runs a command in this process without recording it. */
    CommandResult runUnrecorded(List<String> arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        showProgress(err::toString, arguments);
        Console captured = console.uncoloured().to(new PrintWriter(out), new PrintWriter(err));
        int exitCode = program.inProcess().applyAsInt(captured, arguments.toArray(String[]::new));
        return new CommandResult(arguments, exitCode, out.toString(), err.toString());
    }

    /** Records what was done since a moment of {@link System#nanoTime}. */
    void recordStage(String name, CommandResult result, boolean asExpected, long startNanos) {
        List<String> line = result.arguments().isEmpty()
                ? List.of()
                : Stream.concat(Stream.of("stretchc"), result.arguments().stream())
                        .toList();
        stages.add(new Stage(
                name, line, result.exitCode(), asExpected, System.nanoTime() - startNanos, result.lastLines()));
    }

    /**
     * Starts a command in a process of its own; its output is appended to a file.
     *
     * @param wrapper another program by way of which it starts, and its words; empty without one
     */
    Process startProcess(Path log, List<String> wrapper, List<String> arguments) throws DrillException {
        var line = new ArrayList<>(wrapper);
        line.add(Path.of(System.getProperty("java.home", ""), "bin", "java").toString());
        line.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        line.addAll(List.of("-cp", System.getProperty("java.class.path", "")));
        line.add(program.mainClass().getName());
        line.addAll(arguments);
        var builder = new ProcessBuilder(line)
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

    /** Ends every process that this object started. */
    void killChildren() {
        children.forEach(Process::destroyForcibly);
    }

    static String formatCommand(List<String> arguments) {
        return "stretchc " + arguments.stream().map(ShownWord::of).collect(Collectors.joining(" "));
    }

    /** Repeats a check until nothing is missing; after some minutes, that ends the drill. */
    static void await(Precondition precondition) throws DrillException {
        String missing = poll(AWAIT_TIMEOUT_SECONDS, POLL_MILLIS, precondition);
        if (!missing.isEmpty()) {
            throw new DrillException("The drill waited " + AWAIT_TIMEOUT_SECONDS + " s in vain: " + missing + ".");
        }
    }

    /** Repeats a check until nothing is missing or the time is over; returns what is missing then. */
    static String poll(int timeoutSeconds, long intervalMillis, Precondition precondition) throws DrillException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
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
            pause(intervalMillis);
        }
    }

    static void pause(long millis) throws DrillException {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    /** Waits until a process ends by itself; one that takes too long is killed. */
    static int awaitExit(Process process, String name, long timeoutMinutes) throws DrillException {
        try {
            if (process.waitFor(timeoutMinutes, TimeUnit.MINUTES)) {
                return process.exitValue();
            }
        } catch (InterruptedException e) {
            throw interrupted();
        }
        process.destroyForcibly();
        throw new DrillException("`" + name + "` did not end within " + timeoutMinutes + " minutes.");
    }

    private static DrillException interrupted() {
        Thread.currentThread().interrupt();
        return new DrillException("The drill was interrupted.");
    }
}
