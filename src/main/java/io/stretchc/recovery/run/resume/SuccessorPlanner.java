package io.stretchc.recovery.run.resume;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanAccount;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.StoreChange;
import io.stretchc.recovery.plan.Strategy;
import io.stretchc.recovery.run.PlanGoal;
import io.stretchc.recovery.run.approval.ApprovalCheck;
import io.stretchc.recovery.run.approval.Risks;
import io.stretchc.recovery.run.approval.StepWork;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.simulate.UnsafePlanException;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans the rest of an approved plan from the present state of the cluster. It is a pure function.
 *
 * <ol>
 *   <li>Stop if a server has failed that the plan relies on.
 *   <li>Plan the same scenario, without the restarts and reloads that are done, and simulate the result.
 *   <li>Compare it with the limits of the approval ({@link ApprovalCheck}).
 *   <li>Add the pending steps that no snapshot can show, such as fencing.
 * </ol>
 */
public final class SuccessorPlanner {
    private final Plan approved;
    private final ApprovalCheck approval;

    /** The result of planning again. */
    public sealed interface Result {
        /** A simulated plan within the limits. It has the limits of the approved plan. */
        record Found(Plan plan) implements Result {}

        /** The goal needs more than was approved; each excess is a clause for the operator. */
        record BeyondApproval(List<String> excesses) implements Result {}

        /** The planner has no safe plan for the rest of the goal in this state. */
        record None() implements Result {}
    }

    public SuccessorPlanner(Plan approved, ResolvedTopology topology) {
        this.approved = approved;
        this.approval = ApprovalCheck.of(approved, topology);
    }

    /**
     * Plans what is left.
     *
     * @param current the approved plan, or its latest successor
     * @param progress that of {@code current}
     */
    public Result plan(Plan current, Progress progress, PlanInput input) {
        ClusterSnapshot snapshot = input.snapshot();
        List<Step> pending = current.steps().stream()
                .filter(step -> !progress.isDone(step.id()))
                .toList();
        var excesses = new ArrayList<>(describeFailedServers(current, progress, snapshot));
        excesses.addAll(approval.findChangedTargets(pending, snapshot));
        if (!excesses.isEmpty()) {
            return new Result.BeyondApproval(excesses);
        }

        Scenario scenario = findRemainingScenario(current, progress, snapshot);
        Plan rest = planAndSimulate(input, scenario, current).orElse(null);
        if (rest == null
                || dropsUnobservableWork(rest, pending, snapshot)
                || leavesServerStopped(rest, current, progress)
                || leavesStreamScaledDown(rest, current, snapshot)
                || (PlanGoal.of(rest).restartsStrandedServer()
                        && !PlanGoal.of(current).restartsStrandedServer())) {
            return new Result.None();
        }
        excesses.addAll(approval.findExcesses(Risks.ofNewPlan(rest), pending, snapshot));
        return excesses.isEmpty()
                ? new Result.Found(complete(rest, current, pending))
                : new Result.BeyondApproval(excesses);
    }

    /** The plan relies on the servers that were up at its start and on those that it has started, until it stops them. */
    private static List<String> describeFailedServers(Plan current, Progress progress, ClusterSnapshot snapshot) {
        var required = new TreeSet<ServerName>();
        for (Step step : current.steps()) {
            Action action = step.action();
            if (action.is(Trait.CHECKS_REACHABILITY)) {
                step.after().forEach(condition -> required.addAll(condition.reachableServers()));
            }
            if (progress.isDone(step.id()) || progress.wasCalled(step.id())) {
                Stream.ofNullable(action.stoppedServer()).forEach(required::remove);
                Stream.ofNullable(action.startedServer()).forEach(required::add);
            }
        }
        required.removeIf(server -> snapshot.server(server).isPresent());
        return required.isEmpty() ? List.of() : List.of(Messages.format("%s [is|are] unreachable", required));
    }

    /** No snapshot shows that a server was reloaded or restarted for this plan, so the scenario lists those servers. */
    private static Scenario findRemainingScenario(Plan current, Progress progress, ClusterSnapshot snapshot) {
        if (!(current.scenario() instanceof Scenario.Converge change)) {
            return current.scenario();
        }
        var configured = new HashSet<ServerName>();
        var unfinished = new HashSet<ServerName>();
        for (Step step : current.steps()) {
            ServerName server = step.action().server();
            if (server != null && step.action().is(Trait.CONFIGURES_SERVER)) {
                (progress.isDone(step.id()) ? configured : unfinished).add(server);
            }
        }
        List<ServerName> rebooted = findRebootedServers(current, progress, snapshot);
        return new Scenario.Converge(
                change.reload().stream()
                        .filter(server -> !configured.contains(server))
                        .toList(),
                change.restart().stream()
                        .filter(server -> !configured.contains(server))
                        .toList(),
                change.reroute().stream().filter(unfinished::contains).toList(),
                change.onlyServers(),
                change.onlyStreams(),
                change.former(),
                change.settings(),
                change.observed().stream()
                        .filter(observed -> !configured.contains(observed.server()))
                        .toList(),
                change.droppedSettings(),
                change.configurationChanges(),
                change.lostServers(),
                change.reboot().stream()
                        .filter(server -> !rebooted.contains(server))
                        .toList(),
                continueStoreChange(change.storeChange(), progress, snapshot));
    }

