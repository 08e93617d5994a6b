package io.stretchc.driver.process;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.release.ServerFact;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds, starts and stops nats-server processes. A process is identified by its binary and the path of its
 * configuration, not by a stored process id. So servers are found even if the command that started them has crashed,
 * and a reused process id is never mistaken for a server.
 */
public final class Processes {
    private static final Logger LOG = LoggerFactory.getLogger(Processes.class);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final int MAX_POLLS = 1000;
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(20);
    /** Shorter than a server takes to join its cluster, so that watching a new process delays no step. */
    private static final Duration STARTUP_FAILURE_TIME = Duration.ofMillis(200);
    /** Linux appends this to the path of an executable that was replaced, for example by fetching it again. */
    private static final String DELETED_SUFFIX = " (deleted)";

    private Processes() {}

    /**
     * Finds the running processes of these servers. The result has the order of the servers, since process ids wrap
     * around.
     */
    public static Map<LocalServer, ProcessHandle> findRunning(List<LocalServer> servers) {
        var byCommand = new HashMap<List<String>, ProcessHandle>();
        try (Stream<ProcessHandle> all = ProcessHandle.allProcesses()) {
            all.forEach(p -> readCommandLine(p).ifPresent(c -> byCommand.put(c, p)));
        }
        var running = new LinkedHashMap<LocalServer, ProcessHandle>();
        for (LocalServer server : servers) {
            ProcessHandle process = byCommand.get(server.command());
            if (process != null) {
                running.put(server, process);
            }
        }
        return running;
    }

    /**
     * Kills the processes whose command line is exactly {@code nats-server -c FILE} with a file below the directory.
     *
     * @return how many there were
     */
    public static int killBelow(Path directory) {
        return kill(c -> isServerBelow(directory, c));
    }

    /** Kills the processes with such a command line, and waits until they have ended. Returns how many there were. */
    public static int kill(Predicate<List<String>> matcher) {
        List<ProcessHandle> found = findByCommandLine(matcher);
        for (ProcessHandle process : found) {
            LOG.debug("Killing process {}", process.pid());
            process.destroyForcibly();
            int polls = 0;
            while (polls < MAX_POLLS
                    && process.isAlive()
                    && readCommandLine(process).isPresent()
                    && !hasExitedAfterPoll(process)) {
                polls++;
            }
        }
        return found.size();
    }

    /** Returns whether a process runs that was started with a configuration below a directory. */
    public static boolean isAnyRunningBelow(Path directory) {
        return !findByCommandLine(c -> isServerBelow(directory, c)).isEmpty();
    }

    /** Returns the processes that were started with a configuration below a directory, by that configuration. */
    public static Map<Path, ProcessHandle> findRunningBelow(Path directory) {
        var found = new HashMap<Path, ProcessHandle>();
        for (ProcessHandle process : findByCommandLine(command -> isServerBelow(directory, command))) {
            readCommandLine(process).ifPresent(command -> found.put(Path.of(command.get(2)), process));
        }
        return found;
    }

    private static boolean isServerBelow(Path directory, List<String> command) {
        return command.size() == 3
                && command.get(1).equals("-c")
                && command.get(0).contains("nats-server")
                && Path.of(command.get(2)).startsWith(directory);
    }

    private static List<ProcessHandle> findByCommandLine(Predicate<List<String>> matcher) {
        try (Stream<ProcessHandle> all = ProcessHandle.allProcesses()) {
            return all.filter(p -> readCommandLine(p).filter(matcher).isPresent())
                    .toList();
        }
    }

    /** Returns the command line of a process; empty when it cannot be read, as for another user's process. */
    private static Optional<List<String>> readCommandLine(ProcessHandle process) {
        ProcessHandle.Info info = process.info();
        if (info.command().isEmpty() || info.arguments().isEmpty()) {
            return Optional.empty();
        }
        String program = info.command().get();
        var commandLine = new ArrayList<String>();
        commandLine.add(
                program.endsWith(DELETED_SUFFIX)
                        ? program.substring(0, program.length() - DELETED_SUFFIX.length())
                        : program);
        commandLine.addAll(Arrays.asList(info.arguments().get()));
        return Optional.of(commandLine);
    }

