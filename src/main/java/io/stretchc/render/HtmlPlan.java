package io.stretchc.render;

import static io.stretchc.platform.json.JsonResult.fields;

import io.stretchc.language.diag.Messages;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Renders a plan as one HTML file, to read on any screen and to print: the command and how long it takes, the loss report, the
 * steps, of which one stands for those like it, and the servers.
 */
public final class HtmlPlan {
    private HtmlPlan() {}

    /** The plan as an HTML page. */
    public static String render(PlanView view, HtmlTemplate template) {
        List<PlanScene.Figure> servers = new PlanScene(view).figures();
        boolean changed = servers.stream().anyMatch(f -> f.before() != f.after() || f.after() != PlanScene.Mark.ALIVE);
        return template.render(fields(
                "", new PlanPage(view, Messages::shown, HtmlPlan::marked).values(),
                "command", Messages.shown(view.command()),
                "time", marked(PlanTime.text(view.plan())),
                "sites", changed ? PlanPicture.of(servers) : List.of(),
                "id", Messages.shown(view.id())));
    }

    /** Splits a sentence at its backticks: every second part is code. */
    private static List<Object> marked(String sentence) {
        String[] parts = Messages.shown(sentence).split("`", -1);
        return IntStream.range(0, parts.length)
                .filter(i -> !parts[i].isEmpty())
                .<Object>mapToObj(i -> fields("code", i % 2 == 1, "text", parts[i]))
                .toList();
    }
}
