package io.stretchc.recovery.plan.failover;

import io.stretchc.cluster.snapshot.HaltedStream;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.builder.PlacementWarnings;
import io.stretchc.recovery.plan.builder.ServerSteps.Readiness;
import io.stretchc.recovery.plan.builder.ServerSteps.Store;
import io.stretchc.recovery.plan.builder.StalledCopies;
import io.stretchc.recovery.plan.builder.StepDraft;
import io.stretchc.recovery.plan.builder.UnreachableMembers;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.MoveCapacity;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.QuorumChoice;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.plan.failover.StreamRecoveryDecisions.Recreation;
import io.stretchc.recovery.plan.failover.StreamRecoveryDecisions.ScaleDown;
import io.stretchc.recovery.plan.warning.DataWarning;
import io.stretchc.recovery.plan.warning.FollowUpWarning;
import io.stretchc.recovery.plan.warning.ObservationWarning;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.plan.warning.ServerWarning;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderAmong;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
import io.stretchc.recovery.steps.ServerCondition.Unreachable;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import io.stretchc.release.Technique;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
 *   <li>Restart the servers whose last replicas need that to accept writes ({@link LastReplicaRestarts}).
 *   <li>Give streams that were scaled down their replicas back on {@link SpareServers}.
 *   <li>Move leaders to their preferred sites, and verify the cluster without the site.
 * </ol>
 *
 * <p>In a super-cluster, the servers of a cluster that is lost as a whole stay peers, and its streams stay offline. If
 * the other peers are no quorum, arbiters stay until it returns.
 *
 * <p>The cluster may be in any state that these steps pass through. Stand-ins that run are not lost servers, and the
 * plan has only the steps that are left.
 */
public final class RecoverPlanner extends QuorumRecoveryPlanner {
    private static final List<PlanWarning> STAND_IN_WARNINGS =
            List.of(new DataWarning.StandInsReviveStreamsEmpty(), new ServerWarning.LostServersMustStayDown());

    private final RecoveryOrder order;
    private final StreamRecoveryDecisions decisions;
    private final SystemAccountRecovery systemAccountRecovery;

    public RecoverPlanner(PlanningContext context, Scenario.Recover scenario) {
        super(context, scenario, context.hostTagsIncludingEvacuated());
        order = RecoveryOrder.of(quorumChoice, context);
        decisions = new StreamRecoveryDecisions(context, placements, findings, order, limits);
        systemAccountRecovery = decisions.systemAccountRecovery();
    }

    @Override
    protected void decide() {
        decisions.decide();
        if (context.keptMembers().isEmpty()) {
            checkQuorumAfterRemovals();
        } else {
            checkArbitersCanStay();
        }
        var capacity = new MoveCapacity(context, placements);
        decisions
                .moves()
                .forEach((stream, tags) -> capacity.reserve(stream, tags).ifPresent(findings::addRefusal));
    }

    private boolean isAlreadyRecovered() {
        return context.hasMetaLeader()
                && context.lostMembers().isEmpty()
                && (context.keptMembers().isEmpty() || isFailedOverFromCluster())
                && arbitersToRemove().isEmpty()
                && standIns.findBanned().isEmpty()
                && !decisions.changesStreams()
                && decisions.restarts().isEmpty()
                && decisions.streamsRepairedInPlace().isEmpty()
                && context.streams().stream().noneMatch(this::isStillRecovering)
                && context.streams().stream().noneMatch(this::needsWaitForStrayConsumer)
                && context.standInsForSite().stream().noneMatch(standIn -> standIn.equals(context.metaLeader()));
    }

    /** Without arbiters or a parked stream, nothing in the cluster shows that a failover has taken place. */
    private boolean isFailedOverFromCluster() {
        return context.offlineClusters().areEvidentlyLost() && quorumChoice.countStayingArbiters(context) == 0;
    }

