package io.stretchc.recovery.plan.builder;

import static io.stretchc.cluster.status.ScaleCommands.FAULT_TOLERANT_REPLICAS;

import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.context.AccountLimits;
import io.stretchc.recovery.plan.context.HolderLimits;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.OwnerEdits;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MoveReplica;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.ServerCondition.JetStreamEnabled;
import io.stretchc.recovery.steps.ServerCondition.Unreachable;
import io.stretchc.recovery.steps.StreamCondition;
import io.stretchc.release.ScaleUp;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Adds the sequences of steps that give a stream other servers or another number of replicas. A stream gets one change
 * at a time, and each change is followed by a wait until it is fully replicated again.
 */
public final class StreamMoves {

    private static final String AWAIT_REASON = "The stream must be fully replicated before its next change.";

    /**
     * The state in which a plan leaves a stream.
     *
     * @param tags its placement tags
     * @param peersToLeave the servers that it must leave even if its tags stay the same
     * @param reason why it moves, or why it leaves those servers
     */
    public record Goal(List<String> tags, int replicas, List<ServerName> peersToLeave, String reason) {}

    private final PlanningContext context;
    private final StreamSteps steps;
    private final ProjectedState projected;
    private final PlacementSearch placements;
    private final AccountLimits limits;
    private final PlanFindings findings;
    private final HolderLimits holderLimits;

    StreamMoves(
            PlanningContext context,
            PlanBuilder builder,
            PlacementSearch placements,
            AccountLimits limits,
            PlanFindings findings) {
        this.findings = findings;
        this.limits = limits;
        this.context = context;
        this.placements = placements;
        holderLimits = new HolderLimits(context);
        steps = builder.streams();
        projected = builder.projected();
    }

    /**
     * Brings a stream to its goal. It is scaled down before a move and scaled up after it, never in the same update:
     * nats-server refuses that up to 2.14 (10123).
     */
    public void moveToGoal(StreamAssessment stream, Goal goal) {
        List<ServerName> stayingHolders = Lists.without(placements.filterHosts(stream.holders()), goal.peersToLeave());
        if (stream.changesCluster() || !Tag.areEquivalent(stream.tags(), goal.tags())) {
            scaleDownIfNeeded(stream, goal.replicas(), stayingHolders);
            moveHome(stream, goal.tags(), goal.reason());
            scaleUpIfNeeded(stream, goal.replicas());
            return;
        }
        scaleUpIfNeeded(stream, goal.replicas());
        scaleDownIfNeeded(stream, goal.replicas(), stayingHolders);
        boolean scaledDownOntoStayingHolder =
                goal.replicas() <= 1 && stream.replicas() != 1 && !stayingHolders.isEmpty();
        if (!goal.peersToLeave().isEmpty() && !scaledDownOntoStayingHolder) {
            drain(stream, goal.peersToLeave(), goal.reason());
        }
    }

    private void scaleUpIfNeeded(StreamAssessment stream, int replicas) {
        if (replicas > projected.replicas(stream)) {
            scale(stream, replicas, "Enough servers are available for all replicas.");
        }
    }

    /** Scaling down keeps the leader's replica, so the leader first moves to a server that should keep one. */
    private void scaleDownIfNeeded(StreamAssessment stream, int replicas, List<ServerName> stayingHolders) {
        if (replicas >= stream.replicas()) {
            return;
        }
        List<ServerName> leaders = placements.preferredLeaders(stream, stayingHolders);
        if (!leaders.isEmpty() && leaders.size() < stream.holders().size()) {
            steps.moveLeader(stream.id(), leaders)
                    .addWithReason(
                            "Scaling down keeps the leader's replica, so the leader first moves to a server that stays.");
        }
        scale(stream, replicas, "The stream is declared with fewer replicas.");
    }

