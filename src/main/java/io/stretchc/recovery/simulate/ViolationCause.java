package io.stretchc.recovery.simulate;

/** The ways in which a plan can violate a {@link SafetyRule}, grouped by rule. */
public enum ViolationCause {
    /** The first step is not a census that names the lost site. */
    NO_CENSUS(SafetyRule.CENSUS),

    /** A step gives up a site that nobody has attested as lost. */
    SITE_NOT_ATTESTED(SafetyRule.ATTESTATION),

    /** A server of a site that is called lost is reachable. */
    LOST_SERVER_RESPONDS(SafetyRule.WORKS),
    /** The server of a step does not run, or not with JetStream. */
    SERVER_UNAVAILABLE(SafetyRule.WORKS),
    /** Another process has the name of the server to be started. */
    SERVER_ALREADY_RUNS(SafetyRule.WORKS),
    /** The meta leader still rejects the name of a removed server. */
    NAME_NOT_ADMITTED(SafetyRule.WORKS),
    /** The server is not a reachable peer of the meta group. */
    NOT_A_META_PEER(SafetyRule.WORKS),
    /** A request needs a meta leader, and there is none. */
    NO_META_LEADER(SafetyRule.WORKS),
    /** The reachable servers cannot elect a meta leader. */
    META_ELECTION_FAILS(SafetyRule.WORKS),
    /** The version has no {@code META.RESCUE}. */
    RESCUE_UNSUPPORTED(SafetyRule.WORKS),
    /** A rescue has an invalid quorum, or the meta group has a leader. */
    RESCUE_REJECTED(SafetyRule.WORKS),
    /** None of the preferred servers can become the leader. */
    NO_PREFERRED_LEADER(SafetyRule.WORKS),
    /** The step needs the credentials of an account for which the plan has none. */
    CREDENTIALS_MISSING(SafetyRule.WORKS),

    /** A stream regains its quorum only under some meta leaders, and the plan has not chosen one. */
    META_LEADER_NOT_CHOSEN(SafetyRule.WORKS),

    /** The stream does not exist. */
    STREAM_MISSING(SafetyRule.WORKS),
    /** The stream has no leader, or too few replicas for the request. */
    STREAM_WITHOUT_QUORUM(SafetyRule.WORKS),
    /** The version updates a stream without a quorum only after its dead peers are removed. */
    UPDATE_BEFORE_REMOVALS(SafetyRule.WORKS),
    /** An earlier change of the stream's peers never completes. */
    STREAM_STUCK(SafetyRule.WORKS),
    /** Too few servers match the placement of the stream. */
    NO_SUITABLE_PEERS(SafetyRule.WORKS),
    /** A backup would replace messages that a running server has. */
    RESTORE_OVER_MESSAGES(SafetyRule.WORKS),

    /** A move gives up unreachable replicas that the loss report does not mention. */
    MOVE_ABANDONS_REPLICAS(SafetyRule.EVICTION),
    /** A removal gives up a needed replica that the loss report does not mention. */
    REMOVAL_ABANDONS_REPLICA(SafetyRule.EVICTION),

    /** A wait tolerates more missing replicas than are unreachable. */
    WAIT_SKIPS_LIVE_PEERS(SafetyRule.ONE_CHANGE),
    /** The peers of a stream change again before its last change is confirmed. */
    STREAM_STILL_CHANGING(SafetyRule.ONE_CHANGE),
    /** The meta group changes before the move of a stream is confirmed. */
    META_CHANGE_DURING_MOVE(SafetyRule.ONE_CHANGE),
    /** Peers change before a forced election is confirmed. */
    CHANGE_BEFORE_META_LEADER(SafetyRule.ONE_CHANGE),
    /** The plan ends before a forced election is confirmed. */
    END_BEFORE_META_LEADER(SafetyRule.ONE_CHANGE),
    /** The plan ends before the move of a stream is confirmed. */
    END_DURING_MOVE(SafetyRule.ONE_CHANGE),

    /** The server that leaves may be the meta leader. */
    LEAVING_SERVER_MAY_LEAD(SafetyRule.LEADER_OFF),

    /** The reachable servers could form two quorums of the meta group. */
    TWO_REACHABLE_QUORUMS(SafetyRule.SPLIT),
    /** Both sides of a partition could elect a meta leader. */
    META_QUORUM_ON_BOTH_SIDES(SafetyRule.SPLIT),
    /** Both sides of a partition could elect a leader of the stream. */
    STREAM_QUORUM_ON_BOTH_SIDES(SafetyRule.SPLIT),

    /** A step waits for more replicas than the stream has. */
    AWAITS_TOO_MANY_REPLICAS(SafetyRule.MOVE_ONLY),

    /** A later step may undo a leader move. */
    LEADER_MOVE_UNDONE(SafetyRule.LEADERS_LAST),

    /** A peer with messages leaves while other peers are empty. */
    DATA_HOLDER_LEAVES(SafetyRule.HOLDER),
    /** Empty peers can elect a leader while those with messages are unreachable. */
    EMPTY_LEADER_POSSIBLE(SafetyRule.HOLDER),

    /** A removal brings a stream back empty before it is recreated. */
    STREAM_REVIVED_EMPTY(SafetyRule.EMPTY),

