package io.stretchc.recovery.plan.context;

import static io.stretchc.recovery.plan.context.PlanPreconditions.Purpose.BRIDGE;
import static io.stretchc.recovery.plan.context.PlanPreconditions.Purpose.CONVERGE;
import static io.stretchc.recovery.plan.context.PlanPreconditions.Purpose.CONVERGE_WITH_RESTARTS;
import static io.stretchc.recovery.plan.context.PlanPreconditions.Purpose.DIAGNOSIS;
import static io.stretchc.recovery.plan.context.PlanPreconditions.Purpose.EVACUATE;
import static io.stretchc.recovery.plan.context.PlanPreconditions.Purpose.FALLBACK;
import static io.stretchc.recovery.plan.context.PlanPreconditions.Purpose.HOME;
import static io.stretchc.recovery.plan.context.PlanPreconditions.Purpose.NO_STREAM_MOVES;
import static io.stretchc.recovery.plan.context.PlanPreconditions.Purpose.PURGE;
import static io.stretchc.recovery.plan.context.PlanPreconditions.Purpose.READMIT;
import static io.stretchc.recovery.plan.context.PlanPreconditions.Purpose.REBALANCE;
import static io.stretchc.recovery.plan.context.PlanPreconditions.Purpose.RECOVER;
import static io.stretchc.recovery.plan.context.PlanPreconditions.Purpose.RESTORE;
import static io.stretchc.recovery.plan.context.PlanPreconditions.Purpose.RETURN;
import static io.stretchc.recovery.plan.context.PlanPreconditions.Purpose.STRANDED_SERVER;
import static io.stretchc.recovery.plan.context.PlanPreconditions.Purpose.UPGRADE;

