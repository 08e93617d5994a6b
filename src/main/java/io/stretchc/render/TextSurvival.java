package io.stretchc.render;

import io.stretchc.change.survival.Group;
import io.stretchc.change.survival.GroupFate;
import io.stretchc.change.survival.LossCase;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.language.diag.Messages;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Renders a survival table for a terminal. */
public final class TextSurvival {
    private static final int MAX_AFFECTED_GROUPS = 20;

    private TextSurvival() {}

    public static String render(SurvivalTable table, Screen screen) {
        return screen.lines(renderLosses(table, screen) + renderLimits(table, screen));
    }

    /** Like {@link #render(SurvivalTable, Screen)}, but also lists the Raft groups that each loss affects. */
    public static String renderWithAffectedGroups(SurvivalTable table, Screen screen) {
        String affectedGroups = table.losses().stream()
                .map(row -> renderAffectedGroups(row, screen))
                .collect(Collectors.joining());
        return screen.lines(renderLosses(table, screen) + affectedGroups + renderLimits(table, screen));
    }

    private static String renderLosses(SurvivalTable table, Screen screen) {
        var text = new TextLines();
        text.line("%s  %s.", Messages.plain(table.cluster()), SurvivalDescriptions.describeInput(table))
                .add("\n");
        SurvivalDescriptions.findGatewayCaveat(table)
                .ifPresent(caveat -> text.add(screen.paragraph("", "", caveat) + "\n"));
        Columns losses = screen.table();
        losses.add(SurvivalDescriptions.lossHeader(table).stream()
                .map(heading -> heading.toUpperCase(Locale.ROOT))
                .toArray(String[]::new));
        SurvivalDescriptions.lossRows(table).forEach(row -> losses.add(row.toArray(String[]::new)));
        return text.add(losses.text("")).toString();
    }

    /** Renders the effects of losing arbitrary servers, and the losses that stop each group. */
    private static String renderLimits(SurvivalTable table, Screen screen) {
        var text = new TextLines();
        if (!table.failures().isEmpty()) {
            Columns anyServers = screen.table();
            for (var failures : table.failures()) {
                anyServers.add(
                        Messages.count(failures.count(), "server"), SurvivalDescriptions.describeFailures(failures));
            }
            text.add("\nANY\n" + anyServers.text("  "));
        }
        Columns groups = screen.table().add("GROUP", "MEMBERS", "STOPPED BY THE LOSS OF");
        SurvivalDescriptions.groupRows(table).forEach(row -> groups.add(row.toArray(String[]::new)));
        return text.add("\n" + groups.text("")).toString();
    }

    private static String renderAffectedGroups(SurvivalTable.Row row, Screen screen) {
        LossCase loss = row.effect().loss();
        List<Group> affected = row.effect().harmed();
        var text = new TextLines().add("\n").line("LOSS OF %s", SurvivalDescriptions.describeLoss(loss));
        if (affected.isEmpty()) {
            return text.line("  Every group survives.").toString();
        }
        Columns table = screen.table();
        for (Group group : affected.stream().limit(MAX_AFFECTED_GROUPS).toList()) {
            table.add(
                    Messages.plain(SurvivalDescriptions.nameOf(group)),
                    SurvivalDescriptions.describeOutcome(group, loss));
        }
        text.add(table.text("  "));
        text.addOmittedCount("  ", affected.size() - MAX_AFFECTED_GROUPS);
        if (affected.stream().anyMatch(group -> group.fate(loss.servers()) == GroupFate.READ_ONLY)) {
            text.line("  read-only: a copy that is left still answers direct gets.");
        }
        return text.toString();
    }
}
