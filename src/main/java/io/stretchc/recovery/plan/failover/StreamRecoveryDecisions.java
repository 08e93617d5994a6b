package io.stretchc.recovery.plan.failover;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.status.ScaleCommands;
import io.stretchc.compiler.compile.OriginalPlacement;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.plan.builder.PlanFindings;
import io.stretchc.recovery.plan.context.AccountLimits;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.plan.converge.SubjectClaims;
import io.stretchc.recovery.plan.warning.AvailabilityWarning;
import io.stretchc.recovery.plan.warning.DataWarning;
import io.stretchc.recovery.plan.warning.DataWarning.StreamNotRecreated;
import io.stretchc.recovery.plan.warning.FollowUpWarning;
import io.stretchc.recovery.plan.warning.PlacementWarning;
import io.stretchc.recovery.plan.warning.UnderReplicatedWarning;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides what happens to each stream that the permanent loss of a site affects, and reports its entry in the loss
 * report. It adds no steps; {@link RecoverPlanner} does that. The first option that is possible applies:
 *
 * <ul>
 *   <li>A stream with a quorum is refilled in its own placement, else moved to a fallback, else scaled down, else left
 *       degraded with a warning.
 *   <li>A stream that lost its quorum is moved to a fallback, else scaled down, else the plan is refused.
 *   <li>A stream without any surviving replica is restored from a backup, else recreated empty if it is declared, else
 *       left with a warning.
 * </ul>
 *
 * <p>A stream that is scaled down may get its replicas back on {@link SpareServers}.
 *
 * <p>With stand-ins, streams regain their peers by themselves. Only those that lost their quorum are moved, and only
 * those with a backup are restored. A stream that the plan cannot update is left to {@link SystemAccountRecovery}.
 */
final class StreamRecoveryDecisions {
    private static final String NEEDS_CREDENTIALS = "Changing it needs the account's credentials.";
    private static final int SMALLEST_GROUP_WITH_A_MINORITY = 3;

    /**
     * Too few servers are left for a stream, so it is scaled to its holders and then to all servers that can hold it.
     *
     * @param interimReplicas the number of its holders; one more if that is its configured number of replicas, because
     *     only a change of that number drops the other peers
     */
    record ScaleDown(StreamAssessment stream, int interimReplicas, int finalReplicas) {}

    /**
     * A stream without a surviving replica is restored or created empty.
     *
     * @param backup the backup to restore; null to create the stream empty
     * @param revivedByRemovals see {@link LostStream}; such a stream is handled before the removals
     */
    record Recreation(
            StreamId stream,
            int replicas,
            List<String> tags,
            @Nullable Backup backup,
            boolean revivedByRemovals) {}

    /**
     * A stream of which no reachable server has a replica.
     *
     * @param revivedByRemovals whether removing the dead members would bring it back empty: their places go to other
     *     servers, which elect a leader if they are a majority (2.9.10, 2.10.27, 2.15.1)
     * @param unreachableHolders its unreachable peers outside the site, which may still have a replica
     */
    private record LostStream(
            LossEntry loss,
            int replicas,
            @Nullable Placement placement,
            boolean isDeclared,
            boolean revivedByRemovals,
            List<ServerName> unreachableHolders) {}

    private final PlanningContext context;
    private final PlacementSearch placements;
    private final PlanFindings findings;
    private final RecoveryOrder order;
    private final AccountLimits limits;
    private final ReplicaReservations reservations;
    private final SystemAccountRecovery systemAccountRecovery;
    private final LastReplicaRestarts restarts;
    private final SpareServers spareServers;
    private final Map<StreamAssessment, List<String>> moves = new LinkedHashMap<>();
    private final Set<StreamAssessment> streamsRepairedInPlace = new LinkedHashSet<>();
    private final List<ScaleDown> scaleDowns = new ArrayList<>();
    private final List<Recreation> recreations = new ArrayList<>();
    private final Map<StreamSpec, List<String>> creations = new LinkedHashMap<>();

