package io.stretchc.recovery.plan.failover;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.compiler.compile.OriginalPlacement;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.WarningKind;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.plan.builder.PlanFindings;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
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
 * <p>With stand-ins, streams regain their peers by themselves. Only those that lost their quorum are moved, and only
 * those with a backup are restored.
 */
final class StreamRecoveryDecisions {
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
    private final Map<StreamAssessment, List<String>> moves = new LinkedHashMap<>();
    private final Set<StreamAssessment> streamsRepairedInPlace = new LinkedHashSet<>();
    private final List<ScaleDown> scaleDowns = new ArrayList<>();
    private final List<Recreation> recreations = new ArrayList<>();

    StreamRecoveryDecisions(
            PlanningContext context, PlacementSearch placements, PlanFindings findings, RecoveryOrder order) {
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

    List<ScaleDown> scaleDowns() {
        return Collections.unmodifiableList(scaleDowns);
    }

    List<Recreation> recreations() {
        return Collections.unmodifiableList(recreations);
    }

    /** Makes all decisions. Streams that lost their quorum come first, so that their steps come first. */
    void decide() {
        context.streams(stream -> stream.isDegraded() && stream.hasOnlyMinorityLeft())
                .forEach(this::decideWithoutQuorum);
        for (StreamAssessment stream : context.streams()) {
            boolean affected = stream.isDegraded() || stream.isMovingToUnfillablePlacement(context);
            if (affected && stream.hasNoSurvivor()) {
                decideWithoutSurvivor(toLostStream(stream));
            } else if (affected && stream.hasQuorum()) {
                decideWithQuorum(stream);
            }
        }
        List<StreamSpec> missing = context.missingStreams();
        missing.forEach(spec -> decideWithoutSurvivor(toLostStream(spec)));
        restoreStreamsKnownOnlyFromBackups(missing.stream().map(StreamId::of).collect(Collectors.toSet()));
    }

    // Streams with surviving replicas

    private void decideWithoutQuorum(StreamAssessment stream) {
        findings.addLoss(LossReport.forPermanentLoss(stream));
        String situation = "The " + stream.label() + " has " + stream.holders().size() + " of " + stream.groupSize()
                + " copies left,";
        List<ServerName> unreachablePeers = context.unreachableOutsideSite(stream.peers());
        if (order == RecoveryOrder.REMOVALS_FIRST && !unreachablePeers.isEmpty()) {
            findings.refuse(Reason.SURVIVORS_MISSING, """
                    %s and nats-server %s does not answer an update of it before %s [is|are] back or removed.

                    Start [it|them] first.""", situation, context.version(), unreachablePeers);
            return;
        }
        // A moving stream accepts no other placement (400/10124), and needs none if the survivors can fill its own.
        boolean keepsPlacement = order == RecoveryOrder.MOVES_FIRST && stream.isMoving() && fitsOwnPlacement(stream);
        Optional<List<String>> fallbackTags = keepsPlacement ? Optional.empty() : placements.findFallbackTags(stream);
        if (fallbackTags.isPresent()) {
            moves.put(stream, fallbackTags.get());
        } else if (order == RecoveryOrder.STAND_INS) {
            findings.warn(
                    WarningKind.STREAM_STAYS_ON_STAND_INS,
                    "The %s has no other place on the survivors, and stays on the stand-ins.",
                    stream.label());
        } else if (canScaleDown(stream)) {
            scaleDown(stream);
        } else {
            findings.refuse(Reason.TOO_FEW_SERVERS, """
                    %s but no fallback of its placement and no surviving site has %s live servers with distinct unique
                    tags that no silent server shares.

                    Give its placement a fallback with enough servers, or start such servers.""", situation, stream.replicas());
        }
    }

    private void decideWithQuorum(StreamAssessment stream) {
        findings.addLoss(LossReport.forPermanentLoss(stream));
        boolean isSafeSingleReplica =
                stream.impact() == LossEntry.Impact.SINGLE_ALIVE && !stream.isMovingToUnfillablePlacement(context);
        if (order == RecoveryOrder.STAND_INS || isSafeSingleReplica) {
            return;
        }
        Optional<List<String>> fallbackTags = placements.findFallbackTags(stream);
        List<ServerName> unreachablePeers = context.unreachableOutsideSite(stream.peers());
        if (fitsOwnPlacement(stream) && unreachablePeers.isEmpty()) {
            streamsRepairedInPlace.add(stream);
        } else if (fitsOwnPlacement(stream)) {
            findings.warn(
                    WarningKind.STREAM_STAYS_DEGRADED,
                    "The %s accepts writes, but will not be whole before %s [answers|answer].",
                    stream.label(),
                    unreachablePeers);
        } else if (fallbackTags.isPresent()) {
            moves.put(stream, fallbackTags.get());
        } else if (canScaleDown(stream)) {
            scaleDown(stream);
        } else {
            findings.warn(
                    WarningKind.STREAM_STAYS_DEGRADED,
                    """
                    The %s keeps %s of %s replicas: no fallback of its placement and no surviving site has enough
                    servers.""",
                    stream.label(),
                    stream.holders().size(),
                    stream.replicas());
        }
    }

    private boolean fitsOwnPlacement(StreamAssessment stream) {
        return placements.canHold(stream.tags(), stream.replicas());
    }

    /**
     * Scaling down abandons the unreachable peers, so all of them must be in the lost site. It is also unsafe with an
     * empty peer, which nats-server could keep instead of a holder.
     */
    private boolean canScaleDown(StreamAssessment stream) {
        return context.unreachableOutsideSite(stream.peers()).isEmpty() && !stream.hasEmptyPeer(context);
    }

    private void scaleDown(StreamAssessment stream) {
        var possiblePeers = new TreeSet<>(placements.candidates(stream.tags()));
        possiblePeers.addAll(stream.holders());
        int replicas = stream.replicas();
        int finalReplicas = Math.min(replicas, possiblePeers.size());
        int holders = stream.holders().size();
        scaleDowns.add(new ScaleDown(stream, holders == replicas ? holders + 1 : holders, finalReplicas));
        if (finalReplicas < replicas) {
            boolean failbackKnowsReplicas = context.declarationOf(stream).isPresent()
                    || OriginalPlacement.isRecorded(/* hasDeclaredPlacement= */ false, context.version());
            String failback = failbackKnowsReplicas
                    ? "`stretchc plan restore` scales it back."
                    : "The topology does not declare it, so no plan scales it back: when the site is back, use"
                            + " `nats stream edit --replicas=" + replicas + "`.";
            WarningKind kind =
                    failbackKnowsReplicas ? WarningKind.STREAM_SCALED_DOWN : WarningKind.STREAM_SCALED_DOWN_FOR_GOOD;
            findings.warn(
                    kind, """
                    The %s is scaled from %s to %s, since no placement has more servers without the site.
                    %s""", stream.label(), replicas, Messages.formatCount(finalReplicas, "replica"), failback);
        }
    }

    // Streams without a surviving replica

    private LostStream toLostStream(StreamAssessment stream) {
        Placement placement = placements.findPlacement(stream.state()).orElse(null);
        boolean isConfigObserved = stream.state().config().replicas() > 0;
        List<String> tags = isConfigObserved ? stream.tags() : tagsOf(placement);
        boolean isDeclared = context.declarationOf(stream).isPresent();
        boolean revivedByRemovals = stream.hasEmptyPeer(context) || canHoldQuorum(tags, stream.replicas());
        return new LostStream(
                LossReport.forPermanentLoss(stream),
                stream.replicas(),
                placement,
                isDeclared,
                revivedByRemovals,
                context.unreachableOutsideSite(stream.peers()));
    }

    private LostStream toLostStream(StreamSpec missing) {
        Placement placement = placements.findPlacement(missing).orElse(null);
        boolean revivedByRemovals = canHoldQuorum(tagsOf(placement), missing.replicas());
        return new LostStream(
                LossReport.forPermanentLoss(missing),
                missing.replicas(),
                placement,
                /* isDeclared= */ true,
                revivedByRemovals,
                List.of());
    }

    private static List<String> tagsOf(@Nullable Placement placement) {
        return placement == null ? List.of() : placement.tags();
    }

    private boolean canHoldQuorum(List<String> tags, int replicas) {
        return placements.canHold(tags, Quorum.of(Math.max(1, replicas)));
    }

    /**
     * Restores streams that are neither observed nor declared, but have a backup. They may exist if the list of streams
     * is incomplete, as it is without a meta leader. If it is complete, they were deleted and stay deleted.
     */
    private void restoreStreamsKnownOnlyFromBackups(Set<StreamId> declaredButMissing) {
        ClusterSnapshot snapshot = context.snapshot();
        if (snapshot.meta().now().leader() != null && !snapshot.hasGap(Gap.Kind.ACCOUNT)) {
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
                findings.warn(WarningKind.STREAM_ONLY_IN_BACKUP, """
                    Only a backup mentions the stream `%s` of `%s`, since no server lists streams now. If it was
                    deleted since, move the backup away, and make a new plan.""", id.name(), id.account());
            }
        });
    }

    /** Restores a stream if it has a backup and a destination, and no server that may come back can have a replica. */
    private boolean tryRestore(LostStream stream) {
        Backup backup = context.input().backups().get(stream.loss().id());
        Optional<List<String>> tags = placements.findFallbackTags(stream.placement(), stream.replicas());
        if (backup == null
                || tags.isEmpty()
                || !context.unreachableOutsideSite().isEmpty()) {
            return false;
        }
        findings.addLoss(stream.loss().restoredFrom(backup));
        recreations.add(
                new Recreation(stream.loss().id(), stream.replicas(), tags.get(), backup, stream.revivedByRemovals()));
        return true;
    }

    private void decideWithoutSurvivor(LostStream stream) {
        if (tryRestore(stream)) {
            return;
        }
        LossEntry loss = stream.loss();
        if (order == RecoveryOrder.STAND_INS) {
            findings.addLoss(loss.withReason(loss.reason()
                    + " With the stand-ins it comes back EMPTY and accepts writes, without any warning."));
            return;
        }
        String label = "stream " + Messages.quote(loss.stream()) + " of " + Messages.quote(loss.account());
        if (order == RecoveryOrder.MOVES_FIRST
                && stream.revivedByRemovals()
                && !stream.unreachableHolders().isEmpty()) {
            findings.refuse(
                    Reason.LAST_REPLICA_AT_RISK, """
                    No server that answers has a copy of the %s, and %s [has|have] one. Removing the lost servers
                    would give their places to empty servers, which elect a leader without that copy.

                    Start %s first.""", label, stream.unreachableHolders(), stream.unreachableHolders());
            return;
        }
        Optional<List<String>> tags = placements.findFallbackTags(stream.placement(), stream.replicas());
        if (!stream.isDeclared()) {
            leaveUnrecovered(
                    stream, label, "the topology does not declare it. Delete it, and restore it from a backup.");
        } else if (tags.isEmpty()) {
            leaveUnrecovered(stream, label, "too few servers are left for it.");
        } else if (!context.unreachableOutsideSite().isEmpty()) {
            leaveUnrecovered(stream, label, "servers outside the site do not answer, but may hold a copy.");
        } else {
            findings.addLoss(loss);
            recreations.add(new Recreation(loss.id(), stream.replicas(), tags.get(), null, stream.revivedByRemovals()));
        }
    }

    private void leaveUnrecovered(LostStream stream, String label, String cause) {
        LossEntry loss = stream.loss();
        String consequence = "Until then it does not answer.";
        if (stream.revivedByRemovals()) {
            loss = loss.withReason(loss.reason()
                    + " When the lost servers are removed, it comes back EMPTY on other servers and accepts writes,"
                    + " without any warning.");
            consequence = "Once the lost servers are removed, it comes back EMPTY and accepts writes. Stop its writers"
                    + " before that, if you want to restore it.";
        }
        findings.addLoss(loss);
        WarningKind kind =
                stream.revivedByRemovals() ? WarningKind.STREAM_REVIVED_EMPTY : WarningKind.STREAM_NOT_RECOVERED;
        findings.warn(kind, "The %s has no copy left and is not created anew: %s %s", label, cause, consequence);
    }
}
