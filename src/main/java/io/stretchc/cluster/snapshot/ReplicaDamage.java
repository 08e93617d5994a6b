package io.stretchc.cluster.snapshot;

import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/**
 * A stream of which a reachable replica is known to lack messages that another has.
 *
 * @param damaged the servers of those replicas, sorted; never empty
 */
public record ReplicaDamage(StreamState stream, List<ServerName> damaged) {

    /** Returns the damage of a stream; empty if it has none, or if that is unknown. */
    public static Optional<ReplicaDamage> find(ClusterSnapshot snapshot, StreamState stream) {
        return from(stream, ComparedReplicas.of(snapshot, stream).orElse(ComparedReplicas.MATCHING));
    }

    /** A leader that is {@linkplain StreamState#findReplicaAheadOfLeader behind a follower} is another kind of fault. */
    public static Optional<ReplicaDamage> from(StreamState stream, ComparedReplicas comparison) {
        var damaged = new TreeSet<>(comparison.incompleteServers());
        damaged.addAll(stream.findRenumberedServers());
        return damaged.isEmpty() || stream.findReplicaAheadOfLeader().isPresent()
                ? Optional.empty()
                : Optional.of(new ReplicaDamage(stream, List.copyOf(damaged)));
    }

    /** Returns the damage of a stream whose leader lacks the last messages of a follower. */
    public static Optional<ReplicaDamage> ofLeaderBehind(StreamState stream) {
        return stream.findReplicaAheadOfLeader()
                .map(ahead -> new ReplicaDamage(
                        stream, List.of(Objects.requireNonNull(stream.live().leader()))));
    }

    /**
     * Returns the servers from which the damaged replicas can be rebuilt. A single replica with gaps that the settings of
     * the stream do not explain is not among them: it is probably damaged too.
     */
    public List<ServerName> completeServers() {
        List<Replica> undamaged = findUndamaged();
        boolean isUnconfirmed = undamaged.size() == 1 && undamaged.get(0).countGaps() > 0 && !canHaveGaps();
        return isUnconfirmed
                ? List.of()
                : undamaged.stream().map(Replica::server).toList();
    }

    private List<Replica> findUndamaged() {
        return stream.live().replicas().stream()
                .filter(replica -> !damaged.contains(replica.server()))
                .filter(replica ->
                        stream.members().stream().anyMatch(member -> member.is(replica.server()) && member.keepsUp()))
                .toList();
    }

    private boolean canHaveGaps() {
        ParsedStreamConfig config = stream.config().parsed();
        return !stream.config().hasLimitsRetention()
                || config.canExpireInteriorMessages()
                || config.allowsRollups()
                || config.mirror().isPresent();
    }

    /** Returns whether the stream has no leader, or one that lacks messages. New replicas are copied from the leader. */
    public boolean lacksCompleteLeader() {
        ServerName leader = stream.live().leader();
        return leader == null || damaged.contains(leader);
    }

    /**
     * Returns how many messages the other replicas can have at most that are missing on one of the given servers. That is 0
     * only for undamaged replicas without gaps.
     */
    public long countAtRiskIfOnlyOneRemainsOf(List<ServerName> servers) {
        return stream.live().replicas().stream()
                .filter(replica -> servers.contains(replica.server()))
                .mapToLong(this::countAtRiskIfOnlyRemains)
                .max()
                .orElse(0);
    }

    private long countAtRiskIfOnlyRemains(Replica kept) {
        List<Replica> others = stream.live().replicas().stream()
                .filter(replica -> !replica.server().equals(kept.server()))
                .toList();
        long earliestStart =
                others.stream().mapToLong(Replica::startSequence).min().orElse(kept.startSequence());
        long missingAtStart = damaged.contains(kept.server()) ? Math.max(0, kept.startSequence() - earliestStart) : 0;
        long missingAtEnd = stream.findReplicaAheadOfLeader()
                .map(ahead -> ahead.lastSequence() - kept.lastSequence())
                .orElse(0L);
        return Math.min(
                kept.countGaps() + missingAtStart + missingAtEnd,
                others.stream().mapToLong(Replica::messages).sum());
    }
}
