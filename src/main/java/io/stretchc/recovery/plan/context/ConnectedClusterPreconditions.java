package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.ConnectedStream;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.membership.ConnectedClusterAdvice;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks for what the topology of one cluster cannot do safely in a super-cluster. Each method returns no refusal if its
 * check passes. {@link PlanPreconditions} decides which checks apply.
 */
final class ConnectedClusterPreconditions {

    private static final int SMALLEST_QUORUM = 2;

    private final PlanningContext context;
    private final List<ServerName> peersInScope;

    ConnectedClusterPreconditions(PlanningContext context) {
        this.context = context;
        peersInScope = context.connectedClusters().peersInFailureScope();
    }

    /** A readmission stops the removed servers, and needs a peer of this cluster to stay connected to meanwhile. */
    List<Refusal> checkClusterWasNotRemoved() {
        List<ServerName> running =
                context.findRunning(server -> context.declaredVoters().contains(server.name()));
        boolean isRemoved = context.sharesMetaGroup()
                && context.snapshot().meta().live().leader() != null
                && context.declaredVoters().stream()
                        .noneMatch(context.snapshot().meta()::hasMember)
                && context.findRunning(server -> context.snapshot().meta().hasMember(server.name()))
                        .isEmpty();
        if (!isRemoved || NonMembers.findFailedJoins(context).containsAll(running)) {
            return List.of();
        }
        boolean mayBeJoining = context.snapshot().ownClusterServers().stream().allMatch(ServerState::hasJustStarted);
        String ifNew = mayBeJoining ? "If the cluster is new, try again in 20 s. If it was declared lost: " : "";
        return List.of(new Refusal(
                Reason.REMOVED_CLUSTER_RUNNING,
                Messages.format("""
                Cluster `%s` is running, but none of its servers is a peer of the meta group.
                Removed servers may acknowledge writes, and then delete their replicas.""", context.cluster().name()),
                ifNew + "Stop " + Messages.quoteAll(running) + " now. "
                        + ConnectedClusterAdvice.describeRejoin(context.version())));
    }

    /** The removal of their peers could let empty replicas outvote the last one, and this plan cannot move them. */
    List<Refusal> checkNoConnectedStreamNeedsRecovery() {
        Set<String> lostPeers = peersInScope.stream().map(ServerName::peerId).collect(Collectors.toSet());
        Set<String> reachablePeers =
                context.snapshot().voters().stream().map(ServerState::peer).collect(Collectors.toSet());
        List<ConnectedStream> atRisk = context.snapshot().connectedStreams().stream()
                .filter(stream -> stream.peers().stream().anyMatch(lostPeers::contains))
                .filter(stream -> stream.peers().stream().anyMatch(reachablePeers::contains))
                .filter(stream -> !Quorum.isReachedAmong(stream.peers(), reachablePeers::contains))
                .toList();
        if (atRisk.isEmpty()) {
            return List.of();
        }
        String cluster = atRisk.get(0).cluster();
        List<ConnectedStream> inCluster = atRisk.stream()
                .filter(stream -> String.valueOf(cluster).equals(stream.cluster()))
                .toList();
        List<StreamId> streams = inCluster.stream()
                .map(stream -> new StreamId(stream.account(), stream.name()))
                .toList();
        List<ServerName> servers = peersInScope.stream()
                .filter(server ->
                        inCluster.stream().anyMatch(stream -> stream.peers().contains(server.peerId())))
                .toList();
        return List.of(Refusal.ofLiteral(
                Reason.NEEDS_OTHER_TOPOLOGY, """
                This failover could discard the last replicas of %s. [It has|They have] lost quorum in cluster `%s`,
                and only the topology of that cluster can recover [it|them].

                Run %s with the topology of cluster `%s`, and apply that plan first.""", streams, cluster, SuggestedCommands.declareLost(servers), cluster));
    }

    /**
     * Up to 2.14, the empty successors of two removed peers can outvote the third. The planner protects the streams of
     * its own cluster against that, but not those whose cluster is unknown.
     */
    List<Refusal> checkNoUnseenReplicaIsOutvoted() {
        List<StreamId> streams = Stream.concat(
                        context.snapshot().connectedStreams().stream()
                                .filter(stream -> !stream.hasReachableReplica())
                                .map(stream -> new StreamId(stream.account(), stream.name())),
                        context.declaredStreams().findPossiblyLost(context.snapshot()).stream()
                                .map(StreamId::of))
                .toList();
        List<ServerName> holders =
                Lists.concat(findOutvotedPeers(this::isInTopology), findOutvotedPeers(server -> !isInTopology(server)));
        if (ServerFact.UPDATES_NEED_QUORUM.isTrueFor(context.version())
                || !context.connectedClusters().hasUnobservedPeers()
                || streams.isEmpty()
                || holders.isEmpty()) {
            return List.of();
        }
        return List.of(Refusal.of(
                Reason.LAST_REPLICA_AT_RISK,
                """
                This failover could discard the last replica of %s, which may be on %s. [It is|They are] unreachable,
                and the empty successors of the lost peers could elect a leader without [it|them].

                Start %s, then run this command again. To give up those messages instead, run %s.""",
                streams,
                holders,
                holders,
                SuggestedCommands.declareLostToo(context, holders)));
    }

    /** Returns the selected peers that are only unreachable, if the selected lost ones can be a quorum of a stream. */
    private List<ServerName> findOutvotedPeers(Predicate<ServerName> selection) {
        long lost = context.lostMembers().stream().filter(selection).count();
        return lost < SMALLEST_QUORUM
                ? List.of()
                : context.unreachableMembersOutsideSite().stream()
                        .filter(selection)
                        .toList();
    }

    private boolean isInTopology(ServerName server) {
        return context.model(server).isPresent() && !peersInScope.contains(server);
    }

    /** Stand-ins cannot be declared for servers of another topology, and would recreate their streams empty. */
    List<Refusal> checkQuorumNeedsNoStandIns() {
        if (peersInScope.isEmpty() || context.hasQuorum() || QuorumChoice.hasTemporaryFailover(context.version())) {
            return List.of();
        }
        return List.of(Refusal.ofLiteral(Reason.NEEDS_OTHER_TOPOLOGY, """
                The meta quorum cannot be restored with this topology. nats-server %s needs a server under the name of
                every unreachable peer, and %s [is|are] not in this topology. Streams that have a quorum keep working.

                Start [it|them] with the configuration from that cluster's topology, on new machines if necessary.
                Back up the stores that still exist, and start those servers first, then the others one at a time. A
                stream keeps its messages only if one of its stores does. If these servers were in this topology, use
                its previous revision instead.""", context.version(), peersInScope));
    }
}
