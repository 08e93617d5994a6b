package io.stretchc.recovery.plan.failover;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlanWarning;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.WarningKind;
import io.stretchc.recovery.plan.builder.PlacementWarnings;
import io.stretchc.recovery.plan.builder.StepDraft;
import io.stretchc.recovery.plan.context.MoveCapacity;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.QuorumChoice;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.failover.StreamRecoveryDecisions.Recreation;
import io.stretchc.recovery.plan.failover.StreamRecoveryDecisions.ScaleDown;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderAmong;
import io.stretchc.release.Quorum;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Plans the failover from a site that is permanently lost. {@link StreamRecoveryDecisions} decides what happens to each
 * stream; this class puts the steps in order:
 *
 * <ol>
 *   <li>Check that the site is down, and let the operator confirm it, because a partition would cause split-brain.
 *   <li>Copy the stores that hold the last replicas of streams, before any election can discard them.
 *   <li>Restore the quorum of the meta group (see {@link QuorumChoice}), which every later step needs.
 *   <li>Give evacuated survivors their tags back, if the streams have no other servers.
 *   <li>Recover the streams and remove the dead members, in the {@link RecoveryOrder} that the version needs. Arbiters
 *       leave right after the dead members, because only then is the quorum safe without them.
 *   <li>Move leaders to their preferred sites, and verify the cluster without the site.
 * </ol>
 */
public final class RecoverPlanner extends QuorumRecoveryPlanner {
    private static final List<PlanWarning> STAND_IN_WARNINGS = List.of(
            new PlanWarning(
                    WarningKind.FORMER_SERVERS_MUST_STAY_DOWN,
                    "The stand-ins stay until the site is rebuilt, which `stretchc plan TOPOLOGY` plans. Never start a"
                            + " lost server while its stand-in exists: both have the same name."),
            new PlanWarning(
                    WarningKind.STAND_INS_REVIVE_STREAMS_EMPTY,
                    "Streams with all copies in the lost site come back EMPTY and accept writes, without any warning,"
                            + " even those that this plan cannot see. Compare counts, and restore them from a backup."),
            new PlanWarning(
                    WarningKind.SURVIVORS_MUST_KEEP_RUNNING,
                    "Do not stop or restart a survivor before its streams are complete on other survivors: two empty"
                            + " stand-ins can elect a leader without it, and its data is then discarded."));

    private final RecoveryOrder order;
    private final StreamRecoveryDecisions decisions;

    public RecoverPlanner(PlanningContext context, Scenario.Recover scenario) {
        super(context, scenario, context.hostTagsIncludingEvacuated());
        order = RecoveryOrder.of(quorumChoice, context.version());
        decisions = new StreamRecoveryDecisions(context, placements, findings, order);
    }

    @Override
    protected void decide() {
        if (isAlreadyRecovered()) {
            return;
        }
        decisions.decide();
        checkQuorumAfterRemovals();
        var capacity = new MoveCapacity(context, placements);
        decisions
                .moves()
                .forEach((stream, tags) -> capacity.reserve(stream, tags).ifPresent(findings::addRefusal));
    }

    private boolean isAlreadyRecovered() {
        return context.hasMetaLeader()
                && context.metaMembersInSite().isEmpty()
                && context.runningArbiters().isEmpty()
                && context.streams().stream().noneMatch(StreamAssessment::isDegraded);
    }

    /** Without the site and the arbiters, the reachable members must be a majority of the remaining ones. */
    private void checkQuorumAfterRemovals() {
        int arbiters = (int) context.reachableArbiters().stream()
                .filter(arbiter -> context.metaMembers().contains(arbiter))
                .count();
        int remaining = context.countVotes(context.metaMembers())
                - context.metaMembersInSite().size()
                - arbiters;
        int reachable = context.countVotes(context.reachableMembers()) - arbiters;
        if (order != RecoveryOrder.STAND_INS && reachable < Quorum.of(remaining)) {
            findings.refuse(Reason.SURVIVORS_MISSING, """
                    Without the site %s members are left, and %s of them answer, which is no majority.

                    Start the other surviving servers first.""", remaining, reachable);
        }
    }

