package io.stretchc.recovery.mirroring;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Plans what is missing to run without a site that the operator has declared lost. If that is the primary, the other site
 * takes over, and nothing else changes. Otherwise the plan has the pending changes of the primary.
 */
final class FailoverPlanner {
    private final MirroredPlanner.Input input;
    private final SiteName lost;
    private final SiteName survivor;
    private final PlanDraft draft;

    FailoverPlanner(MirroredPlanner.Input input, SiteName lost) {
        this.input = input;
        this.lost = lost;
        this.survivor = input.topology().otherSite(lost);
        this.draft = new PlanDraft(input);
    }

    MirroredPlanResult plan() throws ApplyFailure, QueryFault {
        SiteState site = input.state().site(survivor).orElse(null);
        if (site == null || (!site.hasMetaLeader() && input.sitePlanner().isPartlyFenced(survivor))) {
            return startSurvivor();
        }
        SiteRoles recorded = site.roles().orElse(null);
        if (recorded == null || !site.hasMetaLeader()) {
            draft.refuse(Refusal.of(Refusal.Reason.NO_LEADER, """
                    Site `%s` cannot take over: it has no meta leader, or was never deployed as a mirrored site.

                    Check it: `stretchc status TOPOLOGY`.""", survivor));
            return draft.finish(MirroredPlan.Operation.FAILOVER, null);
        }
        SiteRoles roles = recorded.primary().equals(survivor) ? recorded : recorded.afterFailoverTo(survivor);
        SiteView view = SiteView.of(survivor, roles).omitting(findLeaderless(site));
        var context = new StageContext(input.topology(), view, input.state());
        boolean deniesWrites = input.sitePlanner().deniesWrites(survivor);
        if (roles.equals(recorded) && !new RoleChanges(context).isTakeoverUnfinished()) {
            if (deniesWrites && !roles.isStandbyLost()) {
                return resumeAsPrimary(view);
            }
            draft.addSitePlan(MirroredPlanner.primaryView(input.topology(), input.state(), roles));
            draft.warn(
                    "Site `%s` is the primary, and has no standby. The changes of site `%s` are deferred.",
                    survivor, lost);
            return draft.finish(MirroredPlan.Operation.CHANGE, null);
        }
        addChecksAndFencing(view);
        MirroredPlanner.addTakeover(draft, view);
        if (deniesWrites) {
            draft.add(Stage.Kind.CHANGE_SITE, SiteView.ofServers(survivor));
        }
        if (!draft.isRefused()) {
            new Outlooks(context, input.sites().history(), draft).addForFailover();
        }
        return draft.finish(MirroredPlan.Operation.FAILOVER, lost);
    }

    /** The survivor was stopped, so the lost site may have taken over without its knowledge. */
    private MirroredPlanResult resumeAsPrimary(SiteView view) throws ApplyFailure, QueryFault {
        input.sites().checkStopped(lost);
        addChecksAndFencing(view);
        draft.add(Stage.Kind.CHANGE_SITE, SiteView.ofServers(survivor));
        draft.warn("""
                Site `%s` accepts writes again with the messages that it has. If site `%s` took over while it was \
                stopped, the messages written since are missing, and that site is the primary again when it returns.""", survivor, lost);
        return draft.finish(MirroredPlan.Operation.FAILOVER, lost);
    }

    private MirroredPlanResult startSurvivor() throws QueryFault {
        if (input.state().site(survivor).isPresent()
                || input.sitePlanner().inspect(survivor) == SitePlanner.Downtime.STOPPED) {
            draft.addSitePlan(SiteView.denyingWrites(survivor));
            draft.warn(
                    "This plan only starts site `%s`, with writes denied. Run the same `plan` command again afterwards.",
                    survivor);
        } else {
            draft.refuse(Refusal.of(
                    Refusal.Reason.SITE_UNREACHABLE,
                    """
                    Site `%s` cannot take over, because it is unreachable too. %s

                    Start its servers, or restore the network, then run this command again.""",
                    survivor,
                    input.state().unreachable().getOrDefault(survivor, "")));
        }
        return draft.finish(MirroredPlan.Operation.CHANGE, null);
    }

    /** One stream without a quorum must not keep the others from accepting writes. */
    private List<String> findLeaderless(SiteState site) {
        List<StreamSpec> leaderless = input.topology().source().streams().stream()
                .filter(declared -> site.find(StreamId.of(declared))
                        .filter(stream -> !stream.hasLeader())
                        .isPresent())
                .toList();
        draft.addOutlooks(leaderless.stream()
                .map(stream -> StreamOutlook.of(StreamId.of(stream), StreamOutlook.Outcome.UNAVAILABLE, 0, 0))
                .toList());
        return leaderless.stream().map(StreamSpec::qualifiedName).toList();
    }

    private void addChecksAndFencing(SiteView view) throws ApplyFailure, QueryFault {
        Optional<String> contact = Coordinator.findOriginContact(input.sites(), survivor, input.state(), input.clock());
        if (contact.isPresent()) {
            draft.refuse(Refusal.of(
                    Refusal.Reason.LOST_SERVER_RUNNING,
                    """
                    Site `%s` is not lost: %s. A failover would let both sites accept writes.

                    To switch over without losing a message, set `primary: %s` in the topology, and run %s. To fail over, \
                    stop the servers of site `%s` first.""",
                    lost,
                    contact.get(),
                    survivor,
                    SuggestedCommands.plan(),
                    lost));
            return;
        }
        draft.add(Stage.Kind.CHECK_LINK, view);
        Optional<Plan> fencing = input.sitePlanner().planFencing(lost);
        if (fencing.isPresent()) {
            draft.add(Stage.Kind.FENCE, SiteView.ofServers(lost), fencing.get());
        } else {
            input.sites().checkStopped(lost);
            draft.warn("""
                    stretchc cannot fence site `%s` with this `lifecycle`. Keep its servers stopped, or its clients away, \
                    until the failback has parked its streams: they accept writes as soon as they start.""", lost);
        }
        draft.add(Stage.Kind.CHECK_STOPPED, SiteView.of(lost, Objects.requireNonNull(view.roles())));
    }
}
