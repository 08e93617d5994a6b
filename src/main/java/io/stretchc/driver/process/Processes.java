package io.stretchc.driver.process;

import io.stretchc.platform.process.ProcessRunner;
import java.io.IOException;
import java.nio.file.Files;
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
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The processes of a lab. A process is recognised by its arguments: the binary, and the path of its configuration,
 * which no other lab has. So a lab is found again even if the command that started it has crashed, and a process id
 * that the system has reused is never mistaken for a server.
 */
public final class Processes {
    private static final List<String> SETSID = List.of("/usr/bin/setsid", "/bin/setsid");

    private static final Duration LOOK = Duration.ofMillis(10);
    private static final int MOST_LOOKS = 1000;
    private static final Duration KILLED = Duration.ofSeconds(20);
    private static final String GONE = " (deleted)";

    private Processes() {}

    /** Returns the running processes of these servers, in the order of the servers: process numbers start over at some point. */
    public static Map<LocalServer, ProcessHandle> of(List<LocalServer> servers) {
        var byCommand = new HashMap<List<String>, ProcessHandle>();
        try (Stream<ProcessHandle> all = ProcessHandle.allProcesses()) {
            all.forEach(p -> command(p).ifPresent(c -> byCommand.put(c, p)));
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
     * Kills the processes that were started with a configuration below a directory: {@code BINARY -c FILE}, and
     * nothing else.
     */
    public static int killBelow(Path directory) {
        return kill(c -> startedBelow(directory, c));
    }

    /** Kills the processes with such a command line, and waits until they have ended. Returns how many there were. */
    public static int kill(Predicate<List<String>> which) {
        List<ProcessHandle> found = all(which);
        for (ProcessHandle process : found) {
            process.destroyForcibly();
            for (int i = 0; process.isAlive() && command(process).isPresent(); i++) {
                if (i == MOST_LOOKS || await(process)) {
                    break;
                }
            }
        }
        return found.size();
    }

    /** Returns whether a process runs that was started with a configuration below a directory. */
    public static boolean runsBelow(Path directory) {
        return !all(c -> startedBelow(directory, c)).isEmpty();
    }

    private static boolean startedBelow(Path directory, List<String> command) {
        return command.size() == 3
                && command.get(1).equals("-c")
                && command.get(0).contains("nats-server")
                && Path.of(command.get(2)).startsWith(directory);
    }

    private static List<ProcessHandle> all(Predicate<List<String>> which) {
        try (Stream<ProcessHandle> all = ProcessHandle.allProcesses()) {
            return all.filter(p -> command(p).filter(which).isPresent()).toList();
        }
    }

    /** Returns the command line of a process; empty when it cannot be read, as for another user's process. */
    private static Optional<List<String>> command(ProcessHandle process) {
        ProcessHandle.Info info = process.info();
        return info.command()
                .flatMap(c -> info.arguments().map(a -> {
                    var all = new ArrayList<String>();
                    // Linux adds this when the file was replaced, for example by fetching the binary again
                    all.add(c.endsWith(GONE) ? c.substring(0, c.length() - GONE.length()) : c);
                    all.addAll(Arrays.asList(a));
                    return all;
                }));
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
        SETSID.stream().filter(s -> Files.isExecutable(Path.of(s))).findFirst().ifPresent(command::add);
        command.addAll(server.command());
        var builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectInput(ProcessBuilder.Redirect.from(new java.io.File("/dev/null")))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(server.log().toFile()));
        builder.environment().putAll(environment);
        try {
            return builder.start();
        } catch (IOException e) {
            throw LocalServerException.unreachable("Server `" + server.name() + "` cannot be started with "
                    + server.binary() + ". Check that it exists and is executable.");
        }
    }

    /** Starts a server and waits until its process is recognised by its command line. */
    public static void startAndWait(LocalServer server, Path directory, Map<String, String> environment)
            throws LocalServerException {
        awaitTakenOver(Map.of(server, start(server, directory, environment)));
    }

    /** Kills servers at once, as a power cut does. Returns those that ran. */
    public static List<LocalServer> kill(List<LocalServer> servers) throws LocalServerException {
        Map<LocalServer, ProcessHandle> running = of(servers);
        running.values().forEach(ProcessHandle::destroyForcibly);
        for (Map.Entry<LocalServer, ProcessHandle> e : running.entrySet()) {
            if (!ended(e.getKey(), e.getValue(), KILLED)) {
                throw LocalServerException.unreachable(
                        "Process " + e.getValue().pid() + " of `" + e.getKey().name() + "` did not end.");
            }
        }
        return List.copyOf(running.keySet());
    }

    /**
     * Terminates a server with SIGTERM: it flushes its data, closes its connections, so that clients go elsewhere, does not
     * transfer leadership, and ends at once. Returns whether it ran.
     */
    public static boolean end(LocalServer server) throws LocalServerException {
        ProcessHandle process = of(List.of(server)).get(server);
        if (process == null) {
            return false;
        }
        process.destroy();
        return ended(server, process, KILLED) || !kill(List.of(server)).isEmpty();
    }

    /**
     * Stops servers with lame duck mode: they transfer leadership, refuse new clients, disconnect their clients one after the
     * other, then end.
     *
     * @return the servers that ran
     * @throws LabFault when one has not ended in time; it continues to shut down
     */
    public static List<LocalServer> stop(List<LocalServer> servers, Duration limit) throws LocalServerException {
        Map<LocalServer, ProcessHandle> running = of(servers);
        for (Map.Entry<LocalServer, ProcessHandle> e : running.entrySet()) {
            if (!signalled(e.getKey(), "ldm", e.getValue())) {
                throw LocalServerException.unreachable("Server `" + e.getKey().name()
                        + "` did not accept the signal for lame duck mode. `lab kill` ends it at once.");
            }
        }
        for (Map.Entry<LocalServer, ProcessHandle> e : running.entrySet()) {
            if (!ended(e.getKey(), e.getValue(), limit)) {
                throw LocalServerException.unreachable(
                        "Server `" + e.getKey().name() + "` is in lame duck mode and has not ended within "
                                + limit.toSeconds()
                                + " s. It ends when its clients are disconnected, usually within two minutes.");
            }
        }
        return List.copyOf(running.keySet());
    }

    /**
     * Waits until processes have become the servers that they were started for: before that, they are the programs
     * that create their session and network. Does not wait for a process that has ended.
     */
    public static void awaitTakenOver(Map<LocalServer, Process> started) {
        for (int i = 0; i < MOST_LOOKS; i++) {
            Map<LocalServer, ProcessHandle> seen = of(List.copyOf(started.keySet()));
            List<Process> open = started.entrySet().stream()
                    .filter(e -> !seen.containsKey(e.getKey()) && e.getValue().isAlive())
                    .map(Map.Entry::getValue)
                    .toList();
            if (open.isEmpty()) {
                return;
            }
            await(open.get(0).toHandle());
        }
    }

    /** Makes a server reload its configuration, by a signal. The server logs which changes need a restart. */
    public static void reload(LocalServer server) throws LocalServerException {
        ProcessHandle process = of(List.of(server)).get(server);
        if (process == null || !signalled(server, "reload", process)) {
            throw LocalServerException.unreachable(
                    "Server `" + server.name() + "` did not accept the signal to reload its configuration.");
        }
    }

    private static boolean signalled(LocalServer server, String what, ProcessHandle process) {
        return ProcessRunner.run(
                        Duration.ofSeconds(10), server.binary().toString(), "--signal", what + "=" + process.pid())
                .ok();
    }

    /**
     * Waits until the process of this server has ended. A killed process that its parent has not reaped, as happens
     * in containers, has no command line and counts as ended.
     *
     * @return whether it ended in time
     */
    static boolean ended(LocalServer server, ProcessHandle process, Duration limit) {
        long looks = Math.max(1, limit.toMillis() / LOOK.toMillis());
        for (long i = 0; i < looks; i++) {
            if (await(process) || of(List.of(server)).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private static boolean await(ProcessHandle process) {
        try {
            process.onExit().get(LOOK.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException | ExecutionException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
