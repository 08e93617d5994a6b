package io.stretchc.recovery.plan.maintenance;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.OwnerCommands;
import io.stretchc.recovery.plan.builder.ServerSteps.Readiness;
import io.stretchc.recovery.plan.builder.ServerSteps.Store;
import io.stretchc.recovery.plan.builder.SiteSpreader;
import io.stretchc.recovery.plan.builder.UnreachableMembers;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.SiteSpread;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.plan.context.TagLists;
import io.stretchc.recovery.plan.warning.FollowUpWarning;
import io.stretchc.recovery.plan.warning.ServerWarning;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
import io.stretchc.recovery.steps.ServerCondition.JetStreamEnabled;
import io.stretchc.recovery.steps.ShellWord;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Plans how a successor takes over from one permanently lost server while the meta group has a leader. The successor is
 * a declared replacement, or a running server that gets the lost server's tags.
 *
 * <ol>
 *   <li>Check that the lost server is still unreachable.
 *   <li>Start or retag the successor, and wait until it is a current member.
 *   <li>Replace the lost server in each of its streams.
 *   <li>Remove it from the meta group. This comes last: on 2.10.27, streams kept a peer of unknown name if a server
 *       joined after the removal. Removing first is only for a lost quorum (2.15).
 *   <li>Move each new replica that nats-server has put into the wrong site.
 *   <li>Move the leaders of those streams to their preferred sites, and verify the cluster.
 * </ol>
 */
public final class ReplacePlanner extends AbstractScenarioPlanner {
    /** The server that takes over, and the tags of the lost server that it needs in addition to its own. */
    private record Successor(ServerModel model, List<String> inheritedTags) {
        ServerName name() {
            return model.name();
        }
    }

    private final ServerName lostServer;
    private final @Nullable ServerName requestedSuccessor;

    /** The streams that have the lost server as a peer, or may have because their peers are unknown. */
    private final List<StreamAssessment> affectedStreams;

    /** Set by {@link #decide} unless it refuses. */
    private @Nullable Successor chosenSuccessor;

    public ReplacePlanner(PlanningContext context, Scenario.Replace scenario) {
        super(context, scenario, context.hostTags());
        lostServer = scenario.server();
        requestedSuccessor = scenario.by();
        affectedStreams = context.streams(stream ->
                        stream.state().members().isEmpty() || stream.state().hasMember(lostServer))
                .toList();
    }

    @Override
    protected List<ServerName> serversExpectedToBeDown() {
        return List.of(lostServer);
    }

    @Override
    protected void decide() {
        Optional<ServerModel> lostModel =
                context.model(lostServer).filter(model -> model.role() != Role.ARBITER && model.votes());
        if (lostModel.isEmpty()) {
            findings.refuse(Reason.UNKNOWN_SERVER, """
                The topology has no JetStream server `%s`.

                Pass one of %s.""", lostServer, context.declaredVoters());
            return;
        }
        if (context.isRunning(lostServer)) {
            findings.refuse(Reason.REPLACED_SERVER_RUNNING, """
                Server `%s` is still up.

                Stop it, then run this command again.""", lostServer);
        }
        checkOtherPeersHoldTheStreams();
        Optional<ServerModel> candidate =
                requestedSuccessor == null ? findReplacementOrRefuse() : findRequestedOrRefuse(requestedSuccessor);
        if (candidate.isEmpty() || findings.hasRefusals()) {
            return;
        }
        ServerModel model = candidate.get();
        boolean startsWithRightTags = model.role() == Role.REPLACEMENT && !context.isReachable(model.name());
        List<String> inheritedTags = startsWithRightTags
                ? List.of()
                : lostModel.get().tags().stream()
                        .filter(context::isAssignableTag)
                        .toList();
        chosenSuccessor = new Successor(model, inheritedTags);
        placements.putHost(model.name(), Lists.concat(context.tagsOf(model.name()), inheritedTags));
        affectedStreams.forEach(stream -> checkNewReplicaIsSafe(stream, model.name()));
    }

    /**
     * Refuses if a stream would lose its only replica or what an unreachable majority acknowledged, or stay degraded.
     */
    private void checkOtherPeersHoldTheStreams() {
        List<String> withoutSurvivor = affectedStreamPaths(StreamAssessment::hasNoSurvivor);
        if (!withoutSurvivor.isEmpty()) {
            findings.refuse(Reason.SURVIVORS_MISSING, """
                %s would be lost with server `%s`. No reachable server has a replica.

                If its store still exists, start the server again. Otherwise, delete these streams and restore
                them from a backup after the replacement.""", withoutSurvivor, lostServer);
        }
        List<String> withoutQuorum = affectedStreamPaths(StreamAssessment::hasOnlyMinorityLeft);
        if (!withoutQuorum.isEmpty()) {
            findings.refuse(Reason.STREAM_WITHOUT_QUORUM, """
                %s [has|have] no quorum.

                Start another server of [this stream|these streams]. If that is impossible, run `stretchc plan
                --lost %s TOPOLOGY`, which shows the data at risk.""", withoutQuorum, ShellWord.quote(lostServer.text()));
        }
        List<String> withOtherDeadPeer = affectedStreamPaths(stream -> stream.hasQuorum() && hasOtherDeadPeer(stream));
        if (!withOtherDeadPeer.isEmpty()) {
            findings.refuse(Reason.OTHER_PEER_UNREACHABLE, """
                %s would stay under-replicated after `%s` is replaced. Another peer is also unreachable.

                Start that server, or move the replicas first: `stretchc plan TOPOLOGY`.""", withOtherDeadPeer, lostServer);
        }
    }

