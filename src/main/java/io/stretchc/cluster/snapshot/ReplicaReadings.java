package io.stretchc.cluster.snapshot;

import io.stretchc.cluster.snapshot.ComparedReplicas.Difference;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.language.topology.ServerName;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Consecutive readings of the replicas of one stream, and the rules that compare them while clients write.
 *
 * <p>Servers report the first sequence, the last sequence and the message count of a replica, each at another moment.
 * Healthy replicas pass through the same states, so over several readings the values of one overlap with those of any
 * other. A replica lacks messages if every one of its readings is worse than every reading of another replica. One
 * overlap disproves a difference, and {@value #CONCLUSIVE_COUNT} readings without any confirm it.
 *
 * <p>Readings do not say which sequences a replica has deleted; that takes a {@link GapComparison}. Among replicas that lack
 * equally many messages between the same first and last sequence, sizes can show that each lacks messages of the other.
 */
public final class ReplicaReadings {

    /** Together with {@link #INTERVAL}, the readings span more time than a replica that keeps up is behind. */
    public static final int CONCLUSIVE_COUNT = 8;

    /** How many readings may follow each other while {@linkplain #mayDeletionsHideDifference deletions are in the way}. */
    public static final int MAX_COUNT = 3 * CONCLUSIVE_COUNT;

    /** The least time between two readings that confirm a difference. */
    public static final Duration INTERVAL = Duration.ofMillis(200);

    /** Each server expires messages by its own clock and timer. */
    private static final Duration EXPIRY_TOLERANCE = Duration.ofMinutes(1);

    private static final double NEAR_BYTE_LIMIT_FRACTION = 0.9;

    private final ClusterSnapshot snapshot;
    private final StreamState stream;
    private final List<List<Replica>> readings;

    private ReplicaReadings(ClusterSnapshot snapshot, StreamState stream, List<List<Replica>> readings) {
        this.snapshot = snapshot;
        this.stream = stream;
        this.readings = List.copyOf(readings.subList(Math.max(0, readings.size() - CONCLUSIVE_COUNT), readings.size()));
    }

    /** Returns the one reading that a snapshot has. */
    public static ReplicaReadings of(ClusterSnapshot snapshot, StreamState stream) {
        return new ReplicaReadings(snapshot, stream, List.of(stream.live().replicas()));
    }

    /** Compares the replicas of a stream that is known not to change. */
    public static Optional<ComparedReplicas> compareIdle(ClusterSnapshot snapshot, StreamState stream) {
        return new ReplicaReadings(
                        snapshot,
                        stream,
                        Collections.nCopies(CONCLUSIVE_COUNT, stream.live().replicas()))
                .conclude();
    }

    /** Adds a later reading, which must have the replicas of all the same servers. */
    public ReplicaReadings followedBy(List<Replica> later) {
        return new ReplicaReadings(
                snapshot,
                stream,
                Stream.concat(readings.stream(), Stream.of(later)).toList());
    }

    /** Adds the reading of a later snapshot, or starts again with it if other servers have the replicas now. */
    public ReplicaReadings followedBy(ClusterSnapshot later, StreamState laterStream) {
        List<Replica> replicas = laterStream.live().replicas();
        return serversOf(replicas).equals(serversOf(stream.live().replicas()))
                ? new ReplicaReadings(later, laterStream, followedBy(replicas).readings)
                : of(later, laterStream);
    }

    private static Set<ServerName> serversOf(List<Replica> replicas) {
        return replicas.stream().map(Replica::server).collect(Collectors.toSet());
    }

    /** Returns the result of the comparison; empty if it takes more readings. */
    public Optional<ComparedReplicas> conclude() {
        List<Pair> differing = findDifferingPairs();
        if (differing.isEmpty()) {
            return Optional.of(ComparedReplicas.MATCHING);
        }
        // A stream without a leader does not change, and its replicas do not catch up.
        boolean isFrozen = stream.live().leader() == null;
        List<Pair> confirmed = differing.stream()
                .filter(pair -> isFrozen || readings.size() == CONCLUSIVE_COUNT)
                .filter(Pair::isComparable)
                .toList();
        if (confirmed.isEmpty() && !isFrozen) {
            return Optional.empty();
        }
        Stream<Pair> lookAlikes = confirmed.isEmpty()
                ? Stream.empty()
                : pairs().filter(pair -> pair.haveOtherMessages() || pair.isHiddenByExpiry(confirmed));
        List<Difference> differences = Stream.concat(confirmed.stream(), lookAlikes)
                .filter(pair -> !pair.reversed().keepsAcknowledged() || pair.isAlwaysSmaller())
                .map(pair -> new Difference(
                        pair.own.server(),
                        pair.other.server(),
                        pair.keepsAcknowledged(),
                        pair.endsEarlierAlthoughCurrent(),
                        pair.hasOtherGaps() || pair.haveOtherMessages()))
                .distinct()
                .toList();
        List<ServerName> behind = differing.stream()
                .filter(pair -> !pair.isComparable())
                .map(Pair::serverBehind)
                .filter(server ->
                        keepsUp(stream, server) && !server.equals(stream.live().leader()))
                .distinct()
                .sorted()
                .toList();
        return Optional.of(new ComparedReplicas(differences, differences.isEmpty() ? List.of() : behind));
    }

    /** Returns whether the readings so far do not rule out that the leader lacks messages. */
    public boolean mayLeaderBeIncomplete() {
        return findDifferingPairs().stream()
                .anyMatch(pair -> pair.own.server().equals(stream.live().leader()));
    }

    /** Returns the servers of which the readings so far do not rule out that they lack messages which clients need. */
    public List<ServerName> findSuspects() {
        return findDifferingPairs().stream()
                .filter(pair -> !pair.keepsAcknowledged() && !pair.reversed().keepsAcknowledged())
                .map(pair -> pair.own.server())
                .distinct()
                .toList();
    }

    /**
     * Returns whether a replica has had fewer messages in each reading, and its readings may overlap with those of another
     * only because messages were deleted meanwhile. Readings that begin after the deletion can tell.
     */
    public boolean mayDeletionsHideDifference() {
        return pairs().anyMatch(Pair::mayDeletionsHideDifference);
    }

    private List<Pair> findDifferingPairs() {
        return pairs().filter(Pair::differs).toList();
    }

    /** Returns the pairs that need a comparison. */
    private Stream<Pair> pairs() {
        List<Replica> latest = readings.get(readings.size() - 1);
        if (latest.stream()
                .allMatch(replica ->
                        replica.hasSameCounts(latest.get(0)) && !haveOtherGaps(stream, replica, latest.get(0)))) {
            return Stream.empty();
        }
        List<Series> peers = stream.live().replicas().stream()
                .filter(replica -> stream.hasMember(replica.server()))
                .map(this::seriesOf)
                .toList();
        List<Series> current =
                peers.stream().filter(peer -> keepsUp(stream, peer.server())).toList();
        // A leader whose followers all lag is not known to be complete either.
        List<Series> references = current.size() > 1 ? current : peers;
        ParsedStreamConfig config = stream.config().parsed();
        return current.stream()
                .flatMap(own -> references.stream()
                        .filter(other -> !other.server().equals(own.server()))
                        .map(other -> new Pair(own, other, config)));
    }

    /**
     * Returns whether two readings have equally many gaps in the same range, but not the same size. The size is that of the
     * uncompressed messages. Without gaps the sequences are the same. The size proves nothing if replicas rewrite
     * messages, since each applies an edit of those settings at its own time.
     */
    static boolean haveOtherGaps(StreamState stream, Replica one, Replica other) {
        return one.hasSameCounts(other)
                && one.countGaps() > 0
                && one.bytes() != other.bytes()
                && !stream.config().parsed().isRewrittenByEachReplica();
    }

    private Series seriesOf(Replica observed) {
        return new Series(
                observed,
                readings.stream()
                        .flatMap(List::stream)
                        .filter(replica -> replica.server().equals(observed.server()))
                        .toList());
    }

    /** Where acknowledgements remove messages, a server does so only as fast as its replicas of the consumers follow. */
    static boolean keepsUp(StreamState stream, ServerName server) {
        if (stream.live().leader() == null || server.equals(stream.live().leader())) {
            return true;
        }
        Stream<Member> consumerPeers = stream.consumers().stream()
                .filter(consumer -> isConsumedAway(stream) && consumer.live() != null)
                .flatMap(consumer -> consumer.members().stream());
        return Stream.concat(stream.members().stream(), consumerPeers)
                .filter(member -> member.is(server))
                .allMatch(Member::keepsUp);
    }

    private static boolean isConsumedAway(StreamState stream) {
        return stream.config().isWorkQueue() || stream.config().hasInterestRetention();
    }

    /** The readings of one replica. {@code observed} is the one that belongs to the snapshot. */
    private record Series(Replica observed, List<Replica> readings) {

        ServerName server() {
            return observed.server();
        }

        long min(ToLongFunction<Replica> value) {
            return readings.stream().mapToLong(value).min().orElseThrow();
        }

        long max(ToLongFunction<Replica> value) {
            return readings.stream().mapToLong(value).max().orElseThrow();
        }

        boolean isAlwaysAbove(Series other, ToLongFunction<Replica> value) {
            return min(value) > other.max(value);
        }

        /** Returns by how much a value has risen above its first reading. */
        long growthOf(ToLongFunction<Replica> value) {
            return max(value) - value.applyAsLong(readings.get(0));
        }

        boolean hasGaps() {
            return max(Replica::countGaps) > 0;
        }

        boolean isConstant() {
            return readings.stream().allMatch(reading -> reading.hasSameCounts(readings.get(0)));
        }
    }

    /** The question whether the {@code own} replica lacks messages that the {@code other} has. */
    private final class Pair {
        private final Series own;
        private final Series other;
        private final ParsedStreamConfig config;

        Pair(Series own, Series other, ParsedStreamConfig config) {
            this.own = own;
            this.other = other;
            this.config = config;
        }

        Pair reversed() {
            return new Pair(other, own, config);
        }

        boolean differs() {
            if (other.max(Replica::messages) == 0 || isOtherStillRemovingAcknowledged()) {
                return false;
            }
            if (endsEarlierAlthoughCurrent() || hasOtherGaps()) {
                return true;
            }
            boolean startsLater = own.isAlwaysAbove(other, Replica::startSequence);
            if (startsLater && isStartExplainedByLimits()) {
                return hasMoreGaps();
            }
            return startsLater || hasMoreGaps() || hasRemovedMore(Replica::countRemoved) || hasFewerMessages();
        }

        /** Returns whether a count of removed messages is always higher, also once the other replica has made up its delay. */
        private boolean hasRemovedMore(ToLongFunction<Replica> count) {
            return own.min(count) > other.max(count) + findDelayOfOther(count);
        }

        /**
         * Returns how far a count of the other replica has fallen behind during the readings. Its removals of acknowledged
         * messages can pause while it stores new ones, and its gaps vanish when it is the first to remove the oldest message.
         */
        private long findDelayOfOther(ToLongFunction<Replica> count) {
            return isConsumedAway(stream) ? Math.max(0, own.growthOf(count) - other.growthOf(count)) : 0;
        }

        /**
         * Returns whether the two were read with the same counts, and had other gaps whenever they were. Each replica removes
         * acknowledged messages, and those with a TTL, in its own order, so such a stream must be at rest.
         */
        private boolean hasOtherGaps() {
            boolean removesInOwnOrder = isConsumedAway(stream) || config.allowsMessageTtl();
            if (removesInOwnOrder && !(own.isConstant() && other.isConstant())) {
                return false;
            }
            List<Boolean> results = own.readings().stream()
                    .flatMap(ours -> other.readings().stream()
                            .filter(ours::hasSameCounts)
                            .map(theirs -> haveOtherGaps(stream, ours, theirs)))
                    .toList();
            return !results.isEmpty() && !results.contains(false);
        }

        /** A replica that is behind still has what was removed since, and lacks what was published since. */
        boolean isComparable() {
            boolean hasOtherCaughtUp = other.max(Replica::lastSequence) >= own.min(Replica::lastSequence);
            boolean isOwnNotFarBehind = own.max(Replica::lastSequence) >= other.min(Replica::lastSequence)
                    || own.isAlwaysAbove(other, Replica::countRemoved)
                    || endsEarlierAlthoughCurrent();
            return keepsUp(stream, other.server()) && hasOtherCaughtUp && isOwnNotFarBehind;
        }

        /**
         * Returns whether the same counts come with different sizes. Even without gaps, that keeps the two from forming a
         * majority.
         */
        boolean haveOtherMessages() {
            return IntStream.range(0, readings.size()).allMatch(index -> {
                Replica ours = own.readings().get(index);
                Replica theirs = other.readings().get(index);
                return ours.hasSameCounts(theirs) && ours.bytes() != theirs.bytes();
            });
        }

        /**
         * Returns whether only expiry explains the surplus of a replica that differs from neither party of a dispute. It would
         * otherwise stay unknown, and block the repair forever.
         */
        boolean isHiddenByExpiry(List<Pair> disputes) {
            return mayExpireSoon(other.observed())
                    && own.isAlwaysAbove(other, Replica::startSequence)
                    && isAlwaysSmaller()
                    && isComparable()
                    && disputes.stream().noneMatch(dispute -> dispute.involves(other.server()));
        }

        private boolean involves(ServerName server) {
            return own.server().equals(server) || other.server().equals(server);
        }

        /** Acknowledged messages that a replica keeps explain its gaps, but cannot make it the smaller one. */
        boolean isAlwaysSmaller() {
            return other.isAlwaysAbove(own, Replica::messages);
        }

        ServerName serverBehind() {
            return own.max(Replica::lastSequence) < other.max(Replica::lastSequence) ? own.server() : other.server();
        }

        /** A follower that was seen to catch up is only behind. Snapshots of earlier versions do not show that. */
        boolean endsEarlierAlthoughCurrent() {
            return other.server().equals(stream.live().leader())
                    && other.isAlwaysAbove(own, Replica::lastSequence)
                    && stream.members().stream()
                            .anyMatch(member ->
                                    member.is(own.server()) && member.live().keepsUp() == null);
        }

        /** Gaps before the first message of the other replica do not count, unless only this one has any. */
        private boolean hasMoreGaps() {
            boolean startsNoEarlier = own.max(Replica::startSequence) >= other.min(Replica::startSequence);
            boolean isOnlyLarger =
                    own.min(Replica::messages) > other.max(Replica::messages) && !isAtByteLimit(other.observed());
            return hasRemovedMore(Replica::countGaps) && (startsNoEarlier || (!other.hasGaps() && !isOnlyLarger));
        }

        /** In a bucket whose keys are overwritten, all sequences move quickly, but the count does not. */
        private boolean hasFewerMessages() {
            boolean hasAlwaysFewer =
                    other.min(Replica::messages) > own.max(Replica::messages) + findDelayOfOther(Replica::countRemoved);
            return other.hasGaps() && (hasAlwaysFewer || (hasFewerInEachReading() && !hasOtherShrunk()));
        }

        boolean mayDeletionsHideDifference() {
            return other.hasGaps() && hasOtherShrunk() && hasFewerInEachReading() && !differs();
        }

        /** Then the other replica may only be late with the same deletions. */
        private boolean hasOtherShrunk() {
            return other.min(Replica::messages) < other.readings().get(0).messages();
        }

        /** Also holds in a bucket that grows. Each sequence by which the other replica is ahead may be a new message. */
        private boolean hasFewerInEachReading() {
            if (isConsumedAway(stream) || config.expiresMessages()) {
                return false;
            }
            return IntStream.range(0, readings.size()).allMatch(index -> {
                Replica ours = own.readings().get(index);
                Replica theirs = other.readings().get(index);
                long lead = Math.max(0, theirs.lastSequence() - ours.lastSequence());
                return ours.messages() + lead < theirs.messages();
            });
        }

        /** A replica that lacks messages in the middle has room for older ones, which the others have discarded. */
        private boolean isStartExplainedByLimits() {
            Replica ours = own.observed();
            Replica theirs = other.observed();
            boolean isAtMessageLimit = config.maxMessages() > 0 && ours.messages() >= config.maxMessages();
            long averageSize = theirs.bytes() / Math.max(1, theirs.messages());
            boolean isAsLarge = isAtByteLimit(theirs) && ours.bytes() + averageSize >= theirs.bytes();
            return (other.hasGaps() && (isAtMessageLimit || isAsLarge)) || mayExpireSoon(theirs);
        }

        private boolean isAtByteLimit(Replica replica) {
            return config.maxBytes() > 0 && replica.bytes() >= config.maxBytes() * NEAR_BYTE_LIMIT_FRACTION;
        }

        private boolean mayExpireSoon(Replica replica) {
            Instant stored = replica.firstTime();
            if (config.allowsMessageTtl()) {
                return true;
            }
            if (config.maxAge().isZero()) {
                return false;
            }
            return stored == null
                    || snapshot.latestServerTime()
                            .map(now -> stored.plus(config.maxAge()).isBefore(now.plus(EXPIRY_TOLERANCE)))
                            .orElse(true);
        }

        private boolean isOtherStillRemovingAcknowledged() {
            return haveConsumersPassedSurplus()
                    && other.min(Replica::startSequence) < other.max(Replica::startSequence);
        }

        /** Returns whether the other replica starts with messages that no consumer needs, and that this one has removed. */
        boolean keepsAcknowledged() {
            return haveConsumersPassedSurplus() && !mayHaveMessagesWithoutConsumer();
        }

        /**
         * Returns whether all ack floors lie above the messages that the other replica has before the start of this one.
         * The floors were read at another moment, so they may be behind by as much as that start has moved since.
         */
        private boolean haveConsumersPassedSurplus() {
            if (!isConsumedAway(stream) || !own.isAlwaysAbove(other, Replica::startSequence)) {
                return false;
            }
            if (stream.consumers().isEmpty()) {
                return stream.config().hasInterestRetention() || snapshot.keepsCopiedWorkOnFollowers(stream);
            }
            long movement = own.max(Replica::startSequence) - own.min(Replica::startSequence);
            long neededFloor =
                    Math.max(other.min(Replica::startSequence), own.min(Replica::startSequence) - 1 - movement);
            return stream.consumers().stream()
                    .map(ConsumerState::live)
                    .allMatch(position -> position != null && position.ackFloor() >= neededFloor);
        }

        /** A work queue keeps the messages that match no filter, although the ack floors pass them. */
        private boolean mayHaveMessagesWithoutConsumer() {
            if (!stream.config().isWorkQueue() || stream.consumers().isEmpty()) {
                return false;
            }
            List<String> subjects = stream.config().subjects().isEmpty()
                    ? List.of(">")
                    : stream.config().subjects();
            return subjects.stream()
                    .anyMatch(subject -> stream.consumers().stream()
                            .noneMatch(consumer -> consumer.parsedConfig().receivesAllOf(subject)));
        }
    }
}
