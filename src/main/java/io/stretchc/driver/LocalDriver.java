package io.stretchc.driver;

import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.simulate.Outcome;
import io.stretchc.recovery.steps.RetagServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;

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

    @Override
    default Set<Capability> capabilities() {
        return Capability.OF_LOCAL_PROCESSES;
    }

    @Override
    default Outcome retag(RetagServer action) {
        return withRunningServer(
                action.server(), "", s -> ServerFile.retag(s.configuration(), action.server(), action.tags()));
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
