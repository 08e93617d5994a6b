package io.stretchc.platform.process;

import io.stretchc.platform.process.ProcessResult.Ending;
import io.stretchc.platform.system.ShutdownHook;
import io.stretchc.platform.system.Threads;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs external programs with an argument list, without a shell, with bounded output and a time
 * limit. A program over its time limit is killed together with its descendants.
 */
public record ProcessRunner(Map<String, String> environment) {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessRunner.class);
    private static final Duration OUTPUT_POLL_INTERVAL = Duration.ofMillis(5);

    /** How long descendants may keep a response open after the program has exited. One that runs on never closes it. */
    private static final Duration LATE_OUTPUT_TIMEOUT = Duration.ofSeconds(2);

    private static final int MAX_MESSAGE_BYTES = 64 * 1024;
    private static final int MAX_RESPONSE_BYTES = 16 * 1024 * 1024;
    private static final List<String> SETSID_PATHS = List.of("/usr/bin/setsid", "/bin/setsid");

    /** Runs a program in the root directory, with the environment of this process. */
    public static ProcessResult run(Duration timeout, String... command) {
        return new ProcessRunner(new ProcessBuilder().environment()).run(List.of(command), Path.of("/"), timeout);
    }

    /** Returns a command that Ctrl-C in the terminal does not reach; the same command on a system without {@code setsid}. */
    public static List<String> inOwnSession(List<String> command) {
        Stream<String> setsid = SETSID_PATHS.stream()
                .filter(path -> Files.isExecutable(Path.of(path)))
                .limit(1);
        return Stream.concat(setsid, command.stream()).toList();
    }

    /** Finds a program on the PATH of this runner's environment. Java would search that of its own process. */
    public String locate(String program) {
        return Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(directory -> new File(directory, program))
                .filter(file -> file.isFile() && file.canExecute())
                .map(File::getAbsolutePath)
                .findFirst()
                .orElse(program);
    }

    /** Runs a program with empty standard input, and waits until it exits or times out. */
    public ProcessResult run(List<String> command, Path directory, Duration timeout) {
        return run(List.of(command), directory, InputStream.nullInputStream(), MAX_MESSAGE_BYTES, timeout);
    }

    /**
     * Sends a request to the standard input of a program, and keeps up to 16 MiB of its response.
     *
     * <p>A wrapper with {@code exec > >(tee log)} exits before its output has arrived, and Java closes the pipes of a
     * process that has exited. The response therefore passes through {@code cat}, which exits at its real end.
     */
    public ProcessResult exchange(List<String> command, InputStream request, Duration timeout) {
        return run(
                List.of(command, List.of("cat")), Path.of("").toAbsolutePath(), request, MAX_RESPONSE_BYTES, timeout);
    }

    /** The result has the exit code and the errors of the first program, and the output of the last. */
    private ProcessResult run(
            List<List<String>> pipeline, Path directory, InputStream input, int maxOutput, Duration timeout) {
        long startNanos = System.nanoTime();
        ProcessResult result = startAndAwait(pipeline, directory, input, maxOutput, timeout);
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        // Only the program is logged: its arguments and its output may contain secrets.
        LOG.debug(
                "{}: {} with code {} after {} ms", pipeline.get(0).get(0), result.ending(), result.exitCode(), millis);
        return result;
    }

    private ProcessBuilder prepare(List<String> command, Path directory) {
        var builder = new ProcessBuilder(command).directory(directory.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        return builder;
    }

    private ProcessResult startAndAwait(
            List<List<String>> pipeline, Path directory, InputStream input, int maxOutput, Duration timeout) {
        List<Process> processes;
        try {
            processes = ProcessBuilder.startPipeline(pipeline.stream()
                    .map(command -> prepare(command, directory))
                    .toList());
        } catch (IOException e) {
            return new ProcessResult(Ending.NOT_STARTED, -1, "", osError(e));
        }
        Process process = processes.get(0);
        Process last = processes.get(processes.size() - 1);
        var onExit = new ShutdownHook(() -> kill(process.toHandle()));
        try {
            Threads.start("process-input", () -> send(input, process));
            return await(process, last, maxOutput, timeout);
        } catch (InterruptedException e) {
            kill(process.toHandle());
            Thread.currentThread().interrupt();
            return new ProcessResult(Ending.TIMED_OUT, -1, "", "");
        } catch (IOException e) {
            kill(process.toHandle());
            return new ProcessResult(Ending.EXITED, -1, "", "cannot read its output: " + e.getMessage());
        } finally {
            last.destroyForcibly();
            onExit.close();
        }
    }

    private static void send(InputStream input, Process process) {
        try (OutputStream standardInput = process.getOutputStream()) {
            input.transferTo(standardInput);
        } catch (IOException e) {
            // The program ended without reading all of it, and its exit code says why.
        }
    }

    private static ProcessResult await(Process process, Process last, int maxOutput, Duration timeout)
            throws InterruptedException, IOException {
        var out = new OutputTail(last.getInputStream(), maxOutput);
        var err = new OutputTail(process.getErrorStream(), MAX_MESSAGE_BYTES);
        boolean hasExited = readUntilExit(process, out, err, timeout);
        if (hasExited) {
            readUntilExit(last, out, err, LATE_OUTPUT_TIMEOUT);
        } else {
            kill(process.toHandle());
        }
        out.readAvailable();
        err.readAvailable();
        return hasExited
                ? new ProcessResult(Ending.EXITED, process.exitValue(), out.text(), err.text())
                : new ProcessResult(Ending.TIMED_OUT, -1, out.text(), err.text());
    }

    /** A program blocks when its pipe is full, so it is read from while it runs. Returns whether it has exited. */
    private static boolean readUntilExit(Process process, OutputTail out, OutputTail err, Duration timeout)
            throws InterruptedException, IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (process.isAlive() && System.nanoTime() - deadline < 0) {
            if (out.readAvailable() + err.readAvailable() == 0) {
                process.waitFor(OUTPUT_POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            }
        }
        return !process.isAlive();
    }

    /** Extracts the operating system's error from the end of Java's message: {@code error=13, Permission denied}. */
    private static String osError(IOException e) {
        String message = String.valueOf(e.getMessage());
        return message.substring(Math.max(message.lastIndexOf("error"), 0));
    }

    /** Kills a process and its descendants. They are listed first, because orphans become children of process 1. */
    private static void kill(ProcessHandle process) {
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }
}
