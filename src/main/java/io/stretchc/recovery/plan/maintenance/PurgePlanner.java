package io.stretchc.recovery.plan.maintenance;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.WarningKind;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.steps.Peer;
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
    private final List<String> streamsWithoutSurvivor = new ArrayList<>();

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
        int candidates = placements.candidates(stream.tags()).size();
        if (stream.hasNoSurvivor()) {
            streamsWithoutSurvivor.add(stream.name());
            findings.addLoss(LossReport.forPermanentLoss(stream));
        } else if (stream.hasOnlyMinorityLeft() || stream.leader() == null) {
            refuseForStream(stream, Reason.UNFINISHED, """
                    and has no majority without it.

                    Start the servers that hold it. If they are gone for good, name them: `stretchc plan --lost
                    SERVER,SERVER TOPOLOGY`.""");
        } else if (peers.stream().map(Peer::name).toList().containsAll(stream.holders())) {
            refuseForStream(stream, Reason.SURVIVORS_MISSING, """
                    and no other server that answers has a copy of it.

                    Make %s a member again: `stretchc plan readmit --keep-stores TOPOLOGY`; or back the stream up and delete it
                    first.""", stream.holders());
        } else if (candidates < stream.replicas()) {
            refuseForStream(stream, Reason.TOO_FEW_SERVERS, """
                    and no other server of its placement can take the place: it needs %s, and there are %s (503/10075).

                    Give it servers, or another placement: `stretchc plan fallback TOPOLOGY`.""", stream.replicas(), candidates);
        } else if (canBeChosenAgain(peers)) {
            refuseForStream(stream, Reason.DEAD_PEER_COUNTS_AS_ALIVE, """
                    and the meta leader still counts one of them that does not answer as alive, as it does for 150 s to 240 s after a
                    kill: when another one leaves, it could be given the replica again.

                    Plan again in four minutes.""");
        } else {
            stalePeersByStream.put(stream, peers);
            if (peers.stream().anyMatch(peer -> !isAddressable(peer) && !stalePeers.isMetaMember(peer.id()))) {
                decideDetour(stream);
            }
        }
    }

    private void decideDetour(StreamAssessment stream) {
        Optional<List<String>> detourTags = placements.findDetourTags(stream.tags(), stream.replicas());
        if (detourTags.isPresent()) {
            detours.put(stream, detourTags.get());
        } else {
            refuseForStream(stream, Reason.TOO_FEW_SERVERS, """
                    whose name is unknown. nats-server %s cannot remove a peer from a stream by its id, and there is no
                    other placement from which the stream could come back.

                    Declare a placement with at least %s servers.""", context.version(), stream.replicas());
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
        findings.refuse(reason, "The %s counts %s, %s", stream.label(), peers, Messages.format(template, values));
    }

    /** If several dead peers leave in turn, one that is not yet marked as offline can be chosen to replace the next. */
    private boolean canBeChosenAgain(List<Peer> peers) {
        List<String> peerIds = peers.stream().map(Peer::id).toList();
        return peers.size() > 1
                && context.snapshot().meta().members().stream()
                        .filter(member -> member.name() == null || !context.isReachable(member.name()))
                        .anyMatch(member -> !member.now().offline() && peerIds.contains(member.peer()));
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
                    `%s` is a member of the meta group and answers, but the topology does not declare it.

                    Add it to the topology, or stop it: a plan removes it when it does not answer.""", server.name());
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
        String problem = Messages.format("""
                    %s [is|are] missing as a member: no answer, not in the meta group, or a stand-in in its place.""", missing);
        boolean standbyRuns = staleMembers.stream()
                        .anyMatch(member -> stalePeers.findRunningServer(member).isPresent())
                || missing.stream().anyMatch(standIns::contains);
        if (standbyRuns) {
            findings.refuse(Reason.UNFINISHED, """
                    %s The reserve that stands in for it is still needed.

                    Bring it back: `stretchc plan restore TOPOLOGY`, `readmit` or `return`. Or update the topology to the
                    servers that run: increase `generation` of the servers that were replaced by one.""", problem);
        } else {
            findings.warn(
                    WarningKind.DECLARED_SERVERS_MISSING,
                    "%s The topology declares it: `stretchc plan readmit` makes a removed server a member again.",
                    problem);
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
        addWarnings();
        boolean hasStalePeers = !stalePeersByStream.isEmpty()
                || !staleMembers.isEmpty()
                || !stalePeers.idleServers().isEmpty();
        String strategy =
                "First streams replace former servers, then the meta group removes them, then those that still run are"
                        + " stopped.";
        String nothingToDoReason =
                "The members of the meta group are those of the topology, no stream and no consumer counts another"
                        + " server, and no other server runs.";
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
                    "It counts a peer with an unknown name, and nats-server " + context.version()
                            + " cannot remove a peer from a stream by its id.");
            return;
        }
        List<Peer> addressable = peers.stream().filter(this::isAddressable).toList();
        String reason = "It counts a server that no longer holds it. Another server of its placement takes the place;"
                + " no server leaves the meta group before that server has its copy.";
        moves.replacePeers(
                stream,
                addressable,
                List.of(),
                peers.size() - addressable.size(),
                "nothing to undo: the peer no longer holds the stream",
                reason);
    }

    /** Removes a member by its id, and waits for the streams that could not remove it themselves. */
    private void removeUnnamedMember(Peer member) {
        steps.cluster()
                .removeUnnamedMember(member.id())
                .addWithReason(
                        "The topology does not declare it, and it does not answer. It counts for the quorum until it"
                                + " is removed. Members are removed one at a time, and each removal is confirmed in the"
                                + " leader's list.");
        String reason = "nats-server " + context.version()
                + " cannot remove a peer from a stream by its id. The removal from the meta group gives"
                + " the stream another server; no other member is removed before that server has its copy.";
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
        String remainingServers = Messages.quoteAll(context.filterReachable(finalHosts()));
        String howToCheck = ServerFact.CONFIG_DIGEST.isTrueFor(context.version())
                ? "IV108 of `stretchc verify` names those of " + remainingServers + " that run another configuration."
                : "nats-server " + context.version() + " does not report its configuration: look at the files of "
                        + remainingServers + ".";
        findings.warn(WarningKind.STALE_ROUTES_REMAIN, """
                    What servers learned about former servers by gossip, such as connect URLs, disappears within seconds. A route in a
                    configuration does not: a server that has one keeps dialling it, and logs that it fails, until the server is reloaded
                    with the output of `stretchc compile`. %s""", howToCheck);
        findings.warn(WarningKind.HARMLESS_TRACES_REMAIN, """
                    The members remember a removed name, and its id stays in their logs until those are compacted; neither has any effect.
                    Snapshots and journals of stretchc mention former servers as long as you keep them, but no command reads them unless
                    you name them.""");
    }
}
