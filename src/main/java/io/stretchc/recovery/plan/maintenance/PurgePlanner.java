package io.stretchc.recovery.plan.maintenance;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.cluster.snapshot.EnlargedGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.plan.builder.OwnerCommands;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.plan.warning.FollowUpWarning;
import io.stretchc.recovery.plan.warning.ServerWarning;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Plans the removal of {@link StalePeers}. It deletes no messages.
 *
 * <ol>
 *   <li>Check which servers are reachable.
 *   <li>Replace the stale peers of streams and consumers ({@code STREAM.PEER.REMOVE}; on 2.10.27, an update that
 *       changes nothing keeps the peer). This comes first so that each new replica is complete before a member leaves.
 *   <li>Remove the stale members from the meta group one at a time, and stop those that still run.
 *   <li>Move leaders to their preferred sites, and verify the cluster.
 * </ol>
 *
 * <p>A peer without a known name is addressed by its id. Streams accept that from 2.12.6 on (seen on 2.12.15 and
 * 2.15.1); earlier versions reply with 400/10040 (2.10.27, 2.11.17). There, the peer's removal from the meta group
 * gives the stream another server. If the peer is no longer a member, the stream moves to another placement and back.
 */
public final class PurgePlanner extends AbstractScenarioPlanner {
    private final StalePeers stalePeers;
    private final List<Peer> staleMembers;
    private final List<ServerName> formerServers;
    private final Map<StreamAssessment, List<Peer>> stalePeersByStream = new LinkedHashMap<>();
    private final Map<StreamAssessment, List<String>> detours = new HashMap<>();
    private final List<StreamId> streamsWithoutSurvivor = new ArrayList<>();

    /** The streams without credentials, whose stale peers are replaced when they leave the meta group. */
    private final List<StreamAssessment> streamsRefilledByRemovals = new ArrayList<>();

    public PurgePlanner(PlanningContext context, Scenario.Purge scenario, StalePeers stalePeers) {
        super(context, scenario, finalHostTags(context, stalePeers));
        this.stalePeers = stalePeers;
        staleMembers = stalePeers.inMetaGroup();
        formerServers = stalePeers.namedServers();
    }

    private static SortedMap<ServerName, List<String>> finalHostTags(PlanningContext context, StalePeers stalePeers) {
        SortedMap<ServerName, List<String>> hosts = context.reachableMemberTags();
        hosts.keySet().removeAll(stalePeers.namedServers());
        return hosts;
    }

    @Override
    protected List<ServerName> serversExpectedToBeDown() {
        return formerServers;
    }

    @Override
    protected void decide() {
        context.streams().forEach(this::decideForStream);
        staleMembers.forEach(this::checkMemberIsInactive);
        checkNoStandbyIsNeeded();
    }

    private void decideForStream(StreamAssessment stream) {
        List<Peer> peers = stalePeers.inStream(stream);
        if (peers.isEmpty()) {
            return;
        }
        int candidates = placements.forStream(stream).candidates(stream.tags()).size();
        if (stream.hasNoSurvivor()) {
            streamsWithoutSurvivor.add(stream.id());
            findings.addLoss(LossReport.forPermanentLoss(stream));
        } else if (!context.hasCredentialsFor(stream.id())
                && peers.stream().noneMatch(peer -> stalePeers.isMetaMember(peer.id()))) {
            new OwnerCommands(context, stream).leaveStalePeers(findings, context.filterUnreachable(stream.peers()));
        } else if (lacksQuorum(stream)) {
            refuseForStream(
                    stream,
                    Reason.UNFINISHED,
                    """
                It has no quorum without them.

                Start its servers. If they are permanently lost, run %s.""",
                    SuggestedCommands.declareLost(context.filterUnreachable(stream.peers())));
        } else if (peers.stream().map(Peer::name).toList().containsAll(stream.holders())) {
            refuseForStream(
                    stream,
                    Reason.SURVIVORS_MISSING,
                    """
                No other reachable server has a replica.

                Rejoin them with their data: %s. Alternatively, back up the stream and delete it.""",
                    SuggestedCommands.plan("--keep-stores --rejoin", stream.holders()));
        } else if (candidates < stream.replicas()) {
            refuseForStream(stream, Reason.TOO_FEW_SERVERS, """
                Its placement has too few servers to replace them: it needs %s, and has %s (503/10075).

                Give more servers its tags, or change its placement.""", stream.replicas(), candidates);
        } else if (canBeChosenAgain(peers)) {
            refuseForStream(stream, Reason.DEAD_PEER_COUNTS_AS_ALIVE, """
                The meta leader has not marked all of them offline yet, and could assign a replica to one of
                them again.

                Run this command again in four minutes.""");
        } else if (!context.hasCredentialsFor(stream.id())) {
            streamsRefilledByRemovals.add(stream);
        } else {
            stalePeersByStream.put(stream, peers);
            if (peers.stream().anyMatch(peer -> !isAddressable(peer) && !stalePeers.isMetaMember(peer.id()))) {
                decideDetour(stream);
            }
        }
    }

