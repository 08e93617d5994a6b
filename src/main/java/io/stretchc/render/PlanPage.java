package io.stretchc.render;

import static io.stretchc.platform.json.JsonResult.all;
import static io.stretchc.platform.json.JsonResult.fields;
import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.language.diag.Messages;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.recovery.journal.StepState;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the pages about a plan show, as values of their templates.
 *
 * @param name escapes what is a name as a whole
 * @param sentence marks the names in a sentence, which stand in backticks
 * @param basis what the plan was made from
 */
record PlanPage(PlanView view, UnaryOperator<String> name, Function<String, ?> sentence, Basis basis) {
    /** What a plan was made from. */
    enum Basis {
        /** A live cluster. */
        OBSERVATION,
        /** The topology alone: its message counts and sequences are placeholders, and are not shown. */
        TOPOLOGY
    }

    PlanPage(PlanView view, UnaryOperator<String> name, Function<String, ?> sentence) {
        this(view, name, sentence, Basis.OBSERVATION);
    }

    Map<String, @Nullable Object> values() {
        Plan plan = view.plan();
        return fields(
                "headline",
                        name.apply(
                                plan.isEmpty() ? "No changes" : plan.scenario().title()),
                "count", PlanWords.steps(plan),
                "contexts", PlanWords.CONTEXTS,
                "hint", sentence.apply(PlanWords.MORE),
                "progress", PlanWords.progress(plan.steps(), view),
                "no_loss", PlanWords.noLoss(plan),
                "losses", all(PlanWords.losses(plan), this::loss),
                "warnings", all(plan.warnings(), sentence),
                "steps", all(AlikeSteps.of(plan), this::steps),
                "cluster", name.apply(plan.cluster()),
                "version", plan.version().toString(),
                "technique", PlanWords.technique(plan),
                "reason", sentence.apply(plan.strategy().reason()));
    }

    private Map<String, @Nullable Object> loss(List<PlanWords.Loss> alike) {
        PlanWords.Loss l = alike.get(0);
        String why = l.why();
        String others = PlanWords.others(alike);
        if (basis == Basis.TOPOLOGY) {
            why = l.bad() ? "How much data is at risk is known only after the loss." : "No data is at risk.";
            others = alike.stream().skip(1).map(PlanWords.Loss::name).collect(Collectors.joining(", "));
        }
        return fields(
                "name", name.apply(l.name()),
                "account", name.apply(l.account()),
                "fate", l.fate(),
                "bad", l.bad(),
                "why", sentence.apply(why),
                "others", alike.size() - 1,
                "names", name.apply(others));
    }

    private Map<String, @Nullable Object> steps(AlikeSteps group) {
        StepState state = PlanWords.state(group.steps(), view);
        return fields(
                "number", group.number(),
                "numbers", group.numbers(),
                "title", name.apply(group.title()),
                "risk", JsonResult.word(group.risk()),
                "danger", group.risk() == Risk.SAFE ? "" : PlanWords.risk(group.risk()),
                "no_return", view.plan().turnsAt(group.steps().get(0)),
                "state", PlanWords.progress(group.steps(), view),
                "kind", state == null ? "none" : JsonResult.word(state).replace('_', '-'),
                "open", state == StepState.RUNNING || state == StepState.STOPPED,
                "first", all(group.first(), this::step),
                "each", all(group.shown(), this::byHand),
                "more", group.more());
    }

    private Map<String, @Nullable Object> step(Step step) {
        return fields(
                "within", PlanWords.duration(step.within()),
                "reason", sentence.apply(step.reason()),
                "before", conditions(step.before()),
                "after", conditions(step.after()),
                "undo", sentence.apply(step.undo() == null ? "cannot be undone" : step.undo()));
    }

    /** Conditions on streams have sequences. */
    private Object conditions(List<Condition> conditions) {
        List<Condition> shown = conditions.stream()
                .filter(condition -> basis == Basis.OBSERVATION || condition.stream() == null)
                .toList();
        return all(shown, condition -> sentence.apply(condition.sentence()));
    }

    private Map<String, @Nullable Object> byHand(Step step) {
        boolean expectsPlaceholder = basis == Basis.TOPOLOGY
                && step.action().stream() != null
                && step.action().is(WAITS);
        String expect = expectsPlaceholder
                ? "the replicas on reachable servers are current, and have every message that survived"
                : step.byHand().expect();
        List<String> commands = step.byHand().commands();
        return fields(
                "id", Messages.shown(step.id().text()),
                "expect", sentence.apply(expect),
                "commands", all(commands, Messages::shown),
                "fence", Markdown.fence(commands));
    }
}
