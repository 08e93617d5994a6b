package io.stretchc.recovery.plan.maintenance;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.PlacementWarnings;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.OwnerEdits;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.plan.warning.AvailabilityWarning;
import io.stretchc.recovery.plan.warning.FollowUpWarning;
import io.stretchc.recovery.plan.warning.PlacementWarning;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import io.stretchc.release.Technique;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Plans how servers of a healthy cluster are drained, so that all of them can be stopped at once. They stay members and
 * keep their stores.
 *
 * <ol>
 *   <li>Check that all servers are reachable.
 *   <li>Start arbiters if the meta group would otherwise lack its quorum. They can join only while it still has one.
 *   <li>Cordon the drained servers, so that the following moves do not choose them.
 *   <li>Take the streams off them that would lose their quorum: to other servers of the same placement if possible,
 *       otherwise to a fallback. Without one, only as many replicas move as the quorum needs.
 *   <li>Move replicas out of each site that has the quorum of a stream, if three sites stay in service.
 *   <li>Move only the leaders of their other streams, which copies no data, and finally the meta leader.
 *   <li>Verify the cluster.
 * </ol>
 */
public final class EvacuatePlanner extends AbstractScenarioPlanner {
    private final List<ServerName> drainedServers;
    private final List<ServerModel> arbiters = new ArrayList<>();

    /** The streams that move to a fallback, with its tags. */
    private final Map<StreamAssessment, List<String>> fallbacks = new LinkedHashMap<>();

    /** The streams that keep their placement, with the drained servers that they leave. */
    private final Map<StreamAssessment, List<ServerName>> leavingReplicas = new LinkedHashMap<>();

    /** The streams that keep a replica on a drained server, with the candidates for their leader. */
    private final Map<StreamAssessment, List<ServerName>> leaderMoves = new LinkedHashMap<>();

    public EvacuatePlanner(PlanningContext context, Scenario.Evacuate scenario) {
        super(context, scenario, reachableServerTagsWithout(context, scenario.servers()));
        drainedServers = context.filterReachable(scenario.servers());
    }

    private static SortedMap<ServerName, List<String>> reachableServerTagsWithout(
            PlanningContext context, List<ServerName> drained) {
        var hosts = new TreeMap<ServerName, List<String>>();
        context.reachableServers().forEach((name, state) -> hosts.put(name, state.tags()));
        hosts.keySet().removeAll(drained);
        return hosts;
    }

    @Override
    protected void decide() {
        chooseArbiters();
        context.streams().forEach(this::decideForStream);
    }

    private void chooseArbiters() {
        int groupSize = context.countVotes(context.metaMembers());
        int remainingVotes = context.countVotes(Lists.without(context.metaMembers(), drainedServers));
        int needed = Technique.ARBITER.serversNeeded(context.version(), groupSize, remainingVotes);
        List<String> drainedSites =
                drainedServers.stream().map(context::failureScopeOf).toList();
        context.cluster().standbys(Role.ARBITER).stream()
                .filter(arbiter -> !drainedSites.contains(context.failureScopeOf(arbiter.name()))
                        && !context.isReachable(arbiter.name()))
                .limit(needed)
                .forEach(arbiters::add);
        if (arbiters.size() < needed) {
            findings.refuse(
                    Reason.TOO_FEW_SERVERS, """
                Draining %s would cost the meta group its quorum. Only %s/%s peers would be up. That needs %s
                [arbiter|arbiters] in another site, but the topology has %s.

                Declare more under `arbiters`, or drain fewer servers. `stretchc ok-to-stop --max` shows how
                many can stop.""", drainedServers, remainingVotes, groupSize, needed, arbiters.size());
        }
    }

    private void decideForStream(StreamAssessment stream) {
        List<ServerName> drainedHolders = drainedHolders(stream);
        if (drainedHolders.isEmpty() || stream.isLeftUnrecovered(context)) {
            return;
        }
        List<ServerName> stayingHolders = Lists.without(holdersOf(stream), drainedServers).stream()
                .sorted()
                .toList();
        if (stream.replicas() > 2 && Quorum.isReached(stayingHolders.size(), stream.replicas())) {
            // Without credentials, the leader stays. It steps down when its server stops.
            if (context.hasCredentialsFor(stream.id())) {
                leaderMoves.put(stream, placements.preferredLeaders(stream, stayingHolders));
            }
            return;
        }
        if (!context.hasCredentialsFor(stream.id())) {
            decideWithoutCredentials(stream, stayingHolders);
            return;
        }
        // A stream without tags gets a fallback placement anyway, from which a failback learns that it must spread it.
        int spareServers = placements
                .forStream(stream)
                .spareCandidates(stream.tags(), holdersOf(stream))
                .size();
        if (spareServers >= drainedHolders.size() && !stream.tags().isEmpty()) {
            leavingReplicas.put(stream, drainedHolders);
            return;
        }
        Optional<List<String>> fallbackTags = placements.findFallbackTags(stream);
        if (fallbackTags.isPresent()) {
            fallbacks.put(stream, fallbackTags.get());
        } else if (!tryMovingQuorumWithinPlacement(stream, stayingHolders)) {
            findings.refuse(Reason.TOO_FEW_SERVERS, """
                Stream `%s` cannot move off %s. No placement has %s other [server|servers].

                Drain fewer servers, or add a fallback to its placement.""", stream.id(), drainedHolders, stream.replicas());
        }
    }

