package io.stretchc.recovery.plan;

/**
 * What a {@link PlanWarning} is about. Plan files do not store it. A warning must be specific to its plan, and tell the
 * operator what to do; what holds for every plan belongs in the manual.
 */
public enum WarningKind {
    // What the plan does to data

    /** New settings of a stream delete stored messages. */
    MESSAGES_DELETED,
    /** A stream that others mirror or source is deleted. */
    ORIGIN_DELETED,
    /** A restart loses the only replica of a stream in memory. */
    MEMORY_STREAM_LOST,
    /** A stream can miss messages of its sources while it is scaled to one replica. */
    SOURCED_MESSAGES_SKIPPED,

    /** A consumer gets a time after which nats-server deletes it if it is idle. */
    CONSUMER_MAY_EXPIRE,
    /** After a change of its filter, a consumer can stall under another leader. */
    CONSUMER_MAY_STALL,
    /** The subject of a push consumer changes, which nats-server rejects while it has subscribers. */
    SUBSCRIBERS_MUST_STOP,
    /** A stream no longer takes all of its former subjects. */
    SUBJECTS_DROPPED,
    /** A declared stream is created empty, after which no backup can be restored. */
    STREAM_CREATED_EMPTY,
    /** A known stream without a surviving replica comes back empty and accepts writes. */
    STREAM_REVIVED_EMPTY,
    /** Stand-ins bring back every lost stream empty, even one that the plan cannot see. */
    STAND_INS_REVIVE_STREAMS_EMPTY,
    /** The plan leaves a stream alone of which no reachable server has a replica. */
    STREAM_NOT_RECOVERED,
    /** A stream is restored that only a backup mentions, and that may have been deleted. */
    STREAM_ONLY_IN_BACKUP,
    /** A backup cannot be restored. */
    BACKUP_UNUSABLE,
    /** Stores that are abandoned or emptied may have the last acknowledged messages. */
    OLD_STORES_MAY_HOLD_MESSAGES,
    /** Removed servers rejoin with outdated stores. */
    OLD_STORES_KEPT,
    /** Consumers may have lost their positions. */
    CONSUMERS_MAY_REDELIVER,

    // What the plan does to availability and redundancy

    /** Streams are unavailable while a server restarts. */
    STREAM_INTERRUPTED,
    /** A stream gets fewer replicas, and the failback restores them. */
    STREAM_SCALED_DOWN,
    /** A stream gets fewer replicas, and no plan can restore them. */
    STREAM_SCALED_DOWN_FOR_GOOD,
    /** A stream lacks replicas when the plan is done. */
    STREAM_STAYS_DEGRADED,
    /** The survivors have no place for a stream. */
    STREAM_STAYS_ON_STAND_INS,
    /** A stream stays outside its placement. */
    STREAM_CANNOT_MOVE_HOME,
    /** An undeclared stream may have been moved, and its former placement is not recorded. */
    STREAM_HOME_UNKNOWN,
    /** The plan moves undeclared streams that no plan can move back. */
    MANUAL_FAILBACK_NEEDED,
    /** Replicas move within their placement, and may end up in one site. */
    REPLICAS_NOT_MOVED_BACK,

    /** Replicated streams stay in one site, although their placement allows more. */
    STREAM_STAYS_IN_ONE_SITE,

    /** A rebalance cannot move some replicas or leaders. */
    NOT_REBALANCED,

    /** A move fails unless other streams leave its destination first. */
    STORAGE_MAY_BE_INSUFFICIENT,
    /** The moves copy a gigabyte or more. */
    LARGE_TRANSFER,
    /** Streams and leaders return to servers that were drained for maintenance. */
    EVACUATION_ENDS,
    /** The loss of a site during the maintenance would need an undeclared stand-in. */
    ARBITER_WITHOUT_STAND_IN,
    /** A lowered quorum lasts five minutes, whether or not the site returns. */
    RESCUE_EXPIRES,

