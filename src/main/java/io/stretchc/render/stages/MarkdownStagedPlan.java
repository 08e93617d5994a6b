package io.stretchc.render.stages;

import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.render.Markdown;
import io.stretchc.render.Screen;
import io.stretchc.render.TextPlan;
import java.util.List;

/** Renders a plan with stages as GitHub-flavoured Markdown for its approver. */
public final class MarkdownStagedPlan {
    private MarkdownStagedPlan() {}

    /** Renders the plan, with this much of the steps of each stage. */
    public static String render(StagedPlanView view, TextPlan.StepDetail detail) {
        StagedPlan plan = view.plan();
        if (plan.isEmpty()) {
            return "No changes. The mirrored clusters match the topology.\n";
        }
        var text = new StringBuilder("# " + Markdown.escapeName(plan.cluster() + ": " + plan.title()) + "\n\n");
        text.append("Plan ID: `" + view.id() + "`\n");
        plan.findLeftOut().ifPresent(leftOut -> text.append("\n" + Markdown.escapeSentence(leftOut.describe()) + "\n"));
        text.append("\n## Stages\n\n");
        for (int i = 0; i < plan.stages().size(); i++) {
            text.append((i + 1) + ". "
                    + Markdown.escapeName(view.describe(plan.stages().get(i))) + "\n");
        }
        plan.replacements().stream()
                .map(ReplacementText::new)
                .forEach(replacement ->
                        appendList(text, Markdown.escapeName(replacement.headline()), replacement.sentences()));
        OutlookTable.allOf(plan).forEach(table -> appendTable(text, table));
        appendList(text, "Consumers", view.describeConsumers());
        appendList(text, "Warnings", plan.warnings());
        appendList(text, "Limits of the approval", new ApprovalRules(plan).describe());
        plan.stages().forEach(stage -> appendPlan(text, stage, detail));
        if (view.file().isEmpty()) {
            return text.toString();
        }
        String command = Messages.escapeControls(view.applyCommand());
        String fence = Markdown.fenceFor(List.of(command));
        return text + "\n## To apply this plan\n\n" + fence + "sh\n" + command + "\n" + fence + "\n";
    }

    private static void appendTable(StringBuilder text, OutlookTable table) {
        List<List<String>> rows = table.rows().stream()
                .map(row -> row.stream().map(Markdown::escapeName).toList())
                .toList();
        text.append("\n## " + Markdown.escapeName(table.heading()) + "\n")
                .append(Markdown.table(table.columns(), rows));
        table.notes().forEach(note -> text.append("\n" + Markdown.escapeSentence(note) + "\n"));
    }

    private static void appendList(StringBuilder text, String heading, List<String> sentences) {
        if (!sentences.isEmpty()) {
            text.append("\n## " + heading + "\n\n");
            sentences.forEach(sentence -> text.append("- " + Markdown.escapeSentence(sentence) + "\n"));
        }
    }

    private static void appendPlan(StringBuilder text, Stage stage, TextPlan.StepDetail detail) {
        Plan plan = StagedPlanView.findShownPlan(stage).orElse(null);
        if (plan != null) {
            String rendered = TextPlan.renderStage(plan, Screen.FILE, detail);
            String fence = Markdown.fenceFor(rendered.lines().toList());
            text.append(
                    "\n## " + Markdown.escapeName(stage.title()) + "\n\n" + fence + "text\n" + rendered + fence + "\n");
        }
    }
}
