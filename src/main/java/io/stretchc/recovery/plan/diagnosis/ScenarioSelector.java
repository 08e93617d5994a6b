package io.stretchc.recovery.plan.diagnosis;

import io.stretchc.cluster.status.ServerPhrase;
import io.stretchc.cluster.status.membership.OfflineClusters;
import io.stretchc.cluster.status.membership.ReplacementResolver;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Recommendation;
import io.stretchc.recovery.plan.Recommendation.LossQuestion;
import io.stretchc.recovery.plan.Recommendation.Proposal;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StoppedReplicas;
import io.stretchc.recovery.plan.context.StrandedServer;
import io.stretchc.recovery.plan.hosts.HostWording;
import io.stretchc.recovery.repair.PlannedRepair;
import io.stretchc.recovery.repair.PlannedRepair.Urgency;
import io.stretchc.recovery.repair.defects.Defects;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Selects the scenario that a cluster needs next, and so the order of the stages of a plan, from a {@link ClusterDiagnosis} and an ordered decision table. The
 * most urgent rules come first: quorum, then replicas, then servers that return, then changes.
 *
 * <p>The first row whose condition holds and whose action gives an answer decides. An action marked "try" answers only
 * if the planner creates a plan; if it refuses or has nothing to do, the next row applies. An unsafe plan is not a
 * refusal: the planner passed to the constructor throws, and the selection ends.
 *
 * <pre>
 * Rule                 Condition                                   Action
 * -------------------  ------------------------------------------  ----------------------------------------------
 * STANDALONE_SERVER    a lone server is to join a cluster          the refusal of that change, if there is one
 * CHANGE_HALF_APPLIED  one peer is down or cut off, and its host   try converge, if that restarts the peer with
 *                      is not known to be unreachable              another configuration
 * UNMET_PRECONDITION   something rules out every plan              refuse
 * STALE_STREAM_LEADER  a replica is ahead of its leader            refill
 * REPLACEMENT_RUNS     the replacement of a dead peer runs         replace
 * CLUSTER_OFFLINE      only whole clusters are down, and there is  try the repair, change or upgrade without them;
 *                      a meta leader                               else return, if they were evidently lost
 * SERVER_UNREACHABLE   peers are down, but no site or meta leader  try fallback
 * PEERS_UNREACHABLE    peers are down                              ask: lost (replace, recover), or not (bridge,
 *                                                                  return)?
 * NO_SHARED_QUORUM     connected clusters are down                 refuse
 * NO_META_LEADER       no meta leader, although peers are up       refuse
 * STREAM_LACKS_PEERS   a stream has fewer peers than replicas      try fallback
 * SERVER_JUST_STARTED  a non-peer started in the last minute       refuse
 * RECOVERY_UNFINISHED  servers were removed; streams lack quorum   try recover
 * REPLICA_DAMAGED      replicas differ, or one has stopped         try refill
 * LOST_HOSTS_          servers were removed, and their hosts are   the rest of the failover, else converge or
 *   UNREACHABLE        known to be unreachable                     upgrade without these servers
 * EDIT_COMES_FIRST     servers are absent, or an upgrade is        the part of the change without which a server
 *                      pending                                     that starts would not work, if there is one
 * SERVERS_REMOVED      servers were removed                        restore or readmit
 * TEMPORARY_FAILOVER   an arbiter runs, or the quorum is lowered   try return
 * TOPOLOGY_DIFFERS     always                                      try converge
 * STALE_PEERS          the change is possible                      try purge
 * SERVERS_ABSENT       servers are absent; NO_PLAN would refuse    try restore or readmit
 * MISPLACED            the change is possible, and not blocked by  try home
 *                      placement, storage or versions
 * VERSIONS_DIFFER      the change is possible; upgrade pending     try upgrade
 * FORMER_PEERS         a Raft group counts a former peer, which    try refill
 *                      every other plan would have dropped
 * NO_PLAN              always                                      the result of the upgrade, else of converge
 * </pre>
 */
public final class ScenarioSelector {

    private static final String TOPOLOGY_DIFFERS = "The cluster differs from the topology.";
    private static final Scenario FALLBACK = new Scenario.Fallback(List.of(), /* undo= */ false);

    /** Plans and verifies the change from the running configuration to the topology, without the lost servers that it is given. */
    @FunctionalInterface
    public interface ChangePlanning {
        PlanResult plan(List<ServerName> lost);

        /** Plans only the part without which a server that starts could not join the others, or not serve its streams. */
        default PlanResult planPrerequisites(List<ServerName> lost) {
            return new PlanResult.NothingToDo("");
        }
    }

    private record Row(DecisionRule rule, BooleanSupplier condition, Supplier<Optional<Recommendation>> action) {}

