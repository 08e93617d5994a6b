package io.stretchc.change.survival;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A raft group: the meta group, a stream or a consumer.
 *
 * @param account empty for the meta group
 * @param name of the stream, or of the stream and the consumer; empty for the meta group
 * @param size number of members
 * @param slots where members can be. Each place takes at most one member, so the servers of a place are those that
 * share a unique tag. As many places as members means that it is known where they are.
 * @param directReads whether a copy without a leader answers direct gets
 */
public record Group(
        @JsonProperty("kind") Kind kind,
        @JsonProperty("account") String account,
        @JsonProperty("name") String name,
        @JsonProperty("size") int size,
        @JsonProperty("places") List<Set<ServerName>> slots,
        @JsonProperty("direct_reads") boolean directReads) {
    /** The kinds of groups, in the order in which they are listed. */
    public enum Kind {
        @JsonProperty("meta")
        META,
        @JsonProperty("stream")
        STREAM,
        @JsonProperty("consumer")
        CONSUMER
    }

    public Group {
        size = Math.min(size, slots.size());
    }

    /** The groups in lists of those that have the same fate in every loss. */
    static List<List<Group>> groupByEquivalence(List<Group> groups) {
        return List.copyOf(groups.stream()
                .collect(Collectors.groupingBy(
                        g -> List.of(g.kind, g.size, g.slots, g.directReads),
                        LinkedHashMap::new,
                        Collectors.toUnmodifiableList()))
                .values());
    }

    /** A group whose members are known. */
    static Group onServers(
            Kind kind, String account, String name, Collection<ServerName> members, boolean directReads) {
        List<Set<ServerName>> places = members.stream().map(Set::of).toList();
        return new Group(kind, account, name, members.size(), places, directReads);
    }

    /** Returns whether it is known where the members are. */
    public boolean placed() {
        return slots.size() == size && slots.stream().allMatch(p -> p.size() == 1);
    }

    /** The servers on which members are or can be. */
    public Set<ServerName> servers() {
        var all = new TreeSet<ServerName>();
        slots.forEach(all::addAll);
        return all;
    }

    /** The number of members that are left after a loss if as many as possible were on the lost servers. */
    public int left(Set<ServerName> lost) {
        return size
                - Math.min(size, (int) slots.stream()
                        .filter(p -> p.stream().anyMatch(lost::contains))
                        .count());
    }

    /** The number of members that are left after a loss if as few as possible were on the lost servers. */
    public int leftAtBest(Set<ServerName> lost) {
        return Math.min(
                size, (int) slots.stream().filter(p -> !lost.containsAll(p)).count());
    }

    /** The fate on a loss, for the worst places that the members can have. */
    public GroupFate fate(Set<ServerName> lost) {
        return GroupFate.of(size, left(lost), directReads);
    }

    /** The fate with this many members left. */
    GroupFate fate(int survivors) {
        return GroupFate.of(size, survivors, directReads);
    }
}
