package io.stretchc.recovery.plan.builder;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConnectedStream;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.warning.ObservationWarning;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reports what a plan means for the streams that may belong to other clusters of a super-cluster. */
public final class ConnectedClusterLosses {

    private final PlanningContext context;
    private final Plan plan;
    private final PlanFindings findings = new PlanFindings();
    private final List<ServerName> peersInScope;
    private final List<String> unobservedPeers;

    private ConnectedClusterLosses(PlanningContext context, Plan plan) {
        this.context = context;
        this.plan = plan;
        peersInScope = context.connectedClusters().peersInFailureScope();
        unobservedPeers = context.connectedClusters().unobservedPeers().stream()
                .map(Member::label)
                .toList();
    }

    /** Adds the data at risk and the warnings to a plan of a cluster that shares its meta group. */
    public static PlanResult addTo(PlanResult result, PlanningContext context) {
        if (!context.sharesMetaGroup() || !(result instanceof PlanResult.Planned planned)) {
            return result;
        }
        var losses = new ConnectedClusterLosses(context, planned.plan());
        losses.report();
        var completed = new PlanResult.Planned(losses.completePlan(), planned.warnings());
        for (PlanWarning warning : losses.findings.warnings()) {
            completed = completed.withWarning(warning);
        }
        return completed;
    }

    private Plan completePlan() {
        return new Plan(
                plan.scenario(),
                plan.cluster(),
                plan.version(),
                plan.topology(),
                plan.snapshot(),
                plan.strategy(),
                Lists.concat(findings.losses(), plan.losses()),
                plan.consumers(),
                plan.messageEffects(),
                plan.pointOfNoReturn(),
                plan.warnings(),
                plan.steps(),
                plan.accounts(),
                plan.limits(),
                plan.leftOut());
    }

    private void report() {
        Scenario scenario = plan.scenario();
        SortedSet<StreamId> streams = findStreamsWithoutReplica();
        if (scenario.recovers() || removesUnreachablePeer()) {
            reportPermanentLoss(streams);
        } else if (scenario instanceof Scenario.Bridge && !peersInScope.isEmpty()) {
            findings.addLoss(
                    LossEntry.withoutSurvivor(LossEntry.UNLISTED_STREAMS, 0, Messages.format("""
                    Streams that only %s [stores|store] are unavailable until [it rejoins|they rejoin]. This topology
                    cannot list them all.""", peersInScope)));
        } else if (!streams.isEmpty() && !unobservedPeers.isEmpty()) {
            findings.warn(
                    new ObservationWarning.StreamsMayBeInUnreachableCluster(List.copyOf(streams), unobservedPeers));
        }
    }

    private boolean removesUnreachablePeer() {
        return plan.steps().stream()
                .flatMap(step -> Stream.ofNullable(step.action().removedMetaPeer()))
                .anyMatch(peer -> context.snapshot().servers().stream()
                        .noneMatch(server -> server.peer().equals(peer.id())));
    }

    private void reportPermanentLoss(SortedSet<StreamId> streams) {
        if (!unobservedPeers.isEmpty()) {
            streams.forEach(stream -> findings.addLoss(
                    LossEntry.withUnknownLocation(stream, unobservedPeers, Messages.format("""
                    Do not delete or restore the stream: it may be intact on %s, which [is|are] only unreachable. If
                    only the lost servers had it, all messages are lost.""", unobservedPeers))));
        } else if (!peersInScope.isEmpty()) {
            streams.forEach(stream -> findings.addLoss(LossEntry.withoutSurvivor(stream, 0, """
                    All messages are lost unless a mirror or a backup has them: no replica survives. This plan restores \
                    no writes to a stream of another cluster. It stays offline, and keeps its name and subjects until \
                    it is deleted.""")));
        }
        if (!peersInScope.isEmpty()) {
            findings.addLoss(
                    LossEntry.withoutSurvivor(LossEntry.UNLISTED_STREAMS, 0, Messages.format("""
                    Every stream and consumer that only %s [stores|store] is lost. This topology cannot list them all.
                    A removed server that starts again deletes its replicas, so keep [it|them] stopped.""", peersInScope)));
            findings.warn(new ObservationWarning.ConnectedClusterFailover());
        }
    }

    /** Without a meta leader, only copying streams and an earlier snapshot name the streams of a cluster that is down. */
    private SortedSet<StreamId> findStreamsWithoutReplica() {
        var streams = new TreeSet<StreamId>();
        context.snapshot().connectedStreams().stream()
                .filter(stream -> !stream.hasReachableReplica())
                .forEach(stream -> streams.add(idOf(stream)));
        if (mayAffectUnlistedStreams()) {
            context.declaredStreams()
                    .findPossiblyLost(context.snapshot())
                    .forEach(spec -> streams.add(StreamId.of(spec)));
        }
        if (!context.hasMetaLeader() && !peersInScope.isEmpty()) {
            Stream.concat(
                            context.snapshot().streams().stream().flatMap(ConnectedClusterLosses::originsOf),
                            findEarlierStreamsInScope())
                    .filter(id -> !context.snapshot().knowsStream(id.account(), id.name()))
                    .forEach(streams::add);
        }
        plan.losses().forEach(loss -> streams.remove(loss.id()));
        return streams;
    }

    /** A change of the topology creates such a stream, which the meta leader rejects if it exists. */
    private boolean mayAffectUnlistedStreams() {
        return !(plan.scenario() instanceof Scenario.Converge);
    }

    private static Stream<StreamId> originsOf(StreamState stream) {
        return stream.live().origins().stream()
                .filter(origin -> !stream.config().parsed().isExternalOrigin(origin.name()))
                .map(origin -> new StreamId(stream.account(), origin.name()));
    }

    private Stream<StreamId> findEarlierStreamsInScope() {
        List<String> peerIds = peersInScope.stream().map(ServerName::peerId).toList();
        return Stream.ofNullable(context.input().earlierSnapshot())
                .map(ClusterSnapshot::connectedStreams)
                .flatMap(List::stream)
                .filter(stream -> stream.hasReachableReplica() && peerIds.containsAll(stream.peers()))
                .map(ConnectedClusterLosses::idOf);
    }

    private static StreamId idOf(ConnectedStream stream) {
        return new StreamId(stream.account(), stream.name());
    }
}