    /** The streams that cannot be recovered while servers outside the site are unreachable, with those servers. */
    private final SortedMap<StreamId, List<ServerName>> blockedStreams = new TreeMap<>();

    StreamRecoveryDecisions(
            PlanningContext context,
            PlacementSearch placements,
            PlanFindings findings,
            RecoveryOrder order,
            AccountLimits limits) {
        this.limits = limits;
        this.reservations = new ReplicaReservations(context, placements, findings);
        this.systemAccountRecovery = new SystemAccountRecovery(context, placements, findings, order);
        this.restarts = new LastReplicaRestarts(context);
        this.spareServers = new SpareServers(context, placements, reservations, limits);
        this.context = context;
        this.placements = placements;
        this.findings = findings;
        this.order = order;
    }

    /** Returns the streams that move to a placement on the survivors, with its tags. */
    Map<StreamAssessment, List<String>> moves() {
        return Collections.unmodifiableMap(moves);
    }

    /** Returns the streams that keep their placement, in which the meta leader replaces their removed peers. */
    Set<StreamAssessment> streamsRepairedInPlace() {
        return Collections.unmodifiableSet(streamsRepairedInPlace);
    }

    SystemAccountRecovery systemAccountRecovery() {
        return systemAccountRecovery;
    }

    LastReplicaRestarts restarts() {
        return restarts;
    }

    SpareServers spareServers() {
        return spareServers;
    }

    List<ScaleDown> scaleDowns() {
        return Collections.unmodifiableList(scaleDowns);
    }

    List<Recreation> recreations() {
        return Collections.unmodifiableList(recreations);
    }

    boolean isRecreated(StreamAssessment stream) {
        return stream.lastSequence() == 0
                && recreations.stream()
                        .anyMatch(recreation -> recreation.stream().equals(stream.id()));
    }

    /** Returns the declared streams that are known not to exist, with the tags that they are created with. */
    Map<StreamSpec, List<String>> creations() {
        return Collections.unmodifiableMap(creations);
    }

    /** Returns whether any stream is moved, scaled, created or restored. */
    boolean changesStreams() {
        return !moves.isEmpty()
                || !scaleDowns.isEmpty()
                || !recreations.isEmpty()
                || !creations.isEmpty()
                || !spareServers.streams().isEmpty();
    }

    /** Makes all decisions. Streams that lost their quorum come first, so that their steps come first. */
    void decide() {
        context.streams(stream -> stream.isDegraded() && stream.hasOnlyMinorityLeft() && !isOnlyOnStandIns(stream))
                .forEach(this::decideWithoutQuorum);
        for (StreamAssessment stream : context.streams()) {
            boolean affected = stream.isDegraded() || stream.isMovingToUnfillablePlacement(context);
            if (isOnlyOnStandIns(stream)) {
                decideOnlyOnStandIns(stream);
            } else if (affected && stream.hasNoSurvivor()) {
                decideWithoutSurvivor(toLostStream(stream));
            } else if (affected && stream.hasQuorum()) {
                decideWithQuorum(stream);
            }
            if (order == RecoveryOrder.STAND_INS && stream.hasQuorum() && stream.hasStandInPeer(context)) {
                continueWithStandIns(stream);
            } else if (order == RecoveryOrder.MOVES_FIRST && !affected) {
                continueScaling(stream);
            }
        }
        context.possiblyLostStreams().forEach(spec -> decideWithoutSurvivor(toLostStream(spec)));
        context.newStreams().forEach(this::decideNewStream);
        restoreStreamsKnownOnlyFromBackups(
                context.missingStreams().stream().map(StreamId::of).collect(Collectors.toSet()));
        refuseIfStreamsAreBlocked();
        if (order != RecoveryOrder.STAND_INS) {
            spareServers.decide(scaleDowns, moves);
        }
        scaleDowns.forEach(this::warnIfScaledDown);
        systemAccountRecovery.decide();
        restarts.decide(
                scaleDowns.stream()
                        .filter(scaling -> scaling.finalReplicas() > 1)
                        .map(scaling -> scaling.stream().id())
                        .collect(Collectors.toSet()),
                findings);
    }

