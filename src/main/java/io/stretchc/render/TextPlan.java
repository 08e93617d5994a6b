package io.stretchc.render;

import io.stretchc.language.diag.Messages;
import io.stretchc.recovery.journal.StepState;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;

/** A plan for a terminal. */
public record TextPlan(Screen screen, TextLines text) {
    /** The plan as text for a file. */
    public static String render(PlanView view) {
        return render(view, Screen.FILE);
    }

    public static String render(PlanView view, Screen screen) {
        return new TextPlan(screen, new TextLines()).render(view, false);
    }

    /** The plan as text, with one line for each step. */
    public static String summary(PlanView view, Screen screen) {
        return new TextPlan(screen, new TextLines()).render(view, true);
    }

    private String render(PlanView view, boolean brief) {
        Plan plan = view.plan();
        if (plan.isEmpty()) {
            return screen.lines(screen.paragraph("", "", Messages.shown(EmptyPlanText.of(plan))));
        }
        text.add(Messages.shown(plan.scenario().title()) + "\n\n");
        var facts = screen.table()
                .add("plan", screen.columns() == 0 ? view.id() : Plan.shortId(view.id()))
                .add("cluster", Messages.shown(plan.cluster()) + ", nats-server " + plan.version());
        if (!PlanWords.technique(plan).isEmpty()) {
            facts.add("technique", PlanWords.technique(plan));
        }
        StepId turn = plan.pointOfNoReturn();
        facts.add("point of no return", turn == null ? "none, every step can be undone" : turn.text());
        text.add(facts.text("  "));
        paragraph("  ", "  ", plan.strategy().reason());
        text.add("\nWhat may be lost\n");
        List<List<PlanWords.Loss>> losses = PlanWords.losses(plan);
        if (losses.isEmpty()) {
            paragraph("  ", "  ", PlanWords.noLoss(plan));
        }
        for (List<PlanWords.Loss> alike : losses) {
            PlanWords.Loss l = alike.get(0);
            text.add("  " + Messages.shown(l.name() + " of " + l.account() + ": " + l.fate()) + "\n");
            paragraph("    ", "    ", l.why());
            if (alike.size() > 1) {
                paragraph("    ", "    ", "The same for " + PlanWords.others(alike));
            }
        }
        text.add(plan.warnings().isEmpty() ? "" : "\nBefore you approve\n");
        plan.warnings().forEach(w -> paragraph("  - ", "    ", w));
        text.add("\nSteps\n");
        if (!brief) {
            paragraph("  ", "  ", PlanWords.CONTEXTS);
        }
        steps(view, brief);
        text.add(view.file().isEmpty() ? "" : "\nTo apply it\n  " + Messages.shown(view.command()) + "\n");
        return screen.lines(text.toString());
    }

    private void paragraph(String first, String rest, String said) {
        text.add(screen.paragraph(first, rest, Messages.shown(said)));
    }

    private void steps(PlanView view, boolean brief) {
        var first = new LinkedHashMap<Object, Integer>();
        for (AlikeSteps group : AlikeSteps.of(view.plan())) {
            if (view.plan().turnsAt(group.steps().get(0))) {
                text.add("  ---- point of no return: what follows cannot be undone ----\n");
            }
            if (brief) {
                title(group, view);
                continue;
            }
            int number = group.number();
            for (Step step : group.steps()) {
                title(new AlikeSteps(number, 1, List.of(step)), view);
                Integer like = first.putIfAbsent(PlanWords.kind(step), number);
                number++;
                details(step, like == null);
                text.add(like == null ? "" : "     reason, conditions and undo: as in step " + like + "\n");
            }
        }
    }

    private void title(AlikeSteps steps, PlanView view) {
        String state = PlanWords.progress(steps.steps(), view);
        String title = Messages.shown(steps.title());
        if (PlanWords.state(steps.steps(), view) == StepState.SKIPPED) {
            // Scripts read `done` in the brackets as "nothing is left to do", so the skip goes before the title.
            title = state.toUpperCase(Locale.ROOT) + ": " + title;
            state = "done";
        }
        StepId first = steps.steps().get(0).id();
        StepId last = steps.steps().get(steps.steps().size() - 1).id();
        text.add("%3s. ".formatted(steps.numbers()));
        text.line(
                "%s  [%s, %s%s]",
                title,
                first.equals(last) ? first : first + " to " + last,
                PlanWords.risk(steps.risk()),
                state.isEmpty() ? "" : ", " + state);
    }

    /** What to do by hand for a step, and all else about it unless another one is the same in that. */
    private void details(Step step, boolean whole) {
        if (whole) {
            paragraph("     ", "     ", step.reason());
            step.before().forEach(c -> paragraph("     before: ", "       ", c.sentence()));
        }
        step.byHand().commands().forEach(c -> text.add("     $ " + Messages.shown(c) + "\n"));
        paragraph("     by hand: ", "       ", step.byHand().expect());
        if (whole) {
            String within = ", within " + PlanWords.duration(step.within());
            step.after().forEach(c -> paragraph("     after: ", "       ", c.sentence() + within));
            paragraph("     undo: ", "       ", step.undo() == null ? "cannot be undone" : step.undo());
        }
    }
}
