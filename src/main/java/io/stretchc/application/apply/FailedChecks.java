package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import java.util.List;

/** The checks that the final verification of a plan has found violated, as sentences. */
public record FailedChecks(List<String> violations) {
    /**
     * Prints the last words of a run.
     *
     * @param workDone a clause such as "3 of 3 steps done"
     */
    public void printAsResult(Console console, String workDone) {
        console.say("Apply finished with failed health checks: " + workDone + ".");
        print(console);
    }

    void print(Console console) {
        violations.forEach(violation -> console.say("  FAIL " + violation));
    }
}
