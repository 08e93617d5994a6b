package io.stretchc.drill.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;

/**
 * A moment of a drill.
 *
 * @param at nanoseconds since the load began
 */
public record Milestone(
        @JsonProperty("kind") Kind kind, @JsonProperty("at") long at) {
    /** The moment from which clients may have to wait: of the kill, or of the change. */
    public static Optional<Long> disruptionTime(List<Milestone> marks) {
        return marks.stream()
                .filter(m -> m.kind == Kind.KILLED || m.kind == Kind.CHANGE_STARTED)
                .map(Milestone::at)
                .findFirst();
    }

    /** The kinds of moments. */
    public enum Kind {
        /** The site was killed. */
        @JsonProperty("killed")
        KILLED("the site is killed"),
        /** Nothing is lost: a change of a healthy cluster was begun. */
        @JsonProperty("changed")
        CHANGE_STARTED("the change begins"),
        /** The loss was noticed. */
        @JsonProperty("detected")
        DETECTED("the loss is noticed"),
        /** The plan was written. */
        @JsonProperty("planned")
        PLANNED("the plan is ready"),
        /** A meta leader was there again. */
        @JsonProperty("meta_leader")
        META_LEADER_ELECTED("a meta leader is elected"),
        /** The plan was carried out. */
        @JsonProperty("applied")
        APPLIED("the plan is carried out"),
        /** What was down was started by hand, since no plan does it. */
        @JsonProperty("started")
        STARTED_MANUALLY("servers are started by hand"),
        /** The plan for the way back was written. */
        @JsonProperty("back_planned")
        FAILBACK_PLANNED("the plan for the way back is ready"),
        /** The plan for the way back was carried out. */
        @JsonProperty("back")
        FAILBACK_APPLIED("the site is back"),
        /** The invariants were checked. */
        @JsonProperty("verified")
        VERIFIED("the cluster is verified"),
        /** The load ended. */
        @JsonProperty("ended")
        LOAD_ENDED("the load ends");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        /** The moment in words. */
        public String title() {
            return title;
        }
    }
}
