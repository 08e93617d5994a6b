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
        /** The site or server was killed. */
        @JsonProperty("killed")
        KILLED("the site is killed"),
        /** A planned change of a healthy cluster began. */
        @JsonProperty("changed")
        CHANGE_STARTED("the change begins"),
        /** The loss became visible in observations. */
        @JsonProperty("detected")
        DETECTED("the loss is noticed"),
        /** The plan for the failover or the change was created. */
        @JsonProperty("planned")
        PLANNED("the plan is ready"),
        /** The meta group had a leader again. */
        @JsonProperty("meta_leader")
        META_LEADER_ELECTED("a meta leader is elected"),
        /** The plan for the failover or the change was applied. */
        @JsonProperty("applied")
        APPLIED("the plan is carried out"),
        /** Servers were started without a plan. */
        @JsonProperty("started")
        STARTED_MANUALLY("servers are started by hand"),
        /** The failback plan was created. */
        @JsonProperty("back_planned")
        FAILBACK_PLANNED("the plan for the way back is ready"),
        /** The failback plan was applied. */
        @JsonProperty("back")
        FAILBACK_APPLIED("the site is back"),
        /** The invariants were checked. */
        @JsonProperty("verified")
        VERIFIED("the cluster is verified"),
        /** The load was stopped. */
        @JsonProperty("ended")
        LOAD_ENDED("the load ends");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }
}
