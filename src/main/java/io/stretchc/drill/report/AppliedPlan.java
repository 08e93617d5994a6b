package io.stretchc.drill.report;

import io.stretchc.recovery.journal.Entry;
import java.util.List;

/**
 * The timing of an applied plan, according to its journal.
 *
 * @param millis the time from the first journal entry to the last
 * @param addedMillis the part of that time that was the overhead of stretchc, or {@link #UNKNOWN}
 * @param kills how often the drill killed {@code apply}
 */
public record AppliedPlan(String scenario, long millis, long addedMillis, int kills, List<StepTime> steps) {
    public static final long UNKNOWN = -1;

    /** The time that one step took, summed over all runs. */
    public record StepTime(String step, long millis, Entry.How completion) {
        public StepTime plusMillis(long more) {
            return new StepTime(step, millis + more, completion);
        }
    }

    public boolean isOverheadKnown() {
        return addedMillis >= 0;
    }
}
