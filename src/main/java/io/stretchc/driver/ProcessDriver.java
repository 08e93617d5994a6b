package io.stretchc.driver;

import io.stretchc.compiler.compile.PeerUrls;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.ProcessEnvironment;
import io.stretchc.driver.process.Processes;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.simulate.Outcome;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.UpgradeServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs servers as processes on this machine, from the compiled configurations. It never empties a store, since that may
 * hold the last replica of a stream; a start that needs an empty store fails instead.
 *
 * @param cluster the servers of the topology, and those that the plan removes
 * @param formerConfigurations the configurations of servers that the plan removes, which are no longer compiled
 * @param configDirectory the directory of the compiled configurations
 * @param binary the nats-server executable of {@code version}
 * @param copiesDirectory the directory for copies of stores
 * @param binaries finds the executables for an upgrade
 * @param environment the variables of this command, from which the URLs of routes, gateways and links come
 */
public record ProcessDriver(
        ClusterModel cluster,
        Map<ServerName, String> formerConfigurations,
        Path configDirectory,
        Path binary,
        ServerVersion version,
        Path copiesDirectory,
        Binaries binaries,
        Map<String, String> environment)
        implements LocalDriver {
    @Override
    public Outcome start(StartServer action) {
        return withServer(action.server(), action.role(), server -> {
            if (!Files.isRegularFile(server.configuration())) {
                return ServerFile.missingFailure(server.configuration());
            }
            if (isRunning(server)) {
                return new Outcome.Acted("Server " + Messages.quote(action.server()) + " is already running.");
            }
            if (action.blank() && !isEmptyDirectory(server.store())) {
                return new Outcome.Failed(Messages.format(
                        "Server `%s` must start with an empty store, but %s contains files. Rename that directory.",
                        action.server(), server.store()));
            }
            prepareLog(server);
            boolean isStandby = server.role().votesOnly();
            Optional<Map<String, String>> inherited = isStandby ? findSurvivorVariables() : Optional.empty();
            String remark = isStandby && inherited.isEmpty()
                    ? " It has the variables of this command, because those of no running server can be read."
                    : "";
            startProcess(server, inherited.orElse(Map.of()));
            return new Outcome.Acted(
                    "Started server " + Messages.quote(action.server()) + "." + remark + " Log: " + server.log());
        });
    }

    /**
     * Creates the log file. A restart does this first, so that it does not stop a server that it cannot start again.
     */
    private static void prepareLog(LocalServer server) throws IOException {
        Files.createDirectories(server.log().toAbsolutePath().getParent());
        Files.newOutputStream(server.log(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)
                .close();
    }

    private void startProcess(LocalServer server) throws LocalServerException {
        startProcess(server, Map.of());
    }

    private void startProcess(LocalServer server, Map<String, String> inherited) throws LocalServerException {
        var variables = new HashMap<>(LinkVariables.select(cluster, environment));
        variables.putAll(inherited);
        UnaryOperator<@Nullable String> known = name -> inherited.getOrDefault(name, environment.get(name));
        cluster.all()
                .filter(model -> model.name().equals(server.name()) && model.role() == server.role())
                .findFirst()
                .ifPresent(model -> variables.putAll(PeerUrls.derive(cluster, model, known)));
        Processes.startAndWatch(server, Path.of("").toAbsolutePath(), variables);
    }

    /** A standby server must accept the passwords that the running servers do, whichever this command has. */
    private Optional<Map<String, String>> findSurvivorVariables() {
        List<LocalServer> regular = cluster.all()
                .filter(model -> !model.role().votesOnly())
                .flatMap(model -> possibleProcesses(toLocalServer(model)).stream())
                .toList();
        return Processes.findRunning(regular).values().stream()
                .flatMap(process -> ProcessEnvironment.of(process).stream())
                .findFirst();
    }

    @Override
    public Optional<Outcome> foreseen(Action action) {
        ServerName server = action.startedServer() == null ? action.retaggedServer() : action.startedServer();
        if (server == null || formerConfigurations.containsKey(server)) {
            return Optional.empty();
        }
        Role role = Objects.requireNonNullElse(action.role(), Role.SERVER);
        Path file = serversNamed(server)
                .filter(s -> action.startedServer() == null || s.role() == role)
                .map(LocalServer::configuration)
                .filter(Files::isRegularFile)
                .findFirst()
                .orElse(clusterDirectory().resolve(role.directory()).resolve(server + ".conf"));
        return Files.isRegularFile(file) ? Optional.empty() : Optional.of(ServerFile.missingFailure(file));
    }

    private static boolean isEmptyDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return true;
        }
        try (Stream<Path> all = Files.list(directory)) {
            return all.findAny().isEmpty();
        }
    }

    /**
     * Also stops a server that the topology no longer declares, or that runs another version: the path of its
     * configuration identifies the process.
     */
    @Override
    public Outcome stop(StopServer action) {
        ServerModel undeclared =
                ServerModel.undeclared(action.server(), action.role(), new SiteName(cluster.name()), "", "");
        return applyOperation(
                findServer(action.server(), action.role()).orElseGet(() -> toLocalServer(undeclared)), server -> {
                    boolean wasRunning = false;
                    for (LocalServer process : possibleProcesses(server)) {
                        wasRunning |= Processes.killAnyVersion(process);
                    }
                    Optional.ofNullable(formerConfigurations.get(action.server()))
                            .ifPresent(text -> ServerFile.deleteIfUnedited(server.configuration(), text));
                    return new Outcome.Acted(
                            wasRunning
                                    ? "Stopped server " + Messages.quote(action.server()) + "."
                                    : "Server " + Messages.quote(action.server()) + " is not running on this machine.");
                });
    }

    @Override
    public Outcome restart(RestartServer action, boolean isReachable) {
        return withServer(action.server(), action.role(), server -> {
            if (!Files.isRegularFile(server.configuration())) {
                return ServerFile.missingFailure(server.configuration());
            }
            prepareLog(server);
            if (!Processes.stopForRestart(processOf(server)) && isReachable) {
                return new Outcome.Failed(Messages.format(
                        "Cannot restart server `%s`: it is not running on this machine with the configuration %s."
                                + " Restart it on its own host.",
                        server.name(), server.configuration()));
            }
            startProcess(server);
            return new Outcome.Acted("Restarted server " + Messages.quote(action.server()) + ".");
        });
    }

    @Override
    public Outcome upgrade(UpgradeServer action, boolean isReachable) {
        return withServer(action.server(), action.role(), server -> {
            LocalServer before = server.withVersion(action.from(), binaries.of(action.from()));
            LocalServer after = server.withVersion(action.to(), binaries.of(action.to()));
            prepareLog(after);
            if (!Processes.stopForRestart(processOf(before)) && isReachable) {
                return new Outcome.Failed(Messages.format(
                        "Cannot upgrade server `%s`: it is not running on this machine with nats-server %s and the"
                                + " configuration %s. Upgrade it on its own host.",
                        server.name(), action.from(), server.configuration()));
            }
            if (ServerFile.addFeatureFlag(after.configuration(), action) instanceof Outcome.Failed failure) {
                return failure;
            }
            startProcess(after);
            return new Outcome.Acted(
                    "Restarted server " + Messages.quote(action.server()) + " with nats-server " + action.to() + ".");
        });
    }

    @Override
    public Outcome withRunningServer(ServerName name, String remedy, ServerOperation operation) {
        Optional<LocalServer> found = serversNamed(name).filter(this::isRunning).findFirst();
        if (found.isEmpty()) {
            return new Outcome.Failed("Server " + Messages.quote(name)
                    + " is not running on this machine with a configuration from " + configDirectory + "." + remedy);
        }
        LocalServer server = found.get();
        Optional.ofNullable(formerConfigurations.get(name))
                .ifPresent(text -> ServerFile.recreateIfMissing(server.configuration(), text));
        return applyOperation(server, operation);
    }

    @Override
    public Outcome retag(RetagServer action) {
        return withRunningServer(action.server(), "", server -> {
            Outcome written = ServerFile.retag(server.configuration(), action.server(), action.tags());
            if (written instanceof Outcome.Acted) {
                updateFileOfProcess(server);
            }
            return written;
        });
    }

    @Override
    public Outcome reload(ServerName name) {
        return withRunningServer(name, "", server -> {
            updateFileOfProcess(server);
            Processes.reload(processOf(server));
            return new Outcome.Acted("Reloaded the server.");
        });
    }

    /** A process reloads the file that it was started with, so that file gets the current configuration. */
    private void updateFileOfProcess(LocalServer server) throws IOException {
        Path file = processOf(server).configuration();
        if (!file.equals(server.configuration())) {
            Files.createDirectories(Objects.requireNonNull(file.getParent()));
            Files.copy(server.configuration(), file, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private boolean isRunning(LocalServer server) {
        return !Processes.findRunning(possibleProcesses(server)).isEmpty();
    }

    /** Returns a server with the configuration file that its process was started with. */
    private LocalServer processOf(LocalServer server) {
        return Processes.findRunning(possibleProcesses(server)).keySet().stream()
                .findFirst()
                .orElse(server);
    }

    /** Setting {@code generation} moves the file of a running replacement to the directory of the regular servers. */
    private List<LocalServer> possibleProcesses(LocalServer server) {
        if (server.role().votesOnly()) {
            return List.of(server);
        }
        Role other = server.role() == Role.SERVER ? Role.REPLACEMENT : Role.SERVER;
        Path file = clusterDirectory()
                .resolve(other.directory())
                .resolve(server.configuration().getFileName());
        return List.of(server, server.withConfiguration(file));
    }

    private Outcome withServer(ServerName name, Role role, ServerOperation operation) {
        return findServer(name, role)
                .map(server -> applyOperation(server, operation))
                .orElseGet(() -> new Outcome.Failed(Messages.format("The topology has no server `%s`.", name)));
    }

    private static Outcome applyOperation(LocalServer server, ServerOperation operation) {
        try {
            return operation.apply(server);
        } catch (LocalServerException e) {
            return new Outcome.Failed(Messages.toOneLine(e.getMessage()));
        } catch (IOException e) {
            return new Outcome.Failed("Cannot access the store or the log of server " + Messages.quote(server.name())
                    + ". Check the permissions and the free space.");
        }
    }

    /** Finds the running process that matches the name and role, or else the declared server. */
    private Optional<LocalServer> findServer(ServerName name, Role role) {
        List<LocalServer> all =
                serversNamed(name).filter(s -> s.matches(name, role)).toList();
        return all.stream()
                .filter(this::isRunning)
                .findFirst()
                .or(() -> all.stream().filter(s -> s.role() == role).findFirst());
    }

    private Stream<LocalServer> serversNamed(ServerName name) {
        return cluster.all().filter(m -> m.name().equals(name)).map(this::toLocalServer);
    }

    /** Describes a server as a process. Its ports are left out, since this driver never connects to it. */
    private LocalServer toLocalServer(ServerModel model) {
        Path root = clusterDirectory();
        return new LocalServer(
                model.name(),
                model.role(),
                cluster.name(),
                model.site(),
                version,
                binary,
                root.resolve(model.configPath()),
                Path.of(model.storeDir()).toAbsolutePath(),
                root.resolveSibling(root.getFileName() + ".logs").resolve(model.name() + ".log"),
                model.host(),
                0,
                List.of(),
                null);
    }

    private Path clusterDirectory() {
        return configDirectory.resolve(cluster.directory()).toAbsolutePath().normalize();
    }
}
