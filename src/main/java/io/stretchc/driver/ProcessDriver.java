package io.stretchc.driver;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.cluster.host.KeptStore;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.ProcessLauncher.Launch;
import io.stretchc.driver.process.ConfigurationHistory;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.recovery.steps.UpgradeServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Runs servers as processes on this machine, from the compiled configurations. A start never empties a store, since that may
 * hold the last replica of a stream; one that needs an empty store fails instead. It stops a server only if it can
 * start it again, with its store, its directory and its variables.
 */
public final class ProcessDriver implements LocalDriver {
    private final ClusterModel cluster;
    private final Map<ServerName, String> formerConfigurations;
    private final Set<ServerName> newStores;
    private final Path copiesDirectory;
    private final Binaries binaries;
    private final CompiledProcesses processes;
    private final ProcessLauncher launcher;
    private final Map<ServerName, Restart> restarts = new ConcurrentHashMap<>();
    private final Map<Action, LocalRollback> rollbacks = new ConcurrentHashMap<>();

    /** A server before and after its restart. */
    private record Restart(LocalServer stopped, Launch before, LocalServer started, Launch after) {}

    /**
     * Creates the driver for a plan.
     *
     * @param cluster the servers of the topology, and those that the plan removes
     * @param formerConfigurations the configurations of servers that the plan removes, which are no longer compiled
     * @param newStores the servers that the plan deploys for the first time, or gives another {@code store_dir}
     * @param configDirectory the directory of the compiled configurations
     * @param binary the nats-server executable of {@code version}
     * @param copiesDirectory the directory for copies of stores
     * @param binaries finds the executables for an upgrade
     * @param environment the variables of this command, from which the URLs of routes, gateways and links come
     */
    public ProcessDriver(
            ClusterModel cluster,
            Map<ServerName, String> formerConfigurations,
            Set<ServerName> newStores,
            Path configDirectory,
            Path binary,
            ServerVersion version,
            Path copiesDirectory,
            Binaries binaries,
            Map<String, String> environment) {
        this.cluster = cluster;
        this.formerConfigurations = formerConfigurations;
        this.newStores = newStores;
        this.copiesDirectory = copiesDirectory;
        this.binaries = binaries;
        this.processes = new CompiledProcesses(cluster, configDirectory, binary, version);
        this.launcher = new ProcessLauncher(cluster, environment);
    }

    @Override
    public Path copiesDirectory() {
        return copiesDirectory;
    }

    @Override
    public List<HostProblem> preflight(List<Step> steps) {
        var problems = new ArrayList<HostProblem>();
        var startedEarlier = new HashSet<ServerName>();
        for (Step step : steps) {
            Action action = step.action();
            ServerName name = action.server();
            if (name != null && !startedEarlier.contains(name)) {
                processes
                        .findServer(name, Objects.requireNonNullElse(action.role(), Role.SERVER))
                        .filter(server -> Files.isRegularFile(server.configuration()))
                        .flatMap(server -> findProblem(server, action))
                        .ifPresent(problems::add);
            }
            Optional.ofNullable(action.startedServer()).ifPresent(startedEarlier::add);
        }
        return problems.stream().distinct().toList();
    }

    private Optional<HostProblem> findProblem(LocalServer declared, Action action) {
        try {
            if (action.restartedServer() != null) {
                Restart restart = planRestart(declared, action);
                return checkStart(restart.started(), restart.after());
            }
            if (action.startedServer() == null || action.needsEmptyStore() || processes.isRunning(declared)) {
                return Optional.empty();
            }
            Launch launch =
                    launchOf(declared).with(findInheritedVariables(declared).orElse(Map.of()));
            return checkStart(declared.runningIn(launch.directory()), launch);
        } catch (LocalServerException e) {
            return Optional.of(
                    new HostProblem(declared.host(), HostProblem.Kind.BINARY, Messages.toOneLine(e.getMessage())));
        } catch (IOException e) {
            return Optional.of(new HostProblem(declared.host(), HostProblem.Kind.ACCESS, describeNoAccess(declared)));
        }
    }

    /** Checks a server that is to start with the store that it has. */
    private Optional<HostProblem> checkStart(LocalServer server, Launch launch) throws IOException {
        boolean needsData = !newStores.contains(server.name())
                && cluster.all().anyMatch(model -> model.name().equals(server.name()) && model.votes());
        Optional<HostProblem> ofStore = needsData ? ProcessLauncher.checkStore(server) : Optional.empty();
        return ofStore.or(() -> launcher.checkConfiguration(server, launch));
    }

