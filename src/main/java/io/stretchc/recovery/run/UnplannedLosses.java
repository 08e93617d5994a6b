package io.stretchc.recovery.run;

import static io.stretchc.recovery.steps.Trait.PREVENTS_REJOIN;
import static io.stretchc.recovery.steps.Trait.RECREATES_STREAM;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ConnectedClusters;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Detects lost streams that the plan does not know about. Only a meta leader lists a stream without a reachable
 * replica, and most recovery plans are created while there is no leader. Removing its servers abandons such a stream,
 * and recreates it empty if other servers match its placement (2.9.10, 2.10.27, 2.15.1). So before the first removal,
 * the plan's loss report must name every one of them, or its approval must cover those that it could not list.
 */
final class UnplannedLosses {
    private final Plan plan;
    private final ApplySession session;
    private final Set<StreamId> reported = new HashSet<>();
    private boolean checked;

    UnplannedLosses(ApplySession session) {
        this.plan = session.plan();
        this.session = session;
        plan.losses().forEach(l -> reported.add(l.id()));
    }

    /**
     * Refuses a recovery that would abandon a stream without approval. A complete check is not repeated.
     *
     * @return one sentence for each account whose streams could not be listed
     */
    List<String> check(Step removal, ClusterSnapshot snapshot) throws ApplyFailure, QueryFault, RecorderFault {
        if (checked || !plan.isFailover()) {
            return List.of();
        }
        Cluster.LostStreams withoutReplica = session.setup.cluster().findLostStreams();
        if (withoutReplica.streams().stream().anyMatch(stream -> hasMessagesIn(snapshot, StreamId.of(stream)))) {
            throw QueryFault.unreachable("A server has stopped responding while the streams were listed.");
        }
        List<String> unreported = Stream.concat(
                        withoutReplica.streams().stream(),
                        snapshot.streams().stream().filter(s -> hasLostQuorum(snapshot, s)))
                .filter(s -> !reported.contains(StreamId.of(s)) && !mayBeAbandoned(s, snapshot))
                .map(s -> StreamPath.of(s.account(), s.name()))
                .distinct()
                .sorted()
                .toList();
        checked = withoutReplica.unlistedAccounts().isEmpty();
        if (!unreported.isEmpty()) {
            throw ApplyFailure.refused(Reason.UNPLANNED_LOSS, """
                    found %s [stream|streams] with data at risk that the plan does not list

                    Too few replicas survive of %s. [This stream|These streams] could not be listed when the plan
                    was created. No server was removed, because that would discard [it|them].

                    Create a new plan. It lists this data at risk, restores backups where it finds them, and
                    continues from the current state.""", unreported.size(), unreported);
        }
        var connected = new ConnectedClusters(session.setup.topology(), snapshot);
        for (StreamState stream : withoutReplica.streams()) {
            if (connected.mayBeIntact(stream)) {
                session.note(removal, Messages.format("""
                        Warning: stream `%s` has no reachable replica. Do not delete it: it may be intact in a
                        connected cluster that is unreachable.""", StreamId.of(stream)));
            } else if (mayBeAbandoned(stream, snapshot)) {
                session.abandonedStreams.add(removal, StreamId.of(stream));
            }
        }
        return withoutReplica.unlistedAccounts();
    }

    private static boolean hasMessagesIn(ClusterSnapshot snapshot, StreamId stream) {
        return stream.in(snapshot).stream()
                .flatMap(state -> state.live().replicas().stream())
                .anyMatch(replica -> replica.lastSequence() > 0);
    }

    /**
     * The approval covers an undeclared stream of which the surviving servers have no message, unless another
     * unreachable server may have some. Until their removal, the meta leader also places new streams on the lost servers.
     */
    private boolean mayBeAbandoned(StreamState stream, ClusterSnapshot snapshot) {
        return session.abandonedStreams.isAllowed(StreamId.of(stream))
                && stream.maxOverReplicas(StreamState.Replica::lastSequence) == 0
                && session.requiredServers().stream()
                        .allMatch(server -> snapshot.server(server).isPresent());
    }

    /**
     * Returns whether the stream has no leader and too few reachable peers to elect one. Having a replica is not
     * enough: a server that came back empty rejoins its streams, without messages, as soon as there is a meta leader
     * (2.10.27).
     */
    private static boolean hasLostQuorum(ClusterSnapshot snapshot, StreamState stream) {
        return stream.live().leader() == null
                && !Quorum.isReached(
                        countReachablePeers(snapshot, stream), stream.members().size());
    }

    private static long countReachablePeers(ClusterSnapshot snapshot, StreamState stream) {
        return stream.members().stream()
                .filter(m -> snapshot.ownClusterServers().stream()
                        .anyMatch(s -> s.peer().equals(m.peer())))
                .count();
    }

    /**
     * Finds the lost streams that the removals have given too few new replicas, because their placement lacks servers
     * (2.10.27, 2.15.4). Only now can they be moved, which needs the credentials of their account.
     */
    List<StreamId> findUnderReplicatedRecreations(ClusterSnapshot snapshot) {
        if (!PlanGoal.of(plan).isPermanentFailover()) {
            return List.of();
        }
        return plan.losses().stream()
                .filter(loss -> loss.impact().hasNoSurvivor() && plan.hasCredentialsFor(loss.id()))
                .flatMap(loss -> loss.id().in(snapshot).stream())
                .filter(stream -> !stream.live().replicas().isEmpty())
                .filter(stream ->
                        countReachablePeers(snapshot, stream) < stream.config().replicas())
                .map(StreamId::of)
                .toList();
    }

    /**
     * Describes the streams that lost all replicas and exist again although no step recreated them. They are empty,
     * unless their site returned with its stores. This includes unlisted streams whose peers are all stand-ins now.
     */
    List<String> describeEmptyRecreations(ClusterSnapshot snapshot) {
        if (PlanGoal.of(plan).keepsStores()) {
            return List.of();
        }
        var withoutReplica = new HashSet<StreamId>();
        plan.losses().stream().filter(l -> l.impact().hasNoSurvivor()).forEach(l -> withoutReplica.add(l.id()));
        List<String> standIns = plan.steps().stream()
                .filter(s -> s.action().is(PREVENTS_REJOIN))
                .flatMap(s -> Stream.ofNullable(s.action().startedServer()))
                .map(ServerName::peerId)
                .toList();
        snapshot.streams().stream()
                .filter(s -> !s.members().isEmpty() && s.members().stream().allMatch(m -> standIns.contains(m.peer())))
                .forEach(s -> withoutReplica.add(StreamId.of(s)));
        plan.steps().forEach(s -> {
            StreamId stream = s.action().stream();
            if (stream != null && s.action().is(RECREATES_STREAM)) {
                withoutReplica.remove(stream);
            }
        });
        List<String> recreated = snapshot.streams().stream()
                .filter(s -> !hasLostQuorum(snapshot, s) && withoutReplica.contains(StreamId.of(s)))
                .map(s -> StreamPath.of(s.account(), s.name()))
                .toList();
        return recreated.isEmpty() ? List.of() : List.of(Messages.format("""
                    Warning: %s lost all replicas. [It exists|They exist] again and [accepts|accept] writes, but
                    the old messages are gone unless you restored them. To restore a backup, run
                    `stretchc restore-stream`.""", recreated));
    }
}
