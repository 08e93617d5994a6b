package io.stretchc.cluster.status.report;

/**
 * The assessment that {@code status} shows first. It refines the {@link ClusterState}, whose values scripts and alerts
 * rely on: it separates the intended result of a plan from a problem, and an outage from lost redundancy.
 */
public enum Health {
    HEALTHY("HEALTHY"),
    /** No problem was found, but some servers were only partially observed. */
    UNKNOWN("UNKNOWN"),
    /** Servers are drained, and nothing else is wrong. */
    MAINTENANCE("MAINTENANCE"),
    /** Servers were declared lost, the cluster works without them, and nothing else is wrong. */
    FAILED_OVER("FAILED OVER"),
    /** Replicas are catching up, or standby servers are still running. */
    RECOVERING("RECOVERING"),
    /** No stream rejects writes, but something needs attention. */
    DEGRADED("DEGRADED"),
    /** Streams reject writes, data is at risk, or the meta group lacks a majority. */
    CRITICAL("CRITICAL");

    private final String title;

    Health(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }
}
