package io.stretchc.drill.random;

/** A change of a running cluster that drills rehearse. All but the last are edits of its topology. */
public enum TopologyChange {
    /** A site gets another server. */
    GROW,
    /** A server gets another name, and so becomes another server. */
    RENAME,
    /** Two servers of a site exchange their tags. */
    RETAG,
    /** A server gets other ports. */
    READDRESS,
    /** All servers of a site are replaced by others. */
    MOVE_SITE,
    /** A small third site gets a vote. */
    THIRD_SITE,
    /** The topology gets another stream, with five replicas on any servers. */
    FIVE_REPLICAS,
    /** A site has one server less, and another one takes over its tags. */
    SHRINK,
    /** A stream gets more replicas, or fewer. */
    REPLICAS,
    /** A stream gets another placement. */
    PLACEMENT,
    /** The topology gets another account. */
    ACCOUNT,
    /** An account gets a limit. */
    LIMIT,
    /** All servers get the newest release of the next minor version. */
    UPGRADE,
    /** A site is relieved, stopped and started again. */
    MAINTENANCE
}
