package io.stretchc.recovery.mirroring.stages;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.steps.StepId;
import java.util.List;

/**
 * Opens the parked streams again if a run fails before its switchover is decided, which it is when the former primary
 * records the new roles. The undo needs only that site, and no journal.
 */
record SwitchoverUndo(Coordinator.Setup setup, Observations observations, StageWork work) {

    /** Undoes what can be undone, and returns the failure to report. */
    ApplyFailure handle(ApplyFailure failure) {
        if (!isPossible()) {
            return failure;
        }
        SiteRoles wanted = setup.plan().finalRoles().orElseThrow();
        SiteRoles current = observations.lastSeen().roles().orElseThrow();
        setup.journal().makeOptional();
        var undo = new Stage(new StepId("undo"), Stage.Kind.OPEN, SiteView.of(current.primary(), current), null);
        try {
            observations.ignore(wanted.primary());
            work.observe(undo);
            var former = new StageContext(setup.topology(), undo.view(), observations.lastSeen());
            if (!isUndecided(wanted)
                    || former.hasUnfinishedPromotions()
                    || former.forOtherSite().hasOpenStreams()) {
                return failure;
            }
            return former.state().site(former.otherSite()).isPresent()
                    ? reopen(undo, former, failure)
                    : leaveParked(former, failure);
        } catch (ApplyFailure | QueryFault | RecorderFault e) {
            return append(
                    failure,
                    Messages.format(
                            "Streams in site `%s` may still be parked, because the switchover could not be undone: %s",
                            undo.site(), Messages.toOneLine(e.getMessage())));
        }
    }

    /** Returns whether the plan has a switchover that was not decided when the sites were last seen. */
    boolean isPossible() {
        SiteRoles wanted = setup.plan().finalRoles().orElse(null);
        SiteRoles current = observations.lastSeen().roles().orElse(null);
        return wanted != null
                && !wanted.isStandbyLost()
                && current != null
                && isUndecided(wanted)
                && !current.primary().equals(wanted.primary());
    }

    private boolean isUndecided(SiteRoles wanted) {
        return observations.highestEpoch() < wanted.epoch();
    }

    private ApplyFailure reopen(Stage undo, StageContext former, ApplyFailure failure)
            throws ApplyFailure, QueryFault, RecorderFault {
        // A site that is unreachable now may have been parked since this run last saw it.
        if (!former.isTakeoverUnfinished()
                && observations.current().site(former.site()).isPresent()) {
            return failure;
        }
        work.run(undo);
        return append(
                failure,
                Messages.format(
                        "The switchover was undone: site `%s` is still the primary, and accepts writes again.",
                        former.site()));
    }

    /** A site that this run has never reached may have taken over since an earlier run parked the streams. */
    private static ApplyFailure leaveParked(StageContext former, ApplyFailure failure) {
        if (!former.hasParkedStreams()) {
            return failure;
        }
        return append(
                failure,
                Messages.format(
                        """
                The streams in site `%s` stay parked, because site `%s` may have taken over. If that site is lost, open \
                them with %s.""",
                        former.site(),
                        former.otherSite(),
                        SuggestedCommands.plan("--lost", List.of(former.otherSite()))));
    }

    static ApplyFailure append(ApplyFailure failure, String paragraph) {
        return failure.withMessage(failure.getMessage() + "\n\n" + paragraph);
    }
}
