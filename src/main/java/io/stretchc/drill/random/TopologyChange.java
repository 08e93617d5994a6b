package io.stretchc.drill.random;

/**
 * A planned change that a drill can make. All but {@link #MAINTENANCE} edit the topology. Their order decides which one
 * a seed selects.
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
    MAINTENANCE;

    /**
     * Describes the change as an instruction.
     *
     * @param site names the site that a change of servers is made in, such as {@code site us}
     */
    public String describe(String site) {
        return switch (this) {
            case GROW -> "add a server to " + site;
            case RENAME -> "rename a server in " + site;
            case RETAG -> "swap the tags of two servers in " + site;
            case READDRESS -> "change the ports of a server in " + site;
            case MOVE_SITE -> "replace all servers in " + site;
            case THIRD_SITE -> "add a third site";
            case FIVE_REPLICAS -> "add an R5 stream";
            case SHRINK -> "remove a server from " + site;
            case REPLICAS -> "change the replica count of a stream";
            case PLACEMENT -> "change the placement of a stream";
            case ACCOUNT -> "add an account";
            case LIMIT -> "set an account limit";
            case UPGRADE -> "upgrade nats-server";
            case MAINTENANCE -> "drain and restart " + site;
        };
    }
}
