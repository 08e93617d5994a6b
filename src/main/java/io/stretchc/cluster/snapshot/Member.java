package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Key;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member of a raft group, as the leader of the group sees it; without a leader, as a follower does.
 *
 * @param name null if the server no longer knows it and only has the peer id
 */
public record Member(
        @JsonProperty("name") @Nullable ServerName name,
        @JsonProperty("peer") String peer,
        @JsonProperty("now") @Key(passing = true) Now now) {
    static final Comparator<Member> BY_PEER = Comparator.comparing(Member::peer);

    /**
     * The values that change by themselves.
     *
     * @param current whether it has everything that is committed, and was heard of recently
     * @param offline whether the leader considers it gone; after a SIGKILL that takes 150 s and more
     * @param lag number of entries that it is behind
     * @param active time since it was last heard of
     * @param keepsUp whether it soon had what its leader had at this look; null if it had everything, or if nobody looked
     * again
     */
    public record Now(
            @JsonProperty("current") boolean current,
            @JsonProperty("offline") boolean offline,
            @JsonProperty("lag") long lag,
            @JsonProperty("active_ns") Duration active,
            @JsonProperty("keeps_up") @Nullable Boolean keepsUp) {
        /** The values of one look. */
        public Now(boolean current, boolean offline, long lag, Duration active) {
            this(current, offline, lag, active, null);
        }

        @Override
        public int hashCode() {
            return Long.hashCode(lag) + active.hashCode() + Boolean.hashCode(current);
        }
    }

    // The generated ones take long, and a snapshot may have a million members.
    @Override
    public int hashCode() {
        return peer.hashCode();
    }

    /** Returns whether the name of one of them is unknown. */
    static boolean nameless(List<Member> members) {
        for (Member member : members) { // asked for each group of thousands of streams
            if (member.name == null) {
                return true;
            }
        }
        return false;
    }

    /** Its name, or its peer id if the name is unknown. */
    public String label() {
        return name == null ? "(peer " + peer + ")" : name.text();
    }

    /** Returns whether it is this server: by name, or by peer id if a restarted group knows nothing else. */
    public boolean is(ServerName server) {
        return name == null ? server.peerId().equals(peer) : server.equals(name);
    }

    /** Returns whether it is one of these servers. */
    public boolean on(Collection<ServerName> servers) {
        return servers.stream().anyMatch(this::is);
    }

    /**
     * Returns whether it counts as a working replica. It has everything, or soon had what its leader had when the cluster was
     * looked at: while messages arrive, a member is always some entries behind. Whether it answers is for the caller to ask:
     * leaders call a dead member current for 20 s to 150 s.
     */
    public boolean keepsUp() {
        return !now.offline() && (now.keepsUp() == null ? now.current() : now.keepsUp());
    }

    /** Returns whether it had everything at the moment of the look. */
    public boolean standsStill() {
        return now.current() && !now.offline() && now.lag() == 0;
    }

    /** The same member, after a later look. */
    public Member keepingUp(boolean does) {
        return new Member(name, peer, new Now(now.current(), now.offline(), now.lag(), now.active(), does));
    }
}