    /** Moves a stream to its home. If that has neither tags nor a cluster, the stream is first spread over the sites. */
    private void moveHome(StreamAssessment stream, List<String> homeTags, String reason) {
        if (homeTags.isEmpty() && stream.targetCluster() == null && !projected.hasNewPlacement(stream)) {
            String spreadReason =
                    "Removing a placement does not move replicas, so the stream first moves to a placement"
                            + " that spans the sites.";
            placements.findSpreadingTags(stream).ifPresent(tags -> move(stream, tags, spreadReason));
        }
        move(stream, homeTags, reason);
    }

    /** Moves a stream that has a quorum to the servers with these tags. */
    public void move(StreamAssessment stream, List<String> tags, String reason) {
        List<ServerName> candidates = placements.forStream(stream).candidates(tags);
        int replicas = projected.replicas(stream);
        boolean isRejected = !tags.isEmpty() && replicas > 1 && holderLimits.preventMove(stream, candidates, replicas);
        if (isRejected) {
            scale(
                    stream,
                    Math.max(1, holderLimits.filterAccepted(stream, candidates).size()),
                    "For a move, nats-server wants room for a second replica on the servers that have one. So the stream moves"
                            + " with fewer replicas.");
        }
        changePlacement(stream, tags, reason);
        if (isRejected) {
            scale(stream, replicas, "The other servers have released their replicas, and have room again.");
        }
        holderLimits.record(stream, candidates);
    }

    private void changePlacement(StreamAssessment stream, List<String> tags, String reason) {
        List<ServerName> possiblePeers = projected.hasNewPlacement(stream)
                ? placements.forStream(stream).candidates(projected.effectiveTags(stream))
                : stream.peers();
        String change = projected.isYetToChangeCluster(stream)
                ? steps.describeChange(
                        "placement.cluster", String.valueOf(stream.cluster()), String.valueOf(stream.targetCluster()))
                : steps.describeChange(
                        "placement.tags", String.join(", ", projected.configuredTags(stream)), String.join(", ", tags));
        steps.addMarkerIfNeeded(stream);
        steps.move(stream, tags).addWithReason(reason + change);
        steps.awaitReplication(stream, placements.forStream(stream).peersOutside(possiblePeers, tags))
                .addWithReason(AWAIT_REASON);
    }

    /**
     * Gives a stream new peers within its placement by moving it away and back. An update to the same placement moves
     * nothing (on 2.10.27, an unknown peer stayed).
     */
    public void moveAwayAndBack(StreamAssessment stream, List<String> detourTags, String reason) {
        move(
                stream,
                detourTags,
                reason + " Reapplying the same placement moves nothing, so the stream moves away and back.");
        move(stream, stream.tags(), "The stream returns to its placement.");
    }

    public void scale(StreamAssessment stream, int replicas, String reason) {
        scale(stream, replicas, List.of(), reason);
    }

    /**
     * Scales a stream, and waits until it has left these peers. One that its account does not allow to grow safely keeps
     * its single replica.
     */
    public void scale(StreamAssessment stream, int replicas, List<ServerName> peersToLeave, String reason) {
        int oldReplicas = projected.replicas(stream);
        Optional<String> obstacle = limits.explainUnsafeGrowth(stream.state(), oldReplicas, replicas);
        if (obstacle.isPresent()) {
            findings.leaveToOwner(
                    stream.id(),
                    OwnerTask.State.UNDER_REPLICATED,
                    "The account does not allow more replicas: " + obstacle.get() + ". Raise its limits first.",
                    new OwnerEdits(context, stream).scale(oldReplicas, replicas));
            return;
        }
        if (ScaleUp.needsInterimReplicas(context.version(), oldReplicas, replicas)) {
            scaleAndAwait(
                    stream,
                    ScaleUp.INTERIM_REPLICAS,
                    peersToLeave,
                    "The stream first gets one more replica, because several empty ones could elect an empty leader.");
        }
        scaleAndAwait(stream, replicas, peersToLeave, reason);
        boolean growsFromOne = oldReplicas == 1 && replicas > 1;
        // An earlier step of the plan may give the stream its first source.
        boolean hasOrigin = CopyingStreams.hasOrigin(stream.state())
                || context.declarationOf(stream)
                        .filter(spec -> !spec.config().origins().isEmpty())
                        .isPresent();
        if (growsFromOne && hasOrigin && !keepsCopyingWhenScaledUp()) {
            steps.addResumeAfterScaleUp(stream);
        }
    }

