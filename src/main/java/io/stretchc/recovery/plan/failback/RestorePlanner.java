package io.stretchc.recovery.plan.failback;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.WarningKind;
import io.stretchc.recovery.plan.builder.ServerSteps.Readiness;
import io.stretchc.recovery.plan.builder.ServerSteps.Store;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.ReturningServers;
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
                    All servers of the site `%s` answer and are members of the meta group under their old names: the site was not
                    given up.""", context.failureScope()));
        }
        List<ServerName> mustBeDown = Lists.without(returningServers.formerNames(), returningServers.standIns());
        steps.cluster().addPreflightCheck(context.filterReachable(finalHosts()), mustBeDown);
        scaleIncompleteStreamsToTheirPeers();
        for (ServerModel server : returningServers.servers()) {
            steps.servers()
                    .start(server, Store.EMPTY, Readiness.CURRENT_MEMBER)
                    .requires(new MetaLeaderElected())
                    .addWithReason(
                            "It comes back empty, under a name that was never removed, and joins the meta group by itself.");
        }
        String strategy = "The meta group has a leader, " + Messages.quote(String.valueOf(context.metaLeader()))
                + ": the site joins under new names, and no quorum needs to be forced.";
        String nothingToDoReason = "The servers of the site " + Messages.quote(context.failureScope())
                + " are current members under new names, streams and leaders are at home, and nothing is left"
                + " of the reserves that stood in for them.";
        return finishFailback(
                "No stream moves before all servers that can hold one are current members.",
                strategy,
                nothingToDoReason);
    }

    @Override
    protected void addScenarioWarnings() {
        findings.warn(WarningKind.FORMER_SERVERS_MUST_STAY_DOWN, """
                    Never start a server under a former name of the site, %s: a removed name is not admitted, and until this plan is done
                    a stand-in may have it.""", returningServers.formerNames());
        warnAboutOldStores(returningServers.formerNames());
        findings.addWarning(
                WarningKind.NO_CHANGES_DURING_PLAN,
                "Until this plan is done, stop no stand-in and no arbiter by hand, and change no stream's placement.");
        findings.addWarning(
                WarningKind.TOPOLOGY_UPDATE_NEEDED,
                "Afterwards, update the topology: increase `generation` of the servers of the site by one.");
    }
}
