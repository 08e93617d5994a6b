package io.stretchc.recovery.mirroring;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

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
                draft.warn("This plan only starts the fenced servers of site `%s`. Run `plan` again afterwards.", site);
                return draft.finish(MirroredPlan.Operation.CHANGE, null);
            }
        }
        boolean isNew = downtimes.values().stream().allMatch(SitePlanner.Downtime.NEW::equals);
        SiteRoles roles = state.roles()
                .orElse(isNew ? SiteRoles.initial(topology.mirroring().primary()) : null);
        if (roles == null) {
            return startBoth();
        }
        SiteName standby = topology.otherSite(roles.primary());
        if (isDown(roles.primary(), SitePlanner.Downtime.UNKNOWN)) {
            return refuseUnreachable(roles.primary(), "fail over");
        }
        if (isDown(roles.primary(), SitePlanner.Downtime.STOPPED)) {
            // The roles are checked again between the two stages, when this site has reported its own.
            draft.addSitePlan(SiteView.denyingWrites(roles.primary()));
            if (!hasOpenStreams(standby, roles)) {
                draft.add(Stage.Kind.CHANGE_SITE, SiteView.ofServers(roles.primary()));
            }
            draft.warn("This plan only starts the primary. Run `plan` again afterwards.");
            return draft.finish(MirroredPlan.Operation.CHANGE, null);
        }
        if (isDown(standby, SitePlanner.Downtime.UNKNOWN)) {
            return roles.isStandbyLost() ? planPrimaryAlone(roles) : refuseUnreachable(standby, "continue without it");
        }
        return planBoth(roles.afterRejoin(), standby);
    }

    private boolean isDown(SiteName site, SitePlanner.Downtime downtime) {
        return downtimes.get(site) == downtime;
    }

    private MirroredPlanResult planSites() throws QueryFault {
        SiteRoles roles = state.roles().orElse(null);
        SiteName standby = roles == null ? null : topology.otherSite(roles.primary());
        if (roles != null && roles.isStandbyLost() && downtimes.keySet().equals(Set.of(standby))) {
            return planPrimaryAlone(roles);
        }
        if (roles == null || standby == null || !downtimes.isEmpty() || needsHandover(roles, standby)) {
            draft.refuse(Refusal.of(Refusal.Reason.UNFINISHED, """
                    The sites are not ready for this: both must run, one as the primary and one as the standby.

                    Create a plan without this option first: %s.""", SuggestedCommands.plan()));
        } else {
            draft.addSitePlan(standbyView(standby, roles));
            draft.addSitePlan(primaryView(topology, state, roles));
        }
        return draft.finish(MirroredPlan.Operation.CHANGE, null);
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
        draft.warn("""
                The streams accept no writes yet, because the roles of the sites are unknown until they run. Run `plan` \
                again afterwards.""");
        return draft.finish(MirroredPlan.Operation.CHANGE, null);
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
        return draft.finish(MirroredPlan.Operation.CHANGE, null);
    }

    private MirroredPlanResult planPrimaryAlone(SiteRoles roles) throws QueryFault {
        SiteName standby = topology.otherSite(roles.primary());
        if (new RoleChanges(contextOf(roles.primary(), roles)).isTakeoverUnfinished()) {
            draft.refuse(Refusal.of(
                    Refusal.Reason.UNFINISHED,
                    """
                    The failover to site `%s` has not finished.

                    Plan the rest of it: %s.""",
                    roles.primary(),
                    SuggestedCommands.plan("--lost", List.of(standby))));
            return draft.finish(MirroredPlan.Operation.CHANGE, null);
        }
        draft.addSitePlan(primaryView(topology, state, roles));
        draft.warn("""
                Site `%s` is unreachable, so the primary `%s` has no standby. The failback, and the changes of that site, \
                are deferred until it returns.""", standby, roles.primary());
        return draft.finish(MirroredPlan.Operation.CHANGE, null);
    }

    private MirroredPlanResult planBoth(SiteRoles roles, SiteName standby) throws QueryFault {
        checkMirrors(contextOf(standby, roles));
        if (draft.isRefused()) {
            return draft.finish(MirroredPlan.Operation.CHANGE, null);
        }
        boolean isStopped = isDown(standby, SitePlanner.Downtime.STOPPED);
        if (isStopped) {
            draft.addSitePlan(SiteView.denyingWrites(standby));
        }
        boolean hasHandover = isStopped || needsHandover(roles, standby);
        if (hasHandover) {
            addCompletion(roles, standby);
        }
        MirroredPlan.Operation operation = hasHandover ? nameCompletion(roles, standby) : MirroredPlan.Operation.CHANGE;
        if (isStopped) {
            draft.add(Stage.Kind.CHANGE_SITE, SiteView.ofServers(standby));
        }

        UnaryOperator<SiteView> scope = hasHandover ? this::withoutControlBuckets : UnaryOperator.identity();
        List<Refusal> refusals = isStopped ? List.of() : draft.tryAddSitePlan(scope.apply(standbyView(standby, roles)));
        if (refusals.isEmpty()) {
            refusals = draft.tryAddSitePlan(scope.apply(primaryView(topology, state, roles)));
        }
        if (!refusals.isEmpty() && hasHandover) {
            // Two sites that accept writes cannot wait for whatever else is wrong.
            draft.warn("Further changes need another plan. %s", refusals.get(0).problem());
            return draft.finish(operation, null);
        }
        refusals.forEach(draft::refuse);
        addMirroring(contextOf(standby, roles));

        if (!topology.mirroring().primary().equals(roles.primary()) && !draft.isRefused()) {
            addSwitchover(roles.afterSwitchoverTo(standby));
            operation = operation == MirroredPlan.Operation.FAILBACK ? operation : MirroredPlan.Operation.SWITCHOVER;
        }
        return draft.finish(operation, null);
    }

    /** The stages that record the roles have changed these buckets by the time that the plan of a site runs. */
    private SiteView withoutControlBuckets(SiteView view) {
        List<String> buckets = topology.controlBuckets(view.site(), Objects.requireNonNull(view.roles())).stream()
                .map(StreamSpec::qualifiedName)
                .toList();
        return view.omitting(Lists.concat(view.omittedStreams(), buckets));
    }

    private MirroredPlan.Operation nameCompletion(SiteRoles roles, SiteName standby) {
        if (state.roles().filter(SiteRoles::isStandbyLost).isPresent() || hasOpenStreams(standby, roles)) {
            return MirroredPlan.Operation.FAILBACK;
        }
        return contextOf(standby, roles).formerOrigins().isEmpty()
                        && contextOf(roles.primary(), roles).mirrors().isEmpty()
                ? MirroredPlan.Operation.CHANGE
                : MirroredPlan.Operation.SWITCHOVER;
    }

    private StageContext contextOf(SiteName site, SiteRoles roles) {
        return new StageContext(topology, SiteView.of(site, roles), state);
    }

    private boolean needsHandover(SiteRoles roles, SiteName standby) {
        return hasOpenStreams(standby, roles)
                || !contextOf(standby, roles).formerOrigins().isEmpty()
                || new RoleChanges(contextOf(roles.primary(), roles)).isTakeoverUnfinished();
    }

    private boolean hasOpenStreams(SiteName site, SiteRoles roles) {
        StageContext context = contextOf(site, roles);
        return context.declaredStreams().stream()
                .anyMatch(stream ->
                        context.here(stream).filter(SiteStream::acceptsWrites).isPresent());
    }

    /** Refuses if the standby has messages that a plan would otherwise discard, or bury under an empty origin. */
    private void checkMirrors(StageContext standby) throws QueryFault {
        var commands = new CliCommands(topology.resolve(standby.view()).backbone());
        for (StreamSpec declared : standby.declaredStreams()) {
            boolean hasMessages = standby.here(declared)
                    .filter(stream -> !stream.hasLeader() || stream.stored().lastSequence() > 0)
                    .isPresent();
            if (declared.isMirrored() && hasMessages && standby.there(declared).isEmpty()) {
                refuseOrphan(StreamId.of(declared), standby, "no longer exists", commands);
            }
        }
        for (StreamId stream : MirrorBarrier.findDiverged(standby, input.sites().history())) {
            refuseOrphan(stream, standby, "has other messages under the same sequences", commands);
        }
    }

    private void refuseOrphan(StreamId stream, StageContext standby, String cause, CliCommands commands) {
        draft.refuse(Refusal.ofLiteral(
                Refusal.Reason.PRECONDITION_UNMET,
                """
                Site `%s` may have the last copy of messages of `%s`: the stream in the primary `%s` %s.

                If the primary has lost its data, stop its servers, and fail over with `--lost %s`. Otherwise back up \
                what you need of the stream in the standby, and delete it there: `%s`.""",
                standby.site(),
                stream,
                standby.otherSite(),
                cause,
                standby.otherSite(),
                commands.forStream(stream, "rm")));
    }

    /** Adds the stages that give both sites the roles that one of them has recorded. */
    private void addCompletion(SiteRoles roles, SiteName standby) throws QueryFault {
        SiteView former = SiteView.of(standby, roles);
        SiteView primary = SiteView.of(roles.primary(), roles);
        boolean isStandbyUnknown = state.site(standby).isEmpty();
        boolean hasMirrors = topology.source().streams().stream()
                .anyMatch(stream -> contextOf(roles.primary(), roles)
                        .here(stream)
                        .filter(SiteStream::isMirror)
                        .isPresent());
        draft.add(Stage.Kind.PARK, former);
        if (hasMirrors) {
            draft.add(Stage.Kind.AWAIT_MIRRORS, primary);
            draft.add(Stage.Kind.COPY_CONSUMERS, primary);
        }
        draft.add(Stage.Kind.RECORD_ROLES, former);
        if (new RoleChanges(contextOf(roles.primary(), roles)).isTakeoverUnfinished()) {
            addTakeover(draft, primary);
        } else {
            draft.add(Stage.Kind.RECORD_ROLES, primary);
        }
        if (isStandbyUnknown
                || hasMirrors
                || !contextOf(standby, roles).formerOrigins().isEmpty()) {
            draft.add(Stage.Kind.SAVE_UNMIRRORED, former);
            draft.add(Stage.Kind.DEMOTE, former);
            new Outlooks(contextOf(standby, roles), input.sites().history(), draft).addForRejoin();
            draft.warn(
                    """
                    Each stream in site `%s` is compared when it is parked. Messages that the primary lacks are saved in \
                    that site, in `%s`, and verified before the stream is replaced. They are not replayed.""",
                    standby,
                    SavedTail.idOf(new StreamId("", "STREAM"), roles.epoch()).name());
        }
    }

    /** Adds the stages with which a site takes up the work of the primary, once the other one has stopped it. */
    static void addTakeover(PlanDraft draft, SiteView primary) {
        Stream.of(
                        Stage.Kind.RECORD_ROLES,
                        Stage.Kind.PROMOTE,
                        Stage.Kind.REGISTER_IDS,
                        Stage.Kind.OPEN,
                        Stage.Kind.MOVE_CLIENTS)
                .forEach(kind -> draft.add(kind, primary));
    }

    /** A plan that changes anything also checks that the mirrors follow, and saves the consumer positions. */
    private void addMirroring(StageContext standby) {
        boolean lacksMirrors =
                !new RoleChanges(standby).createMirrors().actions().isEmpty();
        if (lacksMirrors || !draft.isEmpty() || new ConsumerCopies(standby).lackDeclaredConsumer()) {
            addMirroring(standby.view());
        }
    }

    private void addMirroring(SiteView standby) {
        if (topology.source().streams().stream().anyMatch(StreamSpec::isMirrored)) {
            Stream.of(Stage.Kind.CREATE_MIRRORS, Stage.Kind.AWAIT_MIRRORS, Stage.Kind.COPY_CONSUMERS)
                    .forEach(kind -> draft.add(kind, standby));
        }
    }

    private void addSwitchover(SiteRoles roles) {
        SiteView primary = SiteView.of(roles.primary(), roles);
        SiteView former = SiteView.of(topology.otherSite(roles.primary()), roles);
        StageContext context = contextOf(roles.primary(), roles);
        if (draft.isEmpty()) {
            checkLink(context);
            // These do most of the work of the two stages below while clients can still write.
            SiteView standby = SiteView.of(roles.primary(), state.roles().orElseThrow());
            draft.add(Stage.Kind.AWAIT_MIRRORS, standby);
            draft.add(Stage.Kind.COPY_CONSUMERS, standby);
        }
        draft.add(Stage.Kind.PARK, former);
        draft.add(Stage.Kind.AWAIT_MIRRORS, primary);
        draft.add(Stage.Kind.COPY_CONSUMERS, primary);
        draft.add(Stage.Kind.RECORD_ROLES, former);
        addTakeover(draft, primary);
        draft.add(Stage.Kind.DEMOTE, former);
        addMirroring(former);
        new Outlooks(context, input.sites().history(), draft).addForSwitchover();
    }

    private void checkLink(StageContext context) {
        List<StreamId> disconnected = context.mirrors().stream()
                .filter(pair -> !pair.mirror().hasOriginContact())
                .map(pair -> pair.mirror().id())
                .toList();
        if (!disconnected.isEmpty()) {
            draft.refuse(Refusal.of(Refusal.Reason.PARTITIONED, """
                    Cannot switch over: the mirrors of %s have no contact with their origins.

                    Restore the link between the sites, then run this command again.""", disconnected));
        }
    }

    /** A mirror is created after its origin, and a former origin is replaced by a stage of its own. */
    private SiteView standbyView(SiteName standby, SiteRoles roles) {
        StageContext context = contextOf(standby, roles);
        return context.view()
                .omitting(context.declaredStreams().stream()
                        .filter(stream -> context.here(stream)
                                .filter(SiteStream::isMirror)
                                .isEmpty())
                        .map(StreamSpec::qualifiedName)
                        .toList());
    }

    /** The plan of a site would open a stream that is a mirror or parked, whatever the other site does. */
    static SiteView primaryView(MirroredTopology topology, MirroredState state, SiteRoles roles) {
        var context = new StageContext(topology, SiteView.of(roles.primary(), roles), state);
        return context.view()
                .omitting(context.declaredStreams().stream()
                        .filter(stream -> context.here(stream)
                                .filter(live -> live.isMirror() || live.isParked())
                                .isPresent())
                        .map(StreamSpec::qualifiedName)
                        .toList());
    }
}
