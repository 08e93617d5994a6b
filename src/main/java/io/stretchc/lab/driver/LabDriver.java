package io.stretchc.lab.driver;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.Binaries;
import io.stretchc.driver.CommandTranscript;
import io.stretchc.driver.LocalDriver;
import io.stretchc.driver.LocalRollback;
import io.stretchc.driver.ServerFile;
import io.stretchc.driver.process.ConfigurationHistory;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.LabHome;
import io.stretchc.lab.process.LabName;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.UpgradeServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Controls the servers of a lab. Unlike the process driver, it empties a store if a start needs that.
 *
 * @param cluster the name of the lab's backbone
 * @param copiesDirectory the directory for copies of stores
 */
public record LabDriver(
        LabHome home,
        LabName name,
        String cluster,
        Map<String, String> environment,
        Path copiesDirectory,
        Binaries binaries,
        Map<Action, LocalRollback> rollbacks)
        implements LocalDriver {
    public LabDriver(
            LabHome home,
            LabName name,
            String cluster,
            Map<String, String> environment,
            Path copiesDirectory,
            Binaries binaries) {
        this(home, name, cluster, environment, copiesDirectory, binaries, new ConcurrentHashMap<>());
    }

    private interface LabOperation {
        Outcome apply(Lab lab, LocalServer server) throws LocalServerException, IOException;
    }

    @Override
    public Outcome start(StartServer action) {
        return withServer(action.server(), action.role(), (lab, server) -> {
            if (Processes.findRunning(List.of(server)).isEmpty()) {
                if (action.blank()) {
                    lab.wipe(List.of(server));
                }
                if (ServerFile.updateCampaignBan(server.configuration(), action) instanceof Outcome.Failed failure) {
                    return failure;
                }
                lab.start(List.of(server));
            }
            return acted("Started", action.role(), action.server(), action.blank() ? " with an empty store" : "");
        });
    }

    @Override
    public Outcome stop(StopServer action) {
        return withServer(action.server(), action.role(), (lab, server) -> {
            Processes.stopCleanly(server);
            return acted("Stopped", action.role(), action.server(), "");
        });
    }

    @Override
    public Outcome restart(RestartServer action, boolean isReachable) {
        return withServer(action.server(), action.role(), (lab, server) -> {
            if (action.removesFeatureFlag()) {
                new ConfigurationHistory(server.configuration()).keep();
            }
            if (ServerFile.updateFeatureFlag(server.configuration(), action) instanceof Outcome.Failed failure) {
                return failure;
            }
            Processes.stopCleanly(server);
            lab.start(List.of(server));
            return acted("Restarted", action.server(), "");
        });
    }

    @Override
    public Outcome configure(ConfigureServer action, boolean isReachable) {
        if (!action.emptiesStore()) {
            return LocalDriver.super.configure(action, isReachable);
        }
        return withServer(action.server(), Objects.requireNonNullElse(action.role(), Role.SERVER), (lab, server) -> {
            if (LocalDriver.writeTags(server, new RetagServer(action.server(), action.tags()))
                    instanceof Outcome.Failed failure) {
                return failure;
            }
            Processes.stopCleanly(server);
            lab.wipe(List.of(server));
            lab.start(List.of(server));
            return acted("Restarted", action.server(), " with an empty store");
        });
    }

    @Override
    public Outcome upgrade(UpgradeServer action, boolean isReachable) {
        return withServer(action.server(), action.role(), (lab, server) -> {
            Path binary = binaries.of(action.to());
            Processes.stopCleanly(server);
            new ConfigurationHistory(server.configuration()).keep();
            if (ServerFile.updateFeatureFlag(server.configuration(), action) instanceof Outcome.Failed failure) {
                return failure;
            }
            lab.start(List.of(lab.changeVersion(server, action.to(), binary)));
            return acted("Restarted", action.server(), " with nats-server " + action.to());
        });
    }

    @Override
    public Outcome restartAsBefore(LocalServer harmed, Action action) {
        return withServer(harmed.name(), harmed.role(), (lab, server) -> {
            ServerVersion version = action.replacedVersion().orElse(server.version());
            Path binary = version.equals(server.version()) ? server.binary() : binaries.of(version);
            Processes.stopCleanly(server);
            lab.start(List.of(lab.changeVersion(server, version, binary)));
            return new Outcome.Acted("");
        });
    }

    @Override
    public synchronized List<LocalServer> findCandidates(ServerName server) {
        try (Lab lab = Lab.open(home, name, environment)) {
            return lab.state().servers().stream()
                    .filter(candidate -> candidate.cluster().equals(cluster)
                            && candidate.name().equals(server))
                    .toList();
        } catch (LocalServerException e) {
            return List.of();
        }
    }

    @Override
    public CommandTranscript transcript() {
        return new CommandTranscript(environment, List.of());
    }

    private static Outcome acted(String verb, Role role, ServerName server, String detail) {
        return role == Role.STAND_IN
                ? new Outcome.Acted(verb + " the stand-in for " + Messages.quote(server) + detail + ".")
                : acted(verb, server, detail);
    }

    private static Outcome acted(String verb, ServerName server, String detail) {
        return new Outcome.Acted(verb + " lab server " + Messages.quote(server) + detail + ".");
    }

    /** Applies an operation to the running process that matches the name and role, or else to the declared server. */
    private Outcome withServer(ServerName server, Role role, LabOperation operation) {
        return withOpenLab(
                server,
                lab -> Stream.concat(
                        lab.running().keySet().stream().filter(s -> s.matches(server, role)),
                        lab.state().servers().stream().filter(s -> s.role() == role)),
                "The lab has no server " + Messages.quote(server) + ". Recreate the lab from the current topology.",
                operation);
    }

    @Override
    public Outcome withRunningServer(ServerName server, String remedy, ServerOperation operation) {
        return withOpenLab(
                server,
                lab -> lab.running().keySet().stream(),
                "Lab server " + Messages.quote(server) + " is not running." + remedy,
                (lab, found) -> operation.apply(found));
    }

    /**
     * Opens the lab, and applies an operation to the first candidate with this name. Synchronized, because steps run in
     * parallel and opening a locked lab fails.
     */
    private synchronized Outcome withOpenLab(
            ServerName server,
            Function<Lab, Stream<LocalServer>> candidates,
            String messageIfMissing,
            LabOperation operation) {
        try (Lab lab = Lab.open(home, name, environment)) {
            Optional<LocalServer> found = candidates
                    .apply(lab)
                    .filter(s -> s.cluster().equals(cluster) && s.name().equals(server))
                    .findFirst();
            return found.isEmpty() ? new Outcome.Failed(messageIfMissing) : operation.apply(lab, found.get());
        } catch (LocalServerException | IOException e) {
            return new Outcome.Failed(Messages.toOneLine(String.valueOf(e.getMessage())));
        }
    }
}