    @Override
    protected PlanResult buildSteps() {
        if (isAlreadyRecovered()) {
            return new PlanResult.NothingToDo(Messages.format("""
                    The meta group has a leader, and neither it nor any stream counts a server of the site `%s`.""", context.failureScope()));
        }
        steps.cluster().addSiteLossChecks("gone for good, or cut off for good");
        copyLastReplicas();
        restoreMetaQuorum("It lasts five minutes; after the removals it is no longer needed.");
        uncordonEvacuatedSurvivors();
        switch (order) {
            case STAND_INS -> recoverWithStandIns();
            case REMOVALS_FIRST -> recoverWithRemovalsFirst();
            case MOVES_FIRST -> recoverWithMovesFirst();
        }
        moveLeaders();
        steps.cluster()
                .verify(context.failureScope())
                .addWithReason("The invariants must hold in a cluster that goes on without the site.");
        addWarnings();
        return finish(quorumChoice.strategy());
    }

    /** Restores come first, because the stand-ins bring lost streams back empty and writable. */
    private void recoverWithStandIns() {
        recreateStreams(recreation -> true);
        awaitReplicasOnStandIns();
        decisions
                .moves()
                .forEach(
                        (stream, tags) -> moves.move(
                                stream,
                                tags,
                                "It moves from the stand-ins to servers that stay. It has a quorum, so this is an ordinary move."));
    }

    private void recoverWithRemovalsFirst() {
        recreateStreams(Recreation::revivedByRemovals);
        removeDeadMembers();
        removeArbiters();
        moveStreams();
        awaitRefills();
        scaleToFinalReplicas();
        recreateStreams(recreation -> !recreation.revivedByRemovals());
    }

    private void recoverWithMovesFirst() {
        moveStreams();
        unblockInterruptedMoves();
        scaleToHolders();
        recreateStreams(recreation -> true);
        removeDeadMembers();
        removeArbiters();
        awaitRefills();
        scaleToFinalReplicas();
    }

    private void copyLastReplicas() {
        var servers = new TreeSet<ServerName>();
        for (StreamAssessment stream : context.streams()) {
            if (stream.hasOnlyMinorityLeft()) {
                servers.addAll(stream.holders());
            }
            stream.orphanedReplica().ifPresent(replica -> servers.add(replica.server()));
        }
        if (!servers.isEmpty()) {
            steps.cluster().addStoreCopies(List.copyOf(servers));
        }
    }

    private void uncordonEvacuatedSurvivors() {
        for (ServerName server : context.evacuatedSurvivors()) {
            context.model(server)
                    .ifPresent(model -> steps.servers()
                            .retag(model, model.tags(), "close it again: `stretchc plan evacuate`")
                            .addWithReason("It was evacuated, and is needed again: the streams have no other place."));
        }
    }

    /** Restores the selected streams that have a backup, and then creates the others empty. */
    private void recreateStreams(Predicate<Recreation> selection) {
        Comparator<Recreation> restoresFirst = Comparator.comparing(
                        (Recreation recreation) -> recreation.backup() == null)
                .thenComparing(Recreation::stream);
        decisions.recreations().stream().filter(selection).sorted(restoresFirst).forEach(this::recreateStream);
    }

    private void recreateStream(Recreation recreation) {
        Backup backup = recreation.backup();
        if (backup == null) {
            steps.streams()
                    .recreate(recreation.stream(), recreation.replicas(), recreation.tags())
                    .addWithReason("No copy is left, and no update ever brings it back, so it is created anew, empty.");
            return;
        }
        String reason = order == RecoveryOrder.STAND_INS
                ? "No copy is left. With the stand-ins it comes back empty and accepts writes, so this step comes first;"
                        + " it stops if clients have written to the stream by then."
                : "No copy is left, and no update ever brings it back, so it is restored from its backup.";
        steps.streams()
                .restore(recreation.stream(), recreation.replicas(), recreation.tags(), backup)
                .addWithReason(reason);
    }

    private void awaitReplicasOnStandIns() {
        context.streams(StreamAssessment::isMoving)
                .forEach(stream -> steps.streams()
                        .awaitEarlierMove(stream)
                        .addWithReason(
                                "It was being moved before the loss. With the stand-ins that goes on, and may end on"
                                        + " them. Its consumers may then begin anew, and deliver messages twice."));
        awaitStreams(
                context.streams(stream -> !stream.isMoving() && stream.hasOnlyMinorityLeft()),
                "With the stand-ins it elects a leader by itself. Its sequence is compared: a healthy answer alone"
                        + " proves nothing, since empty members answer as well.");
        awaitStreams(
                context.streams(stream ->
                        !stream.isMoving() && stream.isDegraded() && stream.hasQuorum() && stream.replicas() > 1),
                "The stand-in of its lost member starts empty, and must have its copy before anything moves.");
    }