    // What the planner could not see

    /** Members are unreachable that the plan is not about. */
    OTHER_MEMBERS_UNREACHABLE,
    /** Only the size of the meta group suggests that unreachable servers never joined. */
    SERVERS_ASSUMED_NOT_JOINED,
    /** Declared servers are not members yet. */
    SERVERS_NOT_JOINED,
    /** Declared servers are unreachable or were removed. */
    DECLARED_SERVERS_MISSING,
    /** Lost servers may belong to a connected cluster, whose streams are unknown. */
    CONNECTED_CLUSTER_UNSEEN,
    /** Streams of some accounts are seen and changed only through the system account. */
    ACCOUNTS_WITHOUT_CREDENTIALS,

    /** Servers only reload, although a change that they do not report may need a restart. */
    RELOAD_MAY_BE_INSUFFICIENT,

    /** The snapshot is incomplete. */
    OBSERVATION_GAPS,
    /** Without a meta leader, undeclared streams that have no surviving replica are unknown. */
    STREAMS_UNLISTED,
    /** Consumers that have no surviving replica are unknown. */
    CONSUMERS_UNLISTED,
    /** No reachable server has a stream that is expected to come back with its site. */
    STREAM_STATE_UNKNOWN,

    // Versions of nats-server

    /** The servers run different versions, and the plan is for the oldest. */
    MIXED_VERSIONS,
    /** A server runs a version that stretchc does not know. */
    UNKNOWN_RUNNING_VERSION,
    /** The plan installs a version that stretchc does not know. */
    UNKNOWN_TARGET_VERSION,
    /** The new version refuses JetStream requests with unknown fields. */
    UNKNOWN_FIELDS_REFUSED,
    /** The new version refuses wildcard subscriptions that are only partly allowed. */
    WILDCARD_SUBSCRIPTIONS_REFUSED,
    /** The new version refuses further consumers of a stream. */
    CONSUMER_LIMIT_REACHED,
    /** The new version needs other standbys for the loss of a site. */
    RECOVERY_TECHNIQUE_CHANGES,

    // What the operator must do, or must not do

    /** The plan starts standbys that the topology does not declare; their ports must be free. */
    DERIVED_STANDBYS,
    /** Joining and leaving servers run at the same time. */
    SEPARATE_ADDRESSES_NEEDED,
    /** The hosts need a new value of the variable with the routes. */
    ROUTES_VARIABLE_CHANGES,
    /** Clients need new passwords. */
    PASSWORDS_CHANGE,
    /** Returning servers must start with their stores. */
    OLD_STORES_REQUIRED,
    /** What a stream acknowledges during the plan is discarded. */
    WRITERS_MUST_STOP,

    /** Servers and streams of a site that is away must stay as they are. */
    NO_CHANGES_UNTIL_SITE_RETURNS,
    /** Servers and streams must not be changed by hand while the plan runs. */
    NO_CHANGES_DURING_PLAN,
    /** Servers that were removed or have stand-ins must not start again. */
    FORMER_SERVERS_MUST_STAY_DOWN,
    /** The topology must be edited after the plan. */
    TOPOLOGY_UPDATE_NEEDED,
    /** A later plan ends the temporary state that this one creates. */
    FOLLOW_UP_PLAN,
    /** A part of the topology is left to a later plan. */
    CHANGE_DEFERRED,
    /** Stopping the host of a drained server would also stop stand-ins. */
    STAND_INS_ON_DRAINED_HOST,
    /** Configurations may still have routes to purged servers. */
    STALE_ROUTES_REMAIN,

    // What to expect

    /** A server that was named for readmission needs none. */
    ALREADY_MEMBER,
    /** Servers have tags that the topology does not give them when the plan is done. */
    TEMPORARY_TAGS,

    /** The warning comes from a finished {@link Plan}, which has only its text. */
    UNCLASSIFIED
}