    @Override
    public Outcome start(StartServer action) {
        return withServer(action.server(), action.role(), server -> {
            if (!Files.isRegularFile(server.configuration())) {
                return ServerFile.missingFailure(server.configuration());
            }
            if (processes.isRunning(server)) {
                return new Outcome.Acted("Server " + Messages.quote(action.server()) + " is already running.");
            }
            if (action.blank() && !isEmptyDirectory(server.store())) {
                return new Outcome.Failed(Messages.format(
                        "Server `%s` must start with an empty store, but %s contains files. Rename that directory.",
                        action.server(), server.store()));
            }
            if (ServerFile.updateCampaignBan(server.configuration(), action) instanceof Outcome.Failed failure) {
                return failure;
            }
            Optional<Map<String, String>> inherited = findInheritedVariables(server);
            Launch launch = launchOf(server).with(inherited.orElse(Map.of()));
            Optional<HostProblem> problem = action.blank() ? Optional.empty() : checkStart(server, launch);
            if (problem.isPresent()) {
                return new Outcome.Failed(problem.get().text());
            }
            ProcessLauncher.prepare(server, launch);
            String remark = server.role().votesOnly() && inherited.isEmpty()
                    ? " It has the variables of this command, because those of no running server can be read."
                    : "";
            launcher.start(server, launch);
            return new Outcome.Acted(
                    "Started server " + Messages.quote(action.server()) + "." + remark + " Log: " + server.log());
        });
    }

    /** A standby server starts with the variables of a survivor, which this command need not have. */
    private Optional<Map<String, String>> findInheritedVariables(LocalServer server) {
        return server.role().votesOnly() ? processes.findSurvivorVariables() : Optional.empty();
    }

    private Launch launchOf(LocalServer server) throws IOException {
        return launcher.find(server, processes.findAnyVersion(server));
    }

    @Override
    public Optional<Outcome> foreseen(Action action) {
        ServerName server = action.startedServer() == null ? action.retaggedServer() : action.startedServer();
        if (server == null || formerConfigurations.containsKey(server)) {
            return Optional.empty();
        }
        Role role = Objects.requireNonNullElse(action.role(), Role.SERVER);
        Path file = processes
                .serversNamed(server)
                .filter(s -> action.startedServer() == null || s.role() == role)
                .map(LocalServer::configuration)
                .filter(Files::isRegularFile)
                .findFirst()
                .orElse(processes.clusterDirectory().resolve(role.directory()).resolve(server + ".conf"));
        return Files.isRegularFile(file) ? Optional.empty() : Optional.of(ServerFile.missingFailure(file));
    }

