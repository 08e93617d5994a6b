package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Key;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The meta group, assembled from the reports of the servers. Its members are those that the leader lists, including
 * itself: that list alone decides, and a server missing there does not count even while it runs and follows.
 *
 * @param size size reported by the leader; without a leader, the largest size that any server reports
 * @param members members reported by the leader; without a leader, those that followers know
 */
public record MetaGroup(
        @JsonProperty("size") int size,
        @JsonProperty("members") List<Member> members,
        @JsonProperty("now") @Key(passing = true) Now now) {
    /** A member that the leader has not heard of for so long may be dead: members report every second. */
    public static final Duration LATELY = Duration.ofSeconds(2);

    public MetaGroup {
        members = InOrder.of(members, Member.BY_PEER);
    }

    /**
     * The values that change by themselves.
     *
     * @param leader the one server that claims to be the leader; null if none does, or more than one
     * @param claims all servers that claim to be the leader
     */
    public record Now(
            @JsonProperty("leader") @Nullable ServerName leader,
            @JsonProperty("claims") List<ServerName> claims) {
        public Now {
            claims = List.copyOf(claims);
        }
    }

    /**
     * Returns whether the leader heard of a server a moment ago: then it runs, even if it did not answer. Only the time
     * counts, since leaders call a member current for up to 150 s after a SIGKILL.
     */
    public boolean hears(ServerName server) {
        return members.stream().anyMatch(m -> m.is(server) && !countsOn(m).isZero());
    }

    /** How long a member still counts as heard of a moment ago if nothing more is heard; zero if it does not. */
    public Duration countsOn(Member member) {
        Duration silent = member.now().active();
        boolean heard = now.leader() != null && !member.now().offline() && !silent.isZero();
        return heard && silent.compareTo(LATELY) < 0 ? LATELY.minus(silent) : Duration.ZERO;
    }

    /** Returns whether the peer with this id is one of the members that are known. */
    public boolean counts(String peer) {
        return members.stream().anyMatch(m -> m.peer().equals(peer));
    }

    /** Returns whether a server is one of the members that are known. */
    public boolean counts(ServerName server) {
        return members.stream().anyMatch(m -> m.is(server));
    }

    /** Returns whether a server is a member, or may be one: without a leader, snapshots of earlier releases do not have them. */
    public boolean mayCount(ServerName server) {
        return members.isEmpty() || counts(server);
    }

    /** The number of members in a majority, whether or not a rescue is active. */
    public int majority() {
        return size / 2 + 1;
    }
}