    /** Moves no more replicas than the quorum needs. Returns false if too few other servers match the placement. */
    private boolean tryMovingQuorumWithinPlacement(StreamAssessment stream, List<ServerName> stayingHolders) {
        int needed = Quorum.of(stream.replicas()) - stayingHolders.size();
        List<ServerName> candidates = placements.forStream(stream).candidates(stream.tags(), stayingHolders);
        if (candidates.size() < needed) {
            return false;
        }
        List<ServerName> drainedHolders = drainedHolders(stream);
        leavingReplicas.put(stream, drainedHolders.subList(0, needed));
        if (needed < drainedHolders.size() && context.hasCredentialsFor(stream.id())) {
            leaderMoves.put(
                    stream,
                    Lists.concat(
                            stayingHolders,
                            placements.forStream(stream).possibleNewPeers(stream.tags(), stayingHolders)));
        }
        return true;
    }

    /** The system account can move replicas only within a placement. */
    private void decideWithoutCredentials(StreamAssessment stream, List<ServerName> stayingHolders) {
        if (tryMovingQuorumWithinPlacement(stream, stayingHolders)) {
            return;
        }
        findings.leaveToOwner(
                stream.id(),
                OwnerTask.State.UNAVAILABLE,
                "It rejects writes while the drained servers are stopped, because too few other servers"
                        + " match its placement. Changing that needs the account's credentials.",
                placements.findFallbackTags(stream).map(new OwnerEdits(context, stream)::move).stream()
                        .toList());
    }

    private List<ServerName> drainedHolders(StreamAssessment stream) {
        return drainedServers.stream().filter(holdersOf(stream)::contains).toList();
    }

    /** Returns the servers that have a replica once a move under way has ended, or may have one. */
    private List<ServerName> holdersOf(StreamAssessment stream) {
        return stream.isMoveUnderWay(context) ? stream.peersAfterMove(context) : stream.holders();
    }

    @Override
    protected PlanResult buildSteps() {
        steps.cluster().addPreflightCheck(context.reachableServers().keySet());
        awaitMovesUnderWay();
        joinServers(arbiters, "The arbiter keeps the quorum of the meta group while the drained servers are stopped.");
        drainedServers.stream()
                .filter(server -> !context.tagsOf(server).contains(Tag.NO_STREAMS))
                .forEach(steps.servers()::addCordon);
        fallbacks.forEach((stream, tags) -> moves.move(
                stream, tags, "The stream would lose its quorum, and too few other servers match its placement."));
        leavingReplicas.forEach((stream, peers) ->
                moves.drain(stream, peers, "The stream would be unavailable without the drained servers."));
        leaveUnrecoveredStreamsToOwners();
        spreadQuorums(LeaderScope.ALL);
        leaderMoves.forEach((stream, candidates) -> steps.streams()
                .moveLeader(stream.id(), candidates)
                .addWithReason("The stream keeps its quorum without the drained servers, so only its leader moves."));
        steps.cluster()
                .moveMetaLeader(placements.preferredMetaLeaders(), "lead-meta")
                .addWithReason("The meta leader must not be on a drained server.");
        steps.cluster().verify(null).addWithReason("Also checks that no new stream depends on the drained servers.");

        findings.warn(new FollowUpWarning.MoveBackAfterMaintenance());
        warnAboutArbitersWithoutStandIn();
        warnAboutStandInsOnDrainedHosts();
        PlacementWarnings.describeManualFailback(context, fallbacks.keySet()).ifPresent(findings::warn);
        List<StreamId> movedWithinPlacement = context.streamIds(leavingReplicas::containsKey);
        if (!movedWithinPlacement.isEmpty()) {
            findings.warn(new PlacementWarning.ReplicasNotMovedBack(movedWithinPlacement));
        }
        return finishIfNeeded(
                "All servers are up, so every replica is copied before it is dropped. Only streams that would lose their"
                        + " quorum are moved.",
                "These servers are already drained.");
    }

    private void warnAboutStandInsOnDrainedHosts() {
        List<String> hosts = drainedServers.stream()
                .flatMap(server -> context.runningModel(server).stream())
                .map(ServerModel::host)
                .toList();
        List<ServerName> standIns = Lists.without(context.runningStandIns(), drainedServers).stream()
                .filter(standIn -> hosts.contains(
                        context.runningModel(standIn).orElseThrow().host()))
                .toList();
        if (!standIns.isEmpty()) {
            findings.warn(new AvailabilityWarning.StandInsOnDrainedHost(standIns));
        }
    }

    /** A lost site takes its arbiters with it, and some versions then need a server in the place of every member. */
    private void warnAboutArbitersWithoutStandIn() {
        Technique technique = Technique.bestOn(context.version());
        if (technique != Technique.NEW_SERVERS && technique != Technique.STAND_INS) {
            return;
        }
        for (ServerModel arbiter : arbiters) {
            if (!hasStandInElsewhere(arbiter)) {
                findings.warn(new AvailabilityWarning.ArbiterWithoutStandIn(
                        arbiter.site(),
                        context.version(),
                        arbiter.name(),
                        SuggestedCommands.standInDeclaration(arbiter.name())));
            }
        }
    }

    private boolean hasStandInElsewhere(ServerModel arbiter) {
        return context.cluster().standbys(Role.STAND_IN).stream()
                .anyMatch(standIn ->
                        standIn.name().equals(arbiter.name()) && !Objects.equals(standIn.site(), arbiter.site()));
    }
}
