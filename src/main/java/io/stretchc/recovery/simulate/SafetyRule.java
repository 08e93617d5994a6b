package io.stretchc.recovery.simulate;

/** A rule that no plan may break, at any of its steps. */
public enum SafetyRule {
    /**
     * A plan starts with a census that names what is lost. From outside, a partition looks like a death (network namespaces, 2.10.27 and 2.15.1): only asking every server reveals one that was called lost but answers.
     */
    CENSUS,
    /**
     * Nothing is removed or forced before a person has attested that the site is gone. After one side of a live partition was forced, both sides acknowledged different messages under the same sequences (2.10.27, 2.15.1).
     */
    ATTESTATION,
    /** Each step is answered and has its intended effect, on the version that runs. */
    WORKS,
    /**
     * No server is removed, and no stream moves away from copies that are out of reach, before the streams that need the copy are safe elsewhere or in the loss report.
     */
    EVICTION,
    /**
     * Memberships change one at a time, and each change is confirmed by an observation before the next. Two removals at once are refused (400/10202); a removal while a stream moved left it without quorum for good on 2.10.27.
     */
    ONE_CHANGE,
    /**
     * A running member is removed or stopped only after the lead of the meta group has moved to other servers: the winner of an election is random on every version, so a plan cannot know that this server does not lead.
     */
    LEADER_OFF,
    /** There are never two disjoint sets of servers that could both elect a leader of the same group. */
    SPLIT,
    /** A stream is never moved and scaled in one update, and the plan never waits for more replicas than it has. */
    MOVE_ONLY,
    /** Leaders move last: a later move or removal causes an election, whose winner is random. */
    LEADERS_LAST,
    /**
     * The holder of the data keeps running while blank members of its group exist. Two blank replicas elected an empty leader, and the holder's messages were discarded (2.10.27, 2.11.17, 2.12.15, 2.14.5).
     */
    HOLDER,
    /**
     * A stream with no copy left is created anew before a removal can bring it back: otherwise it comes back empty and accepts writes (2.9.10, 2.10.27, 2.15.1), which then prevent restoring it.
     */
    EMPTY,
    /** Messages that a survivor held at the beginning are held by a running server after every step. */
    DATA,
    /**
     * A bridge removes no server, moves nothing and starts no stand-in. A stand-in is the same member as the original that is to come back, so they cannot be combined.
     */
    BRIDGE,
    /** The loss report is true for each stream, and names every stream that lost its majority. */
    LOSS_REPORT,
    /** The conditions before a step hold when its turn comes, and hold again if it is called once more: otherwise it is never called. */
    BEFORE,
    /** The conditions after a step hold once it is carried out: otherwise it never ends. */
    AFTER,
    /** The conditions after a step show its effect: if they hold without it, the step is skipped, or its failure not noticed. */
    EFFECT,
    /** A plan that is interrupted and applied again ends in the same state as without the interruption. */
    SAME_END,
    /**
     * While a server restarts, the meta group keeps its quorum, and so does every stream of three replicas or more that had one.
     */
    RESTART,
    /**
     * A plan that brings servers back or removes traces removes no server of the topology from the meta group, except the one that it replaces.
     */
    NOT_OURS,
    /**
     * No server is upgraded to a release that may not run beside another server of the cluster: 2.15 ended servers of 2.10.27
     * and 2.12.15, which ended again at every start.
     */
    RELEASES,
    /** At the end, the cluster is in the state that the scenario is for. */
    END,
    /**
     * A change of tags moves no stream (2.10.27, 2.11.17, 2.15.1): no stream may be left on a server whose tags no longer match, and no server may get another unique tag.
     */
    TAGS,
    /** No two members of a stream have the same unique tag, unless they had it at the beginning. */
    UNIQUE,
    /** When no site is lost, no stream ends up worse than it was: it accepts writes, and keeps its copies and its sites. */
    WORSE
}