    private void checkArbitersCanStay() {
        int needed = quorumChoice.countStayingArbiters(context);
        int missing = needed - quorumChoice.findStayingArbiters(context).size();
        int survivors = context.countVotes(context.votingMembers());
        if (quorumChoice.uses(Technique.RESCUE) && Quorum.canSplitDuringRescue(survivors, needed)) {
            findings.refuse(
                    Reason.TECHNIQUE,
                    """
                    The meta quorum cannot be restored safely without %s. The %s surviving peers need a rescue and %s
                    arbiters, and two groups of them could then each elect a leader. The streams of the other clusters
                    keep working.
                    Start %s with [its store|their stores], on other machines if necessary. To prevent this, add
                    servers to the other clusters until they are the majority.""",
                    context.offlineClusters().describe(),
                    survivors,
                    needed,
                    context.keptMembers());
        } else if (missing > 0) {
            findings.refuse(
                    Reason.STANDBYS_MISSING, """
                    The meta group would not keep its quorum. The servers of %s stay peers, so that they can
                    return with their streams, and the others need the votes of %s more [server|servers].
                    Add %s under `arbiters` of a surviving site, then run this command again.""", context.offlineClusters().describe(), needed, missing);
        }
    }

    private void keepQuorumWithoutOfflineClusters() {
        for (ServerModel arbiter : quorumChoice.findStayingArbiters(context)) {
            steps.servers()
                    .start(arbiter, Store.EMPTY, Readiness.CURRENT_MEMBER)
                    .requires(new MetaLeaderElected(), new Unreachable(context.lostNames()))
                    .addWithReason(
                            "The lost servers stay peers, so the meta group needs the arbiter's vote until they return.");
        }
        if (!context.keptMembers().isEmpty()) {
            steps.cluster()
                    .reportOffline(context.keptMembers())
                    .addWithReason("Publishes the shutdown event that these servers could not send. Otherwise requests"
                            + " for their streams time out for up to four minutes, instead of failing at once.");
        }
    }

    /** A stream that the failover leaves as it is, such as one without a surviving replica, is not. */
    private boolean isStillRecovering(StreamAssessment stream) {
        boolean isSettled = stream.leader() != null && !stream.isMoving() && !stream.hasEmptyPeer(context);
        boolean canSettle = !stream.peers().isEmpty()
                && context.filterUnreachable(stream.peers()).isEmpty();
        return isCatchingUpOnStandIns(stream) || (canSettle && !isSettled && context.hasCredentialsFor(stream.id()));
    }

    /**
     * A consumer can keep a lost peer that its stream does not have. The verification repairs that for a limits stream. Any
     * other stream is scaled for it, which needs a wait that tells a resumed run its number of replicas.
     */
    private boolean needsWaitForStrayConsumer(StreamAssessment stream) {
        if (stream.leader() == null || stream.isDegraded() || !context.hasCredentialsFor(stream.id())) {
            return false;
        }
        StreamState state = stream.state();
        boolean strayAfterRemovals = order != RecoveryOrder.STAND_INS
                && !state.config().hasLimitsRetention()
                && state.consumers().stream()
                        .filter(consumer -> consumer.durable() && consumer.live() != null)
                        .flatMap(consumer -> consumer.members().stream())
                        .anyMatch(peer -> peer.isAnyOf(context.lostMembers()));
        return strayAfterRemovals
                || !state.findConsumersWithStrayReplica(context.snapshot()).isEmpty();
    }

    private boolean isCatchingUpOnStandIns(StreamAssessment stream) {
        return (stream.hasEmptyPeer(context) || stream.hasLaggingPeer())
                && stream.hasStandInPeer(context)
                && context.filterUnreachable(stream.peers()).isEmpty();
    }

