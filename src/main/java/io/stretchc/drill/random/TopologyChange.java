package io.stretchc.drill.random;

/**
 * A planned change that a drill can make. All but {@link #MAINTENANCE} edit the topology. The names are printed, and
 * their order decides which one a seed selects.
 */
public enum TopologyChange {
    /** A site gets another server. */
    GROW,
    /** A server is renamed, which makes it a new peer. */
    RENAME,
    /** Two servers of a site exchange their tags. */
    RETAG,
    /** A server gets other ports. */
    READDRESS,
    /** All servers of a site are replaced by others. */
    MOVE_SITE,
    /** A third site with one voter is added. */
    THIRD_SITE,
    /** The topology gets another stream, with five replicas on any servers. */
    FIVE_REPLICAS,
    /** A server is removed from a site, and another one takes over its tags. */
    SHRINK,
    /** A stream gets more replicas, or fewer. */
    REPLICAS,
    /** A stream gets another placement. */
    PLACEMENT,
    /** The topology gets another account. */
    ACCOUNT,
    /** An account gets a limit. */
    LIMIT,
    /** All servers are upgraded to the newest patch of the next minor version. */
    UPGRADE,
    /** A site is drained, stopped and started again. */
    MAINTENANCE
}
