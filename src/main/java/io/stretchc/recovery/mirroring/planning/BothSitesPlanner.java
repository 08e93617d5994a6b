package io.stretchc.recovery.mirroring.planning;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.MirroredPlanResult;
import io.stretchc.recovery.mirroring.RoleChanges;
import io.stretchc.recovery.mirroring.SitePlanner;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.status.UnsupportedStreams;
import io.stretchc.recovery.mirroring.sync.ConsumerCopies;
import io.stretchc.recovery.mirroring.sync.DeletedOrigins;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.warning.MirroringWarning;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Plans for a primary that runs or is new, and a standby that runs, is new, or can be started. */
final class BothSitesPlanner {
    private final MirroredTopology topology;
    private final PlanDraft draft;
    private final Handover handover;
    private final StageContext primary;
    private final StageContext standby;
    private final StandbyChecks checks;

    /**
     * Prepares the planning.
     *
     * @param roles those that the sites have recorded, or will at their first deployment
     */
    BothSitesPlanner(MirroredPlanner.Input input, SiteRoles roles, PlanDraft draft) throws QueryFault {
        this.topology = input.topology();
        this.draft = draft;
        this.handover = new Handover(input, roles, draft);
        this.primary = new StageContext(topology, SiteView.of(roles.primary(), roles), input.state());
        this.standby = primary.forOtherSite();
        this.checks = new StandbyChecks(
                new DeletedOrigins(standby, input.sites().history()).withoutProven(),
                input.sites().history());
    }

    /**
     * Creates the plan.
     *
     * @param standbyDowntime null if the standby runs
     */
    MirroredPlanResult plan(SitePlanner.@Nullable Downtime standbyDowntime) throws QueryFault {
        checks.findSplitUndeclaredStreams().ifPresent(draft::warn);
        if (standbyDowntime == SitePlanner.Downtime.STOPPED) {
            draft.addSitePlan(SiteView.denyingWrites(standby.site()));
            handover.addCompletion();
            draft.add(Stage.Kind.CHANGE_SITE, SiteView.ofServers(standby.site()));
            List<Refusal> refusals = isSwitchover() ? List.of() : checks.findDeletingDeclarations();
            return finishAfterCompletion(
                    refusals.isEmpty()
                            ? draft.tryAddSitePlan(withoutResets(afterCompletion(primary.viewOfOpenStreams())))
                            : refusals);
        }
        if (handover.isUnfinished()) {
            handover.addCompletion();
            return finishAfterCompletion(tryAddSitePlans(
                    afterCompletion(standby.viewOfMirrors()), afterCompletion(primary.viewOfOpenStreams())));
        }
        tryAddSitePlans(standby.viewOfMirrors(), primary.viewOfOpenStreams()).forEach(draft::refuse);
        return finish(StagedPlan.Operation.CHANGE);
    }

    /** Returns the refusals, after the first of which nothing is added. */
    private List<Refusal> tryAddSitePlans(SiteView standbyView, SiteView primaryView) throws QueryFault {
        List<Refusal> refusals = checks.findEndangeredMirrors();
        if (refusals.isEmpty() && !isSwitchover() && handover.isUnfinished()) {
            refusals = checks.findDeletingDeclarations();
        }
        if (refusals.isEmpty()) {
            refusals = tryAddStandbyPlan(withoutResets(standbyView));
        }
        return refusals.isEmpty() ? draft.tryAddSitePlan(withoutResets(primaryView)) : refusals;
    }

    /** A switchover keeps the settings that the primary has, since nothing tells an edit from what an application has set. */
    private SiteView withoutResets(SiteView view) {
        Set<StreamId> differing = Set.copyOf(findKeptSettings());
        return new StageContext(topology, view, primary.state())
                .viewWithout(declared -> differing.contains(StreamId.of(declared)));
    }

    private List<StreamId> findKeptSettings() {
        return isSwitchover() ? checks.findDifferingFromDeclaration() : List.of();
    }

