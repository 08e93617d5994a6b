package io.stretchc.render;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.template.PackagedText;
import io.stretchc.platform.template.Template;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.render.plan.MarkdownPlanPreview;
import io.stretchc.render.plan.PlanDescriptions;
import io.stretchc.render.plan.PlanPage;
import io.stretchc.render.plan.TextPlanChanges;
import java.util.List;

/**
 * Renders a plan as GitHub-flavoured Markdown for its approver: the summary, the changes, the data at risk, the
 * warnings, the steps and the apply command. Only the details of the steps are folded.
 */
public final class MarkdownPlan {
    private MarkdownPlan() {}

    private record Variables(
            @JsonUnwrapped PlanPage.Variables<String> page,
            @JsonProperty("changes") List<String> changes,
            @JsonProperty("changes_fence") String changesFence) {}

    /** Renders a plan that was made from a snapshot. */
    public static String render(PlanView view) {
        if (view.plan().isEmpty()) {
            return Markdown.escapeSentence(PlanDescriptions.describeEmptyPlan(view.plan())) + "\n";
        }
        var page = new PlanPage<>(view, Markdown::escapeName, Markdown::escapeSentence);
        List<String> changes = TextPlanChanges.render(page.listedChanges(), Screen.FILE, "")
                .lines()
                .toList();
        var variables = new Variables(page.buildVariables(), changes, Markdown.fenceFor(changes));
        return Template.plain(PackagedText.read("render/plan.md.j2")).render(JsonResult.toMap(variables));
    }

    /** Renders a preview: a plan that was made from the topology alone, for a loss that has not happened. */
    public static String foreseen(Plan plan) {
        return MarkdownPlanPreview.render(plan);
    }
}
