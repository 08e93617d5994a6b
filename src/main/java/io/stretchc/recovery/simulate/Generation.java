package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ServerFact;

/** A range of nats-server versions with the same election rules; {@link ServerFact} has the evidence. */
public enum Generation {
    /** Up to 2.11: an empty voter counts like any other, and a candidate takes an unknown voter for a peer. */
    EVERY_VOTE,
    /**
     * 2.12.0 to 2.12.13 and 2.14.0 to 2.14.3: the vote of an empty log counts only if as many servers vote as the group
     * has peers. Unknown voters count.
     */
    EMPTY_VOTES_NEED_ALL,
    /** From 2.12.14 and 2.14.4: like {@link #EMPTY_VOTES_NEED_ALL}, but votes of unknown servers are ignored. */
    KNOWN_PEERS,
    /** From 2.15: like {@link #KNOWN_PEERS}, and {@code META.RESCUE} can lower the quorum of a server. */
    RESCUE;

    public static Generation of(ServerVersion version) {
        if (ServerFact.META_RESCUE.isTrueFor(version)) {
            return RESCUE;
        }
        if (ServerFact.UNKNOWN_VOTES_IGNORED.isTrueFor(version)) {
            return KNOWN_PEERS;
        }
        return ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS.isTrueFor(version) ? EMPTY_VOTES_NEED_ALL : EVERY_VOTE;
    }

    /** Returns whether an empty server with a new name can cast a vote that counts. */
    boolean countsUnknownVoters() {
        return this == EVERY_VOTE || this == EMPTY_VOTES_NEED_ALL;
    }
}
