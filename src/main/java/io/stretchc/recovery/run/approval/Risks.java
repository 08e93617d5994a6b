package io.stretchc.recovery.run.approval;

import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.MessageEffect;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.function.Predicate;

/**
 * What an approval is about: steps, and the data that they put at risk. {@link ApprovalCheck} compares those that were
 * approved with those of a new plan, or of a single step in the present state of the cluster.
 */
public record Risks(
        List<Step> steps, List<LossEntry> losses, List<ConsumerLoss> consumers, List<MessageEffect> messageEffects) {

    /**
     * Returns the risks of a plan that was created from a snapshot alone. Its message effects are only estimates, so
     * they are left out, and counted before each step.
     */
    public static Risks ofNewPlan(Plan plan) {
        return new Risks(plan.steps(), plan.losses(), plan.consumers(), List.of());
    }

    public static Risks ofMessageEffects(List<MessageEffect> effects) {
        return new Risks(List.of(), List.of(), List.of(), effects);
    }

    public static Risks ofData(List<LossEntry> losses, List<ConsumerLoss> consumers) {
        return new Risks(List.of(), losses, consumers, List.of());
    }

    public Risks withSteps(List<Step> others) {
        return new Risks(others, losses, consumers, messageEffects);
    }

    /** Leaves out the data of other streams. */
    public Risks forStreams(Predicate<StreamId> keepsStream) {
        return new Risks(
                steps,
                losses.stream().filter(loss -> keepsStream.test(loss.id())).toList(),
                consumers.stream()
                        .filter(loss -> keepsStream.test(loss.streamId()))
                        .toList(),
                messageEffects.stream()
                        .filter(effect -> keepsStream.test(effect.stream()))
                        .toList());
    }

    /** Describes an effect as an item of a list. */
    public static String describe(MessageEffect effect) {
        return effect.consumer() == null
                ? Messages.format(
                        "stream `%s`, from its origin `%s`: %s", effect.stream(), effect.origin(), effect.summarize())
                : Messages.format(
                        "consumer `%s` of stream `%s`: %s", effect.consumer(), effect.stream(), effect.summarize());
    }
}