    /** Without the site and the arbiters, the reachable members must be a majority of the remaining ones. */
    private void checkQuorumAfterRemovals() {
        int arbiters = (int) context.reachableArbiters().stream()
                .filter(arbiter -> context.metaMembers().contains(arbiter))
                .count();
        int remaining = context.countVotes(context.metaMembers())
                - context.lostMembers().size()
                - arbiters;
        int reachable = context.countVotes(context.reachableMembers()) - arbiters;
        if (order != RecoveryOrder.STAND_INS && !Quorum.isReached(reachable, remaining)) {
            findings.refuse(
                    Reason.SURVIVORS_MISSING,
                    """
                The meta group would have no quorum after the failover. Only %s of the remaining %s peers are
                up.

                Start the other surviving servers, then run this command again. If they are permanently lost too,
                run %s.""",
                    reachable,
                    remaining,
                    SuggestedCommands.declareLostToo(context, context.unreachableMembersOutsideSite()));
        }
    }

    @Override
    protected PlanResult buildSteps() {
        if (isAlreadyRecovered()) {
            return new PlanResult.NothingToDo(Messages.format(
                    """
                The failover from %s is complete: the meta group has a leader, and %s.%s""", context.describeScope(), describeLostServers(), describeStreamsLeftToOwners()));
        }
        steps.cluster().addSiteLossChecks("permanently down, or fenced so that they cannot restart or reconnect");
        copyLastReplicas();
        restoreMetaQuorum(
                context.keptMembers().isEmpty()
                        ? "It expires after five minutes, and is not needed once the lost peers are removed."
                        : "It expires after five minutes, and is not needed once the arbiters have joined.");
        keepQuorumWithoutOfflineClusters();
        uncordonEvacuatedSurvivors();
        switch (order) {
            case STAND_INS -> recoverWithStandIns();
            case REMOVALS_FIRST -> recoverWithRemovalsFirst();
            case MOVES_FIRST -> recoverWithMovesFirst();
        }
        decisions.creations().forEach(this::createStream);
        awaitStreams(
                context.streams(stream -> !steps.projected().isInvolved(stream) && needsWaitForStrayConsumer(stream)),
                "A consumer of this stream has a peer that the stream has left.");
        if (decisions.restarts().isEmpty()) {
            decisions.spareServers().addSteps(moves);
            moveLeaders();
            systemAccountRecovery.addFinalWaits(steps.streams());
        } else {
            // No replica may be catching up while its source restarts, and a restart displaces leaders.
            systemAccountRecovery.addFinalWaits(steps.streams());
            decisions.restarts().addSteps(steps.servers());
            decisions.spareServers().addSteps(moves);
            moveLeaders();
        }
        standIns.addLiftingOfBans(steps.servers());
        new UnreachableMembers(context, context.lostMembers())
                .announce(steps.cluster(), findings, SuggestedCommands.planForSite("--lost", context));
        steps.cluster()
                .verify(context.failureScope())
                .addWithReason("Runs the checks of `stretchc verify`, except those that need the lost servers.");
        addWarnings();
        return finish(quorumChoice.strategy());
    }

    private String describeLostServers() {
        if (!context.keptMembers().isEmpty()) {
            return "the servers of " + context.offlineClusters().describe() + " stay peers until they return";
        }
        return context.standInsForSite().isEmpty()
                ? "no lost server is still a peer"
                : "stand-ins have taken the place of " + Messages.quoteAll(context.standInsForSite());
    }

    private String describeStreamsLeftToOwners() {
        long degraded = context.streams(StreamAssessment::isDegraded).count();
        return degraded == 0 ? "" : " " + Messages.format("""
                %s [stream lacks|streams lack] replicas that no failover can restore. `stretchc status` lists [it|them].""", degraded) + describeOwnerCommands();
    }

    /** A plan gives these commands too, but not while a peer of the stream may still return. */
    private String describeOwnerCommands() {
        String followUp = ServerFact.LAST_REPLICA_TAKES_OVER.isTrueFor(context.version())
                ? ""
                : " Then run this command again, because a last replica needs a restart on this version.";
        return systemAccountRecovery.commandsForUnavailableStreams().entrySet().stream()
                .map(account -> " To make the streams of account " + Messages.quote(account.getKey())
                        + " writable, its owner must run "
                        + Messages.quoteVerbatim(String.join(" && ", account.getValue())) + "." + followUp)
                .collect(Collectors.joining());
    }

