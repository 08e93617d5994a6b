package io.stretchc.recovery.mirroring.planning;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.MirroredPlanResult;
import io.stretchc.recovery.mirroring.SitePlanner;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.plan.warning.MirroringWarning;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Plans the next operation on mirrored clusters, in this order:
 *
 * <ol>
 *   <li>Start the sites that are stopped, with writes denied until their roles are known.
 *   <li>Complete the roles that the sites have recorded. That finishes an interrupted switchover, and lets a former
 *       primary rejoin as the standby.
 *   <li>Change the standby, then the primary, and then give new streams their mirrors.
 *   <li>Switch over if the topology names the other site as the primary.
 * </ol>
 *
 * <p>The topology never decides which site is the primary now, except before the first deployment.
 */
public final class MirroredPlanner {
    private final Input input;
    private final MirroredTopology topology;
    private final MirroredState state;
    private final PlanDraft draft;
    private final Map<SiteName, SitePlanner.Downtime> downtimes = new TreeMap<>();

    /**
     * What a plan is created from.
     *
     * @param sites used only to read
     */
    public record Input(
            MirroredTopology topology,
            Plan.Source source,
            MirroredState state,
            Sites sites,
            SitePlanner sitePlanner,
            Clock clock) {}

    private MirroredPlanner(Input input) {
        this.input = input;
        this.topology = input.topology();
        this.state = input.state();
        this.draft = new PlanDraft(input);
        state.unreachable()
                .keySet()
                .forEach(site -> downtimes.put(site, input.sitePlanner().inspect(site)));
    }

    /** Plans everything that the topology needs. */
    public static MirroredPlanResult planNext(Input input) throws QueryFault {
        return new MirroredPlanner(input).planNext();
    }

    /** Plans only the changes of the two clusters, as for a restart or an upgrade. The standby comes first. */
    public static MirroredPlanResult planSites(Input input) throws QueryFault {
        return new MirroredPlanner(input).planSites();
    }

    /** Plans what is missing to run without a site. */
    public static MirroredPlanResult planWithout(SiteName lost, Input input) throws ApplyFailure, QueryFault {
        return new FailoverPlanner(input, lost).plan();
    }

    private MirroredPlanResult planNext() throws QueryFault {
        for (SiteName site : state.sites().keySet()) {
            if (input.sitePlanner().isPartlyFenced(site)) {
                draft.addSitePlan(SiteView.denyingWrites(site));
                draft.warn(new MirroringWarning.StartsOnlyFencedServers(site));
                return draft.finish(StagedPlan.Operation.CHANGE, null);
            }
        }
        if (state.roles().isEmpty()) {
            return planWithoutRecord();
        }
        SiteRoles roles = state.roles().get();
        SiteName standby = topology.otherSite(roles.primary());
        if (isDown(roles.primary(), SitePlanner.Downtime.UNKNOWN)) {
            return refuseUnreachable(roles.primary(), "fail over");
        }
        if (isDown(roles.primary(), SitePlanner.Downtime.STOPPED)) {
            // The roles are checked again between the two stages, when this site has reported its own.
            draft.addSitePlan(SiteView.denyingWrites(roles.primary()));
            if (!primary(roles).forOtherSite().hasOpenStreams()) {
                draft.add(Stage.Kind.CHANGE_SITE, SiteView.ofServers(roles.primary()));
            }
            draft.warn(new MirroringWarning.StartsOnlyPrimary());
            return draft.finish(StagedPlan.Operation.CHANGE, null);
        }
        if (isDown(standby, SitePlanner.Downtime.UNKNOWN)) {
            return roles.isStandbyLost() ? planPrimaryAlone(roles) : refuseUnreachable(standby, "continue without it");
        }
        if (isDown(standby, SitePlanner.Downtime.NEW) && primary(roles).isTakeoverUnfinished()) {
            return refuseUnfinished(roles);
        }
        return new BothSitesPlanner(input, roles.afterRejoin(), draft).plan(downtimes.get(standby));
    }