    private final PlanInput input;
    private final BiFunction<PlanInput, Scenario, PlanResult> planner;
    private final ChangePlanning changePlanner;
    private final Set<String> unreachableHosts;
    private final PlanningContext context;
    private final ClusterDiagnosis diagnosis;

    private final List<Decision.Attempt> attempts = new ArrayList<>();
    private final Map<Scenario, PlanResult> results = new HashMap<>();
    private final Map<List<ServerName>, PlanResult> changesByLostServers = new HashMap<>();

    /**
     * Creates a selector for one snapshot.
     *
     * @param planner plans and verifies a scenario
     * @param changePlanner is called only if no more urgent rule answers
     * @param unreachableHosts the hosts that a driver could not inspect
     */
    public ScenarioSelector(
            PlanInput input,
            BiFunction<PlanInput, Scenario, PlanResult> planner,
            ChangePlanning changePlanner,
            Set<String> unreachableHosts) {
        this.unreachableHosts = unreachableHosts;
        this.input = input;
        this.planner = planner;
        this.changePlanner = changePlanner;
        this.context = new PlanningContext(input.withRunningReplacements(), null);
        this.diagnosis = new ClusterDiagnosis(context);
    }

    private List<Row> decisionTable() {
        return List.of(
                new Row(DecisionRule.STANDALONE_SERVER, diagnosis::isStandaloneServer, this::refusalOfChange),
                new Row(
                        DecisionRule.CHANGE_HALF_APPLIED,
                        () -> findStrandedServer().isPresent(),
                        this::tryRestartingStranded),
                new Row(
                        DecisionRule.UNMET_PRECONDITION,
                        () -> !diagnosis.unmetPreconditions().isEmpty(),
                        () -> Optional.of(new PlanResult.Refused(diagnosis.unmetPreconditions()))),
                new Row(
                        DecisionRule.STALE_STREAM_LEADER,
                        () -> needsRepair(Urgency.IMMEDIATE),
                        () -> plannedRepair().map(repair -> propose(repair.cause(), new Scenario.Refill()))),
                new Row(
                        DecisionRule.REPLACEMENT_RUNS,
                        () -> !diagnosis.replacedPeers().isEmpty(),
                        () -> Optional.of(finishReplacement())),
                new Row(DecisionRule.CLUSTER_OFFLINE, this::areOnlyClustersOffline, this::tryWithoutOfflineClusters),
                new Row(DecisionRule.SERVER_UNREACHABLE, this::areOnlySingleServersDown, this::tryMovingReplicasAway),
                new Row(
                        DecisionRule.PEERS_UNREACHABLE,
                        () -> !diagnosis.unreachablePeers().isEmpty(),
                        () -> Optional.of(askWhetherLost())),
                new Row(DecisionRule.NO_SHARED_QUORUM, diagnosis::lacksSharedQuorum, () -> refuse(noSharedQuorum())),
                new Row(DecisionRule.NO_META_LEADER, diagnosis::lacksMetaLeader, () -> refuse(noMetaLeader())),
                new Row(
                        DecisionRule.STREAM_LACKS_PEERS,
                        () -> !diagnosis.streamsLackingPeers().isEmpty(),
                        this::tryAddingPeers),
                new Row(
                        DecisionRule.SERVER_JUST_STARTED,
                        () -> !diagnosis.justStartedServers().isEmpty(),
                        () -> refuse(justStarted())),
                new Row(
                        DecisionRule.RECOVERY_UNFINISHED,
                        this::isRecoveryUnfinished,
                        () -> tryFinishingRecovery(diagnosis.removedServers())),
                new Row(DecisionRule.REPLICA_DAMAGED, () -> needsRepair(Urgency.BEFORE_CHANGES), this::tryRepair),
                new Row(
                        DecisionRule.LOST_HOSTS_UNREACHABLE,
                        this::mustStayFailedOver,
                        () -> Optional.of(stayFailedOver())),
                new Row(DecisionRule.EDIT_COMES_FIRST, this::willServersStart, this::tryPrerequisites),
                new Row(
                        DecisionRule.SERVERS_REMOVED,
                        () -> !diagnosis.removedServers().isEmpty(),
                        () -> Optional.of(proposeRestoreOrReadmit(findServersThatCanReturn()))),
                new Row(
                        DecisionRule.TEMPORARY_FAILOVER,
                        diagnosis::isTemporaryFailoverActive,
                        this::tryEndingTemporaryFailover),
                new Row(DecisionRule.TOPOLOGY_DIFFERS, () -> true, this::tryChange),
                new Row(
                        DecisionRule.STALE_PEERS,
                        this::isChangePossible,
                        () -> tryPlan(TOPOLOGY_DIFFERS, new Scenario.Purge())),
                new Row(
                        DecisionRule.SERVERS_ABSENT,
                        this::mayAbsentServersBeRemoved,
                        () -> tryFailback(diagnosis.absentServers())),
                new Row(
                        DecisionRule.MISPLACED,
                        this::mayRebalance,
                        () -> tryPlan(TOPOLOGY_DIFFERS, new Scenario.Home())),
                new Row(DecisionRule.VERSIONS_DIFFER, this::isUpgradeNext, () -> onlyIfPlanned(upgrade())),
                new Row(DecisionRule.FORMER_PEERS, () -> needsRepair(Urgency.WHEN_IDLE), this::tryRepair),
                new Row(DecisionRule.NO_PLAN, () -> true, () -> Optional.of(resultWithoutPlan())));
    }

