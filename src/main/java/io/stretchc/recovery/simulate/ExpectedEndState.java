package io.stretchc.recovery.simulate;

import io.stretchc.cluster.status.checks.Expectation;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * The state in which a plan must leave the cluster. The safety checks and the end check of {@code apply} compare the
 * cluster with it, and never ask for the kind of scenario.
 *
 * @param forbidsDegradation whether nothing is lost or returns, so that no stream may get worse at any step
 * @param servers the goal of each current or returning peer of the meta group
 * @param allowedStandbys the roles of standby servers that may remain peers
 * @param retagged the servers that get their declared tags before the streams follow
 * @param streams the streams that get their declared placement and replicas; all others keep theirs
 * @param fullyReplicated which streams must have all of their replicas
 * @param invariants the invariants that must hold
 */
public record ExpectedEndState(
        Scenario scenario,
        boolean forbidsDegradation,
        SortedMap<ServerName, ServerGoal> servers,
        Set<Role> allowedStandbys,
        SortedSet<ServerName> retagged,
        SortedMap<StreamId, StreamGoal> streams,
        FullyReplicated fullyReplicated,
        Expectation invariants) {
    /** The state that a server must end in. */
    public enum ServerGoal {
        /** A reachable peer of the meta group. */
        RUNS,
        /** A peer of the meta group that may be unreachable, because it may return. */
        STAYS,
        /** Neither a peer nor running. */
        GONE
    }

    /**
     * The placement and the number of replicas that a stream must end with.
     *
     * @param cluster null for any
     */
    public record StreamGoal(
            List<String> tags, int replicas, @Nullable String cluster) {}

    /** Which streams must have all of their replicas. */
    public enum FullyReplicated {
        ALL,
        /** The streams whose placement has enough servers. */
        PLACEABLE,
        /** Only the streams that the plan changes. */
        CHANGED
    }

    /** Returns the site that is unreachable throughout the plan; null if there is none. */
    public @Nullable SiteName lostSite() {
        return scenario.lost();
    }

    /** Returns whether the lost site is given up, with everything that only its servers hold. */
    public boolean isPermanentLoss() {
        return scenario.recovers();
    }

    /** Returns whether the lost site will return with its data, which no step may rule out. */
    public boolean isTemporaryLoss() {
        return lostSite() != null && !isPermanentLoss();
    }

    /** Returns the servers that it must be possible to stop together at the end. */
    public List<ServerName> drainedServers() {
        return scenario.relieved();
    }

    /** Returns whether a server is to leave the meta group. */
    public boolean isLeaving(ServerName server) {
        return servers.get(server) == ServerGoal.GONE;
    }
}
