package io.stretchc.driver;

import io.stretchc.compiler.compile.PeerUrls;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.RouteVariables;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.HostProblem.Kind;
import io.stretchc.driver.process.ConfigurationHistory;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.ProcessEnvironment;
import io.stretchc.driver.process.Processes;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides in which directory and with which variables the {@link ProcessDriver} starts a server, and checks that it can.
 * A server keeps those of its process, wherever {@code apply} runs.
 *
 * @param environment the variables of this command
 */
record ProcessLauncher(ClusterModel cluster, Map<String, String> environment) {
    private static final Duration TEST_TIMEOUT = Duration.ofMinutes(1);
    private static final Pattern VARIABLE = Pattern.compile("(?<=\\$)\\w+");

    /**
     * The surroundings of a process.
     *
     * @param directory its working directory, to which a relative store refers
     * @param variables those that take precedence over the variables of this command. They contain secrets
     */
    record Launch(Path directory, Map<String, String> variables) {
        Launch with(Map<String, String> others) {
            var merged = new HashMap<>(variables);
            merged.putAll(others);
            return new Launch(directory, merged);
        }

        @Override
        public String toString() {
            return "Launch[" + directory + "]";
        }
    }

    /** Returns the surroundings of the server's process, or else the directory in which it last ran. */
    Launch find(LocalServer server, Optional<ProcessHandle> process) throws IOException {
        Optional<Path> running = process.flatMap(ProcessEnvironment::directoryOf);
        Path directory = running.isPresent() ? running.get() : readLastDirectory(server);
        return new Launch(directory, process.flatMap(ProcessEnvironment::of).orElse(Map.of()));
    }

    /** A new configuration may come with new values, as for a new password. Those of this command then count. */
    Launch withVariablesOfCommand(LocalServer server, Launch launch) throws IOException {
        Set<String> used = findUsedVariables(server);
        var replaced = new HashMap<>(environment);
        replaced.keySet().retainAll(used);
        replaced.putAll(LinkVariables.select(cluster, environment));
        replaced.putAll(derivePeerUrls(server, environment::get));
        var kept = new HashMap<>(launch.variables());
        findModel(server)
                .ifPresent(model -> RouteVariables.findUnread(cluster, model).forEach(kept::remove));
        return new Launch(launch.directory(), kept).with(replaced);
    }

    private static Set<String> findUsedVariables(LocalServer server) throws IOException {
        ConfigurationHistory.Contents files = new ConfigurationHistory(server.configuration()).readPresent();
        return VARIABLE.matcher(files.server() + "\n" + files.accounts())
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    /** Returns why the server would come back without its data; empty if its store has some. */
    static Optional<HostProblem> checkStore(LocalServer server) throws IOException {
        return Directories.list(server.store().resolve("jetstream")).isEmpty()
                ? Optional.of(HostProblem.of(server.host(), Kind.STORE_EMPTY, """
                        Server `%s` must start with its data, but `%s` has none. Put its store back there. If \
                        `store_dir` is relative, run this command in the directory in which the server ran.""", server.name(), server.store()))
                : Optional.empty();
    }

    /** Lets nats-server test the configuration, as it would be started. */
    Optional<HostProblem> checkConfiguration(LocalServer server, Launch launch) {
        Map<String, String> variables = new ProcessBuilder().environment();
        variables.putAll(complete(server, launch));
        ProcessResult result = new ProcessRunner(variables)
                .run(
                        List.of(
                                server.binary().toString(),
                                "-t",
                                "-c",
                                server.configuration().toString()),
                        launch.directory(),
                        TEST_TIMEOUT);
        if (result.isSuccess()) {
            return Optional.empty();
        }
        return Optional.of(
                result.ending() == ProcessResult.Ending.EXITED
                        ? HostProblem.of(
                                server.host(),
                                Kind.CONFIGURATION,
                                "Server `%s` would not start, because nats-server %s rejects its configuration: %s",
                                server.name(),
                                server.version(),
                                CommandTranscript.of(cluster, variables)
                                        .tail(result)
                                        .strip())
                        : HostProblem.of(
                                server.host(),
                                Kind.BINARY,
                                "Cannot run `%s` in `%s`.",
                                server.binary(),
                                launch.directory()));
    }

    /** Creates the log, and records the directory for a later start. A restart does this before it stops the server. */
    static void prepare(LocalServer server, Launch launch) throws IOException {
        Files.createDirectories(
                Objects.requireNonNull(server.log().toAbsolutePath().getParent()));
        Files.newOutputStream(server.log(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)
                .close();
        AtomicFile.write(directoryFile(server), launch.directory().toString());
    }

    void start(LocalServer server, Launch launch) throws LocalServerException {
        Processes.startAndWatch(server, launch.directory(), complete(server, launch));
    }

    private Map<String, String> complete(LocalServer server, Launch launch) {
        var variables = new HashMap<>(LinkVariables.select(cluster, environment));
        variables.putAll(launch.variables());
        variables.putAll(derivePeerUrls(server, name -> launch.variables().getOrDefault(name, environment.get(name))));
        return variables;
    }

    private Map<String, String> derivePeerUrls(LocalServer server, UnaryOperator<@Nullable String> variables) {
        return findModel(server)
                .<Map<String, String>>map(model -> PeerUrls.derive(cluster, model, variables))
                .orElse(Map.of());
    }

    private Optional<ServerModel> findModel(LocalServer server) {
        return cluster.all()
                .filter(model -> model.name().equals(server.name()) && model.role() == server.role())
                .findFirst();
    }

    /** The directory may be gone if the files were moved, and the store with them. */
    private static Path readLastDirectory(LocalServer server) throws IOException {
        Path file = directoryFile(server);
        return Optional.ofNullable(Files.isRegularFile(file) ? Path.of(Files.readString(file)) : null)
                .filter(Files::isDirectory)
                .orElse(Path.of("").toAbsolutePath());
    }

    private static Path directoryFile(LocalServer server) {
        return server.log().resolveSibling(server.name() + ".directory");
    }
}
