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
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The consumers of the simulated streams. Each has a Raft group of its own, which follows the peers of its stream a
 * moment later, and elects a leader a moment after that.
 */
public final class SimulatedConsumers {
    /**
     * A consumer and its Raft group.
     *
     * @param replicas as configured; 0 means as many as the stream has
     * @param missedMove whether it was created during a move of its stream, and so does not move with it; see {@link
     *     ServerFact#NEW_CONSUMERS_BLOCK_MOVES}
     */
    public record Group(
            String name,
            boolean durable,
            int replicas,
            List<ServerName> peers,
            @Nullable ServerName leader,
            boolean missedMove) {
        Group withLeader(@Nullable ServerName newLeader) {
            return new Group(name, durable, replicas, peers, newLeader, missedMove);
        }

        /** An update makes the meta leader choose the peers again. */
        Group withReplicas(int newReplicas) {
            return new Group(name, durable, newReplicas, peers, leader, /* missedMove= */ false);
        }

        private Group withPeers(List<ServerName> newPeers) {
            ServerName remainingLeader = leader != null && newPeers.contains(leader) ? leader : null;
            return new Group(name, durable, replicas, newPeers, remainingLeader, /* missedMove= */ false);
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

    public void put(StreamId stream, Group consumer) {
        groups.computeIfAbsent(stream, id -> new TreeMap<>()).put(consumer.name(), consumer);
    }

    public void delete(StreamId stream, String name) {
        byName(stream).remove(name);
    }

    /** A consumer is deleted with its stream. */
    void retainStreams(Set<StreamId> streams) {
        groups.keySet().retainAll(streams);
    }

    private SortedMap<String, Group> byName(StreamId stream) {
        return groups.getOrDefault(stream, new TreeMap<>());
    }

    /** Returns whether a consumer that has missed the move of its stream has a peer outside the destination. */
    boolean blockMove(StreamId stream, Set<ServerName> destination) {
        return byName(stream).values().stream()
                .anyMatch(consumer -> consumer.missedMove() && !destination.containsAll(consumer.peers()));
    }

    /**
     * Makes one change to each consumer that does not fit its stream or lacks a leader.
     *
     * @param destinationOf returns the peers that a stream has once its move has ended
     */
    void follow(World world, Function<StreamGroup, Set<ServerName>> destinationOf) {
        Set<ServerName> reachable = world.reachableServers();
        groups.forEach((id, consumers) -> {
            StreamGroup stream = Objects.requireNonNull(world.streams().get(id));
            Set<ServerName> destination = destinationOf.apply(stream);
            consumers.replaceAll((name, consumer) -> {
                boolean staysBehind = consumer.missedMove()
                        && stream.peers().size() > stream.replicas()
                        && stream.peers().keySet().containsAll(consumer.peers());
                if (staysBehind || world.meta().leader() == null || destination.isEmpty()) {
                    return elect(consumer, reachable);
                }
                List<ServerName> peers = consumer.replicas() == 1
                        ? choosePeersOfSingleReplica(consumer, destination, world)
                        : List.copyOf(stream.peers().keySet());
                Group placed = consumer.withPeers(peers);
                return peers.equals(consumer.peers()) ? elect(placed, reachable) : placed;
            });
        });
    }

    /**
     * If the server of a single replica is down when the stream leaves it, the consumer gets a second, empty peer, and
     * has no quorum until that server is back or removed (2.10.27).
     */
    private static List<ServerName> choosePeersOfSingleReplica(
            Group consumer, Set<ServerName> destination, World world) {
        ServerName holder =
                Objects.requireNonNullElse(consumer.leader(), consumer.peers().get(0));
        if (destination.contains(holder)) {
            return List.of(holder);
        }
        Set<ServerName> reachable = world.reachableServers();
        ServerName successor =
                destination.stream().filter(reachable::contains).findFirst().orElse(holder);
        boolean isAwaited = !reachable.contains(holder) && world.meta().peers().contains(holder);
        return isAwaited ? Stream.of(holder, successor).distinct().toList() : List.of(successor);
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
                isLed ? new ConsumerState.Live(Objects.requireNonNull(leader), 0, 0, 0, 0, 0, 0) : null);
    }
}
