package io.stretchc.render;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.ServerOutcomes.ServerOutcome;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Renders a plan as a self-contained HTML page for screens and for print: the command and its duration, the loss
 * report, the steps, and a diagram of the servers.
 */
public final class HtmlPlan {
    private HtmlPlan() {}

    private record Variables(
            @JsonUnwrapped PlanPage.Variables<List<Fragment>> page,
            @JsonProperty("command") String command,
            @JsonProperty("time") List<Fragment> time,
            @JsonProperty("sites") List<SiteDiagrams.SiteBox> sites,
            @JsonProperty("id") String id) {}

    /** A part of a sentence that is either code or prose. */
    private record Fragment(
            @JsonProperty("code") boolean code,
            @JsonProperty("text") String text) {}

    /** Renders the plan with the template {@code plan.html.j2}. */
    public static String render(PlanView view, HtmlTemplate template) {
        var page =
                new PlanPage<>(view, PlanPage.Source.OBSERVATION, Messages::escapeControls, HtmlPlan::splitAtBackticks);
        List<ServerOutcome> servers = ServerOutcomes.of(view);
        boolean needsDiagram = !servers.stream().allMatch(ServerOutcome::runsThroughout);
        var variables = new Variables(
                page.buildVariables(),
                Messages.escapeControls(view.applyCommand()),
                splitAtBackticks(PlanTimeEstimate.describe(view.plan())),
                needsDiagram ? SiteDiagrams.layOut(servers) : List.of(),
                Messages.escapeControls(view.id()));
        return template.render(JsonResult.toMap(variables));
    }

    /** Splits a sentence into fragments. Every second part is between backticks, and so is code. */
    private static List<Fragment> splitAtBackticks(String sentence) {
        String[] parts = Messages.escapeControls(sentence).split("`", -1);
        return IntStream.range(0, parts.length)
                .filter(i -> !parts[i].isEmpty())
                .mapToObj(i -> new Fragment(i % 2 == 1, parts[i]))
                .toList();
    }
}