    /** Applies the decision table. */
    public Decision decide() {
        for (Row row : decisionTable()) {
            if (row.condition().getAsBoolean()) {
                Optional<Recommendation> answer = row.action().get();
                if (answer.isPresent()) {
                    return new Decision(
                            row.rule(),
                            diagnosis.findings(),
                            List.copyOf(attempts),
                            orHaltedStreams(orRefusedRepair(answer.get())));
                }
            }
        }
        throw new IllegalStateException("the last row of the decision table always answers");
    }

    /** Returns the declared servers that a failover has removed or left offline, as far as the diagnosis and the decision show. */
    public List<ServerName> removedServers(Decision decision) {
        OfflineClusters offline = context.offlineClusters();
        return Lists.concat(
                decision.rule() == DecisionRule.SERVERS_ABSENT ? diagnosis.absentServers() : diagnosis.removedServers(),
                offline.areEvidentlyLost() ? offline.peers() : List.of());
    }

    /**
     * Plans what is missing to run the topology without servers and sites that the operator has declared permanently
     * lost: the failover or the rest of it, and once that is complete, the changes of the topology.
     */
    public PlanResult planWithout(SiteName scope) {
        if (needsRepair(Urgency.IMMEDIATE) && diagnosis.unreachablePeers().isEmpty()) {
            return plan(new Scenario.Refill());
        }
        PlanResult failover = planPermanentLoss(scope);
        boolean isComplete = failover instanceof PlanResult.NothingToDo
                || (failover instanceof PlanResult.Planned planned && onlyTidiesUp(planned.plan()));
        if (!isComplete) {
            return failover;
        }
        PlanResult change = planChangeOrUpgrade(findLostServers(scope));
        boolean isRepairNext =
                needsRepair() && !(change instanceof PlanResult.Planned && needsRepair(Urgency.WHEN_IDLE));
        if (isRepairNext && plan(new Scenario.Refill()) instanceof PlanResult.Planned repair) {
            return repair;
        }
        if (failover instanceof PlanResult.NothingToDo complete && change instanceof PlanResult.NothingToDo unchanged) {
            return new PlanResult.NothingToDo(complete.why() + " " + unchanged.why());
        }
        // A lost cluster may need no step at all, so its failover must not hide why a replacement is refused.
        boolean isReplacementRefused =
                !context.offlineClusters().isEmpty() && isRefusedFor(change, Set.of(Reason.UNSUPPORTED_CHANGE));
        return change instanceof PlanResult.Planned
                        || isReplacementRefused
                        || failover instanceof PlanResult.NothingToDo
                ? change
                : failover;
    }

    /** Returns whether a failover only waits, moves leaders and creates new streams, which a change does too. */
    private static boolean onlyTidiesUp(Plan failover) {
        return changingActions(failover)
                .allMatch(action -> (action.is(Trait.CREATES_STREAM) && !action.is(Trait.RECREATES_STREAM))
                        || action.consumerAction().isPresent());
    }

    /** Returns the titles of the steps that do more than check, wait or move a leader. */
    public static List<String> listChanges(Plan plan) {
        return changingActions(plan)
                .map(Action::title)
                .map(Messages::sanitizeSentence)
                .toList();
    }

    private static Stream<Action> changingActions(Plan plan) {
        return plan.steps().stream()
                .map(Step::action)
                .filter(action -> !action.is(Trait.WAITS) && !action.is(Trait.MOVES_LEADER))
                .filter(action -> !action.is(Trait.ONLY_INFORMS))
                .filter(action -> action.completionEvidence() != Action.CompletionEvidence.OPERATOR_CONFIRMATION
                        && action.completionEvidence() != Action.CompletionEvidence.INVARIANTS);
    }

