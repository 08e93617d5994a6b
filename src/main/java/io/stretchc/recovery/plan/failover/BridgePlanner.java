package io.stretchc.recovery.plan.failover;

import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Strategy;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.plan.warning.AvailabilityWarning;
import io.stretchc.recovery.plan.warning.FollowUpWarning;
import io.stretchc.recovery.plan.warning.ServerWarning;
import io.stretchc.release.Technique;

/**
 * Plans a temporary failover from a site that will come back with its data. No server is removed and no stream is
 * changed, so that the site can simply rejoin.
 *
 * <ol>
 *   <li>Check that the site is down, and let the operator confirm it, because a partition would cause split-brain.
 *   <li>Restore the quorum of the meta group with arbiters or a rescue. Stand-ins are refused, because they would take
 *       the names of the servers that are to come back.
 *   <li>Verify the cluster without the site.
 * </ol>
 */
public final class BridgePlanner extends QuorumRecoveryPlanner {
    public BridgePlanner(PlanningContext context, Scenario.Bridge scenario) {
        super(context, scenario, context.hostTags());
    }

    @Override
    protected void decide() {
        if (quorumChoice.uses(Technique.STAND_INS)) {
            findings.refuse(Reason.TECHNIQUE, """
                nats-server %s does not support a temporary failover. This version restores the quorum only with
                    stand-ins, which take the names of the unreachable servers. Those servers could then not rejoin.

                Wait for the outage to end. If the loss is permanent, run %s.""", context.version(), SuggestedCommands.planForSite("--lost", context));
        }
    }

    @Override
    protected PlanResult buildSteps() {
        Strategy strategy = quorumChoice.strategy();
        if (strategy.technique() == null) {
            return new PlanResult.NothingToDo(strategy.reason());
        }
        steps.cluster()
                .addSiteLossChecks("stopped, or isolated from clients and from the other sites until they rejoin");
        restoreMetaQuorum("It expires after five minutes.");
        steps.cluster()
                .verify(context.failureScope())
                .addWithReason("Runs the checks of `stretchc verify`, except those that need the unreachable servers.");

        context.streams(StreamAssessment::isDegraded)
                .forEach(stream -> findings.addLoss(LossReport.forTemporaryOutage(stream)));
        context.possiblyLostStreams().forEach(spec -> findings.addLoss(LossReport.forTemporaryOutage(spec)));
        addWarnings();
        return finish(strategy);
    }

    private void addWarnings() {
        addCommonWarnings();
        findings.warn(new ServerWarning.NoChangesUntilServersRejoin());
        if (quorumChoice.uses(Technique.RESCUE)) {
            findings.warn(new AvailabilityWarning.RescueExpires());
        } else {
            findings.warn(new FollowUpWarning.RemoveArbitersAfterOutage(
                    SuggestedCommands.planForSite("--unavailable", context)));
        }
    }
}
