package io.stretchc.recovery.run;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.UpgradeServer;
import java.util.Optional;

/** Starts, stops and reloads servers, and copies their stores. */
public interface Driver {
    /** Starts a server, with an empty store if the action says so. A server that runs already is left alone. */
    Outcome start(StartServer action);

    /** Stops a server. A server that does not run is left alone. */
    Outcome stop(StopServer action);

    /**
     * Stops a server in lame duck mode and starts it again with its store. A server that does not run is started, as after a restart that was interrupted.
     *
     * @param answers whether the server answers, wherever it runs
     */
    Outcome restart(RestartServer action, boolean answers);

    /**
     * Stops a server and starts it again with another release, and with the same configuration and store. A server that does not run is started.
     *
     * @param answers whether the server answers, wherever it runs
     */
    Outcome upgrade(UpgradeServer action, boolean answers);

    /** Writes the tags of the action into the configuration of a running server, and changes nothing else. */
    Outcome retag(RetagServer action);

    /**
     * Puts the compiled configuration of a running server in place, with the tags of the action, and restarts the server if the
     * action says so; a reload is asked for afterwards.
     *
     * @param answers whether the server answers, wherever it runs
     */
    default Outcome configure(ConfigureServer action, boolean answers) {
        boolean interrupted = action.restart() && !answers; // it was stopped after its file was written
        Outcome written = interrupted ? new Outcome.Acted("") : retag(new RetagServer(action.server(), action.tags()));
        if (!(written instanceof Outcome.Acted)) {
            return written;
        }
        return action.restart()
                ? restart(new RestartServer(action.server(), Role.SERVER), answers)
                : new Outcome.Acted("The new configuration of " + Messages.of(action.server()) + " is in place.");
    }

    /**
     * Makes a running server reload what {@link #retag} or {@link #configure} has just written, where no request can do so:
     * before 2.10. A driver whose command has reloaded it already does nothing.
     */
    Outcome reload(ServerName server);

    /**
     * Puts back the configuration that {@link #configure} replaced, since the server refuses the new one and would not start with
     * it. Returns whether it is in place again.
     */
    default boolean revert(ServerName server) {
        return false;
    }

    /** Copies the store of a running server. */
    Outcome copy(ServerName server);

    /** Returns whether {@link #copy} works without a person. */
    boolean copies();

    /**
     * What can be known before the first step of a plan: that a person will have to carry out an action, or that it will fail.
     * The text says why. Empty if nothing speaks against it.
     */
    default Optional<Outcome> foreseen(Action action) {
        return Optional.empty();
    }

    /** The result of an action. */
    sealed interface Outcome {
        /** The driver did it. */
        record Acted(String what) implements Outcome {}

        /** A person has to do it; the text says what. */
        record ByPerson(String what) implements Outcome {}

        /** It cannot be done. */
        record Failed(String why) implements Outcome {}
    }
}
