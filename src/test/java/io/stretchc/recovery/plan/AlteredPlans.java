package io.stretchc.recovery.plan;

import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ByHand;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Step;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Creates faulty variants of plans, which the planner would never produce. */
public final class AlteredPlans {
    private AlteredPlans() {}

    public static Plan losses(Plan plan, List<LossEntry> losses) {
        return plan(plan, losses, plan.steps());
    }

    /** The plan with every step changed. */
    public static Plan steps(Plan plan, UnaryOperator<Step> change) {
        return plan(plan, plan.losses(), plan.steps().stream().map(change).toList());
    }

    public static Plan without(Plan plan, Step step) {
        return onlySteps(plan, other -> !other.equals(step));
    }

    public static Plan onlySteps(Plan plan, Predicate<Step> filter) {
        return plan(plan, plan.losses(), plan.steps().stream().filter(filter).toList());
    }

    private static Plan plan(Plan plan, List<LossEntry> losses, List<Step> steps) {
        return new Plan(
                plan.scenario(),
                plan.cluster(),
                plan.version(),
                plan.topology(),
                plan.snapshot(),
                plan.strategy(),
                losses,
                plan.consumers(),
                plan.pointOfNoReturn(),
                plan.warnings(),
                steps,
                plan.accounts());
    }

    public static Plan accounts(Plan plan, List<PlanAccount> accounts) {
        return new Plan(
                plan.scenario(),
                plan.cluster(),
                plan.version(),
                plan.topology(),
                plan.snapshot(),
                plan.strategy(),
                plan.losses(),
                plan.consumers(),
                plan.pointOfNoReturn(),
                plan.warnings(),
                plan.steps(),
                accounts);
    }

    public static Step action(Step step, Action action) {
        return step(step, action, step.before(), step.after());
    }

    public static Step before(Step step, List<Condition> before) {
        return step(step, step.action(), before, step.after());
    }

    public static Step after(Step step, List<Condition> after) {
        return step(step, step.action(), step.before(), after);
    }

    private static Step step(Step step, Action action, List<Condition> before, List<Condition> after) {
        List<String> commands = action.commands().stream().map(Enum::name).toList();
        return new Step(
                step.id(),
                action,
                before,
                after,
                step.within(),
                step.risk(),
                step.undo(),
                new ByHand(commands, ""),
                step.reason());
    }
}
