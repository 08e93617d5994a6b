package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.ServerName;
import io.stretchc.release.Quorum;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The meta group of the model.
 *
 * @param peers the members
 * @param size the size as the servers count it; a group that formed without one of its servers counts less than there are names
 * @param informed the servers whose log of the group is not empty
 * @param rescue the lowered quorum of each server, as {@code META.RESCUE} leaves it: in memory, on servers that received it
 * @param rescued whether such a call was made before, so that it need not be repeated once there is a leader
 * @param leader null while no server claims to be leader
 */
public record Meta(
        SortedSet<ServerName> peers,
        int size,
        SortedSet<ServerName> informed,
        SortedMap<ServerName, Integer> rescue,
        boolean rescued,
        @Nullable ServerName leader) {
    /** The votes that an election needs without a rescue. */
    int quorum() {
        return Quorum.of(size);
    }

    Meta withLeader(@Nullable ServerName newLeader) {
        return new Meta(peers, size, informed, rescue, rescued, newLeader);
    }

    /** The group with another member, whose log fills as soon as there is a leader. */
    Meta withPeer(ServerName server) {
        int newSize = peers.contains(server) ? size : size + 1;
        return new Meta(World.with(peers, server), newSize, informed, rescue, rescued, leader);
    }

    Meta withLogOn(ServerName server) {
        return new Meta(peers, size, World.with(informed, server), rescue, rescued, leader);
    }

    Meta withEmptyLogOn(ServerName server) {
        var lowered = new TreeMap<>(rescue);
        lowered.remove(server);
        return new Meta(peers, size, World.without(informed, server), lowered, rescued, leader);
    }

    Meta withLoweredQuorums(SortedMap<ServerName, Integer> quorums) {
        return new Meta(peers, size, informed, quorums, true, leader);
    }

    /** The group with its natural quorum. */
    Meta withNaturalQuorum() {
        return new Meta(peers, size, informed, new TreeMap<>(), rescued, leader);
    }

    /** The group without a member. A rescue ends when the natural quorum is no higher (2.15.1: after the removals). */
    Meta withoutPeer(ServerName server) {
        int newSize = peers.contains(server) ? size - 1 : size;
        var lowered = new TreeMap<>(rescue);
        lowered.values().removeIf(q -> Quorum.of(newSize) <= q);
        ServerName newLeader = server.equals(leader) ? null : leader;
        return new Meta(World.without(peers, server), newSize, informed, lowered, rescued, newLeader)
                .withEmptyLogOn(server);
    }
}
