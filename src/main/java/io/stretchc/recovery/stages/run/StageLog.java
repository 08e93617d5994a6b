package io.stretchc.recovery.stages.run;

import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.ProgressListener;
import io.stretchc.recovery.run.Recorder;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import java.time.Duration;

/** Journals and reports the beginning and the end of each stage of a plan. */
public record StageLog(StagedPlan plan, Recorder journal, Clock clock, ProgressListener listener) {
    public void skip(Stage stage) {
        listener.say(plan.labelOf(stage) + ": skipped (already done)");
    }

    /** Returns the time to pass to {@link #finish}. */
    public long begin(Stage stage) throws RecorderFault {
        journal.write(new Entry.Begin(clock.now(), stage.id()));
        if (stage.kind().appliesPlan() || stage.replacement() != null) {
            listener.say(plan.labelOf(stage)); // Such a stage has output of its own.
        }
        return clock.nanos();
    }

    /**
     * Records that a stage is done.
     *
     * @param remark what follows the result in the report, such as {@code , without ORDERS}; usually empty
     */
    public void finish(Stage stage, long startNanos, String remark) throws RecorderFault {
        long nanos = clock.nanos() - startNanos;
        journal.write(
                new Entry.Done(clock.now(), stage.id(), Duration.ofNanos(nanos).toMillis(), Entry.How.CALLED));
        listener.say(plan.labelOf(stage) + ": ok, " + Messages.formatSeconds(nanos) + remark);
    }
}
