package io.stretchc.recovery.mirroring.planning;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.mirroring.ApplicationStreams;
import io.stretchc.recovery.mirroring.MirroredPlanResult;
import io.stretchc.recovery.mirroring.SitePlanner;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.opening.RenamedObjects;
import io.stretchc.recovery.mirroring.stages.OriginContact;
import io.stretchc.recovery.mirroring.state.SiteState;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.plan.warning.MirroringWarning;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.stages.StreamOutlook;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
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

        if (input.topology().streamAccounts().isEmpty()) {
            return planChangesOnly(SiteView.ofServers(survivor)); // Without streams, the sites have no roles.
        }
        SiteRoles recorded = site.roles().orElse(null);
        if (recorded == null || !site.hasMetaLeader()) {
            draft.refuse(Refusal.of(
                    Refusal.Reason.NO_LEADER,
                    """
            Site `%s` cannot take over: it %s.

            Check it: `stretchc status TOPOLOGY`.""",
                    survivor,
                    site.hasMetaLeader() ? "was never deployed as a mirrored site" : "has no meta leader"));
            return draft.finish(StagedPlan.Operation.FAILOVER, null);
        }
        boolean isPrimary = recorded.primary().equals(survivor);
        // The streams that an interrupted takeover has promoted belong to its epoch, so the rest of it keeps that.
        SiteRoles roles = isPrimary
                ? new SiteRoles(survivor, recorded.epoch(), /* isStandbyLost= */ true)
                : recorded.afterFailoverTo(survivor);
        SiteView view = SiteView.of(survivor, roles).omitting(findLeaderless(site));
        var context = new StageContext(input.topology(), view, input.state());
        boolean deniesWrites = input.sitePlanner().deniesWrites(survivor);
        if (isPrimary && !context.isTakeoverUnfinished()) {
            if (deniesWrites && !recorded.isStandbyLost()) {
                return resumeAsPrimary(context);
            }
            return planAfterTakeover(
                    new StageContext(input.topology(), SiteView.of(survivor, recorded), input.state()));
        }
        addChecksAndFencing(context);
        Handover.addTakeover(draft, view);
        if (deniesWrites) {
            draft.add(Stage.Kind.CHANGE_SITE, SiteView.ofServers(survivor));
        }
        if (!draft.isRefused()) {
            new FailoverOutlooks(context, input.sites().history(), draft).add();
        }
        return draft.finish(StagedPlan.Operation.FAILOVER, lost);
    }

    /** The survivor was stopped, so the lost site may have taken over without its knowledge. */
    private MirroredPlanResult resumeAsPrimary(StageContext context) throws ApplyFailure, QueryFault {
        input.sites().checkStopped(lost);
        addChecksAndFencing(context);
        draft.add(Stage.Kind.RECORD_ROLES, context.view());
        draft.add(Stage.Kind.CHANGE_SITE, SiteView.ofServers(survivor));
        draft.warn(new MirroringWarning.ReopenedSiteMayBeOutdated(survivor, lost));
        return draft.finish(StagedPlan.Operation.FAILOVER, lost);
    }

    private MirroredPlanResult planAfterTakeover(StageContext primary) throws ApplyFailure, QueryFault {
        // Nothing records whether the failover got as far as this, and the stage is safe to repeat.
        if (primary.roles().isStandbyLost()
                && (!input.topology().mirroring().moveClients().isEmpty()
                        || new RenamedObjects(input.sites(), primary).mayHaveFormerNames())) {
            draft.add(Stage.Kind.MOVE_CLIENTS, primary.view());
        }
        if (primary.roles().isStandbyLost()) {
            Handover.addMoveOfRecords(draft, primary);
        }
        return planChangesOnly(primary.viewOfOpenStreams());
    }

    private MirroredPlanResult planChangesOnly(SiteView view) throws ApplyFailure, QueryFault {
        refuseIfReplaced();
        draft.addSitePlan(view);
        draft.warn(new MirroringWarning.StandbyChangesDeferred(survivor, lost));
        return draft.finish(StagedPlan.Operation.CHANGE, null);
    }

    /** A plan without an attestation must not start a former primary, or allow its writes, beside its successor. */
    private void refuseIfReplaced() throws ApplyFailure, QueryFault {
        Optional<SiteRoles> own = input.state().roles();
        boolean isReplaced = input.sites()
                .observe(List.of(lost))
                .roles()
                .filter(theirs -> theirs.primary().equals(lost))
                .filter(theirs ->
                        own.filter(roles -> roles.epoch() > theirs.epoch()).isEmpty())
                .isPresent();
        if (isReplaced) {
            draft.refuse(Refusal.of(Refusal.Reason.LOST_SERVER_RUNNING, """
                Site `%s` is not lost: it responds, and is the primary. This plan could let both sites accept writes.

                To let site `%s` rejoin, run %s.""", lost, survivor, SuggestedCommands.plan()));
        }
    }

    private MirroredPlanResult startSurvivor() throws ApplyFailure, QueryFault {
        if (input.state().site(survivor).isPresent()
                || input.sitePlanner().inspect(survivor) == SitePlanner.Downtime.STOPPED) {
            refuseIfReplaced();
            draft.addSitePlan(SiteView.denyingWrites(survivor));
            draft.warn(new MirroringWarning.StartsOnlySurvivor(survivor));
        } else {
            draft.refuse(Refusal.of(
                    Refusal.Reason.SITE_UNREACHABLE,
                    """
                    Site `%s` cannot take over, because it is unreachable too. %s

                    Start its servers, or restore the network, then run this command again.""",
                    survivor,
                    input.state().unreachable().getOrDefault(survivor, "")));
        }
        return draft.finish(StagedPlan.Operation.CHANGE, null);
    }

    /** One stream without a quorum must not keep the others from accepting writes. */
    private List<String> findLeaderless(SiteState site) {
        List<StreamSpec> leaderless = new ApplicationStreams(input.topology(), input.state())
                .addToTopology().source().streams().stream()
                        .filter(declared -> site.find(StreamId.of(declared))
                                .filter(stream -> !stream.hasLeader())
                                .isPresent())
                        .toList();
        draft.addOutlooks(leaderless.stream()
                .map(stream -> StreamOutlook.ofFailover(StreamId.of(stream), StreamOutlook.Outcome.UNAVAILABLE))
                .toList());
        return leaderless.stream().map(StreamSpec::qualifiedName).toList();
    }

    private void addChecksAndFencing(StageContext context) throws ApplyFailure, QueryFault {
        Optional<String> contact = new OriginContact(input.sites(), input.clock()).find(context);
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
        draft.add(Stage.Kind.CHECK_LINK, context.view());
        Optional<Plan> fencing = input.sitePlanner().planFencing(lost);
        if (fencing.isPresent()) {
            draft.add(Stage.Kind.FENCE, SiteView.ofServers(lost), fencing.get());
        } else {
            input.sites().checkStopped(lost);
            draft.warn(new MirroringWarning.CannotFence(lost));
        }
        draft.add(Stage.Kind.CHECK_STOPPED, SiteView.of(lost, context.roles()));
    }
}
