package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ServerFact;

/** Versions of nats-server with the same election rules; {@link ServerFact} has the evidence. */
public enum Generation {
    /** Up to 2.11: an empty voter counts like any other, and a candidate takes an unknown voter for a peer. */
    EVERY_VOTE,
    /** 2.12.0 to 2.12.13, 2.14.0 to 2.14.3: an empty log's vote counts only when all members voted; unknown voters count. */
    WHOLE_GROUP,
    /** 2.12.14 and later, 2.14.4 and later: the same, and votes of peers that the group does not know are ignored. */
    KNOWN_PEERS,
    /** From 2.15 on: the same, and the quorum of a server can be lowered ({@code META.RESCUE}). */
    RESCUE;

    /** The generation of a version. */
    public static Generation of(ServerVersion version) {
        if (ServerFact.META_RESCUE.isTrueFor(version)) {
            return RESCUE;
        }
        if (ServerFact.UNKNOWN_VOTES_IGNORED.isTrueFor(version)) {
            return KNOWN_PEERS;
        }
        return ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS.isTrueFor(version) ? WHOLE_GROUP : EVERY_VOTE;
    }

    /** Returns whether an empty server with a new name can cast a vote that counts. */
    boolean countsUnknownVoters() {
        return this == EVERY_VOTE || this == WHOLE_GROUP;
    }
}
