package io.stretchc.cluster.status;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The state of a cluster. If several apply, the last one here counts. */
public enum ClusterState {
    /** Every server answers, the meta group is complete, and every stream has its replicas. */
    @JsonProperty("healthy")
    HEALTHY("healthy"),
    /** Nothing wrong was seen, but some servers that run did not tell everything. */
    @JsonProperty("unclear")
    UNCLEAR("not fully seen"),
    /** Something is lost or not as declared, but the cluster can still decide and store. */
    @JsonProperty("degraded")
    DEGRADED("degraded"),
    /** The cluster is being restored: reserves are members, or replicas are catching up. */
    @JsonProperty("restoring")
    RESTORING("restoring"),
    /**
     * A lowered quorum of the meta group is active (nats-server 2.15): the majority rule does not protect the cluster.
     */
    @JsonProperty("rescued")
    RESCUED("rescued"),
    /** Fewer members of the meta group answer than a decision needs: nothing can be created, moved or removed. */
    @JsonProperty("no_meta_quorum")
    NO_META_QUORUM("no meta quorum"),
    /** Split-brain: partitions have diverged, or more than one server claims to be the leader of the meta group. */
    @JsonProperty("split")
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