    private MirroredPlanResult planWithoutRecord() throws QueryFault {
        if (!downtimes.values().stream().allMatch(SitePlanner.Downtime.NEW::equals)) {
            return startBoth();
        }
        var roles = SiteRoles.initial(topology.mirroring().primary());
        SiteName standby = topology.otherSite(roles.primary());
        if (primary(roles).streamsHere().anyMatch(SiteStream::isMirror)) {
            draft.refuse(Refusal.of(
                    Refusal.Reason.PRECONDITION_UNMET, """
                Site `%s` has mirrors, and neither site has a record of the roles: their buckets `stretchc_SITE` are missing.

                Set `primary: %s` in the topology, and run %s, which records the roles again.""", roles.primary(), standby, SuggestedCommands.plan()));
            return draft.finish(StagedPlan.Operation.CHANGE, null);
        }
        return new BothSitesPlanner(input, roles, draft).plan(downtimes.get(standby));
    }

    private StageContext primary(SiteRoles roles) {
        return new StageContext(topology, SiteView.of(roles.primary(), roles), state);
    }

    private boolean isDown(SiteName site, SitePlanner.Downtime downtime) {
        return downtimes.get(site) == downtime;
    }

    private MirroredPlanResult planSites() throws QueryFault {
        SiteRoles roles = state.roles()
                .orElse(
                        topology.streamAccounts().isEmpty()
                                ? SiteRoles.initial(topology.mirroring().primary())
                                : null);
        if (roles != null
                && roles.isStandbyLost()
                && downtimes.keySet().equals(Set.of(topology.otherSite(roles.primary())))) {
            return planPrimaryAlone(roles);
        }
        if (roles == null || !downtimes.isEmpty() || new Handover(input, roles, draft).isUnfinished()) {
            draft.refuse(Refusal.of(Refusal.Reason.UNFINISHED, """
                The sites are not ready for this: both must run, one as the primary and one as the standby.

                Create a plan without this option first: %s.""", SuggestedCommands.plan()));
        } else {
            draft.addSitePlan(primary(roles).forOtherSite().viewOfMirrors());
            draft.addSitePlan(primary(roles).viewOfOpenStreams());
        }
        return draft.finish(StagedPlan.Operation.CHANGE, null);
    }

    /** Only the servers know which site was the primary, so neither may accept writes until a later plan has asked them. */
    private MirroredPlanResult startBoth() throws QueryFault {
        for (SiteName site : downtimes.keySet()) {
            if (isDown(site, SitePlanner.Downtime.UNKNOWN)) {
                return refuseUnreachable(site, "continue without it");
            }
        }
        for (SiteName site : downtimes.keySet()) {
            draft.addSitePlan(SiteView.denyingWrites(site));
        }
        draft.warn(new MirroringWarning.RolesUnknownUntilStarted());
        return draft.finish(StagedPlan.Operation.CHANGE, null);
    }

    private MirroredPlanResult refuseUnreachable(SiteName site, String consequence) {
        draft.refuse(Refusal.of(
                Refusal.Reason.SITE_UNREACHABLE,
                """
                Site `%s` is unreachable. %s

                Start its servers, or restore the network. If the site is lost and its servers are fenced, %s: %s.""",
                site,
                state.unreachable().getOrDefault(site, ""),
                consequence,
                SuggestedCommands.plan("--lost", List.of(site))));
        return draft.finish(StagedPlan.Operation.CHANGE, null);
    }

    private MirroredPlanResult planPrimaryAlone(SiteRoles roles) throws QueryFault {
        StageContext primary = primary(roles);
        if (primary.isTakeoverUnfinished()) {
            return refuseUnfinished(roles);
        }
        draft.addSitePlan(primary.viewOfOpenStreams());
        Handover.addMoveOfRecords(draft, primary);
        draft.warn(new MirroringWarning.FailbackDeferred(primary.otherSite(), roles.primary()));
        return draft.finish(StagedPlan.Operation.CHANGE, null);
    }

    private MirroredPlanResult refuseUnfinished(SiteRoles roles) {
        draft.refuse(Refusal.of(
                Refusal.Reason.UNFINISHED,
                """
            The failover to site `%s` has not finished.

            Plan the rest of it: %s.""",
                roles.primary(),
                SuggestedCommands.plan("--lost", List.of(topology.otherSite(roles.primary())))));
        return draft.finish(StagedPlan.Operation.CHANGE, null);
    }
}
