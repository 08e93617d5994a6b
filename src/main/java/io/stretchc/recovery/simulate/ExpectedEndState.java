package io.stretchc.recovery.simulate;

import io.stretchc.cluster.status.Expectation;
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
 * What a cluster is when a plan is done. The laws and the end check compare the cluster with it, and never ask for the kind
 * of the scenario.
 *
 * @param forbidsDegradation whether nothing is lost or comes back, so that no stream may get worse at any time
 * @param servers what becomes of the members of the meta group, and of servers that become members again
 * @param allowedStandbys the roles of reserves that may be members in the end
 * @param retagged the servers that get the tags of the topology before the streams follow them
 * @param streams the streams that become what the topology declares; all others keep their placement and replicas
 * @param fullyReplicated the streams that have all of their replicas in the end
 * @param holds the invariants that hold in the end
 */
public record ExpectedEndState(
        Scenario scenario,
        boolean forbidsDegradation,
        SortedMap<ServerName, ServerGoal> servers,
        Set<Role> allowedStandbys,
        SortedSet<ServerName> retagged,
        SortedMap<StreamId, StreamGoal> streams,
        FullyReplicated fullyReplicated,
        Expectation holds) {
    /** What becomes of a server. */
    public enum ServerGoal {
        /** It is a member and answers. */
        RUNS,
        /** It stays a member, whether it answers or not: it may come back. */
        STAYS,
        /** It is no member and does not run. */
        GONE
    }

    /** The tags and the number of replicas that a stream has. */
    public record StreamGoal(List<String> tags, int replicas) {}

    /** Which streams have all of their replicas. */
    public enum FullyReplicated {
        ALL,
        /** Those for which there are enough servers. */
        PLACEABLE,
        /** Those that the plan changes. The others are not its purpose. */
        CHANGED
    }

    /** The site that is away from the beginning to the end; null for none. */
    public @Nullable SiteName lostSite() {
        return scenario.lost();
    }

    /** Returns whether that site is given up, with everything that only its servers hold. */
    public boolean isPermanentLoss() {
        return scenario.recovers();
    }

    /** Returns whether the site that is away comes back with its data, so that nothing may exclude that. */
    public boolean isTemporaryLoss() {
        return lostSite() != null && !isPermanentLoss();
    }

    /** The servers that can be stopped together in the end. */
    public List<ServerName> drainedServers() {
        return scenario.relieved();
    }

    /** Returns whether a server is to leave the meta group. */
    public boolean isLeaving(ServerName server) {
        return servers.get(server) == ServerGoal.GONE;
    }
}
