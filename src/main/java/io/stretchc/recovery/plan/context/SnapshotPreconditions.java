package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.ReachabilityText;
import io.stretchc.cluster.status.ReplacementResolver;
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
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that the snapshot is consistent and shows the cluster of the topology, on versions that stretchc can plan for.
 * Each method returns no refusal if its check passes. {@link PlanPreconditions} decides which checks apply.
 */
final class SnapshotPreconditions {
    /** A site that is lost during a change of the topology is dealt with before the members that are due to leave. */
    private static final Set<Purpose> TOLERATE_LEAVING_MEMBERS =
            Set.of(Purpose.RECOVER, Purpose.BRIDGE, Purpose.RESTORE, Purpose.RETURN, Purpose.READMIT);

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
                    The topology has no site, and no server, %s, and no group counts such a server.

                    Name a site, one of %s, or servers, joined by commas.""", unknown, otherSites));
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
        if (!census.hasForeignClusters() && (standalone || observedName.equals(declaredName))) {
            return List.of();
        }
        String problem = census.hasForeignClusters()
                ? census.describeForeignClusters()
                : "The servers that answer do not belong to the cluster " + Messages.quote(declaredName) + ".";
        return List.of(Refusal.of(Reason.OTHER_CLUSTER, """
                    %s

                    Check the connection options with `stretchc status TOPOLOGY`, and connect to servers of this cluster.""", problem));
    }

    List<Refusal> checkSingleMetaLeader() {
        if (!census.hasSeveralMetaLeaders()) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.SPLIT_BRAIN, """
                    More than one server claims to be the meta leader: %s.

                    Try again in 20 s. If it stays like this, stop the servers of one side first.""", census.metaLeaderClaims()));
    }

    List<Refusal> checkNoDuplicateNames() {
        if (census.duplicates().isEmpty()) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.MEMBERS_UNCLEAR, """
                    More than one process answers under the name %s.

                    Stop the process that should not run: `stretchc status TOPOLOGY` says which one, and on which host.""", census.duplicates()));
    }

    List<Refusal> checkNoPartition() {
        if (census.partitioned().isEmpty()) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.PARTITIONED, """
                    %s [is not lost: it accepts|are not lost: they accept] connections, but cannot be reached through the
                    cluster.

                    Repair the link or the routes to [it|them], and do not force a quorum: with one on each side, each would
                    acknowledge messages that the other loses. Only if this side has to go on alone, stop [it|them] first.""", census.partitioned()));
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
                    The cluster has servers that the topology does not declare: %s.

                    Use a topology that has them, such as the one before the last change: `git show REV:FILE` prints it. If
                    they do not belong to the cluster, stop them.""", undeclared));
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
                    This change would replace every server at once: the topology declares none of those that run (%s).

                    Check that this is the right topology. To replace all servers, add the new ones and apply that; then
                    remove the old ones.""", running));
    }

    List<Refusal> checkVersionsAreSupported() {
        ServerVersion unsupported = census.unsupportedVersion();
        if (unsupported == null) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.VERSIONS, """
                    nats-server %s answers. The oldest release with plans is %s.

                    Recover by hand, then upgrade.""", unsupported, ServerFact.SUPPORTED.since()));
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
        return List.of(Refusal.of(Reason.MIXED_VERSIONS, """
                    The servers run nats-server %s, which need different procedures.

                    First start all servers that answer on the same release. If no server is lost, `stretchc plan upgrade TOPOLOGY`
                    does it one at a time.""", census.versions()));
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
                    `%s` would not start with its new configuration: it runs nats-server %s, which has no setting %s.

                    Remove the setting, and add it again when all servers are upgraded.""", model.name(), version.orElseThrow(), unknown));
            }
        }
        return List.of();
    }

    /** An upgrade restarts servers with the configurations on their hosts, which are those of the running names. */
    List<Refusal> checkRunningNamesAreDeclared() {
        List<String> renames = ReplacementResolver.of(context.input().topology(), context.snapshot())
                .notes();
        if (renames.isEmpty()) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.OUTDATED_NAMES, """
                    The topology does not have the names under which servers run now.

                    %s Then plan again.""", String.join(" ", renames)));
    }

    List<Refusal> checkServersReportedStreams() {
        List<ServerName> partiallyObserved = context.snapshot().partiallyObservedServers();
        if (partiallyObserved.isEmpty()) {
            return List.of();
        }
        return List.of(
                Refusal.of(Reason.MEMBERS_UNCLEAR, """
                    %s So it is unknown what is left of the streams.

                    Try again in some seconds, best on a machine near the servers. Do not restart a server that may hold
                    the only copy of something.""", ReachabilityText.describePartiallyObserved(partiallyObserved)));
    }
}
