package io.stretchc.cluster.status;

/** The state of a cluster. If several apply, the last one here counts. */
public enum ClusterState {
    /** Every server answers, the meta group is complete, and every stream has its replicas. */
    HEALTHY("healthy"),
    /** Nothing wrong was seen, but some servers that run did not tell everything. */
    UNCLEAR("not fully seen"),
    /** Something is lost or not as declared, but the cluster can still decide and store. */
    DEGRADED("degraded"),
    /** The cluster is being restored: reserves are members, or replicas are catching up. */
    RESTORING("restoring"),
    /**
     * A lowered quorum of the meta group is active (nats-server 2.15): the majority rule does not protect the cluster.
     */
    RESCUED("rescued"),
    /** Fewer members of the meta group answer than a decision needs: nothing can be created, moved or removed. */
    NO_META_QUORUM("no meta quorum"),
    /** Split-brain: partitions have diverged, or more than one server claims to be the leader of the meta group. */
    SPLIT("split");

    private final String title;

    ClusterState(String title) {
        this.title = title;
    }

    /** The name that messages use. */
    public String title() {
        return title;
    }
}
