package io.stretchc.render;

import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.StepState;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.defects.Defects;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.UnsafeMove;
import io.stretchc.render.plan.LimitsText;
import io.stretchc.render.plan.ManualScaleUp;
import io.stretchc.render.plan.OwnerTasks;
import io.stretchc.render.plan.PlanChange;
import io.stretchc.render.plan.PlanChanges;
import io.stretchc.render.plan.PlanDescriptions;
import io.stretchc.render.plan.PlanSummary;
import io.stretchc.render.plan.RunProgress;
import io.stretchc.render.plan.StepGroup;
import io.stretchc.render.plan.TextPlanChanges;
import io.stretchc.render.plan.TextPlanLosses;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Renders a plan as plain text: the summary, the changes, the data at risk, the warnings, the steps and the apply
 * command. Use the static methods; an instance is one rendering in progress.
 *
 * @param text the text so far
 */
public record TextPlan(Screen screen, TextLines text) {
    private static final String INDENT = "  ";
    private static final String DETAIL_INDENT = "     ";
    private static final String DETAIL_HANGING_INDENT = "       ";

    /** How much is shown of the steps. */
    public enum StepDetail {
        /** Only their number, and the first that is irreversible. */
        COUNT,
        /** One line for each group of similar steps. */
        GROUPS,
        /** One line for each step. */
        TITLES,
        /** Every step with its reason, conditions, manual instructions and undo. No list of the plan is cut short. */
        FULL
    }

    private enum Role {
        WHOLE_PLAN,
        STAGE
    }

    /** Renders the plan with all details of its steps, for a file. */
    public static String render(PlanView view) {
        return render(view, Screen.FILE);
    }

    /** Renders the plan with all details of its steps. */
    public static String render(PlanView view, Screen screen) {
        return render(view, screen, StepDetail.FULL);
    }

    /** Renders the plan with this much of its steps. */
    public static String render(PlanView view, Screen screen, StepDetail detail) {
        return new TextPlan(screen, new TextLines()).renderPlan(view, detail, Role.WHOLE_PLAN);
    }

    /** Renders the plan of a stage, without what the whole plan states. */
    public static String renderStage(Plan plan, Screen screen, StepDetail detail) {
        return new TextPlan(screen, new TextLines()).renderPlan(new PlanView(plan, "", ""), detail, Role.STAGE);
    }

    /** Renders the plan with one line for each group of similar steps. */
    public static String summary(PlanView view, Screen screen) {
        return render(view, screen, StepDetail.GROUPS);
    }

    private String renderPlan(PlanView view, StepDetail detail, Role role) {
        Plan plan = view.plan();
        if (plan.isEmpty()) {
            addParagraph("", "", PlanDescriptions.describeEmptyPlan(plan));
        } else {
            int maxRows = detail == StepDetail.FULL ? Integer.MAX_VALUE : PlanSummary.MAX_TEXT_ROWS;
            addHeader(view, role);
            addChanges(plan, maxRows);
            text.add("\n" + new TextPlanLosses(plan, screen, maxRows).render());
            text.add(
                    detail == StepDetail.FULL
                            ? OwnerTasks.renderInFull(plan, screen)
                            : OwnerTasks.renderSummary(view, screen));
            addWarnings(plan);
            addSteps(view, detail);
            if (!view.file().isEmpty()) {
                String command = screen.isTerminal() ? view.interactiveApplyCommand() : view.applyCommand();
                text.add("\nTo apply this plan\n" + INDENT + Messages.escapeControls(command) + "\n");
            }
        }
        return screen.wrapLines(text.toString());
    }

    private void addHeader(PlanView view, Role role) {
        Plan plan = view.plan();
        text.add("Cluster " + Messages.escapeControls(plan.cluster()) + " (nats-server " + plan.version() + ")\n");
        TextTable table = screen.newTable();
        if (role == Role.WHOLE_PLAN) {
            table.addRow("Plan ID:", screen.isTerminal() ? Plan.shortId(view.id()) : view.id());
        }
        table.addRow("Goal:", Messages.escapeControls(plan.title()));
        String technique = PlanDescriptions.describeTechnique(plan);
        if (!technique.isEmpty()) {
            table.addRow("Technique:", technique);
        }
        if (view.states() != null) {
            table.addRow("Progress:", RunProgress.describe(plan.steps(), view));
        }
        text.add(table.render(INDENT) + "\n" + PlanSummary.headline(plan) + "\n");
        if (role == Role.WHOLE_PLAN) {
            plan.findLeftOut().ifPresent(leftOut -> addParagraph(plan.withAccountNames(leftOut.describe())));
        }
    }