    /** Restores come first, because the stand-ins bring lost streams back empty and writable. */
    private void recoverWithStandIns() {
        recreateStreams(recreation -> true);
        awaitReplicasOnStandIns();
        decisions
                .moves()
                .forEach((stream, tags) ->
                        moves.move(stream, tags, "Stand-ins are temporary, so the stream moves to surviving servers."));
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
        reportLostPeersOffline();
        moveStreams();
        unblockInterruptedMoves();
        scaleToHolders(scaleDown -> !followsRemovals(scaleDown));
        recreateStreams(recreation -> true);
        removeDeadMembers();
        scaleToHolders(this::followsRemovals);
        removeArbiters();
        awaitRefills();
        scaleToFinalReplicas();
    }

    private void reportLostPeersOffline() {
        List<ServerName> droppedPeers = decisions.scaleDowns().stream()
                .flatMap(scaleDown -> lostPeers(scaleDown.stream()).stream())
                .toList();
        if (!droppedPeers.isEmpty()) {
            var servers = new TreeSet<>(droppedPeers);
            servers.addAll(context.lostMembers());
            steps.cluster()
                    .reportOffline(List.copyOf(servers))
                    .addWithReason("Publishes the shutdown event that these servers could not send. Otherwise the meta"
                            + " leader takes them for online for up to four minutes, gives them new consumers, and can"
                            + " keep their replicas when a stream is scaled down.");
        }
    }

    /**
     * A stream that accepts writes does not hold up the removals if another stream needs them for its quorum. It must get
     * no new peer from them, because scaling down could keep that empty peer instead of a holder.
     */
    private boolean followsRemovals(ScaleDown scaleDown) {
        StreamAssessment stream = scaleDown.stream();
        return systemAccountRecovery.restoresWritesByRemovals()
                && stream.hasQuorum()
                && !stream.isMoving()
                && placements
                        .forStream(stream)
                        .possibleNewPeers(stream.tags(), stream.holders())
                        .isEmpty();
    }

    private void copyLastReplicas() {
        var servers = new TreeSet<ServerName>();
        for (StreamAssessment stream : context.streams()) {
            if (stream.hasOnlyMinorityLeft()) {
                servers.addAll(stream.holders());
            }
            stream.orphanedReplica().ifPresent(replica -> servers.add(replica.server()));
        }
        HaltedStream.in(context.snapshot()).stream()
                .filter(HaltedStream::hasOnlyMinorityLeft)
                .forEach(halted -> servers.add(halted.source().server()));
        if (!servers.isEmpty()) {
            steps.cluster().addStoreCopies(List.copyOf(servers));
        }
    }

    private void uncordonEvacuatedSurvivors() {
        for (ServerName server : context.evacuatedSurvivors()) {
            context.model(server)
                    .ifPresent(model -> steps.servers()
                            .retag(model, model.tags(), "drain the server again with `stretchc plan --drain`")
                            .addWithReason(
                                    "This drained server is needed again, because the streams have no other servers."));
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
                    .addWithReason("No replica survives and there is no backup, so the stream is recreated empty.");
            return;
        }
        String reason = order == RecoveryOrder.STAND_INS
                ? "No replica survives. The stand-ins bring the stream back empty and writable, so it is"
                        + " restored first. The step fails if clients have already written to it."
                : "No replica survives, so the stream is restored from its backup.";
        steps.streams()
                .restore(recreation.stream(), recreation.replicas(), recreation.tags(), backup)
                .addWithReason(reason);
    }

    private void createStream(StreamSpec spec, List<String> tags) {
        steps.streams().create(spec, tags).addWithReason("The stream is in the topology, but not in the cluster.");
    }

    /** Returns whether a stream is being moved to a placement that the survivors can fill, with the meta leader's help. */
    private boolean isLeavingStandIns(StreamAssessment stream) {
        return stream.isMoving()
                && !context.standInsForSite().isEmpty()
                && !stream.tags().isEmpty()
                && placements.forStream(stream).canHold(stream.tags(), stream.replicas());
    }

