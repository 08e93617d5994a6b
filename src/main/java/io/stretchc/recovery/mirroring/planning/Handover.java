package io.stretchc.recovery.mirroring.planning;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.recovery.mirroring.RoleChanges;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.StandbyGuards;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SiteState;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.mirroring.tail.RejoinOutlooks;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.warning.MirroringWarning;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import java.util.Optional;
import java.util.stream.Stream;

/** Adds the stages with which one site hands the work of the primary over to the other. */
final class Handover {
    private final MirroredTopology topology;
    private final MirroredState state;
    private final PlanDraft draft;
    private final StreamHistory history;
    private final StageContext primary;
    private final StageContext standby;

    /**
     * Prepares the stages.
     *
     * @param roles the newest that a site has recorded
     */
    Handover(MirroredPlanner.Input input, SiteRoles roles, PlanDraft draft) {
        this.topology = input.topology();
        this.state = input.state();
        this.draft = draft;
        this.history = input.sites().history();
        this.primary = new StageContext(topology, SiteView.of(roles.primary(), roles), state);
        this.standby = primary.forOtherSite();
    }

    /** Returns whether the records or the streams of a site do not match its role yet. */
    boolean isUnfinished() {
        return doRecordsDiffer()
                || standby.hasOpenStreams()
                || !standby.formerOrigins().isEmpty()
                || primary.isTakeoverUnfinished();
    }

    /** Without declared streams, there is no bucket in which the records could be changed. */
    private boolean doRecordsDiffer() {
        return !topology.streamAccounts().isEmpty()
                && state.sites().values().stream()
                                .flatMap(site -> site.roles().stream())
                                .distinct()
                                .count()
                        > 1;
    }

    private boolean followsFailover() {
        return state.site(primary.site())
                .flatMap(SiteState::roles)
                .filter(SiteRoles::isStandbyLost)
                .isPresent();
    }

    /** Returns the operation that {@link #addCompletion} completes. */
    StagedPlan.Operation nameCompletion() {
        if (followsFailover()) {
            return StagedPlan.Operation.FAILBACK;
        }
        if (primary.hasUnfinishedPromotions()) {
            return StagedPlan.Operation.SWITCHOVER;
        }
        return standby.hasOpenStreams() || !standby.formerOrigins().isEmpty()
                ? StagedPlan.Operation.FAILBACK
                : StagedPlan.Operation.CHANGE;
    }

    /** Adds the stages that give both sites the roles that one of them has recorded. */
    void addCompletion() throws QueryFault {
        draft.add(Stage.Kind.PARK, standby.view());
        // A failover has accepted that the mirrors are behind, and must finish without the link too.
        if (!followsFailover() && primary.streamsHere().anyMatch(SiteStream::isMirror)) {
            draft.add(Stage.Kind.AWAIT_MIRRORS, primary.view());
            draft.add(Stage.Kind.COPY_CONSUMERS, primary.view());
        }
        draft.add(Stage.Kind.RECORD_ROLES, standby.view());
        if (primary.hasUnfinishedPromotions()) {
            addTakeover(draft, primary.view());
        } else {
            addRestOfTakeover();
        }
        if (state.site(standby.site()).isEmpty() || !standby.streamsToDemote().isEmpty()) {
            draft.add(Stage.Kind.SAVE_UNMIRRORED, standby.view());
            draft.add(Stage.Kind.DEMOTE, standby.view());
        }
        var rejoin = new RejoinOutlooks(standby, history);
        rejoin.findWarning().ifPresent(draft::warn);
        draft.addOutlooks(rejoin.find());
    }

    /** Nothing records that the clients were moved, and some may have reconnected to a former primary. */
    private void addRestOfTakeover() {
        draft.add(Stage.Kind.RECORD_ROLES, primary.view());
        if (primary.isTakeoverUnfinished()) {
            draft.add(Stage.Kind.OPEN, primary.view());
        }
        if (followsFailover() || isUnfinished()) {
            draft.add(Stage.Kind.MOVE_CLIENTS, primary.view());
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

    /** Adds the stages that exchange the roles. A stream that no plan repairs defers them, or refuses the plan. */
    void addSwitchover() {
        Optional<Refusal> obstacle = draft.refuseSwitchoverForHaltedStreams();
        if (obstacle.isPresent()) {
            if (isUnfinished()) {
                draft.warn(new MirroringWarning.FurtherChangesDeferred(
                        obstacle.get().problem()));
            } else {
                draft.refuse(obstacle.get());
            }
            return;
        }
        SiteRoles next = primary.roles().afterSwitchoverTo(standby.site());
        SiteView successor = SiteView.of(standby.site(), next);
        SiteView former = SiteView.of(primary.site(), next);
        draft.add(Stage.Kind.PARK, former);
        draft.add(Stage.Kind.AWAIT_MIRRORS, successor);
        draft.add(Stage.Kind.COPY_CONSUMERS, successor);
        draft.add(Stage.Kind.RECORD_ROLES, former);
        addTakeover(draft, successor);
        draft.add(Stage.Kind.DEMOTE, former);
        addMirroring(former);
        new SwitchoverOutlooks(standby, draft).add();
    }

    /** Adds the stages that give a standby its mirrors and the positions of the consumers. */
    void addMirroring(SiteView site) {
        if (topology.mirrorsAnyStream()) {
            Stream.of(Stage.Kind.CREATE_MIRRORS, Stage.Kind.AWAIT_MIRRORS, Stage.Kind.COPY_CONSUMERS)
                    .forEach(kind -> draft.add(kind, site));
        }
    }

    /** Adds the stages that a plan without a switchover needs for stretchc's own streams and records. */
    void addUpkeep() {
        boolean addsMirroring = !draft.isEmpty() && topology.mirrorsAnyStream();
        if (!addsMirroring && !new StandbyGuards(standby).findOutdated().isEmpty()) {
            draft.add(Stage.Kind.CREATE_MIRRORS, standby.view());
            draft.warn(new MirroringWarning.GuardsChange(standby.site()));
        }
        addMoveOfRecords(draft, primary);
    }

    /** Adds the stage that moves the records in the metadata of open streams into the control buckets. */
    static void addMoveOfRecords(PlanDraft draft, StageContext primary) {
        StageContext withRecords = primary.narrowedTo(declared -> primary.here(declared)
                .filter(stream -> stream.acceptsWrites() && stream.hasLeader() && RoleChanges.hasRecords(stream))
                .isPresent());
        if (!withRecords.declaredStreams().isEmpty()) {
            draft.add(Stage.Kind.OPEN, withRecords.view());
            draft.warn(new MirroringWarning.RecordsMove(primary.site()));
        }
    }
}