    private void addChanges(Plan plan, int maxRows) {
        PlanChanges changes = PlanChanges.of(plan);
        List<PlanChange> listed = changes.firstOfEachKind(maxRows);
        if (!listed.isEmpty()) {
            text.add("\nChanges\n" + TextPlanChanges.render(listed, screen, INDENT));
            changes.describeUnlisted(listed.size()).forEach(this::addParagraph);
        }
    }

    private void addWarnings(Plan plan) {
        if (!plan.warnings().isEmpty()) {
            text.add("\nWarnings\n");
            plan.warnings().forEach(warning -> addParagraph("  - ", "    ", plan.withAccountNames(warning)));
        }
    }

    private void addSteps(PlanView view, StepDetail detail) {
        Plan plan = view.plan();
        LimitsText limits = LimitsText.of(plan, detail);
        if (!limits.rules().isEmpty()) {
            text.add("\nLimits of the approval\n");
            limits.rules().forEach(rule -> addParagraph("  - ", "    ", rule));
        }
        text.add("\nSteps\n");
        addParagraph(PlanSummary.describeSteps(plan) + limits.suffixOfSteps());
        // For a change of the topology, the strategy mostly repeats the list of changes.
        if (detail != StepDetail.COUNT || !plan.scenario().changesTopology()) {
            addParagraph(plan.strategy().reason());
        }
        Optional<String> repairs = detail == StepDetail.FULL ? Defects.announce(plan) : Defects.announceBriefly(plan);
        repairs.ifPresent(this::addParagraph);
        Defects.describeUnchecked(plan).forEach(this::addParagraph);
        switch (detail) {
            case COUNT -> addDetailsCommand(view);
            case GROUPS -> addTitles(StepGroup.groupAll(plan), view);
            case TITLES -> addTitles(StepGroup.ofEachStep(plan), view);
            case FULL -> addStepsInFull(view);
        }
    }

    private void addDetailsCommand(PlanView view) {
        if (!view.file().isEmpty()) {
            text.add(INDENT + "For the details of each step: " + Messages.escapeControls(view.detailsCommand()) + "\n");
        }
    }

    private void addTitles(List<StepGroup> groups, PlanView view) {
        text.add("\n");
        groups.forEach(group -> addTitle(group, view));
    }

    /** A step that is similar to an earlier one refers to it for its reason, conditions and undo. */
    private void addStepsInFull(PlanView view) {
        addParagraph(PlanDescriptions.CONTEXTS_NOTE);
        text.add("\n");
        var firstNumberByKey = new LinkedHashMap<Object, Integer>();
        UnaryOperator<Step> withholding = // A stored plan can have such commands.
                UnsafeMove.withholdingCommands(view.plan().steps(), view.plan().version());
        for (StepGroup single : StepGroup.ofEachStep(view.plan())) {
            Step step = new ManualScaleUp(
                            view.plan(), withholding.apply(single.steps().get(0)))
                    .toShownStep();
            addTitle(single, view);
            Integer similarStep = firstNumberByKey.putIfAbsent(StepGroup.similarityKey(step), single.firstNumber());
            if (similarStep == null) {
                addDetails(step);
            } else {
                addManualInstructions(step);
                text.add(DETAIL_INDENT + "See step " + similarStep + " for the reason, the checks and how to undo.\n");
            }
        }
    }

    private void addTitle(StepGroup group, PlanView view) {
        List<Step> steps = group.steps();
        if (view.plan().isPointOfNoReturn(steps.get(0))) {
            text.add(INDENT + "---- " + PlanDescriptions.POINT_OF_NO_RETURN + " ----\n");
        }
        String progress = RunProgress.describe(steps, view);
        String title = Messages.escapeControls(view.plan().withAccountNames(group.title()));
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
        step.before().forEach(condition -> addDetail("requires", condition.describe()));
        addManualInstructions(step);
        String timeout = " (timeout " + PlanDescriptions.describeTimeout(step) + ")";
        step.after().forEach(condition -> addDetail("done when", condition.describe() + timeout));
        addDetail("undo", PlanDescriptions.describeUndo(step));
    }

    private void addManualInstructions(Step step) {
        step.byHand()
                .commands()
                .forEach(command -> text.add(DETAIL_INDENT + "$ " + Messages.escapeControls(command) + "\n"));
        addDetail(PlanDescriptions.labelInstructions(step), step.byHand().instructions());
    }

    private void addDetail(String label, String content) {
        addParagraph(DETAIL_INDENT + label + ": ", DETAIL_HANGING_INDENT, content);
    }

    private void addParagraph(String content) {
        addParagraph(INDENT, INDENT, content);
    }

    private void addParagraph(String firstPrefix, String otherPrefix, String content) {
        text.add(screen.wrapParagraph(firstPrefix, otherPrefix, Messages.escapeControls(content)));
    }
}
