package io.stretchc.change.survival;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import io.stretchc.release.Quorum;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A Raft group: the meta group, a stream or a consumer.
 *
 * @param account empty for the meta group
 * @param name the name of the stream, or of the stream and the consumer; empty for the meta group
 * @param size the number of peers
 * @param slots where peers can be. A slot is a set of servers that share a unique tag, and takes at most one peer. An
 *     observed group has one slot with one server for each peer
 * @param directReads whether a replica answers direct gets without a leader
 * @param unreachable the peers that are down before any loss. They do not vote, but their replicas are not lost. A peer
 *     whose name is unknown is down too, and has an empty slot
 */
public record RaftGroup(
        @JsonProperty("kind") Kind kind,
        @JsonProperty("account") String account,
        @JsonProperty("name") String name,
        @JsonProperty("size") int size,
        @JsonProperty("places") List<Set<ServerName>> slots,
        @JsonProperty("direct_reads") boolean directReads,
        @JsonProperty("unreachable") Set<ServerName> unreachable) {
    /** The kinds of groups, in the order in which they are listed. */
    public enum Kind {
        @JsonProperty("meta")
        META,
        @JsonProperty("stream")
        STREAM,
        @JsonProperty("consumer")
        CONSUMER
    }

    /** Separates the names of a stream and its consumer. Neither can contain {@code >}. */
    static final String CONSUMER_SEPARATOR = " > ";

    public RaftGroup {
        size = Math.min(size, slots.size());
    }

    /** Creates a group whose peers are all up. */
    public RaftGroup(
            Kind kind, String account, String name, int size, List<Set<ServerName>> slots, boolean directReads) {
        this(kind, account, name, size, slots, directReads, Set.of());
    }

    /** Partitions groups into lists of those that have the same outcome in every loss. */
    static List<List<RaftGroup>> groupByEquivalence(List<RaftGroup> groups) {
        return List.copyOf(groups.stream()
                .collect(Collectors.groupingBy(
                        g -> List.of(g.kind, g.size, g.slots, g.directReads, g.unreachable),
                        LinkedHashMap::new,
                        Collectors.toUnmodifiableList()))
                .values());
    }

    /** Creates a group whose peers are known. */
    static RaftGroup onServers(
            Kind kind, String account, String name, Collection<ServerName> members, boolean directReads) {
        List<Set<ServerName>> places = members.stream().map(Set::of).toList();
        return new RaftGroup(kind, account, name, members.size(), places, directReads);
    }

    /** Returns this group with the given number of peers, of which only those on these servers are up. */
    RaftGroup withPeersUp(int peers, Set<ServerName> reachable) {
        var places = new ArrayList<>(slots);
        places.addAll(Collections.nCopies(Math.max(0, peers - size), Set.of()));
        var down = new TreeSet<>(servers());
        down.removeAll(reachable);
        return new RaftGroup(kind, account, name, places.size(), places, directReads, down);
    }

    /** Returns the number of peers that are up before any loss. */
    public int peersUp() {
        return survivorsAtWorst(Set.of());
    }

    /** Returns the smallest number of further peers whose loss costs the quorum; 0 if that is lost already. */
    int peersToStop() {
        return Math.max(0, Quorum.faultTolerance(size) + 1 - (size - peersUp()));
    }

    /** Returns the name of the stream, or of the stream of a consumer. */
    public String streamName() {
        return name.split(CONSUMER_SEPARATOR, 2)[0];
    }

    /** Returns the name of the consumer; only for that kind of group. */
    public String consumerName() {
        return name.split(CONSUMER_SEPARATOR, 2)[1];
    }

    /** Returns whether it is known on which servers the peers are. */
    public boolean isPlacementKnown() {
        return slots.size() == size && slots.stream().allMatch(p -> p.size() == 1);
    }

    /** Returns the servers on which peers are or can be. */
    public Set<ServerName> servers() {
        var all = new TreeSet<ServerName>();
        slots.forEach(all::addAll);
        return all;
    }

    /** Returns the number of peers that are still up if as many as possible were on the lost servers. */
    public int survivorsAtWorst(Set<ServerName> lost) {
        return Math.max(0, size - countSlots(slot -> isDown(slot) || !Collections.disjoint(slot, lost)));
    }

    /** Returns the number of peers that are still up if as few as possible were on the lost servers. */
    public int survivorsAtBest(Set<ServerName> lost) {
        return Math.min(size, countSlots(slot -> !isDown(slot) && !lost.containsAll(slot)));
    }

    boolean isDown(Set<ServerName> slot) {
        return unreachable.containsAll(slot);
    }

    private int countSlots(Predicate<Set<ServerName>> filter) {
        return (int) slots.stream().filter(filter).count();
    }

    /** Returns the outcome of a loss for the worst possible placement. */
    public GroupOutcome outcome(Set<ServerName> lost) {
        return outcome(countSlots(slot -> !Collections.disjoint(slot, lost)), survivorsAtWorst(lost));
    }

    /** Returns the outcome of losing a number of the group's peers. */
    public GroupOutcome outcomeOfLosing(int peers) {
        return outcome(peers, Math.max(0, peersUp() - peers));
    }

    GroupOutcome outcome(int lostPeers, int peersUp) {
        return GroupOutcome.of(size, lostPeers, peersUp, directReads);
    }
}
