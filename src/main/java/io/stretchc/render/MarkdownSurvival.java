package io.stretchc.render;

import io.stretchc.change.survival.Failures;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.language.diag.Messages;
import java.util.ArrayList;
import java.util.List;

/** Renders a survival table for a pull request. */
public final class MarkdownSurvival {
    private MarkdownSurvival() {}

    /** The table as GitHub-flavoured Markdown. */
    public static String render(SurvivalTable table) {
        var text = new TextLines();
        text.line("# What %s survives", Markdown.plain(table.cluster())).add("\n");
        text.line("%s.", Markdown.plain(SurvivalWords.basis(table)));
        String scope = SurvivalWords.scope(table);
        text.add(scope.isEmpty() ? "" : "\n" + Markdown.sentence(scope) + "\n");
        List<List<String>> losses = SurvivalWords.losses(table);
        text.add(Markdown.table(losses.get(0), losses.stream().skip(1).map(MarkdownSurvival::cells)));
        text.add("\n## Any servers at once\n\n");
        for (Failures f : table.failures()) {
            String effect = Markdown.plain(SurvivalWords.failures(f));
            text.line("- The loss of any %s %s.", Messages.count(f.count(), "server"), effect);
        }
        text.add("\n## What stops a group\n");
        return text.add(Markdown.table(
                        List.of("Group", "Members", "Stopped by the loss of"),
                        SurvivalWords.groups(table).stream()
                                .map(g -> g.stream().map(Markdown::plain).toList())))
                .toString();
    }

    /** Only the last cell, the recovery, contains commands. */
    private static List<String> cells(List<String> words) {
        var cells = new ArrayList<>(words.stream().map(Markdown::plain).toList());
        cells.set(cells.size() - 1, Markdown.sentence(words.get(cells.size() - 1)));
        return cells;
    }
}
