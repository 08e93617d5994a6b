package io.stretchc.render;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.template.PackagedText;
import io.stretchc.platform.template.Template;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.render.plan.LimitsText;
import io.stretchc.render.plan.MarkdownPlanPreview;
import io.stretchc.render.plan.MarkdownTables;
import io.stretchc.render.plan.PlanDescriptions;
import io.stretchc.render.plan.PlanPage;
import io.stretchc.render.plan.TextPlanChanges;
import java.util.List;

/**
 * Renders a plan as GitHub-flavoured Markdown for its approver: the summary, the changes, the data at risk, the
 * warnings, the steps and the apply command. The details of the steps are folded, or left out.
 */
public final class MarkdownPlan {
    private MarkdownPlan() {}

    private record Variables(
            @JsonUnwrapped PlanPage.Variables<String> page,
            @JsonProperty("changes") List<String> changes,
            @JsonProperty("changes_fence") String changesFence,
            @JsonProperty("tables") MarkdownTables tables,
            @JsonProperty("has_details") boolean hasDetails,
            @JsonProperty("details_note") String detailsNote) {}

    /** Renders a plan that was made from a snapshot, with the details of its steps. */
    public static String render(PlanView view) {
        return render(view, TextPlan.StepDetail.FULL);
    }

    /** Renders a plan with one row for each group of similar steps, and for {@code FULL} with their details. */
    public static String render(PlanView view, TextPlan.StepDetail detail) {
        if (view.plan().isEmpty()) {
            return Markdown.escapeSentence(PlanDescriptions.describeEmptyPlan(view.plan())) + "\n";
        }
        var page = new PlanPage<>(view, Markdown::escapeName, Markdown::escapeSentence);
        List<String> changes = TextPlanChanges.render(page.listedChanges(), Screen.FILE, "")
                .lines()
                .toList();
        PlanPage.Variables<String> shared = page.buildVariables(LimitsText.of(view.plan(), detail));
        String detailsNote = view.file().isEmpty()
                ? ""
                : "For the details of each step: " + Messages.quoteVerbatim(view.detailsCommand());
        var variables = new Variables(
                shared,
                changes,
                Markdown.fenceFor(changes),
                MarkdownTables.of(shared),
                detail == TextPlan.StepDetail.FULL,
                Markdown.escapeSentence(detailsNote));
        return Template.plain(PackagedText.read("render/plan.md.j2")).render(JsonResult.toMap(variables));
    }

    /** Renders a preview: a plan that was made from the topology alone, for a loss that has not happened. */
    public static String foreseen(Plan plan) {
        return MarkdownPlanPreview.render(plan);
    }
}
