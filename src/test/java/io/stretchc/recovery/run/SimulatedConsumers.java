package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.simulate.WorldChanges;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The consumers of the simulated streams. Each has a Raft group of its own, which follows the peers of its stream a
 * moment later, and elects a leader a moment after that.
 */
final class SimulatedConsumers {
    /**
     * A consumer and its Raft group.
     *
     * @param replicas as configured; 0 means as many as the stream has
     */
    record Group(
            String name,
            boolean durable,
            int replicas,
            List<ServerName> peers,
            @Nullable ServerName leader) {
        Group withLeader(@Nullable ServerName newLeader) {
            return new Group(name, durable, replicas, peers, newLeader);
        }

        Group withReplicas(int newReplicas) {
            return new Group(name, durable, newReplicas, peers, leader);
        }

        private Group withPeers(List<ServerName> newPeers) {
            return new Group(
                    name, durable, replicas, newPeers, leader != null && newPeers.contains(leader) ? leader : null);
        }

        private boolean hasQuorum(Set<ServerName> reachable) {
            return peers.stream().filter(reachable::contains).count() * 2 > peers.size();
        }
    }

    private final SortedMap<StreamId, SortedMap<String, Group>> groups = new TreeMap<>();

    List<Group> of(StreamId stream) {
        return List.copyOf(byName(stream).values());
    }

    Optional<Group> find(StreamId stream, String name) {
        return Optional.ofNullable(byName(stream).get(name));
    }

    void put(StreamId stream, Group consumer) {
        groups.computeIfAbsent(stream, id -> new TreeMap<>()).put(consumer.name(), consumer);
    }

    void delete(StreamId stream, String name) {
        byName(stream).remove(name);
    }

    /** A consumer is deleted with its stream. */
    void retainStreams(Set<StreamId> streams) {
        groups.keySet().retainAll(streams);
    }

    private SortedMap<String, Group> byName(StreamId stream) {
        return groups.getOrDefault(stream, new TreeMap<>());
    }

    /** Makes one change to each consumer that does not fit its stream or lacks a leader. */
    void follow(World world) {
        SortedSet<ServerName> reachable = world.reachableServers();
        groups.forEach((id, consumers) -> {
            StreamGroup stream = Objects.requireNonNull(world.streams().get(id));
            consumers.replaceAll((name, consumer) -> {
                List<ServerName> peers = choosePeers(consumer, stream, world, reachable);
                return peers.equals(consumer.peers()) ? elect(consumer, reachable) : consumer.withPeers(peers);
            });
        });
    }

    /**
     * Only a meta leader changes peers. If the server of a single replica is down when the stream leaves it, the
     * consumer gets a second, empty peer, and has no quorum until that server is back or removed (2.10.27).
     */
    private static List<ServerName> choosePeers(
            Group consumer, StreamGroup stream, World world, Set<ServerName> reachable) {
        if (world.meta().leader() == null || stream.peers().isEmpty()) {
            return consumer.peers();
        }
        if (consumer.replicas() != 1) {
            return List.copyOf(stream.peers().keySet());
        }
        ServerName holder =
                Objects.requireNonNullElse(consumer.leader(), consumer.peers().get(0));
        if (stream.peers().containsKey(holder)) {
            return List.of(holder);
        }
        ServerName successor =
                Objects.requireNonNullElse(stream.leader(), stream.peers().firstKey());
        boolean isAwaited = !reachable.contains(holder) && world.meta().peers().contains(holder);
        if (isAwaited) {
            return consumer.peers().size() > 1 ? consumer.peers() : List.of(holder, successor);
        }
        return List.of(successor);
    }

    private static Group elect(Group consumer, Set<ServerName> reachable) {
        if (!consumer.hasQuorum(reachable)) {
            return consumer.withLeader(null);
        }
        return consumer.leader() != null && reachable.contains(consumer.leader())
                ? consumer
                : consumer.withLeader(consumer.peers().stream()
                        .filter(reachable::contains)
                        .findFirst()
                        .orElseThrow());
    }

    /** Returns the consumers of a stream that a reachable server reports. */
    List<ConsumerState> observe(StreamId stream, Set<ServerName> reachable) {
        return byName(stream).values().stream()
                .filter(consumer -> consumer.peers().stream().anyMatch(reachable::contains))
                .map(consumer -> observe(consumer, reachable))
                .toList();
    }

    private static ConsumerState observe(Group consumer, Set<ServerName> reachable) {
        ServerName leader = consumer.leader();
        boolean isLed = leader != null && reachable.contains(leader) && consumer.hasQuorum(reachable);
        List<Member> members = consumer.peers().stream()
                .map(peer -> WorldChanges.member(peer, isLed && reachable.contains(peer)))
                .toList();
        String config = "{\"ack_policy\":\"explicit\",\"%s\":\"%s\",\"num_replicas\":%d}"
                .formatted(consumer.durable() ? "durable_name" : "name", consumer.name(), consumer.replicas());
        return new ConsumerState(
                consumer.name(),
                consumer.durable(),
                consumer.replicas(),
                config,
                members,
                isLed ? new ConsumerState.Now(Objects.requireNonNull(leader), 1, 1, 1, 1, 0, 0) : null);
    }
}