    private static @Nullable StoreChange continueStoreChange(
            @Nullable StoreChange change, Progress progress, ClusterSnapshot snapshot) {
        if (change == null) {
            return null;
        }
        return progress.hasAnyCall() || progress.successors() > 0
                ? change.continuedIn(snapshot)
                : StoreChange.of(change.servers(), snapshot);
    }

    /** A host reboots only once for a plan, so a step that only waits for its servers to catch up is not repeated. */
    private static List<ServerName> findRebootedServers(Plan current, Progress progress, ClusterSnapshot snapshot) {
        return current.steps().stream()
                .filter(step -> progress.wasCalled(step.id()))
                .filter(step -> progress.isDone(step.id())
                        || step.after().stream()
                                .allMatch(condition -> condition.isAboutHealth() || condition.holds(snapshot)))
                .flatMap(step -> step.action().rebootedServers().stream())
                .map(ServerLocation::server)
                .toList();
    }

    /** If nothing is left to change, the successor only verifies that. */
    private static Optional<Plan> planAndSimulate(PlanInput input, Scenario scenario, Plan current) {
        PlanResult result;
        try {
            result = new PlanVerifier().verify(input, Planner.plan(input, scenario));
        } catch (UnsafePlanException e) {
            return Optional.empty(); // The next `plan` reports it, with the details for a bug report.
        }
        if (result instanceof PlanResult.Planned planned) {
            return Optional.of(planned.plan());
        }
        if (result instanceof PlanResult.NothingToDo nothing) {
            List<Step> verification = current.steps().stream()
                    .filter(SuccessorPlanner::isVerification)
                    .toList();
            return Optional.of(new Plan(
                    scenario,
                    current.cluster(),
                    current.version(),
                    current.topology(),
                    input.fingerprint(),
                    new Strategy(null, nothing.why()),
                    List.of(),
                    List.of(),
                    null,
                    List.of(),
                    verification,
                    current.accounts()));
        }
        return Optional.empty();
    }

    /**
     * A lost stream can come back empty and look healthy. A plan made from that state neither restores the stream nor
     * creates its consumers, so it would not reach the goal.
     */
    private static boolean dropsUnobservableWork(Plan rest, List<Step> pending, ClusterSnapshot snapshot) {
        Set<Action> planned = rest.steps().stream().map(Step::action).collect(Collectors.toSet());
        return pending.stream()
                .filter(step -> step.action().is(Trait.RECREATES_STREAM)
                        || step.action().consumerAction().isPresent())
                .anyMatch(step -> StepWork.isNeeded(step, snapshot) && !planned.contains(step.action()));
    }

    /** The planner cannot know that a server is down only because the current plan is about to start it again. */
    private static boolean leavesServerStopped(Plan rest, Plan current, Progress progress) {
        var stopped = new HashSet<ServerName>();
        var toStartAgain = new HashSet<ServerName>();
        for (Step step : current.steps()) {
            if (progress.wasCalled(step.id())) {
                Stream.ofNullable(step.action().stoppedServer()).forEach(stopped::add);
            } else if (!progress.isDone(step.id())
                    && stopped.contains(step.action().startedServer())) {
                toStartAgain.add(step.action().startedServer());
            }
        }
        rest.steps().forEach(step -> toStartAgain.remove(step.action().startedServer()));
        return !toStartAgain.isEmpty();
    }

    /** Nor can it know that a stream has fewer replicas only because a repair is about to copy it again. */
    private static boolean leavesStreamScaledDown(Plan rest, Plan current, ClusterSnapshot snapshot) {
        Map<StreamId, Integer> planned = findFinalReplicas(rest);
        return current.scenario() instanceof Scenario.Refill
                && findFinalReplicas(current).entrySet().stream()
                        .anyMatch(goal -> goal.getKey()
                                .in(snapshot)
                                .map(stream -> planned.getOrDefault(
                                        goal.getKey(), stream.config().replicas()))
                                .filter(replicas -> replicas < goal.getValue())
                                .isPresent());
    }

    private static Map<StreamId, Integer> findFinalReplicas(Plan plan) {
        var replicas = new HashMap<StreamId, Integer>();
        for (Step step : plan.steps()) {
            StreamId stream = step.action().stream();
            if (stream != null) {
                step.action().configuredReplicas().ifPresent(count -> replicas.put(stream, count));
            }
        }
        return replicas;
    }

    private Plan complete(Plan rest, Plan current, List<Step> pending) {
        return new Plan(
                rest.scenario(),
                rest.cluster(),
                rest.version(),
                rest.topology(),
                rest.snapshot(),
                rest.strategy(),
                withEarlierLosses(rest, current, pending),
                withEarlierSkipRisks(rest, current),
                approved.messageEffects(),
                rest.pointOfNoReturn(),
                rest.warnings(),
                withPendingPersistence(withHostSteps(rest, current, pending), pending),
                withEarlierTasks(rest, current),
                approved.limits(),
                approved.leftOut());
    }

