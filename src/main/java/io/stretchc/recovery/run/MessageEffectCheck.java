package io.stretchc.recovery.run;

import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.MessageEffect;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.flow.MessageForecast;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.steps.Step;
import java.util.List;

/**
 * Finds steps that would skip, strand or repeat messages in a way that their plan does not show. {@code apply} checks
 * all remaining steps before a run, and each step again before its call.
 */
public record MessageEffectCheck(Plan plan, MessageForecast forecast) {
    /** Refuses a plan whose remaining steps have such effects. */
    public void check(Progress progress) throws ApplyFailure {
        List<MessageEffect> unapproved = findUnapproved(plan.steps().stream()
                .filter(step -> !progress.isDone(step.id()))
                .toList());
        if (!unapproved.isEmpty()) {
            throw refuse(unapproved);
        }
    }

    /** A greater count is no reason: every stream that is in use has grown since the plan was created. */
    List<MessageEffect> findUnapproved(List<Step> steps) {
        if (plan.limits() == null) {
            return List.of(); // Formats 1 and 2 cannot show these effects.
        }
        return forecast.findEffects(plan, steps).stream()
                .filter(effect -> !effect.isImpliedByChange())
                .filter(effect -> plan.messageEffects().stream().noneMatch(effect::isLike))
                .toList();
    }

    /** Returns the failure that ends a run before a step with unapproved effects. */
    ApplyFailure stopBefore(Step step, List<MessageEffect> unapproved, Progress progress) {
        if (!progress.hasAnyCall()) {
            return refuse(unapproved);
        }
        return ApplyFailure.stopped(
                Reason.BEYOND_APPROVAL,
                """
                step %s would affect messages that the approval does not cover

                The plan is partly applied, and this step has changed nothing:%s

                Create and review a plan for the rest, which shows how to keep these messages.""",
                StepLabels.idAndTitle(step),
                ApplyFailure.formatList(describeUnapproved(unapproved)));
    }

    private ApplyFailure refuse(List<MessageEffect> unapproved) {
        return ApplyFailure.stale(Reason.PLAN_STALE, describeUnapproved(unapproved));
    }

    private List<String> describeUnapproved(List<MessageEffect> effects) {
        return effects.stream()
                .map(effect -> plan.withAccountNames(describe(effect)) + ", which the plan does not show")
                .toList();
    }

    public static String describe(MessageEffect effect) {
        return effect.consumer() == null
                ? Messages.format(
                        "stream `%s`, from its origin `%s`: %s", effect.stream(), effect.origin(), effect.summarize())
                : Messages.format(
                        "consumer `%s` of stream `%s`: %s", effect.consumer(), effect.stream(), effect.summarize());
    }
}