    /** Starts all moves before it waits for any, so that they run in parallel. */
    private void moveStreams() {
        decisions.moves().forEach((stream, tags) -> {
            StepDraft move = steps.streams().move(stream, tags);
            if (stream.hasOnlyMinorityLeft()) {
                move = move.irreversible(); // It discards what only the lost majority had.
            }
            move.addWithReason(explainMove(stream));
        });
        for (StreamAssessment stream : decisions.moves().keySet()) {
            awaitWithoutLostPeers(stream, "The plan continues only when all copies of the stream are complete.");
        }
        awaitStreams(
                context.streams(this::isCompleteButUnsettled),
                "It has no leader although all its members answer, or is still being moved.");
    }

    /** A stream that is both moving and leaderless is left to {@link #unblockInterruptedMoves}. */
    private boolean isCompleteButUnsettled(StreamAssessment stream) {
        boolean isLeaderless = stream.leader() == null;
        return stream.replicas() > 1
                && !stream.isDegraded()
                && !decisions.moves().containsKey(stream)
                && isLeaderless != stream.isMoving();
    }

    private String explainMove(StreamAssessment stream) {
        String orderRemark = order == RecoveryOrder.REMOVALS_FIRST
                ? " From nats-server 2.15 on, dead members are removed before streams move: otherwise the update is"
                        + " not answered."
                : " Up to nats-server 2.14, streams move before dead members are removed: the other order blocked"
                        + " streams for good.";
        if (stream.hasOnlyMinorityLeft()) {
            return "It has " + stream.holders().size() + " of " + stream.groupSize() + " copies left and no leader."
                    + orderRemark;
        }
        String cause = stream.isDegraded()
                ? "It accepts writes, but lacks a replica that its placement cannot provide."
                : "It was being moved to a placement that has too few servers left.";
        return order == RecoveryOrder.MOVES_FIRST ? cause + orderRemark : cause;
    }

    /** The empty new peers of a moving stream do not vote until its lost peers have left it (2.12.15). */
    private void unblockInterruptedMoves() {
        context.streams(stream -> stream.isMoving() && !stream.hasOnlyMinorityLeft() && stream.leader() == null)
                .filter(RecoverPlanner::hasIncompleteReplica)
                .forEach(stream -> moves.replacePeers(
                        stream,
                        lostPeers(stream),
                        "not needed: the members that answer hold it",
                        "It was being moved, and elects no leader while it counts lost members."));
    }

    private static boolean hasIncompleteReplica(StreamAssessment stream) {
        return stream.state().now().replicas().stream()
                .anyMatch(replica -> replica.lastSequence() < stream.lastSequence());
    }

    /**
     * Up to 2.14, a removed member can stay a peer of a stream (2.10.27), so the stream drops it before the removal.
     */
    private void scaleToHolders() {
        for (ScaleDown scaleDown : decisions.scaleDowns()) {
            StreamAssessment stream = scaleDown.stream();
            String reason = stream.holders().size() + " of " + stream.groupSize()
                    + " copies are left, and no placement has enough servers for all. It goes on with the members that"
                    + " hold it.";
            moves.scale(stream, scaleDown.interimReplicas(), lostPeers(stream), reason);
        }
    }

    /** From 2.15 on, the removals have already changed the peers, and this only updates the configuration. */
    private void scaleToFinalReplicas() {
        for (ScaleDown scaleDown : decisions.scaleDowns()) {
            if (order == RecoveryOrder.REMOVALS_FIRST || scaleDown.finalReplicas() != scaleDown.interimReplicas()) {
                moves.scale(
                        scaleDown.stream(), scaleDown.finalReplicas(), "So many servers are left that can hold it.");
            }
        }
    }

    private void awaitRefills() {
        for (StreamAssessment stream : decisions.streamsRepairedInPlace()) {
            awaitWithoutLostPeers(
                    stream,
                    "Its own placement has enough servers: because of the removals, the meta leader refills it.");
        }
    }

    private void awaitWithoutLostPeers(StreamAssessment stream, String reason) {
        steps.streams().awaitReplication(stream, lostPeers(stream)).addWithReason(reason);
    }

    private List<ServerName> lostPeers(StreamAssessment stream) {
        return stream.peers().stream().filter(context::isInSite).toList();
    }

