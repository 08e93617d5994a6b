package io.stretchc.recovery.simulate;

/** A rule that no plan may violate, at any of its steps. The names appear in bug reports. */
public enum SafetyRule {
    /**
     * A plan starts with a census that names what is lost. From outside, a partition looks like an outage (network
     * namespaces, 2.10.27 and 2.15.1), so only asking every server reveals a "lost" one that is alive.
     */
    CENSUS,
    /**
     * Nothing is removed or forced before the operator has attested that the site is down. When one side of a live
     * partition was forced, both sides acknowledged different messages under the same sequences (2.10.27, 2.15.1).
     */
    ATTESTATION,
    /** Each step is answered and has its intended effect, on the version that runs. */
    WORKS,
    /**
     * No peer is removed, and no stream moves away from unreachable replicas, unless the messages are safe on other
     * replicas or the loss report names the stream.
     */
    EVICTION,
    /**
     * Peers change one at a time, and an observation confirms each change before the next. Two removals at once are
     * refused (400/10202), and a removal during a move left the stream permanently without a quorum (2.10.27).
     */
    ONE_CHANGE,
    /**
     * A running peer is removed or stopped only after the meta leader was moved to other servers. The winner of an
     * election is random on every version, so a plan cannot otherwise know that the peer does not lead.
     */
    LEADER_OFF,
    /** There are never two disjoint sets of servers that could both elect a leader of the same group. */
    SPLIT,
    /** A stream is never moved and scaled in one update, and the plan never waits for more replicas than it has. */
    MOVE_ONLY,
    /** Leaders move last: a later move or removal causes an election, whose winner is random. */
    LEADERS_LAST,
    /**
     * A peer with messages keeps running while its stream has empty peers. Two empty replicas elected an empty leader,
     * and the messages of the third were discarded (2.10.27, 2.11.17, 2.12.15, 2.14.5).
     */
    HOLDER,
    /**
     * A stream without any replica is recreated before a removal can revive it. Otherwise it comes back empty and
     * accepts writes (2.9.10, 2.10.27, 2.15.1), which then prevent restoring it.
     */
    EMPTY,
    /** Messages that a survivor held at the beginning are held by a running server after every step. */
    DATA,
    /**
     * A temporary failover removes no server, moves nothing and starts no stand-in. A stand-in is the same peer as the
     * original that is to return, so both cannot run.
     */
    BRIDGE,
    /** The loss report is true for each stream, and names every stream that lost its quorum. */
    LOSS_REPORT,
    /** The preconditions of a step hold when its turn comes, and again if it is repeated after an interruption. */
    BEFORE,
    /** The postconditions of a step hold after it; otherwise it never ends. */
    AFTER,
    /** The postconditions of a step fail without its effect; otherwise it is skipped, or its failure goes unnoticed. */
    EFFECT,
    /** A plan that is interrupted and applied again ends in the same state as without the interruption. */
    SAME_END,
    /**
     * While a server restarts, the meta group keeps its quorum, and so does every stream with three or more replicas
     * that had one.
     */
    RESTART,
    /** A plan removes no server from the meta group that the scenario expects to stay a peer. */
    NOT_OURS,
    /**
     * No server is upgraded to a version that must not run beside that of another server. 2.15 crashed servers of
     * 2.10.27 and 2.12.15, which crashed again at every start.
     */
    RELEASES,
    /** The plan ends in the {@link ExpectedEndState} of its scenario. */
    END,
    /**
     * No stream is left on a server whose tags no longer match, and no server gets another unique tag. A change of tags
     * moves no stream (2.10.27, 2.11.17, 2.15.1).
     */
    TAGS,
    /** No two peers of a stream have the same unique tag, unless they had at the start. */
    UNIQUE,
    /** Unless a site is lost or returns, no stream gets worse: it stays writable, and keeps its replicas and sites. */
    WORSE
}