    /** The plan of a site with damaged replicas only repairs them, but those of former origins are gone when it runs. */
    private List<Refusal> tryAddStandbyPlan(SiteView view) throws QueryFault {
        List<StreamId> replaced = standby.streamsToDemote().stream()
                .filter(SiteStream::isDamaged)
                .map(SiteStream::id)
                .toList();
        if (replaced.isEmpty()) {
            return draft.tryAddSitePlan(view);
        }
        draft.warn(new MirroringWarning.DamagedStreamsReplaced(standby.site(), replaced));
        List<StreamId> others = standby.state().site(standby.site()).orElseThrow().streams().values().stream()
                .filter(stream -> stream.isDamaged() && !replaced.contains(stream.id()))
                .map(SiteStream::id)
                .toList();
        return others.isEmpty()
                ? List.of()
                : List.of(Refusal.of(Refusal.Reason.REPLICA_DAMAGED, """
                        In site `%s`, %s [has|have] a replica that lacks messages.
                        Run `plan` again after this one.""", standby.site(), others));
    }

    /** Omits the streams that the completion has changed or created by the time that the plan of a site runs. */
    private SiteView afterCompletion(SiteView view) {
        var context = new StageContext(topology, view, primary.state());
        boolean createsStreams = view.site().equals(primary.site()) && primary.isTakeoverUnfinished();
        SiteView narrowed = context.viewWithout(
                declared -> createsStreams && context.here(declared).isEmpty());
        List<String> buckets = topology.controlBuckets(view.site(), context.roles()).stream()
                .map(StreamSpec::qualifiedName)
                .toList();
        return view.omitting(Lists.concat(narrowed.omittedStreams(), buckets));
    }

    /** Two sites that accept writes cannot wait for whatever else is wrong, so refusals only end the plan early. */
    private MirroredPlanResult finishAfterCompletion(List<Refusal> refusals) throws QueryFault {
        if (refusals.isEmpty()) {
            return finish(handover.nameCompletion());
        }
        draft.warn(new MirroringWarning.FurtherChangesDeferred(refusals.get(0).problem()));
        if (checks.findEndangeredMirrors().isEmpty()) {
            handover.addMirroring(
                    standby.viewWithout(declared -> standby.there(declared).isEmpty()));
        }
        return draft.finish(handover.nameCompletion(), null);
    }

    private boolean isSwitchover() {
        return !topology.mirroring().primary().equals(primary.site())
                && !topology.streamAccounts().isEmpty();
    }

    private MirroredPlanResult finish(StagedPlan.Operation operation) {
        boolean isSwitchover = isSwitchover();
        // A plan that changes anything also checks that the mirrors follow, and saves the consumer positions.
        if (!draft.isEmpty()
                || !new RoleChanges(standby).createMirrors().actions().isEmpty()
                || new ConsumerCopies(standby).lackDeclaredConsumer()) {
            handover.addMirroring(standby.view());
        }
        if (!isSwitchover) {
            handover.addUpkeep();
        }
        List<Refusal> unsupported = isSwitchover ? new UnsupportedStreams(primary).findRefusals() : List.of();
        if (!unsupported.isEmpty() && handover.isUnfinished()) {
            draft.warn(new MirroringWarning.FurtherChangesDeferred(
                    unsupported.get(0).problem()));
            return draft.finish(operation, null);
        }
        unsupported.forEach(draft::refuse);
        if (!isSwitchover || draft.isRefused()) {
            return draft.finish(operation, null);
        }
        if (draft.isEmpty()) {
            checks.findDisconnectedMirrors().ifPresent(draft::refuse);
            // These do most of the work of the same stages in the switchover, while clients can still write.
            draft.add(Stage.Kind.AWAIT_MIRRORS, standby.view());
            draft.add(Stage.Kind.COPY_CONSUMERS, standby.view());
        }
        if (!findKeptSettings().isEmpty()) {
            draft.warn(new MirroringWarning.FurtherChangesDeferred(Messages.format(
                    "%s [keeps|keep] the settings that [it has|they have] in site `%s`, which differ from the topology.",
                    findKeptSettings(), primary.site())));
        }
        handover.addSwitchover();
        return draft.finish(
                operation == StagedPlan.Operation.FAILBACK ? operation : StagedPlan.Operation.SWITCHOVER, null);
    }
}
