package io.stretchc.render;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.template.PackagedText;
import io.stretchc.platform.template.Template;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;

/**
 * Renders a plan as GitHub-flavoured Markdown for a pull request: the command, the loss report, the warnings and the
 * steps. The details of the steps are folded.
 */
public final class MarkdownPlan {
    private MarkdownPlan() {}

    private record Variables(
            @JsonUnwrapped PlanPage.Variables<String> page,
            @JsonProperty("introduction") String introduction,
            @JsonProperty("after_step_summary") String afterStepSummary,
            @JsonProperty("after_technique") String afterTechnique) {}

    /** Renders a plan that was made from a snapshot. */
    public static String render(PlanView view) {
        if (view.plan().isEmpty()) {
            return Markdown.escapeSentence(PlanDescriptions.describeEmptyPlan(view.plan())) + "\n";
        }
        String command = view.file().isEmpty() ? "" : "    " + view.applyCommand() + "\n\n";
        return renderTemplate(new Variables(
                buildPage(view, PlanPage.Source.OBSERVATION),
                command,
                " " + PlanTimeEstimate.describe(view.plan()),
                ", `" + view.id() + "`"));
    }

    /** Renders a preview: a plan that was made from the topology alone, for a loss that has not happened. */
    public static String foreseen(Plan plan) {
        String warning = Messages.format("""
                This plan was made from the topology alone, for the worst places that it allows for the streams. It has
                no message counts, and no conditions on streams, since they depend on the live data. When the loss has
                happened, do not follow it: run `stretchc plan`, which checks what is left.""");
        var view = new PlanView(plan, "", "");
        return renderTemplate(new Variables(buildPage(view, PlanPage.Source.TOPOLOGY), warning + "\n\n", "", ""));
    }

    private static PlanPage.Variables<String> buildPage(PlanView view, PlanPage.Source source) {
        return new PlanPage<>(view, source, Markdown::escapeName, Markdown::escapeSentence).buildVariables();
    }

    private static String renderTemplate(Variables variables) {
        return Template.plain(PackagedText.read("render/plan.md.j2")).render(JsonResult.toMap(variables));
    }
}