    private boolean hasOtherDeadPeer(StreamAssessment stream) {
        return stream.state().members().stream()
                .filter(peer -> !peer.is(lostServer))
                .anyMatch(peer -> peer.name() == null || !context.isReachable(peer.name()));
    }

    private List<String> affectedStreamPaths(Predicate<StreamAssessment> filter) {
        return affectedStreams.stream()
                .filter(filter)
                .map(StreamAssessment::path)
                .toList();
    }

    /** Finds the declared replacement that already runs, or else the first one that is not a member. */
    private Optional<ServerModel> findReplacementOrRefuse() {
        Optional<ServerModel> replacement = context.cluster().replacementsOf(lostServer.text()).stream()
                .filter(model -> !model.name().equals(lostServer))
                .filter(model -> context.isReachable(model.name())
                        || !context.metaMembers().contains(model.name()))
                .min(Comparator.comparing(model -> !context.isReachable(model.name())));
        if (replacement.isEmpty()) {
            findings.refuse(Reason.STANDBYS_MISSING, """
                No replacement is declared for server `%s`.

                Set `replacements: 1` or higher for its site and compile, or pass a running server with `--by`.""", lostServer);
        }
        return replacement;
    }

    private Optional<ServerModel> findRequestedOrRefuse(ServerName requested) {
        Optional<ServerModel> found = context.model(requested)
                .filter(model -> model.role() == Role.SERVER || model.role() == Role.REPLACEMENT)
                .filter(model -> model.votes() && !requested.equals(lostServer));
        if (found.isEmpty()) {
            findings.refuse(Reason.UNKNOWN_SERVER, """
                The topology has no other server or replacement named `%s`.

                Pass a running server or a declared replacement with `--by`.""", requested);
        } else if (found.get().role() == Role.SERVER
                && !context.reachableMembers().contains(requested)) {
            findings.refuse(Reason.NOT_READY_TO_REJOIN, """
                Server `%s` is not a running peer of the meta group.

                Start it, or pass another server with `--by`.""", requested);
            return Optional.empty();
        }
        return found;
    }

    /**
     * Refuses if the new replica could go to an unreachable server or to no server. Only a requested successor is refused
     * if the stream could end up in fewer sites: a replacement is in the right site, so a later move can correct that.
     */
    private void checkNewReplicaIsSafe(StreamAssessment stream, ServerName successor) {
        List<ServerName> stayingPeers = Lists.without(stream.peers(), List.of(lostServer));
        List<ServerName> deadCandidates = placements.forStream(stream).unreachableVotersMatching(stream.tags()).stream()
                .filter(server ->
                        !server.equals(lostServer) && !stayingPeers.contains(server) && context.isMetaMember(server))
                .toList();
        if (!deadCandidates.isEmpty()) {
            findings.refuse(Reason.SURVIVORS_MISSING, """
                A replica of stream `%s` could be assigned to %s, which [is|are] also unreachable. The meta
                leader takes up to four minutes to mark a crashed server offline.

                Start [it|them], then run this command again.""", stream.id(), deadCandidates);
            return;
        }
        List<ServerName> candidates = placements.forStream(stream).candidates(stream.tags(), stayingPeers);
        if (candidates.isEmpty() || (requestedSuccessor != null && mayLoseSite(stream))) {
            String problem = candidates.isEmpty()
                    ? Messages.quote(successor) + " cannot take a replica"
                    : "with " + Messages.quote(successor) + " its replicas could span fewer sites";
            findings.refuse(
                    Reason.TOO_FEW_SERVERS,
                    """
                Stream `%s` has the placement %s, and %s.

                Pass a server in site `%s` with `--by`, or omit `--by` to use a replacement.""",
                    stream.id(),
                    stream.tags(),
                    problem,
                    context.failureScopeOf(lostServer));
        }
    }

    /** nats-server chooses the new peer among all servers of the placement, without regard to sites. */
    private boolean mayLoseSite(StreamAssessment stream) {
        List<ServerName> stayingPeers = Lists.without(stream.peers(), List.of(lostServer));
        List<ServerName> candidates = placements.forStream(stream).candidates(stream.tags(), stayingPeers);
        return !new SiteSpread(context).keepsSites(stayingPeers, List.of(lostServer), candidates);
    }

