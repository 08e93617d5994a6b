package io.stretchc.render;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.plan.LimitsText;
import io.stretchc.render.plan.PlanChange;
import io.stretchc.render.plan.PlanPage;
import io.stretchc.render.plan.ServerOutcomes;
import io.stretchc.render.plan.ServerOutcomes.ServerOutcome;
import io.stretchc.render.plan.SiteDiagrams;
import java.util.List;
import java.util.Locale;

/**
 * Renders a plan as a self-contained HTML page for screens and for print: the summary, the changes, the data at risk,
 * the warnings, the steps, the apply command, and a diagram of the servers.
 */
public final class HtmlPlan {
    private HtmlPlan() {}

    private record Variables(
            @JsonUnwrapped PlanPage.Variables<List<Fragment>> page,
            @JsonProperty("changes") List<ChangeVariables> changes,
            @JsonProperty("sites") List<SiteDiagrams.SiteBox> sites) {}

    private record ChangeVariables(
            @JsonProperty("symbol") String symbol,
            @JsonProperty("colour") String colour,
            @JsonProperty("subject") String subject,
            @JsonProperty("details") List<String> details) {}

    /** Renders the plan with the template {@code plan.html.j2}. */
    public static String render(PlanView view, HtmlTemplate template) {
        var page = new PlanPage<>(view, Messages::escapeControls, Fragment::split);
        List<ServerOutcome> servers = ServerOutcomes.of(view);
        boolean needsDiagram = !servers.stream().allMatch(ServerOutcome::runsThroughout);
        var variables = new Variables(
                page.buildVariables(LimitsText.of(view.plan(), TextPlan.StepDetail.GROUPS)),
                page.listedChanges().stream().map(HtmlPlan::buildChange).toList(),
                needsDiagram ? SiteDiagrams.layOut(servers) : List.of());
        return template.render(JsonResult.toMap(variables));
    }

    private static ChangeVariables buildChange(PlanChange change) {
        return new ChangeVariables(
                change.kind().symbol(),
                change.kind().colour().name().toLowerCase(Locale.ROOT),
                Messages.escapeControls(change.subject()),
                change.details().stream().map(Messages::escapeControls).toList());
    }
}
