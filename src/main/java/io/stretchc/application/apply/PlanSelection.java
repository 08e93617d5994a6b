package io.stretchc.application.apply;

import static io.stretchc.recovery.steps.Trait.CONFIGURES_SERVER;

import io.stretchc.application.session.LiveTopology;
import io.stretchc.change.diff.LiveMatch;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.journal.StepState;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.ObservedConfiguration;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.flow.MessageForecast;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.approval.ApprovalCheck;
import io.stretchc.recovery.run.approval.PlanDifferences;
import io.stretchc.recovery.run.approval.Risks;
import io.stretchc.recovery.run.resume.ReplanningEngine;
import io.stretchc.recovery.run.resume.SuccessorPlanner;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses what a run applies, before it changes anything: the plan, a successor, or nothing. It finds the present risks,
 * and refuses the plan unless the {@link ApprovalCheck} covers them.
 *
 * @param plan the approved plan, or its latest successor
 */
record PlanSelection(
        TopologyComparison comparison, Plan plan, LiveTopology topology, PlanInput input, StalePlanRefusal refusal) {

    /** Refuses if the remaining steps would meet other streams, values or messages than the plan shows. */
    void checkStreams(Progress progress, MessageForecast forecast) throws ApplyFailure {
        List<Step> pending = findPendingSteps(progress);
        ApprovalCheck approval = approval();
        List<String> changes = approval.findChangedTargets(pending, input.snapshot());
        if (!changes.isEmpty()) {
            throw ApplyFailure.stale(Reason.STREAM_SETTINGS_CHANGED, changes);
        }
        Risks effects = Risks.ofMessageEffects(forecast.findEffects(plan, pending));
        refuseIfChanged(approval.findExcesses(effects, pending, input.snapshot()));
    }

    /** Refuses if a stream setting that the plan edits has neither its old value nor the new one. */
    void checkSettings() throws ApplyFailure {
        List<Step> edits = plan.steps().stream()
                .filter(step -> !step.action().settingChanges().isEmpty() && step.risk() != Risk.IRREVERSIBLE)
                .toList();
        List<String> changes = approval().findChangedTargets(edits, input.snapshot());
        if (!changes.isEmpty()) {
            throw ApplyFailure.stale(Reason.STREAM_SETTINGS_CHANGED, changes);
        }
    }

    /**
     * Plans the steps of a stage that was planned from a forecast. Its own steps never run, since their conditions name
     * processes and times that nobody has seen.
     */
    Decision planAfterEarlierStages() throws ApplyFailure {
        PlanResult replanned = planAgain();
        if (replanned instanceof PlanResult.Refused refused) {
            throw refusal.ofRefusals(refused.reasons());
        }
        List<String> differences = replanned instanceof PlanResult.Planned planned
                ? describe(PlanDifferences.find(plan, planned.plan(), input.snapshot()))
                : List.of();
        if (ApprovalLimits.areExact(plan) && !differences.isEmpty()) {
            throw refusal.ofDifferences(differences);
        }
        SuccessorPlanner.Result result =
                new SuccessorPlanner(plan, topology.topology()).plan(plan, new Progress(), input);
        if (result instanceof SuccessorPlanner.Result.Found found) {
            return new Decision.Replace(found.plan(), "the earlier stages are done");
        }
        throw refusal.ofDifferences(
                result instanceof SuccessorPlanner.Result.BeyondApproval beyond ? beyond.excesses() : differences);
    }

    /**
     * Refuses to replace a server configuration that somebody changed after the plan was created.
     *
     * @param journal the progress that the journal records
     * @param observed the progress of a run whose journal is missing
     */
    void checkConfigurations(Progress journal, Progress observed) throws ApplyFailure {
        ClusterSnapshot snapshot = input.snapshot();
        Set<ServerName> configured = configuredServers(journal);
        List<ObservedConfiguration> pending = plan.scenario().observed().stream()
                .filter(configuration -> !configured.contains(configuration.server()))
                .toList();
        if (!pending.isEmpty()) {
            Map<ServerName, LiveMatch> matches = LiveMatch.of(
                    comparison, snapshot, topology.withCurrentNames(snapshot).topology());
            refuseIfChanged(
                    new ConfigurationDrift(snapshot, matches, configuredServers(observed)).findChanges(pending));
        }
    }

    /** The servers that were given their new configuration, or were about to get it. */
    private Set<ServerName> configuredServers(Progress progress) {
        return plan.steps().stream()
                .filter(step -> step.action().is(CONFIGURES_SERVER)
                        && (progress.wasCalled(step.id()) || progress.isDone(step.id())))
                .flatMap(step -> Stream.ofNullable(step.action().server()))
                .collect(Collectors.toSet());
    }

    /** What to do with a plan that has not begun. */
    sealed interface Decision {
        /** The plan is applied as it is. */
        record Apply() implements Decision {}

        /** The cluster has changed, and a successor within the approval is applied instead. */
        record Replace(Plan successor, String reason) implements Decision {}

        /** The goal is already reached. */
        record NothingToDo(String reason) implements Decision {}
    }

    /**
     * Checks a plan that has not begun: planning again must give the same steps, or a successor within its limits.
     *
     * @param pauseAfter a step that a successor must have too
     */
    Decision checkNewRun(Progress progress, @Nullable StepId pauseAfter) throws ApplyFailure {
        PlanResult replanned = planAgain();
        if (replanned instanceof PlanResult.NothingToDo nothing) {
            return isStillWaiting(progress) ? new Decision.Apply() : new Decision.NothingToDo(nothing.why());
        }
        if (replanned instanceof PlanResult.Refused refused) {
            throw refusal.ofRefusals(refused.reasons());
        }
        Plan present = ((PlanResult.Planned) replanned).plan();
        List<PlanDifferences.Difference> differences = PlanDifferences.find(plan, present, input.snapshot());
        if (differences.isEmpty()) {
            checkDataAtRisk(present);
            return new Decision.Apply();
        }
        if (plan.requireLimits().maxSuccessors() > 0
                && differences.stream().noneMatch(PlanDifferences.Difference::changesGoal)) {
            SuccessorPlanner.Result result =
                    new SuccessorPlanner(plan, topology.topology()).plan(plan, progress, input);
            if (result instanceof SuccessorPlanner.Result.Found found
                    && ReplanningEngine.canPause(found.plan(), pauseAfter)) {
                return new Decision.Replace(
                        found.plan(),
                        "the cluster has changed since the plan was created: "
                                + differences.get(0).text());
            }
            if (result instanceof SuccessorPlanner.Result.BeyondApproval beyond) {
                throw refusal.ofDifferences(beyond.excesses());
            }
        }
        throw refusal.ofDifferences(describe(differences));
    }

    /** A wait covers more than the planner compares, such as the peers of consumers, and has the repairs for that. */
    private boolean isStillWaiting(Progress progress) {
        return findPendingSteps(progress).stream()
                .filter(step -> step.action().is(Trait.WAITS) && progress.state(step.id()) != StepState.TO_DO)
                .flatMap(step -> step.after().stream())
                .anyMatch(condition -> !condition.holds(input.snapshot()));
    }

    /** The plan keeps its own steps, so a stream whose replicas only the new plan would rebalance is not at risk. */
    private void checkDataAtRisk(Plan present) throws ApplyFailure {
        Set<StreamId> untouched = findStreams(present.steps().stream().filter(PlanSelection::mayRiskData));
        untouched.removeAll(findStreams(plan.steps().stream().filter(PlanSelection::mayRiskData)));
        Risks risks = Risks.ofNewPlan(present)
                .forStreams(stream -> !untouched.contains(stream))
                .withSteps(plan.steps());
        List<String> excesses = approval().findExcesses(risks, plan.steps(), input.snapshot());
        if (!excesses.isEmpty()) {
            throw refusal.ofDifferences(excesses);
        }
    }

    private static boolean mayRiskData(Step step) {
        Action action = step.action();
        return !action.is(Trait.WAITS) && action.phase() != Action.Phase.TRANSFER_LEADER;
    }

    /**
     * Checks a plan that resumes. The planner gives other steps for a half-changed cluster, or none, so only the pending
     * steps that it finds irreversible count, with their streams. Each step is checked again before its call.
     */
    void checkResumedRun(Progress progress) throws ApplyFailure {
        if (planAgain() instanceof PlanResult.Planned replanned) {
            List<Step> pending = findPendingSteps(progress);
            Map<Action, Step> irreversible = replanned.plan().irreversible().stream()
                    .collect(Collectors.toMap(Step::action, step -> step, (first, second) -> first));
            Set<StreamId> streams =
                    findStreams(pending.stream().filter(step -> irreversible.containsKey(step.action())));
            Risks risks = Risks.ofNewPlan(replanned.plan())
                    .forStreams(streams::contains)
                    .withSteps(pending.stream()
                            .map(step -> irreversible.getOrDefault(step.action(), step))
                            .toList());
            refuseIfChanged(approval().findExcesses(risks, pending, input.snapshot()));
        }
    }

    private ApprovalCheck approval() {
        return ApprovalCheck.of(plan, topology.topology());
    }

    private List<Step> findPendingSteps(Progress progress) {
        return plan.steps().stream().filter(step -> !progress.isDone(step.id())).toList();
    }

    private static Set<StreamId> findStreams(Stream<Step> steps) {
        return steps.flatMap(step -> Stream.ofNullable(step.action().stream()))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private PlanResult planAgain() {
        return Planner.plan(input, plan.scenario());
    }

    private static List<String> describe(List<PlanDifferences.Difference> differences) {
        return differences.stream().map(PlanDifferences.Difference::text).toList();
    }

    private void refuseIfChanged(List<String> changes) throws ApplyFailure {
        if (!changes.isEmpty()) {
            throw ApplyFailure.stale(
                    Reason.PLAN_STALE,
                    changes.stream().map(plan::withAccountNames).toList());
        }
    }
}
