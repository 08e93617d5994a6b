package io.stretchc.render;

import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.StepState;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Renders a plan as plain text. Use the static methods; an instance is one rendering in progress.
 *
 * @param text the text so far
 */
public record TextPlan(Screen screen, TextLines text) {
    private static final String DETAIL_INDENT = "     ";
    private static final String DETAIL_HANGING_INDENT = "       ";

    /** How much is shown of the steps. */
    private enum StepDetail {
        /** One line for each group of similar steps. */
        TITLES,
        /** Every step with its reason, conditions, manual instructions and undo. */
        FULL
    }

    /** Renders the plan with all details of its steps, for a file. */
    public static String render(PlanView view) {
        return render(view, Screen.FILE);
    }

    /** Renders the plan with all details of its steps. */
    public static String render(PlanView view, Screen screen) {
        return new TextPlan(screen, new TextLines()).renderPlan(view, StepDetail.FULL);
    }

    /** Renders the plan with one line for each group of similar steps. */
    public static String summary(PlanView view, Screen screen) {
        return new TextPlan(screen, new TextLines()).renderPlan(view, StepDetail.TITLES);
    }

    private String renderPlan(PlanView view, StepDetail detail) {
        Plan plan = view.plan();
        if (plan.isEmpty()) {
            addParagraph("", "", PlanDescriptions.describeEmptyPlan(plan));
        } else {
            addHeader(view);
            addLossReport(plan);
            addWarnings(plan);
            addSteps(view, detail);
            if (!view.file().isEmpty()) {
                text.add("\nTo apply it\n  " + Messages.escapeControls(view.applyCommand()) + "\n");
            }
        }
        return screen.wrapLines(text.toString());
    }

    private void addHeader(PlanView view) {
        Plan plan = view.plan();
        text.add(Messages.escapeControls(plan.scenario().title()) + "\n\n");
        TextTable table = screen.newTable()
                .addRow("plan", screen.isTerminal() ? Plan.shortId(view.id()) : view.id())
                .addRow("cluster", Messages.escapeControls(plan.cluster()) + ", nats-server " + plan.version());
        String technique = PlanDescriptions.describeTechnique(plan);
        if (!technique.isEmpty()) {
            table.addRow("technique", technique);
        }
        StepId pointOfNoReturn = plan.pointOfNoReturn();
        table.addRow(
                "point of no return",
                pointOfNoReturn == null ? "none, every step can be undone" : pointOfNoReturn.text());
        text.add(table.render("  "));
        addParagraph("  ", "  ", plan.strategy().reason());
    }

    private void addLossReport(Plan plan) {
        text.add("\nWhat may be lost\n");
        List<LossRow.SimilarRows> losses = LossRow.groupAll(plan);
        if (losses.isEmpty()) {
            addParagraph("  ", "  ", PlanDescriptions.describeEmptyLossReport(plan));
        }
        for (LossRow.SimilarRows rows : losses) {
            LossRow first = rows.first();
            text.add("  " + Messages.escapeControls(first.name() + " of " + first.account() + ": " + first.outcome())
                    + "\n");
            addParagraph("    ", "    ", first.explanation());
            if (!rows.others().isEmpty()) {
                addParagraph("    ", "    ", "The same for " + rows.joinOtherLabels());
            }
        }
    }

    private void addWarnings(Plan plan) {
        if (!plan.warnings().isEmpty()) {
            text.add("\nBefore you approve\n");
            plan.warnings().forEach(warning -> addParagraph("  - ", "    ", warning));
        }
    }

    private void addSteps(PlanView view, StepDetail detail) {
        text.add("\nSteps\n");
        if (detail == StepDetail.FULL) {
            addParagraph("  ", "  ", PlanDescriptions.CONTEXTS_NOTE);
        }
        var firstNumberByKey = new LinkedHashMap<Object, Integer>();
        for (StepGroup group : StepGroup.groupAll(view.plan())) {
            if (view.plan().isPointOfNoReturn(group.steps().get(0))) {
                text.add("  ---- point of no return: what follows cannot be undone ----\n");
            }
            if (detail == StepDetail.TITLES) {
                addTitle(group, view);
            } else {
                addEachStep(group, view, firstNumberByKey);
            }
        }
    }

    /**
     * Adds the steps of a group one by one. A step that is similar to an earlier one refers to it for its details.
     *
     * @param firstNumberByKey the number of the first step with each {@link StepGroup#similarityKey}; this method adds
     *     to it
     */
    private void addEachStep(StepGroup group, PlanView view, Map<Object, Integer> firstNumberByKey) {
        int number = group.firstNumber();
        for (Step step : group.steps()) {
            addTitle(StepGroup.ofSingleStep(number, step), view);
            Integer similarStep = firstNumberByKey.putIfAbsent(StepGroup.similarityKey(step), number);
            if (similarStep == null) {
                addDetails(step);
            } else {
                addManualInstructions(step);
                text.add(DETAIL_INDENT + "reason, conditions and undo: as in step " + similarStep + "\n");
            }
            number++;
        }
    }

    private void addTitle(StepGroup group, PlanView view) {
        List<Step> steps = group.steps();
        String progress = RunProgress.describe(steps, view);
        String title = Messages.escapeControls(group.title());
        if (RunProgress.combinedState(steps, view) == StepState.SKIPPED) {
            // Scripts read `done` in the brackets as "nothing is left to do", so the skip goes before the title.
            title = progress.toUpperCase(Locale.ROOT) + ": " + title;
            progress = "done";
        }
        StepId firstId = steps.get(0).id();
        StepId lastId = steps.get(steps.size() - 1).id();
        String ids = firstId.equals(lastId) ? firstId.text() : firstId + " to " + lastId;
        text.add("%3s. ".formatted(group.numberRange()));
        text.addLine(
                "%s  [%s, %s%s]",
                title,
                ids,
                PlanDescriptions.describeRisk(group.highestRisk()),
                progress.isEmpty() ? "" : ", " + progress);
    }

    private void addDetails(Step step) {
        addParagraph(DETAIL_INDENT, DETAIL_INDENT, step.reason());
        step.before().forEach(condition -> addDetail("before", condition.describe()));
        addManualInstructions(step);
        String timeout = ", within " + PlanDescriptions.describeTimeout(step);
        step.after().forEach(condition -> addDetail("after", condition.describe() + timeout));
        addDetail("undo", PlanDescriptions.describeUndo(step));
    }

    private void addManualInstructions(Step step) {
        step.byHand()
                .commands()
                .forEach(command -> text.add(DETAIL_INDENT + "$ " + Messages.escapeControls(command) + "\n"));
        addDetail("by hand", step.byHand().instructions());
    }

    private void addDetail(String label, String content) {
        addParagraph(DETAIL_INDENT + label + ": ", DETAIL_HANGING_INDENT, content);
    }

    private void addParagraph(String firstPrefix, String otherPrefix, String content) {
        text.add(screen.wrapParagraph(firstPrefix, otherPrefix, Messages.escapeControls(content)));
    }
}
