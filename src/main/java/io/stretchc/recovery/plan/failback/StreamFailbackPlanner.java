package io.stretchc.recovery.plan.failback;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.plan.builder.OwnerCommands;
import io.stretchc.recovery.plan.builder.PlacementWarnings;
import io.stretchc.recovery.plan.builder.SiteSpreader;
import io.stretchc.recovery.plan.builder.StalledCopies;
import io.stretchc.recovery.plan.builder.StreamMoves.Goal;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.OwnerEdits;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.ReturningServers;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.plan.warning.DataWarning;
import io.stretchc.recovery.plan.warning.FollowUpWarning;
import io.stretchc.recovery.plan.warning.PlacementWarning;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The base of the plans in which servers rejoin without their streams. It decides how each stream gets back to its home
 * and off the standbys. A subclass starts the servers, and then calls {@link #finishFailback} for the remaining steps:
 *
 * <ol>
 *   <li>Wait until all final hosts are current members, because the meta leader places replicas only on those.
 *   <li>Move and scale each stream to its home, and move its replicas off the standbys.
 *   <li>Move one replica of each stream that would be confined to one site.
 *   <li>Remove the stand-ins and arbiters, which no stream needs any more.
 *   <li>Move leaders to their preferred sites, and verify the cluster.
 * </ol>
 */
abstract class StreamFailbackPlanner extends AbstractScenarioPlanner {
    protected final ReturningServers returningServers;

    private final Map<StreamAssessment, Goal> goals = new LinkedHashMap<>();

    /** Streams that are at home but need other peers, with the tags to which they move in between. */
    private final Map<StreamAssessment, List<String>> detours = new HashMap<>();

    /** Streams that only stand-ins hold, with the tags to which they move before those are stopped. */
    private final Map<StreamAssessment, List<String>> interimPlacements = new LinkedHashMap<>();

    /** Such streams without credentials, whose replicas move within their placement instead. */
    private final List<StreamAssessment> streamsLeavingStandIns = new ArrayList<>();

    private final List<StreamId> streamsWithoutSurvivor = new ArrayList<>();
    private final List<StreamId> streamsWithTooSmallHome = new ArrayList<>();

    StreamFailbackPlanner(PlanningContext context, Scenario scenario, ReturningServers returningServers) {
        super(context, scenario, returningServers.finalHostTags(context));
        this.returningServers = returningServers;
    }

    /** Returns whether stand-ins are stopped before the returning servers start, because they have the same names. */
    protected abstract boolean stopsStandInsFirst();

    /** Adds the subclass's warnings, which precede those about streams. */
    protected abstract void addScenarioWarnings();

    @Override
    protected final List<ServerName> serversExpectedToBeDown() {
        return returningServers.currentAndFormerNames();
    }

    @Override
    protected void decide() {
        for (StreamAssessment stream : context.streams()) {
            if (stream.hasNoSurvivor()) {
                streamsWithoutSurvivor.add(stream.id());
                findings.addLoss(LossReport.forPermanentLoss(stream));
            } else if (stopsStandInsFirst() && isOnlyOnStandIns(stream)) {
                decideInterimPlacement(stream);
            } else {
                decideGoal(stream);
            }
        }
        for (StreamSpec missing : context.possiblyLostStreams()) {
            streamsWithoutSurvivor.add(StreamId.of(missing));
            findings.addLoss(LossReport.forPermanentLoss(missing));
        }
    }

    /** A stream with three replicas is safe on stand-ins, because two are left while one is replaced. */
    private boolean isOnlyOnStandIns(StreamAssessment stream) {
        return stream.replicas() < 3
                && stream.lastSequence() > 0
                && context.runningStandIns().containsAll(stream.holders());
    }

    private void decideInterimPlacement(StreamAssessment stream) {
        if (!context.hasCredentialsFor(stream.id())) {
            decideInterimServers(stream);
            return;
        }
        Optional<List<String>> interimTags = PlacementSearch.amongSurvivors(context)
                .forStream(stream)
                .findDetourTags(stream.tags(), stream.replicas());
        if (interimTags.isEmpty()) {
            refuseToEmptyStandIns(stream, "there is no other placement to move it to first");
            return;
        }
        interimPlacements.put(stream, interimTags.get());
        goals.put(
                stream,
                new Goal(
                        placements.homeTags(stream),
                        stream.replicas(),
                        List.of(),
                        "The stream returns to its preferred placement."));
    }

    /** Without credentials, the replicas can only move to survivors within the placement. */
    private void decideInterimServers(StreamAssessment stream) {
        if (PlacementSearch.amongSurvivors(context).forStream(stream).canHold(stream.tags(), stream.replicas())) {
            streamsLeavingStandIns.add(stream);
        } else {
            refuseToEmptyStandIns(stream, "there are no credentials to move it to another placement");
        }
    }

    private void refuseToEmptyStandIns(StreamAssessment stream, String obstacle) {
        findings.refuse(
                Reason.TOO_FEW_SERVERS,
                """
                Stream `%s` would lose its messages. Only stand-ins have its replicas, the servers that replace
                them start empty, and %s.

                Rebuild the servers under new names: set `replacements` for their site, compile, and run %s.""",
                stream.id(),
                obstacle,
                SuggestedCommands.rebuildUnderNewNames(returningServers.names()));
    }

    private void decideGoal(StreamAssessment stream) {
        if (!context.hasCredentialsFor(stream.id()) && leaveToOwnerIfIncomplete(stream)) {
            return;
        }
        List<String> homeTags = placements.homeTags(stream);
        int candidates =
                placements.forStream(stream).candidates(homeTags).size() + countDrainedPeersAtHome(stream, homeTags);
        boolean hasLeavingPeer = !finalHosts().containsAll(stream.peers());
        boolean hasStalePeer =
                stream.hasUnnamedPeer() || !finalHosts().containsAll(context.filterUnreachable(stream.peers()));
        if (candidates < stream.replicas()) {
            if (hasLeavingPeer || hasStalePeer) {
                findings.refuse(Reason.TOO_FEW_SERVERS, """
                Stream `%s` cannot move off the servers that are being removed. After the failback, its
                placement %s has only %s [server|servers] for %s replicas.

                Give more servers these tags, each with a distinct unique tag.""", stream.id(), homeTags, candidates, stream.replicas());
            } else {
                streamsWithTooSmallHome.add(stream.id());
                if (stream.peers().size() < stream.replicas()) {
                    new OwnerCommands(context, stream).leaveUntilServersJoin(findings);
                }
            }
            return;
        }
        // A failback scales a stream up if its home has the servers for that, but never down.
        int homeReplicas = placements.homeReplicas(stream);
        boolean scalesUp = homeReplicas > stream.replicas()
                && candidates >= homeReplicas
                && isAllowedToScale(stream, homeReplicas);
        int replicas = scalesUp ? homeReplicas : stream.replicas();
        goals.put(stream, new Goal(homeTags, replicas, List.of(), "The stream returns to its preferred placement."));

        // Only an update gives a stream another server in the place of a stale peer.
        boolean isAlreadyAtGoal = Tag.areEquivalent(stream.tags(), homeTags) && replicas == stream.replicas();
        if (isAlreadyAtGoal && hasStalePeer && context.hasCredentialsFor(stream.id())) {
            decideDetour(stream, homeTags);
        }
    }

    /** A drained server gets no new replica, but keeps that of a stream whose placement does not change. */
    private int countDrainedPeersAtHome(StreamAssessment stream, List<String> homeTags) {
        return Tag.areEquivalent(stream.tags(), homeTags)
                ? (int) stream.peers().stream()
                        .filter(placements::isOutOfService)
                        .count()
                : 0;
    }

    private boolean isAllowedToScale(StreamAssessment stream, int replicas) {
        Optional<String> excess = limits.reserveScaling(stream.state(), replicas);
        excess.ifPresent(clause -> findings.leaveToOwner(
                stream.id(),
                OwnerTask.State.MISPLACED,
                "The account does not allow its former number of replicas: " + clause + ". Raise its limits first.",
                new OwnerEdits(context, stream).scale(replicas)));
        return excess.isEmpty();
    }

    /** Returns whether the stream has a stale peer or lacks one. The system account can fix neither up to 2.14. */
    private boolean leaveToOwnerIfIncomplete(StreamAssessment stream) {
        var owner = new OwnerCommands(context, stream);
        List<ServerName> stalePeers = Lists.without(context.filterUnreachable(stream.peers()), finalHosts()).stream()
                .filter(peer -> !context.isMetaMember(peer))
                .toList();
        boolean hasStalePeer = !stalePeers.isEmpty() || stream.hasUnnamedPeer();
        boolean lacksPeer = stream.peers().size() < stream.replicas() && !stream.hasUnnamedPeer();
        if (!hasStalePeer && !lacksPeer) {
            return false;
        }
        refuseIfStandbyIsNeeded(stream);
        boolean fits = placements.forStream(stream).canHold(stream.tags(), stream.replicas());
        boolean acceptsWrites = stream.leader() != null || stream.hasQuorum();
        if (!fits && acceptsWrites) {
            owner.leaveUntilServersJoin(findings);
        } else if (!acceptsWrites && !stream.hasUnnamedPeer()) {
            owner.leaveWithoutQuorum(
                    findings,
                    Math.min(
                            stream.replicas(),
                            placements
                                    .forStream(stream)
                                    .candidates(stream.tags())
                                    .size()));
        } else if (hasStalePeer && !lacksPeer) {
            owner.leaveStalePeers(findings, stalePeers);
        } else if (!isRefilledByJoiningServer(stream)) {
            owner.leaveMissingPeers(findings, stream.peers().size() - stalePeers.size());
        } else {
            return false;
        }
        return true;
    }

    private boolean isRefilledByJoiningServer(StreamAssessment stream) {
        return ServerFact.MISSING_REPLICAS_REFILLED.isTrueFor(context.version())
                && placements.forStream(stream).possibleNewPeers(stream.tags(), stream.peers()).stream()
                        .anyMatch(server -> !context.isMetaMember(server));
    }

    /** A stream with stale or missing peers cannot move its replica off a standby before that is removed. */
    private void refuseIfStandbyIsNeeded(StreamAssessment stream) {
        List<ServerName> staying = Lists.without(stream.holders(), returningServers.standIns());
        if (staying.size() < stream.holders().size() && !Quorum.isReached(staying.size(), stream.replicas())) {
            findings.addRefusal(new Refusal(
                    Reason.HOLDER_STILL_NEEDED,
                    Messages.format(
                            "Stream `%s` needs its replicas on stand-ins, and cannot move them while it lacks others.",
                            stream.id()),
                    "Have its owner run "
                            + Messages.quoteVerbatim(new OwnerEdits(context, stream)
                                    .scaleDown(stream.holders().size())) + ", then run this command again."));
        }
    }

    private void decideDetour(StreamAssessment stream, List<String> homeTags) {
        Optional<List<String>> detourTags = placements.forStream(stream).findDetourTags(homeTags, stream.replicas());
        if (detourTags.isPresent()) {
            detours.put(stream, detourTags.get());
        } else {
            findings.refuse(Reason.TOO_FEW_SERVERS, """
                Stream `%s` cannot move off a server that is being removed. It must move to another placement
                and back, but there is none.

                Declare another placement with at least %s [server|servers].""", stream.id(), stream.replicas());
        }
    }

    protected final List<StreamId> streamsWithoutSurvivor() {
        return List.copyOf(streamsWithoutSurvivor);
    }

    /** Moves the streams that only stand-ins hold to survivors. Call it before any stand-in is stopped. */
    protected final void moveStreamsOffStandIns() {
        String reason = "The only replica is on a stand-in, and the server that replaces it starts empty.";
        interimPlacements.forEach((stream, tags) -> moves.move(stream, tags, reason));
        streamsLeavingStandIns.forEach(stream -> moves.drain(stream, stream.peers(), reason));
    }

    /**
     * Scales streams with too few peers to the peers that they have. Call it before any server joins, which would
     * otherwise get a replica whatever its tags are (2.10.27). Up to 2.14, no server fills the gap reliably, and the
     * stream refuses to move (400/10124).
     */
    protected final void scaleIncompleteStreamsToTheirPeers() {
        if (ServerFact.MISSING_REPLICAS_REFILLED.isTrueFor(context.version())) {
            return;
        }
        for (StreamAssessment stream : goals.keySet()) {
            List<ServerName> peers = stream.peers();
            boolean allPeersStay = !stream.hasUnnamedPeer()
                    && peers.stream()
                            .allMatch(peer ->
                                    context.isReachable(peer) && finalHosts().contains(peer));
            if (peers.size() < stream.replicas() && stream.leader() != null && allPeersStay) {
                moves.scale(
                        stream,
                        peers.size(),
                        "The stream has " + peers.size() + "/" + stream.replicas()
                                + " peers, and cannot move until its configuration matches that number.");
            }
        }
    }

    /** Adds the steps that the class comment lists, after those that start the returning servers. */
    protected final PlanResult finishFailback(String awaitMembersReason, String strategy, String nothingToDoReason) {
        steps.cluster().awaitCurrentMembers(finalHosts()).addWithReason(awaitMembersReason);
        var spreader = new SiteSpreader(context, placements, moves, steps.projected());
        goals.forEach((stream, goal) -> {
            moveHome(stream, goal);
            restoreSpread(stream, spreader);
        });
        streamsLeavingStandIns.forEach(stream -> spreader.spread(stream, Optional.empty()));
        removeServers(returningServers.temporaryServers(context), this::awaitStreamsAfterRemoval);
        addScenarioWarnings();
        addStreamWarnings();
        spreader.addWarning(findings);
        new StalledCopies(context).leaveToOwners(findings);
        return finishWithLeadersAndVerification(LeaderScope.ALL, strategy, nothingToDoReason);
    }

    private void moveHome(StreamAssessment stream, Goal goal) {
        List<String> detourTags = detours.get(stream);
        if (detourTags != null) {
            moves.moveAwayAndBack(stream, detourTags, "The stream has a replica on a server that is being removed.");
        } else if (interimPlacements.containsKey(stream)) {
            moves.move(stream, goal.tags(), goal.reason());
        } else {
            moves.moveToGoal(stream, goal);
        }
        if (stream.isBehind() && !steps.projected().hasPeerChanges(stream)) {
            steps.streams()
                    .awaitReplication(stream)
                    .addWithReason(
                            "A replica is missing or lagging. A joining server of the stream's placement takes over a"
                                    + " missing replica.");
        }
    }

    private void restoreSpread(StreamAssessment stream, SiteSpreader spreader) {
        boolean hasKnownPeers =
                steps.projected().keepsPeers(stream) && stream.peers().size() == stream.replicas();
        List<ServerName> standbys = Lists.without(stream.peers(), finalHosts());
        if (!hasKnownPeers) {
            spreader.spread(stream, Optional.empty());
        } else if (standbys.stream().allMatch(context::isReachable)) {
            spreader.spread(stream, spreader.moveOffStandbys(stream, standbys));
        }
    }

    private void awaitStreamsAfterRemoval(ServerName removed) {
        unmovedStreamsOn(removed)
                .forEach(stream -> steps.streams()
                        .awaitReplication(stream, List.of(removed))
                        .addWithReason(
                                "The removal moves a replica to another server. It must be current before the next server"
                                        + " is removed."));
    }

    /** Returns the streams that have a server as a peer and that no step so far gives other peers. */
    protected final Stream<StreamAssessment> unmovedStreamsOn(ServerName server) {
        return context.streams(stream -> !stream.hasNoSurvivor()
                && stream.peers().contains(server)
                && (!steps.projected().hasPeerChanges(stream) || isOnlyScaled(stream)));
    }

    /** Scaling up adds peers, and keeps those on standbys. */
    private boolean isOnlyScaled(StreamAssessment stream) {
        Goal goal = goals.get(stream);
        return goal != null && goal.replicas() > stream.replicas() && Tag.areEquivalent(goal.tags(), stream.tags());
    }

    /** Warns that the old stores of these servers may hold the last acknowledged messages. */
    protected final void warnAboutOldStores(Collection<ServerName> servers) {
        List<ServerModel> declared = servers.stream()
                .flatMap(server -> context.model(server).stream())
                .filter(ServerModel::isDeclared)
                .toList();
        // A built-in driver sets the stores aside itself, and its plan says where.
        if (!declared.isEmpty() && !context.topology().lifecycle().managesHosts()) {
            findings.warn(new DataWarning.OldStoresMayHoldMessages(declared));
        }
    }

    private void addStreamWarnings() {
        if (context.hasSite()) {
            List<StreamAssessment> surviving =
                    context.streams(stream -> !stream.hasNoSurvivor()).toList();
            PlacementWarnings.describeUnknownHomes(context, placements, surviving)
                    .ifPresent(findings::warn);
        }
        if (!streamsWithTooSmallHome.isEmpty()) {
            findings.warn(new PlacementWarning.HomeTooSmall(List.copyOf(streamsWithTooSmallHome)));
        }
        warnAboutStreamsWithoutSurvivor(streamsWithoutSurvivor);
        List<StreamId> newStreams =
                context.newStreams().stream().map(StreamId::of).toList();
        if (!newStreams.isEmpty()) {
            findings.warn(new FollowUpWarning.NextPlanCreatesStreams(newStreams));
        }
        List<ServerName> drained = finalHosts().stream()
                .filter(placements::isOutOfService)
                .filter(server -> !context.isRunningStandIn(server))
                .toList();
        if (!drained.isEmpty()) {
            findings.warn(new FollowUpWarning.ServersStayDrained(drained));
        }
    }
}
