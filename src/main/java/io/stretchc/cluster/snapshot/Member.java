package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Stored;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A member of a Raft group, as the group's leader sees it; without a leader, as a follower does.
 *
 * @param name null if the reporting server knows only the peer id
 */
public record Member(
        @JsonProperty("name") @Nullable ServerName name,
        @JsonProperty("peer") String peer,
        @JsonProperty("now") @Stored(isVolatile = true) Live live) {
    static final Comparator<Member> BY_PEER = Comparator.comparing(Member::peer);

    /**
     * The replication state of a member.
     *
     * @param current whether it has all committed entries and was heard from recently
     * @param offline whether the leader considers it down; after a SIGKILL that takes 150 s or more
     * @param lag the number of entries that it is behind
     * @param sinceLastContact the time since the leader last heard from it
     * @param keepsUp whether it caught up, within a second, with what its leader had at the time of the observation;
     *     null if it was not behind or was not probed again
     */
    public record Live(
            @JsonProperty("current") boolean current,
            @JsonProperty("offline") boolean offline,
            @JsonProperty("lag") long lag,
            @JsonProperty("active_ns") Duration sinceLastContact,
            @JsonProperty("keeps_up") @Nullable Boolean keepsUp) {
        /** Creates the state of a member that was not probed again. */
        public Live(boolean current, boolean offline, long lag, Duration active) {
            this(current, offline, lag, active, null);
        }

        /** Creates the state of an online member about which nothing else is known. */
        public static Live withoutLag(boolean current) {
            return new Live(current, /* offline= */ false, 0, Duration.ZERO);
        }
    }

    /** Returns the name for display, or the peer id if the name is unknown. */
    public String label() {
        return name == null ? "(peer " + peer + ")" : name.text();
    }

    /** Returns whether this member is the given server. Compares peer ids if a restarted group has lost the name. */
    public boolean is(ServerName server) {
        return name == null ? server.peerId().equals(peer) : server.equals(name);
    }

    public boolean isAnyOf(Collection<ServerName> servers) {
        return servers.stream().anyMatch(this::is);
    }

    /**
     * Returns whether the member is current, or caught up with its leader shortly after the observation. Under load a
     * member is always some entries behind. The caller must also check that the server is reachable: leaders report a
     * dead member as current for 20 s to 150 s.
     */
    public boolean keepsUp() {
        return !live.offline() && (live.keepsUp() == null ? live.current() : live.keepsUp());
    }

    /** Returns whether the member had no lag at all when it was observed. */
    public boolean hasNoLag() {
        return live.current() && !live.offline() && live.lag() == 0;
    }

    public Member withKeepsUp(boolean keepsUp) {
        return new Member(
                name, peer, new Live(live.current(), live.offline(), live.lag(), live.sinceLastContact(), keepsUp));
    }
}
