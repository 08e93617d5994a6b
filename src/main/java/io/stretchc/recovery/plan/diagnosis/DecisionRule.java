package io.stretchc.recovery.plan.diagnosis;

/** The names of the rows in the decision table of {@link ScenarioSelector}, which documents them, in its order. */
public enum DecisionRule {
    STANDALONE_SERVER,
    CHANGE_HALF_APPLIED,
    UNMET_PRECONDITION,
    STALE_STREAM_LEADER,
    REPLACEMENT_RUNS,
    CLUSTER_OFFLINE,
    SERVER_UNREACHABLE,
    PEERS_UNREACHABLE,
    NO_SHARED_QUORUM,
    NO_META_LEADER,
    STREAM_LACKS_PEERS,
    SERVER_JUST_STARTED,
    RECOVERY_UNFINISHED,
    REPLICA_DAMAGED,
    LOST_HOSTS_UNREACHABLE,
    SERVERS_REMOVED,
    TEMPORARY_FAILOVER,
    TOPOLOGY_DIFFERS,
    STALE_PEERS,
    SERVERS_ABSENT,
    MISPLACED,
    VERSIONS_DIFFER,
    FORMER_PEERS,
    NO_PLAN
}
