package io.stretchc.lab.driver;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.Binaries;
import io.stretchc.driver.LocalDriver;
import io.stretchc.driver.ServerFile;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.LabHome;
import io.stretchc.lab.process.LabName;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.simulate.Outcome;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.UpgradeServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Drives the servers of a lab on this machine.
 *
 * @param cluster the backbone of the lab
 * @param stores the directory for copies of stores
 */
public record LabDriver(
        LabHome home, LabName name, String cluster, Map<String, String> environment, Path stores, Binaries binaries)
        implements LocalDriver {
    /** What is done with a server of an open lab. */
    private interface Change {
        Outcome with(Lab lab, LocalServer server) throws LocalServerException, IOException;
    }

    @Override
    public Outcome start(StartServer action) {
        return change(action.server(), action.role(), (lab, server) -> {
            if (Processes.of(List.of(server)).isEmpty()) {
                if (action.blank()) {
                    lab.wipe(List.of(server));
                }
                lab.start(List.of(server));
            }
            return did("started", action.server(), action.blank() ? " with an empty store" : "");
        });
    }

    @Override
    public Outcome stop(StopServer action) {
        return change(action.server(), action.role(), (lab, server) -> {
            Processes.kill(List.of(server));
            return did("stopped", action.server(), "");
        });
    }

    @Override
    public Outcome restart(RestartServer action, boolean answers) {
        return change(action.server(), action.role(), (lab, server) -> {
            Processes.end(server);
            lab.start(List.of(server));
            return did("restarted", action.server(), "");
        });
    }

    @Override
    public Outcome upgrade(UpgradeServer action, boolean answers) {
        return change(action.server(), action.role(), (lab, server) -> {
            Path binary = binaries.of(action.to());
            Processes.end(server);
            if (ServerFile.guard(server.configuration(), action) instanceof Outcome.Failed f) {
                return f;
            }
            lab.start(List.of(lab.change(server, action.to(), binary)));
            return did("restarted", action.server(), " with nats-server " + action.to());
        });
    }

    private static Outcome did(String what, ServerName server, String how) {
        return new Outcome.Acted("the lab " + what + " " + Messages.of(server) + how + ".");
    }

    /** The server that runs, if one does, else the one that the topology has. */
    private Outcome change(ServerName server, Role role, Change change) {
        return open(
                server,
                lab -> Stream.concat(
                        lab.running().keySet().stream().filter(s -> s.is(server, role)),
                        lab.state().servers().stream().filter(s -> s.role() == role)),
                "The lab has no server " + Messages.of(server) + "; start the lab again from the current topology.",
                change);
    }

    @Override
    public Outcome running(ServerName server, String otherwise, ServerOperation deed) {
        return open(
                server,
                lab -> lab.running().keySet().stream(),
                "The lab is not running " + Messages.of(server) + "." + otherwise,
                (lab, found) -> deed.with(found));
    }

    /** Opens the lab, which only one can do at a time, and does something with one of these servers. */
    private synchronized Outcome open(
            ServerName server, Function<Lab, Stream<LocalServer>> among, String none, Change change) {
        try (Lab lab = Lab.open(home, name, environment)) {
            Optional<LocalServer> found = among.apply(lab)
                    .filter(s -> s.cluster().equals(cluster) && s.name().equals(server))
                    .findFirst();
            return found.isEmpty() ? new Outcome.Failed(none) : change.with(lab, found.get());
        } catch (LocalServerException | IOException e) {
            return new Outcome.Failed(String.valueOf(e.getMessage()));
        }
    }
}
