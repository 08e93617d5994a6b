package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.compile.JsonRedaction;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Key;
import io.stretchc.release.Quorum;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A consumer of a stream.
 *
 * @param durable whether it stays without a client
 * @param replicas as configured; 0 means as many as the stream has
 * @param json its configuration as canonical JSON; unredacted if it comes from a server
 * @param members members of its raft group; empty if only the meta leader knows the consumer, because no server that
 * answers has a copy
 */
public record ConsumerState(
        @JsonProperty("name") String name,
        @JsonProperty("durable") boolean durable,
        @JsonProperty("replicas") int replicas,
        @JsonProperty("config") @Key(json = true) String json,
        @JsonProperty("members") List<Member> members,
        @JsonProperty("now") @Key(passing = true) @Nullable Now now) {
    public ConsumerState {
        members = InOrder.of(members, Member.BY_PEER);
    }

    /** Parses {@link #json}. Keep the result if you need several settings. */
    public ParsedConsumerConfig parsedConfig() {
        return ParsedConsumerConfig.parse(json);
    }

    ConsumerState redacted() {
        return new ConsumerState(name, durable, replicas, JsonRedaction.redact(json), members, now);
    }

    /** A consumer that only the meta leader knows: no server reports its configuration, which may be of any kind. */
    public static ConsumerState unseen(String name) {
        return new ConsumerState(name, false, 0, "{}", List.of(), null);
    }

    /** The same consumer with other members and values. */
    public ConsumerState with(List<Member> others, @Nullable Now values) {
        return new ConsumerState(name, durable, replicas, json, others, values);
    }

    /** Returns whether only the meta leader knows it. */
    public boolean unseen() {
        return members.isEmpty() && now == null;
    }

    /** Returns whether its position matters: other consumers come and go with their clients. */
    public boolean counts() {
        return durable || unseen();
    }

    /** Returns whether too few of its members are alive to elect a leader. */
    public boolean away(Predicate<Member> alive) {
        return members.stream().filter(alive).count() < Quorum.of(Math.max(1, members.size()));
    }

    /**
     * Returns whether it has a replica that is behind, on a server that answers: if the other replicas left now, the consumer
     * would start anew.
     */
    public boolean catchingUp(Predicate<Member> answers) {
        return durable && now != null && members.stream().anyMatch(m -> answers.test(m) && !m.keepsUp());
    }

    /** Returns whether nobody leads it although enough of its members answer. It delivers nothing. */
    public boolean leaderless(Predicate<Member> answers) {
        return durable && now == null && !members.isEmpty() && !away(answers);
    }

    /** Returns whether it has fewer members than replicas, while its stream has this many. */
    public boolean lacks(int streamReplicas) {
        int wanted = replicas == 0 ? streamReplicas : Math.min(replicas, streamReplicas);
        return durable && now != null && members.size() < wanted;
    }

    /**
     * The values that change by themselves, as the consumer's leader reports them; null without a leader.
     *
     * @param delivered last stream sequence that was delivered
     * @param ackFloor stream sequence up to which all messages are acknowledged
     * @param pending number of matching messages that were not delivered yet
     * @param ackPending number of messages delivered but not acknowledged
     */
    public record Now(
            @JsonProperty("leader") ServerName leader,
            @JsonProperty("delivered") long delivered,
            @JsonProperty("delivered_consumer") long deliveredConsumer,
            @JsonProperty("ack_floor") long ackFloor,
            @JsonProperty("ack_floor_consumer") long ackFloorConsumer,
            @JsonProperty("pending") long pending,
            @JsonProperty("ack_pending") long ackPending) {}
}
