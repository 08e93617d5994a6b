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
    private static final int LINES = 12;
    private static final int PATIENCE_SECONDS = 180;
    private static final long BETWEEN_MILLIS = 500;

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
     * @param words the words of its command line; empty for an action without one
     */
    record Said(List<String> words, int exit, String out, String err) {
        /** What is said about an action without a command. */
        static Said of(String text) {
            return new Said(List.of(), 0, text, "");
        }

        /** The last lines, without blank lines and without those that only say how long the command still waits. */
        List<String> lines() {
            List<String> all = (out + "\n" + err)
                    .lines()
                    .map(String::strip)
                    .filter(l -> !l.isEmpty() && !l.startsWith("waiting: "))
                    .toList();
            return all.subList(Math.max(0, all.size() - LINES), all.size());
        }

        String last() {
            return String.join(" ", lines());
        }

        /** The fault of a command that did not do what it should. */
        DrillException fault(boolean broken) {
            return new DrillException("`" + typed(words) + "` ended with exit code " + exit + ": " + last(), broken);
        }
    }

    /** Something that a drill waits for. */
    interface Check {
        /** Says what is still missing; empty when nothing is. */
        String missing() throws DrillException, QueryFault;
    }

    List<Stage> stages() {
        return List.copyOf(stages);
    }

    void say(String text) {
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
    void waits(Supplier<String> written, List<String> words) {
        console.waits(() -> {
            List<String> lines = written.get().lines().toList();
            return lines.isEmpty() ? typed(words) : lines.get(lines.size() - 1).replaceFirst("^ *(waiting: )?", "");
        });
    }

    /** Runs a command in this process; an exit code other than 0 ends the drill. */
    void must(String name, List<String> words) throws DrillException {
        Said said = run(name, List.of(0), words);
        if (said.exit() != 0) {
            throw said.fault(false);
        }
    }

    /** Runs a command in this process. */
    Said run(String name, List<Integer> expected, List<String> words) {
        say("$ " + typed(words));
        long begin = System.nanoTime();
        Said said = quietly(words);
        note(name, said, expected.contains(said.exit()), begin);
        return said;
    }

    /** Runs a command in this process without recording it. */
    Said quietly(List<String> words) {
        var out = new StringWriter();
        var err = new StringWriter();
        waits(err::toString, words);
        Console captured = console.uncoloured().to(new PrintWriter(out), new PrintWriter(err));
        int exit = program.here().applyAsInt(captured, words.toArray(String[]::new));
        return new Said(words, exit, out.toString(), err.toString());
    }

    /** Records what was done since a moment of {@link System#nanoTime}. */
    void note(String name, Said said, boolean asExpected, long begin) {
        List<String> line = said.words().isEmpty()
                ? List.of()
                : Stream.concat(Stream.of("stretchc"), said.words().stream()).toList();
        stages.add(new Stage(name, line, said.exit(), asExpected, System.nanoTime() - begin, said.lines()));
    }

    /**
     * Starts a command in a process of its own; its output is appended to a file.
     *
     * @param before another program by way of which it starts, and its words; empty without one
     */
    Process start(Path log, List<String> before, List<String> words) throws DrillException {
        var line = new ArrayList<>(before);
        line.add(Path.of(System.getProperty("java.home", ""), "bin", "java").toString());
        line.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        line.addAll(List.of("-cp", System.getProperty("java.class.path", "")));
        line.add(program.main().getName());
        line.addAll(words);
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
            throw new DrillException("No further Java process can be started for `" + typed(words) + "`.");
        }
    }

    /** Ends every process that this object started. */
    void endAll() {
        children.forEach(Process::destroyForcibly);
    }

    static String typed(List<String> words) {
        return "stretchc " + words.stream().map(ShownWord::of).collect(Collectors.joining(" "));
    }

    /** Repeats a check until nothing is missing; after some minutes, that ends the drill. */
    static void await(Check check) throws DrillException {
        String missing = missing(PATIENCE_SECONDS, BETWEEN_MILLIS, check);
        if (!missing.isEmpty()) {
            throw new DrillException("The drill waited " + PATIENCE_SECONDS + " s in vain: " + missing + ".");
        }
    }

    /** Repeats a check until nothing is missing or the time is over; returns what is missing then. */
    static String missing(int seconds, long between, Check check) throws DrillException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (true) {
            String missing;
            try {
                missing = check.missing();
            } catch (QueryFault e) {
                missing = "the cluster cannot be observed: " + e.getMessage();
            }
            if (missing.isEmpty() || System.nanoTime() > end) {
                return missing;
            }
            pause(between);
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
    static int ended(Process process, String name, long minutes) throws DrillException {
        try {
            if (process.waitFor(minutes, TimeUnit.MINUTES)) {
                return process.exitValue();
            }
        } catch (InterruptedException e) {
            throw interrupted();
        }
        process.destroyForcibly();
        throw new DrillException("`" + name + "` did not end within " + minutes + " minutes.");
    }

    private static DrillException interrupted() {
        Thread.currentThread().interrupt();
        return new DrillException("The drill was interrupted.");
    }
}
