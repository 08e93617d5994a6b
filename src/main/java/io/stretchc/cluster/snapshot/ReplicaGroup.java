package io.stretchc.cluster.snapshot;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The Raft group of a stream or of one of its durable consumers.
 *
 * @param consumer empty for the group of the stream itself
 */
public record ReplicaGroup(StreamState stream, String consumer, String name, List<Member> members) {
    /** nats-server names a group after the number of its first peers, as in {@code S-R2F-x7Kq3abc}. */
    private static final Pattern NAME = Pattern.compile("[SC]-R([1-9])[FM]-.*");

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

    /** Returns the groups that have more peers than they were created with, in streams that are not moving. */
    public static List<ReplicaGroup> findGrown(ClusterSnapshot snapshot) {
        return snapshot.streams().stream()
                .filter(stream -> stream.live().leader() != null
                        && stream.members().size() == stream.config().replicas())
                .flatMap(ReplicaGroup::allOf)
                .filter(ReplicaGroup::hasGrown)
                .toList();
    }

    private boolean hasGrown() {
        Matcher parts = NAME.matcher(name);
        return parts.matches()
                && Integer.parseInt(parts.group(1)) < members.size()
                && members.size() <= stream.config().replicas();
    }

    /** Returns whether the name shows that the group had a single peer. Not every version keeps that name. */
    public boolean beganWithOnePeer() {
        Matcher parts = NAME.matcher(name);
        return parts.matches() && Integer.parseInt(parts.group(1)) == 1;
    }

    public boolean isOfStream() {
        return consumer.isEmpty();
    }

    public boolean hasLeader() {
        return isOfStream()
                ? stream.live().leader() != null
                : stream.consumer(consumer).map(ConsumerState::live).isPresent();
    }

    public boolean includes(ServerState server) {
        return members.stream().anyMatch(member -> member.is(server.name()));
    }
}
