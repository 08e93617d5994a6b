package io.stretchc.recovery.plan.diagnosis;

import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.context.PlanPreconditions;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StoppedReplicas;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.diagnosis.DiagnosticFinding.Kind;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Upgrades;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * What is wrong with a cluster, from its snapshot and its topology. Each query is one observation; none of them plans
 * anything. {@link ScenarioSelector} decides on them, and {@link #findings()} lists them as evidence.
 */
public final class ClusterDiagnosis {
    private final PlanningContext context;
    private final List<Refusal> unmetPreconditions;
    private final MissingPeers missingPeers;

    ClusterDiagnosis(PlanningContext context) {
        this.context = context;
        this.unmetPreconditions = PlanPreconditions.refusals(PlanPreconditions.Purpose.DIAGNOSIS, context);
        this.missingPeers = new MissingPeers(context);
    }

    /** Returns the declared servers that the snapshot shows to be removed by a failover, or replaced with stand-ins. */
    public static List<ServerName> findServersEvidentlyRemoved(PlanInput input) {
        var missingPeers = new MissingPeers(new PlanningContext(input.withRunningReplacements(), null));
        return missingPeers.findRenameEvidence().isPresent() ? List.of() : missingPeers.evidentlyRemovedServers();
    }

    /** Returns the reasons that rule out every plan, such as a split-brain or a snapshot of another cluster. */
    List<Refusal> unmetPreconditions() {
        return unmetPreconditions;
    }

    /** Returns whether a server runs outside any cluster, while the topology declares one. */
    boolean isStandaloneServer() {
        return context.snapshot().hasNoMetaGroup()
                && unmetPreconditions.stream().anyMatch(refusal -> refusal.reason() == Refusal.Reason.OTHER_CLUSTER);
    }

    /** Returns the streams of which a replica has messages that the leader lacks. */
    List<StreamId> streamsWithStaleLeader() {
        return findStreams(stream -> stream.state().findReplicaAheadOfLeader().isPresent());
    }

    /** Returns the streams of which a replica is known to lack messages that another has. */
    List<StreamId> damagedStreams() {
        return findStreams(
                stream -> ReplicaDamage.find(context.snapshot(), stream.state()).isPresent());
    }

    List<ServerName> serversWithStoppedReplicas() {
        return new StoppedReplicas(context).serversToRestart();
    }

    /** Returns the streams with a leader and fewer peers than replicas. nats-server never adds these (2.14.10). */
    List<StreamId> streamsLackingPeers() {
        return findStreams(stream -> stream.state().live().leader() != null
                && stream.state().members().size() < stream.replicas());
    }

    /** Returns the streams that still have replicas, but too few to elect a leader. */
    List<StreamId> streamsWithoutQuorum() {
        return findStreams(StreamAssessment::hasOnlyMinorityLeft);
    }

    private List<StreamId> findStreams(Predicate<StreamAssessment> condition) {
        return context.streams().stream()
                .filter(condition)
                .map(StreamAssessment::id)
                .toList();
    }

    /**
     * Returns the peers of the meta group that do not run. Undeclared peers count only while there is no meta leader,
     * when their votes are missed, and only if they cannot belong to a connected cluster.
     */
    List<ServerName> unreachablePeers() {
        var unreachable = new TreeSet<ServerName>();
        context.declaredVoters().stream()
                .filter(server -> !context.isRunning(server) && isPeer(server))
                .forEach(unreachable::add);
        if (!hasMetaLeader() && !context.sharesMetaGroup()) {
            unreachable.addAll(context.unreachableMembersOutsideSite());
        }
        return List.copyOf(unreachable);
    }

    /** Returns the sites of which every server is an unreachable peer. */
    List<SiteName> unreachableSites() {
        return sitesCoveredBy(unreachablePeers());
    }

    /** Returns the unreachable peers whose replacement already runs. */
    List<ServerName> replacedPeers() {
        return unreachablePeers().stream()
                .filter(server -> !context.reachableReplacements(server).isEmpty())
                .toList();
    }

    boolean hasMetaLeader() {
        return context.metaLeader() != null;
    }

    /** Returns whether the meta group spans connected clusters and has no quorum. */
    boolean lacksSharedQuorum() {
        return context.sharesMetaGroup() && !context.hasQuorum();
    }

    /** Returns whether there is a meta group, and it has no leader. */
    boolean lacksMetaLeader() {
        return !hasMetaLeader()
                && context.cluster().hasMetaGroup()
                && !context.snapshot().hasNoMetaGroup();
    }

    /** Returns the declared servers that a recovery has removed; none if they seem to be renamed instead. */
    List<ServerName> removedServers() {
        return isRenameSuspected() ? List.of() : missingPeers.removedServers();
    }

    /** Returns the declared servers that neither run nor are peers, whatever the reason; none during a rename. */
    List<ServerName> absentServers() {
        return isRenameSuspected() ? List.of() : context.absentServers();
    }

    private boolean isRenameSuspected() {
        return missingPeers.findRenameEvidence().isPresent();
    }

    /** Returns the servers that started less than a minute ago and are no peers: they are joining, or were removed. */
    List<ServerName> justStartedServers() {
        return missingPeers.removedServers().stream()
                .filter(server -> !isPeer(server))
                .filter(server -> context.snapshot()
                        .server(server)
                        .filter(ServerState::hasJustStarted)
                        .isPresent())
                .toList();
    }

    /** Returns whether a lowered quorum or an arbiter is left from a temporary failover. A drain keeps its arbiters. */
    boolean isTemporaryFailoverActive() {
        return context.isRescueActive()
                || (!context.runningArbiters().isEmpty() && drainedServers().isEmpty());
    }

    List<ServerName> drainedServers() {
        return context.snapshot().drainedServers(context.cluster());
    }

    /**
     * Returns the version that all servers should run and some do not: the declared one if it is an upgrade, otherwise
     * the newest that runs, which completes an interrupted upgrade.
     */
    Optional<ServerVersion> pendingUpgrade() {
        List<ServerVersion> running = context.runningVersions();
        if (running.isEmpty()) {
            return Optional.empty(); // all servers lack the JetStream that the topology gives them
        }
        ServerVersion declared = context.cluster().version();
        ServerVersion newest = running.get(running.size() - 1);
        ServerVersion target = declared != null && Upgrades.isUpgrade(newest, declared) ? declared : newest;
        return running.equals(List.of(target)) ? Optional.empty() : Optional.of(target);
    }

    /** Returns the same for callers that need no other part of the diagnosis. */
    public static Optional<ServerVersion> findPendingUpgrade(PlanInput input) {
        return new ClusterDiagnosis(new PlanningContext(input.withRunningReplacements(), null)).pendingUpgrade();
    }

    /** Returns whether work may be left after a change of the whole topology: an upgrade, or the removal of stale peers. */
    public static boolean needsMoreThanChange(PlanInput input) {
        var diagnosis = new ClusterDiagnosis(new PlanningContext(input.withRunningReplacements(), null));
        PlanningContext context = diagnosis.context;
        return diagnosis.pendingUpgrade().isPresent()
                || (!context.sharesMetaGroup()
                        && !context.declaredVoters().containsAll(context.unreachableMembersOutsideSite()));
    }

    /** Returns the sites whose servers are all among the given ones. */
    List<SiteName> sitesCoveredBy(Collection<ServerName> servers) {
        return context.topology().sites().stream()
                .filter(site ->
                        !context.declaredVoters(site).isEmpty() && servers.containsAll(context.declaredVoters(site)))
                .map(Site::name)
                .toList();
    }

    /** A snapshot without a meta leader may not list the peers; every server then counts as one. */
    private boolean isPeer(ServerName server) {
        return context.snapshot().meta().mayHaveMember(server);
    }

    /** Lists everything that is not as it should be. It is empty for a healthy cluster. */
    public List<DiagnosticFinding> findings() {
        var findings = new ArrayList<DiagnosticFinding>();
        addIfAny(
                findings,
                Kind.UNMET_PRECONDITIONS,
                unmetPreconditions.stream().map(Refusal::reason).toList());
        addIfAny(findings, Kind.STALE_STREAM_LEADERS, streamsWithStaleLeader());
        addIfAny(findings, Kind.DAMAGED_STREAMS, damagedStreams());
        addIfAny(findings, Kind.STOPPED_REPLICAS, serversWithStoppedReplicas());
        addIfAny(findings, Kind.UNREACHABLE_PEERS, unreachablePeers());
        addIfAny(findings, Kind.UNREACHABLE_SITES, unreachableSites());
        addIfAny(findings, Kind.REPLACED_PEERS, replacedPeers());
        if (lacksSharedQuorum()) {
            findings.add(new DiagnosticFinding(Kind.CONNECTED_CLUSTERS_UNREACHABLE, List.of()));
        }
        if (lacksMetaLeader()) {
            findings.add(new DiagnosticFinding(Kind.NO_META_LEADER, List.of()));
        }
        addIfAny(findings, Kind.STREAMS_LACKING_PEERS, streamsLackingPeers());
        addIfAny(findings, Kind.STREAMS_WITHOUT_QUORUM, streamsWithoutQuorum());
        addIfAny(findings, Kind.UNDECLARED_SERVERS, context.census().undeclared());
        findings.addAll(missingPeers.findings());
        addIfAny(findings, Kind.JUST_STARTED_SERVERS, justStartedServers());
        addIfAny(findings, Kind.RUNNING_ARBITERS, context.runningArbiters());
        if (context.isRescueActive()) {
            findings.add(new DiagnosticFinding(Kind.RESCUE_ACTIVE, List.of()));
        }
        addIfAny(findings, Kind.DRAINED_SERVERS, drainedServers());
        addIfAny(findings, Kind.PENDING_UPGRADE, pendingUpgrade().stream().toList());
        return findings;
    }

    private static void addIfAny(List<DiagnosticFinding> findings, Kind kind, Collection<?> subjects) {
        if (!subjects.isEmpty()) {
            findings.add(new DiagnosticFinding(
                    kind, subjects.stream().map(Object::toString).toList()));
        }
    }
}
