package io.stretchc.cluster.snapshot;

import io.stretchc.cluster.snapshot.ComparedReplicas.Difference;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.Quorum;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A stream whose reachable replicas are known to differ. Each replica is complete, damaged or unknown; {@link ReplicaVote}
 * decides that. A damaged one lacks messages, has missed deletions, or both.
 *
 * @param completeServers the only servers from which the stream may be copied; empty if there is none, or none yet
 * @param damaged the servers whose replica differs from a complete one, sorted; never empty
 */
public record ReplicaDamage(
        StreamState stream,
        ComparedReplicas comparison,
        List<ServerName> completeServers,
        List<ServerName> damaged,
        Basis basis) {
    /** Why the complete replicas count as such. */
    public enum Basis {
        PROOF("the others cannot be right"),
        RESTARTS("only the others can have changed at a restart, or begun incomplete"),
        SETTINGS("the others have gaps, although the stream now allows no deletions"),
        MAJORITY("they are the majority, which is no proof"),
        EACH_MESSAGE("a majority agrees with it on each message, which is no proof"),
        ORIGINAL("the others are on stand-ins"),
        CONSUMERS("the others lack messages that no consumer has received"),
        LEADER("clients read it, and nothing shows which is right"),
        SIZE("it has the most messages, and nothing shows which is right"),
        NONE("");

        private final String reason;

        Basis(String reason) {
            this.reason = reason;
        }
    }

    /** Returns the damage of a stream; empty if it has none, or if that is unknown. */
    public static Optional<ReplicaDamage> find(ClusterSnapshot snapshot, StreamState stream) {
        return from(snapshot, stream, ComparedReplicas.of(snapshot, stream).orElse(ComparedReplicas.MATCHING));
    }

    /**
     * A leader that is {@linkplain #ofLeaderBehind behind a follower} is another kind of fault. So are acknowledged messages
     * that a replica has yet to remove, as long as nothing else differs.
     */
    public static Optional<ReplicaDamage> from(
            ClusterSnapshot snapshot, StreamState stream, ComparedReplicas comparison) {
        boolean differs = comparison.differences().stream().anyMatch(difference -> !difference.acknowledged())
                || !stream.findRenumberedServers().isEmpty();
        return differs && stream.findReplicaAheadOfLeader().isEmpty()
                ? Optional.of(new ReplicaVote(snapshot, stream, comparison).decide())
                : Optional.empty();
    }

    /** Returns the damage of a stream in which some replicas keep acknowledged messages. */
    public static Optional<ReplicaDamage> ofAcknowledgedMessages(ClusterSnapshot snapshot, StreamState stream) {
        return ComparedReplicas.of(snapshot, stream)
                .filter(comparison ->
                        !comparison.serversWithAcknowledgedMessages().isEmpty())
                .filter(comparison -> stream.findReplicaAheadOfLeader().isEmpty())
                .map(comparison -> new ReplicaVote(snapshot, stream, comparison).decide());
    }

    /** Returns the damage of a stream whose leader lacks the last messages of a follower. */
    public static Optional<ReplicaDamage> ofLeaderBehind(StreamState stream) {
        return stream.findReplicaAheadOfLeader().map(ahead -> {
            ServerName leader = Objects.requireNonNull(stream.live().leader());
            var difference = new Difference(
                    leader, ahead.server(), /* acknowledged= */ false, /* truncated= */ true, /* bySize= */ false);
            return new ReplicaDamage(
                    stream,
                    new ComparedReplicas(List.of(difference), List.of()),
                    List.of(ahead.server()),
                    List.of(leader),
                    Basis.PROOF);
        });
    }

    /** Returns the peers whose replica could not be compared, as while it catches up. */
    public List<ServerName> unknownServers() {
        return stream.live().replicas().stream()
                .map(Replica::server)
                .filter(server -> stream.hasMember(server) && !isComplete(server) && !damaged.contains(server))
                .toList();
    }

    /** Returns whether no replica counts as complete until an unknown one has caught up. */
    public boolean isUndecided() {
        return completeServers.isEmpty() && !unknownServers().isEmpty();
    }

    public boolean isComplete(ServerName server) {
        return completeServers.contains(server);
    }

    /** Returns whether the stream has no leader that is known to be complete. New replicas are copied from the leader. */
    public boolean lacksCompleteLeader() {
        ServerName leader = stream.live().leader();
        return leader == null || !isComplete(leader);
    }

    /**
     * Returns whether the leader is not complete, or counts as such only because the gaps of a quorum were not listed. A repair
     * may keep such a leader with approval, but nothing may rely on its messages.
     */
    public boolean hasDoubtfulLeader() {
        if (lacksCompleteLeader()) {
            return true;
        }
        long gapsOfLeader =
                stream.replicaOn(stream.live().leader()).orElseThrow().countGaps();
        long opponents = replicasOn(damaged)
                .filter(replica -> replica.countGaps() > gapsOfLeader)
                .count();
        return basis == Basis.LEADER
                && !comparison.gapsListed()
                && !stream.config().hasInterestRetention()
                && Quorum.isReached(opponents, stream.members().size());
    }

    /** Returns the damaged servers that lack messages which a complete replica has. */
    public List<ServerName> lackingServers() {
        List<ServerName> renumbered = stream.findRenumberedServers();
        return damaged.stream()
                .filter(server -> renumbered.contains(server)
                        || completeServers.stream().anyMatch(complete -> comparison.lacks(server, complete)))
                .toList();
    }

    /** Returns the damaged servers that have messages which a complete replica has removed. */
    public List<ServerName> staleServers() {
        return damaged.stream()
                .filter(server -> completeServers.stream().anyMatch(complete -> comparison.lacks(complete, server)))
                .toList();
    }

    /**
     * Returns whether a restart of these servers could make a damaged replica the leader, or hide which one is damaged. Only
     * a replica that merely lacks messages can restart, and only while no other is stale.
     */
    public boolean forbidsRestartOf(List<ServerName> servers) {
        return servers.stream()
                .filter(stream::hasMember)
                .anyMatch(
                        server -> !staleServers().isEmpty() || !lackingServers().contains(server));
    }

    /** Says how the replicas differ and what each has, in a sentence. */
    public String describe() {
        List<ServerName> lacking = lackingServers();
        List<ServerName> stale = staleServers();
        var clauses = new ArrayList<String>();
        if (!lacking.isEmpty()) {
            clauses.add(Messages.format("%s [lacks|lack] messages that another replica has", lacking));
        }
        if (!stale.isEmpty()) {
            clauses.add(Messages.format("%s [has|have] messages that another replica has removed or lost", stale));
        }
        return (clauses.isEmpty() ? "The replicas differ" : String.join(", and ", clauses)) + ": "
                + stream.describeReplicas() + "." + describeSizes();
    }

    /** Returns a further sentence if the counts do not show the difference. */
    private String describeSizes() {
        List<Replica> replicas = stream.live().replicas();
        if (replicas.stream()
                .noneMatch(one ->
                        replicas.stream().anyMatch(other -> ReplicaReadings.haveOtherGaps(stream, one, other)))) {
            boolean hasLookAlikes = replicas.stream()
                    .anyMatch(one -> replicas.stream()
                            .anyMatch(other ->
                                    one.hasSameCounts(other) && comparison.lacks(one.server(), other.server())));
            return hasLookAlikes && comparison.gapsListed()
                    ? " Equal counts have their gaps at different sequences."
                    : "";
        }
        return replicas.stream()
                .map(replica -> Messages.format("%s bytes on `%s`", replica.bytes(), replica.server()))
                .collect(Collectors.joining(", ", " Equal counts have different sizes: ", "."));
    }

    /** Says why the complete replicas count as such, in a sentence. There must be some. */
    public String explainChoice() {
        return Messages.format("%s [counts|count] as complete, because %s.", completeServers, basis.reason);
    }

    /** Returns the most messages that the other replicas can have and one of these servers lacks. */
    public long countAtRiskIfOnlyOneRemainsOf(List<ServerName> servers) {
        return replicasOn(servers)
                .mapToLong(kept -> countPossiblyMissing(kept, othersOf(kept)))
                .max()
                .orElse(0);
    }

    /** Returns the servers that a repair discards, and that may have messages which a complete replica lacks. */
    public List<ServerName> serversToSave() {
        return countAtRiskIfOnlyOneRemainsOf(completeServers) == 0
                ? List.of()
                : Stream.concat(damaged.stream(), unknownServers().stream()).toList();
    }

    /** Returns the complete servers if they only have equally many gaps, so that each may have messages of its own. */
    public List<ServerName> completeServersWithUnlistedGaps() {
        boolean hasGaps = replicasOn(completeServers).anyMatch(replica -> replica.countGaps() > 0);
        return hasGaps && completeServers.size() > 1 && !comparison.gapsListed() ? completeServers : List.of();
    }

    /**
     * Returns the most messages that clients may have deleted, and that the stream has once only one of these servers remains.
     * That is 0 if a complete majority is kept, and either has the leader or has never restarted.
     */
    public long countPossiblyRestoredBy(List<ServerName> servers) {
        boolean isEstablished = completeServers.containsAll(servers)
                && Quorum.isReached(completeServers.size(), stream.members().size())
                && (!lacksCompleteLeader() || basis == Basis.RESTARTS);
        if (isEstablished) {
            return 0;
        }
        return replicasOn(servers)
                .flatMapToLong(kept -> othersOf(kept).stream()
                        .filter(other -> mayHaveDeleted(other.server(), kept.server()))
                        .mapToLong(other -> countPossiblyMissing(other, List.of(kept))))
                .max()
                .orElse(0);
    }

    /** The gaps of a leader count even where no difference shows, because clients read them. */
    private boolean mayHaveDeleted(ServerName server, ServerName holder) {
        boolean isDamagedLeader = server.equals(stream.live().leader()) && !isComplete(server);
        boolean isLossProven =
                comparison.isTruncated(server) || stream.findRenumberedServers().contains(server);
        return !isLossProven && (isDamagedLeader || comparison.lacks(server, holder));
    }

    /**
     * Returns how many messages a server lacks at least, of those that one other replica has. Unlike the upper bound, this
     * does not grow while clients publish or overwrite keys.
     */
    public long countKnownMissingOn(ServerName server) {
        return stream.replicaOn(server).stream()
                .flatMapToLong(own -> othersOf(own).stream().mapToLong(other -> countKnownMissing(own, other)))
                .max()
                .orElse(0);
    }

    /** Returns how many messages a server has at least, of those that one other replica may have deleted. */
    public long countKnownRestoredBy(ServerName server) {
        return stream.replicaOn(server).stream()
                .flatMapToLong(own -> othersOf(own).stream()
                        .filter(other -> mayHaveDeleted(other.server(), server))
                        .mapToLong(other -> countKnownMissing(other, own)))
                .max()
                .orElse(0);
    }

    /** Messages that one of the two has yet to store make only one of these differences larger. */
    private long countKnownMissing(Replica lacking, Replica holder) {
        if (!comparison.lacksNeeded(lacking.server(), holder.server())) {
            return 0;
        }
        long fewer = holder.messages() - lacking.messages();
        long moreRemoved = lacking.countRemoved() - holder.countRemoved();
        return Math.max(1, comparison.isTruncated(lacking.server()) ? fewer : Math.min(fewer, moreRemoved));
    }

    /** No server reports where the gaps of a follower are, so each gap of this replica can hide a message of another. */
    private long countPossiblyMissing(Replica own, List<Replica> others) {
        List<ServerName> unknown = unknownServers();
        long earliestStart = others.stream()
                .filter(other -> comparison.lacksNeeded(own.server(), other.server())
                        || unknown.contains(other.server())
                        || unknown.contains(own.server()))
                .mapToLong(Replica::startSequence)
                .reduce(own.startSequence(), Math::min);
        long latestEnd = others.stream()
                .filter(other -> comparison.isTruncated(own.server()))
                .mapToLong(Replica::lastSequence)
                .reduce(own.lastSequence(), Math::max);
        long absent = (own.startSequence() - earliestStart) + own.countGaps() + (latestEnd - own.lastSequence());
        return Math.min(absent, others.stream().mapToLong(Replica::messages).sum());
    }

    private Stream<Replica> replicasOn(List<ServerName> servers) {
        return stream.live().replicas().stream().filter(replica -> servers.contains(replica.server()));
    }

    private List<Replica> othersOf(Replica own) {
        return stream.live().replicas().stream()
                .filter(replica -> !replica.server().equals(own.server()))
                .toList();
    }
}