    private void removeDeadMembers() {
        for (ServerName member : context.metaMembersInSite()) {
            steps.cluster()
                    .removeDeadMember(member, List.of())
                    .addWithReason(
                            "A dead member counts for the quorum until it is removed. Members are removed one at a"
                                    + " time, and each removal is confirmed in the leader's list.");
        }
    }

    private void removeArbiters() {
        Set<ServerName> arbiters = temporaryArbiters();
        if (arbiters.isEmpty()) {
            return;
        }
        steps.cluster()
                .moveMetaLeader(context.preferredLeaders(context.survivors()), "lead-meta")
                .addWithReason("A server that leaves must not lead.");
        for (ServerName arbiter : arbiters) {
            awaitStreamsHeldBy(arbiter);
            boolean wasRemovedEarlier = context.runningArbiters().contains(arbiter) && !context.isReachable(arbiter);
            if (!wasRemovedEarlier) {
                steps.cluster()
                        .removeRunningMember(arbiter, List.of(new MetaLeaderAmong(context.survivors())))
                        .addWithReason(
                                "It was needed while dead members counted. Because it runs, its removal switches its"
                                        + " JetStream off.");
            }
            steps.servers()
                    .stopPermanently(arbiter, Role.ARBITER)
                    .addWithReason("It is no longer a member, only a server with routes.");
        }
    }

    /** Waits for those of an arbiter's streams that have enough other servers to become fully replicated. */
    private void awaitStreamsHeldBy(ServerName arbiter) {
        String reason = arbiter
                + " leaves the cluster and holds a copy of this stream. First, the other servers must have all its"
                + " messages.";
        context.streams(stream -> stream.holders().contains(arbiter))
                .filter(stream -> !stream.isDegraded()
                        || decisions.streamsRepairedInPlace().contains(stream))
                .forEach(stream -> awaitWithoutLostPeers(stream, reason));
    }

    /** Returns the arbiters that already run and those that this plan starts. Do not call it if stand-ins are used. */
    private Set<ServerName> temporaryArbiters() {
        var arbiters = new TreeSet<>(context.runningArbiters());
        arbiters.addAll(ServerModel.names(quorumChoice.standbys()));
        return arbiters;
    }

    private void moveLeaders() {
        decisions.moves().keySet().forEach(this::moveLeaderToPreferredSite);
        List<ServerName> preferred = context.preferredLeaders(context.survivors());
        // A stand-in may have won the election. If there are arbiters, the leader has moved before their removal.
        boolean mayLeadElsewhere = order == RecoveryOrder.STAND_INS
                || (temporaryArbiters().isEmpty()
                        && preferred.size() < context.survivors().size());
        if (mayLeadElsewhere && !context.sharesMetaGroup()) {
            steps.cluster()
                    .moveMetaLeader(preferred, "lead-meta")
                    .addWithReason("Leaders move last, to their preferred site.");
        }
    }

    private void addWarnings() {
        PlacementWarnings.describeManualFailback(context, decisions.moves().keySet(), "plan restore")
                .ifPresent(findings::addWarning);
        addCommonWarnings();
        if (!context.hasMetaLeader() && order != RecoveryOrder.STAND_INS) {
            findings.addWarning(
                    WarningKind.APPLY_STOPS_FOR_UNREPORTED_LOSS,
                    "Once there is a leader, `apply` looks for streams without a copy before it removes any"
                            + " server. If there are any that this loss report does not name, it stops. Then make a new plan,"
                            + " which continues from there.");
        }
        for (String unusableBackup : context.input().unusableBackupReasons()) {
            findings.warn(
                    WarningKind.BACKUP_UNUSABLE,
                    "A backup cannot be used, so what only it contains does not come back: %s",
                    unusableBackup);
        }
        List<String> singleReplicaStreams = context.streams(
                        stream -> !stream.isDegraded() && stream.impact() == LossEntry.Impact.SINGLE_ALIVE)
                .map(stream -> stream.id().path())
                .toList();
        if (!singleReplicaStreams.isEmpty()) {
            findings.warn(WarningKind.SINGLE_REPLICA_SURVIVES, """
                    %s [stream has|streams have] a single replica, on a survivor, and [is|are] not affected; no other server has
                    [it|them]: %s.""", singleReplicaStreams.size(), singleReplicaStreams);
        }
        if (order == RecoveryOrder.STAND_INS) {
            STAND_IN_WARNINGS.forEach(findings::addWarning);
        }
    }
}
