package io.stretchc.render;

import io.stretchc.change.survival.Group;
import io.stretchc.change.survival.GroupFate;
import io.stretchc.change.survival.LossCase;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.language.diag.Messages;
import java.util.List;
import java.util.Locale;

/** Renders a survival table for a person at a terminal. */
public final class TextSurvival {
    private static final int MOST_HARMED = 20;

    private TextSurvival() {}

    /**
     * The whole text.
     *
     * @param explained whether to list the groups that each loss harms
     */
    public static String render(SurvivalTable table, boolean explained, Screen screen) {
        var text = new TextLines();
        text.line("%s  %s.", Messages.plain(table.cluster()), SurvivalWords.basis(table))
                .add("\n");
        String scope = SurvivalWords.scope(table);
        text.add(scope.isEmpty() ? "" : screen.paragraph("", "", scope) + "\n");
        var losses = screen.table();
        List<List<String>> rows = SurvivalWords.losses(table);
        losses.add(rows.get(0).stream().map(h -> h.toUpperCase(Locale.ROOT)).toArray(String[]::new));
        rows.stream().skip(1).forEach(r -> losses.add(r.toArray(String[]::new)));
        text.add(losses.text(""));
        if (explained) {
            table.losses().forEach(r -> harmed(r, text, screen));
        }
        if (!table.failures().isEmpty()) {
            var lines = screen.table();
            table.failures().forEach(f -> lines.add(Messages.count(f.count(), "server"), SurvivalWords.failures(f)));
            text.add("\nANY\n" + lines.text("  "));
        }
        var groups = screen.table().add("GROUP", "MEMBERS", "STOPPED BY THE LOSS OF");
        SurvivalWords.groups(table).forEach(g -> groups.add(g.toArray(String[]::new)));
        return screen.lines(text + "\n" + groups.text(""));
    }

    private static void harmed(SurvivalTable.Row row, TextLines text, Screen screen) {
        LossCase loss = row.effect().loss();
        List<Group> harmed = row.effect().harmed();
        text.add("\n").line("LOSS OF %s", SurvivalWords.loss(loss));
        if (harmed.isEmpty()) {
            text.line("  Every group survives.");
            return;
        }
        var lines = screen.table();
        harmed.stream()
                .limit(MOST_HARMED)
                .forEach(g -> lines.add(Messages.plain(SurvivalWords.name(g)), SurvivalWords.harmed(g, loss)));
        text.add(lines.text("  "));
        text.more("  ", harmed.size() - MOST_HARMED);
        if (harmed.stream().anyMatch(g -> g.fate(loss.servers()) == GroupFate.READ_ONLY)) {
            text.line("  read-only: a copy that is left still answers direct gets.");
        }
    }
}
