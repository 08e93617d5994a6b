package io.stretchc.render;

import io.stretchc.change.survival.ServerFailures;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;

/** Renders a survival table as GitHub-flavoured Markdown, for a pull request. */
public final class MarkdownSurvival {
    private MarkdownSurvival() {}

    public static String render(SurvivalTable table) {
        var text = new TextLines();
        text.addLine("# What %s survives", Markdown.escapeName(table.cluster())).add("\n");
        text.addLine("%s.", Markdown.escapeName(SurvivalDescriptions.describeInput(table)));
        SurvivalDescriptions.findGatewayCaveat(table)
                .ifPresent(caveat -> text.add("\n" + Markdown.escapeSentence(caveat) + "\n"));
        List<List<String>> losses = SurvivalDescriptions.lossRows(table).stream()
                .map(MarkdownSurvival::escapeLossRow)
                .toList();
        text.add(Markdown.table(SurvivalDescriptions.lossHeader(table), losses));

        text.add("\n## Any servers at once\n\n");
        for (ServerFailures failures : table.failures()) {
            String effect = Markdown.escapeName(SurvivalDescriptions.describeFailures(failures));
            text.addLine("- The loss of any %s %s.", Messages.formatCount(failures.count(), "server"), effect);
        }

        text.add("\n## What stops a group\n");
        List<List<String>> groups = SurvivalDescriptions.groupRows(table).stream()
                .map(MarkdownSurvival::escapeNames)
                .toList();
        return text.add(Markdown.table(List.of("Group", "Members", "Stopped by the loss of"), groups))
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
