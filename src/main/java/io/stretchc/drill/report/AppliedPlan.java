package io.stretchc.drill.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A plan that was carried out, as its journal shows it.
 *
 * @param scenario the scenario of the plan
 * @param millis time from the first line of the journal to its end
 * @param addedMillis the part of that time that stretchc added to the cluster's own; -1 when the journal does not say
 * @param kills how often the run was killed
 * @param attempts how often it was started, not counting kills: 1, unless a run stopped part-way or the plan was stale and made again
 */
public record AppliedPlan(
        @JsonProperty("scenario") String scenario,
        @JsonProperty("millis") long millis,
        @JsonProperty("added_millis") long addedMillis,
        @JsonProperty("kills") int kills,
        @JsonProperty("tries") int attempts,
        @JsonProperty("steps") List<StepTime> steps) {
    /**
     * A step of the plan.
     *
     * @param completion called, held already, or done by an earlier run that was interrupted
     */
    public record StepTime(
            @JsonProperty("step") String step,
            @JsonProperty("millis") long millis,
            @JsonProperty("how") String completion) {}
}