    /** Refuses once for all blocked streams, because starting the servers resolves all of them. */
    private void refuseIfStreamsAreBlocked() {
        if (blockedStreams.isEmpty()) {
            return;
        }
        var servers = new TreeSet<ServerName>();
        blockedStreams.values().forEach(servers::addAll);
        if (order == RecoveryOrder.REMOVALS_FIRST) {
            findings.refuse(
                    Reason.SURVIVORS_MISSING,
                    """
                %s [is|are] also unreachable. nats-server %s cannot move a stream without a quorum until all its
                unreachable peers are up or removed. Affected streams: %s.

                Start %s, then run this command again. If that is impossible, run %s.""",
                    servers,
                    context.version(),
                    blockedStreams.keySet(),
                    servers,
                    SuggestedCommands.declareLostToo(context, servers));
        } else {
            findings.refuse(
                    Reason.LAST_REPLICA_AT_RISK,
                    """
                %s [is|are] also unreachable, and may have the last replica of %s. After the failover, empty
                peers would elect a leader and discard those messages.

                Start %s, then run this command again. To give up those messages instead, run %s.""",
                    servers,
                    blockedStreams.keySet(),
                    servers,
                    SuggestedCommands.declareLostToo(context, servers));
        }
    }

    // Streams with surviving replicas

    private void decideWithoutQuorum(StreamAssessment stream) {
        findings.addLoss(LossReport.forPermanentLoss(stream));
        if (!context.hasCredentialsFor(stream.id())) {
            systemAccountRecovery.add(stream, NEEDS_CREDENTIALS);
            return;
        }
        if (stream.isMoving()
                && order == RecoveryOrder.STAND_INS
                && !context.standInsForSite().isEmpty()
                && fitsOwnPlacement(stream)) {
            return; // It is already on its way to the survivors.
        }
        List<ServerName> unreachablePeers = stream.peersThatMayReturn(context);
        boolean hasOnlyEmptyReplicas = order == RecoveryOrder.MOVES_FIRST && stream.lastSequence() == 0;
        if ((order == RecoveryOrder.REMOVALS_FIRST || hasOnlyEmptyReplicas) && !unreachablePeers.isEmpty()) {
            blockedStreams.put(stream.id(), unreachablePeers);
            return;
        }
        // A moving stream accepts no other placement (400/10124), and needs none if the survivors can fill its own.
        boolean keepsPlacement = order == RecoveryOrder.MOVES_FIRST && stream.isMoving() && fitsOwnPlacement(stream);
        Optional<List<String>> fallbackTags = keepsPlacement ? Optional.empty() : placements.findFallbackTags(stream);
        boolean canOnlyMove = order != RecoveryOrder.STAND_INS && !canScaleDown(stream);
        if (fallbackTags.isPresent() && (canOnlyMove || tryMove(stream, fallbackTags.get()))) {
            moves.put(stream, fallbackTags.get());
        } else if (order == RecoveryOrder.STAND_INS) {
            findings.warn(new PlacementWarning.StreamStaysOnStandIns(stream.id()));
        } else if (canScaleDown(stream)) {
            scaleDown(stream);
        } else {
            findings.refuse(
                    Reason.TOO_FEW_SERVERS,
                    """
                Stream `%s` has no quorum (%s/%s replicas), and nowhere to move. No fallback placement or
                surviving site has %s reachable servers with distinct unique tags and no unreachable server.

                Start the unreachable servers, or add a fallback with enough servers to its placement.""",
                    stream.id(),
                    stream.holders().size(),
                    stream.groupSize(),
                    stream.replicas());
        }
    }

