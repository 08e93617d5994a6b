package io.stretchc.recovery.plan.failover;

import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Strategy;
import io.stretchc.recovery.plan.WarningKind;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.steps.ShellWord;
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
                    nats-server %s needs stand-ins for a quorum, and these have the names of the servers that are to
                    come back. A stand-in and its original are the same member, so they cannot both run.

                    Wait for the site, or give it up: %s.""", context.version(), SuggestedCommands.planForSite("--lost", context));
        }
    }

    @Override
    protected PlanResult buildSteps() {
        Strategy strategy = quorumChoice.strategy();
        if (strategy.technique() == null) {
            return new PlanResult.NothingToDo(strategy.reason());
        }
        steps.cluster()
                .addSiteLossChecks("stopped, or cut off from clients and from the other site until they come back");
        restoreMetaQuorum("It lasts five minutes.");
        steps.cluster()
                .verify(context.failureScope())
                .addWithReason("The invariants must hold in a cluster that goes on without the site for a while.");

        context.streams(StreamAssessment::isDegraded)
                .forEach(stream -> findings.addLoss(LossReport.forTemporaryOutage(stream)));
        context.missingStreams().forEach(spec -> findings.addLoss(LossReport.forTemporaryOutage(spec)));
        addWarnings();
        return finish(strategy);
    }

    private void addWarnings() {
        addCommonWarnings();
        findings.addWarning(
                WarningKind.NO_CHANGES_UNTIL_SITE_RETURNS,
                "Until the site is back, do not remove its servers, do not change the placement of its streams,"
                        + " and start no stand-in.");
        if (quorumChoice.uses(Technique.RESCUE)) {
            findings.addWarning(
                    WarningKind.RESCUE_EXPIRES,
                    "A rescue lasts five minutes, on each server separately, and must be repeated to last longer."
                            + " It stays active if the site returns meanwhile: a new partition would then be dangerous, so wait"
                            + " until the rescue has ended.");
        } else {
            findings.addWarning(
                    WarningKind.FOLLOW_UP_PLAN,
                    "The servers that this plan starts keep running until the site is back. They are members now;"
                            + " `stretchc plan --away "
                            + ShellWord.quote(context.failureScope().text()) + "` removes them.");
        }
    }
}
