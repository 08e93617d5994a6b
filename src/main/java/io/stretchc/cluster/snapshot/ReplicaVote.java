package io.stretchc.cluster.snapshot;

import io.stretchc.cluster.snapshot.ComparedReplicas.Difference;
import io.stretchc.cluster.snapshot.ReplicaDamage.Basis;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.release.Quorum;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of the differing replicas of a stream are complete. A message that only some replicas have was either lost
 * by the others, or deleted by a client while these missed the deletion. No server reports which, so more messages count
 * for nothing by themselves.
 *
 * <p>Replicas that agree form a side. The first of these that tells the sides apart decides:
 *
 * <ol>
 *   <li><b>Proof.</b> No deletion lowers the last sequence, and no consumer needs a message below all ack floors.
 *   <li><b>Restarts.</b> A server skips deletions when it stops, and finds files missing when it starts. One that has run
 *       since before the oldest message has done neither.
 *   <li><b>Settings.</b> The gaps of a stream that allows no deletions are losses, unless a quorum has them: they can be
 *       older than that setting.
 *   <li><b>Majority.</b> Replicas that can have been incomplete from their creation do not vote for an absence. Nor do
 *       several followers agree on one just because they have equally many gaps. Among sides of one size, each message has its own vote.
 *   <li><b>Consumers.</b> Acknowledgements and purges move the consumers of an interest stream, so a replica that starts
 *       beyond all of them has lost its first messages, unless a client may have deleted them.
 *   <li><b>Leader.</b> What clients read stays as it is.
 * </ol>
 */
final class ReplicaVote {
    private final ClusterSnapshot snapshot;
    private final StreamState stream;
    private final ComparedReplicas comparison;
    private final Set<ServerName> disproved = new TreeSet<>();

    /** The differences between replicas that are not disproved. */
    private final List<Difference> disputes;

    ReplicaVote(ClusterSnapshot snapshot, StreamState stream, ComparedReplicas comparison) {
        this.snapshot = snapshot;
        this.stream = stream;
        this.comparison = comparison;
        disproved.addAll(stream.findRenumberedServers());
        disproved.addAll(comparison.serversWithAcknowledgedMessages());
        comparison.differences().stream()
                .filter(Difference::truncated)
                .forEach(difference -> disproved.add(difference.lacking()));
        disputes = comparison.differences().stream()
                .filter(difference ->
                        !disproved.contains(difference.lacking()) && !disproved.contains(difference.holder()))
                .toList();
    }

    ReplicaDamage decide() {
        List<Side> sides = findSides();
        sides.sort(Comparator.comparing((Side side) -> isSuspect(side, sides))
                .thenComparing(this::hasForbiddenGaps)
                .thenComparing(this::countVotes, Comparator.reverseOrder())
                .thenComparing(side -> !isBackedByMajority(side))
                .thenComparing(this::lacksUndelivered)
                .thenComparing(side -> !side.has(stream.live().leader()))
                .thenComparing(this::countMessages, Comparator.reverseOrder()));
        if (sides.isEmpty()) {
            return conclude(List.of(), disproved.stream(), Basis.NONE);
        }
        Side winner = sides.get(0);
        Basis basis = findBasis(winner, sides);
        if (mayUnknownReplicasOverturn(winner, basis, sides)) {
            Stream<ServerName> disputed = sides.stream().flatMap(side -> side.servers().stream());
            return conclude(List.of(), Stream.concat(disproved.stream(), disputed), Basis.NONE);
        }
        Stream<ServerName> contradicting = members().filter(server -> contradicts(server, winner));
        return conclude(winner.servers(), Stream.concat(disproved.stream(), contradicting), basis);
    }

    private ReplicaDamage conclude(List<ServerName> complete, Stream<ServerName> damaged, Basis basis) {
        return new ReplicaDamage(
                stream, comparison, complete, damaged.distinct().sorted().toList(), basis);
    }

    /** Replicas that differ from the same others in the same way. */
    private record Side(List<ServerName> servers, Position position) {
        boolean has(@Nullable ServerName server) {
            return server != null && servers.contains(server);
        }

        boolean lacksMessagesOf(Side other) {
            return position.holders().stream().anyMatch(other::has);
        }
    }

    /**
     * How a replica differs from the others.
     *
     * @param holders those that have messages which it lacks
     * @param lacking those that lack messages which it has
     */
    private record Position(Set<ServerName> holders, Set<ServerName> lacking) {
        boolean isNeutral() {
            return holders.isEmpty() && lacking.isEmpty();
        }
    }