    /** A stream that cannot move keeps its holders, and gets {@link SpareServers}. With stand-ins, it can scale down for a move. */
    private boolean tryMove(StreamAssessment stream, List<String> tags) {
        boolean hasAlternative = order != RecoveryOrder.STAND_INS && canScaleDown(stream);
        return (!hasAlternative || reservations.admitsMove(stream, tags)) && reservations.tryReserveMove(stream, tags);
    }

    /** Returns whether all peers of a stream were lost, and stand-ins of an earlier plan have brought it back. */
    private boolean isOnlyOnStandIns(StreamAssessment stream) {
        return order == RecoveryOrder.STAND_INS
                && !stream.hasNoSurvivor()
                && stream.peers().stream().allMatch(context::isInSite);
    }

    /** A backup replaces such a stream only until a client has written to it. */
    private void decideOnlyOnStandIns(StreamAssessment stream) {
        boolean isRestored = stream.lastSequence() == 0 && tryRestore(toLostStream(stream));
        if (!isRestored && stream.isDegraded()) {
            findings.addLoss(LossReport.forPermanentLoss(stream));
            if (!context.hasCredentialsFor(stream.id())) {
                systemAccountRecovery.add(stream, NEEDS_CREDENTIALS);
            }
        }
    }

    /** Moves a stream that needs the stand-ins for its quorum, as the plan that started them would have. */
    private void continueWithStandIns(StreamAssessment stream) {
        long surviving =
                stream.peers().stream().filter(peer -> !context.isInSite(peer)).count();
        if (!context.hasCredentialsFor(stream.id())) {
            if (stream.isBehind()) {
                systemAccountRecovery.add(stream, NEEDS_CREDENTIALS);
            }
        } else if (!stream.isMoving() && surviving > 0 && !Quorum.isReached(surviving, stream.groupSize())) {
            placements
                    .findFallbackTags(stream)
                    .filter(tags -> !Tag.areEquivalent(tags, stream.tags()))
                    .filter(tags -> reservations.tryReserveMove(stream, tags))
                    .ifPresent(tags -> moves.put(stream, tags));
        }
    }

    /** Scales a stream up to the servers that can hold it, if an earlier plan only got to scale it to its holders. */
    private void continueScaling(StreamAssessment stream) {
        int original = SpareServers.originalReplicas(context, stream);
        int possible = placements.forStream(stream).candidates(stream.tags()).size();
        if (stream.replicas() < possible
                && possible < original
                && !stream.isMoving()
                && context.hasCredentialsFor(stream.id())
                && reservations.tryReserveRefill(stream, possible)
                && limits.tryReserveScaling(stream, possible)) {
            scaleDowns.add(new ScaleDown(stream, stream.replicas(), possible));
        }
    }

    /** A declared stream that does not exist is new, or was deleted by a plan that did not get to recreate it. */
    private void decideNewStream(StreamSpec spec) {
        if (tryRestore(toLostStream(spec))) {
            return;
        }
        Optional<List<String>> tags = placements.findAvailableTags(spec);
        if (tags.isPresent()
                && context.hasCredentialsFor(StreamId.of(spec))
                && SubjectClaims.areFree(context, spec)
                && limits.reserveStream(spec).isEmpty()) {
            creations.put(spec, tags.get());
        } else {
            findings.warn(new FollowUpWarning.CreateStreamAfterFailover(
                    StreamId.of(spec), SuggestedCommands.planForSite("--lost", context)));
        }
    }

