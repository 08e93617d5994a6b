package io.stretchc.cluster.snapshot;

import io.stretchc.cluster.snapshot.ComparedReplicas.Difference;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.language.topology.ServerName;
import io.stretchc.release.Quorum;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the sequences under which the replicas of a stream have messages. {@link ReplicaReadings} knows only how many gaps
 * each has, and so cannot tell replicas apart that lack different messages of the same size.
 *
 * <p>Replicas are listed one after the other while clients write. One lacks a message of another only if that is so in every
 * listing, since a deletion in between reaches both. Only the range that all replicas share is compared.
 */
public final class GapComparison {
    private static final long MAX_COST = 2_000_000;

    /** A server reads a whole message to deliver its headers. So many bytes take about as long as a further message. */
    private static final long BYTES_PER_MESSAGE = 1024;

    private final List<ServerName> servers;
    private final long lastSequence;
    private final List<Map<ServerName, SequenceSet>> listings;

    private GapComparison(List<ServerName> servers, long lastSequence, List<Map<ServerName, SequenceSet>> listings) {
        this.servers = servers;
        this.lastSequence = lastSequence;
        this.listings = listings;
    }

    /** Returns whether a stream has gaps that may lie elsewhere on another replica, and that were not listed. */
    public static boolean isMissing(StreamState stream) {
        ComparedReplicas comparison = stream.live().comparison();
        return (comparison == null || !comparison.gapsListed())
                && peersOf(stream).count() > 1
                && peersOf(stream).anyMatch(replica -> replica.countGaps() > 0);
    }

    /**
     * Returns whether the size and the settings of a stream allow a listing, which takes a consumer. A work queue rejects that, an interest
     * stream would keep messages for it. Each replica removes messages with a TTL at its own time.
     */
    private static boolean isSuitable(StreamState stream) {
        return stream.config().hasLimitsRetention()
                && costOf(stream) <= MAX_COST
                && !stream.config().parsed().allowsMessageTtl();
    }

    /** Returns whether a stream allows a listing, whose consumer must not take the last place from an application. */
    public static boolean isPossibleFor(ClusterSnapshot snapshot, StreamState stream, JetStreamLimits limits) {
        ServerLimits server = Optional.ofNullable(snapshot.meta().live().leader())
                .flatMap(snapshot::server)
                .map(leader -> leader.live().limits())
                .orElse(ServerLimits.NONE);
        return isSuitable(stream)
                && limits.consumerLimit(stream.account(), stream.config().parsed(), server)
                        .map(limit -> stream.consumers().size() + 1 < limit.count())
                        .orElse(true);
    }

    /** Returns the work of listing one replica, as a number of small messages. */
    public static long costOf(StreamState stream) {
        return Math.max(stream.maxOverReplicas(Replica::messages), stream.bytes() / BYTES_PER_MESSAGE);
    }

    /** Returns a comparison without a listing yet; empty if the stream needs none, or cannot be listed now. */
    public static Optional<GapComparison> begin(ClusterSnapshot snapshot, StreamState stream) {
        if (!isMissing(stream) || !isSuitable(stream) || !isSettled(stream)) {
            return Optional.empty();
        }
        return ComparedReplicas.of(snapshot, stream)
                .map(counts -> peersOf(stream)
                        .filter(replica -> counts.includes(stream, replica.server()))
                        .toList())
                .filter(current -> current.size() > 1)
                .map(current -> new GapComparison(
                        current.stream().map(Replica::server).toList(),
                        current.stream().mapToLong(Replica::lastSequence).min().orElseThrow(),
                        List.of()));
    }

    /** Returns whether matching listings would disprove the differences that the readings of a stream have shown. */
    public static boolean mayDifferInSizeOnly(StreamState stream) {
        ComparedReplicas counts = stream.live().comparison();
        return counts != null
                && !counts.differences().isEmpty()
                && counts.differences().stream().allMatch(Difference::bySize);
    }

    /** A new consumer can block a move, and one that is placed on an unreachable peer stays assigned to it. */
    private static boolean isSettled(StreamState stream) {
        return stream.live().leader() != null
                && stream.live().pendingChange() == null
                && stream.members().size() == stream.config().replicas()
                && stream.members().size() == peersOf(stream).count();
    }

