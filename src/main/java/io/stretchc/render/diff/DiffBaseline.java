package io.stretchc.render.diff;

/** What a topology is compared with. */
public enum DiffBaseline {
    /** The running cluster, or a snapshot of it. */
    LIVE_CLUSTER,
    /** Another version of the topology. */
    OTHER_TOPOLOGY
}