    private void decideWithQuorum(StreamAssessment stream) {
        findings.addLoss(LossReport.forPermanentLoss(stream));
        boolean isSafeSingleReplica =
                stream.impact() == LossEntry.Impact.SINGLE_ALIVE && !stream.isMovingToUnfillablePlacement(context);
        if (!isSafeSingleReplica && !context.hasCredentialsFor(stream.id())) {
            systemAccountRecovery.add(stream, NEEDS_CREDENTIALS);
            return;
        }
        if (order == RecoveryOrder.STAND_INS || isSafeSingleReplica) {
            return;
        }
        Optional<List<String>> fallbackTags = placements.findFallbackTags(stream);
        List<ServerName> unreachablePeers = stream.peersThatMayReturn(context);
        boolean isRefilled = fitsOwnPlacement(stream) && reservations.tryReserveRefill(stream, stream.replicas());
        if (isRefilled && needsRescaling(stream) && canScaleDown(stream)) {
            scaleDown(stream);
        } else if (isRefilled && unreachablePeers.isEmpty()) {
            streamsRepairedInPlace.add(stream);
        } else if (isRefilled) {
            findings.warn(new UnderReplicatedWarning.PeersUnreachable(stream.id(), unreachablePeers));
        } else if (fallbackTags.isPresent() && tryMove(stream, fallbackTags.get())) {
            moves.put(stream, fallbackTags.get());
        } else if (canScaleDown(stream)) {
            scaleDown(stream);
        } else {
            findings.warn(new UnderReplicatedWarning.TooFewSurvivors(
                    stream.id(), stream.holders().size(), stream.replicas()));
        }
    }

    /** Up to 2.14, a removal replaces only the removed peer. From 2.15 on, any removal fills the stream. */
    private boolean needsRescaling(StreamAssessment stream) {
        boolean losesPeer = stream.peers().stream().anyMatch(context.lostMembers()::contains);
        return stream.lacksPeerSinceRemoval(context) && (order == RecoveryOrder.MOVES_FIRST || !losesPeer);
    }

    private boolean fitsOwnPlacement(StreamAssessment stream) {
        return placements.forStream(stream).canHold(stream.tags(), stream.replicas());
    }

    /**
     * Scaling down abandons the unreachable peers, so all of them must be in the lost site. It is also unsafe with an
     * empty peer, which nats-server could keep instead of a holder.
     */
    private boolean canScaleDown(StreamAssessment stream) {
        return stream.peersThatMayReturn(context).isEmpty() && !stream.hasEmptyPeer(context);
    }

    private void scaleDown(StreamAssessment stream) {
        var possiblePeers = new TreeSet<>(placements.forStream(stream).candidates(stream.tags()));
        possiblePeers.addAll(stream.holders());
        int replicas = stream.replicas();
        int holders = stream.holders().size();
        int possible = Math.min(replicas, possiblePeers.size());
        boolean canGrow =
                limits.explainUnsafeGrowth(stream.state(), holders, possible).isEmpty()
                        && reservations.tryReserveRefill(stream, possible);
        int finalReplicas = canGrow ? possible : Math.min(possible, holders);
        int interimReplicas = holders == replicas ? holders + 1 : holders;
        Optional<String> excess = limits.reserveScaling(stream.state(), finalReplicas);
        if (excess.isEmpty() && order == RecoveryOrder.MOVES_FIRST && interimReplicas != finalReplicas) {
            excess = limits.reserveScaling(stream.state(), interimReplicas);
        }
        if (excess.isPresent()) {
            systemAccountRecovery.add(
                    stream, "The account does not allow scaling down: " + excess.get() + ". Raise its limits first.");
            return;
        }
        scaleDowns.add(new ScaleDown(stream, interimReplicas, finalReplicas));
        if (finalReplicas == 1) {
            restarts.addScaledToOne(stream);
        }
    }

    private void warnIfScaledDown(ScaleDown scaleDown) {
        StreamAssessment stream = scaleDown.stream();
        if (scaleDown.finalReplicas() < stream.replicas()
                && !spareServers.streams().contains(stream)) {
            boolean failbackKnowsReplicas = context.declarationOf(stream).isPresent()
                    || OriginalPlacement.isRecorded(/* hasDeclaredPlacement= */ false, context.version());
            List<String> commands = failbackKnowsReplicas
                    ? List.of()
                    : new ScaleCommands(context.version(), stream.state())
                            .scale(scaleDown.finalReplicas(), stream.replicas());
            findings.warn(new AvailabilityWarning.StreamScaledDown(
                    stream.id(), stream.replicas(), scaleDown.finalReplicas(), commands));
        }
    }