    private void awaitReplicasOnStandIns() {
        updatableStreams(this::isLeavingStandIns)
                .forEach(stream -> steps.streams()
                        .awaitReplication(
                                stream, placements.forStream(stream).peersOutside(stream.peers(), stream.tags()))
                        .addWithReason("The stream is already moving to the surviving servers."));
        updatableStreams(stream -> stream.isMoving() && !isLeavingStandIns(stream))
                .forEach(stream -> steps.streams()
                        .awaitEarlierMove(stream)
                        .addWithReason(
                                "A move that began before the outage resumes, and may end on the stand-ins. Consumers may"
                                        + " then be reset, and redeliver messages."));
        awaitStreams(
                updatableStreams(stream -> !stream.isMoving() && stream.hasOnlyMinorityLeft()),
                "The stand-ins restore the stream's quorum. The step checks the last sequence, because an"
                        + " empty stream also reports as healthy.");
        awaitStreams(
                updatableStreams(stream ->
                        !stream.isMoving() && stream.isDegraded() && stream.hasQuorum() && stream.replicas() > 1),
                "The stand-in starts empty, and must catch up before any stream moves.");
        awaitStreams(
                updatableStreams(stream -> !steps.projected().isInvolved(stream)
                        && stream.hasStandInPeer(context)
                        && !stream.isDegraded()
                        && (stream.isBehind() || decisions.moves().containsKey(stream))),
                "The stand-ins must have the stream's messages before any stream moves.");
    }

