package io.stretchc.driver;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.ProcessEnvironment;
import io.stretchc.driver.process.Processes;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the local processes that run a cluster's compiled files.
 *
 * @param binary the nats-server executable of {@code version}
 */
record CompiledProcesses(ClusterModel cluster, Path configDirectory, Path binary, ServerVersion version) {

    /** Finds the running process that matches the name and role, or else the declared server. */
    Optional<LocalServer> findServer(ServerName name, Role role) {
        List<LocalServer> all =
                serversNamed(name).filter(s -> s.matches(name, role)).toList();
        return all.stream()
                .filter(this::isRunning)
                .findFirst()
                .or(() -> all.stream().filter(s -> s.role() == role).findFirst());
    }

    Stream<LocalServer> serversNamed(ServerName name) {
        return cluster.all().filter(m -> m.name().equals(name)).map(this::toLocalServer);
    }

    boolean isRunning(LocalServer server) {
        return !Processes.findRunning(possibleProcesses(server)).isEmpty();
    }

    /** Returns a server with the configuration file that its process was started with. */
    LocalServer processOf(LocalServer server) {
        return Processes.findRunning(possibleProcesses(server)).keySet().stream()
                .findFirst()
                .orElse(server);
    }

    /** Setting {@code generation} moves the file of a running replacement to the directory of the regular servers. */
    List<LocalServer> possibleProcesses(LocalServer server) {
        if (server.role().votesOnly()) {
            return List.of(server);
        }
        Role other = server.role() == Role.SERVER ? Role.REPLACEMENT : Role.SERVER;
        Path file = clusterDirectory()
                .resolve(other.directory())
                .resolve(server.configuration().getFileName());
        return List.of(server, server.withConfiguration(file));
    }

    /** A standby server must accept the passwords that the running servers do, whichever this command has. */
    Optional<Map<String, String>> findSurvivorVariables() {
        List<LocalServer> regular = cluster.all()
                .filter(model -> !model.role().votesOnly())
                .flatMap(model -> possibleProcesses(toLocalServer(model)).stream())
                .toList();
        return Processes.findRunning(regular).values().stream()
                .flatMap(process -> ProcessEnvironment.of(process).stream())
                .findFirst();
    }

    /** Describes a server as a process. Its ports are left out, since this driver never connects to it, and its store may be relative. */
    LocalServer toLocalServer(ServerModel model) {
        Path root = clusterDirectory();
        return new LocalServer(
                model.name(),
                model.role(),
                cluster.name(),
                model.site(),
                version,
                binary,
                root.resolve(model.configPath()),
                Path.of(model.storeDir()),
                root.resolveSibling(root.getFileName() + ".logs").resolve(model.name() + ".log"),
                model.host(),
                0,
                List.of(),
                null);
    }

    Path clusterDirectory() {
        return configDirectory.resolve(cluster.directory()).toAbsolutePath().normalize();
    }

    /** Returns the process of a server, whichever binary it runs. */
    Optional<ProcessHandle> findAnyVersion(LocalServer server) {
        return possibleProcesses(server).stream()
                .flatMap(process -> Processes.findRunningBelow(process.configuration()).values().stream())
                .findFirst();
    }
}