    private void scaleAndAwait(StreamAssessment stream, int replicas, List<ServerName> peersToLeave, String reason) {
        String change =
                steps.describeChange("replicas", String.valueOf(projected.replicas(stream)), String.valueOf(replicas));
        steps.scale(stream, replicas, context.filterUnreachable(peersToLeave)).addWithReason(reason + change);
        steps.awaitReplication(stream, peersToLeave).addWithReason(AWAIT_REASON);
    }

    /**
     * Discards all replicas but one of the given servers, and copies the others from it again. The new Raft group has
     * neither the log nor the snapshots of the old one.
     */
    public void copyAgainFrom(StreamAssessment stream, List<ServerName> sources, String reason) {
        steps.moveLeader(stream.id(), sources)
                .addWithReason("Scaling down keeps the leader's replica, so a complete one must lead.");
        steps.scale(stream, 1, List.of())
                .requires(new StreamCondition.StreamLeaderAmong(stream.id(), sources))
                .addWithReason(reason);
        steps.awaitReplication(stream, Lists.without(stream.peers(), sources)).addWithReason(AWAIT_REASON);
        scale(stream, stream.replicas(), "The new replicas are copied from the complete one.");
    }

    /**
     * Makes a stalled mirror or sourcing stream with one replica copy again. Only a new leader contacts the origin, so
     * the stream temporarily gets more replicas.
     */
    public void resumeStalledSingleReplica(StreamAssessment stream) {
        int candidates = placements.forStream(stream).candidates(stream.tags()).size();
        if (candidates <= 1 || !limits.tryReserveScaling(stream, Math.min(FAULT_TOLERANT_REPLICAS, candidates))) {
            return;
        }
        scale(
                stream,
                Math.min(FAULT_TOLERANT_REPLICAS, candidates),
                "The stream has stopped receiving from its origin. Only a new leader reconnects, which"
                        + " needs more than one replica.");
        if (keepsCopyingWhenScaledUp()) { // On other versions, scale() has already added this step.
            steps.addResumeAfterScaleUp(stream);
        }
        scale(stream, 1, "Restores the original number of replicas.");
    }

    private boolean keepsCopyingWhenScaledUp() {
        return ServerFact.COPYING_SURVIVES_GROWTH.isTrueFor(context.version());
    }

    /**
     * Scales a stream with too few peers down to those that it has and up again, so that the meta leader adds the rest.
     */
    public void addMissingPeers(StreamAssessment stream, String reason) {
        scale(stream, stream.peers().size(), reason);
        scale(stream, stream.replicas(), "Adds the missing replicas.");
    }

    /** Replaces peers with other servers of the stream's placement, one at a time. */
    public void replacePeers(StreamAssessment stream, List<ServerName> peers, String undo, String reason) {
        replacePeers(stream, peers.stream().map(Peer::of).toList(), List.of(), 0, undo, reason);
    }

