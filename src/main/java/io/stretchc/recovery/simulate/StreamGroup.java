package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A stream of the model, with its raft group.
 *
 * @param tags the tags of its placement, in lower case
 * @param copies its members, and what each of them holds
 * @param leader null while it does not accept writes
 * @param recreated whether a plan deleted it and created it anew
 * @param change the change of its membership that is under way
 */
public record StreamGroup(
        StreamId id,
        int replicas,
        List<String> tags,
        SortedMap<ServerName, Copy> copies,
        @Nullable ServerName leader,
        boolean recreated,
        Change change) {
    /**
     * The copy of a member.
     *
     * @param last the sequence up to which it has the stream
     */
    public record Copy(long last) implements Comparable<Copy> {
        /** The member has an empty store: it joined after the stream was written. */
        public static final Copy BLANK = new Copy(-1);

        /** The member could not be asked; it may have everything that was ever acknowledged. */
        public static final Copy UNSEEN = new Copy(Long.MAX_VALUE);

        boolean isEmpty() {
            return last < 0;
        }

        @Override
        public int compareTo(Copy other) {
            return Long.compare(last, other.last);
        }
    }

    /** The changes of membership. */
    public enum Change {
        NONE,
        /** New members fetch their copies. */
        FILLING,
        /** The server that took the place of another fetches its copy; all others stay, whatever their tags. */
        REPLACING,
        /** No request about the stream is answered any more; on 2.15 until the dead members are removed. */
        STUCK
    }

    /** The votes that an election needs. */
    int quorum() {
        return Quorum.of(Math.max(1, copies.size()));
    }

    /**
     * Returns whether these servers can elect a leader. Blank members count on every version: two blank replicas of three elected an empty leader while the one that held the data was down (2.10.27, 2.11.17, 2.12.15, 2.14.5).
     */
    public boolean elects(Set<ServerName> voters) {
        return copies.keySet().stream().filter(voters::contains).count() >= quorum();
    }

    /** Returns whether these servers can elect a leader that has none of the messages. */
    boolean canElectEmptyLeader(Set<ServerName> voters) {
        return copies.entrySet().stream()
                        .filter(c -> voters.contains(c.getKey()) && c.getValue().isEmpty())
                        .count()
                >= quorum();
    }

    /** The stream after a while: without a quorum it has no leader, and with one it elects the fullest member, as a shorter log gets no votes. */
    StreamGroup settled(Set<ServerName> reachable) {
        boolean elects = elects(reachable);
        if (leader == null ? !elects : elects && reachable.contains(leader) && copies.containsKey(leader)) {
            return this;
        }
        return withLeader(
                elects
                        ? copies.entrySet().stream()
                                .filter(e -> reachable.contains(e.getKey()))
                                .max(Map.Entry.<ServerName, Copy>comparingByValue()
                                        .thenComparing(Map.Entry.<ServerName, Copy>comparingByKey()
                                                .reversed()))
                                .map(Map.Entry::getKey)
                                .orElse(null)
                        : null);
    }

    /** The copies that are not blank, on these servers. */
    SortedMap<ServerName, Copy> replicasWithData(Set<ServerName> servers) {
        var held = new TreeMap<>(copies);
        held.keySet().retainAll(servers);
        held.values().removeIf(Copy::isEmpty);
        return held;
    }

    /** A stream that no answering server reports. */
    static StreamGroup unknown(StreamId id) {
        return new StreamGroup(id, 1, List.of(), new TreeMap<>(), null, false, Change.NONE);
    }

    StreamGroup withReplicas(int newReplicas) {
        return new StreamGroup(id, newReplicas, tags, copies, leader, recreated, change);
    }

    StreamGroup withPeers(SortedMap<ServerName, Copy> newPeers, @Nullable ServerName newLeader, Change newChange) {
        return new StreamGroup(id, replicas, tags, newPeers, newLeader, recreated, newChange);
    }

    StreamGroup withTags(List<String> newTags) {
        return new StreamGroup(id, replicas, newTags, copies, leader, recreated, change);
    }

    StreamGroup withLeader(@Nullable ServerName newLeader) {
        return withPeers(copies, newLeader, change);
    }

    /** The group without a member; if that one led, it needs another leader. */
    StreamGroup withoutPeer(ServerName member, Change newChange) {
        var remaining = new TreeMap<>(copies);
        remaining.remove(member);
        return withPeers(remaining, member.equals(leader) ? null : leader, newChange);
    }

    /** The group with these members, too; those that are new have nothing yet. */
    StreamGroup withAddedPeers(Collection<ServerName> members, Change newChange) {
        var all = new TreeMap<>(copies);
        members.forEach(s -> all.putIfAbsent(s, Copy.BLANK));
        return withPeers(all, leader, newChange);
    }

    /** The same group, in which these members have lost what they had. */
    StreamGroup withEmptyStoresOn(Collection<ServerName> members) {
        var left = new TreeMap<>(copies);
        left.replaceAll((member, copy) -> members.contains(member) ? Copy.BLANK : copy);
        return withPeers(left, leader, change);
    }

    StreamGroup recreatedOn(List<String> newTags, SortedMap<ServerName, Copy> members, @Nullable ServerName newLeader) {
        return new StreamGroup(id, replicas, newTags, members, newLeader, true, Change.NONE);
    }
}
