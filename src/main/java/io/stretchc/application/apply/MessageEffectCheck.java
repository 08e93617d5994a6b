package io.stretchc.application.apply;

import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.MessageEffect;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.flow.MessageForecast;
import io.stretchc.recovery.plan.flow.StreamContents;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.steps.Step;
import java.util.List;

/** Refuses a plan whose remaining steps would skip, strand or repeat messages in a way that it does not show. */
record MessageEffectCheck(Plan plan, PlanInput input, StreamContents.Provider contents) {
    /** A greater count is no reason: every stream that is in use has grown since the plan was created. */
    void check(Progress progress) throws ApplyFailure {
        if (plan.limits() == null) {
            return; // Formats 1 and 2 cannot show these effects.
        }
        List<Step> pending = plan.steps().stream()
                .filter(step -> !progress.isDone(step.id()))
                .toList();
        List<String> unapproved = new MessageForecast(input, contents)
                .findEffects(plan, pending).stream()
                        .filter(effect -> !effect.isImpliedByChange())
                        .filter(effect -> plan.messageEffects().stream().noneMatch(effect::isLike))
                        .map(effect -> describe(effect) + ", which the plan does not show")
                        .toList();
        if (!unapproved.isEmpty()) {
            throw ApplyFailure.stale(ApplyFailure.Reason.PLAN_STALE, unapproved);
        }
    }

    static String describe(MessageEffect effect) {
        return effect.consumer() == null
                ? Messages.format(
                        "stream `%s`, from its origin `%s`: %s", effect.stream(), effect.origin(), effect.summarize())
                : Messages.format(
                        "consumer `%s` of stream `%s`: %s", effect.consumer(), effect.stream(), effect.summarize());
    }
}