    private List<ServerName> findLostServers(SiteName scope) {
        List<String> named = FailureScope.decode(scope);
        var lost = new TreeSet<>(diagnosis.removedServers());
        lost.addAll(context.offlineClusters().servers());
        context.absentServers().stream()
                .filter(server -> named.contains(server.text()) || named.contains(context.declaredSiteOf(server)))
                .forEach(lost::add);
        return List.copyOf(lost);
    }

    private PlanResult planChangeOrUpgrade(List<ServerName> lost) {
        Optional<ServerVersion> version = diagnosis.pendingUpgrade();
        PlanResult change = version.flatMap(pending -> planPrerequisites(lost)).orElseGet(() -> planChange(lost));
        boolean isUpgradeNext = version.isPresent()
                && !(change instanceof PlanResult.Planned)
                && !isRefusedFor(change, Set.of(Reason.UNSUPPORTED_CHANGE));
        return isUpgradeNext ? plan(new Scenario.Upgrade(version.get(), /* direct= */ false)) : change;
    }

    /** Applies the decision table to a cluster after earlier stages. Only the operator answers a question, or revives a cluster. */
    public PlanResult planLaterStage() {
        Decision decision = decide();
        if (decision.recommendation() instanceof Proposal proposal) {
            return decision.rule() == DecisionRule.CLUSTER_OFFLINE
                            && proposal.plan().scenario().keepStores()
                    ? new PlanResult.NothingToDo(proposal.reason())
                    : proposal.result();
        }
        return decision.recommendation() instanceof PlanResult result
                ? result
                : new PlanResult.Refused(List.of(Refusal.of(
                        Reason.SURVIVORS_MISSING, "%s [is|are] unreachable.", diagnosis.unreachablePeers())));
    }

    private PlanResult planPermanentLoss(SiteName scope) {
        PlanResult result = replaceOrRecover(scope);
        List<String> outdatedNames =
                ReplacementResolver.of(input.topology(), input.snapshot()).notes();
        if (result instanceof PlanResult.Refused && !outdatedNames.isEmpty()) {
            return new PlanResult.Refused(List.of(new Refusal(
                    Reason.OUTDATED_NAMES,
                    "The topology is out of date: replacement servers run under new names.",
                    String.join(" ", outdatedNames) + " Then run this command again.")));
        }
        return result;
    }

    /** Plans for servers and sites that the operator expects to return with their disks. */
    public PlanResult planTemporaryLoss(SiteName scope) {
        return plan(
                diagnosis.hasMetaLeader()
                        ? new Scenario.Return(narrowToOfflinePeers(scope))
                        : new Scenario.Bridge(scope));
    }

    /** An offline cluster returns first. A failover may have removed the other servers of its site, which need a rebuild. */
    private SiteName narrowToOfflinePeers(SiteName scope) {
        List<String> named = FailureScope.decode(scope);
        List<ServerName> inScope = context.declaredVoters().stream()
                .filter(server -> named.contains(server.text()) || named.contains(context.declaredSiteOf(server)))
                .toList();
        List<ServerName> peers = inScope.stream().filter(context::isMetaMember).toList();
        boolean hasOfflinePeer =
                peers.stream().anyMatch(context.offlineClusters().peers()::contains);
        return hasOfflinePeer && peers.size() < inScope.size() ? scopeOf(peers) : scope;
    }

    private PlanResult replaceOrRecover(SiteName scope) {
        boolean isOneServer = Stream.concat(
                        context.declaredVoters().stream(),
                        ServerModel.names(input.topology().backbone().voters()).stream())
                .anyMatch(server -> server.text().equals(scope.text()));
        boolean isWholeCluster = context.offlineClusters().servers().stream()
                .anyMatch(server -> server.text().equals(scope.text()));
        if (isOneServer && !isWholeCluster && diagnosis.hasMetaLeader()) {
            PlanResult replacement = plan(new Scenario.Replace(new ServerName(scope.text()), null));
            boolean isReplaced = replacement instanceof PlanResult.NothingToDo;
            boolean wasRemovedWithoutReplacement = context.absentServers().contains(new ServerName(scope.text()));
            if (isReplaced || (replacement instanceof PlanResult.Planned && !wasRemovedWithoutReplacement)) {
                return replacement;
            }
        }
        return plan(new Scenario.Recover(scope));
    }

    // Conditions that need more than one query of the diagnosis.

    private Optional<ServerName> findStrandedServer() {
        return StrandedServer.find(context)
                .filter(server -> !unreachableHosts.contains(server.host()))
                .map(ServerModel::name)
                .filter(server -> !context.offlineClusters().peers().contains(server));
    }

    private boolean areOnlyClustersOffline() {
        return !context.offlineClusters().isEmpty()
                && diagnosis.hasMetaLeader()
                && context.offlineClusters().peers().containsAll(diagnosis.unreachablePeers());
    }

