package io.stretchc.drill.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.lab.ledger.StreamTimeline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The report of a drill.
 *
 * @param scenario the word of the scenario, such as recover
 * @param version the version of the servers
 * @param technique the way in which the meta group got its quorum; empty when no plan was made
 * @param subtitle a few words that follow the scenario's name, such as {@code without us}
 * @param startedAt wall-clock time when the load began, as RFC 3339
 * @param killApply whether {@code apply} was killed at every step
 * @param rate messages per second
 * @param planReadingMinutes the minutes in which a person reads the first plan, which a drill does not wait for; 0 if there is none
 * @param failures what went wrong, as sentences; empty when everything went well
 */
public record DrillReport(
        @JsonProperty("scenario") String scenario,
        @JsonProperty("cluster") String cluster,
        @JsonProperty("server_version") String version,
        @JsonProperty("technique") String technique,
        @JsonProperty("about") String subtitle,
        @JsonProperty("began") String startedAt,
        @JsonProperty("kill_apply") boolean killApply,
        @JsonProperty("rate") int rate,
        @JsonProperty("plan_reading_minutes") int planReadingMinutes,
        @JsonProperty("outcome") Outcome outcome,
        @JsonProperty("faults") List<String> failures,
        @JsonProperty("rto") @Nullable Rto rto,
        @JsonProperty("rpo") @Nullable Rpo rpo,
        @JsonProperty("marks") List<Milestone> marks,
        @JsonProperty("applied") List<AppliedPlan> appliedPlans,
        @JsonProperty("stages") List<Stage> stages,
        @JsonProperty("streams") List<StreamTimeline> streams) {
    /** The outcome of a drill. */
    public enum Outcome {
        /** Everything went as it must. */
        @JsonProperty("passed")
        PASSED,
        /** The version cannot bridge an absence, so the plan was refused; everything else went as it must. */
        @JsonProperty("refused_as_it_must")
        REFUSED_AS_IT_MUST,
        /** An invariant or a promise to the writers is broken. */
        @JsonProperty("broken")
        BROKEN,
        /** A command did not do what it should. */
        @JsonProperty("stopped")
        STOPPED;

        /** Returns whether the drill passed. */
        public boolean good() {
            return this == PASSED || this == REFUSED_AS_IT_MUST;
        }

        /** The outcome in words. */
        public String title() {
            return switch (this) {
                case PASSED -> "passed";
                case REFUSED_AS_IT_MUST -> "refused, as this version must";
                case BROKEN -> "broken";
                case STOPPED -> "stopped";
            };
        }
    }
}