    /**
     * A group that counts a former peer loses its leader with a single replica. Replacing the stale peer is a new
     * assignment, from which the other replicas take their peers again, and then elect one (2.12.15).
     */
    private static boolean lacksQuorum(StreamAssessment stream) {
        boolean countsFormerPeer =
                stream.state().live().enlargedGroups().stream().anyMatch(EnlargedGroup::isOfStream);
        return stream.hasOnlyMinorityLeft() || (stream.leader() == null && !countsFormerPeer);
    }

    private void decideDetour(StreamAssessment stream) {
        Optional<List<String>> detourTags =
                placements.forStream(stream).findDetourTags(stream.tags(), stream.replicas());
        if (detourTags.isPresent()) {
            detours.put(stream, detourTags.get());
        } else {
            refuseForStream(stream, Reason.TOO_FEW_SERVERS, """
                nats-server %s cannot remove an unnamed peer from a stream. The stream must move to another
                placement and back, but there is none.

                Declare another placement with at least %s [server|servers].""", context.version(), stream.replicas());
        }
    }

    /**
     * Refuses with a sentence that begins by naming the stream and its stale peers, and that the template continues.
     */
    @FormatMethod
    private void refuseForStream(
            StreamAssessment stream, Reason reason, @FormatString String template, @Nullable Object... values) {
        List<String> peers =
                stalePeers.inStream(stream).stream().map(Peer::label).toList();
        findings.refuse(
                reason, "Stream `%s` has stale peers: %s. %s", stream.id(), peers, Messages.format(template, values));
    }

    /** If several dead peers leave in turn, one that is not yet marked as offline can be chosen to replace the next. */
    private boolean canBeChosenAgain(List<Peer> peers) {
        List<String> peerIds = peers.stream().map(Peer::id).toList();
        return peers.size() > 1
                && context.snapshot().meta().members().stream()
                        .filter(member -> member.name() == null || !context.isReachable(member.name()))
                        .anyMatch(member -> !member.live().offline() && peerIds.contains(member.peer()));
    }

    /** Returns whether a request to remove the peer from a stream can identify it, by name or by id. */
    private boolean isAddressable(Peer peer) {
        return peer.name() != null || ServerFact.STREAM_PEER_REMOVED_BY_ID.isTrueFor(context.version());
    }

    /** A purge removes standbys and servers without JetStream, but never an ordinary member that works. */
    private void checkMemberIsInactive(Peer member) {
        ServerState server = stalePeers.findRunningServer(member).orElse(null);
        if (server != null
                && server.jetstream() != ServerState.JetStream.DISABLED
                && context.roleOf(server.name()) == Role.SERVER) {
            findings.refuse(Reason.UNDECLARED_SERVER, """
                Server `%s` is a running peer of the meta group, but is not in the topology.

                Add it to the topology, or stop it so that it can be removed.""", server.name());
        }
    }

