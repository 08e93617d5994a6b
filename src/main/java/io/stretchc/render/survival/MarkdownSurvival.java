package io.stretchc.render.survival;

import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.render.Markdown;
import io.stretchc.render.TextLines;
import java.util.ArrayList;
import java.util.List;

/** Renders a survival table as GitHub-flavoured Markdown, for a pull request. */
public final class MarkdownSurvival {
    private MarkdownSurvival() {}

    public static String render(SurvivalTable table) {
        return render(table, "#");
    }

    /** Renders the table with headings one level deeper. */
    static String renderAsSection(SurvivalTable table) {
        return render(table, "##");
    }

    private static String render(SurvivalTable table, String heading) {
        var text = new TextLines();
        text.addLine(
                        "%s Fault tolerance of %s %s",
                        heading,
                        table.memberClusters().isEmpty() ? "cluster" : "super-cluster",
                        Markdown.escapeName(table.cluster()))
                .add("\n");
        text.addLine("%s.", Markdown.escapeName(SurvivalDescriptions.describeInput(table)));
        SurvivalDescriptions.findCaveat(table)
                .ifPresent(caveat -> text.add("\n" + Markdown.escapeSentence(caveat) + "\n"));
        List<List<String>> losses = SurvivalDescriptions.lossRows(table).stream()
                .map(MarkdownSurvival::escapeLossRow)
                .toList();
        text.add(Markdown.table(SurvivalDescriptions.lossHeader(table), losses));

        SurvivalDescriptions.explainOffline(table)
                .ifPresent(note -> text.add("\n" + Markdown.escapeSentence(note) + "\n"));
        SurvivalDescriptions.describeObstacles(table)
                .forEach(obstacle -> text.add("\n" + Markdown.escapeSentence(obstacle) + "\n"));

        List<List<String>> failures = SurvivalDescriptions.failureRows(table).stream()
                .map(MarkdownSurvival::escapeNames)
                .toList();
        if (!failures.isEmpty()) {
            text.add("\n" + heading + "# Simultaneous server failures\n"
                    + Markdown.table(SurvivalDescriptions.FAILURE_HEADER, failures));
        }

        text.add("\n" + heading + "# Quorum\n");
        List<List<String>> groups = SurvivalDescriptions.groupRows(table).stream()
                .map(MarkdownSurvival::escapeNames)
                .toList();
        return text.add(Markdown.table(SurvivalDescriptions.GROUP_HEADER, groups))
                .toString();
    }

    /** The last cell describes the recovery, and is the only one with commands in backticks. */
    private static List<String> escapeLossRow(List<String> cells) {
        int last = cells.size() - 1;
        var escaped = new ArrayList<>(escapeNames(cells.subList(0, last)));
        escaped.add(Markdown.escapeSentence(cells.get(last)));
        return escaped;
    }

    private static List<String> escapeNames(List<String> cells) {
        return cells.stream().map(Markdown::escapeName).toList();
    }
}