    private boolean areOnlySingleServersDown() {
        return !diagnosis.unreachablePeers().isEmpty()
                && !areOnlyClustersOffline()
                && diagnosis.hasMetaLeader()
                && diagnosis.unreachableSites().isEmpty();
    }

    private boolean mustStayFailedOver() {
        return !diagnosis.removedServers().isEmpty()
                && findServersThatCanReturn().isEmpty();
    }

    /** Returns the removed servers, without those of a site in which the host of one is unreachable. */
    private List<ServerName> findServersThatCanReturn() {
        List<String> blockedSites = diagnosis.removedServers().stream()
                .filter(server -> context.model(server)
                        .filter(model -> unreachableHosts.contains(model.host()))
                        .isPresent())
                .map(context::failureScopeOf)
                .toList();
        return diagnosis.removedServers().stream()
                .filter(server -> !blockedSites.contains(context.failureScopeOf(server)))
                .toList();
    }

    /** A failback starts servers with their declared configurations, and with some drivers so does an upgrade. */
    private boolean willServersStart() {
        return !diagnosis.absentServers().isEmpty()
                || !diagnosis.removedServers().isEmpty()
                || (diagnosis.pendingUpgrade().isPresent() && !diagnosis.isTemporaryFailoverActive());
    }

    private boolean needsRepair() {
        return plannedRepair().isPresent();
    }

    private boolean needsRepair(Urgency urgency) {
        return plannedRepair().filter(repair -> repair.urgency() == urgency).isPresent();
    }

    private Optional<PlannedRepair> plannedRepair() {
        return Defects.findPlannedRepair(context);
    }

    private boolean isRecoveryUnfinished() {
        return !diagnosis.removedServers().isEmpty() && canRestoreAQuorum();
    }

    /** Once the lost peers are removed, only an account's own credentials can give a stream its quorum back. */
    private boolean canRestoreAQuorum() {
        return diagnosis.streamsWithoutQuorum().stream().anyMatch(context::hasCredentialsFor);
    }

    /** If a running cluster cannot take the change at all, no other plan makes it possible. */
    private boolean isChangePossible() {
        return !isChangeRefusedFor(Set.of(Reason.UNSUPPORTED_CHANGE));
    }

    /** A plan that only moves leaders would hide these refusals of the change. */
    private boolean mayRebalance() {
        return isChangePossible()
                && !isChangeRefusedFor(Set.of(
                        Reason.TOO_FEW_SERVERS,
                        Reason.INSUFFICIENT_STORAGE,
                        Reason.ACCOUNT_LIMIT,
                        Reason.ACCOUNT_INACTIVE,
                        Reason.VERSIONS,
                        Reason.DECLARED_VERSION_OUTDATED));
    }

    private boolean isUpgradeNext() {
        return isChangePossible() && diagnosis.pendingUpgrade().isPresent();
    }

    /**
     * Servers that seemed new may have been removed after all: the routes do not show that where ports differ from the
     * topology, as in a lab. The change planner knows the previous topology, and then refuses to add them.
     */
    private boolean mayAbsentServersBeRemoved() {
        return !diagnosis.absentServers().isEmpty() && resultWithoutPlan() instanceof PlanResult.Refused;
    }

    private boolean isChangeRefusedFor(Set<Reason> reasons) {
        return isRefusedFor(planChange(), reasons);
    }

    private static boolean isRefusedFor(PlanResult result, Set<Reason> reasons) {
        return result instanceof PlanResult.Refused refused
                && refused.reasons().stream().map(Refusal::reason).anyMatch(reasons::contains);
    }

    // Actions, in the order of the table.

    private Optional<Recommendation> refusalOfChange() {
        return planChange() instanceof PlanResult.Refused refused ? Optional.of(refused) : Optional.empty();
    }

    private Optional<Recommendation> tryRestartingStranded() {
        ServerName stranded = findStrandedServer().orElseThrow();
        return planChange() instanceof PlanResult.Planned planned
                        && changingActions(planned.plan()).anyMatch(action -> stranded.equals(action.restartedServer()))
                ? Optional.of(new Proposal(
                        Messages.format("Server `%s` is unreachable, and its configuration is to change.", stranded),
                        planned))
                : Optional.empty();
    }

    private Recommendation finishReplacement() {
        ServerName server = diagnosis.replacedPeers().get(0);
        String reason = Messages.format(
                "A server replacement is unfinished: %s is running, but `%s` is still a peer.",
                context.reachableReplacements(server), server);
        return propose(reason, new Scenario.Replace(server, null));
    }

