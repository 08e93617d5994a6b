package io.stretchc.driver;

import io.stretchc.recovery.run.Undo;
import io.stretchc.recovery.steps.Action;
import java.util.Optional;

/**
 * Returns a server to what it had before a plan changed it. That happens only on evidence that the change has failed,
 * and never undoes the change of another plan. The evidence is a server that does not come up, or the engine's
 * comparison of what it serves.
 */
public record Rollback(String planId, Target server) {
    /** The operations on one server. Each throws if its result is unknown. */
    public interface Target {
        /** Names the server and its place, for a message. */
        String describe();

        /** Restarts the server with what is installed now. */
        StartResult restart() throws HostException;

        /** Says in a clause why the previous state cannot be restored; empty if it can, or if nothing has changed. */
        default Optional<String> findObstacle() throws HostException {
            return Optional.empty();
        }

        /** Returns whether {@link #restorePrevious} would undo a change of this plan. */
        boolean canUndo(String planId) throws HostException;

        /** Installs what the server had before its last change, without restarting it. */
        void restorePrevious() throws HostException;
    }

    /** Restarts the server. If it does not come up, rolls it back and throws. */
    public void restartOrRollBack() throws HostException {
        if (server.restart() instanceof StartResult.Down down) {
            throw down.toException(server.describe(), rollBack());
        }
    }

    /** Rolls back a server whose change has failed, restarts it, and describes the result. */
    public String rollBack() {
        try {
            if (!revert()) {
                return "This plan has not changed it, so there is nothing to roll back.";
            }
            return server.restart() instanceof StartResult.Up
                    ? "It was rolled back, and runs as it did before this plan."
                    : "It was rolled back, and did not come up then either.";
        } catch (HostException e) {
            return describeInterruption(e);
        }
    }

    /** Undoes an action that has harmed the server. It restarts the server only if that action did. */
    public Undo undo(Action action) {
        try {
            Optional<String> obstacle = server.findObstacle();
            if (obstacle.isPresent()) {
                return new Undo.Impossible(obstacle.get());
            }
            if (!revert()) {
                return new Undo.Unchanged();
            }
            if (!action.restartedServers().isEmpty() && server.restart() instanceof StartResult.Down down) {
                return new Undo.Failed(
                        down.toException(server.describe(), "It has its previous configuration and binary.")
                                .getMessage());
            }
            return new Undo.Restored();
        } catch (HostException e) {
            return new Undo.Failed(describeInterruption(e));
        }
    }

    private static String describeInterruption(HostException cause) {
        return "It may still be down, because its rollback was interrupted: " + cause.getMessage();
    }

    /** Undoes the last change of the server if this plan has made it, and returns whether it has. */
    public boolean revert() throws HostException {
        boolean isOwnChange = server.canUndo(planId);
        if (isOwnChange) {
            server.restorePrevious();
        }
        return isOwnChange;
    }
}
