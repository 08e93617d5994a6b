package io.stretchc.recovery.run;

import static io.stretchc.recovery.steps.Trait.PREVENTS_REJOIN;
import static io.stretchc.recovery.steps.Trait.RECREATES_STREAM;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the streams that lost all replicas, and that nats-server has created again during a plan. */
public record RecreatedStreams(Plan plan) {

    /**
     * Finds the lost streams that the removals have given too few new replicas, because their placement lacks servers
     * (2.10.27, 2.15.4). Only now can they be moved, which needs the credentials of their account.
     */
    public List<StreamId> findUnderReplicated(ClusterSnapshot snapshot) {
        if (!PlanGoal.of(plan).isPermanentFailover()) {
            return List.of();
        }
        Stream<StreamId> listed = plan.losses().stream()
                .filter(loss -> loss.impact().hasNoSurvivor())
                .map(LossEntry::id);
        return Stream.concat(listed, findUnlisted(snapshot).stream())
                .filter(plan::hasCredentialsFor)
                .flatMap(stream -> stream.in(snapshot).stream())
                .filter(stream -> !stream.live().replicas().isEmpty())
                .filter(stream ->
                        countReachablePeers(snapshot, stream) < stream.config().replicas())
                .map(StreamId::of)
                .toList();
    }

    /**
     * Finds the streams that lack peers after a failover, and that its plan does not know: no reachable server had a
     * replica. One that has messages again is left out if a successor plan has the credentials to repair it.
     */
    List<StreamId> findUnlisted(ClusterSnapshot snapshot) {
        if (!plan.allows(ApprovalLimits.Allowance.ABANDON_UNLISTED_REPLICAS)) {
            return List.of();
        }
        Set<String> accounts = plan.accountsWithoutCredentials();
        var known = new HashSet<>(plan.streamsLeftToOwners().keySet());
        plan.losses().forEach(loss -> known.add(loss.id()));
        plan.steps().forEach(step -> known.add(step.action().stream()));
        return snapshot.streams().stream()
                .filter(stream -> !known.contains(StreamId.of(stream)))
                .filter(stream -> accounts.contains(stream.account())
                        || stream.maxOverReplicas(StreamState.Replica::lastSequence) == 0)
                .filter(stream ->
                        countReachablePeers(snapshot, stream) < stream.config().replicas())
                .map(StreamId::of)
                .toList();
    }

    /** Returns the warnings of the verification about streams that nats-server has created again. */
    public List<String> describeEmpty(ClusterSnapshot snapshot) {
        return Stream.concat(describeWritable(snapshot).stream(), describeUnlisted(snapshot).stream())
                .toList();
    }

    private List<String> describeUnlisted(ClusterSnapshot snapshot) {
        List<String> unlisted = findUnlisted(snapshot).stream()
                .filter(stream -> !plan.hasCredentialsFor(stream))
                .map(plan::displayName)
                .toList();
        return unlisted.isEmpty() ? List.of() : List.of(Messages.format("""
                    Warning: %s [lacks|lack] replicas, and may be empty or reject writes. The plan could not list
                    [it|them], and has no credentials to repair [it|them]. Run `plan` again with the same `--lost`
                    for the commands that the owner must run.""", unlisted));
    }

    /**
     * Describes the streams that lost all replicas and exist again although no step recreated them. They are empty,
     * unless their site returned with its stores. This includes unlisted streams whose peers are all stand-ins now.
     */
    private List<String> describeWritable(ClusterSnapshot snapshot) {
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

    /**
     * Returns whether the stream has no leader and too few reachable peers to elect one. Having a replica is not
     * enough: a server that came back empty rejoins its streams, without messages, as soon as there is a meta leader
     * (2.10.27).
     */
    public static boolean hasLostQuorum(ClusterSnapshot snapshot, StreamState stream) {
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
}
