package io.stretchc.render;

import static io.stretchc.platform.json.JsonResult.fields;

import io.stretchc.language.diag.Messages;
import io.stretchc.platform.template.PackagedText;
import io.stretchc.platform.template.Template;
import io.stretchc.recovery.plan.Plan;

/** Renders a plan for a pull request: the command, the loss report and the warnings, then the steps; how each is done is folded. */
public final class MarkdownPlan {
    private MarkdownPlan() {}

    /** The plan as GitHub-flavoured Markdown. */
    public static String render(PlanView view) {
        if (view.plan().isEmpty()) {
            return Markdown.sentence(EmptyPlanText.of(view.plan())) + "\n";
        }
        String command = view.file().isEmpty() ? "" : "    " + view.command() + "\n\n";
        return render(
                page(view, PlanPage.Basis.OBSERVATION),
                command,
                " " + PlanTime.text(view.plan()),
                ", `" + view.id() + "`");
    }

    /** A plan for a loss that has not happened, which nobody can apply. */
    public static String foreseen(Plan plan) {
        String warning = Messages.text("""
                This plan was made from the topology alone, for the worst places that it allows for the streams. It has
                no message counts, and no conditions on streams, since they depend on the live data. When the loss has
                happened, do not follow it: run `stretchc plan`, which checks what is left.""");
        return render(page(new PlanView(plan, "", ""), PlanPage.Basis.TOPOLOGY), warning + "\n\n", "", "");
    }

    private static PlanPage page(PlanView view, PlanPage.Basis basis) {
        return new PlanPage(view, Markdown::plain, Markdown::sentence, basis);
    }

    private static String render(PlanPage page, String introduction, String time, String id) {
        return Template.plain(PackagedText.of("render/plan.md.j2"))
                .render(fields(
                        "", page.values(),
                        "introduction", introduction,
                        "after_count", time,
                        "after_technique", id));
    }
}
