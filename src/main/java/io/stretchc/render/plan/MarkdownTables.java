package io.stretchc.render.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.render.Markdown;
import java.util.ArrayList;
import java.util.List;

/** The tables of a plan in Markdown. Each begins with an empty line, and ends without a line break. */
public record MarkdownTables(
        @JsonProperty("streams") String streams,
        @JsonProperty("consumers") String consumers,
        @JsonProperty("steps") String steps) {

    /** Lays out variables whose texts are escaped. */
    public static MarkdownTables of(PlanPage.Variables<String> page) {
        List<List<String>> streams = page.streams().rows().stream()
                .map(loss -> List.of(loss.name(), loss.messages(), emphasizeRisk(loss), loss.explanation()))
                .toList();
        List<List<String>> consumers = page.consumers().rows().stream()
                .map(loss -> List.of(loss.name(), emphasizeRisk(loss), loss.explanation()))
                .toList();
        return new MarkdownTables(
                render(List.of("Stream", "Messages", "At risk", "Details"), streams),
                render(List.of("Consumer", "At risk", "Details"), consumers),
                render(List.of("", "Step", "Risk"), listSteps(page)));
    }

    private static List<List<String>> listSteps(PlanPage.Variables<String> page) {
        var rows = new ArrayList<List<String>>();
        for (PlanPage.GroupVariables<String> group : page.groups()) {
            if (group.pointOfNoReturn()) {
                rows.add(List.of("", emphasize(page.pointOfNoReturn()), ""));
            }
            String progress = group.progress().isEmpty() ? "" : " " + emphasize(group.progress());
            rows.add(List.of(group.numberRange(), group.title() + progress, group.riskLabel()));
        }
        return rows;
    }

    private static String emphasizeRisk(PlanPage.LossVariables<String> loss) {
        return loss.losesData() ? emphasize(loss.atRisk()) : loss.atRisk();
    }

    private static String emphasize(String text) {
        return "**" + text + "**";
    }

    private static String render(List<String> header, List<List<String>> rows) {
        return Markdown.table(header, rows).stripTrailing();
    }
}
