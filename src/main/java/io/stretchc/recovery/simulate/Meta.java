package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.ServerName;
import io.stretchc.release.Quorum;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The meta group in a {@link World}.
 *
 * @param size the size that the servers count; a group that formed without one of its servers counts fewer than it has
 *     peers
 * @param peersWithLog the peers whose Raft log is not empty
 * @param loweredQuorums the quorum that {@code META.RESCUE} has set, in memory, on each server that received it
 * @param wasRescued whether a rescue was requested, so that it need not be repeated once there is a leader
 * @param leader null while no server claims to be the leader
 */
public record Meta(
        SortedSet<ServerName> peers,
        int size,
        SortedSet<ServerName> peersWithLog,
        SortedMap<ServerName, Integer> loweredQuorums,
        boolean wasRescued,
        @Nullable ServerName leader) {
    /** Returns the votes that an election needs without a rescue. */
    int quorum() {
        return Quorum.of(size);
    }

    Meta withLeader(@Nullable ServerName newLeader) {
        return new Meta(peers, size, peersWithLog, loweredQuorums, wasRescued, newLeader);
    }

    /** Adds a peer. Its log stays empty until there is a leader. */
    Meta withPeer(ServerName server) {
        int newSize = peers.contains(server) ? size : size + 1;
        return new Meta(World.with(peers, server), newSize, peersWithLog, loweredQuorums, wasRescued, leader);
    }

    Meta withLogOn(ServerName server) {
        return new Meta(peers, size, World.with(peersWithLog, server), loweredQuorums, wasRescued, leader);
    }

    Meta withEmptyLogOn(ServerName server) {
        var lowered = new TreeMap<>(loweredQuorums);
        lowered.remove(server);
        return new Meta(peers, size, World.without(peersWithLog, server), lowered, wasRescued, leader);
    }

    Meta withLoweredQuorums(SortedMap<ServerName, Integer> quorums) {
        return new Meta(peers, size, peersWithLog, quorums, /* wasRescued= */ true, leader);
    }

    Meta withNaturalQuorum() {
        return new Meta(peers, size, peersWithLog, new TreeMap<>(), wasRescued, leader);
    }

    /** Removes a peer. A rescue ends as soon as the natural quorum is no higher than the lowered one (2.15.1). */
    Meta withoutPeer(ServerName server) {
        int newSize = peers.contains(server) ? size - 1 : size;
        var lowered = new TreeMap<>(loweredQuorums);
        lowered.values().removeIf(q -> Quorum.of(newSize) <= q);
        ServerName newLeader = server.equals(leader) ? null : leader;
        return new Meta(World.without(peers, server), newSize, peersWithLog, lowered, wasRescued, newLeader)
                .withEmptyLogOn(server);
    }
}