    /** Returns those of the selected streams that the plan can update and repair. */
    private Stream<StreamAssessment> updatableStreams(Predicate<StreamAssessment> filter) {
        return context.streams(filter)
                .filter(stream -> context.hasCredentialsFor(stream.id()) && !systemAccountRecovery.contains(stream))
                .filter(stream -> !decisions.isRecreated(stream));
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
            awaitWithoutLostPeers(stream, "The stream must be fully replicated before the failover continues.");
        }
        awaitStreams(
                updatableStreams(this::isCompleteButUnsettled),
                "The stream is still moving, or has no leader although all its peers are up.");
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
                ? " From nats-server 2.15, the move is accepted only after the lost peers are removed."
                : " The stream moves before the lost peers are removed, because on nats-server 2.14 and earlier the"
                        + " other order can block it permanently.";
        if (stream.hasOnlyMinorityLeft()) {
            return "The stream has no quorum (" + stream.holders().size() + "/" + stream.groupSize() + " replicas)."
                    + orderRemark;
        }
        String cause = stream.isDegraded()
                ? "The stream accepts writes, but its placement has too few servers for all replicas."
                : "The stream was moving to a placement that now has too few servers.";
        return order == RecoveryOrder.MOVES_FIRST ? cause + orderRemark : cause;
    }

    /** The empty new peers of a moving stream do not vote until its lost peers have left it (2.12.15). */
    private void unblockInterruptedMoves() {
        updatableStreams(stream -> stream.isMoving() && !stream.hasOnlyMinorityLeft() && stream.leader() == null)
                .filter(RecoverPlanner::hasIncompleteReplica)
                .forEach(stream -> moves.replacePeers(
                        stream,
                        lostPeers(stream),
                        "not needed: the surviving peers have the messages",
                        "The stream was moving, and cannot elect a leader until its lost peers are removed."));
    }

    private static boolean hasIncompleteReplica(StreamAssessment stream) {
        return stream.state().live().replicas().stream()
                .anyMatch(replica -> replica.lastSequence() < stream.lastSequence());
    }

    /**
     * Up to 2.14, a removed member can stay a peer of a stream (2.10.27), so the stream drops it by scaling down.
     */
    private void scaleToHolders(Predicate<ScaleDown> selection) {
        for (ScaleDown scaleDown :
                decisions.scaleDowns().stream().filter(selection).toList()) {
            StreamAssessment stream = scaleDown.stream();
            if (scaleDown.interimReplicas() == stream.replicas()) {
                continue; // An earlier plan has done this.
            }
            String reason = stream.holders().size() + "/" + stream.groupSize()
                    + " replicas survive, and no placement has enough servers, so the stream is scaled down.";
            moves.scale(stream, scaleDown.interimReplicas(), lostPeers(stream), reason);
        }
    }

    /** From 2.15 on, the removals have already changed the peers, and this only updates the configuration. */
    private void scaleToFinalReplicas() {
        for (ScaleDown scaleDown : decisions.scaleDowns()) {
            StreamAssessment stream = scaleDown.stream();
            if (order == RecoveryOrder.REMOVALS_FIRST && scaleDown.finalReplicas() == stream.replicas()) {
                moves.scale(stream, scaleDown.interimReplicas(), "Scaling down and up adds the missing replicas.");
            }
            if (order == RecoveryOrder.REMOVALS_FIRST || scaleDown.finalReplicas() != scaleDown.interimReplicas()) {
                moves.scale(
                        stream,
                        scaleDown.finalReplicas(),
                        "This is the number of surviving servers that can host the stream.");
            }
        }
    }

    private void awaitRefills() {
        for (StreamAssessment stream : decisions.streamsRepairedInPlace()) {
            awaitWithoutLostPeers(
                    stream,
                    "The stream's placement has enough servers, so the meta leader replaces the removed replicas.");
        }
    }

    private void awaitWithoutLostPeers(StreamAssessment stream, String reason) {
        steps.streams().awaitReplication(stream, lostPeers(stream)).addWithReason(reason);
    }

    private List<ServerName> lostPeers(StreamAssessment stream) {
        return stream.peers().stream().filter(context::isLost).toList();
    }

    private void removeDeadMembers() {
        systemAccountRecovery.requiredMetaLeader().ifPresent(this::prepareMetaLeader);
        List<ServerName> members = context.lostMembers();
        for (int i = 0; i < members.size(); i++) {
            if (i > 0) {
                systemAccountRecovery.addWaitsBetweenRemovals(steps.streams(), members.subList(0, i));
            }
            steps.cluster()
                    .removeDeadMember(members.get(i), requireMetaLeader())
                    .addWithReason(
                            "A lost peer counts toward the quorum until it is removed. Peers are removed one at a time.");
        }
    }

    /**
     * An arbiter that joins the meta group late becomes a peer of streams that lack one, whatever its tags (2.10.27).
     */
    private void prepareMetaLeader(ServerName leader) {
        List<ServerName> arbiters = ServerModel.names(quorumChoice.standbys());
        if (!arbiters.isEmpty()) {
            steps.cluster()
                    .awaitCurrentMembers(arbiters)
                    .addWithReason("An arbiter that joins after a removal could be given replicas.");
        }
        steps.cluster()
                .moveMetaLeader(List.of(leader), "lead-meta-" + leader)
                .addWithReason("A stream that no server can refill drops its lost peers only if the meta leader"
                        + " has one of its replicas. The commands for its owner depend on that.");
    }

    private List<Condition> requireMetaLeader() {
        return systemAccountRecovery.requiredMetaLeader().stream()
                .<Condition>map(leader -> new MetaLeaderAmong(List.of(leader)))
                .toList();
    }

    private void removeArbiters() {
        Set<ServerName> arbiters = arbitersToRemove();
        if (arbiters.isEmpty()) {
            return;
        }
        if (systemAccountRecovery.requiredMetaLeader().isEmpty()) {
            steps.cluster()
                    .moveMetaLeader(context.preferredLeaders(context.survivors()), "lead-meta")
                    .addWithReason("The meta leader must not be on an arbiter that is being removed.");
        }
        for (ServerName arbiter : arbiters) {
            awaitStreamsHeldBy(arbiter);
            boolean wasRemovedEarlier = context.runningArbiters().contains(arbiter) && !context.isReachable(arbiter);
            if (!wasRemovedEarlier) {
                steps.cluster()
                        .removeRunningMember(arbiter, List.of(new MetaLeaderAmong(context.survivors())))
                        .addWithReason(
                                "The arbiter is not needed once the lost peers are removed. The removal disables its"
                                        + " JetStream.");
            }
            steps.servers()
                    .stopPermanently(arbiter, Role.ARBITER)
                    .addWithReason("The arbiter is no longer a peer of the meta group.");
        }
    }

    /** Waits for those of an arbiter's streams that have enough other servers to become fully replicated. */
    private void awaitStreamsHeldBy(ServerName arbiter) {
        String reason = "Arbiter " + Messages.quote(arbiter)
                + " has a replica of this stream. The other replicas must be current before it is removed.";
        context.streams(stream -> stream.holders().contains(arbiter))
                .filter(stream -> !stream.isDegraded()
                        || decisions.streamsRepairedInPlace().contains(stream))
                .forEach(stream -> awaitWithoutLostPeers(stream, reason));
    }

    private Set<ServerName> arbitersToRemove() {
        if (!context.offlineClusters().isEmpty()) {
            return Set.of(); // The return of those clusters removes them.
        }
        Set<ServerName> arbiters = temporaryArbiters();
        findRemainingArbiter().ifPresent(arbiters::remove);
        return arbiters;
    }

    /** A meta group with one peer has a leader, but commits nothing (2.10.27), so a last server keeps an arbiter. */
    private Optional<ServerName> findRemainingArbiter() {
        List<ServerName> staying = Lists.without(context.metaMembers(), context.lostMembers());
        Set<ServerName> arbiters = temporaryArbiters();
        if (order == RecoveryOrder.STAND_INS || context.countVotes(Lists.without(staying, arbiters)) > 1) {
            return Optional.empty();
        }
        return arbiters.stream()
                .filter(arbiter -> context.isReachable(arbiter) || !context.isRunning(arbiter))
                .max(Comparator.naturalOrder());
    }

    /** Returns the arbiters that already run and those that this plan starts. Do not call it if stand-ins are used. */
    private Set<ServerName> temporaryArbiters() {
        var arbiters = new TreeSet<>(context.runningArbiters());
        arbiters.addAll(ServerModel.names(quorumChoice.standbys()));
        return arbiters;
    }

    private void moveLeaders() {
        relocatedStreams().forEach(this::moveLeaderToPreferredSite);
        List<ServerName> preferred = placements.preferredMetaLeaders();
        // A stand-in may have won the election. If there are arbiters, the leader has moved before their removal.
        boolean mayLeadElsewhere = order == RecoveryOrder.STAND_INS
                || !decisions.restarts().isEmpty()
                || (arbitersToRemove().isEmpty() && findRemainingArbiter().isPresent())
                || ((temporaryArbiters().isEmpty()
                                || systemAccountRecovery.requiredMetaLeader().isPresent())
                        && preferred.size() < context.survivors().size());
        if (mayLeadElsewhere && !context.sharesMetaGroup()) {
            steps.cluster()
                    .moveMetaLeader(preferred, "lead-meta")
                    .addWithReason("The meta leader belongs on a surviving server, in the preferred site if possible.");
        }
    }

    private List<StreamAssessment> relocatedStreams() {
        return Lists.concat(decisions.moves().keySet(), decisions.spareServers().streams());
    }

    private void addWarnings() {
        PlacementWarnings.describeManualFailback(context, decisions.moves().keySet())
                .ifPresent(findings::warn);
        new StalledCopies(context).leaveToOwners(findings);
        findRemainingArbiter().map(FollowUpWarning.ArbiterStays::new).ifPresent(findings::warn);
        addCommonWarnings();
        if (!context.hasMetaLeader()
                && order != RecoveryOrder.STAND_INS
                && (context.keptMembers().isEmpty() || !context.lostMembers().isEmpty())) {
            findings.warn(new ObservationWarning.StreamsUnlisted());
        }
        for (String unusableBackup : context.input().unusableBackupReasons()) {
            findings.warn(new DataWarning.BackupUnusable(unusableBackup));
        }

        if (quorumChoice.uses(Technique.STAND_INS)) {
            STAND_IN_WARNINGS.forEach(findings::warn);
        }
    }
}
