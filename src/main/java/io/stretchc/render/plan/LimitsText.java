package io.stretchc.render.plan;

import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.ApprovalLimits.Allowance;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.render.TextPlan;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a plan states the limits of its approval: in a section, or, if there is little to decide, after its number of steps.
 *
 * @param rules the items of that section; empty if the plan has none
 * @param suffixOfSteps sentences, each after a space
 */
public record LimitsText(List<String> rules, String suffixOfSteps) {
    /** What a plan allows because it, or a successor, may move a stream. */
    private static final List<Allowance> OF_MOVES =
            List.of(Allowance.MOVE_UNDECLARED_STREAMS, Allowance.INTERRUPT_NEW_CONSUMERS);

    /** Returns the limits for a plan that is shown with this much of its steps. */
    public static LimitsText of(Plan plan, TextPlan.StepDetail detail) {
        return detail == TextPlan.StepDetail.FULL ? inFull(plan) : inBrief(plan);
    }

    private static LimitsText inFull(Plan plan) {
        ApprovalLimits limits = plan.limits();
        if (limits == null || plan.isEmpty()) {
            return new LimitsText(List.of(), "");
        }
        List<String> rules = limits.describe();
        return rules.size() == 1 ? new LimitsText(List.of(), " " + rules.get(0)) : new LimitsText(rules, "");
    }

    /** Gives the allowances for moves no section if they only concern streams that do not exist yet. */
    private static LimitsText inBrief(Plan plan) {
        ApprovalLimits limits = plan.limits();
        if (limits == null
                || plan.isEmpty()
                || !OF_MOVES.containsAll(limits.allowances())
                || movesExistingStream(plan)) {
            return inFull(plan);
        }
        String ofMoves = plan.allows(Allowance.INTERRUPT_NEW_CONSUMERS)
                ? " If it moves a new stream, that can reset the consumers of that stream."
                : "";
        return new LimitsText(List.of(), " " + limits.describe().get(0) + ofMoves);
    }

    private static boolean movesExistingStream(Plan plan) {
        List<Action> actions = plan.steps().stream().map(Step::action).toList();
        Set<StreamId> created = actions.stream()
                .filter(action -> action.is(Trait.CREATES_STREAM))
                .flatMap(action -> Stream.ofNullable(action.stream()))
                .collect(Collectors.toCollection(TreeSet::new));
        return actions.stream()
                .filter(action -> action.is(Trait.CHANGES_REPLICAS)
                        || action.awaitsReplication()
                        || action.removedStreamPeer() != null)
                .anyMatch(action -> !created.contains(action.stream()));
    }
}
