package io.stretchc.recovery.plan.builder;

import static io.stretchc.recovery.steps.Trait.AWAITS_PERSISTENCE;
import static io.stretchc.recovery.steps.Trait.CHECKS_REACHABILITY;
import static io.stretchc.recovery.steps.Trait.CONFIGURES_SERVER;
import static io.stretchc.recovery.steps.Trait.DELETES_STREAM;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;
import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.cluster.status.checks.LoadFailures;
import io.stretchc.cluster.status.placement.SpreadUrgency;
import io.stretchc.compiler.compile.MoveMarker;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Strategy;
import io.stretchc.recovery.plan.builder.ServerSteps.Readiness;
import io.stretchc.recovery.plan.builder.ServerSteps.Store;
import io.stretchc.recovery.plan.context.AccountLimits;
import io.stretchc.recovery.plan.context.EnlargedGroups;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.limits.StepLimits;
import io.stretchc.recovery.plan.warning.AvailabilityWarning;
import io.stretchc.recovery.plan.warning.DataWarning;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.plan.warning.ServerWarning;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderAmong;
import io.stretchc.recovery.steps.RecordedValues;
import io.stretchc.recovery.steps.ServerCondition.JetStreamEnabled;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The base class of all scenario planners. An instance creates one plan, and only after the plan's preconditions have
 * passed. The contract for subclasses:
 *
 * <ol>
 *   <li>The constructor states the <i>final hosts</i>: the servers that can hold streams when the plan is done, with
 *       their tags at that time. {@link #placements} searches among them.
 *   <li>{@link #decide} chooses what happens to each server and stream, and reports every obstacle to {@link
 *       #findings} as a refusal. It adds no steps.
 *   <li>{@link #buildSteps} runs only if there is no refusal. It adds the steps in execution order through {@link
 *       #steps} and {@link #moves}. It returns the result of one of the {@code finish} methods, or {@link
 *       PlanResult.NothingToDo} before it has added a step. Refusals reported at this point are ignored.
 * </ol>
 *
 * <p>Both methods may report warnings and losses. Unless a scenario has a reason to differ, the steps come in this
 * order: preflight check, servers join, streams move, servers leave, leaders move, verification. Thus a stream's new
 * servers exist before it moves, no server leaves while a stream needs it, and nothing displaces a leader again.
 */
public abstract class AbstractScenarioPlanner {
    /** The leaders that are moved to their preferred sites at the end of a plan. */
    protected enum LeaderScope {
        /** The leaders of all healthy streams, and the meta leader. */
        ALL,
        /** Only the leaders of the streams that the plan changes or waits for. */
        INVOLVED_STREAMS
    }

    private static final int MAX_SUMMARIZED_SENTENCES = 5;

    protected final PlanningContext context;
    protected final PlacementSearch placements;
    protected final PlanFindings findings = new PlanFindings();
    protected final PlanBuilder steps;
    protected final StreamMoves moves;
    protected final AccountLimits limits;

    private final Scenario scenario;
    private final QuorumSpreader quorumSpreader;

    protected AbstractScenarioPlanner(
            PlanningContext context, Scenario scenario, SortedMap<ServerName, List<String>> finalHostTags) {
        this.context = context;
        this.scenario = scenario;
        placements = new PlacementSearch(context, finalHostTags);
        steps = new PlanBuilder(context);
        limits = new AccountLimits(context);
        moves = new StreamMoves(context, steps, placements, limits, findings);
        quorumSpreader = new QuorumSpreader(context, placements, steps, moves);
    }

    /** Runs the planner. Call it once. */
    public final PlanResult plan() {
        decide();
        return findings.hasRefusals() ? new PlanResult.Refused(findings.refusals()) : buildSteps();
    }

    /** Chooses what happens to servers and streams, and reports refusals. */
    protected void decide() {}

    /** Adds the steps in execution order and returns the result. */
    protected abstract PlanResult buildSteps();

    /** Returns the servers that this scenario expects to be unreachable, so that the plan does not warn about them. */
    protected List<ServerName> serversExpectedToBeDown() {
        return List.of();
    }

    /**
     * Returns the servers among which placements are searched. Some may have the tag {@code !jetstream}; {@link
     * PlacementSearch#candidates} has those that accept replicas.
     */
    protected final Set<ServerName> finalHosts() {
        return placements.hosts();
    }

    // Sequences of steps that several scenarios share

    /** Starts empty servers one at a time. Each new member raises the quorum, so it must be current before the next. */
    protected final void joinServers(List<ServerModel> servers, String reason) {
        if (servers.isEmpty()) {
            return;
        }

        var members = new ArrayList<>(context.reachableMembers());
        for (ServerModel server : servers) {
            steps.servers()
                    .start(server, Store.EMPTY, Readiness.CURRENT_MEMBER)
                    .requires(new JetStreamEnabled(List.copyOf(members)), new MetaCurrent(List.copyOf(members)))
                    .addWithReason(reason);
            members.add(server.name());
        }
    }

    /** Adds restarts, during which streams with two replicas have a third, because they need both to accept writes. */
    protected final void withThirdReplicas(Runnable addRestarts) {
        List<StreamAssessment> twoReplicaStreams = context.streams(
                        stream -> stream.replicas() == 2 && limits.tryReserveScaling(stream, 3))
                .toList();
        Set<StreamAssessment> scaled = Set.copyOf(twoReplicaStreams);
        List<StreamId> interrupted = context.streamIds(stream -> stream.replicas() == 2 && !scaled.contains(stream));
        if (!interrupted.isEmpty()) {
            findings.warn(new AvailabilityWarning.RestartInterruptsTwoReplicas(interrupted));
        }
        for (StreamAssessment stream : twoReplicaStreams) {
            moves.scale(
                    stream,
                    3,
                    "With two replicas, the stream rejects writes while either server restarts. It gets a"
                            + " temporary third replica.");
        }
        addRestarts.run();
        for (StreamAssessment stream : twoReplicaStreams) {
            if (placements.homeReplicas(stream) != 3) {
                moves.scale(stream, 2, "Restores the original number of replicas.");
            }
        }
    }

    /** Waits until each of these streams is fully replicated. */
    protected final void awaitStreams(Stream<StreamAssessment> streams, String reason) {
        streams.forEach(stream -> steps.streams().awaitReplication(stream).addWithReason(reason));
    }

    /** Waits for the streams that a server has missed while it was away. One with an unknown configuration is left out. */
    protected final void awaitStreamsAfterAbsence() {
        context.streams(StreamAssessment::hasNoSurvivor)
                .forEach(stream -> findings.addLoss(LossReport.forTemporaryOutage(stream)));
        awaitStreams(
                context.streams(stream -> stream.isBehind() && stream.replicas() > 0),
                "The returning replica catches up with the messages that it missed.");
    }

    /** Waits for the moves that began before the plan. A moving stream accepts no other change of its peers. */
    protected final void awaitMovesUnderWay() {
        awaitStreams(
                context.streams(stream -> stream.isMoveUnderWay(context)),
                "The stream is being moved. That move must end before the next change.");
    }

    /** Says which streams stay as a failover left them, so that the verification does not expect more of them. */
    protected final void leaveUnrecoveredStreamsToOwners() {
        leaveToOwners(stream ->
                stream.isLeftUnrecovered(context) || context.unloaded().isSuspected(stream.state()));
    }

    /** An undeclared stream that no server has, although all of them respond, must not block the work on others. */
    protected final void leaveLostStreamsToOwners() {
        if (context.unreachableOutsideSite().isEmpty()) {
            leaveToOwners(stream ->
                    stream.hasNoSurvivor() && context.declarationOf(stream).isEmpty());
        }
    }

    /** Only the verification shows whether a restart brings back a stream that a server may have failed to load. */
    protected final void leaveSuspectedStreamsToOwners() {
        leaveToOwners(stream -> context.unloaded().isSuspected(stream.state())
                && context.declarationOf(stream).isPresent());
    }

    private void leaveToOwners(Predicate<StreamAssessment> isLeft) {
        context.streams(isLeft)
                .forEach(stream -> findings.leaveToOwner(
                        stream.id(),
                        stream.hasQuorum() ? OwnerTask.State.UNDER_REPLICATED : OwnerTask.State.UNAVAILABLE,
                        explainOwnerTask(stream),
                        List.of()));
    }

    private String explainOwnerTask(StreamAssessment stream) {
        if (context.unloaded().isSuspected(stream.state())) {
            return "No server runs the stream. " + LoadFailures.IF_SUSPECTED;
        }
        return stream.hasNoSurvivor()
                ? "No replica survives. Delete the stream, then create it again or restore it from a backup."
                : "The stream lacks replicas since a failover. Changing it needs the account's credentials.";
    }

    protected final void removeServers(Collection<ServerName> servers) {
        removeServers(servers, server -> {});
    }

    /**
     * Removes servers from the meta group one at a time, and stops those that run. The meta leader first moves to a
     * server that stays.
     *
     * @param afterRemoval adds steps between the removal of a server and its stop
     */
    protected final void removeServers(Collection<ServerName> servers, Consumer<ServerName> afterRemoval) {
        List<ServerName> staying = List.copyOf(finalHosts());
        if (servers.stream().anyMatch(server -> context.isRunning(server) && context.isMetaMember(server))) {
            steps.cluster()
                    .moveMetaLeader(context.preferredLeaders(staying), "lead-meta-away")
                    .addWithReason("The meta leader must not be on a server that is being removed.");
        }
        List<Condition> othersAreHealthy =
                List.of(new MetaLeaderAmong(staying), new JetStreamEnabled(staying), new MetaCurrent(staying));
        for (ServerName server : servers) {
            boolean running = context.isRunning(server);
            if (context.isMetaMember(server)) {
                String reason = explainRemoval(server) + " Peers are removed one at a time.";
                if (running) {
                    steps.cluster()
                            .removeRunningMember(server, othersAreHealthy)
                            .addWithReason(reason + " The removal disables JetStream on this server.");
                } else {
                    steps.cluster().removeDeadMember(server, othersAreHealthy).addWithReason(reason);
                }
            }
            afterRemoval.accept(server);
            if (running) {
                steps.servers()
                        .stopPermanently(server, context.roleOf(server))
                        .addWithReason("The server is no longer a peer of the meta group.");
            }
        }
    }

    private String explainRemoval(ServerName server) {
        Role role = context.roleOf(server);
        if (role == Role.ARBITER || context.temporaryVoters().contains(server)) {
            return "Its vote was only needed while other servers were down.";
        }
        if (role == Role.STAND_IN) {
            return "This stand-in is no longer needed: the lost server has a replacement.";
        }
        return context.isRunning(server)
                ? "The server is not in the topology, and no stream needs it."
                : "The server is unreachable, and counts toward the quorum until it is removed.";
    }

    /**
     * Moves replicas out of each site that has the quorum of a stream, if its placement allows that. Call it after all
     * other changes of peers, and before leaders move. While declared servers stay away, only the streams that the plan
     * changes anyway are spread; the others wait for the failback. A plan with changes also takes along what would
     * otherwise need a plan right after it: new streams, and Raft groups that count a former peer.
     */
    protected final void spreadQuorums(LeaderScope scope) {
        boolean isComplete = finalHosts().containsAll(Lists.without(context.absentServers(), serversExpectedToBeDown()))
                && finalHosts().stream()
                        .noneMatch(host -> context.isRunningStandIn(host) && placements.isOutOfService(host));
        // A change is refused while a stream has no replica, so spreading alone must not call for one.
        boolean hasLostStream =
                context.streams(StreamAssessment::hasNoSurvivor).findAny().isPresent();
        boolean allStreams = scope == LeaderScope.ALL && isComplete && !hasLostStream;
        spreadQuorumsOf(stream ->
                steps.projected().isInvolved(stream) || (allStreams && spreadUrgencyOf(stream) == SpreadUrgency.DUE));
        if (allStreams && hasChanges()) {
            spreadQuorumsOf(stream -> spreadUrgencyOf(stream) == SpreadUrgency.WITH_OTHER_CHANGES);
        }
        if (scope == LeaderScope.ALL && hasChanges()) {
            dropFormerPeersByMoves(EnlargedGroups.findRepairable(context));
        }
    }

    private void spreadQuorumsOf(Predicate<StreamAssessment> isSelected) {
        quorumSpreader.spread(context.streams(isSelected)
                .filter(stream -> !findings.isLeftToOwner(stream.id()))
                .toList());
    }

    private SpreadUrgency spreadUrgencyOf(StreamAssessment stream) {
        return context.declarationOf(stream).isPresent()
                ? SpreadUrgency.DUE
                : SpreadUrgency.ofUndeclared(context.snapshot(), stream.state());
    }

    /**
     * Moves a replica of each of these streams with an enlarged Raft group that nothing else repairs. With credentials,
     * the verification of every plan does, and so does any change of the peers.
     */
    protected final void dropFormerPeersByMoves(List<StreamAssessment> streams) {
        for (StreamAssessment stream : streams) {
            if (context.hasCredentialsFor(stream.id())
                    || steps.projected().hasPeerChanges(stream)
                    || !finalHosts().containsAll(stream.peers())) {
                continue;
            }
            EnlargedGroups.findMove(context, stream, this::keepsItsTags).ifPresent(move -> {
                moves.moveReplica(
                        stream,
                        move,
                        "A Raft group of the stream counts a former peer. Without the account's credentials, only a"
                                + " move drops that peer.");
                steps.projected().recordSitesKept(stream);
            });
        }
    }

    private boolean keepsItsTags(ServerName server) {
        return finalHosts().contains(server)
                && Set.copyOf(placements.tagsOf(server))
                        .equals(Set.copyOf(context.hostTags().getOrDefault(server, List.of())));
    }

    private boolean hasChanges() {
        return !steps.sequence().steps().stream().allMatch(this::isAlreadySatisfied);
    }

    /** Does what {@link #spreadQuorums} does for a stream that an earlier step creates with these tags. */
    protected final void spreadQuorum(StreamSpec created, List<String> tags) {
        quorumSpreader.spreadNew(created, tags);
    }

    /** Moves the leader of a stream that the plan creates with these tags to its preferred site. Any peer may lead it. */
    protected final void moveLeaderToPreferredSite(StreamSpec created, List<String> tags) {
        List<ServerName> possiblePeers = placements.forStream(created).candidates(tags);
        moveLeaderIfPossible(
                StreamId.of(created),
                placements.inPreferredSite(created, possiblePeers),
                possiblePeers,
                created.replicas());
    }

    /** Moves the leader of a stream to its preferred site, if it has one and the leader may be elsewhere by then. */
    protected final void moveLeaderToPreferredSite(StreamAssessment stream) {
        ProjectedState projected = steps.projected();
        boolean peersChange = projected.hasPeerChanges(stream)
                || stream.peers().size() < stream.replicas()
                || !finalHosts().containsAll(stream.peers());
        List<ServerName> possiblePeers = peersChange ? possiblePeersAfterChanges(stream) : stream.peers();
        List<ServerName> preferred = placements.inPreferredSite(stream.state(), possiblePeers);
        ServerName leader = stream.leader();
        if (leader != null && preferred.contains(leader) && !projected.mayHaveNewLeader(stream)) {
            return;
        }
        if (context.hasCredentialsFor(stream.id())) {
            moveLeaderIfPossible(stream.id(), preferred, possiblePeers, projected.replicas(stream));
        } else if (!preferred.isEmpty()
                && preferred.size() < possiblePeers.size()
                && context.declarationOf(stream).isPresent()) {
            findings.leaveToOwner(
                    stream.id(),
                    OwnerTask.State.MISPLACED,
                    "Moving a leader needs the account's credentials. Repeat the command until the leader"
                            + " is in its preferred site.",
                    List.of(new OwnerCommands(context, stream).stepDown()));
        }
    }

    /** New replicas go to servers with the stream's tags. One on another server stays until the placement changes. */
    private List<ServerName> possiblePeersAfterChanges(StreamAssessment stream) {
        ProjectedState projected = steps.projected();
        List<String> tags = projected.effectiveTags(stream);
        if (projected.hasNewPlacement(stream)) {
            return placements.forStream(stream).candidates(tags);
        }
        List<ServerName> stayingPeers =
                placements.filterHosts(Lists.without(stream.peers(), projected.removedPeers(stream)));
        return Lists.concat(
                placements.forStream(stream).candidates(tags),
                placements.forStream(stream).peersOutside(stayingPeers, tags));
    }

    /** The step is needed only if a peer may be outside the preferred site, and safe only if one must be inside it. */
    private void moveLeaderIfPossible(
            StreamId stream, List<ServerName> preferred, List<ServerName> possiblePeers, int replicas) {
        int outsidePreferredSite = possiblePeers.size() - preferred.size();
        boolean hasPreferredPeerInAnyCase = Math.min(replicas, possiblePeers.size()) > outsidePreferredSite
                || quorumSpreader.ensuresReplicaNear(stream, preferred);
        if (outsidePreferredSite > 0 && hasPreferredPeerInAnyCase) {
            steps.streams()
                    .moveLeader(stream, preferred)
                    .addWithReason("The topology sets this site as the preferred one for the stream's leader.");
        }
    }

    // Ending a plan. Each finish method calls the next one.

    /** Adds the usual last steps (spreading, stream leaders, the meta leader, verification) and calls {@link #finishIfNeeded}. */
    protected final PlanResult finishWithLeadersAndVerification(
            LeaderScope scope, String strategy, String nothingToDoReason) {
        ProjectedState projected = steps.projected();
        boolean allLeaders = scope == LeaderScope.ALL;
        spreadQuorums(scope);
        boolean causesNoElection = causesNoElection();
        if (allLeaders) {
            awaitStreams(
                    context.streams(stream -> !projected.isInvolved(stream)
                            && stream.hasStuckConsumer(context)
                            && context.hasCredentialsFor(stream.id())),
                    "A consumer of this stream is under-replicated, has a peer that the stream has left, or has a quorum but no leader.");
            new PlanAccounts(context, findings).leaveMisplacedStreams(placements);
        }
        for (StreamAssessment stream : context.streams()) {
            boolean inScope = projected.isInvolved(stream) || (allLeaders && !stream.isDegraded());
            if (inScope && !stream.hasNoSurvivor()) {
                moveLeaderToPreferredSite(stream);
            }
        }
        List<ServerName> preferred = placements.preferredMetaLeaders();
        ServerName metaLeader = context.metaLeader();
        boolean staysInPreferredSite = causesNoElection && metaLeader != null && preferred.contains(metaLeader);
        // A meta group that is shared with connected clusters has no preferred site.
        if (allLeaders
                && !staysInPreferredSite
                && preferred.size() < finalHosts().size()
                && !context.sharesMetaGroup()) {
            steps.cluster()
                    .moveMetaLeader(preferred, "lead-meta")
                    .addWithReason(
                            "The meta leader belongs in the preferred site. It moves last, because earlier steps can"
                                    + " trigger elections.");
        }
        awaitPersistenceOfClusterChanges();
        steps.cluster().verify(null).addWithReason("Runs the checks of `stretchc verify`.");
        return finishIfNeeded(strategy, nothingToDoReason);
    }

    /**
     * A move to another cluster replaces all replicas of a stream, with servers that are likely to fail together. The plan
     * may replace an interrupted one, whose moves show by their {@link MoveMarker} or by a former peer.
     */
    private void awaitPersistenceOfClusterChanges() {
        context.streams(stream -> !context.hasCredentialsFor(stream.id())
                        && MoveMarker.isIn(stream.state().config().json())
                        && endsWithMoveMarker(stream))
                .forEach(stream -> findings.leaveToOwner(
                        stream.id(),
                        OwnerTask.State.MISPLACED,
                        "Its move from another cluster may not be persisted. To wait for that and remove its marker,"
                                + " create a new plan with the account's credentials.",
                        List.of()));
        List<StreamAssessment> marked = context.streams(
                        stream -> context.hasCredentialsFor(stream.id()) && endsWithMoveMarker(stream))
                .toList();
        boolean hasMoves = !marked.isEmpty()
                || context.streams().stream()
                        .anyMatch(stream -> steps.projected().hasChangedCluster(stream) || isBetweenClusters(stream));
        if (hasMoves && !ServerFact.REPLAY_KEEPS_NEW_REPLICAS.isTrueFor(context.version())) {
            steps.cluster()
                    .awaitMetaSnapshot(finalHosts().stream().sorted().toList())
                    .addWithReason(
                            "Until its next Raft snapshot of the meta group, a server that crashes deletes the replicas"
                                    + " that it has just received, also in an interrupted plan.");
        }
        marked.stream().map(StreamAssessment::id).forEach(steps.streams()::addMarkerRemoval);
    }

    /** A stream that the plan deletes, or leaves without a leader, cannot be updated. */
    private boolean endsWithMoveMarker(StreamAssessment stream) {
        if (steps.projected().hasChangedCluster(stream) && MoveMarker.isUsedOn(context.version())) {
            return true;
        }
        return MoveMarker.isIn(stream.state().config().json())
                && !stream.hasNoSurvivor()
                && (stream.leader() != null || steps.projected().isInvolved(stream))
                && steps.sequence().steps().stream()
                        .map(Step::action)
                        .noneMatch(action ->
                                action.is(DELETES_STREAM) && stream.id().equals(action.stream()));
    }

    private boolean isBetweenClusters(StreamAssessment stream) {
        return context.filterReachable(stream.peers()).stream().anyMatch(peer -> !stream.isInCluster(peer, context));
    }

    /** Returns whether the steps so far only edit streams and consumers, or reload servers. The meta leader then stays. */
    private boolean causesNoElection() {
        List<Step> changes = steps.sequence().steps().stream()
                .filter(step -> !step.action().is(CHECKS_REACHABILITY))
                .toList();
        return !changes.isEmpty()
                && changes.stream()
                        .allMatch(step -> RecordedValues.isEdit(step)
                                || step.action().consumerAction().isPresent()
                                || onlyReloads(step.action()));
    }

    private static boolean onlyReloads(Action action) {
        return action.is(CONFIGURES_SERVER) && action.restartedServer() == null;
    }

    /**
     * Returns that there is nothing to do if the snapshot already satisfies all steps. Otherwise adds the common
     * warnings and calls {@link #finish}.
     *
     * @param strategy the plan's approach, in sentences for the operator
     */
    protected final PlanResult finishIfNeeded(String strategy, String nothingToDoReason) {
        List<Step> allSteps = steps.sequence().steps();
        if (!hasChanges()) {
            return new PlanResult.NothingToDo(appendWarnings(
                    nothingToDoReason,
                    quorumSpreader.describeUnspread().stream().toList()));
        }
        List<ServerName> started = allSteps.stream()
                .flatMap(step -> Stream.ofNullable(step.action().startedServer()))
                .toList();
        new CommonWarnings(context, findings).addAll(Lists.concat(serversExpectedToBeDown(), started));
        return finish(new Strategy(null, strategy));
    }

    /**
     * Assembles the plan from the steps so far. A planner that calls this directly also calls {@link
     * #addCommonWarnings}.
     */
    protected final PlanResult finish(Strategy strategy) {
        steps.sequence().steps().stream()
                .flatMap(step -> step.before().stream())
                .flatMap(condition -> condition.describeAssumption().stream())
                .distinct()
                .forEach(text -> findings.warn(new ServerWarning.UnverifiedPrecondition(text)));
        quorumSpreader.describeUnspread().ifPresent(findings::warn);
        StepLimits.findWarnings(context, scenario, steps.sequence().steps()).forEach(findings::warn);
        return new PlanAssembler(context, scenario, steps, findings).assemble(strategy);
    }

    /** Only waits, checks, starts and leader moves can be redundant. Any other step changes something. */
    private boolean isAlreadySatisfied(Step step) {
        Action action = step.action();
        // A server that does not report its meta log seems to have persisted it, until the wait begins.
        boolean mayBeRedundant = (action.is(WAITS) && !action.is(AWAITS_PERSISTENCE))
                || action.is(MOVES_LEADER)
                || action.is(CHECKS_REACHABILITY)
                || action.startedServer() != null
                || step.after().isEmpty();
        return mayBeRedundant && step.after().stream().allMatch(condition -> condition.holds(context.snapshot()));
    }

    // Warnings

    /** Adds the warnings that apply to any plan, such as those about gaps in the snapshot. */
    protected final void addCommonWarnings() {
        new CommonWarnings(context, findings).addAll(List.of());
    }

    /** Warns that the plan leaves these streams alone because no reachable server has a replica. */
    protected final void warnAboutStreamsWithoutSurvivor(List<StreamId> streams) {
        if (!streams.isEmpty()) {
            findings.warn(new DataWarning.StreamsNotRecovered(List.copyOf(streams)));
        }
    }

    /** Joins the first few of many similar sentences, and counts the rest. */
    protected static String summarize(List<? extends PlanWarning> warnings) {
        String shown = warnings.stream()
                .limit(MAX_SUMMARIZED_SENTENCES)
                .map(PlanWarning::text)
                .collect(Collectors.joining(" "));
        int omitted = warnings.size() - MAX_SUMMARIZED_SENTENCES;
        return omitted > 0 ? shown + " Not shown: " + omitted + " more." : shown;
    }

    /** Returns a sentence followed by the texts of the warnings, for a result that has no plan to store them. */
    protected static String appendWarnings(String sentence, List<PlanWarning> warnings) {
        return warnings.stream().map(warning -> " " + warning.text()).collect(Collectors.joining("", sentence, ""));
    }
}
