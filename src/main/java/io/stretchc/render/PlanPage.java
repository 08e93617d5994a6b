package io.stretchc.render;

import static io.stretchc.platform.json.JsonResult.all;
import static io.stretchc.platform.json.JsonResult.fields;

import io.stretchc.language.diag.Quote;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.recovery.journal.StepState;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What the pages about a plan show, as values of their templates.
 *
 * @param name escapes what is a name as a whole
 * @param sentence marks the names in a sentence, which stand in backticks
 */
record PlanPage(PlanView view, UnaryOperator<String> name, Function<String, ?> sentence) {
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
        return fields(
                "name", name.apply(l.name()),
                "account", name.apply(l.account()),
                "fate", l.fate(),
                "bad", l.bad(),
                "why", sentence.apply(l.why()),
                "others", alike.size() - 1,
                "names", name.apply(PlanWords.others(alike)));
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
                "before", all(step.before(), c -> sentence.apply(c.sentence())),
                "after", all(step.after(), c -> sentence.apply(c.sentence())),
                "undo", sentence.apply(step.undo() == null ? "cannot be undone" : step.undo()));
    }

    private Map<String, @Nullable Object> byHand(Step step) {
        List<String> commands = step.byHand().commands();
        return fields(
                "id", Quote.shown(step.id().text()),
                "expect", sentence.apply(step.byHand().expect()),
                "commands", all(commands, Quote::shown),
                "fence", Markdown.fence(commands));
    }
}
