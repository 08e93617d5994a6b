package io.stretchc.application.apply;

import static io.stretchc.recovery.steps.Trait.CONFIGURES_SERVER;

import io.stretchc.application.session.LiveTopology;
import io.stretchc.change.diff.LiveMatch;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.ObservedConfiguration;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.ReplanningEngine;
import io.stretchc.recovery.run.Staleness;
import io.stretchc.recovery.run.SuccessorPlanner;
import io.stretchc.recovery.steps.StepId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Refuses a plan that no longer fits the cluster, before {@code apply} changes anything. */
record StalePlanCheck(
        TopologyComparison comparison, Plan plan, LiveTopology topology, PlanInput input, StalePlanRefusal refusal) {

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
            return new Decision.NothingToDo(nothing.why());
        }
        if (replanned instanceof PlanResult.Refused refused) {
            throw refusal.ofRefusals(refused.reasons());
        }
        List<Staleness.Difference> differences =
                Staleness.findDifferences(plan, ((PlanResult.Planned) replanned).plan(), input.snapshot());
        if (differences.isEmpty()) {
            return new Decision.Apply();
        }
        if (plan.limits() != null && differences.stream().noneMatch(Staleness.Difference::changesGoal)) {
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

    /**
     * Checks a plan that resumes without its journal. The planner gives other steps for a half-changed cluster, or
     * none, so only greater risks count.
     */
    void checkResumedRun() throws ApplyFailure {
        if (planAgain() instanceof PlanResult.Planned replanned) {
            refuseIfChanged(describe(Staleness.findGreaterRisks(plan, replanned.plan())));
        }
    }

    private PlanResult planAgain() {
        return Planner.plan(input, plan.scenario());
    }

    private static List<String> describe(List<Staleness.Difference> differences) {
        return differences.stream().map(Staleness.Difference::text).toList();
    }

    private static void refuseIfChanged(List<String> changes) throws ApplyFailure {
        if (!changes.isEmpty()) {
            throw ApplyFailure.stale(Reason.PLAN_STALE, changes);
        }
    }
}
