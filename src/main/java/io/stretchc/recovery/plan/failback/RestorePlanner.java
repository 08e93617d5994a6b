package io.stretchc.recovery.plan.failback;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.builder.ServerSteps.Readiness;
import io.stretchc.recovery.plan.builder.ServerSteps.Store;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.ReturningServers;
import io.stretchc.recovery.plan.warning.FollowUpWarning;
import io.stretchc.recovery.plan.warning.ServerWarning;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
import java.util.List;

/**
 * Plans the rebuilding of a site that was declared lost. Its servers join empty and under new names, because the meta
 * group refuses a removed name, for five minutes or indefinitely depending on the version.
 *
 * <ol>
 *   <li>Check that no original server of the site runs.
 *   <li>Scale streams with too few peers down to those that they have, so that they can move later.
 *   <li>Start the new servers one at a time. They join before any standby is removed: on 2.10.27, streams kept a peer
 *       of unknown name if a server joined after the removal.
 *   <li>Move the streams home and remove the standbys (see {@link StreamFailbackPlanner}).
 * </ol>
 */
public final class RestorePlanner extends StreamFailbackPlanner {
    public RestorePlanner(PlanningContext context, Scenario.Restore scenario, ReturningServers returningServers) {
        super(context, scenario, returningServers);
    }

    @Override
    protected boolean stopsStandInsFirst() {
        return false;
    }

    @Override
    protected void decide() {
        if (!returningServers.isSiteIntact(context)) {
            super.decide();
        }
    }

    @Override
    protected PlanResult buildSteps() {
        if (returningServers.isSiteIntact(context)) {
            return new PlanResult.NothingToDo(Messages.format("""
                There is nothing to rebuild: %s was not declared lost, and is up and in the meta group.""", context.describeScope()));
        }
        List<ServerName> mustBeDown = Lists.without(returningServers.formerNames(), returningServers.standIns());
        steps.cluster().addPreflightCheck(context.filterReachable(finalHosts()), mustBeDown);
        scaleIncompleteStreamsToTheirPeers();
        for (ServerModel server : returningServers.servers()) {
            steps.servers()
                    .start(server, Store.EMPTY, Readiness.CURRENT_MEMBER)
                    .requires(new MetaLeaderElected())
                    .addWithReason(
                            "The replacement starts empty under a new name, because the meta group rejects removed names.");
        }
        String strategy =
                "The meta group has a quorum. Empty replacements join under new names, then streams and leaders move back.";
        String nothingToDoReason = "The failback of " + context.describeScope()
                + " is complete: its replacements are current peers, streams and leaders are in their"
                + " preferred placement, and no standby server is left.";
        return finishFailback("All servers must be current peers before streams move.", strategy, nothingToDoReason);
    }

    @Override
    protected void addScenarioWarnings() {
        boolean haveStandIns = !returningServers.standIns().isEmpty();
        findings.warn(new ServerWarning.RebuiltServersMustStayDown(
                List.copyOf(returningServers.formerNames()), haveStandIns));
        warnAboutOldStores(returningServers.formerNames());

        if (!context.topology().lifecycle().managesHosts()) {
            findings.warn(new FollowUpWarning.IncreaseGenerationsAfterRebuild());
        }
    }
}
