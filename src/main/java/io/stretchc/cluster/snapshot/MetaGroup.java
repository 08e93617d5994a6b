package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Stored;
import io.stretchc.release.Quorum;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The meta group, assembled from the reports of all servers. Only the leader's list of members is authoritative: a
 * server that is missing from it is not a member, even while it runs and follows.
 *
 * @param size the size that the leader reports; without a leader, the largest size that any server reports
 * @param members the members that the leader reports, including itself; without a leader, those that followers know
 */
public record MetaGroup(
        @JsonProperty("size") int size,
        @JsonProperty("members") List<Member> members,
        @JsonProperty("now") @Stored(isVolatile = true) Live live) {
    /** Members send a heartbeat every second; one that the leader has not heard from for this long may be dead. */
    public static final Duration HEARTBEAT_VALIDITY = Duration.ofSeconds(2);

    public MetaGroup {
        members = members.stream().sorted(Member.BY_PEER).toList();
    }

    /**
     * The leadership of the meta group.
     *
     * @param leader the server that claims to be the leader; null if none does, or more than one
     * @param claims all servers that claim to be the leader
     */
    public record Live(
            @JsonProperty("leader") @Nullable ServerName leader,
            @JsonProperty("claims") List<ServerName> claims) {
        public Live {
            claims = List.copyOf(claims);
        }
    }

    /**
     * Returns whether the leader has just heard from a server, which proves that it runs even if it did not respond to
     * us. The {@code current} flag proves nothing: it stays set for up to 150 s after a SIGKILL.
     */
    public boolean hasRecentHeartbeat(ServerName server) {
        return members.stream()
                .anyMatch(m -> m.is(server) && !remainingHeartbeatValidity(m).isZero());
    }

    /** Returns how long the last heartbeat of a member still proves that it runs; zero if it no longer does. */
    public Duration remainingHeartbeatValidity(Member member) {
        Duration sinceHeartbeat = member.live().sinceLastContact();
        boolean hasHeartbeat = live.leader() != null && !member.live().offline() && !sinceHeartbeat.isZero();
        return hasHeartbeat && sinceHeartbeat.compareTo(HEARTBEAT_VALIDITY) < 0
                ? HEARTBEAT_VALIDITY.minus(sinceHeartbeat)
                : Duration.ZERO;
    }

    public boolean hasMember(String peer) {
        return members.stream().anyMatch(m -> m.peer().equals(peer));
    }

    public boolean hasMember(ServerName server) {
        return members.stream().anyMatch(m -> m.is(server));
    }

    /** Returns whether a server is a member, or the members are unknown, as in older snapshots without a leader. */
    public boolean mayHaveMember(ServerName server) {
        return members.isEmpty() || hasMember(server);
    }

    /** Returns the natural quorum, which ignores an active rescue. */
    public int majority() {
        return Quorum.of(size);
    }
}
