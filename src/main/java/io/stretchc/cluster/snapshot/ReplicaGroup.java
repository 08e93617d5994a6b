package io.stretchc.cluster.snapshot;

import java.util.List;
import java.util.stream.Stream;

/**
 * The Raft group of a stream or of one of its durable consumers.
 *
 * @param consumer empty for the group of the stream itself
 */
public record ReplicaGroup(StreamState stream, String consumer, String name, List<Member> members) {
    /** Returns the groups of a stream and its durable consumers that have several members. */
    public static Stream<ReplicaGroup> allOf(StreamState stream) {
        Stream<ReplicaGroup> own = Stream.ofNullable(stream.live().raftGroup())
                .map(name -> new ReplicaGroup(stream, "", name, stream.members()));
        Stream<ReplicaGroup> ofConsumers = stream.consumers().stream()
                .filter(ConsumerState::durable)
                .flatMap(consumer -> Stream.ofNullable(consumer.raftGroup())
                        .map(name -> new ReplicaGroup(stream, consumer.name(), name, consumer.members())));
        return Stream.concat(own, ofConsumers).filter(group -> group.members().size() > 1);
    }

    public boolean isOfStream() {
        return consumer.isEmpty();
    }

    public boolean includes(ServerState server) {
        return members.stream().anyMatch(member -> member.is(server.name()));
    }
}
