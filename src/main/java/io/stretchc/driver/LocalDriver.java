package io.stretchc.driver;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.process.ConfigurationHistory;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.run.Undo;
import io.stretchc.recovery.simulate.Outcome;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.RetagServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations that are the same for all drivers whose servers are processes on this machine. */
public interface LocalDriver extends ServerRuntime {
    interface ServerOperation {
        Outcome apply(LocalServer server) throws LocalServerException, IOException;
    }

    /** The directory for this run's copies of stores. It has the name of the run. */
    Path copiesDirectory();

    /**
     * Applies an operation to the running process with this name, which may be the server or its stand-in.
     *
     * @param remedy a sentence to append to the failure if no such process runs; empty, or with a leading space
     */
    Outcome withRunningServer(ServerName name, String remedy, ServerOperation operation);

    /** Returns the processes that may run under this name, whether or not one does. */
    List<LocalServer> findCandidates(ServerName name);

    /** Stops a server if it runs, and starts it with the binary, directory and variables that it had before the action. */
    Outcome restartAsBefore(LocalServer server, Action action);

    /** Returns whether the latest restart has given the server other variables. */
    default boolean hasChangedVariables(ServerName name) {
        return false;
    }

    /** The rollbacks that are not finished, by their actions. */
    Map<Action, LocalRollback> rollbacks();

    /** Hides the secrets of the servers. */
    CommandTranscript transcript();

    @Override
    default Undo rollBack(Action action, @Nullable Instant loadedAt) {
        Optional<LocalServer> server = findServerOf(action);
        if (server.isEmpty()) {
            return ServerRuntime.super.rollBack(action, loadedAt);
        }
        var target = new LocalRollback(this, server.get(), action, loadedAt);
        rollbacks().put(action, target);
        return new Rollback("", target).undo(action);
    }

    @Override
    default Outcome finishRollBack(Action action) {
        LocalRollback rollback = rollbacks().remove(action);
        try {
            if (rollback != null) {
                rollback.finish();
            }
            return new Outcome.Acted("");
        } catch (IOException e) {
            return new Outcome.Failed(
                    "The compiled files are out of date now. Write them again with `stretchc compile`.");
        }
    }

    /** Prefers the process that runs, since a stand-in has the name of its original. */
    private Optional<LocalServer> findServerOf(Action action) {
        List<LocalServer> candidates = Stream.ofNullable(action.server())
                .flatMap(name -> findCandidates(name).stream())
                .toList();
        Role role = Objects.requireNonNullElse(action.role(), Role.SERVER);
        return candidates.stream()
                .filter(LocalDriver::runsAnyVersion)
                .findFirst()
                .or(() -> candidates.stream()
                        .filter(server -> server.role() == role)
                        .findFirst());
    }

    private static boolean runsAnyVersion(LocalServer server) {
        return Processes.isAnyRunningBelow(server.configuration());
    }

    @Override
    default boolean hasExited(ServerName name) {
        List<LocalServer> candidates = findCandidates(name);
        return !candidates.isEmpty()
                && Processes.findRunning(candidates).isEmpty()
                && candidates.stream().noneMatch(LocalDriver::runsAnyVersion);
    }

    @Override
    default List<String> readErrors(Action action) {
        return findServerOf(action)
                .map(server -> transcript().findErrors(server.readEndOfLog()))
                .orElse(List.of());
    }

    @Override
    default Set<Capability> capabilities() {
        return Capability.OF_LOCAL_PROCESSES;
    }

    @Override
    default Outcome retag(RetagServer action) {
        return withRunningServer(action.server(), "", server -> writeTags(server, action));
    }

    /** Writes the tags into the server's file, and keeps what it had for a rollback. */
    static Outcome writeTags(LocalServer server, RetagServer action) throws IOException {
        new ConfigurationHistory(server.configuration()).keep();
        return ServerFile.retag(server.configuration(), action);
    }

    @Override
    default Outcome reload(ServerName server) {
        return withRunningServer(server, "", process -> {
            Processes.reload(process);
            return new Outcome.Acted("Reloaded the server.");
        });
    }

    @Override
    default Outcome copy(ServerName server) {
        return copy(server, CopyProgress.IGNORED);
    }

    @Override
    default Outcome copy(ServerName server, CopyProgress progress) {
        return withRunningServer(
                server,
                " Back up its store on its host, then pass `--copies-made`.",
                process -> backupsOf(process)
                        .takeAll(String.valueOf(copiesDirectory().getFileName()), progress));
    }

    @Override
    default Outcome completeCopies(ServerName server, CopyProgress progress) {
        return withRunningServer(
                server,
                " Its store backup is still in its store directory.",
                process -> backupsOf(process).complete(progress));
    }

    private StoreBackups backupsOf(LocalServer server) {
        return new StoreBackups(
                server.name(),
                new LocalStoreFiles(
                        server.name(), server.store(), copiesDirectory().resolveSibling("")));
    }
}
