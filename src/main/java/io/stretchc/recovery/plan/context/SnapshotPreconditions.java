package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.membership.ConnectedClusterAdvice;
import io.stretchc.cluster.status.membership.ReachabilityText;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.context.PlanPreconditions.Purpose;
import io.stretchc.release.KnownSettings;
import io.stretchc.release.ServerFact;
import io.stretchc.release.Technique;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that the snapshot is consistent and shows the cluster of the topology, on versions that stretchc can plan for.
 * Each method returns no refusal if its check passes. {@link PlanPreconditions} decides which checks apply.
 */
final class SnapshotPreconditions {
    /** A site that is lost during a change of the topology is dealt with before the members that are due to leave. */
    private static final Set<Purpose> TOLERATE_LEAVING_MEMBERS = Set.of(
            Purpose.RECOVER, Purpose.BRIDGE, Purpose.RESTORE, Purpose.RETURN, Purpose.READMIT, Purpose.NO_STREAM_MOVES);

    private final Purpose purpose;
    private final PlanningContext context;
    private final Census census;

    SnapshotPreconditions(Purpose purpose, PlanningContext context) {
        this.purpose = purpose;
        this.context = context;
        census = context.census();
    }

    /** The topology or the cluster must know every name that the operator gave as the site. */
    List<Refusal> checkSiteIsKnown() {
        List<ServerName> unknown = context.hasSite() ? findUnknownNames() : List.of();
        if (unknown.isEmpty()) {
            return List.of();
        }
        List<SiteName> otherSites = context.topology().sites().stream()
                .map(Site::name)
                .filter(site -> !site.equals(context.failureScope()))
                .toList();
        return List.of(Refusal.of(Reason.UNKNOWN_SITE, """
                Unknown site or server: %s.

                Pass a site (%s), or a comma-separated list of servers.""", unknown, otherSites));
    }

    private List<ServerName> findUnknownNames() {
        if (context.declaredVotersInSite().isEmpty()) {
            return FailureScope.decode(context.failureScope()).stream()
                    .map(ServerName::new)
                    .toList();
        }
        return context.cluster().servers().stream()
                .filter(model -> !model.isDeclared() && !context.isPeerOfAnyGroup(model.name()))
                .map(ServerModel::name)
                .toList();
    }

    List<Refusal> checkClusterName() {
        String declaredName = context.cluster().name();
        String observedName = context.snapshot().cluster();
        boolean standalone = context.cluster().isStandalone() && observedName.isEmpty();
        boolean coversAll = observedName.equals(declaredName)
                && context.cluster().clusterNames().stream().allMatch(context.snapshot()::covers);
        if (!census.hasForeignClusters() && (standalone || coversAll)) {
            return List.of();
        }
        if (census.isClusterDown()) {
            return List.of(new Refusal(
                    Reason.NEEDS_OTHER_TOPOLOGY,
                    census.describeForeignClusters(),
                    ConnectedClusterAdvice.describeOwnClusterDown(census)));
        }
        String problem = census.hasForeignClusters()
                ? census.describeForeignClusters()
                : "The reachable servers do not belong to cluster " + Messages.quote(declaredName) + ".";
        return List.of(Refusal.of(Reason.OTHER_CLUSTER, """
                %s

                Connect to a server of this cluster. `stretchc status TOPOLOGY` tests the connection options.""", problem));
    }