    /**
     * Starts a server in a session of its own, so that Ctrl-C and the end of the terminal reach only the command that
     * started it. Its output is appended to its log.
     *
     * @param environment variables in addition to those of this process
     */
    public static Process start(LocalServer server, Path directory, Map<String, String> environment)
            throws LocalServerException {
        var command = new ArrayList<String>();
        if (server.namespace() != null) {
            command.addAll(List.of("ip", "netns", "exec", server.namespace()));
        }
        command.addAll(ProcessRunner.inOwnSession(server.command()));
        var builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(server.log().toFile()));
        builder.environment().putAll(environment);
        try {
            Process process = builder.start();
            LOG.debug("Started {} as process {}: {}", server.label(), process.pid(), String.join(" ", command));
            return process;
        } catch (IOException e) {
            throw LocalServerException.unreachable("cannot start server `" + server.name() + "`\n\nCheck that "
                    + server.binary() + " exists and is executable.");
        }
    }

    /** Starts a server and waits until its process is recognised by its command line. */
    public static void startAndWait(LocalServer server, Path directory, Map<String, String> environment)
            throws LocalServerException {
        awaitIdentifiable(Map.of(server, start(server, directory, environment)));
    }

    /**
     * Starts a server like {@link #startAndWait}, and fails if it exits at once, as it does on an invalid configuration or
     * a busy port. Only the cluster can show that it works.
     */
    public static void startAndWatch(LocalServer server, Path directory, Map<String, String> environment)
            throws LocalServerException {
        Process process = start(server, directory, environment);
        awaitIdentifiable(Map.of(server, process));
        if (hasExitedWithin(process.toHandle(), STARTUP_FAILURE_TIME)) {
            throw LocalServerException.unreachable("Server `" + server.name()
                    + "` exited just after its start. Its log has the cause: " + server.log());
        }
    }

    /** Kills servers with SIGKILL, which acts like a power cut. Returns those that were running. */
    public static List<LocalServer> kill(List<LocalServer> servers) throws LocalServerException {
        Map<LocalServer, ProcessHandle> running = findRunning(servers);
        running.forEach((server, process) -> {
            LOG.debug("Killing {}, process {}", server.label(), process.pid());
            process.destroyForcibly();
        });
        for (Map.Entry<LocalServer, ProcessHandle> entry : running.entrySet()) {
            if (!awaitExit(entry.getKey(), entry.getValue(), EXIT_TIMEOUT)) {
                throw LocalServerException.unreachable(
                        "server `" + entry.getKey().name() + "` (process "
                                + entry.getValue().pid() + ") did not exit after SIGKILL");
            }
        }
        return List.copyOf(running.keySet());
    }

    /**
     * Terminates a server with SIGTERM, and kills it if it does not exit in time. On SIGTERM, nats-server flushes its
     * data, closes its connections so that clients reconnect elsewhere, and exits at once without transferring
     * leadership.
     *
     * @return whether the server was running
     */
    public static boolean terminate(LocalServer server) throws LocalServerException {
        ProcessHandle process = findRunning(List.of(server)).get(server);
        if (process == null) {
            return false;
        }
        sendSigterm(server, process);
        awaitExitOrKill(server, process);
        return true;
    }

    /**
     * Stops a server so that its store stays usable. That is {@link #terminate}, except on the versions with {@link
     * ServerFact#LAME_DUCK_MODE_KEEPS_PURGES}. There, the server is in lame duck mode until JetStream has shut down, and
     * then exits without waiting for its clients.
     *
     * @return whether the server was running
     */
    public static boolean stopCleanly(LocalServer server) throws LocalServerException {
        return ServerFact.LAME_DUCK_MODE_KEEPS_PURGES.isTrueFor(server.version())
                ? stopAfterJetStream(server)
                : terminate(server);
    }

    /** Like {@link #stopCleanly}, whichever nats-server binary the server runs. An unknown one gets lame duck mode. */
    public static boolean stopAnyVersionCleanly(LocalServer server) throws LocalServerException {
        boolean wasRunning = stopCleanly(server);
        for (ProcessHandle process : findRunningBelow(server.configuration()).values()) {
            Optional<Path> binary = readCommandLine(process).map(command -> Path.of(command.get(0)));
            if (binary.isPresent()) {
                wasRunning |= stopAfterJetStream(server.withVersion(server.version(), binary.get()));
            }
        }
        return wasRunning;
    }

    private static boolean stopAfterJetStream(LocalServer server) throws LocalServerException {
        ProcessHandle process = findRunning(List.of(server)).get(server);
        if (process == null || !trySignal(server, "ldm", process)) {
            return terminate(server);
        }
        await(process, JetStreamShutdown.TIMEOUT, () -> JetStreamShutdown.isComplete(process) || !isRunning(server));
        if (isRunning(server)) {
            // Lame duck mode ignores SIGTERM. This sends SIGINT, and fails if the server has just exited.
            var unused = trySignal(server, "quit", process);
        }
        awaitExitOrKill(server, process);
        return true;
    }

    private static void sendSigterm(LocalServer server, ProcessHandle process) {
        LOG.debug("Terminating {}, process {}", server.label(), process.pid());
        process.destroy();
    }

    private static void awaitExitOrKill(LocalServer server, ProcessHandle process) throws LocalServerException {
        if (!awaitExit(server, process, EXIT_TIMEOUT)) {
            kill(List.of(server));
        }
    }

    /**
     * Stops servers in lame duck mode: they transfer leadership, refuse new clients, disconnect their clients one by
     * one, and exit.
     *
     * @return the servers that were running
     * @throws LocalServerException if one has not exited in time; it continues to shut down
     */
    public static List<LocalServer> stopInLameDuckMode(List<LocalServer> servers, Duration timeout)
            throws LocalServerException {
        Map<LocalServer, ProcessHandle> running = findRunning(servers);
        for (Map.Entry<LocalServer, ProcessHandle> entry : running.entrySet()) {
            if (!trySignal(entry.getKey(), "ldm", entry.getValue())) {
                throw LocalServerException.unreachable(
                        "cannot put server `" + entry.getKey().name()
                                + "` into lame duck mode\n\nTo stop it immediately, use `stretchc lab kill`.");
            }
        }
        for (Map.Entry<LocalServer, ProcessHandle> entry : running.entrySet()) {
            if (!awaitExit(entry.getKey(), entry.getValue(), timeout)) {
                throw LocalServerException.unreachable(
                        "server `" + entry.getKey().name() + "` is still in lame duck mode after " + timeout.toSeconds()
                                + " s\n\nIt exits once its clients are disconnected, usually within two minutes.");
            }
        }
        return List.copyOf(running.keySet());
    }

    /**
     * Waits until started processes can be identified as their servers. Until then they are {@code ip} or {@code
     * setsid}, which execute the server in place. A process that has exited is not waited for.
     */
    public static void awaitIdentifiable(Map<LocalServer, Process> started) {
        for (int i = 0; i < MAX_POLLS; i++) {
            Map<LocalServer, ProcessHandle> identified = findRunning(List.copyOf(started.keySet()));
            List<Process> pending = started.entrySet().stream()
                    .filter(e ->
                            !identified.containsKey(e.getKey()) && e.getValue().isAlive())
                    .map(Map.Entry::getValue)
                    .toList();
            if (pending.isEmpty()) {
                return;
            }
            hasExitedAfterPoll(pending.get(0).toHandle());
        }
    }

    /** Makes a server reload its configuration, by a signal. The server logs which changes need a restart. */
    public static void reload(LocalServer server) throws LocalServerException {
        ProcessHandle process = findRunning(List.of(server)).get(server);
        if (process == null || !trySignal(server, "reload", process)) {
            throw LocalServerException.unreachable("cannot send the reload signal to server `" + server.name() + "`");
        }
    }

    private static boolean trySignal(LocalServer server, String signal, ProcessHandle process) {
        LOG.debug("Sending the signal {} to {}, process {}", signal, server.label(), process.pid());
        return ProcessRunner.run(
                        Duration.ofSeconds(10), server.binary().toString(), "--signal", signal + "=" + process.pid())
                .isSuccess();
    }

    /**
     * Waits until the process of this server has ended. A killed process that its parent has not reaped, as happens
     * in containers, has no command line and counts as ended.
     *
     * @return whether it ended in time
     */
    static boolean awaitExit(LocalServer server, ProcessHandle process, Duration timeout) {
        return await(process, timeout, () -> !isRunning(server));
    }

    private static boolean isRunning(LocalServer server) {
        return !findRunning(List.of(server)).isEmpty();
    }

    /** Returns whether the process exited or the condition held in time. */
    @CanIgnoreReturnValue
    private static boolean await(ProcessHandle process, Duration timeout, BooleanSupplier condition) {
        long maxPolls = Math.max(1, timeout.toMillis() / POLL_INTERVAL.toMillis());
        for (long i = 0; i < maxPolls; i++) {
            if (hasExitedAfterPoll(process) || condition.getAsBoolean()) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasExitedAfterPoll(ProcessHandle process) {
        return hasExitedWithin(process, POLL_INTERVAL);
    }

    private static boolean hasExitedWithin(ProcessHandle process, Duration time) {
        try {
            process.onExit().get(time.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException | ExecutionException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
