package io.stretchc.driver;

import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.run.Driver;
import io.stretchc.recovery.steps.RetagServer;
import java.io.IOException;
import java.nio.file.Path;

/** Drives servers that run as processes of this machine. */
public interface LocalDriver extends Driver {
    /** What is done with a server. */
    interface ServerOperation {
        Outcome with(LocalServer server) throws LocalServerException, IOException;
    }

    /** The directory for copies of stores. */
    Path stores();

    /**
     * Does something with the server that runs under a name: its configuration says which store it uses.
     *
     * @param otherwise what to do if none runs, as a sentence with a blank before it
     */
    Outcome running(ServerName name, String otherwise, ServerOperation deed);

    @Override
    default boolean copies() {
        return true;
    }

    @Override
    default Outcome retag(RetagServer action) {
        return running(action.server(), "", s -> ServerFile.retag(s.configuration(), action.server(), action.tags()));
    }

    @Override
    default Outcome reload(ServerName server) {
        return running(server, "", s -> {
            Processes.reload(s);
            return new Outcome.Acted("The server was reloaded.");
        });
    }

    @Override
    default Outcome copy(ServerName server) {
        return running(
                server,
                " Copy its store where it runs, then run apply with `--copies-made`.",
                s -> StoreCopy.of(server, s.store(), stores()));
    }
}
