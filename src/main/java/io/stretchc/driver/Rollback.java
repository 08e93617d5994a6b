package io.stretchc.driver;

/**
 * Returns a server to what it had before a plan changed it. That happens only on evidence that the change has failed,
 * and never undoes the change of another plan.
 */
public record Rollback(String planId, Target server) {
    /** The operations on one server. Each throws if its result is unknown. */
    public interface Target {
        /** Names the server and its place, for a message. */
        String describe();

        /** Restarts the server with what is installed now. */
        StartResult restart() throws HostException;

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
            return "It may still be down, because its rollback was interrupted: " + e.getMessage();
        }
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
