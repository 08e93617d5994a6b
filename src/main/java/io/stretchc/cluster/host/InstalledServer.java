package io.stretchc.cluster.host;

import io.stretchc.language.topology.SiteName;

/**
 * A server that is installed on a host.
 *
 * @param site the site that it was installed for
 * @param isManaged whether the driver has installed or adopted it
 * @param epoch the epoch of the cluster when {@code apply} last started it; see {@link HostInventory#isLost}
 */
public record InstalledServer(ServerLocation location, SiteName site, State state, boolean isManaged, long epoch) {
    /** Whether a server runs, and if not, why. */
    public enum State {
        RUNNING,
        /** It was running until its host went down or its process ended. */
        INTERRUPTED,
        /** The first deployment has installed it, and has not started it yet. */
        AWAITING_FIRST_START,
        /** It runs only if a plan starts it: a standby server, or one that a plan has stopped. */
        IDLE,
        /** Its unit is masked, or its pod has no configuration. */
        FENCED
    }

    public boolean isRunning() {
        return state == State.RUNNING;
    }

    /** Returns whether it runs, or would run if nothing had interrupted it. */
    public boolean isInService() {
        return state == State.RUNNING || state == State.INTERRUPTED;
    }
}