    private Optional<Recommendation> tryWithoutOfflineClusters() {
        OfflineClusters offline = context.offlineClusters();
        SiteName scope = scopeOf(offline.peers());
        if (needsRepair() && plan(new Scenario.Refill()) instanceof PlanResult.Planned) {
            return tryRepair();
        }
        PlanResult change = planChangeOrUpgrade(findLostServers(scope));
        if (change instanceof PlanResult.Planned planned
                && changingActions(planned.plan()).findAny().isPresent()) {
            return Optional.of(
                    new Proposal(TOPOLOGY_DIFFERS + " This plan leaves out " + offline.describe() + ".", planned));
        }
        if (isRefusedFor(change, Set.of(Reason.UNSUPPORTED_CHANGE))) {
            return Optional.of(change);
        }
        if (!offline.areEvidentlyLost() || planPermanentLoss(scope) instanceof PlanResult.Planned) {
            return Optional.empty();
        }
        boolean areHostsAway = offline.peers().stream()
                .flatMap(server -> context.model(server).stream())
                .anyMatch(model -> unreachableHosts.contains(model.host()));
        if (areHostsAway) {
            return Optional.of(new PlanResult.NothingToDo(Messages.format(
                    "The return of %s is deferred until all its %s are reachable.",
                    offline.describe(), HostWording.of(context.topology()).places())));
        }
        return Optional.of(propose(
                "When the machines of " + offline.describe() + " are back, start its servers with their stores.",
                new Scenario.Return(scope)));
    }

    private Optional<Recommendation> tryMovingReplicasAway() {
        String reason = Messages.format("""
                If this is a short maintenance, start %s again. Otherwise, re-replicate [its|their] streams on other
                servers.""", diagnosis.unreachablePeers());
        return tryPlan(reason, FALLBACK);
    }

    private Recommendation askWhetherLost() {
        SortedSet<ServerName> lost = findPossiblyLostServers();
        SiteName scope = scopeOf(lost);
        PlanResult ifLost = planPermanentLoss(scope);
        PlanResult ifAway = planTemporaryLoss(scope);
        if (ifLost instanceof PlanResult.Planned planned && areOnlyStandInsMissing()) {
            return new Proposal(
                    Messages.format(
                            "The failover is unfinished: no stand-in runs for %s.", diagnosis.unreachablePeers()),
                    planned);
        }
        if (!(ifLost instanceof PlanResult.Refused && ifAway instanceof PlanResult.Refused)) {
            return new LossQuestion(scope, ifLost, ifAway);
        }
        // If one of a site's stand-ins has stopped, the site's own servers can take their places.
        if (!context.runningStandIns().isEmpty()
                && !diagnosis.sitesCoveredBy(lost).isEmpty()) {
            return tryFailback(List.copyOf(lost)).orElse(ifLost);
        }
        return ifLost;
    }

    /** Stand-ins show that their site was declared lost, so nobody needs to be asked about its other servers. */
    private boolean areOnlyStandInsMissing() {
        List<String> lostSites =
                context.runningStandIns().stream().map(context::failureScopeOf).toList();
        return diagnosis.unreachablePeers().stream()
                .map(context::failureScopeOf)
                .allMatch(lostSites::contains);
    }

    private SortedSet<ServerName> findPossiblyLostServers() {
        var lost = new TreeSet<>(diagnosis.unreachablePeers());
        for (SiteName site : diagnosis.unreachableSites()) {
            // Declared servers that never joined are not lost.
            lost.retainAll(ServerModel.names(
                    input.withoutUnjoinedServers(site).topology().backbone().voters()));
        }
        if (!diagnosis.hasMetaLeader() || areOnlyStandInsMissing()) {
            lost.addAll(context.runningStandIns()); // these names were declared lost before
        }
        if (!context.sharesMetaGroup()) {
            lost.addAll(context.unreachableMembersOutsideSite()); // including peers that are no longer declared
        }
        return lost;
    }

    private Refusal noSharedQuorum() {
        List<ServerName> unreachable = context.unreachableMembersOutsideSite();
        String names = unreachable.isEmpty()
                ? "SERVER,SERVER"
                : ShellWord.quote(FailureScope.encode(unreachable).text());
        int voters = context.snapshot().voters().size();
        int size = context.snapshot().meta().size();
        return Refusal.of(Reason.SURVIVORS_MISSING, """
                Streams cannot be created, changed or moved: the meta group is shared with connected clusters, and
                only %s of its %s peers are reachable. All servers of this cluster are up, and existing streams keep
                working.

                First check the other clusters with `status` and their own topologies. If they have declared this
                cluster lost, that is a split-brain: stop its servers before the gateways reconnect, or they delete
                their replicas. Otherwise start the other servers, or repair the gateways. If those servers are
                permanently lost, list all of them: `stretchc plan --lost %s TOPOLOGY`.""", voters, size, names);
    }