    /**
     * A stream that was left to its owner stays so, because the steps since then can hide the cause: a lost origin is
     * back empty, or a joining server has filled a gap although it lacks the stream's tags (2.10.27).
     */
    private static List<PlanAccount> withEarlierTasks(Plan rest, Plan current) {
        var accounts = new TreeMap<String, PlanAccount>();
        rest.accounts().forEach(account -> accounts.put(account.id(), account));
        for (PlanAccount earlier : current.accounts()) {
            PlanAccount account = accounts.getOrDefault(earlier.id(), earlier.withTasks(List.of()));
            Stream<OwnerTask> kept = earlier.tasks().stream().filter(task -> !account.hasTaskFor(task.stream()));
            accounts.put(
                    account.id(),
                    account.withTasks(Stream.concat(account.tasks().stream(), kept)
                            .sorted(OwnerTask.WORST_FIRST)
                            .toList()));
        }
        return List.copyOf(accounts.values());
    }

    /**
     * A lost stream that has come back empty stays in the loss report, so that the verification warns of it. After the
     * point of no return, its replicas are new ones, although the planner takes them for survivors.
     */
    private static List<LossEntry> withEarlierLosses(Plan rest, Plan current, List<Step> pending) {
        boolean isBeforePointOfNoReturn = pending.stream().anyMatch(current::isPointOfNoReturn);
        Set<StreamId> covered = rest.losses().stream()
                .filter(loss -> isBeforePointOfNoReturn || loss.impact().hasNoSurvivor())
                .map(LossEntry::id)
                .collect(Collectors.toCollection(HashSet::new));
        current.steps().stream()
                .map(Step::action)
                .filter(action -> action.is(Trait.RECREATES_STREAM))
                .forEach(action -> covered.add(action.stream()));
        List<LossEntry> earlier = current.losses().stream()
                .filter(loss -> loss.impact().hasNoSurvivor() && !covered.contains(loss.id()))
                .toList();
        Set<StreamId> lost = earlier.stream().map(LossEntry::id).collect(Collectors.toSet());
        return Stream.concat(earlier.stream(), rest.losses().stream().filter(loss -> !lost.contains(loss.id())))
                .toList();
    }

    /** An interest stream that already has its new replicas stays listed, so that the verification compares them. */
    private static List<ConsumerLoss> withEarlierSkipRisks(Plan rest, Plan current) {
        Set<StreamId> covered = Set.copyOf(rest.streamsWithUnconsumedMessagesAtRisk());
        Stream<ConsumerLoss> earlier = current.consumers().stream()
                .filter(loss -> loss.outcome() == ConsumerLoss.Outcome.MAY_SKIP)
                .filter(loss -> !covered.contains(new StreamId(loss.account(), loss.stream())));
        return Stream.concat(earlier, rest.consumers().stream()).toList();
    }

    /**
     * Replaces the steps that work on hosts by those that are still pending, before the first change or before the
     * verification as in the current plan. The stores are backed up only once: no other data may be at risk.
     */
    private static List<Step> withHostSteps(Plan rest, Plan current, List<Step> pending) {
        List<Step> leading = current.steps().stream()
                .takeWhile(step -> !StepWork.changesCluster(step.action()))
                .toList();
        Map<Boolean, List<Step>> hostSteps = pending.stream()
                .filter(step -> step.action().changesOnlyHosts())
                .collect(Collectors.partitioningBy(leading::contains));
        var steps = new ArrayList<>(rest.steps());
        steps.removeIf(step -> step.action().changesOnlyHosts());
        steps.addAll(
                (int) steps.stream().takeWhile(step -> !isVerification(step)).count(),
                hostSteps.getOrDefault(false, List.of()));
        steps.addAll(
                (int) steps.stream().takeWhile(SuccessorPlanner::isInitialCheck).count(),
                hostSteps.getOrDefault(true, List.of()));
        return List.copyOf(steps);
    }

    /** A stream that has just moved can lack its marker, so the wait for the persistence of all moves stays. */
    private static List<Step> withPendingPersistence(List<Step> planned, List<Step> pending) {
        List<Step> waits = pending.stream()
                .filter(step -> step.action().is(Trait.AWAITS_PERSISTENCE))
                .toList();
        if (waits.isEmpty() || planned.stream().anyMatch(step -> step.action().is(Trait.AWAITS_PERSISTENCE))) {
            return planned;
        }
        var steps = new ArrayList<>(planned);
        steps.addAll(
                (int) steps.stream().takeWhile(step -> !isVerification(step)).count(), waits);
        return List.copyOf(steps);
    }

    private static boolean isInitialCheck(Step step) {
        return step.action().is(Trait.CHECKS_REACHABILITY)
                || step.action().completionEvidence() == Action.CompletionEvidence.OPERATOR_CONFIRMATION;
    }

    private static boolean isVerification(Step step) {
        return step.action().completionEvidence() == Action.CompletionEvidence.INVARIANTS;
    }
}