    /** While declared servers are missing, the quorum may depend on a standby. */
    private void checkNoStandbyIsNeeded() {
        Set<ServerName> standIns = context.runningStandIns();
        List<ServerName> missing = context.declaredVoters().stream()
                .filter(voter -> !stalePeers.isMetaMember(voter.peerId())
                        || !context.isReachable(voter)
                        || standIns.contains(voter))
                .sorted()
                .toList();
        if (missing.isEmpty()) {
            return;
        }
        var warning = new FollowUpWarning.DeclaredServersMissing(missing);
        boolean standbyRuns = staleMembers.stream()
                        .anyMatch(member -> stalePeers.findRunningServer(member).isPresent())
                || missing.stream().anyMatch(standIns::contains);
        if (standbyRuns) {
            findings.refuse(Reason.UNFINISHED, """
                A standby server is still needed. %s

                Complete the failback first: `stretchc plan TOPOLOGY`. If replacements are already running,
                increase `generation` of the replaced servers by one instead.""", warning.problem());
        } else {
            findings.warn(warning);
        }
    }

    @Override
    protected PlanResult buildSteps() {
        steps.cluster()
                .addPreflightCheck(
                        finalHosts(),
                        formerServers.stream()
                                .filter(server -> !context.isRunning(server))
                                .toList());
        stalePeersByStream.forEach(this::replaceStalePeers);
        staleMembers.stream().filter(member -> member.name() == null).forEach(this::removeUnnamedMember);
        removeServers(formerServers);
        streamsRefilledByRemovals.forEach(stream -> steps.streams()
                .awaitReplicas(stream, stream.replicas(), List.of())
                .addWithReason(
                        "The removal of a stale peer gives its replica to another server of the stream's placement."));
        addWarnings();
        boolean hasStalePeers = !stalePeersByStream.isEmpty()
                || !staleMembers.isEmpty()
                || !stalePeers.idleServers().isEmpty();
        String strategy = "Stale peers are first replaced in their streams, then removed from the meta group, and"
                + " stopped if they are still running.";
        String nothingToDoReason =
                "The meta group, streams and consumers have no stale peers, and no undeclared server is" + " running.";
        // Misplaced leaders alone are no reason for a purge.
        return finishWithLeadersAndVerification(
                hasStalePeers ? LeaderScope.ALL : LeaderScope.INVOLVED_STREAMS, strategy, nothingToDoReason);
    }

    private void replaceStalePeers(StreamAssessment stream, List<Peer> peers) {
        List<String> detourTags = detours.get(stream);
        if (detourTags != null) {
            moves.moveAwayAndBack(
                    stream,
                    detourTags,
                    "The stream has an unnamed stale peer, which nats-server " + context.version()
                            + " cannot remove directly.");
            return;
        }
        List<Peer> addressable = peers.stream().filter(this::isAddressable).toList();
        String reason = "The stream has a stale peer. Another server of its placement takes over the replica"
                + " before any peer leaves the meta group.";
        moves.replacePeers(
                stream,
                addressable,
                List.of(),
                peers.size() - addressable.size(),
                "not needed: the stale peer no longer serves the stream",
                reason);
    }

    /** Removes a member by its id, and waits for the streams that could not remove it themselves. */
    private void removeUnnamedMember(Peer member) {
        steps.cluster()
                .removeUnnamedMember(member.id())
                .addWithReason("The peer is unreachable and not in the topology, but counts toward the quorum until it"
                        + " is removed. Peers are removed one at a time.");
        String reason = "nats-server " + context.version()
                + " replaces an unnamed stream peer only when it leaves the meta group. The new replica"
                + " must be current before the next peer is removed.";
        stalePeersByStream.forEach((stream, peers) -> {
            List<Peer> unaddressable =
                    peers.stream().filter(peer -> !isAddressable(peer)).toList();
            if (unaddressable.contains(member) && !detours.containsKey(stream)) {
                int deadPeersLeft = unaddressable.size() - 1 - unaddressable.indexOf(member);
                steps.streams().awaitPeerReplaced(stream, member, deadPeersLeft).addWithReason(reason);
            }
        });
    }

    /**
     * The connect URLs of a dead server were gone within 3 s (2.10.27). A configured route was dialled once a second
     * until a configuration without it was loaded (2.10.27, 2.15.1).
     */
    private void addWarnings() {
        warnAboutStreamsWithoutSurvivor(streamsWithoutSurvivor);
        findings.warn(new ServerWarning.StaleRoutesRemain(context.version(), context.filterReachable(finalHosts())));
    }
}