import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.StreamId;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the cluster is in a state that allows a kind of plan at all. {@link #stages} is the table of all
 * checks and the kinds of plans to which each applies. Refusals that depend on the choices of a scenario planner, such
 * as a stream without a destination, come from that planner instead.
 *
 * <p>The checks run in stages. The first stage that finds anything ends the search, because later refusals would only
 * be consequences, or be wrong.
 */
public final class PlanPreconditions {
    /** The kind of plan, as far as it matters to the checks. Most constants are named after a {@link Scenario}. */
    public enum Purpose {
        /** The scenario is not chosen yet, so only the checks apply that every diagnosis needs. */
        DIAGNOSIS,
        /** A plan in which no stream gets other servers: a refill, or the restore of a site that was never lost. */
        NO_STREAM_MOVES,
        RECOVER,
        BRIDGE,
        /** The restore of a site under new names. Under its old names, it is a {@link #READMIT}. */
        RESTORE,
        RETURN,
        READMIT,
        REPLACE,
        PURGE,
        FALLBACK,
        /** Moving streams home, which includes undoing a fallback. */
        HOME,
        UPGRADE,
        /** A change of the topology that restarts no server. */
        CONVERGE,
        CONVERGE_WITH_RESTARTS,

        /** A change or an upgrade that begins with the restart of a {@link StrandedServer}. */
        STRANDED_SERVER,

        EVACUATE,

        REBALANCE
    }

    private record Check(Supplier<List<Refusal>> findRefusals, Set<Purpose> appliesTo) {}

    private final Purpose purpose;
    private final SnapshotPreconditions snapshot;
    private final MetaGroupPreconditions metaGroup;
    private final StreamPreconditions streams;
    private final RejoinPreconditions rejoin;
    private final ConnectedClusterPreconditions connected;

    private PlanPreconditions(
            Purpose purpose,
            PlanningContext context,
            List<StreamId> selectedStreams,
            ReturningServers returningServers,
            @Nullable Readmission readmission) {
        this.purpose = purpose;
        snapshot = new SnapshotPreconditions(purpose, context);
        metaGroup = new MetaGroupPreconditions(purpose, context, returningServers);
        streams = new StreamPreconditions(context, selectedStreams);
        rejoin = new RejoinPreconditions(purpose, context, returningServers, readmission);
        connected = new ConnectedClusterPreconditions(context);
    }

    /** Returns the reasons why there can be no plan of this kind; empty if planning can proceed. */
    public static List<Refusal> refusals(Purpose purpose, PlanningContext context) {
        return refusalsForStreams(purpose, context, List.of());
    }

    /** Checks a plan that is limited to the selected streams, or that covers all streams if the selection is empty. */
    public static List<Refusal> refusalsForStreams(
            Purpose purpose, PlanningContext context, List<StreamId> selectedStreams) {
        return new PlanPreconditions(purpose, context, selectedStreams, ReturningServers.NONE, null).runStages();
    }

    /** Checks a plan in which a site rejoins, either with its data or under new names. */
    public static List<Refusal> refusalsForRejoin(
            Purpose purpose, PlanningContext context, ReturningServers returningServers) {
        return new PlanPreconditions(purpose, context, List.of(), returningServers, null).runStages();
    }

    public static List<Refusal> refusalsForReadmission(PlanningContext context, Readmission readmission) {
        return new PlanPreconditions(READMIT, context, List.of(), readmission.returningServers(), readmission)
                .runStages();
    }

    private List<Refusal> runStages() {
        for (List<Check> stage : stages()) {
            List<Refusal> refusals = stage.stream()
                    .filter(check -> check.appliesTo().contains(purpose))
                    .flatMap(check -> check.findRefusals().get().stream())
                    .distinct()
                    .toList();
            if (!refusals.isEmpty()) {
                return withoutConsequences(refusals);
            }
        }
        return List.of();
    }

    /**
     * A missing meta leader needs no instruction of its own if servers must be started anyway. A restore is the
     * exception: there, it means that the failover must come first.
     */
    private List<Refusal> withoutConsequences(List<Refusal> refusals) {
        boolean lacksServers =
                refusals.stream().anyMatch(refusal -> refusal.reason() == Refusal.Reason.SURVIVORS_MISSING);
        if (!lacksServers || purpose == RESTORE) {
            return refusals;
        }
        return refusals.stream()
                .filter(refusal -> refusal.reason() != Refusal.Reason.NO_LEADER)
                .toList();
    }

    /** Returns all checks. Within a stage, their order is the order in which the operator sees the refusals. */
    private List<List<Check>> stages() {
        List<Check> siteExists = List.of(always(snapshot::checkSiteIsKnown));
        List<Check> rightCluster = List.of(always(snapshot::checkClusterName));
        List<Check> clusterIsMember = List.of(always(connected::checkClusterWasNotRemoved));
        List<Check> snapshotIsUsable = List.of(
                always(snapshot::checkSingleMetaLeader),
                always(snapshot::checkNoDuplicateNames),
                exceptFor(snapshot::checkNoPartition, STRANDED_SERVER),
                exceptFor(
                        snapshot::checkNoUndeclaredServers,
                        DIAGNOSIS,
                        STRANDED_SERVER,
                        PURGE,
                        CONVERGE,
                        CONVERGE_WITH_RESTARTS),
                onlyFor(snapshot::checkSomeServerStays, CONVERGE, CONVERGE_WITH_RESTARTS),
                always(snapshot::checkVersionsAreSupported),
                exceptFor(snapshot::checkVersionsShareTechnique, DIAGNOSIS, STRANDED_SERVER, PURGE, UPGRADE),
                onlyFor(snapshot::checkVersionsKnowSettings, CONVERGE, CONVERGE_WITH_RESTARTS),
                always(streams::checkNamesAreValid),
                always(metaGroup::checkJetStreamIsEnabled),
                exceptFor(streams::checkAllAreServed, UPGRADE),
                onlyFor(snapshot::checkServersReportedStreams, DIAGNOSIS),
                exceptFor(snapshot::checkNoStreamIsMisjudged, DIAGNOSIS, STRANDED_SERVER, RECOVER, BRIDGE));
        List<Check> streamLeadersAreSound = List.of(
                exceptFor(streams::checkNoLeaderIsBehind, DIAGNOSIS, NO_STREAM_MOVES, RECOVER, BRIDGE),
                onlyFor(
                        streams::checkAllHaveLeaders,
                        RESTORE,
                        READMIT,
                        HOME,
                        UPGRADE,
                        CONVERGE,
                        CONVERGE_WITH_RESTARTS,
                        EVACUATE));
        List<Check> serverNamesMatch = List.of(onlyFor(rejoin::checkRequestedServersAreDeclared, READMIT));

        List<Check> stateFitsScenario = List.of(
                onlyFor(metaGroup::checkLostSiteIsDown, RECOVER, BRIDGE),
                onlyFor(metaGroup::checkSiteHasNoStandIns, BRIDGE),
                onlyFor(streams::checkSelectedStreamsExist, FALLBACK, HOME),
                onlyFor(metaGroup::checkNoEntireSiteIsDown, FALLBACK),
                onlyFor(rejoin::checkNoneWasRemovedWhileRunning, RESTORE, RETURN, FALLBACK),
                exceptFor(
                        snapshot::checkServersReportedStreams,
                        DIAGNOSIS,
                        STRANDED_SERVER,
                        NO_STREAM_MOVES,
                        PURGE,
                        UPGRADE,
                        CONVERGE,
                        CONVERGE_WITH_RESTARTS,
                        EVACUATE),
                onlyFor(metaGroup::checkSurvivorsExist, RECOVER, BRIDGE, RESTORE, RETURN),
                exceptFor(metaGroup::checkMembershipIsKnown, DIAGNOSIS, NO_STREAM_MOVES, PURGE),
                exceptFor(metaGroup::checkLeaderExists, DIAGNOSIS, NO_STREAM_MOVES, RECOVER, BRIDGE, RETURN),
                onlyFor(rejoin::checkOtherSitesAreMembers, RESTORE, RETURN),
                onlyFor(rejoin::checkReturningServersAreDeclared, RETURN),
                onlyFor(
                        metaGroup::checkOtherMembersAreReachable,
                        RESTORE,
                        RETURN,
                        READMIT,
                        UPGRADE,
                        CONVERGE,
                        CONVERGE_WITH_RESTARTS,
                        EVACUATE,
                        REBALANCE),
                onlyFor(metaGroup::checkRunningServersAreMembers, UPGRADE),
                onlyFor(rejoin::checkReplacementsAreDeclared, RESTORE),
                onlyFor(rejoin::checkFormerNamesAreDown, RESTORE),
                exceptFor(rejoin::checkNoStandbysRun, DIAGNOSIS, NO_STREAM_MOVES, RECOVER, BRIDGE, RESTORE, PURGE),
                onlyFor(rejoin::checkSiteWasNotRemoved, RETURN),
                onlyFor(rejoin::checkSiteRestoresQuorum, RETURN),
                onlyFor(rejoin::checkNoneWasReplaced, READMIT),
                onlyFor(rejoin::checkAdmissionIsNeeded, READMIT),
                onlyFor(rejoin::checkNoNeededHolderStops, READMIT),
                onlyFor(rejoin::checkFailoverIsComplete, RESTORE, READMIT));
        List<Check> replicasAreLoaded = List.of(
                onlyFor(streams::checkStreamsAreLoaded, RESTORE, READMIT, EVACUATE, REBALANCE),
                onlyFor(streams::checkRunningStreamsAreLoaded, CONVERGE),
                onlyFor(streams::checkUndeclaredServersHaveLoadedAll, CONVERGE, CONVERGE_WITH_RESTARTS));
        List<Check> streamsAreSettled = List.of(
                onlyFor(streams::checkAccountsAreActive, UPGRADE, CONVERGE_WITH_RESTARTS),
                onlyFor(streams::checkAccountsOnUndeclaredServersAreActive, CONVERGE),
                onlyFor(streams::checkTwoReplicaStreamsCanGrow, UPGRADE, CONVERGE_WITH_RESTARTS),
                onlyFor(
                        streams::checkNoneIsStuckOrPartlyReplicated,
                        UPGRADE,
                        CONVERGE,
                        CONVERGE_WITH_RESTARTS,
                        EVACUATE));
        List<Check> rightTopology = List.of(
                onlyFor(connected::checkNoConnectedStreamNeedsRecovery, RECOVER),
                onlyFor(connected::checkQuorumNeedsNoStandIns, RECOVER, BRIDGE));
        List<Check> unseenReplicasAreSafe = List.of(onlyFor(connected::checkNoUnseenReplicaIsOutvoted, RECOVER));
        List<Check> techniqueExists = List.of(
                onlyFor(rejoin::checkFollowerCanRestart, READMIT),
                onlyFor(metaGroup::checkQuorumCanBeRestored, RECOVER, BRIDGE));
        return List.of(
                siteExists,
                rightCluster,
                clusterIsMember,
                snapshotIsUsable,
                streamLeadersAreSound,
                serverNamesMatch,
                stateFitsScenario,
                replicasAreLoaded,
                streamsAreSettled,
                rightTopology,
                unseenReplicasAreSafe,
                techniqueExists);
    }

    private static Check always(Supplier<List<Refusal>> check) {
        return new Check(check, EnumSet.allOf(Purpose.class));
    }

    private static Check onlyFor(Supplier<List<Refusal>> check, Purpose first, Purpose... others) {
        return new Check(check, EnumSet.of(first, others));
    }

    private static Check exceptFor(Supplier<List<Refusal>> check, Purpose first, Purpose... others) {
        return new Check(check, EnumSet.complementOf(EnumSet.of(first, others)));
    }
}