    // Streams without a surviving replica

    private LostStream toLostStream(StreamAssessment stream) {
        Placement placement = placements.findPlacement(stream.state()).orElse(null);
        boolean isConfigObserved = stream.state().config().replicas() > 0;
        List<String> tags = isConfigObserved ? stream.tags() : tagsOf(placement);
        boolean isDeclared = context.declarationOf(stream).isPresent();
        boolean revivedByRemovals = stream.hasEmptyPeer(context) || canHoldQuorum(stream.id(), tags, stream.replicas());
        return new LostStream(
                LossReport.forPermanentLoss(stream),
                stream.replicas(),
                placement,
                isDeclared,
                revivedByRemovals,
                stream.peers().isEmpty()
                        ? findPossibleHolders(tags, stream.replicas())
                        : context.unreachableOutsideSite(stream.peers()));
    }

    /**
     * Returns the unreachable servers outside the site that may have a replica of a stream whose peers are unknown, and
     * that the successors of the lost peers could outvote.
     *
     * @param replicas 0 if unknown
     */
    private List<ServerName> findPossibleHolders(List<String> tags, int replicas) {
        int size = replicas == 0 ? SMALLEST_GROUP_WITH_A_MINORITY : replicas;
        long lost = context.lostMembers().stream()
                .filter(server -> Tag.matches(context.tagsOf(server), tags))
                .count();
        if (!Quorum.isReached(Math.min(lost, size - 1), size)) {
            return List.of();
        }
        return context.unreachableMembersOutsideSite().stream()
                .filter(server -> Tag.matches(context.tagsOf(server), tags))
                .toList();
    }

    private LostStream toLostStream(StreamSpec missing) {
        Placement placement = placements.findPlacement(missing).orElse(null);
        boolean revivedByRemovals = canHoldQuorum(StreamId.of(missing), tagsOf(placement), missing.replicas());
        return new LostStream(
                LossReport.forPermanentLoss(missing),
                missing.replicas(),
                placement,
                /* isDeclared= */ true,
                revivedByRemovals,
                findPossibleHolders(tagsOf(placement), missing.replicas()));
    }

    private static List<String> tagsOf(@Nullable Placement placement) {
        return placement == null ? List.of() : placement.tags();
    }

    private boolean canHoldQuorum(StreamId stream, List<String> tags, int replicas) {
        return placementsOfLost(stream).canHold(tags, Quorum.of(replicas));
    }

    /** The topology may have given the stream a placement in another cluster, which then needs no fallback. */
    private Optional<List<String>> findTagsForRecreation(LostStream stream) {
        PlacementSearch search = placementsOfLost(stream.loss().id());
        return Optional.ofNullable(stream.placement())
                .filter(placement -> placement.cluster() != null)
                .map(Placement::tags)
                .filter(tags -> search.canHold(tags, stream.replicas())
                        && context.lostMembers().stream().noneMatch(search::covers))
                .or(() -> search.findFallbackTags(stream.placement(), stream.replicas()));
    }

    private PlacementSearch placementsOfLost(StreamId stream) {
        return placements.inCluster(context.clusterOfLostStream(stream));
    }

