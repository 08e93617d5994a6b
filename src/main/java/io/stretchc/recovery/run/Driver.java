package io.stretchc.recovery.run;

import io.stretchc.cluster.host.KeptStore;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.HostAction.PrepareServers;
import io.stretchc.recovery.steps.RebootHost;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.UpgradeServer;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Controls the nats-server processes: starts, stops and reloads servers, and copies their stores. An interrupted run
 * repeats its last operation, so each must tolerate having been done already, in full or in part.
 */
public interface Driver {
    /** Starts a server, with an empty store if the action says so. Does nothing if the server is running. */
    Outcome start(StartServer action);

    /** Stops a server. Does nothing if the server is not running. */
    Outcome stop(StopServer action);

    /**
     * Stops a server without waiting for its clients to leave, and starts it again with its store. The engine has already
     * moved its stream leaders away. A server that is not running, as after an interrupted restart, is only started.
     *
     * @param isReachable whether the server responds through the cluster, wherever it runs
     */
    Outcome restart(RestartServer action, boolean isReachable);

    /**
     * Restarts a server with another nats-server version, keeping its configuration and store. A server that is not
     * running is only started.
     *
     * @param isReachable whether the server responds through the cluster, wherever it runs
     */
    Outcome upgrade(UpgradeServer action, boolean isReachable);

    /** Writes the tags of the action into the configuration of a running server, and changes nothing else. */
    Outcome retag(RetagServer action);

    /**
     * Installs the compiled configuration of a server, with the tags of the action, and restarts the server if the
     * action says so. Otherwise the engine reloads it afterwards.
     *
     * @param isReachable whether the server responds through the cluster, wherever it runs
     */
    default Outcome configure(ConfigureServer action, boolean isReachable) {
        boolean interrupted = action.restart() && !isReachable; // it was stopped after its file was written
        Outcome written = interrupted ? new Outcome.Acted("") : retag(new RetagServer(action.server(), action.tags()));
        if (!(written instanceof Outcome.Acted)) {
            return written;
        }
        return action.restart()
                ? restart(
                        new RestartServer(action.server(), Objects.requireNonNullElse(action.role(), Role.SERVER)),
                        isReachable)
                : new Outcome.Acted(
                        "Installed the new configuration of server " + Messages.quote(action.server()) + ".");
    }

    /**
     * Makes a server reload what {@link #retag} or {@link #configure} has just written. It is called only before 2.10,
     * which has no reload request. A driver whose command has already reloaded the server does nothing.
     */
    Outcome reload(ServerName server);

    /**
     * Restores the configuration that {@link #configure} replaced, after the server has rejected the new one and would
     * not start with it. Returns whether the old configuration is in place again.
     */
    default boolean revert(ServerName server) {
        return false;
    }

    /**
     * Gives a server the configuration and the binary that it had before an action, after that action has harmed it. If
     * the action has restarted the server, so does this.
     *
     * @param loadedAt when the server had loaded its previous configuration; null if that is unknown
     */
    default Undo rollBack(Action action, @Nullable Instant loadedAt) {
        return new Undo.Impossible("this driver cannot restore a server");
    }

    /** Follows each {@link #rollBack}, once the server has loaded what was restored. */
    default Outcome finishRollBack(Action action) {
        return new Outcome.Acted("");
    }

    /** Returns the errors and warnings that a server has logged since an action, without secrets; none if unknown. */
    default List<String> readErrors(Action action) {
        return List.of();
    }

    /** Returns whether the process of a server is known to have ended. It is asked often, and must be quick. */
    default boolean hasExited(ServerName server) {
        return false;
    }

    /**
     * Returns whether an operation watches the server, and may undo its change before it returns. A step then ends only
     * after the operation, even if the cluster already shows its result.
     */
    default boolean mayRollBack() {
        return false;
    }

    /**
     * Returns whether an earlier run performed the action, and the driver undid it because the server did not come up.
     * The restart that the cluster shows is then no evidence of the new configuration.
     */
    default boolean wasRolledBack(Action action) {
        return false;
    }

    /** Installs servers on their hosts without starting them. Only plans for a driver with hosts have this step. */
    default Outcome prepare(PrepareServers action) {
        return new Outcome.Failed("This driver cannot prepare hosts.");
    }

    /** Stops servers and keeps them from starting. Only plans for a driver with hosts have this step. */
    default Outcome fence(FenceServers action) {
        return new Outcome.Failed("This driver cannot fence servers.");
    }

    /** Deletes a store backup or an old store. Does nothing if it no longer exists. */
    default Outcome prune(KeptStore store) {
        return new Outcome.Failed("This driver cannot delete store backups.");
    }

    /** Reboots a host once for each plan, and starts its servers. Only plans for the SSH driver have this step. */
    default Outcome reboot(RebootHost action) {
        return new Outcome.Failed("This driver cannot reboot hosts.");
    }

    /**
     * Checks what a server does not report about the configuration that it has just loaded, such as the certificates
     * that it presents. The text of the outcome is empty if there is nothing to check.
     */
    default Outcome confirm(ConfigureServer action) {
        return new Outcome.Acted("");
    }

    /** Copies the store of a running server. */
    Outcome copy(ServerName server);

    /** Copies the store of a running server, and reports the progress if the driver can measure it. */
    default Outcome copy(ServerName server, CopyProgress progress) {
        return copy(server);
    }

    /** Returns whether {@link #copy} works without the operator. */
    boolean copies();

    /**
     * Checks an action before the first step of the plan. Returns {@link Outcome.ByPerson} if it will be a manual step
     * and {@link Outcome.Failed} if it will fail, each with the reason; empty if no problem is known.
     */
    default Optional<Outcome> foreseen(Action action) {
        return Optional.empty();
    }

    /** Receives the progress of a copy, on the thread that copies. */
    interface CopyProgress {
        CopyProgress IGNORED = (copiedBytes, totalBytes) -> {};

        void update(long copiedBytes, long totalBytes);
    }

    /** The result of a driver operation, with a text for the operator. */
    sealed interface Outcome {
        /** The driver has performed the operation. */
        record Acted(String what) implements Outcome {}

        /** The operation is a manual step; the text has the instructions. */
        record ByPerson(String what) implements Outcome {}

        /** The operation failed. */
        record Failed(String why) implements Outcome {}
    }
}