    List<Refusal> checkSingleMetaLeader() {
        if (!census.hasSeveralMetaLeaders()) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.SPLIT_BRAIN, """
                Possible split-brain: %s all claim to be the meta leader.

                Run this command again in 20 s. If the conflict remains, stop the servers on one side first.""", census.metaLeaderClaims()));
    }

    List<Refusal> checkNoDuplicateNames() {
        if (census.duplicates().isEmpty()) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.MEMBERS_UNCLEAR, """
                More than one process is running as %s.

                Stop the duplicate. `stretchc status TOPOLOGY` shows which one it is, and its host.""", census.duplicates()));
    }

    List<Refusal> checkNoPartition() {
        if (census.partitioned().isEmpty()) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.PARTITIONED, """
                %s [is|are] partitioned, not down. [It accepts|They accept] connections, but cannot be reached
                through the cluster. A failover now would cause split-brain.

                Repair the network link or the routes. To fail over anyway, stop [it|them] first.""", census.partitioned()));
    }

    List<Refusal> checkNoUndeclaredServers() {
        boolean toleratesMembers = TOLERATE_LEAVING_MEMBERS.contains(purpose);
        List<ServerName> undeclared = census.undeclared().stream()
                .filter(server ->
                        !toleratesMembers || !context.snapshot().meta().hasMember(server))
                .toList();
        if (undeclared.isEmpty()) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.UNDECLARED_SERVER, """
                Running servers are missing from the topology: %s.

                Use a topology that declares them, such as the previous revision (`git show REV:FILE`). If they
                do not belong to the cluster, stop them.""", undeclared));
    }

    /**
     * A topology that declares none of the running servers is more likely a mistake than a wish to replace them all.
     */
    List<Refusal> checkSomeServerStays() {
        List<ServerName> running = List.copyOf(context.reachableServers().keySet());
        if (running.isEmpty()
                || running.stream().anyMatch(server -> context.model(server).isPresent())) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.UNDECLARED_SERVER, """
                This change would replace every server at once. None of the running servers (%s) is in the
                topology.

                Check that this is the right topology. To replace all servers, first add the new ones and apply,
                then remove the old ones.""", running));
    }

    List<Refusal> checkVersionsAreSupported() {
        ServerVersion unsupported = census.unsupportedVersion();
        if (unsupported == null) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.VERSIONS, """
                nats-server %s is not supported. Plans need version %s or later.

                Recover the cluster manually, then upgrade it.""", unsupported, ServerFact.SUPPORTED.since()));
    }

    /** Versions differ in how they regain a quorum. That does not matter to a recovery that still has a meta leader. */
    List<Refusal> checkVersionsShareTechnique() {
        record Procedure(Technique best, boolean acceptsNewServers) {}
        long procedures = census.versions().stream()
                .map(version -> new Procedure(Technique.bestOn(version), Technique.NEW_SERVERS.worksOn(version)))
                .distinct()
                .count();
        boolean needsNoTechnique = purpose == Purpose.RECOVER && context.hasMetaLeader();
        if (procedures <= 1 || needsNoTechnique || census.unsupportedVersion() != null) {
            return List.of();
        }
        return List.of(Refusal.of(
                Reason.MIXED_VERSIONS,
                """
                Servers run mixed versions (%s) that need different failover procedures.

                Bring all reachable servers to the same version first. If all servers are up, run %s.""",
                census.versions(),
                SuggestedCommands.plan("--upgrade-to", List.of(Collections.max(census.versions())))));
    }

    /** The topology was validated for its declared version, but during an upgrade some servers run an older one. */
    List<Refusal> checkVersionsKnowSettings() {
        for (ServerModel model : context.cluster().servers()) {
            Optional<ServerVersion> version =
                    context.snapshot().server(model.name()).map(ServerState::version);
            List<String> unknown = version.map(running -> KnownSettings.findUnsupported(model.extra(), running))
                    .orElse(List.of());
            if (!unknown.isEmpty()) {
                return List.of(Refusal.of(Reason.VERSIONS, """
                Server `%s` would not start with its new configuration. It runs nats-server %s, which does not
                support %s.

                Remove the setting from the topology until all servers are upgraded.""", model.name(), version.orElseThrow(), unknown));
            }
            if (version.filter(model::rejectsAllClientsOn).isPresent()) {
                return List.of(Refusal.of(
                        Reason.VERSIONS,
                        """
                Server `%s` would reject every client, including stretchc. On nats-server %s, that is the meaning of
                `max_connections: %s`.

                For no limit, set `max_connections: 2147483647`.""",
                        model.name(),
                        version.orElseThrow(),
                        model.limits().maxConnections()));
            }
        }
        return List.of();
    }

    /**
     * A replica that a running server has not reported would be taken for lost. A server that only the meta leader has
     * heard from may just have stopped, so it counts only if a stream seems to have lost its quorum.
     */
    List<Refusal> checkNoStreamIsMisjudged() {
        ClusterSnapshot snapshot = context.snapshot();
        boolean hasIncompleteReport = snapshot.partiallyObservedServers().stream()
                .flatMap(name -> snapshot.server(name).stream())
                .anyMatch(server -> !server.isGreetingOnly());
        boolean seemsToHaveLosses =
                context.streams(stream -> !stream.hasQuorum()).findAny().isPresent();
        return hasIncompleteReport || seemsToHaveLosses ? checkServersReportedStreams() : List.of();
    }

    List<Refusal> checkServersReportedStreams() {
        List<ServerName> partiallyObserved = context.snapshot().partiallyObservedServers();
        if (partiallyObserved.isEmpty()) {
            return List.of();
        }
        return List.of(
                Refusal.of(Reason.MEMBERS_UNCLEAR, """
                The state of the streams is unknown. %s

                Run this command again in a few seconds, preferably from a machine close to the servers. Do not
                restart a server that may have the only replica of a stream.""", ReachabilityText.describePartiallyObserved(partiallyObserved)));
    }
}