    private static Refusal noMetaLeader() {
        return Refusal.of(Reason.ELECTION_PENDING, """
                The meta group has a quorum, but has not elected a leader yet.

                Try again in 20 s. If there is still no leader, check the server logs and the routes between the
                servers.""");
    }

    private Optional<Recommendation> tryAddingPeers() {
        String reason = "Streams are under-replicated, although other servers match their placement."
                + " nats-server does not add the missing replicas by itself.";
        return tryPlan(reason, FALLBACK);
    }

    private Refusal justStarted() {
        List<ServerName> servers = diagnosis.justStartedServers();
        return Refusal.of(Reason.MEMBERS_UNCLEAR, """
                %s started less than a minute ago, and [has|have] not joined the meta group yet.

                If %s [was|were] declared lost, stop [it|them] now: a removed server deletes messages that may exist
                only in its store. If [it is|they are] new, try again in 20 s.""", servers, servers);
    }

    private Optional<Recommendation> tryFinishingRecovery(List<ServerName> removed) {
        String reason = Messages.format("""
                The failover from %s is unfinished: some streams still have no quorum.""", removed);
        return tryPlan(reason, new Scenario.Recover(scopeOf(removed)));
    }

    private Optional<Recommendation> tryRepair() {
        return plannedRepair().flatMap(repair -> tryPlan(repair.cause(), new Scenario.Refill()));
    }

    /** Damage that no plan repairs is not "no changes", and must not be answered with the advice to repair it. */
    private Recommendation orRefusedRepair(Recommendation answer) {
        boolean ignoresDamage = answer instanceof PlanResult.NothingToDo
                || (answer instanceof PlanResult.Refused refused
                        && isRefusedFor(refused, Set.of(Reason.REPLICA_DAMAGED)));
        return ignoresDamage && needsRepair() && plan(new Scenario.Refill()) instanceof PlanResult.Refused repair
                ? repair
                : answer;
    }

    /** A halted stream delays no plan, but it is not "no changes" either. */
    private Recommendation orHaltedStreams(Recommendation answer) {
        List<Refusal> halted = new StoppedReplicas(context).refuseHaltedStreams();
        return answer instanceof PlanResult.NothingToDo && !halted.isEmpty() ? new PlanResult.Refused(halted) : answer;
    }

    private Recommendation stayFailedOver() {
        List<ServerName> removed = diagnosis.removedServers();
        String reason = Messages.format(
                "The failback is deferred until all %s of %s are reachable.",
                HostWording.of(context.topology()).places(),
                ServerPhrase.of(context.input().topology(), removed).text());
        PlanResult result = planWithout(scopeOf(removed));
        if (result instanceof PlanResult.Planned planned) {
            return new Proposal(reason, planned);
        }
        return result instanceof PlanResult.NothingToDo nothing
                ? new PlanResult.NothingToDo(nothing.why() + " " + reason)
                : result;
    }

    private Optional<Recommendation> tryPrerequisites() {
        return planPrerequisites(diagnosis.removedServers())
                .map(result -> result instanceof PlanResult.Planned planned
                        ? new Proposal(TOPOLOGY_DIFFERS, planned)
                        : result);
    }

    /** Prefers to rebuild a site under new names, because a removed name is hard to readmit. */
    private Recommendation proposeRestoreOrReadmit(List<ServerName> removed) {
        String reason = Messages.format(
                """
                Fail back when the machines of %s are available again. Do not start the old servers yourself, and
                keep their stores, which may hold messages that exist nowhere else.""", ServerPhrase.of(context.input().topology(), removed).text());
        List<SiteName> removedSites = diagnosis.sitesCoveredBy(removed);
        var candidates = new ArrayList<Scenario>();
        for (SiteName site : removed.stream()
                .map(context::failureScopeOf)
                .distinct()
                .map(SiteName::new)
                .toList()) {
            candidates.add(new Scenario.Restore(site));
            if (removedSites.contains(site)) {
                candidates.add(new Scenario.Restore(site, /* sameNames= */ true));
            }
        }
        candidates.add(new Scenario.Readmit(removed, /* keepStores= */ false));
        candidates.add(new Scenario.Restore(FailureScope.encode(removed), /* sameNames= */ true));
        return proposeFirst(reason, candidates);
    }

    /** Applies the rules RECOVERY_UNFINISHED and SERVERS_REMOVED to servers that may have been removed. */
    private Optional<Recommendation> tryFailback(List<ServerName> servers) {
        Optional<Recommendation> recovery = canRestoreAQuorum() ? tryFinishingRecovery(servers) : Optional.empty();
        return recovery.or(() -> onlyIfPlanned(proposeRestoreOrReadmit(servers)));
    }

