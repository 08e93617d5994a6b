package io.stretchc.render.stages;

import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.render.Screen;
import io.stretchc.render.TextLines;
import io.stretchc.render.TextPlan;
import io.stretchc.render.TextTable;
import io.stretchc.render.plan.PlanSummary;
import java.util.List;
import java.util.Locale;

/** Renders a plan with stages as plain text. The plans of its stages appear as they do by themselves. */
public final class TextStagedPlan {
    private static final String INDENT = "  ";

    private final StagedPlanView view;
    private final Screen screen;
    private final TextPlan.StepDetail detail;
    private final TextLines text = new TextLines();

    private TextStagedPlan(StagedPlanView view, Screen screen, TextPlan.StepDetail detail) {
        this.view = view;
        this.screen = screen;
        this.detail = detail;
    }

    public static String render(StagedPlanView view, Screen screen, TextPlan.StepDetail detail) {
        return view.plan().isEmpty()
                ? "No changes. The mirrored clusters match the topology.\n"
                : new TextStagedPlan(view, screen, detail).render();
    }

    private String render() {
        StagedPlan plan = view.plan();

        text.add(view.nameOfClusters() + " " + Messages.escapeControls(plan.cluster()) + "\n");
        text.add(INDENT + "Plan ID:  " + (screen.isTerminal() ? Plan.shortId(view.id()) : view.id()) + "\n");
        text.add("\nPlan: " + Messages.escapeControls(plan.title()) + ".\n");
        plan.findLeftOut()
                .ifPresent(leftOut ->
                        text.add(screen.wrapParagraph(INDENT, INDENT, Messages.escapeControls(leftOut.describe()))));
        addStages();
        plan.replacements().stream()
                .map(ReplacementText::new)
                .forEach(replacement ->
                        addList(Messages.escapeControls(replacement.headline()), replacement.sentences()));
        plan.stages().forEach(this::addPlan);
        OutlookTable.allOf(plan).forEach(this::addOutlooks);
        List<String> consumers = view.describeConsumers();
        addList("Consumers", consumers.stream().limit(maxRows()).toList());
        addOmitted(consumers.size());
        addList("Warnings", plan.warnings());
        addList("Limits of the approval", new ApprovalRules(plan).describe());
        if (!view.file().isEmpty()) {
            text.add("\nTo apply this plan\n" + INDENT + Messages.escapeControls(view.applyCommand()) + "\n");
        }
        return screen.wrapLines(text.toString());
    }

    private void addStages() {
        TextTable table = screen.newTable();
        List<Stage> stages = view.plan().stages();
        for (int i = 0; i < stages.size(); i++) {
            String id = detail == TextPlan.StepDetail.COUNT
                    ? ""
                    : stages.get(i).id().text();
            table.addRow((i + 1) + ".", Messages.escapeControls(view.describe(stages.get(i))), id);
        }
        text.add("\nStages\n" + table.render(INDENT));
    }

    private void addPlan(Stage stage) {
        Plan plan = StagedPlanView.findShownPlan(stage).orElse(null);
        if (plan != null) {
            var narrower = new Screen(screen.isTerminal() ? screen.columns() - INDENT.length() : 0, screen.colour());
            String rendered = TextPlan.renderStage(plan, narrower, detail);
            String site = stage.siteView() == null
                    ? ""
                    : ", in site " + Messages.escapeControls(stage.site().text());
            text.add("\nStage " + (view.plan().stages().indexOf(stage) + 1) + site + "\n");
            rendered.lines().forEach(line -> text.add((line.isEmpty() ? "" : INDENT + line) + "\n"));
        }
    }

    private void addOutlooks(OutlookTable outlooks) {
        TextTable table = screen.newTable()
                .addRow(outlooks.columns().stream()
                        .map(column -> column.toUpperCase(Locale.ROOT))
                        .toArray(String[]::new));
        outlooks.rows().stream()
                .limit(maxRows())
                .forEach(row ->
                        table.addRow(row.stream().map(Messages::escapeControls).toArray(String[]::new)));
        text.add("\n" + Messages.escapeControls(outlooks.heading()) + "\n" + table.render(INDENT));
        addOmitted(outlooks.rows().size());
        outlooks.notes().forEach(note -> text.add(screen.wrapParagraph(INDENT, INDENT, note)));
    }

    private void addList(String heading, List<String> sentences) {
        if (!sentences.isEmpty()) {
            text.add("\n" + heading + "\n");
            sentences.forEach(
                    sentence -> text.add(screen.wrapParagraph("  - ", "    ", Messages.escapeControls(sentence))));
        }
    }

    private void addOmitted(int total) {
        if (total > maxRows()) {
            text.add(INDENT + "and " + (total - maxRows()) + " more; `stretchc show --details` lists all\n");
        }
    }

    private int maxRows() {
        return detail == TextPlan.StepDetail.FULL ? Integer.MAX_VALUE : PlanSummary.MAX_TEXT_ROWS;
    }
}
