package io.stretchc.recovery.steps;

/**
 * A property of an {@link Action}. The planner, the simulator, the executor and the renderers test for traits instead
 * of testing for the class of an action.
 */
public enum Trait {
    /** The action checks which servers are reachable, so every run of a plan repeats it. */
    CHECKS_REACHABILITY,
    /** The action sends no request. It ends when its postconditions are observed. */
    WAITS,
    /** NATS has no request for the action, so a driver or the operator performs it on the server's host. */
    NEEDS_DRIVER,
    /** After the action, servers that are unavailable can no longer rejoin with their data. */
    PREVENTS_REJOIN,
    /**
     * The action overrides unreachable servers, which may be alive but partitioned: it gives the other servers a
     * quorum, or discards data that only the unreachable ones hold.
     */
    OVERRIDES_UNREACHABLE,
    /** Like {@link #OVERRIDES_UNREACHABLE}, but only while the meta group has no leader. */
    OVERRIDES_WITHOUT_META_LEADER,
    /** Like {@link #OVERRIDES_UNREACHABLE}, but only while the action's stream has no quorum. */
    OVERRIDES_WITHOUT_STREAM_QUORUM,
    /** Servers join, leave or restart, or change what they are used for. */
    CHANGES_MEMBERS,
    /** After the action, the meta group has more votes or needs fewer. */
    ADDS_VOTES,
    /** The effect of the action expires after five minutes. */
    EXPIRES,
    /** The action waits until the effect of an action with {@link #EXPIRES} has expired. */
    AWAITS_EXPIRY,
    /** Waits until a crash can no longer undo the earlier steps. */
    AWAITS_PERSISTENCE,
    /** The action ends only when the meta group has a leader. */
    CONFIRMS_META_LEADER,
    /** The action may cause elections that move stream leaders. */
    DISTURBS_LEADERS,
    /** The action only transfers the leadership of its stream or of the meta group. */
    MOVES_LEADER,
    /** The stream keeps its leader, and therefore the replica on that server. */
    KEEPS_LEADER,
    /** The action deletes its stream and creates it again. */
    RECREATES_STREAM,
    /** The action deletes its stream permanently. */
    DELETES_STREAM,

    /** The action sends a configuration of its stream. Moving a replica or a leader does not. */
    CONFIGURES_STREAM,
    /** The stream gets other replicas, which must catch up before the next change. */
    CHANGES_REPLICAS,
    /** The action changes its stream through the system account, and needs no credentials for the stream's own. */
    USES_SYSTEM_ACCOUNT,

    /** The action only spreads replicas or leaders more evenly. No other step depends on it. */
    ONLY_REBALANCES,

    /** The stream exists after the action, whether or not it existed before. */
    CREATES_STREAM,
    /** The server is stopped before the action and runs after it. */
    STARTS_SERVER,
    /** The server no longer runs after the action. */
    STOPS_SERVER,
    /** The server is down for some seconds and comes back with its store. */
    RESTARTS_SERVER,
    /** The server gets other tags. */
    RETAGS_SERVER,
    /** The server gets the configuration that the topology compiles to. */
    CONFIGURES_SERVER,
    /** The server's store is deleted. */
    EMPTIES_STORE,
    /** After the action, servers of any older version can run beside the action's server. */
    COMPATIBLE_WITH_OLDER_SERVERS,
    /** The server's configuration loses the feature flag that made it compatible with older servers. */
    REMOVES_FEATURE_FLAG,
    /**
     * Every run must perform the action, even if its postconditions seem to hold: either no condition shows its effect,
     * or one observation does not prove it. For example, a meta peer that is not listed can be listed again later
     * (2.12.15), and removing a server that is not a peer changes nothing.
     */
    NEVER_SKIPPED,

    /** The postconditions also hold if the server rejects the request, so the action needs a successful reply too. */
    NEEDS_SUCCESSFUL_REPLY,

    /** The action only tells the servers what they would find out by themselves within minutes. */
    ONLY_INFORMS
}