    /** The site that was away is one of those in which no arbiter runs. */
    private Optional<Recommendation> tryEndingTemporaryFailover() {
        List<String> arbiterSites =
                context.runningArbiters().stream().map(context::failureScopeOf).toList();
        List<Scenario> candidates = input.topology().source().sites().stream()
                .map(Site::name)
                .filter(site -> !arbiterSites.contains(site.text()))
                .<Scenario>map(Scenario.Return::new)
                .toList();
        return onlyIfPlanned(proposeFirst("All sites are up again, so the temporary failover can end.", candidates));
    }

    private Optional<Recommendation> tryChange() {
        if (!(planChange() instanceof PlanResult.Planned planned)) {
            return Optional.empty();
        }
        if (!diagnosis.drainedServers().isEmpty()) {
            return Optional.of(
                    new Proposal("When the maintenance is over, return the drained servers to service.", planned));
        }
        return Optional.of(new Proposal(TOPOLOGY_DIFFERS, planned));
    }

    private Recommendation upgrade() {
        ServerVersion version = diagnosis.pendingUpgrade().orElseThrow();
        return propose(
                "Some servers still need the upgrade to nats-server " + version + ".",
                new Scenario.Upgrade(version, /* direct= */ false));
    }

    private Recommendation resultWithoutPlan() {
        return isUpgradeNext() ? upgrade() : planChange();
    }

    // Calls of the planner.

    private static Optional<Recommendation> refuse(Refusal refusal) {
        return Optional.of(new PlanResult.Refused(List.of(refusal)));
    }

    private Optional<Recommendation> tryPlan(String reason, Scenario scenario) {
        return onlyIfPlanned(propose(reason, scenario));
    }

    private static Optional<Recommendation> onlyIfPlanned(Recommendation recommendation) {
        return Optional.of(recommendation).filter(Proposal.class::isInstance);
    }

    private Recommendation propose(String reason, Scenario scenario) {
        return proposeFirst(reason, List.of(scenario));
    }

    /**
     * Proposes the first candidate that has a plan. Without one, returns the last refusal, or nothing to do. A refusal
     * for a damaged replica takes precedence, because that candidate may have a plan after the repair.
     */
    private Recommendation proposeFirst(String reason, List<Scenario> candidates) {
        PlanResult.Refused refusal = null;
        String nothingToDo = "";
        for (Scenario candidate : candidates) {
            PlanResult result = plan(candidate);
            if (result instanceof PlanResult.Planned planned) {
                return new Proposal(reason, planned);
            } else if (result instanceof PlanResult.Refused refused) {
                if (refusal == null || !isRefusedFor(refusal, Set.of(Reason.REPLICA_DAMAGED))) {
                    refusal = refused;
                }
            } else if (result instanceof PlanResult.NothingToDo nothing && nothingToDo.isEmpty()) {
                nothingToDo = nothing.why();
            }
        }
        return refusal != null ? refusal : new PlanResult.NothingToDo(nothingToDo);
    }

    /** Plans a scenario once, however many rows ask for it. */
    private PlanResult plan(Scenario scenario) {
        PlanResult result = results.get(scenario);
        if (result == null) {
            result = planner.apply(input.withFailureScope(scenario.site()), scenario);
            results.put(scenario, result);
            attempts.add(new Decision.Attempt(String.join(" ", scenario.words()), result));
        }
        return result;
    }

    private PlanResult planChange() {
        return planChange(List.of());
    }

    private PlanResult planChange(List<ServerName> lost) {
        PlanResult result = changesByLostServers.get(lost);
        if (result == null) {
            result = changePlanner.plan(lost);
            changesByLostServers.put(lost, result);
            attempts.add(new Decision.Attempt("converge", result));
        }
        return result;
    }

    private Optional<PlanResult> planPrerequisites(List<ServerName> lost) {
        PlanResult result = changePlanner.planPrerequisites(lost);
        if (result instanceof PlanResult.NothingToDo) {
            return Optional.empty();
        }
        attempts.add(new Decision.Attempt("converge", result));
        return Optional.of(result);
    }

    /** Names servers as one failure scope, in which a site stands for all of its servers. */
    private SiteName scopeOf(Collection<ServerName> servers) {
        List<String> sites =
                diagnosis.sitesCoveredBy(servers).stream().map(SiteName::text).toList();
        Stream<String> others = servers.stream()
                .filter(server -> !sites.contains(context.failureScopeOf(server)))
                .map(ServerName::text);
        return FailureScope.encode(Stream.concat(sites.stream(), others).toList());
    }
}