    /** A replica that differs from neither party of a dispute was not read well enough to belong to one. */
    private List<Side> findSides() {
        var serversByPosition = new LinkedHashMap<Position, List<ServerName>>();
        members()
                .filter(server -> !disproved.contains(server) && comparison.includes(stream, server))
                .forEach(server -> serversByPosition
                        .computeIfAbsent(positionOf(server), position -> new ArrayList<>())
                        .add(server));
        return serversByPosition.entrySet().stream()
                .filter(entry -> disputes.isEmpty() || !entry.getKey().isNeutral())
                .map(entry -> new Side(List.copyOf(entry.getValue()), entry.getKey()))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private Position positionOf(ServerName server) {
        return new Position(
                disputes.stream()
                        .filter(dispute -> dispute.lacking().equals(server))
                        .map(Difference::holder)
                        .collect(Collectors.toSet()),
                disputes.stream()
                        .filter(dispute -> dispute.holder().equals(server))
                        .map(Difference::lacking)
                        .collect(Collectors.toSet()));
    }

    private static boolean contradicts(ServerName server, Side side) {
        return side.position().holders().contains(server)
                || side.position().lacking().contains(server);
    }

    private Stream<ServerName> members() {
        return stream.live().replicas().stream().map(Replica::server).filter(stream::hasMember);
    }

    private Basis findBasis(Side winner, List<Side> sides) {
        if (disputes.isEmpty()) {
            return Basis.PROOF;
        }
        List<Side> rivals = sides.subList(1, sides.size());
        if (!rivals.isEmpty()
                && !isSuspect(winner, sides)
                && rivals.stream().allMatch(side -> isSuspect(side, sides))) {
            return Basis.RESTARTS;
        }
        if (rivals.stream().allMatch(side -> countVotes(side) < countVotes(winner))) {
            if (winner.has(stream.live().leader())
                    && rivals.stream()
                            .anyMatch(side -> isQuorum(side) && mayOnlyLookAlike(side) && countVotes(side) > 0)) {
                return Basis.LEADER;
            }
            return winner.servers().size() > 1 ? Basis.MAJORITY : Basis.ORIGINAL;
        }
        if (!hasForbiddenGaps(winner) && rivals.stream().allMatch(this::hasForbiddenGaps)) {
            return Basis.SETTINGS;
        }
        if (isBackedByMajority(winner)) {
            return Basis.EACH_MESSAGE;
        }
        if (!lacksUndelivered(winner)
                && rivals.stream().allMatch(side -> countVotes(side) < countVotes(winner) || lacksUndelivered(side))) {
            return Basis.CONSUMERS;
        }
        return winner.has(stream.live().leader()) ? Basis.LEADER : Basis.SIZE;
    }

    /** Keeping a leader that lacks nothing is safe whatever the others have: it changes nothing, and discards nothing. */
    private boolean mayUnknownReplicasOverturn(Side winner, Basis basis, List<Side> sides) {
        boolean hasUnknown = members()
                .anyMatch(
                        server -> !disproved.contains(server) && sides.stream().noneMatch(side -> side.has(server)));
        boolean isHarmless = winner.has(stream.live().leader())
                && winner.position().holders().isEmpty();
        return hasUnknown && basis != Basis.PROOF && !isHarmless && !isQuorum(winner);
    }

    private boolean isQuorum(Side side) {
        return Quorum.isReached(side.servers().size(), stream.members().size());
    }

    /** Returns whether a dispute with another side can only have been caused by this one. */
    private boolean isSuspect(Side side, List<Side> sides) {
        return sides.stream()
                .anyMatch(other -> (side.lacksMessagesOf(other) && mayHaveLost(side) && !mayHaveKept(other))
                        || (other.lacksMessagesOf(side) && mayHaveKept(side) && !mayHaveLost(other)));
    }

    /** A new replica of an interest stream discards what it replays before its server has the consumers (2.12.15, 2.15.4). */
    private boolean mayHaveLost(Side side) {
        return stream.config().hasInterestRetention()
                || side.servers().stream().allMatch(server -> mayHaveRestarted(server) || isStandIn(server));
    }

    /**
     * Each replica of a work queue removes acknowledged messages by itself, and so can miss that at any time. A replica in
     * memory keeps nothing across a restart.
     */
    private boolean mayHaveKept(Side side) {
        boolean mayBeAcknowledged = !stream.config().hasLimitsRetention() && !hasInterest();
        return mayBeAcknowledged
                || (!stream.config().isMemoryStorage()
                        && side.servers().stream().allMatch(this::mayHaveRestarted));
    }

    /** The disputed messages may then be unconsumed, because those below all ack floors are no dispute. */
    private boolean hasInterest() {
        return stream.config().hasInterestRetention() && !stream.consumers().isEmpty();
    }

    /**
     * Returns whether a side starts beyond all consumers, and lacks more messages than they can have acknowledged. A server
     * that has missed a purge has not moved its replicas of the consumers either, so what it reports of them is no evidence.
     */
    private boolean lacksUndelivered(Side side) {
        boolean arePositionsKnown = stream.consumers().stream()
                .map(ConsumerState::live)
                .allMatch(position ->
                        position != null && !side.position().holders().contains(position.leader()));
        if (!hasInterest() || !arePositionsKnown || mayHaveAppliedDeletions(side)) {
            return false;
        }
        long delivered = stream.consumers().stream()
                .flatMap(consumer -> Stream.ofNullable(consumer.live()))
                .mapToLong(position -> Math.max(position.ackFloor(), position.delivered()))
                .max()
                .orElseThrow();
        Replica own = stream.replicaOn(side.servers().get(0)).orElseThrow();
        return side.position().holders().stream()
                .flatMap(server -> stream.replicaOn(server).stream())
                .anyMatch(holder -> own.startSequence() > Math.max(delivered + 1, holder.startSequence())
                        && holder.messages() - own.messages() > Math.max(0, delivered + 1 - holder.startSequence()));
    }

    /** Deleting single messages moves no consumer, so a leader with a quorum may be right against restarted servers. */
    private boolean mayHaveAppliedDeletions(Side side) {
        return side.has(stream.live().leader())
                && isQuorum(side)
                && side.position().holders().stream().allMatch(this::mayHaveRestarted)
                && !stream.config().parsed().deniesDelete();
    }

    private boolean mayHaveRestarted(ServerName server) {
        Optional<Instant> started = snapshot.server(server).flatMap(ServerState::startTime);
        return started.flatMap(start -> findOldestMessageTime().map(start::isAfter))
                .orElse(true);
    }

    private Optional<Instant> findOldestMessageTime() {
        List<Replica> filled = stream.live().replicas().stream()
                .filter(replica -> replica.messages() > 0)
                .toList();
        return filled.stream().anyMatch(replica -> replica.firstTime() == null)
                ? Optional.empty()
                : filled.stream()
                        .flatMap(replica -> Stream.ofNullable(replica.firstTime()))
                        .min(Comparator.naturalOrder());
    }

    /**
     * Two stand-ins start empty together, so they are no evidence against a survivor. Any replica of an interest stream can
     * be new, so several that lack unconsumed messages count as one.
     */
    private long countVotes(Side side) {
        if (side.position().holders().isEmpty()) {
            return side.servers().size();
        }
        long originals =
                side.servers().stream().filter(server -> !isStandIn(server)).count();
        return hasInterest() || mayOnlyLookAlike(side) ? Math.min(1, originals) : originals;
    }

    /** The side of the leader keeps its votes, or fewer stale followers would bring deleted messages back. */
    private boolean mayOnlyLookAlike(Side side) {
        return !comparison.gapsListed() && !side.has(stream.live().leader()) && hasMoreGapsThanAHolder(side);
    }

    private boolean isBackedByMajority(Side side) {
        return comparison.backedByMajority().containsAll(side.servers());
    }

    private boolean hasForbiddenGaps(Side side) {
        return stream.config().hasLimitsRetention()
                && stream.config().parsed().forbidsGaps()
                && !isQuorum(side)
                && hasMoreGapsThanAHolder(side);
    }

    /** Otherwise the side lacks messages before its first one, where it has no choice of sequences. */
    private boolean hasMoreGapsThanAHolder(Side side) {
        long gaps = stream.replicaOn(side.servers().get(0)).orElseThrow().countGaps();
        return side.position().holders().stream()
                .flatMap(server -> stream.replicaOn(server).stream())
                .anyMatch(holder -> gaps > holder.countGaps());
    }

    /** A drained server has the same tag, and is about to lose its replicas too. */
    private boolean isStandIn(ServerName server) {
        return snapshot.server(server)
                .filter(state -> state.tags().contains(Tag.NO_STREAMS))
                .isPresent();
    }

    private long countMessages(Side side) {
        return stream.replicaOn(side.servers().get(0)).orElseThrow().messages();
    }
}
