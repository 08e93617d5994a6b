package io.stretchc.recovery.run.execution;

import io.stretchc.recovery.run.session.ApplySession;
import io.stretchc.recovery.run.session.ReloadVerifier;
import io.stretchc.recovery.run.session.StepConditions;
import io.stretchc.recovery.run.session.StepWatchdog;
import io.stretchc.recovery.steps.Step;
import java.util.function.BooleanSupplier;

/**
 * A step at which defects are watched for.
 *
 * @param hasCalled tells whether the step has made its own call in this run
 */
record WatchedStep(Step step, StepConditions conditions, StepWatchdog watchdog, BooleanSupplier hasCalled) {
    /** Returns a step that is not running. Its timeout begins now. */
    static WatchedStep notRunning(ApplySession session, Step step) {
        var conditions = new StepConditions(session, step);
        var watchdog = new StepWatchdog(session, step, conditions, new ReloadVerifier(session, step.action()));
        return new WatchedStep(step, conditions, watchdog, () -> false);
    }
}