    /** No running server has messages that a survivor had. */
    MESSAGES_LOST(SafetyRule.DATA),

    /** A step of a temporary failover keeps the site from rejoining. */
    FAILOVER_NOT_REVERSIBLE(SafetyRule.BRIDGE),

    /** The loss report omits a stream that lost its quorum. */
    LOSS_NOT_REPORTED(SafetyRule.LOSS_REPORT),
    /** The loss report has the wrong impact, sequence or backup for a stream. */
    LOSS_MISREPORTED(SafetyRule.LOSS_REPORT),

    /** A precondition never holds. */
    STEP_NEVER_BEGINS(SafetyRule.BEFORE),
    /** A precondition does not hold when the step is repeated. */
    STEP_NEVER_RESUMES(SafetyRule.BEFORE),

    /** A postcondition never holds. */
    STEP_NEVER_ENDS(SafetyRule.AFTER),

    /** Nothing shows the effect of the step. */
    NO_POSTCONDITIONS(SafetyRule.EFFECT),
    /** The postconditions hold before the step. */
    STEP_SKIPPED(SafetyRule.EFFECT),
    /** The postconditions also hold if the wrong server leads. */
    ACCEPTS_OTHER_LEADER(SafetyRule.EFFECT),
    /** The postconditions also hold if an awaited server is unreachable. */
    ACCEPTS_UNREACHABLE_SERVER(SafetyRule.EFFECT),
    /** The postconditions also hold if a server of the lost site responds. */
    ACCEPTS_LOST_SERVER(SafetyRule.EFFECT),
    /** The postconditions also hold if the stream has no leader. */
    ACCEPTS_LEADERLESS_STREAM(SafetyRule.EFFECT),
    /** The postconditions also hold if one replica has no messages. */
    ACCEPTS_EMPTY_REPLICA(SafetyRule.EFFECT),
    /** The postconditions also hold if all messages are lost. */
    ACCEPTS_EMPTY_STREAM(SafetyRule.EFFECT),

    /** A step fails when the plan is applied again. */
    REPEATED_STEP_FAILS(SafetyRule.SAME_END),
    /** The plan has another result when it is applied again. */
    RESUMED_PLAN_ENDS_DIFFERENTLY(SafetyRule.SAME_END),

    /** The meta group has no quorum during a restart. */
    RESTART_COSTS_META_QUORUM(SafetyRule.RESTART),
    /** A stream has no quorum during a restart. */
    RESTART_COSTS_STREAM_QUORUM(SafetyRule.RESTART),

    /** A step removes a server that is to stay a peer. */
    REMOVES_STAYING_SERVER(SafetyRule.NOT_OURS),

    /** Two incompatible versions would run side by side. */
    INCOMPATIBLE_VERSIONS(SafetyRule.RELEASES),

    /** The meta group has no leader. */
    ENDS_WITHOUT_META_LEADER(SafetyRule.END),
    /** A rescue is still in effect. */
    QUORUM_STILL_LOWERED(SafetyRule.END),
    /** A server that is to stay is no longer a peer. */
    PEER_LOST(SafetyRule.END),
    /** A server that is to become a peer has not joined. */
    PEER_NOT_JOINED(SafetyRule.END),
    /** A server that is to be gone still runs. */
    LEAVING_SERVER_RUNS(SafetyRule.END),
    /** A peer does not run. */
    DEAD_PEER_REMAINS(SafetyRule.END),
    /** An arbiter or stand-in is still a peer. */
    STANDBY_REMAINS(SafetyRule.END),
    /** A removed server runs with its JetStream disabled. */
    REMOVED_SERVER_RUNS(SafetyRule.END),
    /** A drained server still leads a group, or is needed for its quorum. */
    DRAINED_SERVER_NEEDED(SafetyRule.END),
    /** A stream that accepted writes before a temporary failover does not after it. */
    STREAM_NO_LONGER_WRITABLE(SafetyRule.END),
    /** A stream has no leader. */
    STREAM_NOT_WRITABLE(SafetyRule.END),
    /** A stream has other tags or another number of replicas than it should. */
    STREAM_GOAL_MISSED(SafetyRule.END),
    /** A stream lacks current replicas. */
    STREAM_UNDER_REPLICATED(SafetyRule.END),

    /** A server gets another unique tag. */
    UNIQUE_TAG_CHANGED(SafetyRule.TAGS),
    /** A server loses a tag that one of its streams needs. */
    REPLICA_ON_UNMATCHED_SERVER(SafetyRule.TAGS),

    /** Two peers of a stream have the same unique tag. */
    DUPLICATE_UNIQUE_TAG(SafetyRule.UNIQUE),

    /** A stream that accepted writes loses its quorum. */
    WRITES_INTERRUPTED(SafetyRule.WORSE),
    /** A stream ends with fewer replicas. */
    FEWER_REPLICAS(SafetyRule.WORSE),
    /** A stream ends in fewer sites, which the loss report does not mention. */
    FEWER_SITES(SafetyRule.WORSE);

    private final SafetyRule rule;

    ViolationCause(SafetyRule rule) {
        this.rule = rule;
    }

    public SafetyRule rule() {
        return rule;
    }
}