    /**
     * Replaces peers one at a time. While unreachable peers are left, the stream cannot be fully replicated, so each
     * replacement waits only for the reachable replicas.
     *
     * @param successors the servers that may take their places, which must be reachable; empty if they are unknown
     * @param otherDeadPeers the number of further unreachable peers, which stay for now
     */
    public void replacePeers(
            StreamAssessment stream,
            List<Peer> peers,
            List<ServerName> successors,
            int otherDeadPeers,
            String undo,
            String reason) {
        int deadPeersLeft =
                otherDeadPeers + (int) peers.stream().filter(this::isDead).count();
        if (!peers.isEmpty() && deadPeersLeft == 0 && stream.isBehind() && !projected.isInvolved(stream)) {
            steps.awaitReplication(stream).addWithReason("All replicas must be current before one is removed.");
        }
        var formerPeers = new ArrayList<ServerName>();
        for (int i = 0; i < peers.size(); i++) {
            Peer peer = peers.get(i);
            ServerName name = peer.name();
            var preconditions = new ArrayList<Condition>();
            if (name != null && !context.isRunning(name)) {
                preconditions.add(new Unreachable(List.of(name)));
            }
            if (!successors.isEmpty()) {
                preconditions.add(new JetStreamEnabled(successors));
            }
            if (i > 0 && deadPeersLeft > 0) {
                preconditions.add(StreamSteps.currentExcept(stream, deadPeersLeft));
            }
            steps.replacePeer(stream, peer, preconditions, undo).addWithReason(reason);

            if (name != null) {
                formerPeers.add(name);
            }
            if (isDead(peer)) {
                deadPeersLeft--;
            }
            String awaitReason = deadPeersLeft == 0
                    ? AWAIT_REASON
                    : "The new replica must be current before the next unreachable peer is replaced.";
            steps.awaitReplication(stream, List.copyOf(formerPeers), deadPeersLeft)
                    .addWithReason(awaitReason);
        }
    }

    private boolean isDead(Peer peer) {
        return peer.name() == null || !context.isReachable(peer.name());
    }

    /** Takes a stream off reachable servers, one replica at a time. Its configuration does not change. */
    public void drain(StreamAssessment stream, List<ServerName> peersToLeave, String reason) {
        if (context.isMoveUnreliable(projected.replicas(stream)) && tryDrainByScaling(stream, reason)) {
            return;
        }
        for (ServerName peer : peersToLeave) {
            moveReplica(
                    stream,
                    new MoveReplica(stream.id(), List.of(peer), 0, localTags(stream)),
                    reason + " Another server with matching tags takes over the replica.");
        }
    }

    /**
     * Scales a stream with one replica up, moves its leader, and scales it down again. Unlike a move, that waits for
     * the consumers. Returns false if the account does not allow it.
     */
    private boolean tryDrainByScaling(StreamAssessment stream, String reason) {
        List<ServerName> spareServers = placements.forStream(stream).spareCandidates(stream.tags(), stream.peers());
        int temporaryReplicas = Math.min(FAULT_TOLERANT_REPLICAS, 1 + spareServers.size());
        if (!limits.tryReserveScaling(stream, temporaryReplicas)) {
            return false;
        }
        scale(
                stream,
                temporaryReplicas,
                reason + " Replicas are added first, because this version can fail to move a single one.");
        steps.moveLeader(stream.id(), spareServers).addWithReason("Scaling down keeps the leader's replica.");
        scale(stream, 1, stream.peers(), "Only the leader's replica is kept.");
        return true;
    }

    /** If no server of this cluster can take a replica, the meta leader moves the stream to a connected cluster. */
    private List<String> localTags(StreamAssessment stream) {
        if (!context.sharesMetaGroup() && stream.cluster() == null) {
            return List.of();
        }
        List<ServerName> taken = Lists.without(stream.peers(), projected.removedPeers(stream));
        return Lists.without(placements.forStream(stream).candidates(stream.tags(), taken), stream.peers()).stream()
                .skip(projected.movedReplicas(stream.id()))
                .findFirst()
                .map(placements::tagsOf)
                .orElse(List.of());
    }

    /** Moves one replica through the system account, and waits until the stream is fully replicated again. */
    public void moveReplica(StreamAssessment stream, MoveReplica move, String reason) {
        if (stream.isBehind() && !projected.isInvolved(stream)) {
            steps.awaitReplication(stream).addWithReason("All replicas must be current before one moves.");
        }
        steps.moveReplica(stream, move).addWithReason(reason);
        steps.awaitReplicaMove(stream, move).addWithReason(AWAIT_REASON);
    }
}
