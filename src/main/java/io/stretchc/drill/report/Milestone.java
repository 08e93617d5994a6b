package io.stretchc.drill.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;

/**
 * A point in time during a drill.
 *
 * @param at nanoseconds since the load began
 */
public record Milestone(Kind kind, long at) {
    /** Returns when clients could first be affected: the time of the kill, or the start of the planned change. */
    public static Optional<Long> disruptionTime(List<Milestone> milestones) {
        return milestones.stream()
                .filter(m -> m.kind == Kind.KILLED || m.kind == Kind.CHANGE_STARTED)
                .map(Milestone::at)
                .findFirst();
    }

    /** The kinds of milestones, in the order in which they usually occur. */
    public enum Kind {
        /** The link between mirrored sites was cut. */
        @JsonProperty("link_cut")
        LINK_CUT("Link cut"),
        /** The site or server was killed. */
        @JsonProperty("killed")
        KILLED("Servers killed"),
        /** A planned change of a healthy cluster began. */
        @JsonProperty("changed")
        CHANGE_STARTED("Change started"),
        /** The loss became visible in observations. */
        @JsonProperty("detected")
        DETECTED("Failure detected"),
        /** The plan for the failover or the change was created. */
        @JsonProperty("planned")
        PLANNED("Plan created"),
        /** The meta group had a leader again. */
        @JsonProperty("meta_leader")
        META_LEADER_ELECTED("Meta leader elected"),
        /** The plan for the failover or the change was applied. */
        @JsonProperty("applied")
        APPLIED("Plan applied"),
        /** Servers were started without a plan. */
        @JsonProperty("started")
        STARTED_MANUALLY("Servers started manually"),
        /** The failback plan was created. */
        @JsonProperty("back_planned")
        FAILBACK_PLANNED("Failback plan created"),
        /** The failback plan was applied. */
        @JsonProperty("back")
        FAILBACK_APPLIED("Failback complete"),
        /** The invariants were checked. */
        @JsonProperty("verified")
        VERIFIED("Cluster verified"),
        /** The load was stopped. */
        @JsonProperty("ended")
        LOAD_ENDED("Load stopped");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }
}
