package io.stretchc.recovery.stages.planning;

import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.diagnosis.ClusterDiagnosis;
import io.stretchc.recovery.simulate.Forecast;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.replace.PendingReplacement;
import io.stretchc.recovery.stages.replace.ReplacementRules;
import io.stretchc.recovery.stages.replace.planning.ReplacementPlanner;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stages that take one cluster to its topology, in order. The decision table chooses the first from the cluster as it is,
 * and each further one from the {@link Forecast} of those before it, until nothing is left to do. Streams are
 * replaced just before the change that needs it.
 *
 * @param refusal why no further stage was added although work may be left; null if none is left
 */
public record StageSequence(List<Stage> stages, PlanResult.@Nullable Refused refusal) {
    private static final int MAX_STAGES = 12;

    /** The refusal if a forecast is not enough. */
    public static final PlanResult.Refused UNFORESEEABLE = new PlanResult.Refused(List.of(
            Refusal.of(Refusal.Reason.PRECONDITION_UNMET, "That can only be planned when this plan is applied.")));

    /** Plans for a cluster as it will be. */
    public interface Planning {
        /** Returns the forecast with the topology as it must be read by then. */
        Forecast prepare(Forecast forecast);

        /** Creates and simulates the next plan. */
        PlanResult planNext(Forecast forecast);
    }

    /** Creates the stages, given the result of the decision table for the cluster as it is. */
    public static StageSequence of(PlanInput input, PlanResult first, Planning planning) {
        return new RetiredAccountGuard(new ReplacementPlanner(input.topology(), input.snapshot()).findFormerAccounts())
                .applyTo(build(input, first, planning))
                .withoutUnendedIntermediates();
    }

    /** Servers must not be left with an intermediate configuration, so such stages are planned all or not at all. */
    private StageSequence withoutUnendedIntermediates() {
        if (plans().stream().noneMatch(Plan::hasIntermediateConfiguration)
                || plans().stream().anyMatch(plan -> plan.topology().endsIntermediates())) {
            return this;
        }
        return new StageSequence(
                stages.stream()
                        .takeWhile(
                                stage -> stage.plan() != null && !stage.plan().hasIntermediateConfiguration())
                        .toList(),
                refusal == null ? UNFORESEEABLE : refusal);
    }

    private static StageSequence build(PlanInput input, PlanResult first, Planning planning) {
        var stages = new ArrayList<Stage>();
        Forecast forecast = Forecast.of(input);
        PlanResult result = first;
        while (true) {
            var replacer = new ReplacementPlanner(
                    forecast.input().topology(), forecast.input().snapshot());
            List<PendingReplacement> replacements = findDue(replacer, result);
            if (!replacements.isEmpty()) {
                List<Refusal> refusals = replacements.stream()
                        .flatMap(pending -> replacer.verify(pending).stream())
                        .toList();
                forecast = planning.prepare(forecast.afterReplacing(replacements));
                result = refusals.isEmpty() ? planning.planNext(forecast) : new PlanResult.Refused(refusals);
            }
            if (result instanceof PlanResult.Refused refused) {
                return new StageSequence(stages, refused);
            }
            replacements.forEach(pending -> stages.add(Stage.replacingAfter(stages, pending.replacement())));
            if (!(result instanceof PlanResult.Planned planned)) {
                if (leavesCopiesUnplaced(stages)) {
                    stages.add(Stage.after(stages, null));
                }
                return new StageSequence(stages, null);
            }
            Plan plan = planned.plan();
            if (!stages.isEmpty()
                    && (plan.ignoresEdits() || !plan.sitesToAttest().isEmpty() || isRepeated(plan, plansOf(stages)))) {
                return new StageSequence(stages, UNFORESEEABLE);
            }
            stages.add(Stage.after(stages, plan));
            if (!mayLeaveWork(plan, forecast.input())) {
                return new StageSequence(stages, null);
            }
            forecast = planning.prepare(forecast.after(plan));
            result = planning.planNext(forecast);
        }
    }

    /** The replacements are due when the change waits for nothing else, such as the configuration that they need. */
    private static List<PendingReplacement> findDue(ReplacementPlanner replacer, PlanResult result) {
        if (!(result instanceof PlanResult.Refused refused)) {
            return List.of();
        }
        List<PendingReplacement> all = replacer.findAll();
        return all.stream().map(ReplacementRules::refuseWithoutStage).anyMatch(refused.reasons()::contains)
                ? all
                : List.of();
    }

    /** nats-server chooses the servers and the leader of a copy. A change of the whole topology corrects that too. */
    private static boolean leavesCopiesUnplaced(List<Stage> stages) {
        return stages.stream()
                .filter(stage -> stage.plan() == null || stage.plan().scenario().changesEntireTopology())
                .reduce((earlier, later) -> later)
                .filter(stage -> stage.plan() == null)
                .isPresent();
    }

    public List<Plan> plans() {
        return plansOf(stages);
    }

    private static List<Plan> plansOf(List<Stage> stages) {
        return stages.stream().flatMap(stage -> Stream.ofNullable(stage.plan())).toList();
    }

    /** A change of the whole topology also moves replicas and leaders, so most plans need no forecast. */
    private static boolean mayLeaveWork(Plan plan, PlanInput input) {
        if (plan.scenario().isPlannedFromHosts()) {
            return false;
        }
        return !plan.scenario().changesEntireTopology() || ClusterDiagnosis.needsMoreThanChange(input);
    }

    /** A plan that is proposed again has an effect that no forecast shows. */
    private static boolean isRepeated(Plan plan, List<Plan> earlier) {
        return earlier.size() == MAX_STAGES
                || earlier.stream().anyMatch(other -> actionsOf(other).equals(actionsOf(plan)));
    }

    private static List<Action> actionsOf(Plan plan) {
        return plan.steps().stream().map(Step::action).toList();
    }

    /** Returns why no further stage was added, in sentences; empty if no work is left. */
    public String obstacle() {
        return refusal == null ? "" : refusal.reasons().get(0).problem();
    }
}