    @Override
    protected PlanResult buildSteps() {
        Successor successor = Objects.requireNonNull(chosenSuccessor);
        steps.cluster().addPreflightCheck(context.survivors(), List.of(lostServer));
        prepareSuccessor(successor);
        var members = new TreeSet<>(context.reachableMembers());
        members.add(successor.name());
        steps.cluster()
                .awaitCurrentMembers(members)
                .addWithReason("All servers must be current peers before replicas move.");
        String replaceReason = "The replica on " + Messages.quote(lostServer)
                + " is lost. Another server with matching tags rebuilds it from the other replicas.";
        Map<Boolean, List<StreamAssessment>> byCredentials = affectedStreams.stream()
                .collect(Collectors.partitioningBy(stream -> context.hasCredentialsFor(stream.id())));
        for (StreamAssessment stream : byCredentials.getOrDefault(true, List.of())) {
            moves.replacePeers(
                    stream, List.of(lostServer), "not needed: the other replicas have all messages", replaceReason);
        }
        List<StreamAssessment> withoutCredentials = byCredentials.getOrDefault(false, List.of());
        if (context.metaMembers().contains(lostServer)) {
            List<Condition> successorIsReady =
                    List.of(new JetStreamEnabled(List.of(successor.name())), new MetaCurrent(List.copyOf(members)));
            steps.cluster()
                    .removeDeadMember(lostServer, successorIsReady)
                    .addWithReason(describeRemainingReplicas(withoutCredentials) + " Its name is then rejected for five"
                            + " minutes; up to 2.10.27 and 2.11.1, until the other servers have restarted.");
            withoutCredentials.forEach(stream -> steps.streams()
                    .awaitReplicas(stream, stream.replicas(), List.of(lostServer))
                    .addWithReason(replaceReason));
            restoreSpread(affectedStreams);
        } else {
            restoreSpread(byCredentials.getOrDefault(true, List.of()));
            withoutCredentials.forEach(
                    stream -> new OwnerCommands(context, stream).leaveStalePeers(findings, List.of(lostServer)));
        }
        addWarnings(successor);
        new UnreachableMembers(context, List.of(lostServer))
                .announce(steps.cluster(), findings, SuggestedCommands.plan());
        String strategy = Messages.format("""
                The meta group has a quorum. `%s` takes over the replicas before `%s` is removed.""", successor.name(), lostServer);
        String nothingToDoReason = Messages.format("""
                `%s` has already replaced `%s`, which is no longer a peer of the meta group or of any stream.""", successor.name(), lostServer);
        return finishWithLeadersAndVerification(LeaderScope.INVOLVED_STREAMS, strategy, nothingToDoReason);
    }

    private void restoreSpread(List<StreamAssessment> streams) {
        var spreader = new SiteSpreader(context, placements, moves, steps.projected());
        streams.stream().filter(this::mayLoseSite).forEach(stream -> spreader.spread(stream, Optional.empty()));
        spreader.addWarning(findings);
    }

    private static String describeRemainingReplicas(List<StreamAssessment> withoutCredentials) {
        return withoutCredentials.isEmpty()
                ? "No stream has a replica on this server any more."
                : "The removal also replaces this server in the streams of accounts without credentials.";
    }

    private void prepareSuccessor(Successor successor) {
        ServerModel model = successor.model();
        if (model.role() == Role.REPLACEMENT) {
            steps.servers()
                    .start(model, Store.EMPTY, Readiness.CURRENT_MEMBER)
                    .requires(new MetaLeaderElected())
                    .addWithReason("The replacement has the tags of " + Messages.quote(lostServer)
                            + ", and joins the meta group empty, under a new name.");
        }
        List<String> currentTags = context.tagsOf(successor.name());
        List<String> missingTags = TagLists.missing(currentTags, successor.inheritedTags());
        if (!missingTags.isEmpty()) {
            List<String> tags = TagLists.union(TagLists.union(model.tags(), currentTags), successor.inheritedTags());
            steps.servers()
                    .retag(model, tags, "restore the declared tags when no stream needs the others")
                    .addWithReason("The server gets " + Messages.quoteAll(missingTags) + " to take over from "
                            + Messages.quote(lostServer) + ". Its own tags and replicas do not change.");
        }
    }

    private void addWarnings(Successor successor) {
        context.streams(stream -> stream.isLeftUnrecovered(context) && stream.lacksPeerSinceRemoval(context))
                .forEach(stream -> new OwnerCommands(context, stream).leaveUntilServersJoin(findings));
        findings.warn(new ServerWarning.ReplacedServerMustStayDown(lostServer));
        if (successor.model().role() == Role.REPLACEMENT) {
            if (!context.topology().lifecycle().managesHosts()) {
                findings.warn(new FollowUpWarning.IncreaseGenerationAfterReplacement(lostServer));
            }
            return;
        }
        findings.warn(new FollowUpWarning.RemoveReplacedServerFromTopology(
                lostServer, successor.name(), successor.inheritedTags()));
    }
}
