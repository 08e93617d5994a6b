package io.stretchc.drill.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.lab.ledger.StreamTimeline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results of a drill.
 *
 * @param scenario the name of the scenario, such as {@code recover}
 * @param account the account of the streams; empty if it is unknown
 * @param version the nats-server version
 * @param technique how the meta group regained its quorum; empty if no plan was created
 * @param subtitle describes the drill in titles, such as {@code permanent loss of site us}
 * @param startedAt when the load began, in RFC 3339 format; empty if it did not
 * @param killApply whether {@code apply} was killed at every step
 * @param rate messages per second
 * @param planReadingMinutes an estimate of the time to read the first plan, which only the JSON has because it is
 *     not measured; 0 if there is no plan
 * @param failures what went wrong, each as a sentence that lines of command output may follow
 * @param rto null if no server was killed
 * @param rpo null if the drill ended before the audit
 * @param applications empty if the drill ran without them
 * @param tenants null unless the drill has tenants, whose applications take the place of the load, the RTO and the RPO
 * @param operations empty unless the drill has mirrored clusters; their figures take the place of the RTO
 */
public record DrillReport(
        String scenario,
        String cluster,
        String account,
        String version,
        String technique,
        String subtitle,
        String startedAt,
        boolean killApply,
        int rate,
        int planReadingMinutes,
        Outcome outcome,
        List<String> failures,
        @Nullable Rto rto,
        @Nullable Rpo rpo,
        List<Milestone> milestones,
        List<AppliedPlan> appliedPlans,
        List<DrillStage> stages,
        List<StreamTimeline> streams,
        List<ApplicationResult> applications,
        @Nullable TenantReport tenants,
        List<MirroredOperation> operations) {
    /** Counts the messages that all streams have acknowledged. */
    public long acknowledgedMessages() {
        return streams.stream().mapToLong(StreamTimeline::acked).sum();
    }

    /** How a drill ended. */
    public enum Outcome {
        /** All commands succeeded, and all guarantees held. */
        @JsonProperty("passed")
        PASSED,
        /**
         * The plan for a temporary failover was refused, because the server version does not support one. Everything
         * else passed.
         */
        @JsonProperty("refused_as_it_must")
        REFUSED_AS_EXPECTED,
        /** An invariant was violated, or a guarantee to the writers. */
        @JsonProperty("broken")
        GUARANTEE_VIOLATED,
        /** A command failed, or a wait timed out. */
        @JsonProperty("stopped")
        STOPPED;

        public boolean isSuccess() {
            return this == PASSED || this == REFUSED_AS_EXPECTED;
        }

        public String title() {
            return switch (this) {
                case PASSED -> "passed";
                case REFUSED_AS_EXPECTED -> "passed (failover refused, as expected)";
                case GUARANTEE_VIOLATED -> "failed (guarantee violated)";
                case STOPPED -> "failed (did not finish)";
            };
        }
    }
}
