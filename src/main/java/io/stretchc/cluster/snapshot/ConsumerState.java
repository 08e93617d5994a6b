package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.compile.JsonRedaction;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Stored;
import io.stretchc.release.Quorum;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A consumer of a stream.
 *
 * @param replicas as configured; 0 means as many as the stream has
 * @param json the configuration as canonical JSON; unredacted if it comes from a server
 * @param members the members of its Raft group; empty if no reachable server has a replica
 * @param live null if the consumer has no leader
 * @param created the earliest time of creation that a replica reports; null if none does
 * @param raftGroup the name of its Raft group, as for {@linkplain StreamState.Live a stream}; null if none is reported
 * @param replicaPositions of a durable consumer without a leader, those on the reachable servers; otherwise empty
 */
public record ConsumerState(
        @JsonProperty("name") String name,
        @JsonProperty("durable") boolean durable,
        @JsonProperty("replicas") int replicas,
        @JsonProperty("config") @Stored(isRawJson = true) String json,
        @JsonProperty("members") List<Member> members,

        @JsonProperty("now") @Stored(isVolatile = true) @Nullable
        Live live,

        @JsonProperty("created") @Stored(isVolatile = true, optional = true) @Nullable
        Instant created,

        @JsonProperty("raft_group") @Stored(isVolatile = true, optional = true) @Nullable
        String raftGroup,

        @JsonProperty("replica_positions") @Stored(isVolatile = true, optional = true)
        List<ReplicaPosition> replicaPositions) {
    public ConsumerState {
        members = members.stream().sorted(Member.BY_PEER).toList();
        replicaPositions = replicaPositions.stream()
                .sorted(Comparator.comparing(ReplicaPosition::server))
                .toList();
    }

    /** Creates a consumer whose time of creation is unknown. */
    public ConsumerState(
            String name, boolean durable, int replicas, String json, List<Member> members, @Nullable Live live) {
        this(name, durable, replicas, json, members, live, null, null, List.of());
    }

    /** Parses {@link #json}. Keep the result if you need several settings. */
    public ParsedConsumerConfig parsedConfig() {
        return ParsedConsumerConfig.parse(json);
    }

    ConsumerState redacted() {
        return withJson(JsonRedaction.redact(json));
    }

    /** Returns this consumer with another {@link #json}, and the same other components. */
    public ConsumerState withJson(String newJson) {
        return new ConsumerState(name, durable, replicas, newJson, members, live, created, raftGroup, replicaPositions);
    }

    /** Creates a consumer that the meta leader lists, but whose configuration and replicas no server reports. */
    public static ConsumerState listedOnly(String name) {
        return new ConsumerState(name, false, 0, "{}", List.of(), null);
    }

    public ConsumerState with(List<Member> newMembers, @Nullable Live position) {
        return new ConsumerState(
                name, durable, replicas, json, newMembers, position, created, raftGroup, replicaPositions);
    }

    public ConsumerState createdAt(@Nullable Instant time) {
        return new ConsumerState(name, durable, replicas, json, members, live, time, raftGroup, replicaPositions);
    }

    public ConsumerState inRaftGroup(@Nullable String group) {
        return new ConsumerState(name, durable, replicas, json, members, live, created, group, replicaPositions);
    }

    public ConsumerState withReplicaPositions(List<ReplicaPosition> positions) {
        return new ConsumerState(name, durable, replicas, json, members, live, created, raftGroup, positions);
    }

    /** Returns whether the meta leader lists the consumer, but no reachable server has a replica. */
    public boolean isListedOnly() {
        return members.isEmpty() && live == null;
    }

    /** Returns what is known if no client uses the consumer; empty if one does, or if it has no leader. */
    public Optional<Unused> findUnused() {
        return Optional.ofNullable(live).map(Live::unused);
    }

    /** Returns whether the consumer is or may be durable. Ephemeral consumers come and go with their clients. */
    public boolean mayBeDurable() {
        return durable || isListedOnly();
    }

    /** Returns whether too few of its members are alive to elect a leader. */
    public boolean hasLostQuorum(Predicate<Member> isAlive) {
        return !Quorum.isReachedAmong(members, isAlive);
    }

    /**
     * Returns whether a replica on a reachable server is behind. The consumer would lose its position if the other
     * replicas were removed now.
     */
    public boolean isCatchingUp(Predicate<Member> isReachable) {
        return durable && live != null && members.stream().anyMatch(m -> isReachable.test(m) && !m.keepsUp());
    }

    /** Returns whether a durable consumer has a quorum but no leader, and so delivers nothing. */
    public boolean isLeaderless(Predicate<Member> isReachable) {
        return durable && live == null && !members.isEmpty() && !hasLostQuorum(isReachable);
    }

    /** Returns whether a durable consumer with a leader has fewer members than it should have. */
    public boolean isUnderReplicated(int streamReplicas) {
        int wanted = replicas == 0 ? streamReplicas : Math.min(replicas, streamReplicas);
        return durable && live != null && members.size() < wanted;
    }

    /** The position that one server has stored, in the terms of {@link Live}. */
    public record ReplicaPosition(
            @JsonProperty("server") ServerName server,
            @JsonProperty("delivered") long delivered,
            @JsonProperty("ack_floor") long ackFloor,
            @JsonProperty("ack_pending") long ackPending) {
        public boolean matches(ReplicaPosition other) {
            return delivered == other.delivered && ackFloor == other.ackFloor && ackPending == other.ackPending;
        }
    }

    /**
     * The position of a consumer, as its leader reports it.
     *
     * @param delivered the last stream sequence that was delivered
     * @param deliveredConsumerSequence the consumer sequence of that delivery
     * @param ackFloor the stream sequence up to which all messages are acknowledged
     * @param pending the number of matching messages that were not delivered yet
     * @param ackPending the number of messages that were delivered but not acknowledged
     * @param stalled whether it has messages waiting, and makes no progress
     * @param unused null unless it is durable, has never delivered a message, and no client waits for one
     */
    public record Live(
            @JsonProperty("leader") ServerName leader,
            @JsonProperty("delivered") long delivered,
            @JsonProperty("delivered_consumer") long deliveredConsumerSequence,
            @JsonProperty("ack_floor") long ackFloor,
            @JsonProperty("ack_floor_consumer") long ackFloorConsumer,
            @JsonProperty("pending") long pending,
            @JsonProperty("ack_pending") long ackPending,

            @JsonProperty("stalled") @Stored(optional = true)
            boolean stalled,

            @JsonProperty("unused") @Stored(optional = true) @Nullable
            Unused unused) {

        /** Creates the position of a consumer that is not known to be unused. */
        public Live(
                ServerName leader,
                long delivered,
                long deliveredConsumerSequence,
                long ackFloor,
                long ackFloorConsumer,
                long pending,
                long ackPending,
                boolean stalled) {
            this(
                    leader,
                    delivered,
                    deliveredConsumerSequence,
                    ackFloor,
                    ackFloorConsumer,
                    pending,
                    ackPending,
                    stalled,
                    null);
        }

        /** Creates the position of a consumer that is not stalled. */
        public Live(
                ServerName leader,
                long delivered,
                long deliveredConsumerSequence,
                long ackFloor,
                long ackFloorConsumer,
                long pending,
                long ackPending) {
            this(
                    leader,
                    delivered,
                    deliveredConsumerSequence,
                    ackFloor,
                    ackFloorConsumer,
                    pending,
                    ackPending,
                    /* stalled= */ false);
        }

        public Live withLeader(ServerName other) {
            return new Live(
                    other,
                    delivered,
                    deliveredConsumerSequence,
                    ackFloor,
                    ackFloorConsumer,
                    pending,
                    ackPending,
                    stalled,
                    unused);
        }

        public Live withUnused(@Nullable Unused evidence) {
            return new Live(
                    leader,
                    delivered,
                    deliveredConsumerSequence,
                    ackFloor,
                    ackFloorConsumer,
                    pending,
                    ackPending,
                    stalled,
                    evidence);
        }
    }

    /**
     * What is known of a consumer that no client uses.
     *
     * @param since when its leader was elected; when it was created if the server does not report that
     * @param returned whether its Raft group began at that time, long after its creation, as that of a deleted consumer
     *     that has come back
     */
    public record Unused(
            @JsonProperty("since") Instant since,

            @JsonProperty("returned") @Stored(optional = true)
            boolean returned) {}
}
