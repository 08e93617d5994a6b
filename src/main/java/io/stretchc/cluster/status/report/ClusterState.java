package io.stretchc.cluster.status.report;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The overall state of a cluster, roughly from best to worst. {@code HealthAssessment} decides which one applies. */
public enum ClusterState {
    /** Every server is reachable, the meta group is complete, and every stream has its replicas. */
    @JsonProperty("healthy")
    HEALTHY("healthy"),
    /** Nothing wrong was observed, but some running servers were only partially observed. */
    @JsonProperty("unclear")
    UNCLEAR("not fully seen"),
    /** Something is down or differs from the topology, but the meta group has a quorum. */
    @JsonProperty("degraded")
    DEGRADED("degraded"),
    /** The cluster is recovering: standby servers are running, or replicas are catching up. */
    @JsonProperty("restoring")
    RESTORING("restoring"),
    /**
     * A lowered quorum of the meta group is active (nats-server 2.15): the majority rule does not protect the cluster.
     */
    @JsonProperty("rescued")
    RESCUED("rescued"),
    /** The meta group has lost its quorum: no stream can be created, moved or removed. */
    @JsonProperty("no_meta_quorum")
    NO_META_QUORUM("no meta quorum"),
    /** Split-brain: partitions have diverged, or more than one server claims to be the leader of the meta group. */
    @JsonProperty("split")
    SPLIT("split");

    private final String title;

    ClusterState(String title) {
        this.title = title;
    }

    /** The value of {@code state} in the JSON of {@code status}. */
    public String title() {
        return title;
    }
}
