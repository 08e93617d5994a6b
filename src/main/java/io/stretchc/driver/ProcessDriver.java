package io.stretchc.driver;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.UpgradeServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs servers as processes of this machine, with the compiled configurations. A store that must be empty but is not is never emptied: it may be the last copy of something.
 *
 * @param cluster the servers of the topology, and those that leave
 * @param former the configurations of the servers that leave, which the compiled files no longer have
 * @param out the directory of the configurations
 * @param binary the nats-server binary
 * @param stores the directory for copies of stores
 */
public record ProcessDriver(
        ClusterModel cluster,
        Map<ServerName, String> former,
        Path out,
        Path binary,
        ServerVersion version,
        Path stores,
        Binaries binaries)
        implements LocalDriver {
    @Override
    public Outcome start(StartServer action) {
        return change(action.server(), action.role(), server -> {
            if (!Files.isRegularFile(server.configuration())) {
                return ServerFile.missing(server.configuration());
            }
            if (!Processes.of(List.of(server)).isEmpty()) {
                return new Outcome.Acted(Messages.of(action.server()) + " is running already.");
            }
            if (action.blank() && !empty(server.store())) {
                return new Outcome.Failed("The store of " + Messages.of(action.server()) + ", " + server.store()
                        + ", must be empty, but is not. Move it away.");
            }
            prepareLog(server);
            run(server);
            return new Outcome.Acted(
                    "started " + Messages.of(action.server()) + "; its output goes to " + server.log() + ".");
        });
    }

    /** Creates the log file first, so that a server is not stopped and then fails to start for the lack of one. */
    private static void prepareLog(LocalServer server) throws IOException {
        Files.createDirectories(server.log().toAbsolutePath().getParent());
        Files.newOutputStream(server.log(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)
                .close();
    }

    private static void run(LocalServer server) throws LocalServerException {
        Processes.startAndWait(server, Path.of("").toAbsolutePath(), Map.of());
    }

    @Override
    public Optional<Outcome> foreseen(Action action) {
        ServerName reads = action.starts() == null ? action.retags() : action.starts();
        if (reads == null || former.containsKey(reads)) {
            return Optional.empty();
        }
        Role role = Objects.requireNonNullElse(action.role(), Role.SERVER);
        Path file = named(reads)
                .filter(s -> action.starts() == null || s.role() == role)
                .map(LocalServer::configuration)
                .filter(Files::isRegularFile)
                .findFirst()
                .orElse(root().resolve(role.directory()).resolve(reads + ".conf"));
        return Files.isRegularFile(file) ? Optional.empty() : Optional.of(ServerFile.missing(file));
    }

    private static boolean empty(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return true;
        }
        try (Stream<Path> all = Files.list(directory)) {
            return all.findAny().isEmpty();
        }
    }

    /** Its configuration tells its process, whether the topology still has it or not. */
    @Override
    public Outcome stop(StopServer action) {
        ServerModel gone = ServerModel.former(action.server(), action.role(), new SiteName(cluster.name()), "", "");
        return done(server(action.server(), action.role()).orElseGet(() -> process(gone)), server -> {
            boolean ended = !Processes.kill(List.of(server)).isEmpty();
            Stream.ofNullable(former.get(action.server()))
                    .forEach(text -> ServerFile.remove(server.configuration(), text));
            return new Outcome.Acted(
                    ended
                            ? "stopped " + Messages.of(action.server()) + "."
                            : Messages.of(action.server()) + " is not running on this machine.");
        });
    }

    @Override
    public Outcome restart(RestartServer action, boolean answers) {
        return change(action.server(), action.role(), server -> {
            if (!Files.isRegularFile(server.configuration())) {
                return ServerFile.missing(server.configuration());
            }
            prepareLog(server);
            if (!Processes.end(server) && answers) {
                return elsewhere(server, "", "restarted from here. Restart");
            }
            run(server);
            return new Outcome.Acted("restarted " + Messages.of(action.server()) + ".");
        });
    }

    @Override
    public Outcome upgrade(UpgradeServer action, boolean answers) {
        return change(action.server(), action.role(), server -> {
            LocalServer before = server.on(action.from(), binaries.of(action.from()));
            LocalServer after = server.on(action.to(), binaries.of(action.to()));
            prepareLog(after);
            if (!Processes.end(before) && answers) {
                return elsewhere(before, "nats-server " + action.from() + " and ", "upgraded from here. Upgrade");
            }
            if (ServerFile.guard(after.configuration(), action) instanceof Outcome.Failed f) {
                return f;
            }
            run(after);
            return new Outcome.Acted(
                    "restarted " + Messages.of(action.server()) + " with nats-server " + action.to() + ".");
        });
    }

    private static Outcome elsewhere(LocalServer server, String release, String done) {
        return new Outcome.Failed(Messages.text("""
                `%s` is not running on this machine with %sthe configuration %s, so it cannot be %s it where it
                runs.""", server.name(), release, server.configuration(), done));
    }

    @Override
    public Outcome running(ServerName name, String otherwise, ServerOperation deed) {
        Optional<LocalServer> server =
                named(name).filter(s -> !Processes.of(List.of(s)).isEmpty()).findFirst();
        return server.isEmpty()
                ? new Outcome.Failed(Messages.of(name) + " is not running on this machine with a configuration from "
                        + out + "." + otherwise)
                : done(server.get(), s -> {
                    Stream.ofNullable(former.get(name)).forEach(text -> ServerFile.keep(s.configuration(), text));
                    return deed.with(s);
                });
    }

    private Outcome change(ServerName name, Role role, ServerOperation deed) {
        return server(name, role).map(s -> done(s, deed)).orElseGet(() -> new Outcome.Failed(Messages.text("""
                        The topology has no server `%s`.""", name)));
    }

    private static Outcome done(LocalServer server, ServerOperation deed) {
        try {
            return deed.with(server);
        } catch (LocalServerException e) {
            return new Outcome.Failed(e.getMessage());
        } catch (IOException e) {
            return new Outcome.Failed("The store or the log of " + Messages.of(server.name())
                    + " cannot be used. Check the permissions and the free space.");
        }
    }

    /** The server that runs, if one does, else the one that the topology has. */
    private Optional<LocalServer> server(ServerName name, Role role) {
        List<LocalServer> all = named(name).filter(s -> s.is(name, role)).toList();
        return Processes.of(all).keySet().stream()
                .findFirst()
                .or(() -> all.stream().filter(s -> s.role() == role).findFirst());
    }

    private Stream<LocalServer> named(ServerName name) {
        return cluster.all().filter(m -> m.name().equals(name)).map(this::process);
    }

    private LocalServer process(ServerModel model) {
        Path root = root();
        return new LocalServer(
                model.name(),
                model.role(),
                cluster.name(),
                model.site(),
                version,
                binary,
                root.resolve(model.file()),
                Path.of(model.storeDir()).toAbsolutePath(),
                root.resolveSibling(root.getFileName() + ".logs").resolve(model.name() + ".log"),
                model.host(),
                0,
                List.of(),
                null);
    }

    private Path root() {
        return out.resolve(cluster.directory()).toAbsolutePath().normalize();
    }
}