    /**
     * Restores streams that are neither observed nor declared, but have a backup. They may exist if the list of streams
     * is incomplete, as it is without a meta leader. If it is complete, they were deleted and stay deleted.
     */
    private void restoreStreamsKnownOnlyFromBackups(Set<StreamId> declaredButMissing) {
        ClusterSnapshot snapshot = context.snapshot();
        if (snapshot.meta().live().leader() != null && !snapshot.hasGap(Gap.Kind.ACCOUNT)) {
            return;
        }
        context.input().backups().forEach((id, backup) -> {
            if (id.in(snapshot).isPresent() || declaredButMissing.contains(id)) {
                return;
            }
            // Its placement is unknown, so the removals may revive it.
            var stream = new LostStream(
                    LossEntry.withoutSurvivor(id, backup.replicas(), ""),
                    backup.replicas(),
                    null,
                    /* isDeclared= */ false,
                    /* revivedByRemovals= */ true,
                    List.of());
            if (tryRestore(stream)) {
                findings.warn(new DataWarning.StreamOnlyInBackup(id));
            }
        });
    }

    /** Restores a stream if it has a backup and a destination, and no server that may come back can have a replica. */
    private boolean tryRestore(LostStream stream) {
        Backup backup = context.input().backups().get(stream.loss().id());
        Optional<List<String>> tags = findTagsForRecreation(stream);
        if (backup == null
                || !context.hasCredentialsFor(stream.loss().id())
                || tags.isEmpty()
                || mayOtherServersReturn()) {
            return false;
        }
        findings.addLoss(stream.loss().restoredFrom(backup));
        recreations.add(
                new Recreation(stream.loss().id(), stream.replicas(), tags.get(), backup, stream.revivedByRemovals()));
        return true;
    }

    /** A server that the meta leader does not list was removed by an earlier failover, or has never joined. */
    private boolean mayOtherServersReturn() {
        return !context.offlineClusters().isEmpty()
                || !(context.hasMetaLeader()
                                ? context.unreachableMembersOutsideSite()
                                : context.unreachableOutsideSite())
                        .isEmpty();
    }

    private void decideWithoutSurvivor(LostStream stream) {
        if (tryRestore(stream)) {
            return;
        }
        LossEntry loss = stream.loss();
        if (order == RecoveryOrder.STAND_INS) {
            findings.addLoss(loss.withReason(
                    loss.reason() + " The stand-ins bring the stream back EMPTY, and it accepts writes."));
            return;
        }

        if (order == RecoveryOrder.MOVES_FIRST
                && stream.revivedByRemovals()
                && !stream.unreachableHolders().isEmpty()) {
            blockedStreams.put(loss.id(), stream.unreachableHolders());
            return;
        }
        Optional<List<String>> tags = findTagsForRecreation(stream);
        if (mayOtherServersReturn()) {
            leaveUnrecovered(stream, StreamNotRecreated.Cause.REPLICA_MAY_RETURN);
        } else if (!context.hasCredentialsFor(loss.id())) {
            leaveUnrecovered(stream, StreamNotRecreated.Cause.NO_CREDENTIALS);
            findings.leaveToOwner(
                    loss.id(),
                    OwnerTask.State.UNAVAILABLE,
                    "No replica survives. Delete the stream, then create it again or restore it from a backup.",
                    List.of(CliCommands.forOwner("rm -f", List.of(), loss.stream())));
        } else if (!stream.isDeclared()) {
            leaveUnrecovered(stream, StreamNotRecreated.Cause.UNDECLARED);
        } else if (tags.isEmpty()) {
            leaveUnrecovered(stream, StreamNotRecreated.Cause.TOO_FEW_SERVERS);
        } else {
            findings.addLoss(loss);
            recreations.add(new Recreation(loss.id(), stream.replicas(), tags.get(), null, stream.revivedByRemovals()));
        }
    }

    private void leaveUnrecovered(LostStream stream, StreamNotRecreated.Cause cause) {
        LossEntry loss = stream.loss();
        if (stream.revivedByRemovals()) {
            loss = loss.withReason(
                    loss.reason() + " Once the lost peers are removed, the stream comes back EMPTY on other servers and"
                            + " accepts writes.");
        }
        findings.addLoss(loss);
        findings.warn(new StreamNotRecreated(loss.id(), cause, stream.revivedByRemovals()));
    }
}
