package io.stretchc.recovery.plan.maintenance;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.WarningKind;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.ServerSteps.Readiness;
import io.stretchc.recovery.plan.builder.ServerSteps.Store;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.SiteSpread;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.context.TagLists;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
import io.stretchc.recovery.steps.ServerCondition.JetStreamEnabled;
import io.stretchc.recovery.steps.ShellWord;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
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
    protected void decide() {
        Optional<ServerModel> lostModel =
                context.model(lostServer).filter(model -> model.role() != Role.ARBITER && model.votes());
        if (lostModel.isEmpty()) {
            findings.refuse(Reason.UNKNOWN_SERVER, """
                    The topology has no server `%s` that takes part in JetStream.

                    Name one of %s.""", lostServer, context.declaredVoters());
            return;
        }
        if (context.isRunning(lostServer)) {
            findings.refuse(Reason.REPLACED_SERVER_RUNNING, """
                    `%s` answers, so it is not gone.

                    Stop it first if it is to be replaced; `stretchc status TOPOLOGY` shows its state.""", lostServer);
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
        List<String> withoutSurvivor = affectedStreamNames(StreamAssessment::hasNoSurvivor);
        if (!withoutSurvivor.isEmpty()) {
            findings.refuse(Reason.SURVIVORS_MISSING, """
                    No server that answers has a copy of %s: without `%s` they would be lost.

                    Start it once more if its store is left; or delete these streams, and restore them from a backup
                    when it is replaced.""", withoutSurvivor, lostServer);
        }
        List<String> withoutQuorum = affectedStreamNames(StreamAssessment::hasOnlyMinorityLeft);
        if (!withoutQuorum.isEmpty()) {
            findings.refuse(Reason.STREAM_WITHOUT_QUORUM, """
                    The majority of %s does not answer.

                    Start another of their servers first. If there is none, `stretchc plan --lost %s TOPOLOGY` gives them new
                    replicas, and says what may be lost.""", withoutQuorum, ShellWord.quote(lostServer.text()));
        }
        List<String> withOtherDeadPeer = affectedStreamNames(stream -> stream.hasQuorum() && hasOtherDeadPeer(stream));
        if (!withOtherDeadPeer.isEmpty()) {
            findings.refuse(Reason.OTHER_PEER_UNREACHABLE, """
                    Another server with a replica of %s does not answer, so it would not be whole with `%s` replaced.

                    Start that server first; or give these streams other servers first: `stretchc plan fallback TOPOLOGY`.""", withOtherDeadPeer, lostServer);
        }
    }

    private boolean hasOtherDeadPeer(StreamAssessment stream) {
        return stream.state().members().stream()
                .filter(peer -> !peer.is(lostServer))
                .anyMatch(peer -> peer.name() == null || !context.isReachable(peer.name()));
    }

    private List<String> affectedStreamNames(Predicate<StreamAssessment> filter) {
        return affectedStreams.stream()
                .filter(filter)
                .map(StreamAssessment::name)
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
                    The topology declares no replacement for `%s`.

                    Give its site `replacements: 1` or more, and compile; or name a running server with `--by`.""", lostServer);
        }
        return replacement;
    }

    private Optional<ServerModel> findRequestedOrRefuse(ServerName requested) {
        Optional<ServerModel> found = context.model(requested)
                .filter(model -> model.role() == Role.SERVER || model.role() == Role.REPLACEMENT)
                .filter(model -> model.votes() && !requested.equals(lostServer));
        if (found.isEmpty()) {
            findings.refuse(Reason.UNKNOWN_SERVER, """
                    The topology has no other server or replacement `%s`.

                    Name a running server, or a replacement that the topology declares.""", requested);
        } else if (found.get().role() == Role.SERVER
                && !context.reachableMembers().contains(requested)) {
            findings.refuse(Reason.NOT_READY_TO_REJOIN, """
                    `%s` does not answer as a member of the meta group.

                    Start it first, or name another.""", requested);
            return Optional.empty();
        }
        return found;
    }

    /**
     * Refuses if the new replica could go to an unreachable server or to no server, or leave the stream in fewer sites.
     */
    private void checkNewReplicaIsSafe(StreamAssessment stream, ServerName successor) {
        List<ServerName> stayingPeers = Lists.without(stream.peers(), List.of(lostServer));
        List<ServerName> deadCandidates =
                context.filterUnreachable(ServerModel.names(context.cluster().votersMatching(stream.tags()))).stream()
                        .filter(server -> !server.equals(lostServer) && !stayingPeers.contains(server))
                        .toList();
        if (!deadCandidates.isEmpty()) {
            findings.refuse(Reason.SURVIVORS_MISSING, """
                    The %s could be given a replica on %s, which does not answer either.

                    Start it first: for the meta leader, a server that was killed counts as alive for 150 s and more.""", stream.label(), deadCandidates);
            return;
        }
        var spread = new SiteSpread(context);
        List<ServerName> candidates = placements.candidates(stream.tags(), stayingPeers);
        int sitesBefore = spread.countSites(Lists.concat(stayingPeers, List.of(lostServer)));
        if (candidates.isEmpty() || spread.countSitesInWorstCase(stayingPeers, candidates, 1) < sitesBefore) {
            String problem = candidates.isEmpty()
                    ? Messages.quote(successor) + " cannot take a replica of it"
                    : "with " + Messages.quote(successor) + " its replicas could end up in fewer sites";
            findings.refuse(
                    Reason.TOO_FEW_SERVERS,
                    """
                    The %s is placed at %s, and %s.

                    Name a server of the site `%s` with `--by`, or let the server be replaced under a new name.""",
                    stream.label(),
                    stream.tags(),
                    problem,
                    context.failureScopeOf(lostServer));
        }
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
                .addWithReason("No replica is placed and no server is removed before all are current members.");
        String replaceReason = "Its replica on " + Messages.quote(lostServer)
                + " is gone. The others have all messages, and another server with its tags takes its place.";
        for (StreamAssessment stream : affectedStreams) {
            moves.replacePeers(
                    stream, List.of(lostServer), "not needed: the other replicas hold everything", replaceReason);
        }
        if (context.metaMembers().contains(lostServer)) {
            List<Condition> successorIsReady =
                    List.of(new JetStreamEnabled(List.of(successor.name())), new MetaCurrent(List.copyOf(members)));
            steps.cluster()
                    .removeDeadMember(lostServer, successorIsReady)
                    .addWithReason("No stream counts it any more. After the removal its name cannot come back for five"
                            + " minutes; up to 2.10.27 and 2.11.1, for as long as the members run.");
        }
        addWarnings(successor);
        String strategy = Messages.format("""
                    The meta group has a leader, `%s`: `%s` joins before `%s` is removed, and no quorum needs to be
                    forced.""", context.metaLeader(), successor.name(), lostServer);
        String nothingToDoReason = Messages.format("""
                    `%s` has the role of `%s`, which is a member neither of the meta group nor of any
                    stream.""", successor.name(), lostServer);
        return finishWithLeadersAndVerification(LeaderScope.INVOLVED_STREAMS, strategy, nothingToDoReason);
    }

    private void prepareSuccessor(Successor successor) {
        ServerModel model = successor.model();
        if (model.role() == Role.REPLACEMENT) {
            steps.servers()
                    .start(model, Store.EMPTY, Readiness.CURRENT_MEMBER)
                    .requires(new MetaLeaderElected())
                    .addWithReason(
                            "It has the tags of " + Messages.quote(lostServer)
                                    + ", starts empty under a name that was never removed, and joins the meta group by itself.");
        }
        List<String> currentTags = context.tagsOf(successor.name());
        List<String> missingTags = TagLists.missing(currentTags, successor.inheritedTags());
        if (!missingTags.isEmpty()) {
            List<String> tags = TagLists.union(TagLists.union(model.tags(), currentTags), successor.inheritedTags());
            steps.servers()
                    .retag(model, tags, "give it the tags of the topology again, when no stream needs them")
                    .addWithReason("It is given " + Messages.quoteAll(missingTags) + ", for the role of "
                            + Messages.quote(lostServer) + ". Its own tags stay, and none of its replicas moves.");
        }
    }

    private void addWarnings(Successor successor) {
        findings.warn(WarningKind.FORMER_SERVERS_MUST_STAY_DOWN, """
                    Never start `%s` again: its store is outdated, and a removed name is not admitted. Delete its store before its
                    host is used for another server.""", lostServer);
        if (successor.model().role() == Role.REPLACEMENT) {
            findings.warn(
                    WarningKind.TOPOLOGY_UPDATE_NEEDED,
                    "Afterwards, update the topology: increase `generation` of `%s` by one.",
                    lostServer);
            return;
        }
        List<String> tags = successor.inheritedTags();
        String tagAdvice =
                tags.isEmpty() ? "" : ", and give " + Messages.quote(successor.name()) + " " + Messages.quoteAll(tags);
        findings.warn(
                WarningKind.TOPOLOGY_UPDATE_NEEDED,
                "Afterwards, update the topology: take `%s` out%s.",
                lostServer,
                tagAdvice);
    }
}