    private static Stream<Replica> peersOf(StreamState stream) {
        return stream.live().replicas().stream().filter(replica -> stream.hasMember(replica.server()));
    }

    /** Returns the servers that each listing must have. */
    public List<ServerName> servers() {
        return servers;
    }

    /** Returns the last sequence that is compared. Every replica has reached it. */
    public long lastSequence() {
        return lastSequence;
    }

    public GapComparison followedBy(Map<ServerName, SequenceSet> listing) {
        return new GapComparison(
                servers,
                lastSequence,
                Stream.concat(listings.stream(), Stream.of(listing)).toList());
    }

    /** Returns whether there is a difference that no listing so far has disproved. There must be a listing. */
    public boolean differs() {
        return !findDifferences().isEmpty();
    }

    /** Returns this comparison; without the sequences, which can be many, if it has found no difference. */
    public GapComparison compact() {
        Map<ServerName, SequenceSet> alike =
                servers.stream().collect(Collectors.toMap(server -> server, server -> SequenceSet.EMPTY));
        return differs() ? this : new GapComparison(servers, lastSequence, List.of(alike));
    }

    private List<Difference> findDifferences() {
        return servers.stream()
                .flatMap(own -> servers.stream()
                        .filter(other -> !findMissing(own, other).isEmpty())
                        .map(other -> new Difference(
                                own, other, /* acknowledged= */ false, /* truncated= */ false, /* bySize= */ false)))
                .toList();
    }

    /**
     * Returns the stream with this result added to the comparison of its counts. If the listings match, replicas that seemed
     * to lack messages of each other differ only in size, as after an edit of {@code subject_transform}.
     */
    public StreamState addTo(ClusterSnapshot snapshot, StreamState stream) {
        return ComparedReplicas.of(snapshot, stream)
                .map(counts -> stream.withComparison(merge(counts)))
                .orElse(stream);
    }

    private ComparedReplicas merge(ComparedReplicas counts) {
        List<Difference> found = findDifferences();
        if (found.isEmpty()
                && counts.differences().stream()
                        .allMatch(difference -> difference.bySize()
                                && servers.contains(difference.lacking())
                                && servers.contains(difference.holder()))) {
            return new ComparedReplicas(List.of(), counts.behind()).withListedGaps();
        }
        Stream<Difference> further =
                found.stream().filter(difference -> !counts.lacks(difference.lacking(), difference.holder()));
        return new ComparedReplicas(
                Stream.concat(counts.differences().stream(), further).toList(),
                counts.behind(),
                /* gapsListed= */ true,
                servers.stream()
                        .filter(server -> isBackedByMajority(server, counts))
                        .toList());
    }

    /** The listings must also explain each of its differences in counts, which can lie outside the shared range. */
    private boolean isBackedByMajority(ServerName own, ComparedReplicas counts) {
        boolean isExplained = servers.stream()
                .allMatch(other ->
                        (!counts.lacks(own, other) || !findMissing(own, other).isEmpty())
                                && (!counts.lacks(other, own)
                                        || !findMissing(other, own).isEmpty()));
        List<SequenceSet> disputed = servers.stream()
                .flatMap(other -> Stream.of(findMissing(own, other), findMissing(other, own)))
                .toList();
        // Any sequences that several sets share include the start of one of their ranges.
        return isExplained
                && disputed.stream()
                        .flatMap(set -> set.ranges().stream())
                        .mapToLong(range -> disputed.stream()
                                .filter(set -> set.contains(range.first()))
                                .count())
                        .allMatch(opponents -> Quorum.isReached(servers.size() - (int) opponents, servers.size()));
    }

    private SequenceSet findMissing(ServerName own, ServerName holder) {
        return listings.stream()
                .map(listing -> Objects.requireNonNull(listing.get(holder))
                        .minus(Objects.requireNonNull(listing.get(own)))
                        .from(findSharedStart(listing)))
                .reduce(SequenceSet::intersect)
                .orElseThrow()
                .upTo(lastSequence);
    }

    /** Each replica removes its oldest messages at its own time. The counts show a start that differs for another reason. */
    private static long findSharedStart(Map<ServerName, SequenceSet> listing) {
        return listing.values().stream()
                .filter(sequences -> !sequences.isEmpty())
                .mapToLong(SequenceSet::first)
                .max()
                .orElse(0);
    }
}