    private static void setStoreAside(Path store) throws IOException {
        Path data = store.resolve("jetstream");
        if (!Files.exists(data)) {
            return;
        }
        int number = 1;
        while (Files.exists(store.resolve(KeptStore.SET_ASIDE_PREFIX + number))) {
            number++;
        }
        Files.move(
                data,
                Files.createDirectory(store.resolve(KeptStore.SET_ASIDE_PREFIX + number))
                        .resolve("jetstream"));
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
                processes
                        .findServer(action.server(), action.role())
                        .orElseGet(() -> processes.toLocalServer(undeclared)),
                server -> {
                    boolean wasRunning = stopAnyVersion(server);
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
        return restartFor(action, isReachable);
    }

    @Override
    public Outcome upgrade(UpgradeServer action, boolean isReachable) {
        return restartFor(action, isReachable);
    }

    @Override
    public Outcome configure(ConfigureServer action, boolean isReachable) {
        if (!action.restart()) {
            return LocalDriver.super.configure(action, isReachable);
        }
        Outcome written = withServer(
                action.server(),
                Objects.requireNonNullElse(action.role(), Role.SERVER),
                server -> isReachable
                        ? retag(new RetagServer(action.server(), action.tags()))
                        : LocalDriver.writeTags(server, new RetagServer(action.server(), action.tags())));
        return written instanceof Outcome.Acted ? restartFor(action, isReachable) : written;
    }

    private Restart planRestart(LocalServer declared, Action action) throws IOException, LocalServerException {
        Launch before = launchOf(declared);
        LocalServer server = declared.runningIn(before.directory());
        return new Restart(
                withVersion(server, action.replacedVersion()),
                before,
                withVersion(server, Optional.ofNullable(action.installs())),
                action.is(Trait.CONFIGURES_SERVER) ? launcher.withVariablesOfCommand(server, before) : before);
    }

    private LocalServer withVersion(LocalServer server, Optional<ServerVersion> other) throws LocalServerException {
        return other.isPresent() ? server.withVersion(other.get(), binaries.of(other.get())) : server;
    }

    private Outcome restartFor(Action action, boolean isReachable) {
        ServerName name = Objects.requireNonNull(action.server());
        return withServer(name, Objects.requireNonNullElse(action.role(), Role.SERVER), declared -> {
            if (!Files.isRegularFile(declared.configuration())) {
                return ServerFile.missingFailure(declared.configuration());
            }
            Restart restart = planRestart(declared, action);
            LocalServer process = processes.processOf(restart.stopped());
            if (isReachable && !processes.isRunning(process)) {
                return new Outcome.Failed(Messages.format(
                        "Cannot restart server `%s`: it is not running on this machine with nats-server %s and the"
                                + " configuration %s. Restart it on its own host.",
                        name, process.version(), declared.configuration()));
            }
            ProcessLauncher.prepare(declared, restart.before());
            Optional<HostProblem> problem = checkStart(restart.started(), restart.after());
            if (problem.isPresent()) {
                return new Outcome.Failed(
                        "The server was not stopped. " + problem.get().text());
            }
            new ConfigurationHistory(declared.configuration()).keep();
            if (ServerFile.updateFeatureFlag(declared.configuration(), action) instanceof Outcome.Failed failure) {
                return failure;
            }
            restarts.put(name, restart);
            stopAnyVersion(process);
            if (action.restartsEmpty()) {
                setStoreAside(restart.started().store());
            }
            launcher.start(restart.started(), restart.after());
            String installed = action.installs() == null ? "" : " with nats-server " + action.installs();
            return new Outcome.Acted("Restarted server " + Messages.quote(name) + installed + ".");
        });
    }

    /** A server that is cut off may run a version that the plan could not see. Returns whether it was running. */
    @CanIgnoreReturnValue
    private boolean stopAnyVersion(LocalServer server) throws LocalServerException {
        boolean wasRunning = false;
        for (LocalServer process : processes.possibleProcesses(server)) {
            wasRunning |= Processes.stopAnyVersionCleanly(process);
        }
        return wasRunning;
    }

    /** After an interrupted run, the variables that the server had before are no longer known. */
    @Override
    public Outcome restartAsBefore(LocalServer declared, Action action) {
        return applyOperation(declared, server -> {
            Restart restart = restarts.remove(server.name());
            if (restart == null) {
                restart = planRestart(server, action);
            }
            stopAnyVersion(restart.started());
            launcher.start(restart.stopped(), restart.before());
            return new Outcome.Acted("");
        });
    }

    @Override
    public boolean hasChangedVariables(ServerName name) {
        Restart restart = restarts.get(name);
        return restart != null && !restart.before().equals(restart.after());
    }

    @Override
    public List<LocalServer> findCandidates(ServerName name) {
        return processes
                .serversNamed(name)
                .flatMap(server -> processes.possibleProcesses(server).stream())
                .toList();
    }

    @Override
    public Map<Action, LocalRollback> rollbacks() {
        return rollbacks;
    }

    @Override
    public CommandTranscript transcript() {
        var variables = new HashMap<>(launcher.environment());
        restarts.values().forEach(restart -> variables.putAll(restart.after().variables()));
        return CommandTranscript.of(cluster, variables);
    }

    @Override
    public Outcome withRunningServer(ServerName name, String remedy, ServerOperation operation) {
        Optional<LocalServer> found =
                processes.serversNamed(name).filter(processes::isRunning).findFirst();
        if (found.isEmpty()) {
            return new Outcome.Failed(
                    "Server " + Messages.quote(name) + " is not running on this machine with a configuration from "
                            + processes.configDirectory() + "." + remedy);
        }
        LocalServer server = found.get();
        Optional.ofNullable(formerConfigurations.get(name))
                .ifPresent(text -> ServerFile.recreateIfMissing(server.configuration(), text));
        return applyOperation(server, operation);
    }

    @Override
    public Outcome retag(RetagServer action) {
        return withRunningServer(action.server(), "", server -> {
            Outcome written = LocalDriver.writeTags(server, action);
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
            Processes.reload(processes.processOf(server));
            return new Outcome.Acted("Reloaded the server.");
        });
    }

    /** A process reloads the file that it was started with, so that file gets the current configuration. */
    private void updateFileOfProcess(LocalServer server) throws IOException {
        Path file = processes.processOf(server).configuration();
        if (!file.equals(server.configuration())) {
            Files.createDirectories(Objects.requireNonNull(file.getParent()));
            Files.copy(server.configuration(), file, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private Outcome withServer(ServerName name, Role role, ServerOperation operation) {
        return processes
                .findServer(name, role)
                .map(server -> applyOperation(server, operation))
                .orElseGet(() -> new Outcome.Failed(Messages.format("The topology has no server `%s`.", name)));
    }

    private Outcome applyOperation(LocalServer server, ServerOperation operation) {
        try {
            return operation.apply(
                    server.store().isAbsolute()
                            ? server
                            : server.runningIn(launchOf(server).directory()));
        } catch (LocalServerException e) {
            return new Outcome.Failed(Messages.toOneLine(e.getMessage()));
        } catch (IOException e) {
            return new Outcome.Failed(describeNoAccess(server));
        }
    }

    private static String describeNoAccess(LocalServer server) {
        return "Cannot access the store or the log of server " + Messages.quote(server.name())
                + ". Check the permissions and the free space.";
    }
}
