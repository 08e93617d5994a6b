package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A stream in a {@link World}, with its Raft group.
 *
 * @param replicas the configured number of replicas
 * @param tags the tags of its placement, in lower case
 * @param peers its peers, and the replica that each holds
 * @param leader null while it does not accept writes
 * @param recreated whether a plan has deleted and recreated it
 * @param change the change of its peers that is in progress
 * @param cluster in a super-cluster, the cluster of its replicas; otherwise null
 */
public record StreamGroup(
        StreamId id,
        int replicas,
        List<String> tags,
        SortedMap<ServerName, Replica> peers,
        @Nullable ServerName leader,
        boolean recreated,
        PeerChange change,
        @Nullable String cluster) {

    /** Creates a stream outside a super-cluster. */
    public StreamGroup(
            StreamId id,
            int replicas,
            List<String> tags,
            SortedMap<ServerName, Replica> peers,
            @Nullable ServerName leader,
            boolean recreated,
            PeerChange change) {
        this(id, replicas, tags, peers, leader, recreated, change, null);
    }
    /**
     * What one peer holds of a stream.
     *
     * @param lastSequence the sequence of its last message
     */
    public record Replica(long lastSequence) implements Comparable<Replica> {
        /** The peer has an empty store: it joined after the messages were written. */
        public static final Replica EMPTY = new Replica(-1);

        /** The peer is unreachable; it may have every message that was ever acknowledged. */
        public static final Replica UNKNOWN = new Replica(Long.MAX_VALUE);

        boolean isEmpty() {
            return lastSequence < 0;
        }

        @Override
        public int compareTo(Replica other) {
            return Long.compare(lastSequence, other.lastSequence);
        }
    }

    /** The state of a change of peers. */
    public enum PeerChange {
        NONE,
        /** A move: new peers catch up, and peers that do not match the placement then leave. */
        FILLING,
        /** A server that took the place of another catches up; all other peers stay, whatever their tags. */
        REPLACING,
        /** No request about the stream is answered any more; on 2.15, until the dead peers are removed. */
        STUCK
    }

    int quorum() {
        return Quorum.of(peers.size());
    }

    /**
     * Returns whether these servers can elect a leader. Empty peers vote on every version: two empty replicas of three
     * elected an empty leader while the one with the data was down (2.10.27, 2.11.17, 2.12.15, 2.14.5).
     */
    public boolean canElectLeader(Set<ServerName> voters) {
        return Quorum.isReachedAmong(peers.keySet(), voters::contains);
    }

    /** Returns whether these servers can elect a leader that has none of the messages. */
    boolean canElectEmptyLeader(Set<ServerName> voters) {
        return Quorum.isReachedAmong(
                peers.entrySet(),
                peer -> voters.contains(peer.getKey()) && peer.getValue().isEmpty());
    }

    /** Returns the stream after any election. The fullest reachable peer wins, because a shorter log gets no votes. */
    StreamGroup settled(Set<ServerName> reachable) {
        if (!canElectLeader(reachable)) {
            return withLeader(null);
        }
        if (leader != null && reachable.contains(leader) && peers.containsKey(leader)) {
            return this;
        }
        return withLeader(peers.entrySet().stream()
                .filter(peer -> reachable.contains(peer.getKey()))
                .max(Map.Entry.<ServerName, Replica>comparingByValue()
                        .thenComparing(Map.Entry.comparingByKey(Comparator.reverseOrder())))
                .map(Map.Entry::getKey)
                .orElse(null));
    }

    /** Returns the replicas on these servers that are not empty. */
    SortedMap<ServerName, Replica> replicasWithData(Set<ServerName> servers) {
        var held = new TreeMap<>(peers);
        held.keySet().retainAll(servers);
        held.values().removeIf(Replica::isEmpty);
        return held;
    }

    /** Returns a stream that no reachable server reports. */
    static StreamGroup unknown(StreamId id) {
        return new StreamGroup(id, 1, List.of(), new TreeMap<>(), null, /* recreated= */ false, PeerChange.NONE);
    }

    StreamGroup withReplicas(int newReplicas) {
        return new StreamGroup(id, newReplicas, tags, peers, leader, recreated, change, cluster);
    }

    StreamGroup withPeers(
            SortedMap<ServerName, Replica> newPeers, @Nullable ServerName newLeader, PeerChange newChange) {
        return new StreamGroup(id, replicas, tags, newPeers, newLeader, recreated, newChange, cluster);
    }

    StreamGroup withTags(List<String> newTags) {
        return new StreamGroup(id, replicas, newTags, peers, leader, recreated, change, cluster);
    }

    /** Returns the stream with another cluster in its placement; unchanged for null. */
    StreamGroup inCluster(@Nullable String newCluster) {
        return newCluster == null
                ? this
                : new StreamGroup(id, replicas, tags, peers, leader, recreated, change, newCluster);
    }

    StreamGroup withLeader(@Nullable ServerName newLeader) {
        return withPeers(peers, newLeader, change);
    }

    /** Removes a peer. If it was the leader, the stream has none until it is settled. */
    StreamGroup withoutPeer(ServerName member, PeerChange newChange) {
        var remaining = new TreeMap<>(peers);
        remaining.remove(member);
        return withPeers(remaining, member.equals(leader) ? null : leader, newChange);
    }

    /** Adds peers. Those that are new start with an empty replica. */
    StreamGroup withAddedPeers(Collection<ServerName> members, PeerChange newChange) {
        var all = new TreeMap<>(peers);
        members.forEach(s -> all.putIfAbsent(s, Replica.EMPTY));
        return withPeers(all, leader, newChange);
    }

    StreamGroup withEmptyStoresOn(Collection<ServerName> members) {
        var left = new TreeMap<>(peers);
        left.replaceAll((member, copy) -> members.contains(member) ? Replica.EMPTY : copy);
        return withPeers(left, leader, change);
    }

    StreamGroup recreatedOn(
            List<String> newTags, SortedMap<ServerName, Replica> members, @Nullable ServerName newLeader) {
        return new StreamGroup(
                id, replicas, newTags, members, newLeader, /* recreated= */ true, PeerChange.NONE, cluster);
    }
}
